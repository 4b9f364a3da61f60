package facts

import (
	"cmp"
	"slices"
)

// CallKind is a call that changes who votes, or stops a voter. The values are stored in a ConfigMap.
type CallKind string

// The values of CallKind.
const (
	CallRemove     CallKind = "removal"
	CallPromote    CallKind = "promotion"
	CallDefragment CallKind = "defragmentation"
	// CallRestart is a write to the API that restarts the member: a target revision, or an installer pod.
	CallRestart CallKind = "restart"
)

// Stops reports whether the call only takes its member away for a while. Nothing shows later that it has landed.
func (k CallKind) Stops() bool { return k == CallDefragment || k == CallRestart }

// OpenCall is a call that an operator may have sent, and that got no definite answer (rule R10.6). A member that was
// paused can carry it out any time later.
type OpenCall struct {
	Kind      CallKind
	ClusterID uint64
	Member    MemberID
}

// MayLand reports whether a call could still change anything. etcd never uses the ID of a removed member again.
func (v *View) MayLand(c OpenCall) bool {
	if !v.MemberList.Holds() {
		return true
	}
	m := v.Member(c.Member)
	return c.ClusterID == v.ClusterID && m != nil && (c.Kind != CallPromote || m.Learner)
}

// CallsThatMayLand returns those of OpenCalls for which MayLand is true, in a stable order.
func (v *View) CallsThatMayLand() []OpenCall {
	var calls []OpenCall
	for _, c := range v.OpenCalls {
		if v.MayLand(c) {
			calls = append(calls, c)
		}
	}
	slices.SortFunc(calls, func(a, b OpenCall) int { return cmp.Or(cmp.Compare(a.Member, b.Member), cmp.Compare(a.Kind, b.Kind)) })
	return calls
}

// Unclaimed makes unknown what a late write of the previous operator process may still change (rule R10.8).
func (s *Snapshot) Unclaimed() {
	s.OpenCallsUnknown, s.Budget, s.GuardList, s.Guards = true, Budget{}, Unknown, nil
}
