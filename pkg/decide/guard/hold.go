package guard

import (
	"slices"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
)

// upgradeIsHeld reports whether an administrator's hold may be delaying an upgrade. That can last for days, and drains and
// replacements must not wait for it (rule R20.3).
func (p *draft) upgradeIsHeld() bool {
	return p.VersionCurrent.Fails() && slices.ContainsFunc(p.AdminHolds(), func(h *facts.Hold) bool { return h.InForce })
}

// underHold returns a guard as it counts: one that works is not replaced while its node is held (rule R20.2).
func (p *draft) underHold(g *facts.Guard) *facts.Guard {
	if !g.Outdated || !g.Ready || p.HoldOn(g.Node) == nil {
		return g
	}
	current := *g
	current.Outdated = false
	return &current
}
