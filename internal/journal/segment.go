package journal

import (
	"bufio"
	"encoding/binary"
	"encoding/json"
	"errors"
	"fmt"
	"hash/crc32"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"time"
)

const (
	// Format is the version of a segment.
	Format = "etcd-journal/v1"
	// Directory, beside the hourly backups, has the segments. Their names end in Suffix.
	Directory, Suffix = "journal", ".journal"

	headBytes = 32
	// maxFrame limits a frame, also after decompression. The largest revision is the deletion of all keys.
	maxFrame = 256 << 20
)

// ErrDamaged means that a segment is not as it was written.
var ErrDamaged = errors.New("the journal is damaged")

var castagnoli = crc32.MakeTable(crc32.Castagnoli)

// Segment is a file of the journal. It has all rows of the revisions from First to Last.
type Segment struct {
	Path string `json:"path"`
	Node string `json:"node"`
	// Cluster is etcd's ID, in hexadecimal. Each restore makes a new one.
	Cluster string `json:"cluster"`
	First   int64  `json:"first"`
	Last    int64  `json:"last"`
	// From and To are the times of its first and last Tick; zero if it has none. Ticks are at most Tolerance apart.
	From time.Time `json:"from,omitzero"`
	To   time.Time `json:"to,omitzero"`
	// Arbiter: it has no archive of static pods.
	Arbiter bool `json:"arbiter,omitempty"`
	// Bytes does not count a frame that is unfinished.
	Bytes int64 `json:"bytes"`
}

// Tick is a linearizable read that ended at Time. Revision has every write that was acknowledged before the read began,
// and none that began after it had ended.
type Tick struct {
	Time     time.Time
	Took     time.Duration
	Revision int64
}

// header is the first line of a segment.
type header struct {
	Format  string `json:"format"`
	Cluster string `json:"cluster"`
	Node    string `json:"node"`
	First   int64  `json:"first"`
	Arbiter bool   `json:"arbiter,omitempty"`
}

func (h header) line() []byte {
	// Strings and numbers always encode.
	text, _ := json.Marshal(h)
	return append(text, '\n')
}

// frame is the head of a frame. Revision is the last one so far, and Time is zero unless the frame ends with a tick.
type frame struct {
	Tick
	// offset is that of the head.
	offset      int64
	length, sum uint32
}

func (f frame) end() int64 { return f.offset + headBytes + int64(f.length) }

func (f frame) head() []byte {
	var micros int64
	if !f.Time.IsZero() {
		micros = f.Time.UnixMicro()
	}
	order := binary.LittleEndian
	b := order.AppendUint32(order.AppendUint32(nil, f.length), f.sum)
	b = order.AppendUint64(order.AppendUint64(b, uint64(f.Revision)), uint64(micros))
	b = order.AppendUint32(b, uint32(f.Took.Microseconds()))
	return order.AppendUint32(b, crc32.Checksum(b, castagnoli))
}

// file is a segment that is open for reading.
type file struct {
	*os.File
	header
	// start is the offset of the first frame.
	start, size int64
}

func open(path string) (f file, err error) {
	if f.File, err = os.Open(path); err != nil {
		return f, err
	}
	info, err := f.Stat()
	if err == nil {
		line, _ := bufio.NewReader(f).ReadSlice('\n')
		f.start, f.size = int64(len(line)), info.Size()
		if json.Unmarshal(line, &f.header) != nil || f.First < 1 {
			err = fmt.Errorf("%w: %s does not begin with a header", ErrDamaged, path)
		} else if f.Format != Format {
			err = fmt.Errorf("%s has the format %.40q, and this version reads %s: use a newer one", path, f.Format, Format)
		}
	}
	if err != nil {
		_ = f.Close()
	}
	return f, err
}

// frameAt reports whether a frame with an intact head begins at an offset, and is all in the file.
func (f file) frameAt(offset int64) (frame, bool) {
	var b [headBytes]byte
	order := binary.LittleEndian
	if _, err := f.ReadAt(b[:], offset); err != nil || order.Uint32(b[28:]) != crc32.Checksum(b[:28], castagnoli) {
		return frame{}, false
	}
	found := frame{offset: offset, length: order.Uint32(b[:]), sum: order.Uint32(b[4:])}
	found.Revision, found.Took = int64(order.Uint64(b[8:])), time.Duration(order.Uint32(b[24:]))*time.Microsecond
	if micros := int64(order.Uint64(b[16:])); micros != 0 {
		found.Time = time.UnixMicro(micros).UTC()
	}
	return found, found.length <= maxFrame && found.end() <= f.size
}

// frames yields the heads up to the first that is not intact.
func (f file) frames(yield func(frame) bool) {
	for next, ok := f.frameAt(f.start); ok && yield(next); {
		next, ok = f.frameAt(next.end())
	}
}

// content returns the compressed content of a frame, in buffer if that is large enough.
func (f file) content(of frame, buffer []byte) ([]byte, error) {
	buffer = append(buffer[:0], make([]byte, of.length)...)
	if _, err := f.ReadAt(buffer, of.offset+headBytes); err != nil && !errors.Is(err, io.EOF) {
		return nil, err
	}
	if crc32.Checksum(buffer, castagnoli) != of.sum {
		return nil, fmt.Errorf("%w: the frame at byte %d has a wrong checksum", ErrDamaged, of.offset)
	}
	return buffer, nil
}

// Describe returns what a segment covers. If it has no whole frame, Last is zero.
func Describe(path string) (Segment, error) {
	f, err := open(path)
	if err != nil {
		return Segment{}, err
	}
	defer f.Close()
	s := Segment{Path: path, Node: f.Node, Cluster: f.Cluster, First: f.First, Arbiter: f.Arbiter}
	// A sealed segment ends with an empty frame that repeats its last tick, so that it need not be read through.
	seal, sealed := f.frameAt(f.size - headBytes)
	var before, last Segment
	var final frame
	for next := range f.frames {
		before, final = last, next
		last = s.with(next)
		if s = last; sealed && !seal.Time.IsZero() && !s.From.IsZero() {
			return s.with(seal), nil
		}
	}
	// Each frame is synced before the next is written, so a power cut can tear only the last.
	if _, err := f.content(final, nil); err != nil {
		return before, nil
	}
	return last, nil
}

// with returns the segment after one more frame.
func (s Segment) with(f frame) Segment {
	if s.Last, s.Bytes = f.Revision, f.end(); !f.Time.IsZero() {
		if s.To = f.Time; s.From.IsZero() {
			s.From = f.Time
		}
	}
	return s
}

// List describes the segments in a directory, which need not exist. The error is about those that are left out.
func List(directory string) (all []Segment, err error) {
	entries, _ := os.ReadDir(directory)
	for _, entry := range entries {
		// macOS adds files that begin with a dot.
		if !strings.HasSuffix(entry.Name(), Suffix) || strings.HasPrefix(entry.Name(), ".") {
			continue
		}
		s, unread := Describe(filepath.Join(directory, entry.Name()))
		if info, _ := entry.Info(); unread != nil && !errors.Is(unread, fs.ErrNotExist) && info != nil && info.Size() > 0 {
			err = errors.Join(err, unread)
		}
		if s.Last > 0 {
			all = append(all, s)
		}
	}
	return all, err
}

// tickAt returns the last tick of a segment that had ended by a time.
func tickAt(s Segment, at time.Time) (last Tick, err error) {
	f, err := open(s.Path)
	if err != nil {
		return Tick{}, err
	}
	defer f.Close()
	for next := range f.frames {
		if next.Time.After(at) {
			return last, nil
		}
		if !next.Time.IsZero() {
			last = next.Tick
		}
	}
	if last.Time.Before(s.To) {
		return Tick{}, SegmentError{s, fmt.Errorf("%w: it cannot be read to its end", ErrDamaged)}
	}
	return last, nil
}
