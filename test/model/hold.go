package model

import (
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
)

// held reports whether a hold is in force for a slot. Each fault of kind holding begins or ends it. Ending it is thus no
// progress: whatever is not voluntary must reach the goal under a hold that lasts for ever.
func (w *world) held(s *state, i int) bool {
	return (w.granted[holding]-s.left[holding])%2 == 1 && (!w.holdsNode || i == 0)
}

// drawHold adds the hold to a Snapshot, and the upgrade that it may delay.
func (sc *scene) drawHold(w *world, s *state) {
	for i := range w.slots {
		if w.upgrades && s.slots[i].member == voter && s.slots[i].current != latestRevision {
			sc.snap.VersionCurrent = facts.False
		}
	}
	if !w.held(s, 0) {
		return
	}
	hold := facts.Hold{InForce: true, Changes: epoch.Add(time.Hour)}
	if !w.holdsNode {
		sc.snap.Hold = hold
	} else if s.slots[0].node {
		hold.On = nodeNames[0]
		sc.snap.Nodes[0].Hold = hold
	}
}

// checkHold keeps rule R20.2: the operator starts nothing that takes away a held voter which serves.
func (e *examiner) checkHold(s *state, t *truth, m *step) string {
	if m.kind != opInstall && m.kind != opDefragment && m.kind != opMoveLeader && m.kind != opMakeRestarter {
		return ""
	}
	switch i := int(m.slot); {
	case !e.held(s, i):
	case t.connected&bit(i) != 0:
		return "R20.2: a voter is disrupted under a hold"
	case s.slots[i].member == voter && s.slots[i].down < fiveMinutes:
		return "R20.3: a fault of seconds lifts a hold"
	}
	return ""
}

// withHeldWorkDone returns a state as it would be without the work that the hold may delay for ever. ok is false if drains are
// blocked, which a hold must not cause (rule R20.3).
func (e *examiner) withHeldWorkDone(s *state) (done *state, ok bool) {
	if !e.held(s, 0) {
		return s, true
	}
	done = new(*s)
	for i := range e.slots {
		if c := &done.slots[i]; e.held(s, i) && c.member == voter {
			c.current, c.database, c.guardOld = latestRevision, dense, false
			if c.moved == servesAtOld && c.restarter == noRestarter {
				c.moved = notMoved
			}
			if c.unreported && c.installer == noInstaller && !c.landed {
				// Neither the status nor a pod has this target any more.
				c.forgetInstall()
			}
		}
	}
	return done, !s.budget || s.allowed > 0
}
