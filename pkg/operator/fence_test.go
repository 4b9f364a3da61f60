package operator

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"

	applyoperatorv1 "github.com/openshift/client-go/operator/applyconfigurations/operator/v1"
	"github.com/openshift/library-go/pkg/controller/controllercmd"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/rest"
	"k8s.io/utils/clock"

	"github.com/openshift/cluster-etcd-operator/pkg/operator/lease"
)

// restorableAPI answers lists with a revision, and counts writes. Its watch cache stays at the first revision.
type restorableAPI struct {
	revision, writes atomic.Int64
	holder           atomic.Pointer[string]
	clients          clients
	// running is cancelled when the operator has to exit.
	running context.Context
}

const firstRevision = 5000

func newRestorableAPI(t *testing.T) *restorableAPI {
	a := &restorableAPI{}
	a.revision.Store(firstRevision)
	a.holder.Store(new("me"))
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Content-Type", "application/json")
		revision := a.revision.Load()
		if r.URL.Query().Get("resourceVersion") == "0" {
			revision = firstRevision
		}
		switch {
		case r.Method != http.MethodGet:
			a.writes.Add(1)
			w.WriteHeader(http.StatusConflict)
		case revision == 0:
			w.WriteHeader(http.StatusInternalServerError)
		case strings.HasSuffix(r.URL.Path, "/leases"):
			items := ""
			if holder := a.holder.Load(); holder != nil {
				items = fmt.Sprintf(`{"spec":{"holderIdentity":%q}}`, *holder)
			}
			fmt.Fprintf(w, `{"apiVersion":"coordination.k8s.io/v1","kind":"LeaseList","metadata":{"resourceVersion":"%d"},"items":[%s]}`, revision, items)
		default:
			fmt.Fprintf(w, `{"apiVersion":"v1","kind":"ConfigMapList","metadata":{"resourceVersion":"%d"}}`, revision)
		}
	}))
	t.Cleanup(server.Close)
	running, stop := context.WithCancelCause(t.Context())
	t.Cleanup(func() { stop(nil) })
	config := &rest.Config{Host: server.URL}
	cc := &controllercmd.ControllerContext{KubeConfig: config, ProtoKubeConfig: config, Clock: clock.RealClock{}}
	cc, err := fenced(running, cc, Settings{Identity: "me", LeaseName: "lock", LeaseNamespace: "operator"}, stop)
	if err == nil {
		a.clients, err = newClients(cc)
	}
	if err != nil {
		t.Fatal(err)
	}
	a.running = running
	return a
}

// write tries a write with each client that the operator writes with, and returns how many arrived.
func (a *restorableAPI) write(ctx context.Context) int64 {
	a.writes.Store(0)
	c := a.clients
	_, _ = c.kube.CoreV1().ConfigMaps(operandNamespace).Create(ctx, &corev1.ConfigMap{}, metav1.CreateOptions{})
	_ = c.config.ConfigV1().ClusterOperators().Delete(ctx, name, metav1.DeleteOptions{})
	_ = c.operator.OperatorV1alpha1().EtcdBackups().Delete(ctx, "backup", metav1.DeleteOptions{})
	_, _ = c.machine.MachineV1beta1().Machines("machines").Patch(ctx, "a", types.MergePatchType, nil, metav1.PatchOptions{})
	// This is how library-go's revision controller writes.
	_ = c.etcd.ApplyOperatorStatus(ctx, "revisions", applyoperatorv1.OperatorStatus().WithLatestAvailableRevision(2))
	return a.writes.Load()
}

// R17.2
func TestNothingIsWrittenAfterARestore(t *testing.T) {
	const all = 5
	for name, test := range map[string]struct {
		revisions []int64
		writes    int64
		exits     bool
	}{
		"an idle cluster":               {[]int64{firstRevision}, all, false},
		"a busy cluster":                {[]int64{400_000_000, 800_000_000, 1_200_000_000}, all, false},
		"a restore":                     {[]int64{firstRevision + 1_000_000_000}, 0, true},
		"a restore without a bump":      {[]int64{9000, 8000}, 0, true},
		"the revision catches up later": {[]int64{4000, 6000}, 0, true},
		"the revision cannot be read":   {[]int64{0}, 0, false},
		"it can be read again":          {[]int64{0, 6000}, all, false},
	} {
		t.Run(name, func(t *testing.T) {
			a := newRestorableAPI(t)
			var writes int64
			for _, revision := range test.revisions {
				a.revision.Store(revision)
				writes = a.write(t.Context())
			}
			if exits := errors.Is(context.Cause(a.running), ErrRestored); writes != test.writes || exits != test.exits {
				t.Errorf("%d writes, exits: %t; want %d, %t", writes, exits, test.writes, test.exits)
			}
		})
	}
}

// R17.2
func TestInformersDoNotFillFromAStaleWatchCache(t *testing.T) {
	a := newRestorableAPI(t)
	a.revision.Store(7000)
	list, err := a.clients.kube.CoreV1().ConfigMaps(operandNamespace).List(t.Context(), metav1.ListOptions{ResourceVersion: "0"})
	if err != nil || list.ResourceVersion != "7000" {
		t.Errorf("got %v, %v", list, err)
	}
}

// R10.8
func TestADeposedOperatorWritesNothing(t *testing.T) {
	for name, holder := range map[string]*string{"another holder": new("other"), "a released lease": new(""), "a deleted Lease": nil} {
		t.Run(name, func(t *testing.T) {
			a := newRestorableAPI(t)
			a.holder.Store(holder)
			if writes, cause := a.write(t.Context()), context.Cause(a.running); writes != 0 || !errors.Is(cause, lease.ErrDeposed) {
				t.Errorf("%d writes, and the process ends for %v", writes, cause)
			}
		})
	}
}
