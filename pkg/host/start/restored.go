package start

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/host/files"
)

const (
	// RestoredFolder, in the data directory, has restored data with which etcd starts next. It appears in one step, complete, and
	// has a data directory of its own, RestoredFile, and RevisionFile unless that has been moved to the data directory.
	RestoredFolder = "restored"
	RestoredFile   = "restored.json"
	// LatestFile, beside the data from before a restore, has a Latest.
	LatestFile = "latest.json"

	// DisabledFile, beside ClusterFile, has the Disabled of a host.
	DisabledFile = "disabled.json"
)

// Restored comes with restored data.
type Restored struct {
	// Cluster is the one that begins with them. So the host does not ask members of the old one.
	Cluster Cluster `json:"cluster"`
	// Former is the name of the folder, in the data directory, that keeps the data from before.
	Former string `json:"former"`
	// Latest is kept with the data from before, in LatestFile.
	Latest Latest `json:"latest,omitzero"`
	// Before is what RevisionFile had, for the case that the restore is abandoned.
	Before Revision `json:"before,omitzero"`
}

// Latest names the other host that had reported the highest revision when a restore began. An undo loses writes
// unless its data reaches that revision.
type Latest struct {
	Host     string `json:"host"`
	Revision int64  `json:"revision"`
	// Backup identifies the backup that was restored, and Time says when. Both are empty for a host's own data.
	Backup string    `json:"backup,omitempty"`
	Time   time.Time `json:"time,omitzero"`
}

// Disabled keeps etcd from starting with the data of one cluster. It has no effect on those of another one.
type Disabled struct {
	// Cluster is its id, in hexadecimal.
	Cluster string `json:"cluster"`
	// Restores: a restore is about to end on this host. So others cannot count on its silence.
	Restores bool `json:"restores,omitempty"`
	// Revision is that of the data; 0 if it is not known.
	Revision int64 `json:"revision,omitempty"`
	// Recorded is the cluster that RevisionFile named at the time, which lags behind the data.
	Recorded uint64 `json:"recorded,omitempty"`
	// Outvoted: the data differs from that of a majority of the voters.
	Outvoted bool `json:"outvoted,omitempty"`
	// Endpoints are those of ClusterFile, separated by blanks. The host that restores may have missed a change of the members.
	Endpoints string `json:"endpoints,omitempty"`
}

// takeRestored puts restored data in the place of those that are there, if there are any. It can be ended before each step, and
// goes on at the next start: whoever restores is done when RestoredFolder is there (rule R17.1).
func takeRestored(ctx context.Context, directory, hostFolder string) error {
	if !files.Exists(filepath.Join(directory, RestoredFolder)) {
		return nil
	}
	lock, err := files.Lock(directory)
	if err != nil {
		return fmt.Errorf("wait for the restore: %w", err)
	}
	defer lock.Close()
	return activate(ctx, directory, hostFolder)
}

// activate is takeRestored for a caller that has locked the data directory.
func activate(ctx context.Context, directory, hostFolder string) error {
	folder := filepath.Join(directory, RestoredFolder)
	fresh, present := filepath.Join(folder, memberFolder), filepath.Join(directory, memberFolder)
	steps := []func() error{func() error { return os.RemoveAll(folder) }}
	if files.Exists(fresh) {
		var r Restored
		if err := files.ReadJSON(filepath.Join(folder, RestoredFile), &r); err != nil {
			return err
		}
		former := filepath.Join(directory, filepath.Base(r.Former))
		steps = append([]func() error{
			func() error { return move(filepath.Join(folder, RevisionFile), filepath.Join(directory, RevisionFile)) },
			// From here on, Abandon finishes these steps.
			func() error { return errors.Join(os.MkdirAll(former, 0o700), files.Sync(directory)) },
			func() error { return files.WriteJSON(ctx, filepath.Join(hostFolder, ClusterFile), r.Cluster) },
			func() error { return files.WriteJSON(ctx, filepath.Join(former, LatestFile), r.Latest) },
			func() error { return move(present, filepath.Join(former, memberFolder)) },
			func() error { return files.Sync(former) },
			func() error { return move(fresh, present) },
			func() error { return files.Sync(directory) },
			// The host is no longer disabled, and must not report that it is.
			func() error { return os.RemoveAll(filepath.Join(hostFolder, DisabledFile)) },
		}, steps...)
	}
	for _, step := range steps {
		err := ctx.Err()
		if err == nil {
			err = step()
		}
		if err != nil {
			return fmt.Errorf("activate the restored data: %w", err)
		}
	}
	return nil
}

// Pending returns what comes with restored data that the next start of etcd would take; false if there is none.
func Pending(directory string) (r Restored, waits bool) {
	folder := filepath.Join(directory, RestoredFolder)
	// With a damaged file the data still waits, and can be abandoned.
	_ = files.ReadJSON(filepath.Join(folder, RestoredFile), &r)
	return r, files.Exists(filepath.Join(folder, memberFolder))
}

// Abandon leaves no restored data for the next start of etcd, and reports whether it has deleted any. That data is a
// copy that has never served. If a start has begun to take it, Abandon finishes that instead, so the caller finds it as
// the host's data. The caller must have locked the data directory.
func Abandon(ctx context.Context, directory, hostFolder string) (deleted bool, err error) {
	folder := filepath.Join(directory, RestoredFolder)
	if !files.Exists(folder) {
		// The disk may be read-only.
		return false, nil
	}
	r, waits := Pending(directory)
	if !waits || r.Former != "" && files.Exists(filepath.Join(directory, filepath.Base(r.Former))) {
		return false, activate(ctx, directory, hostFolder)
	}
	// One rename, so that no start finds half of the data.
	if err := os.Rename(filepath.Join(folder, memberFolder), filepath.Join(folder, "abandoned")); err != nil {
		return false, err
	}
	if err := errors.Join(files.Sync(folder), os.RemoveAll(folder)); err != nil {
		return true, err
	}
	// Otherwise the other hosts would wait for a cluster that does not exist.
	before, err := json.Marshal(r.Before)
	if err == nil {
		err = files.ReplaceLocked(ctx, filepath.Join(directory, RevisionFile), before)
	}
	return true, err
}

// move renames what is there. What is not was moved before.
func move(from, to string) error {
	if err := os.Rename(from, to); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	return nil
}
