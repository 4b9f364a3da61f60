package membership

import (
	"slices"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
)

// takesSecondLearner is true while a single node grows, where both new members catch up before either votes (rule R5.7).
func (p *draft) takesSecondLearner() bool {
	return p.Learners == 1 && p.Desired.Replicas >= facts.GrownSize && p.AvoidsTwoVoters()
}

// checkThirdCanFollow holds back the second vote until another learner could be promoted too (rule R5.7). etcd with two voters stops
// when either fails, so that state should last for one pass.
func (p *draft) checkThirdCanFollow(m *facts.HostedMember) reason.Finding {
	if !p.AvoidsTwoVoters() {
		return reason.Finding{}
	}
	if p.Desired.Replicas == 1 {
		return aboutMember(m, reason.SingleNodeKeepsOneVoter)
	}
	if !slices.ContainsFunc(p.SortedMembers, func(third *facts.HostedMember) bool {
		migrates := third.Machine != nil && third.Machine.Migrating
		return third != m && third.Learner && !migrates && p.checkPromotion(third).Reason == ""
	}) {
		return aboutMember(m, reason.WaitingForThirdMember)
	}
	// Two voters lose quorum if either stops, so the first must be guarded and not restarting before the second votes.
	first := p.SortedMembers[slices.IndexFunc(p.SortedMembers, func(m *facts.HostedMember) bool { return !m.Learner })]
	switch {
	case !first.NodePresent():
		return reason.Finding{Reason: reason.VoterNodeUnknown, Subject: m.Label(), Other: first.Label()}
	case !p.Guarded(first.NodeName) && (first.Weak() == "" || !p.GuardRuns(first.NodeName)):
		// The guard of a weak voter does not become Ready, and growing is how that voter gets replaced.
		return reason.Finding{Reason: reason.WaitingForGuard, Subject: m.Label(), Other: string(first.NodeName)}
	case p.MayBeInstalling(first.NodeName):
		return reason.Finding{Reason: reason.WaitingForInstall, Subject: m.Label(), Other: string(first.NodeName)}
	}
	return reason.Finding{}
}

// EvenVoters reports an even number of voters, and names the setting that decides the size (rule R1.5). It returns the zero
// Finding for an odd number, during the installation, and for two nodes with fencing.
func EvenVoters(v *facts.View) reason.Finding {
	bootstraps := slices.ContainsFunc(v.SortedMembers, func(m *facts.HostedMember) bool { return m.Name == facts.BootstrapMember })
	if !v.MemberList.Holds() || v.Voters == 0 || v.Voters%2 == 1 || bootstraps || v.Topology == facts.DualReplica {
		return reason.Finding{}
	}
	setting := "controlPlane.replicas in the install-config with `oc edit configmap cluster-config-v1 -n kube-system`"
	if v.Desired.Source == facts.DesiredFromOverrides || v.Desired.Source == facts.DesiredFromGrowth {
		setting = "controlPlane.replicas in spec.unsupportedConfigOverrides with `oc edit etcd cluster`"
	}
	return reason.Finding{Reason: reason.EvenNumberOfVoters, Other: setting, Have: v.Voters, Need: v.Voters - 1}
}

// warnOfEvenVoters warns only if the cluster is at rest. Every replacement passes through an even number.
func (p *draft) warnOfEvenVoters(d *Decision) {
	rests := d.Reason == reason.MembershipAsExpected || d.Reason == reason.WaitingForNode || d.Reason == reason.EnoughVoters
	if even := EvenVoters(p.View); even.Reason != "" && rests {
		p.warn(Target{}, even)
	}
}
