package operator

import (
	"errors"
	"testing"

	operatorv1 "github.com/openshift/api/operator/v1"
	"github.com/openshift/library-go/pkg/operator/v1helpers"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/tools/cache"
)

// converting is a client of the etcd resource that counts its conversions.
type converting struct {
	v1helpers.StaticPodOperatorClient
	informer cache.SharedIndexInformer
	calls    int
}

func (c *converting) Informer() cache.SharedIndexInformer { return c.informer }

func (c *converting) GetOperatorState() (*operatorv1.OperatorSpec, *operatorv1.OperatorStatus, string, error) {
	c.calls++
	item, found, _ := c.informer.GetStore().GetByKey("cluster")
	if !found {
		return nil, nil, "", errors.New("not found")
	}
	etcd := item.(*operatorv1.Etcd).DeepCopy()
	return &etcd.Spec.OperatorSpec, &etcd.Status.OperatorStatus, etcd.ResourceVersion, nil
}

func TestEachVersionOfTheEtcdResourceIsConvertedOnce(t *testing.T) {
	inner := &converting{informer: cache.NewSharedIndexInformer(&cache.ListWatch{}, &operatorv1.Etcd{}, 0, nil)}
	client, store := &convertedOnce{StaticPodOperatorClient: inner}, inner.informer.GetStore()
	for i, state := range []operatorv1.ManagementState{operatorv1.Managed, operatorv1.Unmanaged} {
		etcd := &operatorv1.Etcd{ObjectMeta: metav1.ObjectMeta{Name: "cluster", ResourceVersion: string(state)}}
		etcd.Spec.ManagementState = state
		if err := store.Add(etcd); err != nil {
			t.Fatal(err)
		}
		for range 2 {
			spec, _, _, err := client.GetOperatorState()
			if err != nil || spec.ManagementState != state || inner.calls != i+1 {
				t.Fatalf("%s: got %+v after %d conversions, %v", state, spec, inner.calls, err)
			}
			spec.ManagementState = "changed by a caller"
		}
	}
	if err := store.Replace(nil, ""); err != nil {
		t.Fatal(err)
	}
	if _, _, _, err := client.GetOperatorState(); err == nil {
		t.Error("a resource that is gone is still returned")
	}
}
