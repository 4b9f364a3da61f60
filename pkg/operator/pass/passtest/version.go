package passtest

import (
	configv1 "github.com/openshift/api/config/v1"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass"
)

// ShowVersions gives a pass a ClusterOperator that shows an earlier release under these names.
func ShowVersions(p *pass.Pass, names ...string) {
	operator := &configv1.ClusterOperator{}
	for _, name := range names {
		operator.Status.Versions = append(operator.Status.Versions, configv1.OperandVersion{Name: name, Version: "old"})
	}
	p.Objects.ClusterOperator.Exists, p.Objects.ClusterOperator.Value, p.Snapshot.VersionCurrent = facts.True, operator, facts.False
}
