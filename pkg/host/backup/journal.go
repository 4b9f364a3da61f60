package backup

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"math"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"time"

	"github.com/openshift/cluster-etcd-operator/internal/journal"
	decide "github.com/openshift/cluster-etcd-operator/pkg/decide/backup"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
	"github.com/openshift/cluster-etcd-operator/pkg/host/files"
	"github.com/openshift/cluster-etcd-operator/pkg/internal/timeouts"
)

// upkeepInterval is the time between two checks of the journal's room, and two reports.
const upkeepInterval = 15 * time.Second

// Journal is what a host reports about its journal. It is zero while that is switched off.
type Journal struct {
	// Recorded is the time of the last tick.
	Recorded time.Time `json:"recorded,omitzero"`
	decide.Coverage
	Outcome
	// Checked is the outcome of the last comparison with a backup.
	Checked Outcome `json:"checked,omitzero"`
	// Offsite is what the bucket has without a gap, and Upload is why this host could not add to it.
	Offsite journal.Span `json:"offsite,omitzero"`
	Upload  Outcome      `json:"upload,omitzero"`
}

// Failures returns what is wrong with the journal.
func (j Journal) Failures() []Outcome {
	if j.Upload.Reason == "" && !j.Offsite.To.IsZero() && j.Recorded.Sub(j.Offsite.To) > 2*decide.JournalLag {
		j.Upload = say(reason.Finding{Reason: reason.JournalNotOffsite, Other: "the bucket has nothing after " + j.Offsite.To.Format(time.RFC3339)}, nil)
	}
	return slices.DeleteFunc([]Outcome{j.Outcome, j.Checked, j.Upload}, func(o Outcome) bool {
		return o.Reason == "" || o.Reason == reason.JournalCurrent
	})
}

// keeper runs the recorder while there is room, and reports on it.
type keeper struct {
	Config
	folder string
	began  time.Time
	// askMember is Config.ask, and voters is their number in its last answer.
	askMember func(context.Context) source
	voters    int
	// newest is the last segment that was seen.
	newest string
	// shrinks: the last check has found less room than the journal takes.
	shrinks bool
	// tight is when room was last made by deleting changes that no backup has.
	tight time.Time

	mu sync.Mutex
	// failure is why the recorder has last stopped.
	failure error
}

// KeepJournal records the member's changes beside the backups in a folder until ctx ends. Keep calls it.
func KeepJournal(ctx context.Context, c Config, folder string) {
	client := etcdclient.New(etcdclient.Config{TLS: c.TLS})
	defer client.Close()
	k := &keeper{Config: c, folder: folder, began: c.Now()}
	k.askMember = func(ctx context.Context) source { return c.ask(ctx, client) }
	r := &recorder{Config: c, directory: filepath.Join(folder, journal.Directory)}
	var running sync.WaitGroup
	defer running.Wait()
	running.Go(func() { (&journalUploader{Config: c, folder: folder}).run(ctx) })
	var stop func()
	for ctx.Err() == nil {
		hasRoom, err := k.upkeep(ctx)
		if err != nil && ctx.Err() == nil {
			c.logger().Error("cannot keep the journal", "error", err)
		}
		if hasRoom && stop == nil {
			stop = k.start(ctx, r)
		} else if !hasRoom && stop != nil {
			stop()
			stop = nil
		}
		sleep(ctx, upkeepInterval)
	}
	if stop != nil {
		stop()
	}
}

func (c Config) removeJournal(ctx context.Context, folder string) error {
	err := os.RemoveAll(filepath.Join(folder, journal.Directory))
	if err != nil || readStatus(c.statusFolder(folder)).Journal == (Journal{}) {
		return err
	}
	return c.updateStatus(ctx, folder, func(s *Status) { s.Journal = Journal{} })
}

func sleep(ctx context.Context, d time.Duration) {
	select {
	case <-time.After(d):
	case <-ctx.Done():
	}
}

// start runs the recorder. It has a client of its own, since a member list closes the connections of one.
func (k *keeper) start(ctx context.Context, r *recorder) (stop func()) {
	ctx, cancel := context.WithCancel(ctx)
	var running sync.WaitGroup
	running.Go(func() {
		client := etcdclient.New(etcdclient.Config{TLS: k.TLS})
		defer client.Close()
		for ctx.Err() == nil {
			err := client.Follow(ctx, k.Endpoint, func(ctx context.Context, member etcdclient.Follower) error {
				return r.record(ctx, member)
			})
			if _, compacted := errors.AsType[etcdclient.Compacted](err); !compacted {
				k.mu.Lock()
				k.failure = err
				k.mu.Unlock()
				sleep(ctx, r.backoff())
			}
		}
	})
	return func() {
		cancel()
		running.Wait()
	}
}

// upkeep deletes segments, and reports. It returns whether the recorder may write.
func (k *keeper) upkeep(ctx context.Context) (bool, error) {
	backups, s, err := k.survey(source{}, k.folder, readStatus(k.statusFolder(k.folder)).Trial.Proved)
	if err != nil {
		return false, err
	}
	var backedUp time.Time
	if n := len(backups) - 1; n >= 0 {
		s.Database, backedUp = backups[n].bytes(), backups[n].Manifest.Time
	}
	// A new backup takes room until an old one is pruned, and a restore only for a while. As with the backups, nothing is
	// deleted for room while the member is in doubt: the journal may have the only copy of the last changes.
	_, used := segmentFiles(k.folder)
	room := decide.JournalRoom(s)
	keep, restoring := room, room < used && k.isRestoring(k.folder)
	member := sync.OnceValue(func() source { return k.askMember(ctx) })
	if room < used && (!k.shrinks || restoring || files.Exists(filepath.Join(k.folder, trialFolder)) || decide.Doubt(member().Member).Reason != "") {
		keep = math.MaxInt64
	}
	k.shrinks = room < used
	// A restore can wait at its prompt for hours, while the cluster goes on writing.
	records := keep > 0 && !restoring
	deleted, err := k.prune(keep, decide.JournalBegins(s), s.Now)
	if deleted.After(backedUp) {
		k.tight = s.Now
	}
	finding := reason.Finding{Reason: reason.JournalCurrent}
	if !records || s.Now.Sub(k.tight).Abs() < 2*decide.Every {
		finding.Reason = reason.JournalWaitsForRoom
	}
	// What one host cannot reach, three may by taking turns.
	if decide.JournalReach(s).Reason != "" {
		k.voters = cmp.Or(member().voters, k.voters)
		s.Members = k.voters
	}
	if short := decide.JournalReach(s); short.Reason != "" && finding.Reason == reason.JournalCurrent {
		finding = short
	} else if short.Reason != "" {
		finding.Remedy = "give /var/lib/etcd-auto-backup a disk of " + short.Other + " GiB"
	}
	recorded, coverage, _ := coverageOf(k.folder, backups, s.Now)
	outcome := say(finding, nil)
	if records && s.Now.Sub(recorded) > decide.JournalLag && s.Now.Sub(k.began) > decide.JournalLag {
		k.mu.Lock()
		outcome = say(reason.Finding{Reason: reason.JournalLate}, k.failure)
		k.mu.Unlock()
	}
	return records, errors.Join(err, k.updateStatus(ctx, k.folder, func(s *Status) {
		if s.Journal.Reason != outcome.Reason {
			k.logger().Info(outcome.Message, "reason", outcome.Reason)
		}
		s.Journal.Recorded, s.Journal.Coverage, s.Journal.Outcome = recorded, coverage, outcome
	}))
}

// segmentFiles returns all files of the journal, from old to new, and their size.
func segmentFiles(folder string) (all []os.FileInfo, bytes int64) {
	entries, _ := os.ReadDir(filepath.Join(folder, journal.Directory))
	for _, entry := range entries {
		if info, err := entry.Info(); err == nil && info.Mode().IsRegular() {
			all, bytes = append(all, info), bytes+info.Size()
		}
	}
	slices.SortStableFunc(all, func(a, b os.FileInfo) int { return a.ModTime().Compare(b.ModTime()) })
	return all, bytes
}

// hourlyBytes returns how fast a journal grows; 0 while it is too short to tell a burst from the rule.
func hourlyBytes(segments []journal.Segment) int64 {
	var bytes int64
	var recorded time.Duration
	for _, s := range segments {
		bytes, recorded = bytes+s.Bytes, recorded+s.To.Sub(s.From)
	}
	if recorded < decide.Every/2 {
		return 0
	}
	return int64(float64(bytes) / recorded.Hours())
}

// prune deletes the oldest files until the rest fits, and returns the time of the last. While the clock is wrong, all seem
// too old, so only two are deleted for their age with each new one.
func (k *keeper) prune(room int64, begins, now time.Time) (deleted time.Time, err error) {
	all, used := segmentFiles(k.folder)
	// The recorder writes to the newest that is not of the future. It seals that in time, or is stopped.
	newest, aged := k.newest, 0
	for _, info := range all {
		if info.ModTime().Before(now.Add(time.Minute)) {
			newest = info.Name()
		}
	}
	if newest != k.newest {
		k.newest, aged = newest, 2
	}
	for i, info := range all {
		// The revision of a backup may be in the segment that ends a moment before it.
		if used <= room && (i >= aged || !info.ModTime().Before(begins.Add(-time.Minute))) {
			break
		}
		if info.Name() != newest || room == 0 {
			err = errors.Join(err, os.Remove(filepath.Join(k.folder, journal.Directory, info.Name())))
			if used > room {
				deleted = info.ModTime()
			}
			used -= info.Size()
		}
	}
	return deleted, err
}

func basesOf(backups []Backup) (all []journal.Base) {
	for _, b := range backups {
		all = append(all, journal.Base{Cluster: b.Manifest.Cluster, Revision: b.Manifest.Revision, Time: b.Manifest.Time})
	}
	return all
}

// coverageOf returns the last tick of a journal and what it can restore. unanchored means that it waits for a backup.
func coverageOf(folder string, backups []Backup, now time.Time) (recorded time.Time, c decide.Coverage, unanchored bool) {
	segments, _ := journal.List(filepath.Join(folder, journal.Directory))
	// After the clock went back, ticks of the future would hide that the recorder has stopped.
	stretches := slices.DeleteFunc(journal.Stretches(segments), func(s journal.Stretch) bool { return s.From.After(now) })
	if len(stretches) == 0 {
		return time.Time{}, c, false
	}
	last := stretches[len(stretches)-1]
	for _, s := range last.Segments {
		if s.To.After(recorded) && !s.To.After(now.Add(time.Second)) {
			recorded = s.To
		}
	}
	since, anchored := last.Anchor(basesOf(backups))
	if c.Since = since; !anchored {
		c.Since = now.UTC().Truncate(time.Second)
	}
	// A restore is no gap.
	if n := len(stretches) - 2; n >= 0 && stretches[n].Segments[0].Cluster == last.Segments[0].Cluster && now.Sub(c.Since) < decide.GapReported {
		c.Gap = stretches[n].To
	}
	return recorded, c, !anchored && now.Sub(recorded) < decide.JournalLag
}

// checkJournal replays the journal from the backup before one, and compares the result with that one. It returns the
// zero Outcome if no journal leads there.
func (c Config) checkJournal(ctx context.Context, folder string, all []Backup, b Backup) Outcome {
	segments, _ := journal.List(filepath.Join(folder, journal.Directory))
	for _, stretch := range journal.Stretches(segments) {
		for _, earlier := range slices.Backward(all) {
			from, to := earlier.Manifest, b.Manifest
			if from.Revision >= to.Revision || !stretch.Has(from.Cluster, from.Revision) || !stretch.Has(to.Cluster, to.Revision) {
				continue
			}
			replayed, err := earlier.digest(ctx, stretch.Chain(from.Revision, to.Revision, to.Time.Add(journal.ProofDelay)), to.Revision)
			if err == nil {
				var stored [32]byte
				if stored, err = b.digest(ctx, nil, to.Revision); err == nil && stored != replayed {
					err = errors.New("their keys or values differ")
				}
			}
			switch {
			case ctx.Err() != nil, errors.Is(err, os.ErrNotExist):
				// A segment was pruned meanwhile.
				return Outcome{}
			case err != nil:
				return say(reason.Finding{Reason: reason.JournalDiffers, Subject: from.Name, Other: to.Name}, err)
			}
			c.logger().Info("the journal leads from one backup to the next", "from", from.Name, "to", to.Name)
			return say(reason.Finding{Reason: reason.JournalCurrent}, nil)
		}
	}
	return Outcome{}
}

func (b Backup) digest(ctx context.Context, chain []journal.Segment, revision int64) ([32]byte, error) {
	replay, err := journal.Prepare(ctx, filepath.Join(b.Folder, b.Snapshot), b.Manifest.Revision, chain, revision, io.Discard)
	if err != nil {
		return [32]byte{}, err
	}
	return replay.Digest(ctx)
}

// metrics has no series while the journal is switched off.
func (j Journal) metrics() (text string) {
	const head = "# HELP openshift_etcd_journal_%[1]s %[2]s.\n# TYPE openshift_etcd_journal_%[1]s gauge\n"
	for _, m := range []struct {
		name, help string
		at         time.Time
	}{
		{"timestamp_seconds", "Time up to which this host has recorded etcd's changes", j.Recorded},
		{"since_timestamp_seconds", "Time from which this host's journal can restore without a gap", j.Since},
		{"gap_timestamp_seconds", "Start of a gap in this host's journal, until " + timeouts.Text(decide.GapReported) + " after its end", j.Gap},
	} {
		if !m.at.IsZero() {
			text += fmt.Sprintf(head+"openshift_etcd_journal_%[1]s %[3]d\n", m.name, m.help, m.at.Unix())
		}
	}
	if !j.Since.IsZero() {
		text += fmt.Sprintf(head+"openshift_etcd_journal_%[1]s %[3]d\n", "reach_seconds",
			"How far back this host's journal can restore without a gap", max(j.Recorded.Sub(j.Since), 0)/time.Second)
	}
	for i, failure := range j.Failures() {
		if i == 0 {
			text += fmt.Sprintf(head, "failed", "1 for each reason why this host's journal is late or wrong")
		}
		text += fmt.Sprintf("openshift_etcd_journal_failed{reason=%q} 1\n", failure.Reason)
	}
	return text
}
