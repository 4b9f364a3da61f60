package model

import (
	"slices"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/gate"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
)

// adviceFaults lets an administrator follow any last resort at once, without a look at the cluster.
func (w *world) adviceFaults(s *state, d *decisions, out []step) []step {
	if s.left[followedAdvice] == 0 {
		return out
	}
	var advised []reason.Target
	for f := range d.findings() {
		if target := f.Advice.Destroy; target != (reason.Target{}) && !slices.Contains(advised, target) {
			advised = append(advised, target)
		}
	}
	for i := range w.slots {
		follow := func(kind moveKind, target reason.TargetKind, name string, change func(*state)) {
			named := slices.ContainsFunc(advised, func(t reason.Target) bool { return t.Kind == target && t.Name == name })
			out = w.spend(s, out, followedAdvice, kind, i, named, change)
		}
		follow(faultAdvisedHostLoss, reason.TargetMachine, string(machineNames[i]), func(n *state) { w.deleteMachine(n, i) })
		follow(faultAdvisedHostLoss, reason.TargetNode, string(nodeNames[i]), func(n *state) { n.slots[i].loseNode() })
		follow(faultAdvisedRemoval, reason.TargetMember, memberID(i).String(), func(n *state) { n.slots[i].loseMember() })
	}
	return out
}

// checkAdvice keeps rule R9.7: what an administrator is told to destroy is of no use, and quorum does not need it.
func (e *examiner) checkAdvice(s *state, t *truth, m *step) string {
	i := int(m.slot)
	if t.connected&bit(i) != 0 || t.alive&bit(i) != 0 && s.freshLink&bit(i) == 0 {
		return "R9.7: an administrator is advised to destroy a voter that works"
	}
	after := e.truth(&m.to)
	return e.checkGoing(s, t, &m.to, &after)
}

// purposeOf returns what the gate has permitted for a move that takes a member away; "" for any other move.
func purposeOf(s *state, d *decisions, m *step) gate.Purpose {
	switch i := int(m.slot); m.kind {
	case opInstall:
		for _, p := range d.rollout.Install {
			if p.Node == nodeNames[i] {
				return p.Permit.Purpose()
			}
		}
	case opMakeRestarter:
		return d.rollout.Restart.Permit.Purpose()
	case opDefragment:
		return d.defrag.Permit.Purpose()
	case opRemove:
		return d.membership.Permit.Purpose()
	case opDeleteGuard:
		for _, p := range d.guard.Pods {
			if p.Node == nodeNames[i] {
				return p.Permit.Purpose()
			}
		}
	case upkeepEvictsGuard, drainEvictsGuard:
		if s.slots[i].member == voter && s.asked(i) && s.slots[i].guardReady {
			return gate.Budget
		}
	case faultAdvisedHostLoss, faultAdvisedRemoval:
		if s.slots[i].member != noMember {
			return gate.Advice
		}
	}
	return ""
}
