package start

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"time"

	"github.com/openshift/cluster-etcd-operator/internal/database"
	"github.com/openshift/cluster-etcd-operator/pkg/host/files"
	"github.com/openshift/cluster-etcd-operator/pkg/host/wal"
)

const (
	// aside begins the name of each directory with the data of a removed member. The stock operator uses the same.
	aside = "member-removed-archive-"
	// BeforeRestore begins the name of each data directory that a restore on this host has replaced.
	BeforeRestore = "before-restore-"
)

// Archive is old data that a host keeps in etcd's data directory.
type Archive struct {
	// Directory is the archive, and Member the directory in it that has snap and wal.
	Directory, Member string
	// Cluster is the id of the cluster that wrote the data; 0 if it cannot be read.
	Cluster uint64
	// Restore: a restore on this host made the archive.
	Restore bool
	// at is the time in the name.
	at string
}

// ReadArchive describes a directory with old data.
func ReadArchive(directory string) Archive {
	a := Archive{Directory: directory, Member: directory}
	name := filepath.Base(directory)
	if a.at, a.Restore = strings.CutPrefix(name, BeforeRestore); !a.Restore {
		a.at = strings.TrimPrefix(name, aside)
	}
	if inner := filepath.Join(directory, memberFolder); files.Exists(inner) {
		a.Member = inner
	}
	// Glob fails only for a malformed pattern.
	logs, _ := fs.Glob(os.DirFS(a.Member), "wal/*.wal")
	for _, log := range slices.Backward(logs) {
		if ids, err := wal.IDs(filepath.Join(a.Member, log)); err == nil && ids.ClusterID != 0 {
			a.Cluster = ids.ClusterID
			break
		}
	}
	return a
}

// Outvoted reports whether the data in a member directory was found to differ from that of a majority of the voters.
func Outvoted(member string) bool { return files.Exists(filepath.Join(member, differsFile)) }

// Archives returns the old data in a data directory, the oldest first.
func Archives(directory string) (all []Archive) {
	entries, _ := os.ReadDir(directory)
	for _, e := range entries {
		if e.IsDir() && (strings.HasPrefix(e.Name(), aside) || strings.HasPrefix(e.Name(), BeforeRestore)) {
			all = append(all, ReadArchive(filepath.Join(directory, e.Name())))
		}
	}
	slices.SortFunc(all, func(a, b Archive) int { return cmp.Compare(a.at, b.at) })
	return all
}

// Superseded reports whether an older archive may be deleted when the data in s is set aside (invariant I14). Two other
// copies must exist: its cluster has quorum right now, and this host keeps later, undamaged data of that cluster. The
// quorum alone is not enough, because a restore removes members just before it replaces their cluster.
func Superseded(older Archive, s Situation) bool {
	return !older.Restore && s.List != nil && older.Cluster == s.List.ClusterID &&
		s.Data.Condition == Readable && s.Data.Cluster == older.Cluster
}

// setAside renames the data in a data directory, and then deletes the archives that it supersedes.
func setAside(ctx context.Context, directory string, s Situation, now time.Time, log io.Writer) error {
	older := Archives(directory)
	var kept string
	// A clock that jumps back may give a name twice.
	for at := now.UTC(); kept == "" || files.Exists(kept); at = at.Add(time.Millisecond) {
		kept = filepath.Join(directory, aside+at.Format("2006-01-02_150405.000"))
	}
	if err := os.Rename(filepath.Join(directory, memberFolder), kept); err != nil {
		return fmt.Errorf("set data aside: %w", err)
	}
	fmt.Fprintf(log, "the WAL and the database of the former member are in %s\n", kept)
	older = slices.DeleteFunc(older, func(a Archive) bool { return !Superseded(a, s) })
	if len(older) == 0 {
		return nil
	}
	// s tells only of the WAL. Another process may have found the database damaged, and a learner's may be empty.
	applied, err := checkedIndex(ctx, ReadArchive(kept))
	if err != nil {
		fmt.Fprintf(log, "older archives are kept, because this one is not known to be intact: %v\n", err)
		return nil
	}
	for _, archive := range older {
		// One whose database cannot be read has index 0.
		if before, _ := database.AppliedIndex(ctx, archive.database()); before > applied || ctx.Err() != nil {
			continue
		}
		if err := os.RemoveAll(archive.Directory); err != nil {
			return fmt.Errorf("delete data that was set aside before: %w", err)
		}
	}
	return nil
}

func (a Archive) database() string { return filepath.Join(a.Member, "snap", "db") }

// checkedIndex returns the last entry that an archive's database has, if all of that database can be read.
func checkedIndex(ctx context.Context, a Archive) (uint64, error) {
	if _, err := database.Check(ctx, a.database()); err != nil {
		return 0, err
	}
	return database.AppliedIndex(ctx, a.database())
}

// emptyDatabase is more than a database takes on the disk as long as it has no data.
const emptyDatabase = 256 << 10

// clearForJoin takes away a database without a log, which etcd would take for its own. A first start that was broken off leaves an
// empty one: etcd gets data only once it has a log. Any other may be the only copy, and is set aside (invariant I14).
func clearForJoin(ctx context.Context, directory string, now time.Time, log io.Writer) error {
	rest := filepath.Join(directory, memberFolder)
	size, err := SizeOf(filepath.Join(rest, "snap"))
	if err != nil {
		return err
	}
	if size > emptyDatabase {
		return setAside(ctx, directory, Situation{}, now, log)
	}
	if err := os.RemoveAll(rest); err != nil {
		return fmt.Errorf("clean up after an interrupted first start: %w", err)
	}
	return nil
}

// SizeOf returns what a directory takes on the disk; 0 if it is not there. etcd makes files longer than what it writes to them.
func SizeOf(folder string) (size int64, err error) {
	err = filepath.WalkDir(folder, func(path string, _ fs.DirEntry, err error) error {
		var info syscall.Stat_t
		if err == nil {
			err = syscall.Lstat(path, &info)
		}
		if errors.Is(err, fs.ErrNotExist) {
			return nil
		}
		size += info.Blocks * 512
		return err
	})
	if err != nil {
		return 0, fmt.Errorf("read size of data: %w", err)
	}
	return size, nil
}
