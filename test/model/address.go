package model

import (
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/rollout"
)

// moveState is how far a member has followed its Node to a new address (rule R5.5). Once its peer URL is updated, or it
// is removed, the new address counts as the slot's own.
type moveState uint8

const (
	notMoved moveState = iota
	servesAtOld
	// startsAtNew: etcd has stopped since, for whatever reason. The member list still has the old client URL.
	startsAtNew
	publishedNew
)

// restarterState is that of the installer pod that restarts etcd at the new address.
type restarterState uint8

const (
	noRestarter restarterState = iota
	restarterRuns
	// restarterEnds: it was deleted, and may still do its work.
	restarterEnds
	// restarterWaits: it has done its work, and counts as an install until the member is back.
	restarterWaits
)

// lostToPeers reports whether the peers know only an address that etcd has left. Nobody may count on its vote then.
func (c *slot) lostToPeers() bool { return c.moved >= startsAtNew && !c.relisted }

func (c *slot) aboutToRestart() bool {
	return c.restarter == restarterRuns || c.restarter == restarterEnds
}

func mayRestart(d *rollout.Decision, i int) bool {
	return d.Restart.Node == nodeNames[i] && (d.Restart.Answer == rollout.MayStart || d.Restart.Answer == rollout.MayGoOn)
}

// runRestarters is the installer controller: it makes the pod where it may run, and deletes it elsewhere.
func (w *world) runRestarters(s *state, d *rollout.Decision, out []step) []step {
	for i := range w.slots {
		switch c := &s.slots[i]; {
		case c.restarter == noRestarter && c.installer == noInstaller && mayRestart(d, i):
			out = w.step(s, out, opMakeRestarter, i, func(n *state) { n.slots[i].restarter = restarterRuns })
		case c.restarter == restarterRuns && !mayRestart(d, i):
			out = w.step(s, out, opStopRestarter, i, func(n *state) { n.slots[i].restarter = restarterEnds })
		}
	}
	return out
}

func (w *world) addressMoves(s *state, t *truth, i int, out []step) []step {
	c := &s.slots[i]
	if c.aboutToRestart() && c.kubeletWorks() {
		out = w.step(s, out, restartLands, i, func(n *state) {
			n.slots[i].restarter = restarterWaits
			if c.etcd == running {
				n.slots[i].etcd = restarting
			}
		})
	}
	if c.restarter == restarterEnds && c.kubeletWorks() {
		out = w.step(s, out, restarterIsGone, i, func(n *state) { n.slots[i].restarter = noRestarter })
	}
	if c.moved == startsAtNew && w.follows(s, t, i) {
		out = w.step(s, out, addressIsPublished, i, func(n *state) { n.slots[i].moved = publishedNew })
	}
	return out
}

func (c *slot) settleAddress() {
	if c.moved == servesAtOld && (c.host != up || c.etcd != running) {
		c.moved = startsAtNew
	}
	arrived := c.moved == publishedNew && c.relisted && c.serving() && !c.aboutToRestart()
	if arrived || c.member == noMember {
		c.moved, c.relisted, c.restarter = notMoved, false, noRestarter
	}
	if !c.node {
		c.restarter = noRestarter
	}
}

// drawAddresses gives Nodes and Machines their new addresses. The etcd-endpoints ConfigMap follows a peer URL at once.
func (sc *scene) drawAddresses(w *world, s *state, t *truth) {
	snap := &sc.snap
	for i := range w.slots {
		c := &s.slots[i]
		if c.moved == notMoved {
			continue
		}
		sc.moveAddress(i, newAddresses[i])
		for j := range snap.Nodes {
			if n := &snap.Nodes[j]; n.Name == nodeNames[i] && c.kubeletWorks() && c.cut != withoutData {
				n.Etcd.DataOf = memberID(i)
			}
		}
		if status := snap.StatusOf(nodeNames[i]); status != nil && c.restarter != noRestarter {
			status.Installing, status.RestartTried = facts.True, c.restarter == restarterWaits
		}
		for j := range snap.Endpoints {
			if c.relisted && snap.Endpoints[j] == addresses[i][0] {
				snap.Endpoints[j] = newAddresses[i][0]
			}
		}
		for j := range snap.Members {
			if m := &snap.Members[j]; m.ID == memberID(i) {
				drawMoved(m, c, i, w.follows(s, t, i))
			}
		}
	}
}

func drawMoved(m *facts.Member, c *slot, i int, follows bool) {
	m.OldAddress = c.node && c.moved != publishedNew
	if c.relisted {
		m.PeerURLs, m.PeerAddresses = newPeerURLs[i], newAddresses[i]
		return
	}
	m.AddressClaimed = facts.False
	if c.moved == publishedNew && c.node {
		m.MovedTo, m.Unreachable = newAddresses[i][0], true
		if follows {
			// It answers over the connections that it has opened itself.
			m.Health, m.UnhealthyFor, m.CannotServe, m.AppliedIndex = facts.Healthy, 0, facts.False, farIndex
		}
	}
}
