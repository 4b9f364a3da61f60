package restore

import (
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
	decide "github.com/openshift/cluster-etcd-operator/pkg/decide/restore"
	"github.com/openshift/cluster-etcd-operator/pkg/host/backup"
	"github.com/openshift/cluster-etcd-operator/pkg/host/files"
	"github.com/openshift/cluster-etcd-operator/pkg/host/start"
	"github.com/openshift/cluster-etcd-operator/pkg/host/wal"
)

// saveOwn makes a backup of what this host has, although the others are missing (rule R17.5).
func (r *restoring) saveOwn(ctx context.Context) error {
	if _, err := os.Stat(start.DatabaseIn(r.DataDirectory)); err != nil {
		// The refusal names a host that has data.
		return errors.Join(fmt.Errorf("find the data of this host: %w", err), runSteps(ctx, r.ask, r.compareSources))
	}
	r.source = "the data of " + r.Node
	// Without quorum, etcd writes no more than who wants to lead. compare finds out if it had quorum after all.
	r.copied = r.readWALEnd()
	err := r.save(ctx, filepath.Join(r.DataDirectory, "member"))
	if errors.Is(err, errUnreadable) {
		return fmt.Errorf("%w; if only the WAL is damaged, cluster-backup.sh makes a backup that can be restored; "+
			"or run disable-etcd.sh here, and quorum-restore.sh on a host with intact data", err)
	}
	return err
}

// saveArchive makes a backup of the data from before a restore (rule R17.7).
func (r *restoring) saveArchive(ctx context.Context) error {
	archive, err := r.archiveToUndo()
	if err != nil {
		return err
	}
	r.archive = archive.Directory
	// Without the file nothing is known of other hosts.
	if err := files.ReadJSON(filepath.Join(archive.Directory, start.LatestFile), &r.undone); err != nil {
		r.warnUnasked("another host", err.Error())
	}
	if _, err := os.Stat(filepath.Join(archive.Member, "snap", "db")); err != nil {
		return fmt.Errorf("%s has no etcd database: run the command on %s", archive.Directory, cmp.Or(r.undone.Host, "another host"))
	}
	r.source = filepath.Base(archive.Directory) + " on " + r.Node
	return r.save(ctx, archive.Member)
}

// archiveToUndo returns the archive that was named, or else the newest one of another cluster than the present one.
func (r *restoring) archiveToUndo() (start.Archive, error) {
	if r.Backup != "" {
		return start.ReadArchive(r.Backup), nil
	}
	if _, waits := start.Pending(r.DataDirectory); waits {
		return start.Archive{}, errors.New("etcd has not started on the restored data yet: wait until it has, or abandon that restore with disable-etcd.sh")
	}
	archives := start.Archives(r.DataDirectory)
	for i, a := range slices.Backward(archives) {
		if i > 0 && isRepeat(archives[i-1], a) {
			fmt.Fprintf(r.Out, "The same backup was restored twice, and both are undone. To undo only the second restore, name %s.\n", a.Directory)
		} else if a.Restore || a.Cluster != 0 && a.Cluster != r.data.Cluster {
			return a, nil
		} else if a.Cluster == 0 {
			r.warnUnasked(a.Directory, "its WAL cannot be read; to try it anyway, name that directory")
		}
	}
	return start.Archive{}, fmt.Errorf("%s has no data from before a restore: run the command on the host of the restore", r.DataDirectory)
}

// isRepeat reports whether two archives were made by restores of the same backup within an hour. That is a command which
// was run again after an interruption, so the second archive has only the result of the first run.
func isRepeat(first, second start.Archive) bool {
	var a, b start.Latest
	// An archive without the file repeats nothing.
	_ = files.ReadJSON(filepath.Join(first.Directory, start.LatestFile), &a)
	_ = files.ReadJSON(filepath.Join(second.Directory, start.LatestFile), &b)
	return a.Backup != "" && a.Backup == b.Backup && b.Time.Sub(a.Time) < time.Hour
}

// checkUndo refuses data that the API server could not decrypt, or that lacks writes which another host had.
func (r *restoring) checkUndo(context.Context) error {
	if missing, _ := r.missingKeys(); len(missing) > 0 {
		r.refuse(reason.Finding{
			Reason: reason.EncryptionKeyInBackup, Subject: strings.Join(missing, ", "),
			Remedy: "run restore-encryption-keys.sh on each control-plane host with the last backup from before the restore",
		})
	}
	if r.undone.Revision > r.contents.Revision {
		r.refuse(reason.Finding{Reason: reason.LaterDataElsewhere, Subject: r.undone.Host, Have: int(r.undone.Revision), Need: int(r.contents.Revision)})
	}
	return nil
}

var errUnreadable = errors.New("etcd cannot read the data")

// save turns a member directory into a backup, in a directory that only root can enter. etcd takes a copy for a cluster
// of one: the data itself keeps the id of the old cluster, in which the others could go on.
func (r *restoring) save(ctx context.Context, member string) error {
	if r.member = member; start.Outvoted(member) {
		r.refuse(reason.Finding{Reason: reason.DataOutvoted, Subject: member})
	}
	size, err := start.SizeOf(member)
	if err != nil {
		return err
	}
	// The copy and its snapshot are on the disk together, and later the snapshot and what is restored from it.
	r.need = 2*size + logs
	if err := r.ask(ctx); err != nil {
		return err
	}
	// The copy takes long. After a refusal, it is made only if it can show another one.
	mayBeBehind := len(r.withoutData)+len(decide.Later(decide.Source{Revision: r.found.Revision}, r.sources)) > 0
	if len(r.refused) > 0 && (r.found.Free < r.need || r.own && !mayBeBehind) {
		return errRefused
	}
	fmt.Fprintf(r.Out, "Copying %s...\n", member)
	r.Backup = filepath.Join(r.DataDirectory, ownData)
	data := filepath.Join(r.Backup, "data")
	err = os.MkdirAll(r.Backup, 0o700)
	if err == nil {
		err = os.CopyFS(filepath.Join(data, "member"), os.DirFS(member))
	}
	if err != nil {
		return fmt.Errorf("copy %s: %w", member, err)
	}
	snapshot := filepath.Join(r.Backup, "snapshot_own.db")
	err = wal.GoOnAlone(data)
	if err == nil {
		err = r.serve(ctx, data, func(ctx context.Context, endpoint string) error {
			file, err := os.OpenFile(snapshot, os.O_CREATE|os.O_EXCL|os.O_WRONLY, 0o600)
			if err != nil {
				return err
			}
			return errors.Join(r.client.Snapshot(ctx, endpoint, file), file.Close())
		}, "--force-new-cluster")
	}
	if err != nil && appliedOwnRemoval(ctx, data) {
		// etcd does not start on such data. It applied everything before the removal, so the database lacks nothing.
		err = seal(start.DatabaseIn(data), snapshot)
	}
	if err != nil {
		return fmt.Errorf("%w in %s: %w", errUnreadable, member, err)
	}
	return os.RemoveAll(data)
}

// appliedOwnRemoval reports whether the database in a data directory lists members, and not the one that wrote the data.
func appliedOwnRemoval(ctx context.Context, directory string) bool {
	data, err := start.ReadData(directory)
	if err != nil || data.Member == 0 {
		return false
	}
	contents, err := backup.ReadDatabase(ctx, start.DatabaseIn(directory))
	return err == nil && len(contents.Members) > 0 &&
		!slices.ContainsFunc(contents.Members, func(m backup.Member) bool { return m.ID == uint64(data.Member) })
}

// seal turns a database into a snapshot, which ends with its hash.
func seal(database, snapshot string) error {
	file, err := os.OpenFile(database, os.O_RDWR, 0)
	if err != nil {
		return err
	}
	sum := sha256.New()
	if _, err = io.Copy(sum, file); err == nil {
		_, err = file.Write(sum.Sum(nil))
	}
	return errors.Join(err, file.Close(), os.Rename(database, snapshot))
}
