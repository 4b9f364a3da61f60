package mustgather_test

import (
	"archive/tar"
	"bytes"
	"compress/gzip"
	"maps"
	"net/netip"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts/factstest"
	"github.com/openshift/cluster-etcd-operator/pkg/observe"
	"github.com/openshift/cluster-etcd-operator/pkg/observe/mustgather"
	"github.com/openshift/cluster-etcd-operator/pkg/observe/mustgather/mustgathertest"
)

// worlds are states of which a must-gather shows everything but durations.
func worlds() map[string]facts.Snapshot {
	const a, b, d = factstest.A, factstest.B, factstest.D
	return map[string]facts.Snapshot{
		"a healthy cluster":                      factstest.New(),
		"a machine being replaced":               factstest.New(factstest.Learner(d), factstest.Deleting(a)),
		"a dead host whose node is gone":         factstest.New(factstest.Unhealthy(a, 0), factstest.NodeGone(a), factstest.Deleting(a), factstest.Member(a, func(m *facts.Member) { m.Fragmented = facts.Unknown })),
		"holds on the cluster and on a node":     factstest.New(factstest.Held(), factstest.Held(b)),
		"an orphan":                              factstest.New(factstest.Voter(d), factstest.Orphaned(d, 0)),
		"a cluster without a Machine API":        factstest.New(factstest.Waiting(d), factstest.NoMachineAPI(), factstest.Facts(func(s *facts.Snapshot) { s.MachineList = facts.False })),
		"a stripped hook and a cordoned node":    factstest.New(factstest.Released(a), factstest.Cordoned(b)),
		"a node that waits and a new machine":    factstest.New(factstest.Waiting(d), factstest.NewMachine(factstest.E)),
		"an arbiter":                             factstest.New(factstest.Arbiter(b), factstest.InZone("east", b)),
		"no desired number":                      factstest.New(factstest.Desired(0)),
		"a two-node cluster before the handover": factstest.New(factstest.Facts(func(s *facts.Snapshot) { s.Topology, s.ExternalEtcd = facts.DualReplica, facts.False })),
		"a two-node cluster after the handover":  factstest.New(factstest.Facts(func(s *facts.Snapshot) { s.Topology, s.ExternalEtcd = facts.DualReplica, facts.True })),
		"hooks of others and one with a wrong owner": factstest.New(factstest.Machine(a, func(m *facts.Machine) {
			m.Hook, m.ExcludedFromDrain, m.Zone = facts.HookWrongOwner, true, "zone-1"
			m.OtherHooks = []facts.OtherHook{{Point: "preDrain", Name: "One", Owner: "somebody"}, {Point: "preTerminate", Name: "Two", Owner: "else"}}
		})),
		"alarms": factstest.New(
			factstest.Member(a, func(m *facts.Member) { m.Corrupt = facts.True }),
			factstest.Member(b, func(m *facts.Member) { m.NoSpace = facts.True })),
		"a member that answers that it cannot serve": factstest.New(factstest.Unhealthy(a, 0),
			factstest.Member(a, func(m *facts.Member) { m.CannotServe = facts.True })),
		"an upgrade, a rollout and a deleted guard": factstest.New(
			factstest.Facts(func(s *facts.Snapshot) {
				s.VersionCurrent, s.LatestRevision, s.UnsafeNonHA, s.BootstrapHostJoins = facts.False, 7, true, true
				s.Budget = facts.Budget{Present: facts.True, MinAvailable: 4}
			}),
			factstest.Status(a, func(n *facts.NodeStatus) { n.Target, n.Installing = 7, facts.True }),
			factstest.Guard(b, func(g *facts.Guard) { g.Deleting, g.Ready, g.Phase = true, false, "Failed" }),
			factstest.Node(b, func(n *facts.Node) { n.Deleting, n.Etcd.ContainerRunning = true, facts.False })),
		"ids beyond what a float holds": factstest.New(factstest.Facts(func(s *facts.Snapshot) {
			s.ClusterID = 0xfedcba9876543211
			s.Members[0].ID, s.Leader = 0xffffffffffffffff, 0xffffffffffffffff
			s.Members[1].ID = 1<<53 + 1
		})),
		"unknown facts": factstest.New(factstest.Facts(func(s *facts.Snapshot) {
			s.APIServers, s.APIServerNodes = facts.False, nil
			s.BootstrapComplete, s.Topology, s.VersionCurrent = facts.Unknown, facts.TopologyUnknown, facts.Unknown
			s.EndpointsKnown, s.Endpoints = facts.Unknown, nil
			s.Budget = facts.Budget{}
		})),
	}
}

// TestWhatIsWrittenIsRead: writer and reader were made apart from each other's code, so what both agree on is the layout.
func TestWhatIsWrittenIsRead(t *testing.T) {
	for name, want := range worlds() {
		files := mustgathertest.Files(&want)
		t.Run(name+", as a folder", func(t *testing.T) {
			root := t.TempDir()
			if err := mustgathertest.Write(root, files); err != nil {
				t.Fatal(err)
			}
			expectSnapshot(t, want, root)
		})
		t.Run(name+", as an archive", func(t *testing.T) {
			file := filepath.Join(t.TempDir(), "must-gather.tar.gz")
			if err := os.WriteFile(file, archive(t, files, true), 0o644); err != nil {
				t.Fatal(err)
			}
			expectSnapshot(t, want, file)
		})
	}
}

func expectSnapshot(t *testing.T, want facts.Snapshot, path string) {
	t.Helper()
	gathered, err := mustgather.Read(path)
	if err != nil {
		t.Fatal(err)
	}
	got, _ := observe.Snapshot(observe.Pass{
		At: gathered.At, Objects: gathered.Objects, Etcd: gathered.Etcd, OperatorVersion: gathered.OperatorVersion,
	}, observe.ElapsedMemory())
	if diff := cmp.Diff(comparable(want), comparable(got), cmpopts.EquateEmpty(), cmpopts.EquateComparable(netip.Addr{})); diff != "" {
		t.Errorf("the facts differ (-want +got):\n%s", diff)
	}
}

// comparable sorts, and takes out what no must-gather can show: durations, whether voters agree, and of a member that did not answer, its status
// and whether it would have said that it cannot serve.
func comparable(s facts.Snapshot) facts.Snapshot {
	s.Members = slices.Clone(s.Members)
	for i := range s.Members {
		m := &s.Members[i]
		m.UnhealthyFor, m.UnclaimedFor, m.StalledFor = 0, 0, 0
		if m.Health == facts.Unhealthy && m.CannotServe.Fails() {
			m.CannotServe, m.Version, m.DatabaseBytes = facts.Unknown, "", 0
		}
	}
	s.ObservedAt = s.ObservedAt.Truncate(time.Second)
	s.VotersAgree = facts.Unknown
	s.Nodes = sortedBy(s.Nodes, func(n facts.Node) string { return string(n.Name) })
	s.Machines = sortedBy(s.Machines, func(m facts.Machine) string { return string(m.Name) })
	s.Guards = sortedBy(s.Guards, func(g facts.Guard) string { return string(g.Node) })
	return s
}

func sortedBy[T any](list []T, key func(T) string) []T {
	return slices.SortedFunc(slices.Values(list), func(a, b T) int { return bytes.Compare([]byte(key(a)), []byte(key(b))) })
}

func archive(t *testing.T, files map[string]string, zipped bool) []byte {
	t.Helper()
	var out bytes.Buffer
	w := tar.NewWriter(&out)
	for _, name := range slices.Sorted(maps.Keys(files)) {
		header := tar.Header{Name: "must-gather.local.1/" + name, Mode: 0o644, Size: int64(len(files[name])), Typeflag: tar.TypeReg}
		if err := w.WriteHeader(&header); err != nil {
			t.Fatal(err)
		}
		if _, err := w.Write([]byte(files[name])); err != nil {
			t.Fatal(err)
		}
	}
	if err := w.Close(); err != nil {
		t.Fatal(err)
	}
	if !zipped {
		return out.Bytes()
	}
	var packed bytes.Buffer
	z := gzip.NewWriter(&packed)
	if _, err := z.Write(out.Bytes()); err != nil {
		t.Fatal(err)
	}
	if err := z.Close(); err != nil {
		t.Fatal(err)
	}
	return packed.Bytes()
}
