package rollout

import (
	"slices"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/gate"
)

// MayTakeBinary reports whether a node may get another build of etcd-member now, outside a revision (rule R13.11). While a voter
// is down or missing, that build may be the cause, so no other host gets it. A node that is not at the latest revision gets the
// build with its install.
func MayTakeBinary(v *facts.View, name facts.NodeName) bool {
	p := draft{View: v}
	p.readNodes()
	i := slices.IndexFunc(p.nodes, func(n revisionNode) bool { return n.Node == name })
	if i < 0 || !p.MemberList.Holds() || p.Contradiction != "" {
		return false
	}
	n := &p.nodes[i]
	switch {
	case !n.node.IsReady() || n.node.KeysWithheld() || n.pod.Revision == 0 || n.pod.Revision != p.LatestRevision || n.InFlight():
		return false
	case n.hostsVoter.Holds() && n.voter.IsDown():
		// It has nothing to lose, and the build may be the fix.
		return gate.Held(v, gate.Install, name).Reason == ""
	case p.HoldOn(name) != nil:
		return false
	}
	return gate.InstallBeside(v, name) == "" &&
		p.HealthyVoters == p.Voters && p.Desired.Known() && p.Voters >= p.Desired.Replicas
}
