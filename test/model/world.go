package model

import (
	"github.com/openshift/cluster-etcd-operator/pkg/decide"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/defrag"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/gate"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/guard"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/hook"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/membership"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/rollout"
)

// A world says where the exploration starts and which faults it grants. It is bounded by these alone, never by depth.
type world struct {
	name string
	// slots is how many machines there can be at once, voters how many run at the start.
	slots, voters, desired int
	topology               facts.Topology
	// machineAPI: the Machine API is functional; without it hosts come and go by hand.
	machineAPI bool
	// apiServers: API servers take their etcd endpoints from rollouts of their own; see apiservers.go.
	apiServers bool
	// lastVoterKnown: earlier replacements have left them with one voter. Only then may an administrator have to help.
	lastVoterKnown bool
	// ordered: the order in which Machines were deleted counts. Elsewhere all deletions have one timestamp, so that the
	// name decides.
	ordered bool
	// prompt: what only lags (see hasten) does not, which leaves room for more faults.
	prompt bool
	// unsafe: useUnsupportedUnsafeNonHANonProductionUnstableEtcd is set.
	unsafe  bool
	granted faults
	// most limits the faults of all kinds together, so that any few of many kinds can meet; 0 for no limit.
	most int
	// oneWay: a link may also be cut in one direction. oneWayWorks: etcd then gets through over the connections of the
	// other direction.
	oneWay, oneWayWorks bool
	fate                linkFate
	// measures: hosts measure whether members and links carry the quorum; see weak.go. localGuards: the guards ignore that.
	measures, halfBrokenLinks, localGuards bool
	// sizes are what each resize writes into the install-config.
	sizes []int
	// holdsNode: a hold is on the first Node, not on the etcd resource. upgrades: a new revision is an upgrade.
	holdsNode, upgrades bool
	// blinds are the facts that a blinding can take away.
	blinds []blindness
	// start changes the state that the exploration starts from; begins says in words how.
	start  func(*state)
	begins string
}

// cores replace single cores of the operator with faulty ones. Only the tests that seed faults set any field.
type cores struct {
	membership func(facts.Snapshot) membership.Decision
	hook       func(facts.Snapshot) hook.Decision
	guard      func(facts.Snapshot) guard.Decision
	rollout    func(facts.Snapshot) rollout.Decision
	defrag     func(facts.Snapshot) defrag.Decision
	// guardsFirst: the guard's controller touches guards before it raises the budget.
	guardsFirst bool
	// removesAtOnce: a removal follows the transfer of leadership without a new decision.
	removesAtOnce bool
	// claimsNothing: a new operator leaves budget and guards as they are. recordsNoRestart: restarts are no open calls.
	// createsGuardAtOnce: a new guard has its label from the start.
	claimsNothing, recordsNoRestart, createsGuardAtOnce bool
	// localGuards: the probe of a guard does not ask for a read.
	localGuards bool
	// sees changes the facts for all cores.
	sees func(*facts.Snapshot)
}

func realCores() cores { return cores{} }

// decisions are what the cores say of one state.
type decisions struct {
	membership membership.Decision
	hook       hook.Decision
	guard      guard.Decision
	rollout    rollout.Decision
	defrag     defrag.Decision
	// leaderTo is the voter to which the leader's core moves leadership, and aboutLeader says why.
	leaderTo    facts.MemberID
	aboutLeader reason.Finding
	// anyCanLead: the controller removes the leader even if the transfer fails.
	anyCanLead bool
}

// decide returns what the operator's own decide.About says, with seeded faults put over it.
func (c *cores) decide(snap *facts.Snapshot) decisions {
	if c.sees != nil {
		c.sees(snap)
	}
	all := decide.About(*snap)
	d := decisions{membership: all.Membership, hook: all.Hooks, guard: all.Guard, rollout: all.Rollout, defrag: all.Defrag}
	d.leaderTo, d.aboutLeader = all.Leader.To, all.Leader.Finding
	replace(&d.membership, c.membership, snap)
	if snap.LinksAsked && d.membership.MoveLeaderTo != 0 {
		view := facts.NewView(snap)
		d.anyCanLead = gate.AnyCanLead(view, view.Member(d.membership.Member))
	}
	replace(&d.rollout, c.rollout, snap)
	replace(&d.defrag, c.defrag, snap)
	snap.PlannedInstall, snap.PlannedDefragmentation = d.rollout.Hold, d.defrag.Hold
	if c.guard != nil || d.rollout.Hold != all.Rollout.Hold || d.defrag.Hold != all.Defrag.Hold {
		// The guard holds drains back for the node that the faulty core wants.
		d.guard = c.decideGuard(snap)
	}
	replace(&d.hook, c.hook, snap)
	return d
}

// decideGuard asks the guard alone, about the plans that snap has.
func (c *cores) decideGuard(snap *facts.Snapshot) guard.Decision {
	if c.guard != nil {
		return c.guard(*snap)
	}
	return guard.DecideView(facts.NewView(snap))
}

func replace[D any](decision *D, faulty func(facts.Snapshot) D, snap *facts.Snapshot) {
	if faulty != nil {
		*decision = faulty(*snap)
	}
}

// initial is a cluster that runs well: every voter on its machine, every guard ready, every revision in place.
func (w *world) initial() state {
	var s state
	for i := range w.voters {
		c := &s.slots[i]
		*c = slot{
			host: up, etcd: running, member: voter, node: true, ready: true, podReady: true,
			guard: guardRunning, guardReady: true, current: latestRevision,
		}
		if w.machineAPI {
			c.machine, c.hook, c.linked = live, hookPresent, true
		}
		s.endpoints |= bit(i)
		if w.apiServers {
			c.apiServer, c.apiPod = bit(w.voters)-1, bit(w.voters)-1
		}
	}
	s.budget, s.observed = true, true
	s.left = w.granted
	// The budget as the guard's core wants it, and computed from.
	var sc scene
	t := w.truth(&s)
	c := realCores()
	d := c.decide(sc.draw(w, &s, &t))
	s.minAvailable = uint8(d.guard.MinAvailable)
	if d.guard.Budget == guard.DeleteBudget {
		s.budget, s.minAvailable = false, 0
		for i := range w.slots {
			s.slots[i].guard, s.slots[i].guardReady = noGuard, false
		}
	}
	w.compute(&s)
	if w.start != nil {
		w.start(&s)
	}
	w.settle(&s)
	return s
}

// spares reports whether the cluster must keep quorum while a voter restarts; two nodes, a single node that has not
// begun to grow, and the unsafe override cannot.
func (w *world) spares(s *state, t *truth) bool {
	return (w.topology != facts.SingleReplica || t.voters > 1 && w.size(s) > 1) && w.topology != facts.DualReplica && !w.unsafe
}

// compute is what the disruption controller does: how many evictions the guards that are reported ready allow.
func (w *world) compute(s *state) {
	if !s.budget {
		s.observed, s.allowed, s.enough = false, 0, false
		return
	}
	ready, guards := 0, 0
	for i := range w.slots {
		c := &s.slots[i]
		if c.guard == noGuard {
			continue
		}
		guards++
		if c.guardReady && !c.guardDeleting {
			ready++
		}
	}
	s.observed = true
	s.allowed = 0
	if ready > int(s.minAvailable) {
		s.allowed = uint8(ready - int(s.minAvailable))
	}
	s.enough = s.minAvailable > 0 && ready >= int(s.minAvailable)
}
