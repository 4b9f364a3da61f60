package explain

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/openshift/cluster-etcd-operator/pkg/decide"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/guard"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
	"github.com/openshift/cluster-etcd-operator/pkg/diagnosis"
	"github.com/openshift/cluster-etcd-operator/pkg/observe"
)

// What Quorum says.
const (
	quorumHeld    = "QuorumHeld"
	quorumLost    = "QuorumLost"
	quorumUnknown = "QuorumUnknown"

	keepAll       = "do not delete or remove anything until then"
	keepAllUnsure = "first find out whether etcd has quorum, and " + keepAll
)

// Files of etcdctl that members' health comes from.
const (
	healthFile = "endpoint_health.json"
	alarmFile  = "alarm_list.json"
)

var (
	// restsOn are the parts that a Reason rests on, for the case that one was not read: kinds of objects, ConfigMaps by their
	// namespace, and files of etcdctl.
	restsOn = map[reason.Reason][]string{
		reason.MemberListUnknown:             {"member_list.json"},
		reason.MachineAPIUnknown:             {"ClusterVersion", "Machine", "Cluster API Machine"},
		reason.MachinesUnknown:               {"Machine"},
		reason.NodesUnknown:                  {"Node"},
		reason.TopologyUnknown:               {"Infrastructure"},
		reason.ExternalEtcdUnknown:           {"Etcd"},
		reason.PeerURLUnreadable:             {"Machine", "Node"},
		reason.MemberHealthUnknown:           healthFiles,
		reason.WaitingForBootstrap:           {"ConfigMap bootstrap"},
		reason.DesiredReplicasUnknown:        {"Etcd", "ControlPlaneMachineSet"},
		reason.WaitingForRemainingVoters:     healthFiles,
		reason.RevisionUnknown:               {"Etcd"},
		reason.VoterNodeUnknown:              {"Node", "Machine"},
		reason.WaitingForInstall:             {"Pod"},
		reason.WaitingForEndpoints:           {"ConfigMap etcd-endpoints"},
		reason.APIServersUnknown:             {"KubeAPIServer"},
		reason.WaitingForAPIServer:           {"ConfigMap config"},
		reason.NoHealthyQuorum:               healthFiles,
		reason.WaitingForSecondWitness:       {"Node", "Pod"},
		reason.MachineNotDeleting:            healthFiles,
		reason.NodeOfLostMemberRemains:       healthFiles,
		reason.AbsenceNotConfirmed:           {"Node", "Machine"},
		reason.LearnerNotHealthy:             healthFiles,
		reason.LearnerHasAlarm:               {alarmFile},
		reason.VoterNotHealthy:               healthFiles,
		reason.NodeMissing:                   {"Node"},
		reason.NodeNotReady:                  {"Node"},
		reason.NodeHasNoAddress:              {"Network"},
		reason.WaitingForGuard:               {"Pod"},
		reason.AppliedIndexUnknown:           {"endpoint_status.json"},
		reason.WaitingForEtcdPod:             {"Pod"},
		reason.EtcdContainerNotRunning:       {"Pod"},
		reason.HostedMemberUnknown:           {"member_list.json", "Machine", "Node"},
		reason.GuardsUnknown:                 {"Pod", "member_list.json"},
		reason.BudgetUnknown:                 {"PodDisruptionBudget"},
		reason.WaitingForUpgrade:             {"ClusterOperator", "ClusterVersion"},
		reason.DrainsWaitForVoter:            healthFiles,
		reason.DrainsWaitForGuardWithoutVote: {healthFile, alarmFile, "Node", "Machine", "ClusterVersion"},
		reason.DrainsWaitForMachine:          {"Node", "Machine"},
		reason.DrainsWaitForSurplusVoter:     {"Etcd", "ControlPlaneMachineSet"},
		reason.DrainsWaitForGuard:            {"Pod"},
		reason.DrainsWaitForBudget:           {"Pod"},
		reason.WaitingForSpareVoter:          healthFiles,
		reason.WaitingForAllVoters:           healthFiles,
		reason.InstallWaitsForGrowth:         {"Etcd", "ControlPlaneMachineSet"},
		reason.WaitingForOtherVoters:         {healthFile, alarmFile, "Pod"},
		reason.InstallWaitsForVoter:          {healthFile, alarmFile, "Pod"},
		reason.InstallWaitsForNode:           {"Node"},
		reason.WaitingForOtherInstall:        {"Pod"},
		reason.HostedVoterUnknown:            {"member_list.json", "Node", "Machine", "ClusterVersion"},
	}
	healthFiles = []string{healthFile, alarmFile}
	// budgetRestsOn are the parts that the wanted budget is counted from (rule R7.2).
	budgetRestsOn = []string{"member_list.json", healthFile, alarmFile, "Machine", "Node", "Pod", "ControlPlaneMachineSet", "ClusterVersion", "Infrastructure", "ClusterOperator", "PodDisruptionBudget"}

	// lasting are the Reasons that rest on how long something has been so.
	lasting = []reason.Reason{reason.RemovingDeadMember, reason.RemovingOrphanVoter, reason.RemovingOrphanLearner, reason.RemovingMemberWithoutData, reason.GuardOfLostVote, reason.LearnerStalled}
	// waitsForHost are the Reasons for which a Machine that has no node yet is the one to check.
	waitsForHost = []reason.Reason{reason.WaitingForReplacementVoter, reason.WaitingForNode}
)

// finding puts a finding into a sentence, with what is known besides.
func (b *builder) finding(f reason.Finding) Finding {
	message := f.Message()
	switch {
	case b.unstarted(f):
		message = f.Subject + " has not started, so it counts as neither healthy nor dead"
	case f.Reason == reason.WaitingForAPIServer:
		message += b.apiServer(f.Other)
	case slices.Contains(waitsForHost, f.Reason):
		message += b.replacement(f)
	}
	if b.Source == SourceDirectory && slices.Contains(lasting, f.Reason) {
		message += "; this assumes that the state has lasted as long as the rule requires, which the files do not show"
	}
	if why := b.unreadOf(f); len(why) > 0 {
		message += " (not known: " + strings.Join(why, ", and ") + ")"
	}
	return Finding{Rule: string(f.Rule()), Reason: string(f.Reason), Message: message}
}

// apiServer says which revision the API server on a node runs, and what keeps it from the next.
func (b *builder) apiServer(node string) string {
	if why := observe.UnknownEtcdServers(b.Objects)[facts.NodeName(node)]; why != "" {
		return "; " + why
	}
	if b.Objects.KubeAPIServer.Exists.Holds() {
		for _, s := range b.Objects.KubeAPIServer.Value.Status.NodeStatuses {
			if s.NodeName == node {
				runs := revisionOf(&s)
				return "; it " + runs.String()
			}
		}
	}
	return ""
}

// replacement says what keeps a replacement that is there from voting; nothing where there is none.
func (b *builder) replacement(f reason.Finding) string {
	if joins := decide.Joining(&b.Membership); joins.Reason != "" && f.Reason == reason.WaitingForReplacementVoter {
		return "; " + b.finding(joins).String()
	}
	if m := b.withoutNode(); m != nil {
		return strings.Join(append([]string{"; Machine " + string(m.Name) + " is " + cmp.Or(m.Phase, "of unknown phase") + " and has no node yet"}, b.machineTroubles(m.Name)...), "; ")
	}
	return ""
}

// withoutNode is a Machine that could host a replacement and has no node; nil when there is none.
func (b *builder) withoutNode() *facts.Machine {
	return facts.First(b.view.SortedMachines, func(m *facts.Machine) bool {
		hosts, _ := b.view.Hosting(m)
		return !m.Deleting && m.NodeRef == "" && !hosts.Holds()
	})
}

// unread says why parts were not read, each cause once. It skips Machines if there is no Machine API.
func (b *builder) unread(parts ...string) []string {
	all := []string{}
	for _, part := range parts {
		if why := b.Unread[part]; why != "" && !slices.Contains(all, why) && !(part == "Machine" && b.view.MachineAPI.Fails()) {
			all = append(all, why)
		}
	}
	return all
}

// unreadOf says what was not read of what a finding rests on. A file about health matters only while the health of a member
// that the finding names is not known, or of any voter where it counts them.
func (b *builder) unreadOf(f reason.Finding) []string {
	parts := slices.Clone(restsOn[f.Reason])
	if !slices.Contains(parts, alarmFile) {
		return b.unread(parts...)
	}
	var named, voters []string
	for _, m := range b.view.SortedMembers {
		if m.CountsAs() != facts.HealthUnknown {
			continue
		}
		why := append(b.unread(healthFile, alarmFile), b.notAsked(m)...)
		if node := string(m.NodeName); slices.Contains([]string{f.Subject, f.Other}, m.Label()) || node != "" && node == f.Subject {
			named = append(named, why...)
		}
		if !m.Learner {
			voters = append(voters, why...)
		}
	}
	if named == nil && b.labelled(f.Subject) == nil {
		named = voters
	}
	parts = slices.DeleteFunc(parts, func(p string) bool { return p == healthFile || p == alarmFile })
	all := append(named, b.unread(parts...)...)
	slices.Sort(all)
	return slices.Compact(all)
}

// notAsked says why a member was not asked; nothing of one that was, or that has not started.
func (b *builder) notAsked(m *facts.HostedMember) []string {
	if p := b.probes[m.ID]; b.Source == SourceDirectory && m.Started && p.Served == facts.Unknown && p.Error != "" {
		return []string{p.Error}
	}
	return nil
}

// labelled is the member with a label, or nil.
func (b *builder) labelled(label string) *facts.HostedMember {
	return facts.First(b.view.SortedMembers, func(m *facts.HostedMember) bool { return m.Label() == label })
}

// unstarted: the finding is about a voter that has not started, so that there is nobody to bring back.
func (b *builder) unstarted(f reason.Finding) bool {
	m := b.labelled(f.Subject)
	return (f.Reason == reason.MemberHealthUnknown || f.Reason == reason.MachineNotDeleting) && m != nil && !m.Started && !m.Learner
}

// unblock says what a person can do about a finding, in the order in which it should be tried.
func (b *builder) unblock(f reason.Finding) string {
	if b.explainedByRestore(f) {
		return waitForRestore
	}
	if joins := decide.Joining(&b.Membership); joins.Reason != "" && f.Reason == reason.WaitingForReplacementVoter {
		return b.unblock(joins)
	}
	what, m := b.careful(f), b.withoutNode()
	switch {
	case m != nil && slices.Contains(waitsForHost, f.Reason):
		what = reason.Finding{Subject: string(m.Name), Advice: reason.Advice{ClusterAPI: m.ClusterAPI}}.Fill(
			"check why Machine {subject} has no node: `oc describe machines.machine.openshift.io {subject} -n openshift-machine-api`")
		if failed := decide.MayDestroy(b.view, reason.LosesMachine, string(m.Name)); m.Phase == "Failed" && failed.Kind != "" {
			what += "; to make room for another Machine, " + failed.Instruction()
		}
	case f.Reason == reason.HookStrippedFromDeletingMachine && b.quorum.Held.Fails():
		what = b.quorum.Unblock
	case f.Reason == reason.HookStrippedFromDeletingMachine && b.view.Voters == 1:
		what = "back up etcd now: nothing blocks the drain, and the host has the only copy of the data"
	}
	if f.Reason == reason.WaitingForReplacementVoter && b.view.Voters == 1 {
		what += "; back up etcd first, and do not remove the deletion hook: the Machine has the only copy of the data"
	}
	if instead := b.ofGuard(f); instead != "" {
		what = instead
	}
	if b.Source == SourceDirectory && len(b.unreadOf(f)) > 0 {
		const add = "add the missing files to the directory"
		if what == reason.Nothing {
			return add
		}
		return add + "; if the cluster itself has the problem, " + what
	}
	return what
}

// ofGuard is the remedy where a finding is about a guard that is not there, or that belongs to a learner; else empty.
func (b *builder) ofGuard(f reason.Finding) string {
	node := f.Subject
	switch f.Reason {
	case reason.DrainsWaitForGuardWithoutVote:
		for _, m := range b.view.SortedMembers {
			if m.Learner && string(m.NodeName) == node {
				return "see what learner " + m.Label() + " is waiting for; drains are allowed again once it is a voter"
			}
		}
		return ""
	case reason.WaitingForGuard:
		node = f.Other
	case reason.DrainsWaitForGuard:
	default:
		return ""
	}
	i := slices.IndexFunc(b.Guard.Pods, func(p guard.Pod) bool { return string(p.Node) == node })
	switch {
	case i < 0 || !b.view.GuardList.Holds() || b.guardOn(facts.NodeName(node)) != nil:
		return ""
	case b.Guard.Pods[i].Action == guard.PodCreate:
		return "wait; the operator creates the guard pod next"
	case b.Guard.Pods[i].Refused == guard.PodCreate:
		return b.unblock(b.Guard.Pods[i].Finding)
	}
	return ""
}

// mayComeFirst says which changes that would come before the chosen one are refused only because something was not read.
func (b *builder) mayComeFirst() []string {
	order := map[string]int{"UpdatePeerURL": -1, "RemoveMember": 0, "PromoteLearner": 1, "AddLearner": 2}
	first := []string{}
	chosen, changes := order[string(b.Membership.Action)]
	for _, r := range b.Membership.Refused {
		if changes && order[string(r.Action)] < chosen && len(b.unreadOf(r.Finding)) > 0 {
			first = append(first, string(r.Action)+" may come first: "+b.finding(r.Finding).String())
		}
	}
	return first
}

// quorumHeld words whether etcd has quorum. The operator's own document has no diagnosis.
func (b *builder) quorumHeld() Quorum {
	v, rule := b.view, string(reason.R10_1)
	held, healthy := diagnosis.CountQuorum(v, b.Etcd.Probes)
	if b.Diagnosis != nil {
		held = b.Diagnosis.Quorum
	}
	need, listed := facts.Quorum(v.Voters), v.MemberList.Holds() && v.Voters > 0
	message := fmt.Sprintf("%d of %d voters are known to be healthy, and quorum is %d", healthy, v.Voters, need)
	switch {
	case !listed && held.Fails():
		lost := facts.First(b.Diagnosis.Findings, func(f diagnosis.Finding) bool { return f.Code == diagnosis.QuorumLost })
		return Quorum{held, Finding{rule, quorumLost, lost.Message}, lost.Remedy}
	case !listed:
		why := append([]string{"it is not known whether etcd has quorum, because the member list could not be read"}, b.unread("member_list.json")...)
		return Quorum{facts.Unknown, Finding{rule, quorumUnknown, strings.Join(why, ": ")}, keepAllUnsure}
	case held.Holds():
		return Quorum{held, Finding{rule, quorumHeld, message}, nothingToDo}
	case b.Diagnosis != nil && b.Diagnosis.QuorumProved:
		return Quorum{held, Finding{rule, quorumUnknown, message + "; a read has succeeded, so more than that take part"}, keepAllUnsure}
	case held == facts.Unknown:
		why := append([]string{"it is not known whether etcd has quorum", message}, b.unread(healthFile, alarmFile)...)
		return Quorum{held, Finding{rule, quorumUnknown, strings.Join(why, ": ")}, keepAllUnsure}
	}
	work := ""
	for _, m := range v.SortedMembers {
		if why := b.underWork(m.NodeName); why != "" && !m.Learner && !m.IsHealthy() {
			work += why + "; "
		}
	}
	return Quorum{facts.False, Finding{rule, quorumLost, message}, fmt.Sprintf(
		"%sbring hosts back until %d of %d voters answer, and %s; if those hosts are lost for good, run quorum-restore.sh on a surviving one, or cluster-restore.sh with a backup (docs/restore.md)", work, need, v.Voters, keepAll)}
}

// careful is the remedy that decide.Advise allows, with what to do first: restore quorum, or wait for the work on the member's
// node, since a restart is not a death (rules R6.1 and R8.2).
func (b *builder) careful(f reason.Finding) string {
	f = decide.Advise(b.view, f)
	if b.Diagnosis != nil && b.Diagnosis.Has(diagnosis.SplitBrain, diagnosis.RevisionsDiffer, diagnosis.MemberRestarting) {
		// The evidence shows more than the facts of one pass: the member may have the only good data, or be back soon.
		f.Advice.Destroy = reason.Target{}
	}
	if kind := f.Advice.Destroy.Kind; b.StockOperator && (kind == reason.TargetMember || kind == reason.TargetData) {
		// These steps count on this operator to clear the data directory and to add the member again.
		f.Advice.Destroy = reason.Target{}
	}
	if b.StockOperator && b.Diagnosis != nil && f.Reason == reason.MemberOutOfSpace {
		// The stock operator's hosts do not compact.
		return "follow the finding " + diagnosis.AlarmRaised
	}
	entry, _ := reason.Lookup(f.Reason)
	if entry.Destroys == 0 || f.Remedy != "" {
		return f.Unblock()
	}
	if b.quorum.Held.Fails() || b.quorum.Held == facts.Unknown && b.view.MemberList.Holds() {
		return b.quorum.Unblock
	}
	member := b.labelled(f.Subject)
	if entry.DestroysOther {
		member = b.labelled(f.Other)
	}
	if member != nil && !member.IsHealthy() {
		if first := b.underWork(member.NodeName); first != "" {
			return first + "; if the member is still down after that, " + f.Unblock()
		}
	}
	return f.Unblock()
}

// underWork says what is done on a node that restarts its member, and to wait for it; nothing when nothing is.
func (b *builder) underWork(name facts.NodeName) string {
	if !b.etcdUnread() {
		for _, s := range b.Objects.Etcd.Value.Status.NodeStatuses {
			switch {
			case s.NodeName != string(name) || s.TargetRevision == 0:
			case s.TargetRevision == s.LastFailedRevision:
				return fmt.Sprintf("revision %d fails to install on node %s (see ROLLOUT): fix that first", s.TargetRevision, name)
			default:
				return fmt.Sprintf("revision %d is being installed on node %s, which restarts its member: wait for that first", s.TargetRevision, name)
			}
		}
	}
	for _, t := range observe.Troubles(b.Objects.Pods.Items) {
		if !t.Guard && t.Node == name {
			return fmt.Sprintf("pod %s is not running (see MEMBERS): fix that first", t.Pod)
		}
	}
	if node := b.view.Node(name); node != nil && node.Present.Holds() && node.Cordoned {
		return fmt.Sprintf("node %s is cordoned for maintenance: wait for that first", name)
	}
	return ""
}

// unbreakable splits a text where a line may end: between words, but not within a command, so that it can be pasted.
func unbreakable(text string) []string {
	var pieces []string
	inCommand, left := false, strings.Count(text, "`")
	for _, word := range strings.Fields(text) {
		if inCommand {
			pieces[len(pieces)-1] += " " + word
		} else {
			pieces = append(pieces, word)
		}
		quotes := strings.Count(word, "`")
		left -= quotes
		inCommand = inCommand != (quotes%2 == 1) && left > 0
	}
	return pieces
}
