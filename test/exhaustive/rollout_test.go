package exhaustive

import (
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/rollout"
)

// mayCreate is rule R8.1.
func mayCreate(w *world, t *tally) bool {
	switch {
	case w.single():
		return true
	case w.topology == facts.TopologyUnknown || w.memberList != yes:
		return false
	}
	for j := 0; j < w.n; j++ {
		h := &w.hosts[j]
		votes, _ := t.votesOn(w, j)
		if h.present() && votes == no && (h.pod == podAbsent || (h.pod == podReady || h.pod == podNotReady) && t.hostsNobody(w, j)) {
			return true
		}
		if w.revisionKnown && votes == yes && !h.revision.reportedLatest() {
			return true
		}
	}
	if needsAll(w) {
		return t.wellVoters == t.voters
	}
	return t.wellVoters-1 >= quorum(t.voters)
}

// hostsNobody: it is known that no member, not even a learner, lives on host j's node.
func (t *tally) hostsNobody(w *world, j int) bool {
	for i := 0; i < w.n; i++ {
		if h := &w.hosts[i]; h.role != noMember && (t.node[i] == j || t.nowhere(w, i) && !(h.bootstrap && w.hosts[j].present())) {
			return false
		}
	}
	return true
}

// needsAll: the two-node topology before hand-over, and the unsafe override (rule R8.2).
func needsAll(w *world) bool { return w.topology == facts.DualReplica || w.unsafeNonHA }

// growsBack: under the unsafe override an installed cluster has one voter or two, and is not known to be meant to (rule R8.2).
func growsBack(w *world, t *tally) bool {
	return w.unsafeNonHA && w.topology != facts.DualReplica && w.bootstrapComplete != no && t.voters < 3 &&
		(w.desired == 0 || t.voters < w.desired)
}

// needsInstall: rule R13.4, the node of host j does not run the latest revision, or nothing although it could.
func needsInstall(w *world, t *tally, j int) bool {
	h := &w.hosts[j]
	votes, i := t.votesOn(w, j)
	lost := h.node == nodeReady && h.pod == podAbsent && (votes == no || votes == yes && w.isDown(i))
	switch {
	case h.revision == noStatus:
		return false
	case h.revision.targetSet():
		return true
	case !w.revisionKnown:
		return h.revision != unreported || lost
	case h.present() && h.pod != podAbsent && h.pod != podUnknown:
		return h.revision.older() || h.revision == rolledBack
	default:
		return h.revision.older() || h.revision == unreported || lost
	}
}

// dark: the node is known to be NotReady or gone.
func (h *host) dark() bool { return h.node == nodeNotReady || h.node == nodeAbsent }

// begun: the etcd pod of the target revision runs, so that there is nothing to take back.
func (h *host) begun() bool {
	return h.revision == landed && h.present() && h.pod != podAbsent && h.pod != podUnknown
}

// restarts: the etcd pod is not Ready, and not known to be of the revision that was.
func (h *host) restarts() bool {
	revision, ready := 0, false
	switch {
	case h.present() && h.pod == podAbsent:
		return false
	case h.present() && h.pod != podUnknown:
		revision, ready = podRevisions[h.revision], h.pod == podReady
	}
	return revision != statuses[h.revision].Current && !ready
}

// answerFor is what rules R8.2 and R13.4 let a node do, apart from its turn and the budget.
func answerFor(w *world, t *tally, j int) rollout.Answer {
	h := &w.hosts[j]
	votes, i := t.votesOn(w, j)
	allowed := rollout.MayBeNext
	switch {
	case votes == no:
		allowed = rollout.MayStart
	case h.revision.targetSet():
		allowed = rollout.MayGoOn
	}
	switch {
	case !w.revisionKnown || h.revision == inFlightToOlder, h.revision == unfit:
		return rollout.MustWait
	case w.single(), votes != no && h.begun() && !h.dark():
		return allowed
	case h.node != nodeReady || w.topology == facts.TopologyUnknown || votes == unknown:
		return rollout.MustWait
	case votes == no:
		return allowed
	}
	// other: there is another host with a voter, or perhaps with one, that is not dark and of which something is so.
	other := func(is func(o *host) bool) bool {
		for k := 0; k < w.n; k++ {
			if o := &w.hosts[k]; k != j && o.revision != noStatus && !o.dark() && is(o) {
				if others, _ := t.votesOn(w, k); others != no {
					return true
				}
			}
		}
		return false
	}
	if other(func(o *host) bool { return o.revision.installs() }) {
		return rollout.MustWait
	}
	var enough bool
	switch {
	case w.isDown(i) && isWitnessed(w, t, i):
		enough = true
	case other((*host).restarts), growsBack(w, t):
	case needsAll(w):
		enough = t.wellVoters == t.voters
	default:
		enough = t.survivors(w, j) >= quorum(t.voters)
	}
	if !enough {
		return rollout.MustWait
	}
	return allowed
}

// survivors counts the healthy voters that stay up while host j's node takes a revision: on other nodes, Ready, not
// cordoned, with a guard that a drain must ask about, and not on a Machine that is free to go.
func (t *tally) survivors(w *world, j int) int {
	count := 0
	for i := 0; i < w.n; i++ {
		n, m := t.nodeHost(w, i), t.hostOf(w, i)
		if !w.hosts[i].role.votes() || !t.healthy[i] || t.node[i] == j || n == nil || n.node != nodeReady || n.cordoned || w.guardList != yes || !n.guard.running() {
			continue
		}
		if !n.guard.ready() && (w.guardPods() < t.voters || w.hosts[j].revision.installs() && !w.budgetClosed()) {
			continue
		}
		if m != nil && m.machine == deleting && (m.hook != facts.HookPresent || !m.hasNodeRef() || m.excluded) {
			continue
		}
		count++
	}
	return count
}

// installRank orders the nodes of voters that may take a revision: one that does not answer, the others, the leader (rules
// R8.2, R13.5).
func installRank(w *world, t *tally, j int) int {
	switch votes, i := t.votesOn(w, j); {
	case votes != yes:
		return 1
	case !t.healthy[i]:
		return 0
	case i == w.leader:
		return 2
	default:
		return 1
	}
}

func (c *checker) checkRollout(w *world, t *tally, d *rollout.Decision) {
	c.cite(&d.Finding)
	c.cite(&d.Create.Finding)
	if want := mayCreate(w, t); d.Create.Allowed != want {
		c.fail("R8.1", "creating a revision: the rules say %t, the decision says %t", want, d.Create.Allowed)
	}
	var judged [maxHosts]bool
	next, going := -1, -1
	for k := range d.Install {
		p := &d.Install[k]
		c.cite(&p.Finding)
		j := w.hostOfNode(p.Node)
		if j < 0 || k > 0 && d.Install[k-1].Node >= p.Node || !needsInstall(w, t, j) {
			c.fail("R8.2", "permission %d is about node %q", k, p.Node)
			return
		}
		judged[j] = true
		if want := answerFor(w, t, j); p.Answer != want {
			c.fail("R8.2", "installing on %s: the rules say %s, the decision says %s", p.Node, want, p.Answer)
		}
		if p.Answer == rollout.MustWait || w.hosts[j].begun() {
			continue
		}
		c.installInvariants(w, t, j)
		if p.Answer == rollout.MayGoOn {
			if going >= 0 && !w.single() {
				c.fail("I15", "installs go on on %s and %s", w.label(going), p.Node)
			}
			going = j
		}
		if p.Answer == rollout.MayBeNext && (next < 0 || installRank(w, t, j) < installRank(w, t, next) || installRank(w, t, j) == installRank(w, t, next) && w.names[j] < w.names[next]) {
			next = j
		}
	}
	if next >= 0 && going >= 0 && !w.single() {
		c.fail("I15", "%s is next while the install on %s goes on", w.label(next), w.label(going))
	}
	for j := 0; j < w.n; j++ {
		if needsInstall(w, t, j) && !judged[j] {
			c.fail("R8.2", "no permission for %s", nodeNames[w.names[j]])
		}
	}
	c.checkStep(w, t, d, next)
	c.checkStable(w, d)
}

// installInvariants is I11, by who lives on which host: the other voters keep quorum without the member of host j, or it
// is down anyway. The bootstrap member lives on no node that takes revisions. A topology that has none to spare asks that
// all be healthy. It is I15 as well: no other voter's host has an install in flight, unless it is dark.
func (c *checker) installInvariants(w *world, t *tally, j int) {
	h := &w.hosts[j]
	if !h.role.votes() || h.bootstrap || w.single() {
		return
	}
	if h.node != nodeReady {
		c.fail("I11", "%s is to restart and not known to be Ready", w.label(j))
	}
	others := 0
	for i := 0; i < w.n; i++ {
		o := &w.hosts[i]
		if i == j || !o.role.votes() {
			continue
		}
		if o.revision != noStatus && o.revision.installs() && !o.dark() && !o.bootstrap {
			c.fail("I15", "%s is to restart while an install is in flight on %s", w.label(j), w.label(i))
		}
		free := o.machine == deleting && o.hook == facts.HookMissing && w.machineAPI != no
		if t.healthy[i] && o.node == nodeReady && !o.cordoned && o.guard.running() && !free {
			others++
		}
	}
	switch {
	case h.health == unhealthy && isWitnessed(w, t, j):
	case needsAll(w) && !growsBack(w, t):
		if t.wellVoters < t.voters {
			c.fail("I11", "%s is restarted and not all voters are healthy", w.label(j))
		}
	case others < quorum(t.voters):
		c.fail("I11", "%s is restarted and %d other voters stay up; quorum is %d", w.label(j), others, quorum(t.voters))
	}
}

func (c *checker) checkStep(w *world, t *tally, d *rollout.Decision, next int) {
	if w.agree != yes && w.sameEtcd != yes && !w.single() {
		if d.Step != rollout.NoStep {
			c.fail("R15.7", "%s gets another etcd, and whether the voters agree is %s", d.Next, w.agree)
		}
		next = -1
	}
	if next < 0 {
		if d.Step != rollout.NoStep || d.Next != "" {
			c.fail("R8.2", "the next step is %s on %q, but no node may take a revision", d.Step, d.Next)
		}
	} else if string(d.Next) != nodeNames[w.names[next]] {
		c.fail("R8.2", "next is %q, the rules say %s", d.Next, nodeNames[w.names[next]])
		return
	}
	hold := ""
	if next >= 0 {
		gated := !w.single()
		closed := w.budget.present == yes && w.budget.observed && w.budget.allowed == 0 && w.budget.minimum > w.guardPods()
		want := rollout.Install
		if gated && !closed {
			want = rollout.CloseBudget
		}
		if d.Step != want {
			c.fail("R8.2", "the step on %s: the rules say %s, the decision says %s", d.Next, want, d.Step)
		}
		if gated {
			hold = nodeNames[w.names[next]]
		}
	}
	if hold == "" {
		hold = t.installUnderWay(w)
	}
	if string(d.Hold) != hold {
		c.fail("R8.2", "drains are held back for %q, the rules say %q", d.Hold, hold)
	}
}

// installUnderWay returns the node for whose install the budget stays closed: one that hosts a voter, or may host one, until
// the install is finished, or the node is NotReady or gone.
func (t *tally) installUnderWay(w *world) string {
	first := -1
	for j := 0; j < w.n; j++ {
		h := &w.hosts[j]
		votes, _ := t.votesOn(w, j)
		if h.revision != noStatus && h.revision.installs() && votes != no && !h.dark() && (first < 0 || w.names[j] < w.names[first]) {
			first = j
		}
	}
	if first < 0 {
		return ""
	}
	return nodeNames[w.names[first]]
}

// checkStable: rule R8.4, less the nodes of rule R6.8.
func (c *checker) checkStable(w *world, d *rollout.Decision) {
	want, statuses := yes, 0
	for j := 0; j < w.n; j++ {
		h := &w.hosts[j]
		if h.revision == noStatus {
			continue
		}
		statuses++
		lost := h.machine == deleting && (h.node == nodeNotReady && (h.hasNodeRef() || !h.noMachineAddress) || h.node == nodeAbsent && h.hasNodeRef())
		if !h.revision.reportedLatest() && !lost {
			want = no
		}
	}
	if !w.revisionKnown || statuses == 0 {
		want = unknown
	}
	if d.Stable != want {
		c.fail("R8.4", "stable is %s, the rules say %s", d.Stable, want)
	}
}
