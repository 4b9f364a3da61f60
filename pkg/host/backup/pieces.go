package backup

import (
	"context"
	"hash/crc32"
	"maps"
	"path/filepath"
	"slices"
	"time"

	"github.com/openshift/cluster-etcd-operator/internal/journal"
	"github.com/openshift/cluster-etcd-operator/internal/offsite"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
)

// stepIn is how long the other hosts at least leave a slot to the one that has uploaded last. They wait up to three times that.
const stepIn = 5 * time.Second

// journalUploader copies the journal off site (rule R16.8). It has a goroutine of its own, so that no store can hold up the recorder.
type journalUploader struct {
	Config
	folder string
	// last is the newest piece that is known of a cluster with some settings. No other is in the slots before searched.
	cluster  string
	settings offsite.Settings
	last     offsite.Piece
	searched time.Time
	// yielded is the slot of the last piece that this host could not continue.
	yielded time.Time
	// outvoted is when the status last said that the member differs from the majority.
	outvoted time.Time
}

// isOutvoted holds until the next backup succeeds. An attempt that only waits replaces the Reason too.
func (u *journalUploader) isOutvoted() bool {
	s := readStatus(u.statusFolder(u.folder))
	if s.Reason == reason.BackupOfOutvotedMember {
		u.outvoted = u.Now()
	} else if s.Newest != nil && s.Newest.Time.After(u.outvoted) {
		u.outvoted = time.Time{}
	}
	return !u.outvoted.IsZero()
}

func (u *journalUploader) run(ctx context.Context) {
	for ctx.Err() == nil {
		slot := u.Now().Truncate(offsite.Slot).Add(offsite.Slot)
		turn := slot
		if u.last.End().Node != u.Node {
			turn = slot.Add(stepIn + time.Duration(crc32.ChecksumIEEE([]byte(u.Node)))*time.Millisecond%(2*stepIn))
		}
		if sleep(ctx, turn.Sub(u.Now())); ctx.Err() != nil {
			return
		}
		span, failure := u.upload(ctx, slot)
		var outcome Outcome
		if failure != nil && ctx.Err() == nil {
			outcome = say(reason.Finding{Reason: reason.JournalNotOffsite, Other: failure.Error()}, nil)
		}
		if before := readStatus(u.statusFolder(u.folder)).Journal; before.Upload == outcome && before.Offsite == span {
			continue
		}
		err := u.updateStatus(ctx, u.folder, func(s *Status) {
			if outcome.Reason != s.Journal.Upload.Reason && failure != nil {
				u.logger().Warn(outcome.Message, "reason", outcome.Reason)
			}
			s.Journal.Offsite, s.Journal.Upload = span, outcome
		})
		if err != nil && ctx.Err() == nil {
			u.logger().Error("cannot report on the off-site journal", "error", err)
		}
	}
}

// pieceTimeout bounds the upload of a piece, whose size does not grow with the database.
const pieceTimeout = 50 * time.Minute

// upload fills a slot unless another host has, and returns what the bucket has without a gap.
func (u *journalUploader) upload(ctx context.Context, slot time.Time) (span journal.Span, err error) {
	// Settings that cannot be read or were rolled back are reported with the copies.
	settings, _ := u.offsiteSettings()
	segments, _ := journal.List(filepath.Join(u.folder, journal.Directory))
	stretches := journal.Stretches(segments)
	if settings == nil || settings[offsite.RolledBack] != "" || u.isArbiter() || len(stretches) == 0 {
		return span, nil
	}
	// With this member's hashes in the bucket, no replay onto another host's copy would pass. The others step in.
	if u.isOutvoted() {
		return span, nil
	}
	store, err := offsite.Open(settings)
	if err != nil {
		return span, err
	}
	defer store.Close()
	store.IdleTimeout = offsite.Slot
	ctx, cancel := context.WithTimeout(ctx, pieceTimeout)
	defer cancel()
	begins := slot.Add(-offsite.Backlog)
	if since := switchedOn(settings).Add(-offsite.Slot); since.After(begins) {
		begins = since
	}
	if cluster := stretches[len(stretches)-1].Segments[0].Cluster; cluster != u.cluster || !maps.Equal(settings, u.settings) ||
		u.searched.After(slot) || u.last.Slot.Before(begins) && !u.last.Slot.IsZero() {
		u.cluster, u.settings, u.last, u.searched = cluster, settings, offsite.Piece{}, time.Time{}
	}
	defer func() {
		if !u.last.Slot.IsZero() {
			span = journal.Span{From: u.last.Since, To: u.last.End().To, Location: store.URL()}
		}
	}()
	found, err := store.LastPiece(ctx, u.cluster, slot, slices.MaxFunc([]time.Time{begins, u.searched}, time.Time.Compare))
	if err != nil {
		return span, err
	}
	if u.searched = slot; !found.Slot.IsZero() {
		u.last = found
	}
	segments = u.last.Beyond(slices.DeleteFunc(segments, func(s journal.Segment) bool {
		return s.Cluster != u.cluster || !s.To.IsZero() && s.To.Before(begins)
	}))
	if segments = u.next(segments, slot); len(segments) == 0 {
		return span, nil
	}
	made, err := store.UploadPiece(ctx, slot, u.last, segments)
	if err == nil {
		u.last = made
	}
	return span, err
}

// next returns those of the segments beyond the last piece that go into a slot.
func (u *journalUploader) next(segments []journal.Segment, slot time.Time) []journal.Segment {
	if u.last.Slot.Equal(slot) || len(segments) == 0 {
		return nil
	}
	// Before a host leaves a gap, the others get a slot to avoid it.
	if segments = journal.Stretches(segments)[0].Segments; segments[0].First > u.last.End().Last && !u.yielded.Equal(u.last.Slot) {
		u.yielded = u.last.Slot
		return nil
	}
	return segments
}
