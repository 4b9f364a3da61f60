package backup

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"time"

	decide "github.com/openshift/cluster-etcd-operator/pkg/decide/backup"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/defrag"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
	"github.com/openshift/cluster-etcd-operator/pkg/host/files"
	"github.com/openshift/cluster-etcd-operator/pkg/internal/timeouts"
)

const (
	checkEvery, checkWhileHeld = time.Minute, 15 * time.Second
	// For startupTime after the container has started, a member that does not serve yet, or is empty, is checked more often.
	startupTime, checkDuringStartup = 5 * time.Minute, 5 * time.Second
	// retryAfter is the time after a backup that failed: another may take as much of the disk.
	retryAfter = timeouts.BackupRetry
)

// Keep makes backups until ctx ends, each in a folder of its own, and prunes old ones. Once a day it restores one in a trial. No
// error ends it: a container that ends makes the pod of a healthy member unready.
func Keep(ctx context.Context, c Config, folder string) {
	client := etcdclient.New(etcdclient.Config{TLS: c.TLS})
	defer client.Close()
	// The operator that OpenShift ships today leaves this folder with a mode that lets only privileged containers enter it.
	if err := os.Chmod(folder, 0o700); err != nil {
		fmt.Fprintln(c.Log, err)
	}
	if err := c.moveStatus(ctx, folder); err != nil {
		fmt.Fprintln(c.Log, err)
	}
	wake := make(chan struct{}, 1)
	var uploading sync.WaitGroup
	defer uploading.Wait()
	uploading.Go(func() { (&uploader{Config: c, folder: folder}).run(ctx, wake) })
	if c.Journal {
		uploading.Go(func() { KeepJournal(ctx, c, folder) })
	} else if err := c.removeJournal(ctx, folder); err != nil {
		fmt.Fprintln(c.Log, err)
	}
	var heldSince time.Time
	for began := time.Now(); ctx.Err() == nil; {
		from := c.ask(ctx, client)
		from.heldSince = heldSince
		pause := checkInterval(from, time.Since(began))
		err := c.backUpIfDue(ctx, from, folder)
		if errors.Is(err, errHeld) {
			heldSince, pause, err = cmp.Or(heldSince, c.Now()), checkWhileHeld, nil
		} else if from.Current.Holds() {
			heldSince = time.Time{}
		}
		select {
		case wake <- struct{}{}:
		default:
		}
		if err == nil && heldSince.IsZero() {
			err = c.try(ctx, from, folder)
		}
		if err != nil {
			fmt.Fprintln(c.Log, err)
			// A new etcd has no data to back up until its first write, and another attempt costs nothing.
			if !from.empty {
				pause = retryAfter
			}
		}
		sleep(ctx, pause)
	}
}

// checkInterval keeps a new member from being reported as stopped, and without a backup, long after it has joined.
// Likewise, the backup of a new etcd fails only until its first write.
func checkInterval(from source, running time.Duration) time.Duration {
	if (!from.Current.Holds() || from.empty) && running < startupTime {
		return checkDuringStartup
	}
	return checkEvery
}

var errHeld = errors.New("the backup is waiting for a replacement or a rollout")

// backUpIfDue makes a backup if one is due.
func (c Config) backUpIfDue(ctx context.Context, from source, folder string) error {
	if err := removeRests(folder); err != nil {
		// There may be room all the same.
		fmt.Fprintln(c.Log, err)
	}
	last := readStatus(c.statusFolder(folder))
	if err := c.giveWay(from, folder, last.Trial.Proved, decide.Surplus); err != nil {
		return err
	}
	all, s, err := c.survey(from, folder, last.Trial.Proved)
	if err != nil {
		return err
	}
	// The uploader reports settings that cannot be read.
	settings, _ := c.offsiteSettings()
	s.OffsiteSince = switchedOn(settings)
	// Without room for the journal, more backups would only push out others.
	if last.Journal.Reason != reason.JournalWaitsForRoom {
		_, _, s.Unanchored = coverageOf(folder, all, s.Now)
	}
	if finding := decide.Decide(s); finding.Reason != reason.BackupDue {
		// What the last backup has said stays. What a wait has said is cleared when that is over.
		outcome := say(finding, from.silence)
		if finding.Reason == reason.BackupsCurrent {
			if outcome = cmp.Or(last.History, outcome); outcome.Reason == last.Reason {
				return nil
			}
		}
		return c.updateStatus(ctx, folder, func(s *Status) { s.Outcome = outcome })
	}
	if from.cluster != nil {
		if wait := decide.WaitsForMembers(s, from.cluster(ctx), s.Now.Sub(cmp.Or(from.heldSince, s.Now))); wait.Reason != "" {
			return errors.Join(errHeld, c.updateStatus(ctx, folder, func(s *Status) { s.Outcome = say(wait, nil) }))
		}
	}
	if doubt := decide.Doubt(from.compared(ctx).Member); doubt.Reason != "" {
		// As an error it delays the next comparison, which costs the other voters time.
		return errors.Join(errors.New(doubt.Message()), c.updateStatus(ctx, folder, func(s *Status) { s.Outcome = say(doubt, nil) }))
	}
	made, err := c.take(ctx, from, folder, true)
	if ctx.Err() != nil {
		return nil
	}
	if err != nil {
		failed := reason.Finding{Reason: reason.BackupFailed, Other: err.Error()}
		return errors.Join(err, c.updateStatus(ctx, folder, func(s *Status) { s.Outcome = say(failed, nil) }))
	}
	s.Now, s.Disk.Free = c.Now(), s.Disk.Free-made.bytes()
	s.Backups = append(s.Backups, list([]Backup{made}, "")...)
	gone, tight := s.Prune(made.Manifest.Name)
	err = c.drop(folder, gone)
	var history Outcome
	if short := cmp.Or(tight, decide.History(s, made.bytes())); short.Reason != "" {
		history = say(short, nil)
	}
	return errors.Join(err, c.updateStatus(ctx, folder, func(s *Status) {
		s.Outcome = cmp.Or(history, say(reason.Finding{Reason: reason.BackupsCurrent}, nil))
		s.History, s.Space = history, fillsUp(all, made, from.room)
	}))
}

// removeRests removes what a kill or a power cut has left. It may take the room that the next backup waits for.
func removeRests(folder string) error {
	lock, err := files.Lock(folder)
	if err != nil {
		return err
	}
	defer lock.Close()
	return errors.Join(clean(folder), removeDownload(folder), os.RemoveAll(filepath.Join(folder, trialFolder)))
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

// drop deletes backups, each of which is gone as a whole before its first file is. It deletes none during a restore,
// which may be reading any of them.
func (c Config) drop(folder string, names []string) error {
	if c.isRestoring(folder) {
		return nil
	}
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
	if doubt := decide.Doubt(from.compared(ctx).Member); doubt.Reason != "" {
		return Backup{}, errors.New(say(doubt, from.silence).Message)
	}
	if err := c.checkEncryption(); err != nil {
		return Backup{}, err
	}
	if err := c.leaveRoom(from, folder); err != nil {
		return Backup{}, err
	}
	made, err := c.take(ctx, from, folder, true)
	if err != nil {
		return made, err
	}
	_, s, err := c.survey(from, folder, "")
	if err != nil {
		return made, err
	}
	return made, c.drop(folder, decide.Retain(s.Backups, made.Manifest.Name, most, decide.BytesForSchedule(s, c.isOfHost(folder), bytes)))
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
		if err == nil && len(found) == 1 && found[0].Manifest != nil && found[0].Manifest.Scheduled && found[0].Manifest.Name == entry.Name() &&
			// One that an administrator has compressed is theirs.
			filepath.Ext(strings.TrimSuffix(found[0].Snapshot, encrypted)) == ".db" {
			own = append(own, found[0])
		}
	}
	return own, nil
}

// list is what decisions need to know of backups. proved is the name of the last one that was restored in a trial.
func list(all []Backup, proved string) (own []decide.Backup) {
	for _, b := range all {
		own = append(own, decide.Backup{
			Name: b.Manifest.Name, Time: b.Manifest.Time, Bytes: b.bytes(), Proved: b.Manifest.Name == proved, Release: b.Manifest.OpenShift,
			Cluster: b.Manifest.Cluster, LacksKeys: b.Manifest.lacksKeys(),
		})
	}
	return own
}
