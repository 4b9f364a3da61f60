package backup

import (
	"cmp"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"slices"
	"strconv"

	"golang.org/x/sys/unix"

	"github.com/openshift/cluster-etcd-operator/internal/journal"
	decide "github.com/openshift/cluster-etcd-operator/pkg/decide/backup"
	"github.com/openshift/cluster-etcd-operator/pkg/host/files"
)

// walSegments is the size of the two WAL segments that etcd preallocates. etcd exits if it cannot.
const walSegments = 128 << 20

// giveWay deletes the old backups that surplus names. proved is the last one that passed a test restore.
func (c Config) giveWay(from source, folder, proved string, surplus func(decide.Situation) []string) error {
	_, s, err := c.survey(from, folder, proved)
	if err != nil {
		return err
	}
	gone := surplus(s)
	// A restore takes room only for a while, and may be reading any of the backups.
	if len(gone) == 0 || c.isRestoring(folder) {
		return nil
	}
	c.logger().Warn(fmt.Sprintf("deleting old backups to keep %d%% of the disk free", 100/decide.Headroom), "backups", gone, "freeMiB", s.Disk.Free>>20)
	return c.drop(folder, gone)
}

// checkRequested returns an error if a requested backup would fill a disk of the host to the end: etcd would exit, and
// the backup would probably fail all the same.
func (c Config) checkRequested(from source, folder string) error {
	if err := c.prepare(folder); err != nil {
		return err
	}
	s, err := c.situation(from, folder, nil)
	if need := s.Database + walSegments; err == nil && (from.Runs.Holds() || from.waitsForQuorum) && c.isOfHost(folder) && s.Disk.Free < need {
		return fmt.Errorf("%w: the disk with %s has %d MiB free, and the backup and etcd need %d; "+
			"free space, or choose another disk", unix.ENOSPC, folder, s.Disk.Free>>20, need>>20+1)
	}
	return err
}

// warnIfTight logs that a requested backup has left less of the host's disk free than the others would.
func (c Config) warnIfTight(from source, folder string) {
	if s, err := c.situation(from, folder, nil); err == nil && c.isOfHost(folder) && s.Disk.Free < s.Needs(0) {
		c.logger().Warn("the disk is nearly full: hourly backups wait, and the kubelet may evict pods; move this backup off the node",
			"directory", folder, "freeMiB", s.Disk.Free>>20, "wantedMiB", s.Needs(0)>>20)
	}
}

func (c Config) logger() *slog.Logger { return slog.New(slog.NewTextHandler(c.Log, nil)) }

// prepare makes the folder for a backup, and frees what an interrupted one has left.
func (c Config) prepare(folder string) error {
	if err := os.MkdirAll(folder, 0o700); err != nil {
		return fmt.Errorf("create the backup directory: %w", err)
	}
	lock, err := files.Lock(folder)
	if err != nil {
		return fmt.Errorf("wait for other backups: %w", err)
	}
	defer lock.Close()
	if err := clean(folder); err != nil {
		return fmt.Errorf("clean up after an earlier backup: %w", err)
	}
	return nil
}

// leaveRoom returns an error if the next backup of a schedule would take room that the host needs.
func (c Config) leaveRoom(from source, folder string) error {
	if err := c.prepare(folder); err != nil {
		return err
	}
	if c.isOfHost(folder) {
		if err := c.giveWay(from, folder, "", decide.SurplusOfSchedule); err != nil {
			return err
		}
	}
	s, err := c.situation(from, folder, nil)
	if err != nil {
		return err
	}
	if tight := decide.RoomForSchedule(s, c.isOfHost(folder)); tight.Reason != "" {
		return fmt.Errorf("%s: %s", tight.Message(), tight.Unblock())
	}
	return nil
}

// isOfHost reports whether a folder is on a disk that etcd or the kubelet needs.
func (c Config) isOfHost(folder string) bool {
	return onOneDisk(folder, c.DataDirectory) || onOneDisk(folder, filepath.Join(c.Kubernetes, "manifests")) ||
		onOneDisk(folder, c.KubeletDisk)
}

func onOneDisk(a, b string) bool {
	var x, y unix.Stat_t
	return unix.Stat(a, &x) == nil && unix.Stat(b, &y) == nil && x.Dev == y.Dev
}

// situation is what decisions about backups rest on.
func (c Config) situation(from source, folder string, backups []decide.Backup) (decide.Situation, error) {
	var space unix.Statfs_t
	if err := unix.Statfs(folder, &space); err != nil {
		return decide.Situation{}, fmt.Errorf("read free space: %w", err)
	}
	size, cluster := int64(space.Blocks)*space.Bsize, ""
	if from.header.ClusterID != 0 {
		cluster = strconv.FormatUint(from.header.ClusterID, 16)
	}
	return decide.Situation{
		Now: c.Now(), Backups: backups, Member: from.Member, Place: from.place, Members: from.voters, Database: from.database,
		Defragmenting: from.defragmenting, Cluster: cluster,
		Disk: decide.Disk{Bytes: min(size, cmp.Or(c.DiskBytes, size)), Free: int64(space.Bavail) * space.Bsize},
	}, nil
}

// survey returns the backups that the host has made by itself in folder, and the situation with them.
func (c Config) survey(from source, folder, proved string) ([]Backup, decide.Situation, error) {
	all, err := ours(folder)
	if err != nil {
		return nil, decide.Situation{}, err
	}
	s, err := c.situation(from, folder, list(all, proved))
	// The journal gives way within seconds.
	_, used := segmentFiles(folder)
	s.Disk.Free += used
	// A segment that cannot be read leads on from no backup.
	segments, _ := journal.List(filepath.Join(folder, journal.Directory))
	stretches, rate := journal.Stretches(segments), hourlyBytes(segments)
	for i := range s.Backups {
		has := func(s journal.Stretch) bool { return s.Has(all[i].Manifest.Cluster, all[i].Manifest.Revision) }
		s.Backups[i].Journaled, s.Backups[i].JournalRate = slices.ContainsFunc(stretches, has), rate
	}
	return all, s, err
}

func (c Config) isRestoring(folder string) bool {
	return isLocked(c.DataDirectory) || isLocked(filepath.Join(folder, downloadFolder))
}

// isLocked reports whether a directory may be locked, as a restore locks the data directory and a command its download.
func isLocked(directory string) bool {
	file, err := os.Open(directory)
	if err != nil {
		return false
	}
	defer file.Close()
	return isOpen(file)
}
