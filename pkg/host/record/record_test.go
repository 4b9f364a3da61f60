package record

import (
	"context"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/google/go-cmp/cmp"
	"golang.org/x/sys/unix"

	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient/etcdclienttest"
	"github.com/openshift/cluster-etcd-operator/pkg/host/files"
	"github.com/openshift/cluster-etcd-operator/pkg/host/start"
)

// scene is a host with the first of three members.
type scene struct {
	*testing.T
	host    Config
	cluster *etcdclienttest.Cluster
	log     strings.Builder
}

// inScene records while act goes on, in a bubble of synctest.
func inScene(t *testing.T, before start.Cluster, act func(*scene)) {
	synctest.Test(t, func(t *testing.T) {
		s := &scene{T: t, cluster: etcdclienttest.New(t, etcdclienttest.Options{})}
		s.host = Config{Endpoint: s.cluster.Endpoints()[0], HostFolder: t.TempDir(), DataDirectory: t.TempDir(), Log: &s.log}
		if err := files.WriteJSON(t.Context(), filepath.Join(s.host.HostFolder, start.ClusterFile), before); err != nil {
			t.Fatal(err)
		}
		ctx, stop := context.WithCancel(t.Context())
		ended := make(chan struct{})
		client := s.cluster.Client(t)
		go func() {
			defer close(ended)
			Run(ctx, client, s.host)
		}()
		s.pass(time.Second)
		act(s)
		stop()
		<-ended
	})
}

func (s *scene) pass(d time.Duration) {
	time.Sleep(d)
	synctest.Wait()
}

func (s *scene) wantMembers(want start.Cluster) {
	s.Helper()
	var got start.Cluster
	if err := files.ReadJSON(filepath.Join(s.host.HostFolder, start.ClusterFile), &got); err != nil {
		s.Fatal(err)
	}
	if diff := cmp.Diff(want, got); diff != "" {
		s.Errorf("%s; it said: %s", diff, s.log.String())
	}
}

func (s *scene) revision() (r start.Revision) {
	s.Helper()
	if err := files.ReadJSON(filepath.Join(s.host.DataDirectory, start.RevisionFile), &r); err != nil {
		s.Fatal(err)
	}
	return r
}

func TestAHostKnowsThePresentMembers(t *testing.T) {
	const id = "cdf818194e3a8c32"
	former := []string{"https://192.0.2.8:2379"}
	old := start.Cluster{ID: id, Endpoints: []string{"https://192.0.2.9:2379"}, Former: former}
	inScene(t, old, func(s *scene) {
		present := start.Cluster{ID: id, Endpoints: s.cluster.Endpoints(), Listed: true, Former: former}
		s.wantMembers(present)
		there, err := os.Stat(filepath.Join(s.host.HostFolder, start.ClusterFile))
		if err != nil {
			s.Fatal(err)
		}
		s.pass(time.Hour)
		if now, err := os.Stat(filepath.Join(s.host.HostFolder, start.ClusterFile)); !os.SameFile(there, now) {
			s.Errorf("the file was written again: %v", err)
		}
		// A member that does not know changes nothing.
		list, err := s.cluster.Client(s).MemberList(s.Context(), s.cluster.Endpoints())
		if err != nil {
			s.Fatal(err)
		}
		s.cluster.Kill(s, list.Members[1].ID)
		s.cluster.Kill(s, list.Members[2].ID)
		s.pass(time.Hour)
		s.wantMembers(present)
		if lines := strings.Count(s.log.String(), "\n"); lines == 0 || lines > 5 {
			s.Errorf("it said in an hour without quorum: %s", s.log.String())
		}
	})
}

// A restore without quorum would refuse because of the member that is gone.
func TestAHostForgetsARemovedMemberWithinSeconds(t *testing.T) {
	inScene(t, start.Cluster{}, func(s *scene) {
		client := s.cluster.Client(s)
		list, err := client.MemberList(s.Context(), s.cluster.Endpoints())
		if err != nil {
			s.Fatal(err)
		}
		s.pass(every)
		change := etcdclient.Change{Endpoints: []string{s.host.Endpoint}, Judged: list.Judged(), Through: list.AnsweredBy}
		gone := list.Members[slices.IndexFunc(list.Members, func(m etcdclient.Member) bool { return m.ID != list.AnsweredBy && m.ClientURLs[0] != s.host.Endpoint })]
		want := slices.DeleteFunc(s.cluster.Endpoints(), func(url string) bool { return url == gone.ClientURLs[0] })
		if err := client.Remove(s.Context(), change, gone.ID); err != nil {
			s.Fatal(err)
		}
		s.pass(3 * time.Second)
		s.wantMembers(start.Cluster{Endpoints: want, Listed: true})
	})
}

func TestAMemberOfAnOldClusterChangesNothing(t *testing.T) {
	other := start.Cluster{ID: "c1", Endpoints: []string{"https://192.0.2.9:2379"}}
	inScene(t, other, func(s *scene) { s.wantMembers(other) })
	// Only the installer says to which cluster a host belongs.
	inScene(t, start.Cluster{}, func(s *scene) { s.wantMembers(start.Cluster{Endpoints: s.cluster.Endpoints(), Listed: true}) })
}

func TestTheHighestRevisionIsOnTheHost(t *testing.T) {
	inScene(t, start.Cluster{}, func(s *scene) {
		first := s.revision()
		if first.ClusterID != 0xcdf818194e3a8c32 || first.MaxRaftIndex == 0 || first.RaftIndex[s.host.Endpoint] != first.MaxRaftIndex || first.MaxRevision == 0 {
			s.Errorf("got %+v", first)
		}
		s.cluster.Write(s, worthWriting/2)
		s.pass(time.Hour)
		if got := s.revision(); !got.Created.Equal(first.Created) {
			s.Errorf("few entries were written down: %+v", got)
		}
		s.cluster.Write(s, worthWriting)
		s.pass(every)
		if got := s.revision(); got.MaxRevision < first.MaxRevision+worthWriting || !got.Created.After(first.Created) {
			s.Errorf("many entries were not written down: %+v", got)
		}
		// Older data were restored, as another cluster.
		restored := start.Revision{ClusterID: 1, MaxRevision: 1 << 40}
		if err := files.WriteJSON(s.Context(), filepath.Join(s.host.DataDirectory, start.RevisionFile), restored); err != nil {
			s.Fatal(err)
		}
		waiting := filepath.Join(s.host.DataDirectory, start.RestoredFolder)
		if err := os.Mkdir(waiting, 0o700); err != nil {
			s.Fatal(err)
		}
		s.pass(every)
		if got := s.revision(); got.ClusterID != restored.ClusterID {
			s.Errorf("lost hosts hear of the old cluster before etcd has taken the restored data: %+v", got)
		}
		if err := os.Remove(waiting); err != nil {
			s.Fatal(err)
		}
		s.pass(every)
		if got := s.revision(); got.ClusterID != first.ClusterID || got.MaxRevision != 1<<40 {
			s.Errorf("after a restore: %+v", got)
		}
	})
}

// What it has heard before would else be written after the restore.
func TestNoRestoreBeginsBetweenAQuestionAndItsRecord(t *testing.T) {
	inScene(t, start.Cluster{}, func(s *scene) {
		list, err := s.cluster.Client(s).MemberList(s.Context(), s.cluster.Endpoints())
		if err != nil {
			s.Fatal(err)
		}
		s.cluster.Pause(s, list.Members[0].ID)
		s.pass(every)
		folder, err := os.Open(s.host.DataDirectory)
		if err != nil {
			s.Fatal(err)
		}
		defer folder.Close()
		if err := unix.Flock(int(folder.Fd()), unix.LOCK_EX|unix.LOCK_NB); err == nil {
			s.Error("a restore could begin while the member is asked")
		}
	})
}
