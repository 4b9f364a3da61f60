package live_test

import (
	"context"
	"errors"
	"net/netip"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"
	configv1 "github.com/openshift/api/config/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
	"github.com/openshift/cluster-etcd-operator/pkg/observe"
)

// alike compares the facts from objects. It ignores the order of lists, and that etcd's members advance.
var alike = cmp.Options{
	cmp.Comparer(func(a, b netip.Addr) bool { return a == b }),
	cmpopts.IgnoreFields(facts.Snapshot{}, "ObservedAt"),
	cmpopts.IgnoreFields(facts.Member{}, "AppliedIndex", "DatabaseBytes"),
	cmpopts.SortSlices(func(a, b facts.Machine) bool { return a.Name < b.Name }),
	cmpopts.SortSlices(func(a, b facts.Node) bool { return a.Name < b.Name }),
	cmpopts.SortSlices(func(a, b facts.Guard) bool { return a.Node < b.Node }),
}

// A watch can be open and say nothing: its cache then holds what was, without any error, for as long as that lasts. What
// is read anew is what the caches hold once they catch up.
func TestWhatIsReadAnewIsTheClusterAndNotWhatCachesRemember(t *testing.T) {
	for name, change := range map[string]func(*world){
		"nothing has changed": func(*world) {},
		"a Machine without its hook is deleting": func(w *world) {
			m := machine("master-2", "master-2", "192.0.2.3", "master")
			m.DeletionTimestamp, m.Spec.LifecycleHooks.PreDrain = &metav1.Time{Time: time.Now()}, nil
			w.put(m)
		},
		"a Machine is gone":             func(w *world) { w.remove(machine("master-2", "", "", "master")) },
		"Machines are no longer served": func(w *world) { w.serve("machines", false) },
		"a Node is cordoned": func(w *world) {
			n := node("master-2", "192.0.2.3", "node-role.kubernetes.io/master=")
			n.Spec.Unschedulable = true
			w.put(n)
		},
		"a Node is gone":                        func(w *world) { w.remove(node("master-2", "")) },
		"a pod of etcd is gone":                 func(w *world) { w.remove(pod("etcd-master-2", "etcd", "master-2")) },
		"a guard is gone":                       func(w *world) { w.remove(pod("etcd-guard-master-2", "guard", "master-2")) },
		"the budget is gone":                    func(w *world) { w.remove(budget()) },
		"etcd-endpoints names another voter":    func(w *world) { w.put(endpointsMap("192.0.2.1", "192.0.2.2", "192.0.2.9")) },
		"the installation is not complete":      func(w *world) { w.remove(configMap("kube-system", "bootstrap", nil)) },
		"the topology is another":               func(w *world) { w.put(infrastructure(configv1.SingleReplicaTopologyMode)) },
		"the cluster's addresses are of IPv6":   func(w *world) { w.put(network("fd00::/112")) },
		"etcd is of another version":            func(w *world) { w.put(clusterOperator("4.21.0")) },
		"more control-plane Machines are asked": func(w *world) { w.put(machineSet(5)) },
		"the etcd resource is gone":             func(w *world) { w.remove(etcdResource()) },
		"an API server is gone":                 func(w *world) { w.put(apiServers(7, 7)) },
	} {
		t.Run(name, func(t *testing.T) {
			inWorld(t, func(t *testing.T, w *world) {
				w.start()
				before := w.observe()
				w.silence(true)
				change(w)
				stale := w.observe()
				got := w.observer.Reread(t.Context(), before.Etcd, &before.Snapshot)
				if len(got.Faults) > 0 {
					t.Errorf("faults %v", got.Faults)
				}
				w.silence(false)
				w.pass(time.Minute)
				want := w.observe().Snapshot
				if diff := cmp.Diff(want, got.Snapshot, alike); diff != "" {
					t.Errorf("what caches hold in the end (-) is not what was read (+):\n%s", diff)
				}
				if unseen := cmp.Equal(want, stale.Snapshot, alike); unseen != (name == "nothing has changed") {
					t.Errorf("the caches saw the change: %v; this test proves nothing then", unseen)
				}
			})
		})
	}
}

func TestWhatCannotBeReadAnewIsUnknownAndSaidSo(t *testing.T) {
	inWorld(t, func(t *testing.T, w *world) {
		w.start()
		seen := w.observe()
		w.fail("list machines", 500)
		w.fail("list nodes", hang)
		reread := w.observer.Reread(t.Context(), seen.Etcd, &seen.Snapshot)
		got, err := reread.Snapshot, errors.Join(reread.Faults...)
		if err == nil || !strings.Contains(err.Error(), "list Machines of the control plane") || !strings.Contains(err.Error(), "list Nodes") {
			t.Errorf("error is %v", err)
		}
		if got.MachineList.Holds() || got.NodeList.Holds() || len(got.Members) != 3 {
			t.Errorf("Machines known: %v, Nodes known: %v, %d members", got.MachineList, got.NodeList, len(got.Members))
		}
	})
}

// Whoever takes a hook away has seconds for everything, and nothing but etcd's members may hold that back (rule R4.4).
func TestAKindThatHangsLeavesTimeForTheRest(t *testing.T) {
	inWorld(t, func(t *testing.T, w *world) {
		w.start()
		seen := w.observe()
		w.remove(node("master-2", ""))
		w.fail("list kubeapiservers", hang)
		ctx, cancel := context.WithTimeout(t.Context(), 5*time.Second)
		defer cancel()
		got := w.observer.Reread(ctx, seen.Etcd, &seen.Snapshot).Snapshot
		if ctx.Err() != nil {
			t.Error("no time is left to write")
		}
		if i := slices.IndexFunc(got.Nodes, func(n facts.Node) bool { return n.Name == "master-2" }); i < 0 || !got.Nodes[i].Present.Fails() {
			t.Errorf("Node master-2 is not known to be gone: %+v", got.Nodes)
		}
	})
}

// Otherwise the member that stalls the API server's cache could never be removed.
func TestAListIsReadThoughTheAPIServersCacheHasStalled(t *testing.T) {
	inWorld(t, func(t *testing.T, w *world) {
		w.start()
		seen := w.observe()
		for _, resource := range []string{"nodes", "machines", "pods", "configmaps"} {
			w.fail("list "+resource, staleCache)
		}
		if got := w.observer.Reread(t.Context(), seen.Etcd, &seen.Snapshot); len(got.Faults) > 0 || !got.Snapshot.NodeList.Holds() {
			t.Errorf("Nodes known: %v, faults: %v", got.Snapshot.NodeList, got.Faults)
		}
	})
}

func TestDurationsAndTheLastSizeThatWasReadableAreThoseOfThePass(t *testing.T) {
	inWorld(t, func(t *testing.T, w *world) {
		w.start()
		seen := w.observe()
		for i := range seen.Snapshot.Members {
			m := &seen.Snapshot.Members[i]
			m.UnhealthyFor, m.StalledFor, m.UnclaimedFor = time.Duration(i+1)*time.Minute, time.Duration(i+1)*time.Second, time.Duration(i+1)*time.Hour
		}
		w.fail("list etcds", 500)
		w.fail("list controlplanemachinesets", 500)
		etcd := seen.Etcd
		etcd.Members = append([]etcdclient.Member{{ID: 77, PeerURLs: []string{"https://192.0.2.77:2380"}}}, etcd.Members...)
		got := w.observer.Reread(t.Context(), etcd, &seen.Snapshot).Snapshot
		lasted := map[facts.MemberID]facts.Member{}
		for _, m := range seen.Snapshot.Members {
			lasted[m.ID] = m
		}
		for _, m := range got.Members {
			if want := lasted[m.ID]; m.UnhealthyFor != want.UnhealthyFor || m.StalledFor != want.StalledFor || m.UnclaimedFor != want.UnclaimedFor {
				t.Errorf("member %s: %s, %s and %s, want %s, %s and %s", m.ID, m.UnhealthyFor, m.StalledFor, m.UnclaimedFor, want.UnhealthyFor, want.StalledFor, want.UnclaimedFor)
			}
		}
		if got.Desired != seen.Snapshot.Desired || !got.Desired.Known() {
			t.Errorf("desired is %+v, want %+v", got.Desired, seen.Snapshot.Desired)
		}
	})
}

// Seven kinds hardly ever change. Reading each before every write was half of what the operator asked the API server.
func TestTheWatchOfASteadyKindIsTrustedForSecondsOnly(t *testing.T) {
	inWorld(t, func(t *testing.T, w *world) {
		w.start()
		seen := w.observe()
		reread := func() observe.Observation { return w.observer.Reread(t.Context(), seen.Etcd, &seen.Snapshot) }
		reread()
		w.fail("list controlplanemachinesets", 500)
		if got := reread(); len(got.Faults) > 0 {
			t.Errorf("the API server was asked again at once: %v", got.Faults)
		}
		w.put(machineSet(5))
		w.pass(time.Second)
		if got := reread().Objects.ControlPlaneMachineSet.Value; got == nil || *got.Spec.Replicas != 5 {
			t.Errorf("what the watch said meanwhile is not seen: %+v", got)
		}
		w.pass(10 * time.Second)
		w.wantFault(reread(), "list ControlPlaneMachineSet")
		// A watch that has missed something is not trusted.
		w.fail("list controlplanemachinesets", 0)
		w.silence(true)
		w.put(machineSet(3))
		for range 2 {
			if got := reread().Objects.ControlPlaneMachineSet.Value; got == nil || *got.Spec.Replicas != 3 {
				t.Errorf("what the watch does not say is not seen: %+v", got)
			}
		}
	})
}
