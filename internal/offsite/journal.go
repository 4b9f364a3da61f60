package offsite

import (
	"cmp"
	"context"
	"crypto/rand"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"io"
	"path"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/openshift/cluster-etcd-operator/internal/journal"
)

const (
	// Slot is the time between two pieces of the journal.
	Slot = 30 * time.Second
	// Backlog is how far back the journal is uploaded after an outage. So a reader need not search further for the next piece.
	Backlog = 2 * time.Hour

	maxSegments = 100
)

var journalDirectory = regexp.MustCompile(`(^|/)journal/[0-9a-f]{1,16}/$`)

// Piece is what the receipt of a slot says.
type Piece struct {
	Slot time.Time
	// Segments are the files in the object. Their paths are its URL, followed by their names.
	Segments []journal.Segment
	// Since is the time from which the pieces up to this one have no gap, and the same recipients.
	Since      time.Time
	recipients string
}

// End returns the last revision and time of a piece; zeros for the zero Piece.
func (p Piece) End() (end journal.Segment) {
	for _, s := range p.Segments {
		if s.Last > end.Last || s.Last == end.Last && s.To.After(end.To) {
			end = s
		}
	}
	return end
}

// slotKey is predictable, as the keys of other receipts are.
func (s *Store) slotKey(cluster string, slot time.Time) string {
	return path.Join(s.directory, journal.Directory, cluster, slot.UTC().Format(timeLayout)+".json")
}

// piece returns the zero Piece if a slot has no genuine receipt.
func (s *Store) piece(ctx context.Context, cluster string, slot time.Time, version string) (Piece, error) {
	keys, err := s.signingKeys()
	if err != nil {
		return Piece{}, err
	}
	key := s.slotKey(cluster, slot)
	object, err := s.download(ctx, key, version)
	if isMissing(err) {
		s.passOver(journalPieces, key, err)
		return Piece{}, nil
	} else if err != nil {
		return Piece{}, fmt.Errorf("read from %s: %w", s.URL(), err)
	}
	said, err := readStatement(object, slotFormat, keys)
	if _ = object.Close(); object.err != nil || err != nil || said.Cluster != cluster ||
		!strings.HasPrefix(said.Object, slot.UTC().Format(timeLayout)) {
		s.passOver(journalPieces, key, cmp.Or(err, errMisplaced))
		return Piece{}, object.err
	}
	for i, segment := range said.Segments {
		said.Segments[i].Path = s.url(path.Join(path.Dir(key), said.Object, segment.Path))
	}
	return Piece{slot, said.Segments, said.Since, said.Recipients}, nil
}

// LastPiece returns the newest piece of the slots from one back to another; the zero Piece if they have none.
func (s *Store) LastPiece(ctx context.Context, cluster string, from, back time.Time) (last Piece, err error) {
	for slot := from; !slot.Before(back) && last.Slot.IsZero() && err == nil; slot = slot.Add(-Slot) {
		last, err = s.piece(ctx, cluster, slot, "")
	}
	return last, s.settings.redact(err)
}

// UploadPiece uploads what some segments of one cluster have beyond the piece before, reads it back and writes the
// receipt of a slot. It returns the piece that the slot has afterwards, which may be another host's.
func (s *Store) UploadPiece(ctx context.Context, slot time.Time, before Piece, segments []journal.Segment) (_ Piece, err error) {
	defer func() { err = s.settings.redact(err) }()
	recipients, err := s.settings.recipients()
	if err != nil {
		return Piece{}, err
	}
	keys, err := s.settings.signingKeys()
	if err != nil {
		return Piece{}, err
	}
	// Each attempt has a name of its own, as a copy has.
	name := fmt.Sprintf("%s_%s", slot.UTC().Format(timeLayout), strings.ToLower(rand.Text()[:6]))
	said := statement{Format: slotFormat, Object: name + suffix, Cluster: segments[0].Cluster, Since: before.Since, Recipients: s.settings.recipientsHash()}
	content, last := statement{Format: pieceFormat, Object: said.Object}, before.End().Last
	for i, whole := range segments[:min(len(segments), maxSegments)] {
		cut, from, release, err := journal.Cut(whole, before.End().Last)
		if err != nil {
			return Piece{}, err
		}
		defer release()
		sum := sha256.New()
		if _, err := io.Copy(sum, io.NewSectionReader(from, 0, cut.Bytes)); err != nil {
			return Piece{}, err
		}
		if cut.First > last || i == 0 && said.Recipients != before.recipients {
			said.Since = cmp.Or(cut.From, slot)
		}
		cut.Path, last = fmt.Sprintf("%s_%d%s", name, i, journal.Suffix), max(last, cut.Last)
		said.Segments = append(said.Segments, cut)
		content.Files = append(content.Files, File{cut.Path, cut.Bytes, hex.EncodeToString(sum.Sum(nil)), from})
	}
	key := s.slotKey(said.Cluster, slot)
	said.Bytes, err = s.put(ctx, path.Join(path.Dir(key), said.Object), func(to io.Writer) error { return pack(to, content, keys[0], recipients) })
	if err != nil {
		return Piece{}, err
	}
	if _, err := s.create(ctx, key, said.sign(keys[0])); err != nil {
		return Piece{}, fmt.Errorf("write %s: %w", s.url(key), err)
	}
	made, err := s.piece(ctx, said.Cluster, slot, "")
	if err == nil && made.Slot.IsZero() {
		err = fmt.Errorf("read back %s: %w", s.url(key), errAltered)
	}
	return made, err
}

// Beyond returns those of some segments that have later revisions or times than a piece, from old to new.
func (p Piece) Beyond(segments []journal.Segment) []journal.Segment {
	end := p.End()
	segments = slices.DeleteFunc(slices.Clone(segments), func(s journal.Segment) bool {
		return s.Last < end.Last || s.Last == end.Last && !s.To.After(end.To)
	})
	slices.SortStableFunc(segments, func(a, b journal.Segment) int { return cmp.Compare(a.First, b.First) })
	return segments
}
