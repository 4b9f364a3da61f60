package start

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"go.etcd.io/bbolt"
	pb "go.etcd.io/etcd/api/v3/etcdserverpb"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
)

// I14. The clock stands still, so the names of archives collide too.
func TestAnArchiveIsDeletedOnlyWhileItsClusterServesAndLaterDataIsKept(t *testing.T) {
	directory, now := t.TempDir(), time.Now()
	for _, step := range []struct {
		what          string
		data, serving uint64
		condition     Condition
		// applied is the last entry in the database; 0 for a file that is none.
		applied byte
		want    string
	}{
		{"the member is removed", 1, 1, Readable, 5, "[1]"},
		{"it is removed again", 1, 1, Readable, 6, "[1]"},
		{"a learner is removed before it has the data", 1, 1, Readable, 1, "[1 1]"},
		{"nobody has told this process of the damage", 1, 1, Readable, 0, "[1 1 1]"},
		{"later data replaces all of that", 1, 1, Readable, 7, "[1]"},
		{"damaged data replaces nothing", 1, 1, Damaged, 8, "[1 1]"},
		{"nor does data of a cluster that was replaced", 1, 2, Readable, 9, "[1 1 1]"},
		{"a second restore removes the member", 2, 2, Readable, 9, "[1 1 1 2]"},
		{"a third one does not reach the host", 3, 4, Readable, 9, "[1 1 1 2 3]"},
	} {
		wal := filepath.Join(directory, "member", "wal")
		if err := os.MkdirAll(wal, 0o700); err != nil {
			t.Fatal(err)
		}
		head := logHead(t, pb.Metadata{NodeID: 1, ClusterID: step.data})
		if err := os.WriteFile(filepath.Join(wal, "0000000000000000-0000000000000000.wal"), head, 0o600); err != nil {
			t.Fatal(err)
		}
		writeDatabase(t, DatabaseIn(directory), step.applied)
		s := Situation{Data: Data{Condition: step.condition, Cluster: step.data}, List: &etcdclient.MemberList{ClusterID: step.serving}}
		if err := setAside(t.Context(), directory, s, now, t.Output()); err != nil {
			t.Fatal(err)
		}
		var kept []uint64
		for _, a := range Archives(directory) {
			kept = append(kept, a.Cluster)
		}
		if slices.Sort(kept); fmt.Sprint(kept) != step.want {
			t.Errorf("%s: archives of clusters %v are kept, want %s", step.what, kept, step.want)
		}
	}
}

func writeDatabase(t *testing.T, path string, applied byte) {
	t.Helper()
	err := os.MkdirAll(filepath.Dir(path), 0o700)
	if applied == 0 {
		err = errors.Join(err, os.WriteFile(path, make([]byte, 64<<10), 0o600))
	} else if db, unopened := bbolt.Open(path, 0o600, nil); unopened != nil {
		err = unopened
	} else {
		err = errors.Join(db.Update(func(tx *bbolt.Tx) error {
			meta, err := tx.CreateBucket([]byte("meta"))
			if err != nil {
				return err
			}
			return meta.Put([]byte("consistent_index"), []byte{7: applied})
		}), db.Close())
	}
	if err != nil {
		t.Fatal(err)
	}
}

func TestAHostWithoutRoomWaitsAndNamesBothSizes(t *testing.T) {
	for _, list := range []string{"this host is not listed", "this host was added"} {
		s := Situation{List: lists[list], PeerURL: here, Free: 1 << 30, Need: 2 << 30}
		if d := Decide(s); d.Step != Wait || d.Code != facts.HostWaitsForRoom ||
			!strings.Contains(d.Reason, "needs 2050 MiB") || !strings.HasSuffix(d.Reason, "has 1020 MiB") {
			t.Errorf("%s: got %+v", list, d)
		}
	}
}

// R17.7
func TestTheDataFromBeforeARestoreIsNeverSuperseded(t *testing.T) {
	s := Situation{Data: Data{Condition: Readable, Cluster: 1}, List: &etcdclient.MemberList{ClusterID: 1}}
	for _, restore := range []bool{false, true} {
		if got := Superseded(Archive{Cluster: 1, Restore: restore}, s); got == restore {
			t.Errorf("made by a restore: %t; may be deleted: %t", restore, got)
		}
	}
}
