package targetconfig

import (
	"context"
	"testing"

	operatorv1 "github.com/openshift/api/operator/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes/fake"
	"k8s.io/utils/clock"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass/passtest"
)

// answers are the clusters whose place the one that answers has taken.
type answers struct {
	replaced []uint64
	asked    int
}

func (a *answers) Replaced(context.Context, []string) ([]uint64, error) {
	a.asked++
	return a.replaced, nil
}

// R17.3
func TestOnlyARestoreChangesTheRevisionForACluster(t *testing.T) {
	kube, etcd := fake.NewClientset(), &answers{}
	o := &pass.Operator{Source: &passtest.Source{}, Client: passtest.NewEtcdResource(operatorv1.Managed), Clock: clock.RealClock{}, Cached: passtest.Cache()}
	start := func() pass.Controller { return New(o, kube.CoreV1(), "etcd", etcd) }
	controller := start()
	for _, step := range []struct {
		what     string
		cluster  uint64
		replaced []uint64
		restart  bool
		want     string
	}{
		{"a new cluster", 0xc1, nil, false, ""},
		{"nobody answers", 0, nil, false, ""},
		{"a restored cluster", 0xc2, []uint64{0xc1}, false, "c2"},
		{"nobody answers after that", 0, nil, false, "c2"},
		{"nobody answers the next operator", 0, nil, true, "c2"},
		{"the next operator is answered", 0xc2, []uint64{0xc1}, false, "c2"},
		{"restored once more", 0xc3, []uint64{0xc1, 0xc2}, false, "c3"},
	} {
		if step.restart {
			controller, o.Cached = start(), passtest.Cache()
		}
		etcd.replaced = step.replaced
		for range 2 {
			p := &pass.Pass{}
			p.Objects, p.Snapshot.ClusterID = *cluster(), step.cluster
			if r := controller.Act(t.Context(), p); len(r.Errors) > 0 || r.Unread {
				t.Fatalf("%s: %+v", step.what, r)
			}
			written, err := kube.CoreV1().ConfigMaps(namespace).Get(t.Context(), configMap, metav1.GetOptions{})
			if err != nil {
				t.Fatal(err)
			}
			if got := written.Data[restoredKey]; got != step.want {
				t.Errorf("%s: %q, want %q", step.what, got, step.want)
			}
			o.Cached = passtest.Cache(written)
		}
	}
	if etcd.asked != 4 {
		t.Errorf("etcd was asked %d times, want once for each cluster and operator", etcd.asked)
	}
}

// R11
func TestThePodStaysAsItIsWhereEtcdRunsOutsideOfIt(t *testing.T) {
	for external, want := range map[facts.Fact]bool{facts.True: false, facts.Unknown: false, facts.False: true} {
		kube := fake.NewClientset()
		o := &pass.Operator{Source: &passtest.Source{}, Client: passtest.NewEtcdResource(operatorv1.Managed), Clock: clock.RealClock{}, Cached: passtest.Cache()}
		p := &pass.Pass{}
		p.Objects, p.Snapshot.Topology, p.Snapshot.ExternalEtcd = *cluster(), facts.DualReplica, external
		controller := New(o, kube.CoreV1(), "etcd", &answers{})
		if r := controller.Act(t.Context(), p); len(r.Errors) > 0 {
			t.Fatal(r.Errors)
		}
		if _, err := kube.CoreV1().ConfigMaps(namespace).Get(t.Context(), configMap, metav1.GetOptions{}); (err == nil) != want {
			t.Errorf("another etcd has taken over: %s; the pod was written: %t", external, err == nil)
		}
	}
}

// R15.5
func TestARevisionHasThePodOnceItIsACopyOfWhatWasWritten(t *testing.T) {
	kube := fake.NewClientset()
	o := &pass.Operator{Source: &passtest.Source{}, Client: passtest.NewEtcdResource(operatorv1.Managed), Clock: clock.RealClock{}, Cached: passtest.Cache()}
	p := &pass.Pass{Objects: *cluster()}
	New(o, kube.CoreV1(), "etcd", &answers{}).Act(t.Context(), p)
	written, err := kube.CoreV1().ConfigMaps(namespace).Get(t.Context(), configMap, metav1.GetOptions{})
	if err != nil {
		t.Fatal(err)
	}
	older, copied := written.DeepCopy(), written.DeepCopy()
	older.Name, older.Data[PodKey], copied.Name = "etcd-pod-1", "the pod of the release before", "etcd-pod-2"
	for latest, want := range map[int]bool{1: false, 2: true, 3: false} {
		p.Snapshot.LatestRevision = latest
		if got := InLatestRevision(p, passtest.Cache(written, older, copied), "etcd"); got != want {
			t.Errorf("revision %d has the pod: %t, want %t", latest, got, want)
		}
	}
}
