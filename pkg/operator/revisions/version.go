package revisions

import (
	"github.com/openshift/library-go/pkg/operator/status"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/rollout"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass"
)

// versions lets ClusterOperator etcd show another version when all voters run the latest revision and are healthy (rule R15.5).
// library-go asks only whether all etcd pods that it finds have the new image. What is not taken now is offered again within a minute.
// A release with the same image of etcd may have another pod, whose revision comes some seconds after the operator has started.
// An upgrade also waits for the last comparison of the voters (rule R15.7).
type versions struct {
	status.VersionGetter
	source       pass.Source
	latestHasPod func(*pass.Pass) bool
}

// SetVersion implements status.VersionGetter.
func (v versions) SetVersion(operand, version string) {
	p := v.source.Latest()
	if p == nil || !v.latestHasPod(p) || !rollout.VotersUpToDate(facts.NewView(&p.Snapshot)) || p.Upgrading() && !p.Snapshot.VotersAgree.Holds() {
		return
	}
	v.VersionGetter.SetVersion(operand, version)
}
