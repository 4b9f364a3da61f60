package rollout

import (
	"slices"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
)

// judgeInstallOrHold is judgeInstall for a node that an administrator may hold (rule R20.2). The hold replaces any other
// reason to wait, so that no Degraded timeout runs for an install that could not start anyway.
func (p *draft) judgeInstallOrHold(n *revisionNode) NodePermission {
	hold := p.HoldOn(n.Node)
	if hold == nil || p.overridesHold(n, hold) {
		return p.judgeInstall(n)
	}
	why := reason.Finding{Reason: reason.InstallHeld, Subject: string(n.Node), Other: hold.Label()}
	return NodePermission{Node: n.Node, Answer: MustWait, Finding: why}
}

// overridesHold reports whether an install on a node is not a voluntary disruption (rule R20.3).
func (p *draft) overridesHold(n *revisionNode, hold *facts.Hold) bool {
	switch {
	case n.Target != 0:
		// The manifest may have been replaced already, so the safest end of this install is to finish it.
		return true
	case n.hostsVoter.Fails() || p.RotationOverridesHold || p.BootstrapComplete.Fails():
		return true
	case !n.hostsVoter.Holds() || !n.isReady() || !n.isDown():
		return false
	}
	// The install may repair the voter. But whoever holds a Node and removes its manifest has stopped etcd on purpose.
	stoppedOnPurpose := hold.On != "" && !n.pod.Present.Holds()
	return !stoppedOnPurpose || p.HealthyVoters < max(p.Voters-1, facts.Quorum(p.Voters))
}

// Held reports whether installs are left, and all of them wait for an administrator's hold (rule R20.2).
func (d *Decision) Held() bool {
	return d.Hold == "" && len(d.Install) > 0 &&
		!slices.ContainsFunc(d.Install, func(n NodePermission) bool { return n.Reason != reason.InstallHeld })
}
