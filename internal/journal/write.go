package journal

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"hash/crc32"
	"io"
	"os"
	"time"

	"github.com/klauspost/compress/zstd"
	"go.etcd.io/etcd/api/v3/mvccpb"
	"google.golang.org/protobuf/encoding/protowire"
)

// The content of a frame is a protobuf message with these fields, in the order in which they were recorded.
const (
	revisionField protowire.Number = iota + 1
	putField
	deleteField
	leaseField
	markField
	filesField
)

// Lease has the lifetime that a lease was granted, in seconds.
type Lease struct {
	ID  int64 `json:"id"`
	TTL int64 `json:"ttl"`
}

// Mark is the hash that etcd computed when it compacted its history to Revision. Compacted is the compaction before.
type Mark struct {
	Revision  int64  `json:"revision"`
	Compacted int64  `json:"compacted"`
	Hash      uint32 `json:"hash"`
}

// Revision is all that one transaction has changed.
type Revision struct {
	Number int64
	// Rows are encoded as in a frame. Equal revisions have equal bytes.
	Rows []byte
}

// NewRevision encodes the events of one revision as etcd stores them.
func NewRevision(events []*mvccpb.Event) Revision {
	r := Revision{Number: events[0].Kv.ModRevision}
	for _, e := range events {
		field, kv := putField, e.Kv
		if e.Type == mvccpb.DELETE {
			field, kv = deleteField, &mvccpb.KeyValue{Key: kv.Key}
		}
		size := kv.Size()
		r.Rows = protowire.AppendVarint(protowire.AppendTag(r.Rows, field, protowire.BytesType), uint64(size))
		r.Rows = append(r.Rows, make([]byte, size)...)
		// It has no field that can fail.
		_, _ = kv.MarshalToSizedBuffer(r.Rows)
	}
	return r
}

func appendField(to []byte, field protowire.Number, value []byte) []byte {
	return protowire.AppendBytes(protowire.AppendTag(to, field, protowire.BytesType), value)
}

// Writer appends frames to a new segment. After an error it can only be closed.
type Writer struct {
	Segment
	file    *os.File
	encoder *zstd.Encoder
	// pending is the content of the next frame, and added the last revision in it.
	pending, buffer []byte
	added           int64
	last            frame
}

// Create begins a segment with a revision. The file is empty until Flush.
func Create(directory, cluster, node string, now time.Time, first Revision) (*Writer, error) {
	encoder, err := zstd.NewWriter(nil, zstd.WithEncoderConcurrency(1), zstd.WithEncoderLevel(zstd.SpeedFastest),
		zstd.WithWindowSize(1<<20), zstd.WithEncoderCRC(false))
	if err != nil {
		return nil, err
	}
	if err := os.MkdirAll(directory, 0o700); err != nil {
		return nil, err
	}
	file, err := os.CreateTemp(directory, now.UTC().Format("2006-01-02_150405")+"_"+node+"_*"+Suffix)
	if err != nil {
		return nil, err
	}
	w := &Writer{Segment: Segment{Path: file.Name(), Node: node, Cluster: cluster, First: first.Number}, file: file, encoder: encoder}
	w.Add(first)
	return w, nil
}

// Add adds the next revision to the frame.
func (w *Writer) Add(r Revision) {
	w.pending = protowire.AppendVarint(protowire.AppendTag(w.pending, revisionField, protowire.VarintType), uint64(r.Number))
	w.pending, w.added = append(w.pending, r.Rows...), r.Number
}

// AddLease adds a lease that a revision uses.
func (w *Writer) AddLease(l Lease) { w.addJSON(leaseField, l) }

// AddMark adds a hash of revisions that were recorded before.
func (w *Writer) AddMark(m Mark) { w.addJSON(markField, m) }

// AddFiles adds the archive of static pods, as it is in a backup.
func (w *Writer) AddFiles(archive []byte) { w.pending = appendField(w.pending, filesField, archive) }

func (w *Writer) addJSON(field protowire.Number, value any) {
	// Numbers always encode.
	text, _ := json.Marshal(value)
	w.pending = appendField(w.pending, field, text)
}

// Pending returns the size of the frame so far.
func (w *Writer) Pending() int { return len(w.pending) }

// Flush writes and syncs the frame. Unless at is zero, a read that ended then has returned the last revision in it.
func (w *Writer) Flush(at time.Time, took time.Duration) error {
	if len(w.pending) > maxFrame {
		return fmt.Errorf("one revision has more than %d MiB", maxFrame>>20)
	}
	if w.buffer = w.buffer[:0]; w.Bytes == 0 {
		w.buffer = header{Format, w.Cluster, w.Node, w.First, w.Arbiter}.line()
	}
	start := len(w.buffer)
	if w.buffer = append(w.buffer, make([]byte, headBytes)...); len(w.pending) > 0 {
		w.buffer = w.encoder.EncodeAll(w.pending, w.buffer)
	}
	content := w.buffer[start+headBytes:]
	next := frame{Tick{at, took, w.added}, w.Bytes + int64(start), uint32(len(content)), crc32.Checksum(content, castagnoli)}
	copy(w.buffer[start:], next.head())
	w.pending, w.last = w.pending[:0], frame{}
	if _, err := w.file.Write(w.buffer); err != nil {
		return err
	}
	if err := w.file.Sync(); err != nil {
		return err
	}
	w.Segment, w.last = w.with(next), next
	return nil
}

// Close seals the segment, and drops what was not flushed.
func (w *Writer) Close() (err error) {
	if w.Bytes == 0 {
		err = os.Remove(w.Path)
	} else if !w.last.Time.IsZero() {
		_, err = w.file.Write(frame{Tick: w.last.Tick}.head())
	}
	return errors.Join(err, w.file.Close())
}

// Cut returns a segment that has the end of another, from the frame with a revision on.
func Cut(s Segment, revision int64) (piece Segment, content io.ReaderAt, release func(), err error) {
	f, err := open(s.Path)
	if err != nil {
		return Segment{}, nil, nil, err
	}
	start, last := f.start, s.First-1
	piece = Segment{Node: s.Node, Cluster: s.Cluster, First: s.First, Arbiter: s.Arbiter}
	for next := range f.frames {
		if next.end() > s.Bytes {
			break
		}
		if next.Revision > last && last < revision {
			start, piece.First, piece.From = next.offset, last+1, time.Time{}
		}
		piece, last = piece.with(next), next.Revision
	}
	line := header{Format, s.Cluster, s.Node, piece.First, s.Arbiter}.line()
	frames := io.NewSectionReader(f, start, max(piece.Bytes-start, 0))
	piece.Bytes = int64(len(line)) + frames.Size()
	return piece, joined{bytes.NewReader(line), frames}, func() { _ = f.Close() }, nil
}

// Ticks returns a segment with empty frames, which is enough to Choose a time.
func Ticks(path string) ([]byte, error) {
	f, err := open(path)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	content := f.line()
	for next := range f.frames {
		content = append(content, frame{Tick: next.Tick}.head()...)
	}
	return content, nil
}

// joined reads a header and then frames.
type joined struct {
	line   *bytes.Reader
	frames io.ReaderAt
}

func (j joined) ReadAt(p []byte, offset int64) (int, error) {
	n, _ := j.line.ReadAt(p, offset)
	if n == len(p) {
		return n, nil
	}
	more, err := j.frames.ReadAt(p[n:], offset+int64(n)-j.line.Size())
	return n + more, err
}
