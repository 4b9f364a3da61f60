package twins

import (
	"context"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/openshift/cluster-etcd-operator/lab/internal/cluster/control"
)

const (
	providerGroup = "infrastructure.cluster.x-k8s.io"
	providerAPI   = providerGroup + "/v1beta2"
	rolePrefix    = "node-role.kubernetes.io/"
)

// provide creates and deletes the host of a LabMachine while Cluster API is in charge of its Machine, which may be nil.
func (s *syncer) provide(ctx context.Context, o, machine *object) error {
	inCharge := machine != nil && !isPaused(machine)
	if o.GetDeletionTimestamp() != nil {
		if inCharge {
			if err := s.destroy(ctx, o.GetName()); err != nil {
				return err
			}
		}
		return s.release(ctx, o)
	}
	if machine == nil || o.Object["status"] != nil {
		return nil
	}
	if inCharge {
		zone, _, _ := unstructured.NestedString(machine.Object, "spec", "failureDomain")
		if err := control.CreateHost(o.GetName(), roleOf(machine), zone); err != nil {
			return err
		}
	}
	host, err := control.FindHost(o.GetName())
	if host == nil || err != nil {
		return err
	}
	var addresses []any
	for _, address := range host.Addresses {
		addresses = append(addresses, map[string]any{"type": string(corev1.NodeInternalIP), "address": address})
	}
	o.SetFinalizers([]string{"labmachine." + providerGroup})
	o.Object["spec"] = map[string]any{"providerID": host.ProviderID}
	o.Object["status"] = map[string]any{"initialization": map[string]any{"provisioned": true}, "addresses": addresses}
	return s.Update(ctx, o)
}

// destroy also deletes the Node, as a cloud controller does: Cluster API leaves it where it skips the drain.
func (s *syncer) destroy(ctx context.Context, name string) error {
	if err := control.DeleteHost(name); err != nil {
		return err
	}
	return client.IgnoreNotFound(s.Delete(ctx, &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: name}}))
}

func roleOf(machine *object) string {
	for label := range machine.GetLabels() {
		if role, is := strings.CutPrefix(label, rolePrefix); is {
			return role
		}
	}
	return "worker"
}
