package revisions

import (
	"github.com/openshift/library-go/pkg/operator/status"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/rollout"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass"
)

// versions lets ClusterOperator etcd show another version only when pkg/decide/rollout allows it (rule R15.5).
// library-go asks only whether all etcd pods that it finds have the new image. What is not taken now is offered again within a minute.
type versions struct {
	status.VersionGetter
	source       pass.Source
	latestHasPod func(*pass.Pass) bool
}

// SetVersion implements status.VersionGetter.
func (v versions) SetVersion(operand, version string) {
	p := v.source.Latest()
	if p == nil || !rollout.MayShowVersion(facts.NewView(&p.Snapshot), v.latestHasPod(p), p.Upgrading()) {
		return
	}
	v.VersionGetter.SetVersion(operand, version)
}
