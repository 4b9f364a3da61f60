package backup

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"time"

	"golang.org/x/sys/unix"

	decide "github.com/openshift/cluster-etcd-operator/pkg/decide/backup"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/defrag"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
	"github.com/openshift/cluster-etcd-operator/pkg/host/files"
)

const (
	// StatusFile is in the folder with the backups that a host makes by itself.
	StatusFile = "status.json"

	checkEvery = time.Minute
	// retryAfter is the time after a backup that failed: another may take as much of the disk.
	retryAfter = 10 * time.Minute
	// mostStored is how many types of objects have a series each.
	mostStored = 10
)

// Status is what a host reports about its backups.
type Status struct {
	// Newest is the last that was read back.
	Newest *Manifest `json:"newest,omitempty"`
	Outcome
	Trial Trial `json:"trial"`
	// Space says when the database will be full; nothing if that was not in sight when the newest backup was made.
	Space Outcome `json:"space,omitzero"`
}

// Outcome says what became of the last attempt, and what a person can do.
type Outcome struct {
	Reason  reason.Reason `json:"reason"`
	Message string        `json:"message"`
	Remedy  string        `json:"remedy"`
}

// Keep makes backups until ctx ends, each in a folder of its own, and prunes old ones. Once a day it restores one in a trial. No
// error ends it: a container that ends makes the pod of a healthy member unready.
func Keep(ctx context.Context, c Config, folder string) {
	client := etcdclient.New(etcdclient.Config{TLS: c.TLS})
	defer client.Close()
	// The operator that OpenShift ships today leaves this folder with a mode that lets only privileged containers enter it.
	if err := os.Chmod(folder, 0o700); err != nil {
		fmt.Fprintln(c.Log, err)
	}
	for ctx.Err() == nil {
		pause := checkEvery
		from := c.ask(ctx, client)
		err := c.backUpIfDue(ctx, from, folder)
		if err == nil {
			err = c.try(ctx, from, folder)
		}
		if err != nil {
			fmt.Fprintln(c.Log, err)
			pause = retryAfter
		}
		select {
		case <-time.After(pause):
		case <-ctx.Done():
		}
	}
}

// backUpIfDue makes a backup if one is due.
func (c Config) backUpIfDue(ctx context.Context, from source, folder string) error {
	if err := removeRests(folder); err != nil {
		// There may be room all the same.
		fmt.Fprintln(c.Log, err)
	}
	all, err := ours(folder)
	if err != nil {
		return err
	}
	last := readStatus(folder)
	s, err := c.situation(from, folder, list(all, last.Trial.Proved))
	if err != nil {
		return err
	}
	if finding := decide.Decide(s); finding.Reason != reason.BackupDue {
		// What the last backup has said stays. What a wait has said is cleared when that is over.
		if finding.Reason == reason.BackupsCurrent && (last.Reason == reason.BackupsCurrent || last.Reason == reason.BackupExceedsShare) {
			return nil
		}
		return c.updateStatus(ctx, folder, func(s *Status) { s.Outcome = say(finding, from.silence) })
	}
	made, err := c.take(ctx, from, folder, true)
	if ctx.Err() != nil {
		return nil
	}
	if err != nil {
		failed := reason.Finding{Reason: reason.BackupFailed, Other: err.Error()}
		return errors.Join(err, c.updateStatus(ctx, folder, func(s *Status) { s.Outcome = say(failed, nil) }))
	}
	s.Disk.Free -= made.bytes()
	gone, tight := decide.Prune(c.Now(), append(s.Backups, list([]Backup{made}, "")...), made.Manifest.Name, s.Disk, from.database)
	err = drop(folder, gone)
	outcome := cmp.Or(tight, reason.Finding{Reason: reason.BackupsCurrent})
	space := fillsUp(all, made, from.room)
	return errors.Join(err, c.updateStatus(ctx, folder, func(s *Status) { s.Outcome, s.Space = say(outcome, nil), space }))
}

// removeRests removes what a kill or a power cut has left. It may take the room that the next backup waits for.
func removeRests(folder string) error {
	lock, err := files.Lock(folder)
	if err != nil {
		return err
	}
	defer lock.Close()
	return errors.Join(clean(folder), os.RemoveAll(filepath.Join(folder, trialFolder)))
}

// fillsUp costs etcd nothing, since each backup is read anyway (rule R18.3).
func fillsUp(earlier []Backup, made Backup, room int64) Outcome {
	var contents []defrag.Content
	for _, b := range append(earlier, made) {
		contents = append(contents, defrag.Content{Time: b.Manifest.Time, Stored: b.Manifest.Stored})
	}
	if finding := defrag.FillsUp(contents[len(earlier)], contents[:len(earlier)], room); finding.Reason != "" {
		return say(finding, nil)
	}
	return Outcome{}
}

// drop deletes backups, each of which is gone as a whole before its first file is.
func drop(folder string, names []string) error {
	for _, name := range names {
		rest := filepath.Join(folder, unfinished+name)
		if err := errors.Join(os.Rename(filepath.Join(folder, name), rest), os.RemoveAll(rest)); err != nil {
			return err
		}
	}
	return nil
}

// TakeForSchedule makes a backup in a folder of its own, and then deletes the oldest ones beside it: until there are at most as many, and
// they take at most so many bytes. Zero is no limit.
func TakeForSchedule(ctx context.Context, c Config, folder string, most int, bytes int64) (Backup, error) {
	client := etcdclient.New(etcdclient.Config{TLS: c.TLS})
	defer client.Close()
	return c.takeForSchedule(ctx, c.askPatiently(ctx, client), folder, most, bytes)
}

func (c Config) takeForSchedule(ctx context.Context, from source, folder string, most int, bytes int64) (Backup, error) {
	// It would take the place of a good one (rule R16.3).
	if doubt := decide.Doubt(from.Member); doubt.Reason != "" {
		return Backup{}, errors.New(say(doubt, from.silence).Message)
	}
	if err := c.leaveRoom(from, folder); err != nil {
		return Backup{}, err
	}
	made, err := c.take(ctx, from, folder, true)
	if err != nil {
		return made, err
	}
	all, err := ours(folder)
	if err != nil {
		return made, err
	}
	s, err := c.situation(from, folder, list(all, ""))
	if err != nil {
		return made, err
	}
	return made, drop(folder, decide.Retain(s.Backups, made.Manifest.Name, most, decide.BytesForSchedule(s, c.isOfHost(folder), bytes)))
}

// leaveRoom returns an error if the next backup of a schedule would take room that the host needs.
func (c Config) leaveRoom(from source, folder string) error {
	if err := os.MkdirAll(folder, 0o700); err != nil {
		return fmt.Errorf("make the folder for backups: %w", err)
	}
	if err := removeRests(folder); err != nil {
		return fmt.Errorf("remove the rest of an earlier backup: %w", err)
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
	return onOneDisk(folder, c.DataDirectory) || onOneDisk(folder, filepath.Join(c.Kubernetes, "manifests"))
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
	return decide.Situation{
		Now: c.Now(), Backups: backups, Member: from.Member, Place: from.place, Members: from.voters, Database: from.database,
		Defragmenting: from.defragmenting,
		Disk:          decide.Disk{Bytes: int64(space.Blocks) * space.Bsize, Free: int64(space.Bavail) * space.Bsize},
	}, nil
}

// say words a finding. A member that does not answer has a cause.
func say(f reason.Finding, cause error) Outcome {
	outcome := Outcome{Reason: f.Reason, Message: f.Message(), Remedy: f.Unblock()}
	if cause != nil {
		outcome.Message += ": " + cause.Error()
	}
	return outcome
}

// readStatus returns nothing of a file that cannot be read, as of none.
func readStatus(folder string) (s Status) {
	_ = files.ReadJSON(filepath.Join(folder, StatusFile), &s)
	return s
}

// updateStatus changes the status, and writes a line to the log if it says something else than before.
func (c Config) updateStatus(ctx context.Context, folder string, change func(*Status)) error {
	last := readStatus(folder)
	next := last
	change(&next)
	all, err := ours(folder)
	if err != nil {
		return err
	}
	next.Newest = nil
	for _, b := range all {
		// After the clock went back, one of the future would hide that later ones fail.
		if next.Newest == nil || !b.Manifest.Time.After(c.Now().Add(checkEvery)) {
			next.Newest = b.Manifest
		}
	}
	for _, outcome := range []struct{ last, next Outcome }{{last.Outcome, next.Outcome}, {last.Trial.Outcome, next.Trial.Outcome}} {
		if outcome.last.Message != outcome.next.Message {
			fmt.Fprintf(c.Log, "%s: %s (remedy: %s)\n", outcome.next.Reason, outcome.next.Message, outcome.next.Remedy)
		}
	}
	return files.WriteJSON(ctx, filepath.Join(folder, StatusFile), next)
}

// Metrics are lines for Prometheus: when the newest backup was made that counts, when one was last restored in a trial, 0 for none,
// and what is in the newest.
func Metrics(folder string) string {
	s := readStatus(folder)
	var made, restored int64
	const stored = "openshift_etcd_stored_bytes"
	content := fmt.Sprintf("# HELP %[1]s What objects of a type take in the database, for the largest, when the last backup was made.\n# TYPE %[1]s gauge\n", stored)
	if s.Newest != nil {
		made = s.Newest.Time.Unix()
		bytes := s.Newest.Stored
		types := slices.SortedFunc(maps.Keys(bytes), func(a, b string) int { return cmp.Or(cmp.Compare(bytes[b], bytes[a]), cmp.Compare(a, b)) })
		for _, name := range types[:min(len(types), mostStored)] {
			content += fmt.Sprintf("%s{resource=%q} %d\n", stored, name, bytes[name])
		}
	}
	if !s.Trial.At.IsZero() {
		restored = s.Trial.At.Unix()
	}
	const gauge = "# HELP %[1]s %[2]s, 0 for none.\n# TYPE %[1]s gauge\n%[1]s %[3]d\n"
	return fmt.Sprintf(gauge, "openshift_etcd_last_backup_timestamp_seconds", "When the last backup of this host was made that counts", made) +
		fmt.Sprintf(gauge, "openshift_etcd_last_trial_restore_timestamp_seconds", "When this host last restored a backup in a trial", restored) + content
}

// ours returns the backups that the host has made by itself, from old to new. Whatever else is in the folder is somebody
// else's.
func ours(folder string) ([]Backup, error) {
	entries, err := os.ReadDir(folder)
	if err != nil {
		return nil, fmt.Errorf("list backups: %w", err)
	}
	var own []Backup
	for _, entry := range entries {
		if _, err := time.Parse(nameLayout, entry.Name()); err != nil || !entry.IsDir() {
			continue
		}
		found, err := Find(filepath.Join(folder, entry.Name()))
		if err == nil && len(found) == 1 && found[0].Manifest != nil && found[0].Manifest.Scheduled && found[0].Manifest.Name == entry.Name() {
			own = append(own, found[0])
		}
	}
	return own, nil
}

// list is what decisions need to know of backups. proved is the name of the last one that was restored in a trial.
func list(all []Backup, proved string) (own []decide.Backup) {
	for _, b := range all {
		own = append(own, decide.Backup{Name: b.Manifest.Name, Time: b.Manifest.Time, Bytes: b.bytes(), Proved: b.Manifest.Name == proved})
	}
	return own
}
