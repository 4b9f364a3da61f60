package certificates

import (
	"cmp"
	"slices"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
	"github.com/openshift/cluster-etcd-operator/pkg/internal/timeouts"
)

// holdLimit is how much validity must be left for a hold to delay a renewal. The renewal then has 15 days before Spare.
const holdLimit = timeouts.HoldOfCA

// judgeHolds drops all holds if the CA in use is about to expire or cannot issue certificates (rule R20.3).
func (p *draft) judgeHolds() {
	p.Holds = slices.SortedFunc(slices.Values(p.Holds), func(a, b facts.Hold) int { return cmp.Compare(a.On, b.On) })
	if len(p.Holds) > 0 && (!p.valid(p.trusted) || p.trusted.Until.Sub(p.Now) < holdLimit) {
		p.Holds = nil
		p.wait(reason.RotationOverridesHold, p.Secret, "")
	}
	if p.HoldsOverridden && p.Newest.Stored.Holds() && p.Newest.CA != p.InUse.CA {
		// The urgent rotation of the other signer cannot start until this one has finished.
		p.Holds = nil
	}
}

// rotationIsHeld: a rotation restarts every member, so any hold delays its start (rule R20.2).
func (p *draft) rotationIsHeld() bool {
	if len(p.Holds) > 0 {
		p.wait(reason.RotationHeld, p.Secret, p.Holds[0].Label())
	}
	return len(p.Holds) > 0
}

// renewalIsHeld reports whether a good certificate stays because the cluster or its node is held (rule R20.2).
func (p *draft) renewalIsHeld(leaf *Leaf) bool {
	i := slices.IndexFunc(p.Holds, func(h facts.Hold) bool { return h.On == "" || h.On == leaf.Node })
	if i < 0 || leaf.LacksAddress || leaf.Until.Sub(p.Now) < holdLimit {
		return false
	}
	p.wait(reason.RotationHeld, p.Secret, p.Holds[i].Label())
	return true
}
