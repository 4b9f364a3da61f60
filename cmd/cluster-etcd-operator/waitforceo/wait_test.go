package waitforceo

import (
	"context"
	"errors"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/google/go-cmp/cmp"
	operatorv1 "github.com/openshift/api/operator/v1"
	operatorclient "github.com/openshift/client-go/operator/clientset/versioned/typed/operator/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
)

// etcds answers as an API server does that comes and goes.
type etcds struct {
	operatorclient.EtcdInterface
	since time.Time
}

func (e etcds) Get(context.Context, string, metav1.GetOptions) (*operatorv1.Etcd, error) {
	etcd := &operatorv1.Etcd{}
	say := func(status operatorv1.ConditionStatus, message string) {
		etcd.Status.Conditions = []operatorv1.OperatorCondition{{Type: "EtcdRunningInCluster", Status: status, Message: message}}
	}
	switch minutes := int(time.Since(e.since).Minutes()); {
	case minutes < 1, minutes == 14:
		return nil, errors.New("connection refused")
	case minutes < 2:
		return nil, apierrors.NewNotFound(schema.GroupResource{Resource: "etcds"}, "cluster")
	case minutes < 3:
	case minutes < 15:
		say(operatorv1.ConditionFalse, "2 of 3 voters")
	default:
		say(operatorv1.ConditionTrue, "")
	}
	return etcd, nil
}

func TestItWaitsUntilEtcdRunsAndSaysForWhat(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var log strings.Builder
		begin := time.Now()
		if err := wait(t.Context(), etcds{since: begin}, &log); err != nil {
			t.Fatal(err)
		}
		if took := time.Since(begin); took != 15*time.Minute {
			t.Errorf("it took %s", took)
		}
		want := `waiting for the API server: connection refused
waiting for the etcd resource, which the cluster-version operator creates
waiting for the etcd operator, which has not set condition EtcdRunningInCluster yet
waiting for etcd: 2 of 3 voters
waiting for etcd: 2 of 3 voters
waiting for etcd: 2 of 3 voters
waiting for the API server: connection refused
etcd runs without the bootstrap host
`
		if diff := cmp.Diff(want, log.String()); diff != "" {
			t.Errorf("-want +got:\n%s", diff)
		}
	})
}

func TestItEndsWhenItIsCancelled(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		ctx, cancel := context.WithTimeout(t.Context(), time.Second)
		defer cancel()
		if err := wait(ctx, etcds{since: time.Now()}, &strings.Builder{}); !errors.Is(err, context.DeadlineExceeded) {
			t.Errorf("got %v", err)
		}
	})
}
