package model

import (
	"net/netip"
	"slices"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
)

// In a world with API servers, the operator is not the only one who waits:
//
//   - The installer of kube-apiserver takes one node at a time, first one that is not ready, and never leaves it.
//   - A Deployment has a pod for each Node, and replaces one only while all others are available.
//   - Its disruption budget holds up a drain while another pod is unavailable.
//   - The Machine API begins no drain while another node is cordoned, and an upgrade never gives up its drain.
//
// Each API server that starts takes etcd-endpoints as it is then. One Deployment stands for both.

// apiServerMoves are those of the installer and of the Deployment on one node.
func (w *world) apiServerMoves(s *state, d *decisions, i int, out []step) []step {
	c := &s.slots[i]
	if !w.apiServers || !c.node {
		return out
	}
	if c.apiTarget && c.kubeletWorks() && !c.apiBroken {
		out = w.step(s, out, apiServerRolls, i, func(n *state) { n.slots[i].apiServer, n.slots[i].apiTarget = n.endpoints, false })
	}
	if w.nextPod(s) == i && c.kubeletWorks() && w.otherPodsAreAvailable(s, i) {
		out = w.step(s, out, apiPodIsReplaced, i, func(n *state) { n.slots[i].apiPod = 0 })
	}
	if c.apiBroken && c.machine == live {
		out = w.step(s, out, deadMachineIsDeleted, i, func(n *state) { w.deleteMachine(n, i) })
	}
	for _, r := range d.membership.Refused {
		if r.Reason == reason.APIServerNeedsLeavingMember && r.Member == memberID(i) && w.lastVoterKnown && (!c.ready || c.apiBroken) {
			out = w.step(s, out, blockingNodeIsDeleted, i, func(n *state) { n.slots[i].loseNode() })
		}
	}
	return out
}

// settleAPIServers takes the steps that nobody waits for: a pod starts wherever it can be scheduled, and the installer
// turns to the next node.
func (w *world) settleAPIServers(s *state) {
	for i := range w.slots {
		if c := &s.slots[i]; c.node && c.apiPod == 0 && c.kubeletWorks() && !c.cordoned() {
			c.apiPod = s.endpoints
		}
	}
	if i := w.nextAPIServer(s); i >= 0 {
		s.slots[i].apiTarget = true
	}
}

// nextPod returns the slot whose pod is replaced next, or -1. Real Deployments have no fixed order, but faults come to
// any slot.
func (w *world) nextPod(s *state) int {
	return slices.IndexFunc(s.slots[:], func(c slot) bool { return c.apiPod != 0 && c.apiPod != s.endpoints })
}

// nextAPIServer returns the slot that gets a target revision next, or -1.
func (w *world) nextAPIServer(s *state) int {
	next, nextIsReady := -1, true
	for i := range w.slots {
		c := &s.slots[i]
		if c.apiTarget {
			return -1
		}
		ready := c.ready && !c.apiBroken && c.apiServer != 0
		if c.node && c.apiServer != s.endpoints && (next < 0 || nextIsReady && !ready) {
			next, nextIsReady = i, ready
		}
	}
	return next
}

func (w *world) otherPodsAreAvailable(s *state, but int) bool {
	for i := range w.slots {
		if c := &s.slots[i]; i != but && c.node && (!c.ready || c.apiPod == 0) {
			return false
		}
	}
	return true
}

// podMayBeEvicted is the Deployment's budget, which always lets a pod go that is not ready.
func (w *world) podMayBeEvicted(s *state, i int) bool {
	return s.slots[i].apiPod == 0 || !s.slots[i].ready || w.otherPodsAreAvailable(s, i)
}

// drainMayBegin is the Machine API's rule of one control-plane node at a time.
func (w *world) drainMayBegin(s *state, i int) bool {
	for j := range w.slots {
		if w.apiServers && s.slots[j].cordoned() && !s.slots[i].cordoned() {
			return false
		}
	}
	return true
}

func (sc *scene) drawAPIServers(w *world, s *state) {
	servers, pods := sc.apiServers[:0], sc.apiPods[:0]
	for i := range w.slots {
		c := &s.slots[i]
		if !c.node {
			continue
		}
		server := facts.APIServerNode{Node: nodeNames[i]}
		if c.apiServer != 0 {
			server = facts.APIServerNode{Node: nodeNames[i], Installed: true, EtcdServersKnown: facts.True, EtcdServers: addressLists[c.apiServer], Localhost: true}
		}
		if c.apiTarget {
			sc.apiTarget = facts.APIServerNode{Node: nodeNames[i], Installed: true, EtcdServersKnown: facts.True, EtcdServers: addressLists[s.endpoints], Localhost: true}
			server.Target = &sc.apiTarget
		}
		servers = append(servers, server)
		if c.apiPod != 0 {
			pods = append(pods, facts.APIServerPod{
				Namespace: "openshift-oauth-apiserver", Node: nodeNames[i], EtcdServersKnown: facts.True, EtcdServers: addressLists[c.apiPod],
			})
		}
	}
	sc.snap.APIServerNodes, sc.snap.APIServerPods = servers, pods
}

// addressLists has the addresses of each set of slots.
var addressLists [1 << maxSlots][]netip.Addr

// checkAPIServers keeps invariant I18: the removal of a healthy voter takes from no API server that serves its last live
// voter. While nothing holds up their rollouts, those on nodes that stay keep two.
func (e *examiner) checkAPIServers(s *state, t *truth, subject int) string {
	if !e.apiServers || t.seen&bit(subject) == 0 {
		return ""
	}
	var alive uint16
	undisturbed := s.slots[subject].hook != hookMissing
	for i := range e.slots {
		c := &s.slots[i]
		if i != subject && t.connected&bit(i) != 0 {
			alive |= bit(s.addressOf(i))
		}
		if c.member == voter && c.cordoned() || i == subject && (!c.ready || c.apiTarget) {
			undisturbed = false
		}
	}
	for i := range e.slots {
		c := &s.slots[i]
		for _, server := range []struct {
			kind         string
			known, local uint16
		}{{"kube-apiserver", c.apiServer, bit(s.addressOf(i))}, {"oauth-apiserver", c.apiPod, 0}} {
			known := server.known | server.local
			switch {
			case !c.ready || server.known == 0 || known&bit(s.addressOf(subject)) == 0:
			case known&alive == 0:
				return "I18: " + server.kind + " on " + letter(i) + " is left without a voter"
			case undisturbed && c.machine != deleting && count(known&alive) < min(2, count(alive)):
				return "R6.2: " + server.kind + " on " + letter(i) + " is left with too few endpoints"
			}
		}
	}
	return ""
}

// onlyPlanned reports whether nothing has failed. After a failure, an administrator may have to pause an upgrade.
func (w *world) onlyPlanned(s *state) bool {
	for f := range faultKinds {
		if f != deletion && f != upkeep && s.left[f] != w.granted[f] {
			return false
		}
	}
	return true
}
