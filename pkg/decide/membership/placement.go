package membership

import (
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/gate"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
)

// QuorumInOneZone reports a zone that holds a quorum of voters which were spread before (rule R1.6). It returns the zero
// Finding otherwise, and while a voter is missing or leaving.
func QuorumInOneZone(v *facts.View) reason.Finding {
	if !v.WasSpread || !v.IsSpread() || !v.Settled() {
		return reason.Finding{}
	}
	if zone, _ := v.QuorumZone(nil); zone != "" {
		return reason.Finding{Reason: reason.QuorumInOneZone, Subject: zone}
	}
	return reason.Finding{}
}

// warnOfPlacement reports voters that are as many as desired, but in the wrong zones or roles (rules R1.6, R6.3).
func (p *draft) warnOfPlacement() {
	if crowded := QuorumInOneZone(p.View); crowded.Reason != "" {
		p.warn(Target{}, crowded)
	}
	if have, need := gate.Masters(p.View, nil); have < need && p.Settled() {
		p.warn(Target{}, reason.Finding{Reason: reason.TooFewMasters, Have: have, Need: need})
	}
}
