package membership

import (
	"cmp"
	"slices"
	"strconv"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
)

// warnOfCluster reports what is wrong with the cluster as a whole, also where no change waits for it (rules R5.1, R10.1).
func (p *draft) warnOfCluster() {
	for _, alarm := range p.strayAlarms() {
		p.warn(Target{}, alarm)
	}
	for _, worker := range LabelledWorkers(p.View) {
		p.warn(Target{}, worker)
	}
	// Machines are created on purpose, as spares or ahead of a replacement.
	if surplus := p.surplusNodes(); surplus.Reason != "" && p.Desired.Known() && p.MachineAPI.Fails() {
		p.warn(Target{}, surplus)
	}
}

// LabelledWorkers names the workers that have a control-plane label (rule R14.10).
func LabelledWorkers(v *facts.View) (found []reason.Finding) {
	for _, node := range v.SortedNodes {
		if node.WorkerMachine != "" {
			found = append(found, reason.Finding{Reason: reason.NodeIsWorker, Subject: string(node.Name), Other: string(node.WorkerMachine)})
		}
	}
	return found
}

// strayAlarms returns a finding for each alarm that no listed member has, in a stable order.
func (p *draft) strayAlarms() []reason.Finding {
	var found []reason.Finding
	for _, alarm := range p.StrayAlarms {
		who := "a member that could not be identified"
		if alarm.Member != 0 {
			who = "removed member " + alarm.Member.String()
		}
		found = append(found, reason.Finding{Reason: reason.AlarmOfRemovedMember, Subject: who, Other: alarm.Kind})
	}
	slices.SortFunc(found, func(a, b reason.Finding) int {
		return cmp.Or(cmp.Compare(a.Other, b.Other), cmp.Compare(a.Subject, b.Subject))
	})
	return found
}

// checkNoStrayAlarm holds back every change that can wait: while etcd rejects writes, the API servers cannot be told of it
// (rule R10.1).
func (p *draft) checkNoStrayAlarm(*facts.HostedMember) reason.Finding {
	if alarms := p.strayAlarms(); len(alarms) > 0 {
		return alarms[0]
	}
	return reason.Finding{}
}

// ofAnotherCluster objects to the removal of a member whose address answers for another cluster. That host may have accepted
// writes that exist nowhere else, and a removal would release its Machine (rule R10.1).
func ofAnotherCluster(m *facts.HostedMember, own uint64) reason.Finding {
	ids := "cluster " + strconv.FormatUint(m.OtherCluster, 16) + ", not for cluster " + strconv.FormatUint(own, 16)
	return reason.Finding{Reason: reason.MemberOfAnotherCluster, Subject: m.Label(), Other: ids}
}

// surplusNodes objects to more control-plane Nodes than a replacement explains: the desired number and one more. Nodes that
// are lost or being deleted do not count (rule R5.1).
func (p *draft) surplusNodes() reason.Finding {
	staying := facts.Count(p.SortedNodes, func(node *facts.Node) bool { return node.ControlPlane && !node.Lost() && !node.Deleting })
	if staying <= p.Desired.Replicas+1 {
		return reason.Finding{}
	}
	return reason.Finding{Reason: reason.TooManyControlPlaneNodes, Have: staying, Need: p.Desired.Replicas}
}

// checkNodeCount protects a cluster without the Machine API, where a label alone makes a control-plane node. If too many
// Nodes have the label, some are probably workers, so none joins unless a voter is missing (rule R5.1).
func (p *draft) checkNodeCount(subject string) reason.Finding {
	if p.MachineAPI.Holds() || p.Voters < p.Desired.Replicas {
		return reason.Finding{}
	}
	surplus := p.surplusNodes()
	if surplus.Reason != "" && !p.Desired.Known() {
		return reason.Finding{Reason: reason.DesiredReplicasUnknown, Subject: subject}
	}
	return surplus
}
