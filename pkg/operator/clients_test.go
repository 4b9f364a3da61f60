package operator

import (
	"errors"
	"net/http"
	"testing"
	"testing/synctest"
	"time"

	operatorv1 "github.com/openshift/api/operator/v1"
	"github.com/openshift/library-go/pkg/controller/controllercmd"
	"github.com/openshift/library-go/pkg/operator/v1helpers"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/cache"
	"k8s.io/utils/clock"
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

// refusingAPI counts the requests that leave a client.
type refusingAPI struct{ requests int }

func (a *refusingAPI) RoundTrip(*http.Request) (*http.Response, error) {
	a.requests++
	return &http.Response{StatusCode: http.StatusForbidden, Body: http.NoBody}, nil
}

// Every write of every controller reads the etcd resource first.
func TestABurstOfReadsOfTheEtcdResourceIsNotThrottled(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		api := &refusingAPI{}
		config := &rest.Config{Host: "http://api.invalid", Transport: api}
		c, err := newClients(&controllercmd.ControllerContext{KubeConfig: config, ProtoKubeConfig: config, Clock: clock.RealClock{}})
		if err != nil {
			t.Fatal(err)
		}
		began := time.Now()
		for range burst {
			_, _, _, _ = c.etcd.GetOperatorStateWithQuorum(t.Context())
		}
		if waited := time.Since(began); api.requests != burst || waited > 0 {
			t.Errorf("%d of %d requests were sent, after %s of virtual time", api.requests, burst, waited)
		}
	})
}
