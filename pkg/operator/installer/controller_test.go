package installer

import (
	"errors"
	"testing"

	operatorv1 "github.com/openshift/api/operator/v1"
	"github.com/openshift/library-go/pkg/operator/v1helpers"

	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass"
)

// R9.2
func TestWithoutATurnAPlanIsDecidedAgainUnlessItRecordsADeletion(t *testing.T) {
	for _, deleted := range [][]string{nil, {"installer-2-node-a"}} {
		h := newHosts(t)
		resource := v1helpers.NewFakeStaticPodOperatorClient(&operatorv1.StaticPodOperatorSpec{}, &operatorv1.StaticPodOperatorStatus{}, nil, nil)
		h.Config.Client, h.Turns = resource, &pass.Turns{Source: h.source}
		h.source.Publish(pass.Pass{})
		_, err := h.Turns.Take(t.Context())
		h.must(err)

		p := h.pass()
		p.Objects.Etcd.Value = &operatorv1.Etcd{}
		err = h.carryOut(t.Context(), p, &plan{Delete: deleted, Statuses: []operatorv1.NodeStatus{{NodeName: "node-a", LastFailedCount: 1}}})
		_, status, _, _ := resource.GetStaticPodOperatorState()
		if written := len(status.NodeStatuses) > 0; written != (deleted != nil) || errors.As(err, new(pass.Outdated)) == written {
			t.Errorf("after deleting %v: the status is %+v, and the error %v", deleted, status.NodeStatuses, err)
		}
	}
}
