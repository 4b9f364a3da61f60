package explanation

import (
	"encoding/json"
	"errors"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	operatorv1 "github.com/openshift/api/operator/v1"
	"github.com/openshift/library-go/pkg/controller/factory"
	"github.com/openshift/library-go/pkg/operator/events"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes/fake"
	"k8s.io/utils/clock"
	testclock "k8s.io/utils/clock/testing"

	"github.com/openshift/cluster-etcd-operator/pkg/decide"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts/factstest"
	"github.com/openshift/cluster-etcd-operator/pkg/explain"
	"github.com/openshift/cluster-etcd-operator/pkg/observe"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass/passtest"
)

func passOf(edits ...factstest.Edit) pass.Pass {
	return pass.Pass{Decisions: decide.About(factstest.New(edits...)), Objects: observe.Objects{
		Etcd: observe.Found(&operatorv1.Etcd{}),
	}}
}

// atRevision gives the pass a node at that revision, while the latest is 2.
func atRevision(revision int32, p pass.Pass) pass.Pass {
	p.Objects.Etcd.Value.Status.LatestAvailableRevision = 2
	p.Objects.Etcd.Value.Status.NodeStatuses = []operatorv1.NodeStatus{{NodeName: "a", CurrentRevision: revision}}
	return p
}

func unhealthy(words string) pass.Pass {
	p := passOf(factstest.Unhealthy(factstest.A, time.Hour))
	p.Etcd.Probes = []observe.Probe{{Member: factstest.A.ID(), Served: facts.False, Error: words}}
	p.Faults = []error{errors.New("list Nodes: " + words)}
	return p
}

func TestTheDocumentIsWrittenWhenItSaysSomethingElse(t *testing.T) {
	for name, test := range map[string]struct {
		state         operatorv1.ManagementState
		first, second pass.Pass
		spoiled       bool
		writes        int
	}{
		"the same pass again":              {operatorv1.Managed, passOf(), passOf(), false, 1},
		"only time and size of a database": {operatorv1.Managed, passOf(), passOf(grown), false, 1},
		"a Machine is deleted":             {operatorv1.Managed, passOf(), passOf(factstest.Deleting(factstest.A)), false, 2},
		"a probe fails for another cause":  {operatorv1.Managed, unhealthy("connection refused"), unhealthy("no route to host"), false, 2},
		"only the local port of a probe": {operatorv1.Managed,
			unhealthy("read tcp 10.128.0.9:41234->192.0.2.10:2379: connection reset"), unhealthy("read tcp 10.128.0.9:50110->192.0.2.10:2379: connection reset"), false, 1},
		"only the time at which a certificate is refused": {operatorv1.Managed,
			unhealthy("current time 2026-01-01T00:00:00Z is after 2025-12-01T00:00:00Z"), unhealthy("current time 2026-01-01T00:00:05Z is after 2025-12-01T00:00:00Z"), false, 1},
		"a step of a rollout has to wait":            {operatorv1.Managed, passOf(), atRevision(1, unhealthy("connection refused")), false, 1},
		"the end of a rollout does not":              {operatorv1.Managed, atRevision(1, unhealthy("connection refused")), atRevision(2, passOf()), false, 2},
		"nor does a new node":                        {operatorv1.Managed, passOf(), atRevision(0, unhealthy("connection refused")), false, 2},
		"nor a Machine that is deleted in a rollout": {operatorv1.Managed, passOf(), atRevision(1, passOf(factstest.Deleting(factstest.A))), false, 2},
		"nor a link that breaks in a rollout":        {operatorv1.Managed, passOf(), atRevision(1, passOf(factstest.Cut(factstest.B, factstest.C))), false, 2},
		// One of the writes is somebody's.
		"somebody wrote something else there":   {operatorv1.Managed, passOf(), passOf(), true, 3},
		"managementState says to write nothing": {operatorv1.Unmanaged, passOf(), passOf(factstest.Deleting(factstest.A)), false, 0},
	} {
		t.Run(name, func(t *testing.T) {
			kube, source := fake.NewClientset(), &passtest.Source{}
			now := testclock.NewFakePassiveClock(time.Unix(1, 0))
			o := &pass.Operator{Source: source, Client: passtest.NewEtcdResource(test.state), Clock: now, Cached: passtest.Cache()}
			sync := pass.Sync(o, New(o, kube.CoreV1()))
			configMaps := kube.CoreV1().ConfigMaps(explain.Namespace)
			for i, p := range []pass.Pass{test.first, test.second} {
				if test.spoiled && i == 1 {
					present, err := configMaps.Get(t.Context(), explain.ConfigMap, metav1.GetOptions{})
					if err != nil {
						t.Fatal(err)
					}
					present.Data[explain.Key] = "{"
					if _, err := configMaps.Update(t.Context(), present, metav1.UpdateOptions{}); err != nil {
						t.Fatal(err)
					}
				}
				now.SetTime(now.Now().Add(pace))
				source.Publish(p)
				if err := sync(t.Context(), factory.NewSyncContext(Name, events.NewInMemoryRecorder(Name, now))); err != nil {
					t.Fatal(err)
				}
			}
			writes := 0
			for _, action := range kube.Actions() {
				if action.GetVerb() != "get" {
					writes++
				}
			}
			if writes != test.writes {
				t.Errorf("%d writes, want %d", writes, test.writes)
			}
		})
	}
}

func grown(w *factstest.World) {
	w.ObservedAt = w.ObservedAt.Add(time.Minute)
	w.Member(factstest.A).DatabaseBytes *= 2
}

func TestWhatIsPublishedIsReadAsItWas(t *testing.T) {
	kube, p := fake.NewClientset(), unhealthy("no answer")
	if r := New(&pass.Operator{Client: passtest.NewEtcdResource(operatorv1.Managed), Clock: clock.RealClock{}, Cached: passtest.Cache()}, kube.CoreV1()).Act(t.Context(), &p); len(r.Errors) > 0 {
		t.Fatal(r.Errors)
	}
	present, err := kube.CoreV1().ConfigMaps(explain.Namespace).Get(t.Context(), explain.ConfigMap, metav1.GetOptions{})
	if err != nil {
		t.Fatal(err)
	}
	var got explain.Explanation
	if err := json.Unmarshal([]byte(present.Data[explain.Key]), &got); err != nil {
		t.Fatal(err)
	}
	want := explain.New(explain.Input{Decisions: p.Decisions, Objects: p.Objects, Etcd: p.Etcd, Faults: p.Faults, Source: explain.SourceLive})
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("-said +read:\n%s", diff)
	}
	if want.Text() != got.Text() {
		t.Error("the text is another one")
	}
}
