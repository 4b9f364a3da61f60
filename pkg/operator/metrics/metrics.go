package metrics

import (
	"slices"
	"strings"

	corelisters "k8s.io/client-go/listers/core/v1"
	"k8s.io/component-base/metrics"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/guard"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/hook"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/rollout"
	"github.com/openshift/cluster-etcd-operator/pkg/observe"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass"
)

const prefix = "openshift_etcd_operator_"

func describe(name, help string, labels ...string) *metrics.Desc {
	return metrics.NewDesc(prefix+name, help, labels, nil, metrics.ALPHA, "")
}

var (
	members = describe("members",
		"Members of etcd as the last pass saw them, by role (leader, voter, learner, unstarted) and health (healthy, unhealthy, unknown). Absent while the member list is unknown.",
		"role", "health")
	member = describe("member",
		"1 for each member of etcd, with its role and health. An unstarted member has no name yet.",
		"member", "id", "role", "health")
	desired = describe("desired_voters",
		"Voters that etcd should have. Absent while that is unknown.")
	action = describe("action",
		"1 for what the last pass decided to do with the member list (Wait, AddLearner, PromoteLearner, RemoveMember), and why.",
		"action", "reason")
	refused = describe("refused_actions",
		"Alternatives that the last pass refused, by what they are about (membership, hook, guard, revision), action and the rule that refused them.",
		"about", "action", "rule")
	revision = describe("node_revision",
		"Revision of the etcd pod that a node runs (current) or is installing (target), and the latest one, without a node.",
		"node", "state")
	alarm = describe("member_alarm",
		"1 for each alarm of a member: NOSPACE if it accepts no writes, CORRUPT if its data differs from that of the others.",
		"member", "id", "alarm")
	differ = describe("voters_differ",
		"1 if the last comparison found that the voters hold different data or member lists. The label names the voters that differ.",
		"deviation")
	link = describe("peer_link_broken",
		"1 for each member that cannot connect to the peer port of another, although both run.",
		"member", "peer", "error")
	planned = describe("planned_work",
		"1 during planned work: a machine is replaced (replacement), a revision is installed (rollout), a member is defragmented (defragmentation), or a node is cordoned (maintenance). Otherwise 0.",
		"kind")
	held = describe("hold_in_force",
		"1 while an administrator's hold on a control-plane node is in force, or without a node, that on the etcd resource. Otherwise 0.",
		"node")
	lastPass = describe("last_pass_timestamp_seconds",
		"When the last pass began.")
	faults = describe("last_pass_faults",
		"Objects that the last pass could not read or parse.")
	phaseTime = describe("replacement_phase_timestamp_seconds",
		"When a deleting control-plane machine reached a phase of its replacement: deleting, joined (enough other voters), removed (its member), released (its hook).",
		"machine", "phase")
	lastPhase = describe("last_replacement_phase_duration_seconds",
		"Duration of each phase of the last machine replacement: joined, removed, released, gone.",
		"phase")
	lastReplacement = describe("last_replacement_timestamp_seconds",
		"When the last replacement of a control-plane machine finished.")
	replacements = describe("replacements_total",
		"Control-plane machines that hosted a member and have been deleted.")

	all = []*metrics.Desc{members, member, desired, alarm, differ, link, planned, held, action, refused, revision, lastPass, faults, phaseTime, lastPhase, lastReplacement, replacements}
)

// Collector implements metrics.StableCollector.
type Collector struct {
	metrics.BaseStableCollector
	source pass.Source
	cached corelisters.ConfigMapNamespaceLister
}

// New returns a Collector of the passes of source, and of the history among the cached ConfigMaps.
func New(source pass.Source, cached corelisters.ConfigMapNamespaceLister) *Collector {
	return &Collector{source: source, cached: cached}
}

// DescribeWithStability implements metrics.StableCollector.
func (c *Collector) DescribeWithStability(out chan<- *metrics.Desc) {
	for _, d := range all {
		out <- d
	}
}

// CollectWithStability implements metrics.StableCollector. Before the first pass there is nothing to report.
func (c *Collector) CollectWithStability(out chan<- metrics.Metric) {
	p := c.source.Latest()
	if p == nil {
		return
	}
	gauge := func(d *metrics.Desc, value float64, labels ...string) {
		out <- metrics.NewLazyConstMetric(d, metrics.GaugeValue, value, labels...)
	}
	gauge(lastPass, seconds(p.Snapshot.ObservedAt))
	gauge(faults, float64(len(p.Faults)))
	gauge(action, 1, string(p.Membership.Action), string(p.Membership.Reason))
	if p.Snapshot.MemberList.Holds() {
		collectMembers(&p.Snapshot, gauge)
		c.collectLinks(facts.NewView(&p.Snapshot), gauge)
	}
	if p.Snapshot.Desired.Known() {
		gauge(desired, float64(p.Snapshot.Desired.Replicas))
	}
	if p.Snapshot.VotersAgree.Fails() {
		gauge(differ, 1, strings.ToValidUTF8(p.Snapshot.Deviation, "\uFFFD"))
	}
	for kind, is := range plannedWork(p) {
		gauge(planned, number(is), kind)
	}
	collectHolds(p, gauge)
	if p.Snapshot.LatestRevision > 0 {
		gauge(revision, float64(p.Snapshot.LatestRevision), "", "latest")
	}
	for i, n := range p.Snapshot.NodeStatuses {
		if slices.ContainsFunc(p.Snapshot.NodeStatuses[:i], func(before facts.NodeStatus) bool { return before.Node == n.Node }) {
			// A series twice would spoil all metrics of the process.
			continue
		}
		gauge(revision, float64(n.Current), string(n.Node), "current")
		gauge(revision, float64(n.Target), string(n.Node), "target")
	}
	for r, n := range refusals(p) {
		gauge(refused, float64(n), r.about, r.action, string(r.rule))
	}
	if stored, err := c.cached.Get(historyConfigMap); err == nil {
		h := readHistory(stored.Data)
		h.collect(gauge)
		out <- metrics.NewLazyConstMetric(replacements, metrics.CounterValue, float64(h.Finished))
	}
}

type gauge = func(d *metrics.Desc, value float64, labels ...string)

var (
	roles   = []facts.Role{facts.RoleLeader, facts.RoleVoter, facts.RoleLearner, facts.RoleUnstarted}
	healths = []facts.Health{facts.Healthy, facts.Unhealthy, facts.HealthUnknown}
)

func collectMembers(s *facts.Snapshot, gauge gauge) {
	type key struct {
		role   facts.Role
		health facts.Health
	}
	counts := map[key]int{}
	seen := map[facts.MemberID]bool{}
	for _, m := range facts.NewView(s).SortedMembers {
		if seen[m.ID] {
			// A list with a member twice is bad input (rule R10.5), and a series twice would spoil all metrics of the process.
			continue
		}
		seen[m.ID] = true
		k := key{m.Role, m.CountsAs()}
		counts[k]++
		name := strings.ToValidUTF8(m.Name, "\uFFFD")
		gauge(member, 1, name, m.ID.String(), string(k.role), k.health.String())
		for kind, raised := range map[string]facts.Fact{"NOSPACE": m.NoSpace, "CORRUPT": m.Corrupt} {
			if raised.Holds() {
				gauge(alarm, 1, name, m.ID.String(), kind)
			}
		}
	}
	// Zeros too, so that an alert can distinguish none from unknown.
	for _, role := range roles {
		for _, health := range healths {
			gauge(members, float64(counts[key{role, health}]), string(role), health.String())
		}
	}
}

// collectLinks reports the links of the EtcdPeerLinksDegraded condition, also while that cannot be written.
func (c *Collector) collectLinks(view *facts.View, gauge gauge) {
	var published []facts.Link
	if stored, err := c.cached.Get(observe.MembersConfigMap); err == nil {
		published = observe.LinksReportedIn(stored.Data)
	}
	valid := func(text string) string { return strings.ToValidUTF8(text, "\uFFFD") }
	seen := map[[2]string]bool{}
	for _, l := range observe.LinksToReport(view, published) {
		for _, before := range published {
			// An error that names a local port would start a new series in each scrape.
			if observe.SameEnds(l, before) && pass.SayTheSame(l.Error, before.Error) {
				l.Error = before.Error
			}
		}
		// Two members can have one name, and a series twice would spoil all metrics of the process.
		if ends := [2]string{valid(view.Member(l.From).Label()), valid(view.Member(l.To).Label())}; !seen[ends] {
			seen[ends] = true
			gauge(link, 1, ends[0], ends[1], valid(l.Error))
		}
	}
}

// plannedWork reports for each kind whether it is going on. Alerts about members that are away wait for it (rule R19).
func plannedWork(p *pass.Pass) map[string]bool {
	s := &p.Snapshot
	return map[string]bool{
		"replacement": slices.ContainsFunc(s.Machines, func(m facts.Machine) bool { return m.Deleting }) ||
			slices.ContainsFunc(s.Members, func(m facts.Member) bool { return m.Learner || !m.Started }),
		"rollout":         p.Rollout.Stable.Fails() && !p.Rollout.Held(),
		"defragmentation": p.Defrag.Hold != "",
		"maintenance":     slices.ContainsFunc(s.Nodes, func(n facts.Node) bool { return n.ControlPlane && n.Cordoned }),
	}
}

// collectHolds reports no 0 for an object that was not read: the alert about a forgotten hold would start counting again.
func collectHolds(p *pass.Pass, gauge gauge) {
	inForce := map[facts.NodeName]bool{}
	if p.Objects.Etcd.Exists.Holds() {
		inForce[""] = p.Snapshot.Hold.InForce
	}
	for _, n := range p.Snapshot.Nodes {
		if n.ControlPlane {
			inForce[n.Name] = n.Hold.InForce
		}
	}
	for node, is := range inForce {
		gauge(held, number(is), string(node))
	}
}

func number(is bool) float64 {
	if is {
		return 1
	}
	return 0
}

type refusal struct {
	about, action string
	rule          reason.Rule
}

func refusals(p *pass.Pass) map[refusal]int {
	counts := map[refusal]int{}
	for _, r := range p.Membership.Refused {
		counts[refusal{"membership", string(r.Action), r.Rule()}]++
	}
	for _, v := range p.Hooks.Machines {
		if v.Refused != "" && v.Refused != hook.None {
			counts[refusal{"hook", string(v.Refused), v.Rule()}]++
		}
	}
	for _, g := range p.Guard.Pods {
		if g.Refused != "" && g.Refused != guard.PodNone {
			counts[refusal{"guard", string(g.Refused), g.Rule()}]++
		}
	}
	for _, f := range p.Guard.Holds {
		counts[refusal{"guard", "Drain", f.Rule()}]++
	}
	if !p.Rollout.Create.Allowed && p.Rollout.Create.Rule() != "" {
		counts[refusal{"revision", "Create", p.Rollout.Create.Rule()}]++
	}
	for _, n := range p.Rollout.Install {
		if n.Answer == rollout.MustWait {
			counts[refusal{"revision", "Install", n.Rule()}]++
		}
	}
	if restart := p.Rollout.Restart; restart.Answer == rollout.MustWait {
		counts[refusal{"revision", "RestartAtNewAddress", restart.Rule()}]++
	}
	return counts
}
