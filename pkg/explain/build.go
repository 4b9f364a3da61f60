package explain

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	machinev1beta1 "github.com/openshift/api/machine/v1beta1"
	operatorv1 "github.com/openshift/api/operator/v1"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"

	"github.com/openshift/cluster-etcd-operator/pkg/decide"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/gate"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/guard"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/hook"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/membership"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/rollout"
	"github.com/openshift/cluster-etcd-operator/pkg/diagnosis"
	"github.com/openshift/cluster-etcd-operator/pkg/internal/conditions"
	"github.com/openshift/cluster-etcd-operator/pkg/internal/remedy"
	"github.com/openshift/cluster-etcd-operator/pkg/observe"
)

// Input is one pass: what was read, and what was decided.
type Input struct {
	decide.Decisions
	Objects observe.Objects
	Etcd    observe.Etcd
	// Source is SourceLive or SourceDirectory.
	Source  string
	Assumed []string
	// Budgets are the disruption budgets besides the guards' own, of all namespaces; nil when they were not read.
	Budgets []policyv1.PodDisruptionBudget
	// Unread says why a part was not read, such as "there is no FILE". For the parts see reason.Entry.RestsOn.
	Unread map[string]string
	// Faults are what could not be read or understood.
	Faults   []error
	Warnings []Warning
	// Diagnosis and StockOperator are copied to the document; the operator itself leaves them empty.
	Diagnosis     *diagnosis.Report
	StockOperator bool
}

type builder struct {
	Input
	view *facts.View
	// probes are what members said, by their id.
	probes map[facts.MemberID]observe.Probe
	quorum Quorum
}

// New puts a pass into words.
func New(in Input) Explanation {
	b := builder{Input: in, view: facts.NewView(&in.Snapshot), probes: map[facts.MemberID]observe.Probe{}}
	for _, p := range in.Etcd.Probes {
		b.probes[p.Member] = p
	}
	b.quorum = b.quorumHeld()
	e := Explanation{
		APIVersion: APIVersion, Kind: Kind, Source: in.Source, ObservedAt: timeOrNull(in.Snapshot.ObservedAt), Assumed: orEmpty(in.Assumed),
		Facts: b.facts(), Quorum: b.quorum, Membership: b.membership(), Machines: b.machines(), Guard: b.guards(), Rollout: b.rollouts(),
		PodTroubles: b.podTroubles(), Members: b.members(), Refused: b.refused(), Warnings: b.warnings(), Conditions: b.conditions(), Urgent: b.urgent(),
		Holds: b.holds(), BrokenLinks: brokenLinks(b.view), Restore: b.restore(),
		Diagnosis: in.Diagnosis, StockOperator: in.StockOperator,
		OperatorUnknown: in.StockOperator && !showsOperator(&in.Objects),
	}
	if in.Snapshot.ClusterID != 0 {
		e.ClusterID = Text(strconv.FormatUint(in.Snapshot.ClusterID, 16))
	}
	return e
}

func (b *builder) facts() Facts {
	v := b.view
	f := Facts{
		DesiredFrom: cmp.Or(string(v.Desired.Source), string(facts.DesiredFromNone)), Topology: Text(v.Topology),
		MachineAPI:        map[facts.Fact]string{facts.True: "Functional", facts.False: "NotFunctional", facts.Unknown: "Unknown"}[v.MachineAPI],
		BootstrapComplete: v.BootstrapComplete, RolloutStable: b.Rollout.Stable, EndpointsMatch: v.EndpointsNameVoters(0),
		MembersKnown: v.MemberList.Holds(), Voters: v.Voters, HealthyVoters: v.HealthyVoters,
	}
	if f.MembersKnown {
		f.Quorum = facts.Quorum(v.Voters)
	}
	if v.Desired.Known() {
		f.DesiredReplicas = &v.Desired.Replicas
	}
	if m := v.Member(v.Leader); v.Leader != 0 && m != nil {
		f.Leader = Text(m.Name)
	}
	if b.Objects.Etcd.Exists.Holds() {
		// Without a state the operator works as if it were Managed.
		f.ManagementState = Text(cmp.Or(b.Objects.Etcd.Value.Spec.ManagementState, operatorv1.Managed))
	}
	if b.Objects.Etcd.Exists.Holds() && !HandedBack(&b.Objects) {
		if c := etcdCondition(&b.Objects, "EtcdBackupsCurrent"); c != nil {
			f.Backups = Text(strings.ReplaceAll(c.Message, "\n", "; "))
		}
		var space []string
		for _, c := range b.Objects.Etcd.Value.Status.Conditions {
			if c.Message != "" && (c.Type == "EtcdDatabaseFillsUp" || c.Type == "DefragControllerProgressing") {
				space = append(space, c.Message)
			}
		}
		f.Space = Text(strings.Join(space, "; "))
	}
	return f
}

func (b *builder) membership() Membership {
	d := b.Membership
	member, id := b.memberOf(d.Member)
	m := Membership{
		Action: string(d.Action), Member: member, MemberID: id, Node: Text(d.Node), Machine: Text(d.Machine), PeerURL: Text(d.PeerURL),
		Finding: b.finding(d.Finding), Unblock: b.unblock(d.Finding), DependsOn: b.mayComeFirst(),
	}
	if b.etcdUnread() && d.Action != membership.Wait {
		m.DependsOn = append(m.DependsOn, b.etcdResource().Message)
	}
	if to := b.view.Member(d.MoveLeaderTo); d.MoveLeaderTo != 0 && to != nil {
		m.MoveLeaderTo = Text(to.Name)
	}
	return m
}

// memberOf returns name and id for the document; nothing for no member.
func (b *builder) memberOf(id facts.MemberID) (*string, Text) {
	m := b.view.Member(id)
	if id == 0 || m == nil {
		return nil, ""
	}
	return &m.Name, Text(id.String())
}

func (b *builder) machines() []Machine {
	rows := []Machine{}
	for i, m := range b.view.SortedMachines {
		verdict := b.Hooks.Machines[i]
		member, id := b.memberOf(verdict.Member)
		about := decide.OfMachine(b.view, verdict)
		row := Machine{
			Name: string(m.Name), Phase: Text(m.Phase), Deleting: m.Deleting, DeletionTimestamp: timeOrNull(m.DeletionTimestamp),
			Hook:       map[facts.Hook]string{facts.HookMissing: "Missing", facts.HookPresent: "Present", facts.HookWrongOwner: "WrongOwner"}[m.Hook],
			OtherHooks: []OtherHook{}, Action: string(verdict.Action), Node: Text(m.NodeRef), Member: member, MemberID: id,
			Troubles: orEmpty(observe.MachineTroubles(b.machineObject(m.Name))), HookOwner: b.hookOwner(m.Name), Finding: b.finding(about), Unblock: b.unblock(about),
		}
		for _, h := range m.OtherHooks {
			row.OtherHooks = append(row.OtherHooks, OtherHook(h))
		}
		switch {
		case m.Migrating:
			row.AuthoritativeAPI = "Migrating"
		case m.ClusterAPI:
			row.AuthoritativeAPI = "ClusterAPI"
		}
		row.HeldBy = b.heldBy(m, row.HookOwner)
		rows = append(rows, row)
	}
	return rows
}

func (b *builder) machineObject(name facts.MachineName) *machinev1beta1.Machine {
	return new(facts.First(b.Objects.ControlPlaneMachines(), func(m machinev1beta1.Machine) bool { return m.Name == string(name) }))
}

// hookOwner is who owns the hook of a Machine that has the operator's name for it; empty where the operator does.
func (b *builder) hookOwner(name facts.MachineName) Text {
	return Text(facts.First(b.machineObject(name).Spec.LifecycleHooks.PreDrain, func(h machinev1beta1.LifecycleHook) bool {
		return h.Name == observe.HookName && h.Owner != observe.HookOwner
	}).Owner)
}

// heldBy lists what keeps a deleting Machine, in the order in which the Machine API comes to it: pre-drain hooks, budgets,
// pre-terminate hooks.
func (b *builder) heldBy(m *facts.Machine, hookOwner Text) []string {
	held := []string{}
	if !m.Deleting {
		return held
	}
	byHooks := func(point string) {
		for _, h := range m.OtherHooks {
			if h.Point == point {
				held = append(held, h.Point+" hook "+h.Name+" of "+h.Owner)
			}
		}
	}
	switch {
	case m.Hook == facts.HookWrongOwner:
		held = append(held, "preDrain hook EtcdQuorumOperator, whose owner is "+cmp.Or(string(hookOwner), "somebody else")+" and not etcd")
	case m.Hook == facts.HookPresent && m.ClusterAPI:
		held = append(held, "deletion hook EtcdQuorumOperator of etcd, in the annotations of the Cluster API Machine")
	// The Machine API asks no hook of a Machine that is excluded from draining (rule R4.7).
	case m.Hook == facts.HookPresent && !m.ExcludedFromDrain:
		held = append(held, "preDrain hook EtcdQuorumOperator of etcd")
	}
	byHooks("preDrain")
	if cordoned := b.view.CordonedBeside(m); cordoned != "" {
		held = append(held, "the Machine API, which does not drain a second control-plane node while node "+string(cordoned)+" is cordoned")
	}
	if b.view.Budget.Present.Holds() && b.view.Budget.DisruptionsAllowed <= 0 && !b.misshapen() && b.guardReady(m.NodeRef).Holds() {
		held = append(held, "PodDisruptionBudget openshift-etcd/etcd-guard-pdb (see drains)")
	}
	selecting := b.budgetsOf(m.NodeRef)
	for _, name := range selecting {
		held = append(held, "PodDisruptionBudget "+name+", which selects its guard as well (see warnings)")
	}
	for i := range b.Budgets {
		p := &b.Budgets[i]
		if name := p.Namespace + "/" + p.Name; p.Status.DisruptionsAllowed == 0 && p.Status.ExpectedPods > 0 && !slices.Contains(selecting, name) {
			held = append(held, "PodDisruptionBudget "+name+", if it protects a pod there")
		}
	}
	for _, c := range b.machineObject(m.Name).Status.Conditions {
		if c.Type == machinev1beta1.MachineDrained && c.Status == corev1.ConditionFalse && len(held) == 0 {
			held = append(held, "its drain: "+observe.Shortened(c.Message))
		}
	}
	byHooks("preTerminate")
	return held
}

func (b *builder) guardOn(node facts.NodeName) *facts.Guard {
	return facts.First(b.view.SortedGuards, func(g *facts.Guard) bool { return g.Node == node })
}

// guardReady is unknown for a node without a guard.
func (b *builder) guardReady(node facts.NodeName) facts.Fact {
	if g := b.guardOn(node); g != nil {
		return facts.Known(g.Ready && !g.Deleting)
	}
	return facts.Unknown
}

// budgetsOf are the budgets besides the guards' own that select the guard of a node: the eviction API refuses such a pod. One
// whose selector cannot be understood counts as selecting it. nil: they were not read.
func (b *builder) budgetsOf(node facts.NodeName) []string {
	if b.Budgets == nil {
		return nil
	}
	names := []string{}
	for i := range b.Budgets {
		budget := &b.Budgets[i]
		selector, err := metav1.LabelSelectorAsSelector(budget.Spec.Selector)
		if budget.Namespace == Namespace && slices.ContainsFunc(b.Objects.Pods.Items, func(p corev1.Pod) bool {
			return observe.IsGuard(&p) && observe.GuardNode(&p) == node && (err != nil || selector.Matches(labels.Set(p.Labels)))
		}) {
			names = append(names, budget.Namespace+"/"+budget.Name)
		}
	}
	return names
}

func (b *builder) misshapen() bool {
	return b.Objects.Budget.Exists.Holds() && observe.Misshapen(b.Objects.Budget.Value)
}

func (b *builder) guards() Guard {
	d, set := b.Guard, b.view.Budget
	g := Guard{
		Budget: Text(d.Budget), Misshapen: b.misshapen(), Absent: set.Present.Fails(), Finding: b.finding(d.Finding), Holds: []Hold{}, Pods: []GuardPod{},
		DependsOn: b.unread(budgetRestsOn...),
	}
	if g.Misshapen && d.Budget == guard.KeepBudget {
		g.Budget = Text(guard.SetBudget)
	}
	if d.Budget == guard.SetBudget || d.Budget == guard.KeepBudget && set.Present.Holds() {
		g.MinAvailable = &d.MinAvailable
	}
	if set.Present.Holds() {
		g.Current, g.DisruptionsAllowed = &set.MinAvailable, &set.DisruptionsAllowed
	}
	for _, h := range d.Holds {
		g.Holds = append(g.Holds, Hold{b.finding(h), b.unblock(h)})
	}
	selected := map[string][]string{}
	for _, p := range d.Pods {
		others := b.budgetsOf(p.Node)
		for _, name := range others {
			selected[name] = append(selected[name], string(p.Node))
		}
		g.Pods = append(g.Pods, GuardPod{Node: string(p.Node), Ready: b.guardReady(p.Node), OtherBudgets: others, Action: string(p.Action), Finding: b.finding(p.Finding)})
	}
	for _, name := range slices.Sorted(maps.Keys(selected)) {
		g.Holds = append(g.Holds, Hold{Finding{string(reason.R7_2), guardHasTwoBudgets, "PodDisruptionBudget " + name + " selects the guards on " + strings.Join(selected[name], ", ") +
			" besides etcd-guard-pdb, and the eviction API refuses a pod with more than one PodDisruptionBudget"}, "delete that PodDisruptionBudget, or make its selector exclude pods with label app=guard"})
	}
	g.Passing = b.passing(&g)
	if b.etcdUnread() && d.Reason != reason.SingleReplicaNeedsNoGuard {
		g.MinAvailable, g.Budget, g.Finding = nil, "", b.etcdResource()
		g.Holds = append(g.Holds, Hold{b.etcdResource(), etcdResourceRemedy})
	}
	g.Spare = b.spare(&g)
	return g
}

const guardHasTwoBudgets = "GuardHasTwoBudgets"

// passing is what the API server lets through now although the operator's rules hold it back: evictions ask the budget as it
// is, and not the one that the operator wants.
func (b *builder) passing(g *Guard) Text {
	var lets string
	switch {
	case b.Guard.Reason == reason.SingleReplicaNeedsNoGuard:
		return ""
	case g.Absent && b.StockOperator:
		lets = "there is no PodDisruptionBudget, so nothing limits drains"
	case g.Absent && !StoppedIn(&b.Objects):
		lets = "there is no PodDisruptionBudget: until the operator creates it, nothing limits drains"
	case g.Absent:
		lets = "there is no PodDisruptionBudget, and the operator is not creating one, so nothing limits drains"
	case len(b.Guard.Holds) == 0 || b.view.Budget.DisruptionsAllowed <= 0 || g.Misshapen || !slices.ContainsFunc(g.Pods, GuardPod.mayGo):
		return ""
	case b.StockOperator:
		lets = fmt.Sprintf("the stock operator's PodDisruptionBudget allows %d now, although this operator would block drains", b.view.Budget.DisruptionsAllowed)
	case !StoppedIn(&b.Objects):
		lets = fmt.Sprintf("drains are not blocked yet: the PodDisruptionBudget allows %d until the operator updates it", b.view.Budget.DisruptionsAllowed)
	default:
		lets = fmt.Sprintf("drains are not blocked: the PodDisruptionBudget allows %d, and the operator is not updating it", b.view.Budget.DisruptionsAllowed)
	}
	drained := *b.view
	if drained.HealthyVoters--; drained.MemberList.Holds() && drained.HealthyVoters >= 0 && !gate.HasQuorum(&drained) {
		lets += fmt.Sprintf("; a drain of the node of a healthy voter would leave %d of %d, and quorum is %d",
			drained.HealthyVoters, drained.Voters, facts.Quorum(drained.Voters))
	}
	for _, h := range b.Guard.Holds {
		if h.Reason.Is(reason.BlocksSomeDrains) {
			lets += "; " + h.Message()
		}
	}
	return Text(lets)
}

// SetManaged is the remedy for an operator that is Stopped.
const SetManaged = remedy.SetManaged

// Stopped reports whether the operator writes nothing in a managementState (rule R9.5).
func Stopped(state operatorv1.ManagementState) bool {
	return state == operatorv1.Unmanaged || state == operatorv1.Removed
}

// StoppedIn reports whether the etcd resource is known to say that the operator writes nothing (rule R9.5).
func StoppedIn(o *observe.Objects) bool {
	return o.Etcd.Exists.Holds() && Stopped(o.Etcd.Value.Spec.ManagementState)
}

// What is said while the etcd resource was not read: whether the operator writes anything, and what is being installed, is
// not known then.
const (
	etcdResourceUnknown = "EtcdResourceUnknown"
	etcdResourceRemedy  = "check `oc get etcd cluster` and the operator's RBAC"
)

func (b *builder) etcdUnread() bool { return !b.Objects.Etcd.Exists.Holds() }

func (b *builder) etcdResource() Finding {
	message := "the etcd resource is missing or was not read, so spec.managementState and running installs are not known"
	if why := b.Unread["Etcd"]; why != "" {
		message += ": " + why
	}
	return Finding{Rule: string(reason.R10_1), Reason: etcdResourceUnknown, Message: message}
}

func (b *builder) rollouts() Rollout {
	d := b.Rollout
	r := Rollout{
		Create:  Permission{facts.Known(d.Create.Allowed), b.finding(d.Create.Finding), b.unblock(d.Create.Finding)},
		Install: []NodePermission{}, Nodes: []NodeRevision{}, Step: string(d.Step), Next: Text(d.Next), Finding: b.finding(d.Finding),
	}
	for _, n := range d.Install {
		r.Install = append(r.Install, NodePermission{string(n.Node), n.Answer != rollout.MustWait, b.finding(n.Finding), b.unblock(n.Finding)})
	}
	if n := d.Restart; n.Node != "" {
		r.Restart = &NodePermission{string(n.Node), n.Answer != rollout.MustWait, b.finding(n.Finding), b.unblock(n.Finding)}
	}
	if b.etcdUnread() {
		r.Create, r.Finding = Permission{facts.Unknown, b.etcdResource(), etcdResourceRemedy}, b.etcdResource()
		return r
	}
	for i := range b.Objects.Etcd.Value.Status.NodeStatuses {
		r.Nodes = append(r.Nodes, revisionOf(&b.Objects.Etcd.Value.Status.NodeStatuses[i]))
	}
	slices.SortFunc(r.Nodes, func(x, y NodeRevision) int { return strings.Compare(x.Node, y.Node) })
	return r
}

// revisionOf leaves out a failure that a later revision has superseded.
func revisionOf(s *operatorv1.NodeStatus) NodeRevision {
	r := NodeRevision{Node: s.NodeName, Current: int(s.CurrentRevision)}
	if target := int(s.TargetRevision); target != 0 {
		r.Target = &target
	}
	if s.LastFailedRevision == 0 || s.LastFailedRevision <= s.CurrentRevision {
		return r
	}
	r.Failed = &FailedRevision{Revision: int(s.LastFailedRevision), Times: s.LastFailedCount, Reason: Text(s.LastFailedReason), Errors: []string{}}
	for _, e := range s.LastFailedRevisionErrors {
		r.Failed.Errors = append(r.Failed.Errors, observe.Shortened(e))
	}
	if s.LastFailedTime != nil {
		r.Failed.At = timeOrNull(s.LastFailedTime.Time)
	}
	return r
}

func (b *builder) podTroubles() []PodTrouble {
	troubles := []PodTrouble{}
	for _, t := range observe.Troubles(b.Objects.Pods.Items) {
		troubles = append(troubles, PodTrouble{Pod: t.Pod, Node: Text(t.Node), Guard: t.Guard, Message: t.Text})
	}
	return troubles
}

func (b *builder) members() []Member {
	rows := []Member{}
	for _, m := range b.view.SortedMembers {
		row := Member{
			Name: m.Name, MemberID: m.ID.String(), Voting: !m.Learner, Started: m.Started, Leader: m.ID == b.view.Leader, Health: healthWords[m.CountsAs()],
			Error: Text(b.probes[m.ID].Error), Alarms: []string{}, Version: Text(m.Version), Node: Text(m.NodeName), PeerURLs: orEmpty(m.PeerURLs),
			FalseVoter: m.FalseVoter,
		}
		if m.Machine != nil {
			row.Machine = Text(m.Machine.Name)
		}
		// The operator writes the document whenever it changes, and sizes change all the time.
		if m.DatabaseBytes > 0 && b.Source == SourceDirectory {
			row.DBSizeBytes = &m.DatabaseBytes
		}
		if m.Corrupt.Holds() {
			row.Alarms = append(row.Alarms, "CORRUPT")
		}
		if m.NoSpace.Holds() {
			row.Alarms = append(row.Alarms, "NOSPACE")
		}
		if row.Error == "" && m.Unreachable {
			row.Error = Text("its address has changed to " + m.MovedTo.String() + ", and its peers have the old one")
		}
		if row.Error == "" && m.Health == facts.Healthy && m.Corrupt == facts.Unknown {
			row.Error = "it answers, but its alarms are not known"
		}
		rows = append(rows, row)
	}
	return rows
}

// healthWords are the document's words.
var healthWords = map[facts.Health]string{facts.Healthy: "Healthy", facts.Unhealthy: "Unhealthy", facts.HealthUnknown: "Unknown"}

func (b *builder) refused() []Refusal {
	refused := []Refusal{}
	for _, r := range b.Membership.Refused {
		member, id := b.memberOf(r.Member)
		refused = append(refused, Refusal{string(r.Action), member, id, Text(r.Node), Text(r.Machine), b.finding(r.Finding)})
	}
	for _, m := range b.Hooks.Machines {
		if m.Refused != hook.None {
			member, id := b.memberOf(m.Member)
			refused = append(refused, Refusal{Action: string(m.Refused), Member: member, MemberID: id, Machine: Text(m.Machine), Finding: b.finding(m.Finding)})
		}
	}
	for _, p := range b.Guard.Pods {
		if p.Refused == guard.PodCreate || p.Refused == guard.PodDelete {
			refused = append(refused, Refusal{Action: string(p.Refused) + "Guard", Node: Text(p.Node), Finding: b.finding(p.Finding)})
		}
	}
	if !b.Rollout.Create.Allowed && !b.etcdUnread() {
		refused = append(refused, Refusal{Action: "CreateRevision", Finding: b.finding(b.Rollout.Create.Finding)})
	}
	for _, n := range b.Rollout.Install {
		if n.Answer == rollout.MustWait {
			refused = append(refused, Refusal{Action: "InstallRevision", Node: Text(n.Node), Finding: b.finding(n.Finding)})
		}
	}
	if n := b.Rollout.Restart; n.Answer == rollout.MustWait {
		refused = append(refused, Refusal{Action: "RestartAtNewAddress", Node: Text(n.Node), Finding: b.finding(n.Finding)})
	}
	return refused
}

// found are the warnings of the decisions.
func (b *builder) found() []reason.Finding {
	var found []reason.Finding
	for _, w := range b.Membership.Warnings {
		found = append(found, w.Finding)
	}
	for _, w := range b.Hooks.Warnings {
		found = append(found, w.Finding)
	}
	return found
}

func (b *builder) warnings() []Warning {
	warnings := orEmpty(slices.Clone(b.Warnings))
	for _, err := range b.Faults {
		why := ReadFailed
		if b.StockOperator && lacksObservedReplicas(err) {
			continue
		} else if _, is := errors.AsType[*facts.InputError](err); is {
			why = InputUnreadable
		}
		if !slices.ContainsFunc(b.Warnings, func(w Warning) bool { return w.Message == err.Error() }) {
			warnings = append(warnings, Warning{why, err.Error()})
		}
	}
	for _, f := range b.found() {
		warnings = append(warnings, Warning{string(f.Reason), withRemedy(b.finding(f).Message, b.unblock(f))})
	}
	return warnings
}

// lacksObservedReplicas reports whether a fault is only that spec.observedConfig has no number of replicas. Older stock
// operators never write one, whatever cluster-config-v1 says.
func lacksObservedReplicas(fault error) bool {
	input, is := errors.AsType[*facts.InputError](fault)
	return is && input.Value == "" && strings.HasPrefix(input.Field, "spec.observedConfig")
}

// urgent are the findings that count as Degraded at once (rule R9.2), less what membership waits for, and less those about
// members that leave anyhow.
func (b *builder) urgent() []Hold {
	found := b.found()
	for _, r := range b.Membership.Refused {
		found = append(found, r.Finding)
	}
	if b.Etcd.GrowsBack() {
		// The text then has no line for what membership waits for.
		found = append(found, b.Membership.Finding)
	}
	urgent := []Hold{}
	for _, f := range found {
		entry, _ := reason.Lookup(f.Reason)
		hold := Hold{b.finding(f), b.unblock(f)}
		isUrgent := entry.DegradedAfter == reason.AtOnce && f != b.Membership.Finding
		if b.Etcd.GrowsBack() {
			isUrgent = !b.explainedByRestore(f)
		}
		if isUrgent && !b.leaves(f) && !slices.Contains(urgent, hold) {
			urgent = append(urgent, hold)
		}
	}
	return urgent
}

func (b *builder) leaves(f reason.Finding) bool {
	if b.Membership.Action == membership.RemoveMember && f.Subject == b.Membership.Subject {
		return true
	}
	m := b.labelled(f.Other)
	return f.Reason == reason.MemberAddressChanged && m != nil && m.Leaves()
}

// conditions are those of the etcd resource about members, hooks, guards and certificates that are not as they should be, and always the
// one that counts members.
func (b *builder) conditions() []Condition {
	chosen := []Condition{}
	if b.etcdUnread() {
		return chosen
	}
	for _, c := range b.Objects.Etcd.Value.Status.Conditions {
		if e := conditions.Lookup(c.Type); e.Is(conditions.Published) && (string(c.Status) != e.Good || c.Type == "EtcdMembersAvailable") {
			chosen = append(chosen, Condition{Type: c.Type, Status: string(c.Status), Reason: c.Reason, Message: c.Message})
		}
	}
	slices.SortFunc(chosen, func(x, y Condition) int { return strings.Compare(x.Type, y.Type) })
	return chosen
}

func timeOrNull(t time.Time) *time.Time {
	if t.IsZero() {
		return nil
	}
	return new(t.UTC())
}

// orEmpty makes an empty list of a missing one, since null would say that it is unknown.
func orEmpty[T any](list []T) []T {
	if list == nil {
		return []T{}
	}
	return list
}
