package explain

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/openshift/cluster-etcd-operator/pkg/decide"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
	"github.com/openshift/cluster-etcd-operator/pkg/diagnosis"
	"github.com/openshift/cluster-etcd-operator/pkg/internal/remedy"
	"github.com/openshift/cluster-etcd-operator/pkg/observe"
)

// What Quorum says.
const (
	quorumHeld    = "QuorumHeld"
	quorumLost    = "QuorumLost"
	quorumUnknown = "QuorumUnknown"

	keepAllUnsure = "first find out whether etcd has quorum; until then " + remedy.KeepAll
)

// Files of etcdctl that members' health comes from.
const (
	healthFile = "endpoint_health.json"
	alarmFile  = "alarm_list.json"
)

// budgetRestsOn are the parts that the wanted budget is counted from (rule R7.2).
var budgetRestsOn = []string{
	"member_list.json", healthFile, alarmFile, "Machine", "Node", "Pod", "ControlPlaneMachineSet", "ClusterVersion", "Infrastructure",
	"ClusterOperator", "PodDisruptionBudget",
}

// finding puts a finding into a sentence, with what is known besides.
func (b *builder) finding(f reason.Finding) Finding {
	message := f.Message()
	switch {
	case b.unstarted(f):
		message = f.Subject + " has not started, so it counts as neither healthy nor dead"
	case f.Reason == reason.WaitingForAPIServer:
		message += b.apiServer(f.Other)
	case f.Reason == reason.WaitingForReplacementVoter, f.Reason == reason.WaitingForNode:
		message += b.replacement(f)
	}
	if b.Source == SourceDirectory && f.Reason.Is(reason.AfterTimeout) {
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
	if m := decide.MachineWithoutNode(b.view); m != nil {
		return strings.Join(append([]string{"; Machine " + string(m.Name) + " is " + cmp.Or(m.Phase, "of unknown phase") + " and has no node yet"}, observe.MachineTroubles(b.machineObject(m.Name))...), "; ")
	}
	return ""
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
	entry, _ := reason.Lookup(f.Reason)
	parts := strings.Split(entry.RestsOn, ", ")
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
		return Quorum{held, Finding{rule, quorumHeld, message}, reason.Nothing}
	case b.Diagnosis != nil && b.Diagnosis.QuorumProved:
		return Quorum{held, Finding{rule, quorumUnknown, message + "; a read has succeeded, so more than that take part"}, keepAllUnsure}
	case held == facts.Unknown:
		why := append([]string{"it is not known whether etcd has quorum", message}, b.unread(healthFile, alarmFile)...)
		return Quorum{held, Finding{rule, quorumUnknown, strings.Join(why, ": ")}, keepAllUnsure}
	}
	restarts := slices.ContainsFunc(v.SortedMembers, func(m *facts.HostedMember) bool { return !m.Learner && b.mayComeBack(m) })
	work := word(facts.Known(restarts), "first let installs and maintenance finish, and fix etcd pods that do not run; ", "")
	return Quorum{facts.False, Finding{rule, quorumLost, message}, work + remedy.RegainQuorum(fmt.Sprintf("%d of %d", need, v.Voters),
		"run quorum-restore.sh on a surviving one, or cluster-restore.sh with a backup (docs/restore.md)")}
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
