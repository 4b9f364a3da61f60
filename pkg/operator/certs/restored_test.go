package certs

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	corelisters "k8s.io/client-go/listers/core/v1"
	"k8s.io/client-go/tools/cache"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	world "github.com/openshift/cluster-etcd-operator/pkg/decide/facts/factstest"
	"github.com/openshift/cluster-etcd-operator/pkg/host/restoredcas"
)

// backedUp is the API at the time of a backup.
type backedUp struct {
	objects []runtime.Object
	// server is the latest revision of the API servers, and servers is the one on each node.
	server  int
	servers map[string]int
}

func (b *bench) backUp() backedUp {
	backup := backedUp{objects: b.stored(), server: b.latest.server, servers: map[string]int{}}
	for node, h := range b.others {
		backup.servers[node] = h.server
	}
	return backup
}

// restore takes the API back, and does what the restore command does. Hosts and API servers keep what they have.
func (b *bench) restore(backup backedUp) {
	b.Helper()
	record := &corev1.ConfigMap{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: restoredcas.Name}, Data: map[string]string{
		restoredcas.ServerKey: b.trustedBy("node-a", &server), restoredcas.MetricsKey: b.trustedBy("node-a", &metric),
		restoredcas.APIServerKey: b.server("node-a").bundle,
	}}
	record.CreationTimestamp = metav1.NewTime(b.clock.Now())
	for _, object := range backup.objects {
		b.store(object.DeepCopyObject())
	}
	b.store(record)
	for _, h := range b.others {
		h.woke.etcd += b.bundle(server.bundle)[bundleKey]
	}
}

// holdsInstalls reports what AddFacts makes of the stored ConfigMaps.
func (b *bench) holdsInstalls() bool {
	b.Helper()
	cached := cache.NewIndexer(cache.MetaNamespaceKeyFunc, nil)
	if record := read[*corev1.ConfigMap](b, "configmaps", namespace, restoredcas.Name); record != nil {
		if err := cached.Add(record); err != nil {
			b.Fatal(err)
		}
	}
	s := facts.Snapshot{NodeStatuses: make([]facts.NodeStatus, 1)}
	AddFacts(&s, corelisters.NewConfigMapLister(cached))
	return s.NodeStatuses[0].Unfit
}

// heal runs the operator, which cannot reach etcd, until it lets installs go on. One API server restarts in each round.
// It returns how many did.
func (b *bench) heal(backup backedUp) (restarts int) {
	b.Helper()
	restoredAt := b.latest.server
	for range 20 {
		// The Nodes have the heartbeats of the backup.
		p := b.passOf(b.clock.Now().AddDate(0, 0, -3), world.Facts(func(s *facts.Snapshot) {
			s.MemberList, s.Members, s.LatestRevision = facts.Unknown, nil, b.latest.etcd
		}))
		// Until they restart, the restored status of the API servers names the revisions of the backup.
		status := &p.Objects.KubeAPIServer.Value.Status
		if b.latest.server == restoredAt {
			status.LatestAvailableRevision = int32(backup.server)
		}
		for i, s := range status.NodeStatuses {
			if int(s.CurrentRevision) <= restoredAt {
				status.NodeStatuses[i].CurrentRevision = int32(backup.servers[s.NodeName])
			}
		}
		b.restart()
		b.source.Publish(p)
		if err := b.sync(); err != nil {
			b.Fatal(err)
		}
		for name, certificate := range b.others["node-a"].served {
			if k, _ := kindOf(name); k.authority == &server && !b.trusts(certificate, dataOf(b, operatorNamespace, "etcd-ca-bundle")[bundleKey]) {
				b.Fatalf("the operator does not trust %s", name)
			}
		}
		if !b.holdsInstalls() {
			return restarts
		}
		if message := b.etcd.Condition(Name + "Progressing").Message; !strings.Contains(message, "restore") {
			b.Errorf("progressing: %s", message)
		}
		before := b.latest
		b.makeRevisions()
		nodes := slices.Sorted(maps.Keys(b.others))
		if i := slices.IndexFunc(nodes, func(n string) bool { return b.others[n].server < b.latest.server }); i >= 0 && before == b.latest {
			b.startServer(nodes[i])
			restarts++
		}
		b.check()
	}
	b.Fatalf("installs are held for ever: %s", b.etcd.Condition(Name+"Progressing").Message)
	return restarts
}

// converge lets the restored certificates reach all hosts. The controller has nothing to report meanwhile.
func (b *bench) converge() {
	b.Helper()
	b.rest(-1)
	for range b.others {
		b.follow()
		b.check()
	}
	b.allFrom("etcd-signer")
}

func (b *bench) rotate(times int) {
	b.Helper()
	for range times {
		b.drop("etcd-signer")
		b.rest(-1)
	}
}

// R14.9, I13. Only API servers that have dropped the backup's CA are waited for.
func TestARestoreAcrossRotationsCutsNobodyOff(t *testing.T) {
	for rotations, waitsFor := range map[int]int{1: 0, 2: 3} {
		t.Run(fmt.Sprint(rotations), func(t *testing.T) {
			b := newBench(t, running(t)...)
			signer, backup := certificateIn(b.secret("etcd-signer")), b.backUp()
			b.rotate(rotations)
			b.restore(backup)
			if restarts := b.heal(backup); restarts != waitsFor {
				t.Errorf("installs waited for %d API servers, want %d", restarts, waitsFor)
			}
			b.converge()
			if !certificateIn(b.secret("etcd-signer")).Equal(signer) {
				t.Error("the signer is not the backup's")
			}
			// The CAs of the history that was given up leave with the next rotation.
			b.rotate(1)
			if got := len(parse(b.bundle(server.bundle)[bundleKey])); got != 2 {
				t.Errorf("%d CAs are trusted", got)
			}
		})
	}
}

// R14.9: the backup is made early and late in a rotation, and a second restore returns to the later history.
func TestARestoreFromTheMiddleOfARotationAndBack(t *testing.T) {
	for _, steps := range []int{1, 8} {
		t.Run(fmt.Sprint(steps), func(t *testing.T) {
			b := newBench(t, running(t)...)
			b.drop("etcd-signer")
			for range steps + 1 {
				b.probe()
				b.follow()
			}
			early := b.backUp()
			b.rest(-1)
			b.rotate(2)
			for _, backup := range []backedUp{early, b.backUp()} {
				b.restore(backup)
				b.heal(backup)
				b.converge()
			}
		})
	}
}

// R14.5: hosts keep their certificates while they install the revision with the new CAs.
func TestAllSecretsAreDeleted(t *testing.T) {
	b := newBench(t, running(t)...)
	for _, object := range b.stored() {
		if secret, ok := object.(*corev1.Secret); ok && secret.Namespace == namespace {
			b.drop(secret.Name)
		}
	}
	if revisions := b.rest(-1); revisions != 1 {
		t.Errorf("members restart %d times", revisions)
	}
	b.allFrom("etcd-signer")
	b.allFrom("etcd-metric-signer")
}
