package mustgather

import (
	"errors"
	"io/fs"
	"testing"
	"testing/fstest"

	"github.com/openshift/cluster-etcd-operator/pkg/observe/etcdctl"
)

// locked has a folder that nobody can list. Permissions would not stop a test that runs as root.
type locked struct {
	fstest.MapFS
	folder string
}

func (l locked) ReadDir(name string) ([]fs.DirEntry, error) {
	if name == l.folder {
		return nil, fs.ErrPermission
	}
	return l.MapFS.ReadDir(name)
}

func TestAPodWhoseFolderCannotBeReadIsNotAbsent(t *testing.T) {
	const folder = "must-gather/namespaces/openshift-etcd/pods/etcd-a"
	g, err := ReadFS(locked{fstest.MapFS{
		folder + "/etcd-a.yaml": {}, "must-gather/namespaces/openshift-etcd/core/pods.yaml": {Data: []byte("kind: PodList\n")},
	}, folder})
	if err != nil || g.Objects.Pods.Complete.Holds() || len(g.Damage) != 1 {
		t.Errorf("got %+v, %v", g, err)
	}
}

func TestAMustGatherLiesBesideLostAndFound(t *testing.T) {
	g, err := ReadFS(locked{fstest.MapFS{"lost+found/1": {}, "must-gather/etcd_info/member_list.json": {}}, "lost+found"})
	if err != nil || len(g.Damage) != 1 || !errors.Is(g.Damage[0], etcdctl.ErrEmpty) {
		t.Errorf("got %+v, %v", g, err)
	}
}
