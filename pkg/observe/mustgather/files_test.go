package mustgather

import (
	"io/fs"
	"testing"
	"testing/fstest"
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
	files, err := readTree(locked{fstest.MapFS{folder + "/etcd-a.yaml": {}}, folder})
	if err != nil || len(files) != 1 || files[0].part != "Pod" || files[0].err == nil {
		t.Errorf("got %+v, %v", files, err)
	}
}

func TestAMustGatherLiesBesideLostAndFound(t *testing.T) {
	files, err := readTree(locked{fstest.MapFS{"lost+found/1": {}, "must-gather/etcd_info/member_list.json": {}}, "lost+found"})
	if err != nil || len(files) != 1 || files[0].part != memberList {
		t.Errorf("got %+v, %v", files, err)
	}
}
