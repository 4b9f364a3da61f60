package start

import (
	"errors"
	"fmt"
	"path/filepath"
	"syscall"
	"testing"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/host/files"
)

func TestAHostWithoutUsableDataAsksForItsRemovalUnlessItIsDisabled(t *testing.T) {
	for _, data := range []Data{{Condition: Empty}, {Condition: Damaged}, {Condition: Damaged, Cluster: ours, Member: us}} {
		s := Situation{Data: data, List: lists["this host has started"], PeerURL: here}
		text := s.status(Decide(s)).TerminationMessage()
		if member, damaged := facts.ReadTerminationMessage(text).LostData(); member != us || damaged != (data.Condition == Damaged) {
			t.Errorf("%+v: the operator reads %s, %t in %q", data, member, damaged, text)
		}
		if member, damaged := facts.ReadLostData(text); member != us || damaged != (data.Condition == Damaged) {
			t.Errorf("%+v: an older operator reads %s, %t in %q", data, member, damaged, text)
		}
		s.ClusterDisabled = true
		if d := Decide(s); d.Step != Wait || d.Code != facts.HostDisabled {
			t.Errorf("%+v, disabled: got %+v", data, d)
		}
	}
}

func TestEveryErrorOfAStartHasACode(t *testing.T) {
	unmounted := Situation{MountMissing: true}
	for want, err := range map[facts.HostCode]error{
		facts.HostDataNotMounted:  unmounted.exit(Decide(unmounted)),
		facts.HostDiskFull:        fmt.Errorf("write: %w", syscall.ENOSPC),
		facts.HostDiskNotWritable: fmt.Errorf("rename: %w", syscall.EROFS),
		facts.HostStartFailed:     errors.New("the port is taken"),
	} {
		coded, ok := errors.AsType[exit](withCode(err))
		if !ok || facts.ReadTerminationMessage(coded.TerminationMessage()) != facts.NewHostStatus(want, err.Error()) {
			t.Errorf("%v: got %+v, want %s", err, coded.status, want)
		}
	}
	if err := withCode(nil); err != nil {
		t.Errorf("no error becomes %v", err)
	}
}

func TestAHostIsNotDisabledInTheClusterThatReplacedItsOwn(t *testing.T) {
	folder := t.TempDir()
	if IsDisabled(folder) {
		t.Error("a new host is disabled")
	}
	for id, want := range map[string]bool{"c1": true, "c2": false, "": false} {
		err := errors.Join(files.WriteJSON(t.Context(), filepath.Join(folder, DisabledFile), Disabled{Cluster: "c1"}),
			files.WriteJSON(t.Context(), filepath.Join(folder, ClusterFile), Cluster{ID: id}))
		if got := IsDisabled(folder); err != nil || got != want {
			t.Errorf("in cluster %q: got %t, %v", id, got, err)
		}
	}
}

// Otherwise it would become a voter, and stay down at its next restart.
func TestADisabledHostWithoutDataDoesNotJoinTheSameCluster(t *testing.T) {
	for _, list := range []string{"this host is not listed", "this host was added"} {
		if d := Decide(Situation{List: lists[list], PeerURL: here, ClusterDisabled: true}); d.Step != Wait || d.Code != facts.HostDisabled {
			t.Errorf("%s: got %+v", list, d)
		}
	}
}
