package journal

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"hash/crc32"
	"path/filepath"
	"slices"
	"sync"
	"time"

	"github.com/klauspost/compress/zstd"
	"google.golang.org/protobuf/encoding/protowire"

	"github.com/openshift/cluster-etcd-operator/internal/database"
	"github.com/openshift/cluster-etcd-operator/internal/progress"
)

// ErrDiffers means that the journal contradicts a backup, itself or etcd's hash.
var ErrDiffers = errors.New("the journal does not match")

// errEnough ends a walk.
var errEnough = errors.New("enough was read")

// Row is an entry of etcd's bucket "key". Its slices are valid until the visitor returns.
type Row struct {
	Key, Value []byte
	Revision   int64
	Deleted    bool
	// Tick is the first one that has the row, and Since the time of the one before. Each is zero if there is none.
	Tick  Tick
	Since time.Time
}

// SegmentError is what is wrong with a segment.
type SegmentError struct {
	Segment
	Err error
}

func (e SegmentError) Error() string {
	return fmt.Sprintf("read %s of node %s: %v", filepath.Base(e.Path), e.Node, e.Err)
}

func (e SegmentError) Unwrap() error { return e.Err }

// Visitor gets what a walk finds. Only Row is needed.
type Visitor struct {
	Row   func(Row) error
	Lease func(Lease)
	Mark  func(Mark) error
	// Files gets an archive of static pods, which is valid until it returns.
	Files func([]byte)
}

// Walk visits the rows of a snapshot that was checked, and then each later revision of a Chain once.
func Walk(ctx context.Context, snapshot string, chain []Segment, v Visitor) error {
	from, err := WalkSnapshot(ctx, snapshot, v)
	if err == nil {
		_, err = WalkOn(ctx, from, chain, 0, v)
	}
	return err
}

// Position is where a walk has ended, so that another host can go on and see that it has the same history.
type Position struct {
	Revision int64 `json:"revision"`
	// Sum is the CRC-32C of that revision's rows, and Source names the file that has them.
	Sum    uint32 `json:"sum"`
	Source string `json:"source"`
}

// WalkSnapshot is the first half of Walk.
func WalkSnapshot(ctx context.Context, snapshot string, v Visitor) (Position, error) {
	var last Revision
	var failed error
	err := database.WalkChanges(ctx, snapshot, func(_ string, key, value []byte) error {
		c, err := database.ParseChange(key, nil)
		if err != nil {
			return err
		}
		if c.Revision != last.Number {
			last = Revision{c.Revision, last.Rows[:0]}
		}
		field := putField
		if c.Deleted {
			field = deleteField
		}
		last.Rows = appendField(last.Rows, field, value)
		failed = v.Row(Row{Key: key, Value: value, Revision: c.Revision, Deleted: c.Deleted})
		return failed
	})
	if err != nil {
		return Position{}, cmp.Or(ctx.Err(), failed, err)
	}
	return Position{last.Number, crc32.Checksum(last.Rows, castagnoli), "the backup"}, nil
}

// WalkOn is the second half of Walk. Unless last is 0, it stops after that revision, and ignores damage beyond that.
func WalkOn(ctx context.Context, from Position, chain []Segment, last int64, v Visitor) (Position, error) {
	w := walker{Visitor: v, base: from.Revision, last: last, sums: []uint32{from.Sum}, source: from.Source}
	err := w.walk(ctx, chain)
	if last > 0 && w.done() == last && (errors.Is(err, errEnough) || errors.Is(err, ErrDamaged)) {
		err = nil
	}
	return Position{w.done(), w.sums[len(w.sums)-1], w.source}, err
}

func (w *walker) walk(ctx context.Context, chain []Segment) error {
	for i, s := range chain {
		if s.First > w.done() {
			return fmt.Errorf("the journal has a gap between revisions %d and %d", w.done(), s.First)
		}
		if w.next = (Tick{}); i+1 < len(chain) {
			w.next.Time = chain[i+1].From
		}
		if err := read(ctx, s, w.revision, w.Visitor); errors.Is(err, ErrDamaged) || errors.Is(err, ErrDiffers) {
			return SegmentError{s, err}
		} else if err != nil {
			return err
		}
		w.source, w.ended = fmt.Sprintf("%s of node %s", filepath.Base(s.Path), s.Node), cmp.Or(s.To, w.ended)
	}
	return nil
}

type walker struct {
	Visitor
	// sums has a checksum of each revision from base on, and source names where the last is from.
	base, last int64
	sums       []uint32
	source     string
	key        []byte
	// ended is the last tick of the segments before this one, and next the first of the one after.
	ended time.Time
	next  Tick
}

func (w *walker) done() int64 { return w.base + int64(len(w.sums)) - 1 }

func (w *walker) revision(r Revision, since time.Time, tick Tick) error {
	if r.Number < w.base {
		return nil
	}
	if w.last > 0 && r.Number > w.last {
		return errEnough
	}
	sum := crc32.Checksum(r.Rows, castagnoli)
	if r.Number <= w.done() {
		if sum != w.sums[r.Number-w.base] {
			return fmt.Errorf("%w %s at revision %d, so they are of different histories", ErrDiffers, w.source, r.Number)
		}
		return nil
	}
	w.sums = append(w.sums, sum)
	// read has checked the encoding.
	for rest, position := r.Rows, int64(0); len(rest) > 0; position++ {
		field, _, tag := protowire.ConsumeTag(rest)
		value, length := protowire.ConsumeBytes(rest[tag:])
		w.key, rest = database.AppendRevision(w.key[:0], r.Number, position, field == deleteField), rest[tag+length:]
		if err := w.Row(Row{w.key, value, r.Number, field == deleteField, cmp.Or(tick, w.next), cmp.Or(since, w.ended)}); err != nil {
			return err
		}
	}
	return nil
}

// LastRevision returns the last revision of a segment.
func LastRevision(ctx context.Context, s Segment) (last Revision, err error) {
	err = read(ctx, s, func(r Revision, _ time.Time, _ Tick) error {
		last = Revision{r.Number, append(last.Rows[:0], r.Rows...)}
		return nil
	}, Visitor{})
	return last, err
}

// ahead is how many frames are decompressed beside the one that is visited. That is most of a replay's time.
const ahead = 2

// unpacking is a frame on its way. Its fields are valid after Wait.
type unpacking struct {
	sync.WaitGroup
	packed, content []byte
	err             error
}

func (u *unpacking) start(f file, next frame, decoder *zstd.Decoder) {
	u.Go(func() {
		if u.packed, u.err = f.content(next, u.packed); u.err != nil {
			return
		}
		if u.content, u.err = decoder.DecodeAll(u.packed, u.content[:0]); u.err != nil {
			u.err = fmt.Errorf("%w: %w", ErrDamaged, u.err)
		}
	})
}

// read visits all revisions of a segment, from First to Last, and gives v what else is in it.
func read(ctx context.Context, s Segment, visit func(Revision, time.Time, Tick) error, v Visitor) error {
	f, err := open(s.Path)
	if err != nil {
		return err
	}
	defer f.Close()
	decoder, err := zstd.NewReader(nil, zstd.WithDecoderConcurrency(ahead), zstd.WithDecoderMaxMemory(maxFrame))
	if err != nil {
		return err
	}
	defer decoder.Close()
	// The file may have grown since it was described.
	frames := slices.DeleteFunc(slices.Collect(f.frames), func(next frame) bool { return next.end() > s.Bytes })
	var ring [ahead + 1]unpacking
	unpack := func(i int) {
		if i < len(frames) {
			ring[i%len(ring)].start(f, frames[i], decoder)
		}
	}
	for i := range ring {
		defer ring[i].Wait()
	}
	for i := range ahead {
		unpack(i)
	}
	var since time.Time
	last := s.First - 1
	for i, next := range frames {
		var tick Tick
		if later := slices.IndexFunc(frames[i:], func(f frame) bool { return !f.Time.IsZero() }); later >= 0 {
			tick = frames[i+later].Tick
		}
		unpack(i + ahead)
		u := &ring[i%len(ring)]
		if u.Wait(); cmp.Or(ctx.Err(), u.err) != nil {
			return cmp.Or(ctx.Err(), u.err)
		}
		progress.PulseOf(ctx).Beat()
		err = parse(u.content, func(r Revision) error {
			if last++; r.Number != last || len(r.Rows) == 0 {
				return fmt.Errorf("%w: it lacks revision %d", ErrDamaged, last)
			}
			return visit(r, since, tick)
		}, v)
		if err != nil {
			return err
		}
		if since = cmp.Or(next.Time, since); last != next.Revision {
			return fmt.Errorf("%w: a frame ends with revision %d instead of %d", ErrDamaged, last, next.Revision)
		}
	}
	if last != s.Last {
		return fmt.Errorf("%w: it can be read only up to revision %d of %d", ErrDamaged, last, s.Last)
	}
	return nil
}

// parse decodes the content of a frame. It skips fields that it does not know.
func parse(content []byte, visit func(Revision) error, v Visitor) (err error) {
	malformed := fmt.Errorf("%w: a frame is malformed", ErrDamaged)
	for len(content) > 0 && err == nil {
		field, kind, length := protowire.ConsumeField(content)
		if length < 0 || field == putField || field == deleteField || (field == revisionField) != (kind == protowire.VarintType) && field <= filesField {
			return malformed
		}
		_, _, tag := protowire.ConsumeTag(content)
		encoded := content[tag:length]
		value, _ := protowire.ConsumeBytes(encoded)
		switch content = content[length:]; {
		case field == revisionField:
			number, _ := protowire.ConsumeVarint(encoded)
			rows := rowsAt(content)
			err, content = visit(Revision{int64(number), rows}), content[len(rows):]
		case field == leaseField && v.Lease != nil:
			var l Lease
			if json.Unmarshal(value, &l) != nil {
				return malformed
			}
			v.Lease(l)
		case field == markField && v.Mark != nil:
			var m Mark
			if json.Unmarshal(value, &m) != nil {
				return malformed
			}
			err = v.Mark(m)
		case field == filesField && v.Files != nil:
			v.Files(value)
		}
	}
	return err
}

// rowsAt returns the rows that some content begins with.
func rowsAt(content []byte) []byte {
	for end := 0; ; {
		field, kind, length := protowire.ConsumeField(content[end:])
		if length < 0 || kind != protowire.BytesType || field != putField && field != deleteField {
			return content[:end]
		}
		end += length
	}
}
