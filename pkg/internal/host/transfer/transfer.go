package transfer

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
)

// idleTimeout is how long no byte may arrive. A file that a killed etcd has left is older.
const idleTimeout = time.Minute

// Read returns what a data directory has of the cluster's database. What cannot be read is no progress.
func Read(data string, now time.Time) (t facts.Transfer) {
	directory, entries := list(data)
	for _, entry := range entries {
		switch info, err := entry.Info(); {
		case err != nil:
		case entry.Name() == "db":
			t.StoredBytes = info.Size()
		case strings.HasPrefix(entry.Name(), "tmp") && now.Sub(info.ModTime()).Abs() < idleTimeout:
			t.ReceivedBytes = info.Size()
			// The creation of this file was the directory's last change.
			if parent, err := os.Stat(directory); err == nil {
				t.Seconds = int64(now.Sub(parent.ModTime()) / time.Second)
			}
		}
	}
	return t
}

// IsInstalled reports whether a member that began without data has replaced its database with a snapshot.
func IsInstalled(data string) bool {
	has := func(suffix string) bool {
		_, entries := list(data)
		return slices.ContainsFunc(entries, func(entry os.DirEntry) bool { return strings.HasSuffix(entry.Name(), suffix) })
	}
	return has(".snap") && !has(".snap.db")
}

func list(data string) (string, []os.DirEntry) {
	directory := filepath.Join(data, "member", "snap")
	entries, _ := os.ReadDir(directory)
	return directory, entries
}
