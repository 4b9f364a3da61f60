package install

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestEachScriptCallsTheProgramOfTheHost(t *testing.T) {
	folder := filepath.Join(t.TempDir(), "bin")
	if err := os.Mkdir(folder, 0o755); err != nil {
		t.Fatal(err)
	}
	if err := Scripts(t.Context(), folder); err != nil {
		t.Fatal(err)
	}
	for name, subcommand := range map[string]string{
		"cluster-backup.sh": "backup", "cluster-restore.sh": "restore", "quorum-restore.sh": "quorum-restore", "disable-etcd.sh": "disable",
		"undo-restore.sh": "undo-restore", "start-etcd-now.sh": "start-now", "restore-encryption-keys.sh": "restore-encryption-keys",
	} {
		path := filepath.Join(folder, name)
		content, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}
		info, err := os.Stat(path)
		if err != nil || info.Mode() != 0o755 {
			t.Errorf("%v, %v", info.Mode(), err)
		}
		// The former operator removes scripts with this line and brings its own.
		for _, want := range []string{"### Created by cluster-etcd-operator", "/etc/kubernetes/static-pod-resources/" + hostFolder + "/bin/etcd-member " + subcommand + " "} {
			if !strings.Contains(string(content), want) {
				t.Errorf("%q is missing in %s", want, content)
			}
		}
	}
}
