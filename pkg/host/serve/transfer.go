package serve

import (
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
)

// transferTimeout is how long no byte may arrive. A file that a killed etcd has left is older.
const transferTimeout = time.Minute

// readTransfer returns what a data directory has of the cluster's database (rule R5.3). etcd reports that nowhere, but it
// receives a snapshot into member/snap/tmp*. What cannot be read is no progress.
func readTransfer(data string, now time.Time) (t facts.Transfer) {
	directory := filepath.Join(data, "member", "snap")
	entries, _ := os.ReadDir(directory)
	for _, entry := range entries {
		switch info, err := entry.Info(); {
		case err != nil:
		case entry.Name() == "db":
			t.StoredBytes = info.Size()
		case strings.HasPrefix(entry.Name(), "tmp") && now.Sub(info.ModTime()).Abs() < transferTimeout:
			t.ReceivedBytes = info.Size()
			// The creation of this file was the directory's last change.
			if parent, err := os.Stat(directory); err == nil {
				t.Seconds = int64(now.Sub(parent.ModTime()) / time.Second)
			}
		}
	}
	return t
}
