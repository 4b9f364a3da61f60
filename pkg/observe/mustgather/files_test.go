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

func TestAMustGatherLiesBesideLostAndFound(t *testing.T) {
	files, err := readTree(locked{fstest.MapFS{"lost+found/1": {}, "must-gather/etcd_info/member_list.json": {}}, "lost+found"})
	if err != nil || len(files) != 1 || files[0].part != memberList {
		t.Errorf("got %+v, %v", files, err)
	}
}
