package exhaustive

import (
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/membership"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
)

// howMany counts the hosts of which something is so.
func (w *world) howMany(is func(h *host) bool) int {
	n := 0
	for i := range w.n {
		if is(&w.hosts[i]) {
			n++
		}
	}
	return n
}

func (w *world) learners() int { return w.howMany(func(h *host) bool { return h.role.learns() }) }

// single is rule R11: one voter by design, as the member list says, or else the node statuses and etcd-endpoints.
func (w *world) single() bool {
	if w.topology != facts.SingleReplica && (w.topology != facts.HighlyAvailable || w.desired != 1) ||
		w.howMany(func(h *host) bool { return h.role.votes() && !h.bootstrap }) > 1 {
		return false
	}
	if w.memberList == yes {
		return true
	}
	var b builder
	b.endpoints(w)
	return w.howMany(func(h *host) bool { return h.revision != noStatus }) <= 1 && len(b.s.Endpoints) <= 1
}

// guarded is rule R7.5: a single node has guards only while a learner is about to vote.
func guarded(w *world, t *tally) bool {
	return !w.single() || w.learners() > 0 && !t.bootstrap && (w.desired > 1 || t.voterLeaves(w))
}

// grows: the only voter of a single node is to get two more (rule R5.7).
func grows(w *world, t *tally) bool {
	return t.voters == 1 && !t.bootstrap && w.desired >= 3 && w.topology == facts.SingleReplica
}

// mayJoinBesideLearner is the exception of rule R5.7 to one learner at a time.
func mayJoinBesideLearner(w *world, t *tally) bool {
	for i := range w.n {
		if w.hosts[i].role == learner && t.healthy[i] {
			return t.joining == 1 && grows(w, t)
		}
	}
	return false
}

// secondVoteIsSafe is rule R5.7 for a learner i that rule R5.2 would promote.
func secondVoteIsSafe(w *world, t *tally, i int) bool {
	if t.voters == 1 && !t.bootstrap && w.desired == 1 {
		return t.voterLeaves(w)
	}
	if !grows(w, t) {
		return true
	}
	third, first := false, false
	for j := range w.n {
		switch h, n := &w.hosts[j], t.nodeHost(w, j); {
		case h.role.votes():
			first = n != nil && n.present() && n.guard.ready() && !n.revision.installs()
		case h.role.learns() && j != i:
			third = third || mayPromote(w, t, j)
		}
	}
	return first && third
}

// checkEvenVoters is rule R1.5: a cluster in which nothing is left to do says so if its number of voters is even.
func (c *checker) checkEvenVoters(w *world, t *tally, d *membership.Decision) {
	warned := false
	for _, warning := range d.Warnings {
		warned = warned || warning.Reason == reason.EvenNumberOfVoters
	}
	even := t.voters > 0 && t.voters%2 == 0 && !t.bootstrap && w.topology != facts.DualReplica
	rests := d.Reason == reason.MembershipAsExpected || d.Reason == reason.WaitingForNode
	if warned && !even || even && rests && !warned {
		c.fail("R1.5", "there are %d voters; warned: %t", t.voters, warned)
	}
}

// singleNodes are one voter or two, beside up to two hosts that are on their way to a vote.
func singleNodes() family {
	v, l := member(voter), member(learner)
	installing := func(h *host) { h.revision = inFlight }
	unguarded := func(h *host) { h.guard = noGuard }
	firsts := []host{
		v, with(v, leaving), with(v, unguarded), with(v, installing), with(v, cordoned), with(v, gone), with(v, silent),
		with(v, func(h *host) { h.revision = behind }),
	}
	others := []host{
		v, l, waiting(), member(unstartedLearner), with(l, leaving), with(l, unguarded), with(l, installing), with(l, cordoned),
		with(l, notReady), with(l, down(briefly)), with(l, func(h *host) { h.lag = lagBeyondLimit }), with(waiting(), notReady),
	}
	return family{
		name:         "single nodes that grow",
		unknownEvery: 7, shortEvery: 1,
		each: func(visit func(w *world) bool) {
			var number uint64
			w := ordinary()
			w.holdFromRollout = true
			try := func(choice []int) bool {
				place(&w, others, choice, number)
				number++
				w.n++
				for _, w.hosts[w.n-1] = range firsts {
					for _, w.desired = range []int{0, 1, 2, 3} {
						for _, w.topology = range []facts.Topology{facts.SingleReplica, facts.HighlyAvailable} {
							for _, w.machineAPI = range []fact{yes, no} {
								if !visit(&w) {
									return false
								}
							}
						}
					}
				}
				return true
			}
			for n := 0; n <= 2 && multisets(len(others), n, try); n++ {
			}
		},
	}
}
