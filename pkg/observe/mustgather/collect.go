package mustgather

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"path"
	"slices"
	"strings"
	"time"

	"github.com/openshift/cluster-etcd-operator/internal/progress"
	"github.com/openshift/cluster-etcd-operator/internal/unpack"
	"github.com/openshift/cluster-etcd-operator/pkg/diagnosis"
	"github.com/openshift/cluster-etcd-operator/pkg/observe/etcdlog"
)

// The limits of what is read, besides those of package unpack. docs/explain.md states them.
const (
	maxFileBytes = 512 << 20
	// maxObjectBytes bounds what is kept in memory of all files together.
	maxObjectBytes = 1 << 30
	maxLogBytes    = 4 << 30
	// maxMembers bounds the members whose logs are read. The summary of each can take 3 MiB.
	maxMembers = 32
)

// file is one that is needed, with its text or why it could not be read. The text of a log is not kept.
type file struct {
	location
	text []byte
	err  error
}

// candidate is one directory that has files of a gather.
type candidate struct {
	// archive holds base; it is "." if there is none below what was given.
	base, archive string
	layout        layout
	files         []file
	// logs are by the name of the member.
	logs      map[string]*memberLogs
	latencies []diagnosis.Latency
	remarks   []diagnosis.Remark
	// hosts are by the directory of their sosreport.
	hosts map[string]diagnosis.Host
}

type memberLogs struct {
	etcdlog.Member
	directory string
	// loose says that it was recognized by its content, and not by its place.
	loose bool
}

// collector takes the files of all gathers that a walk comes across.
type collector struct {
	candidates []*candidate
	// root is the name of the directory that is walked, if that is itself a part of a gather.
	root string
	// times are those of the timestamp files, by directory.
	times map[string][]time.Time
	// skipped are the archives beside a gather, damaged those that could not be read to the end.
	skipped []string
	damaged map[string]error
	// versions has the size and time of each file, which a tar archive can hold twice.
	versions    map[string][2]int64
	buffer      bytes.Buffer
	objectBytes int
	// logBytes is for the progress line.
	logBytes progress.Counter
}

func newCollector() *collector {
	return &collector{times: map[string][]time.Time{}, damaged: map[string]error{}, versions: map[string][2]int64{}}
}

func (c *collector) candidate(at location, archive string) *candidate {
	for _, g := range slices.Backward(c.candidates) {
		if g.base == at.base && g.layout == at.layout {
			return g
		}
	}
	g := &candidate{base: at.base, archive: archive, layout: at.layout, logs: map[string]*memberLogs{}, hosts: map[string]diagnosis.Host{}}
	c.candidates = append(c.candidates, g)
	return g
}

// rooted puts root before a path that needs it. A directory of that name may also hold whole gathers, or loose files.
func (c *collector) rooted(name string) string {
	if c.root == "" {
		return name
	}
	if _, _, inside := splitBase(name); inside || c.root == "etcd_info" && partOf(places, c.root+"/"+name) == "" {
		return name
	}
	return path.Join(c.root, name)
}

// Enter implements unpack.Visitor.
func (c *collector) Enter(directory string) bool {
	_, below, inside := splitBase(c.rooted(directory))
	return !inside || len(partsIn(below)) > 0 || strings.HasPrefix(below, "etcd_info/") || otherLogs.isAtOrBelow(below)
}

// Unlisted implements unpack.Visitor. A directory outside a gather, such as lost+found, is of no interest.
func (c *collector) Unlisted(directory string, err error) {
	base, below, inside := splitBase(c.rooted(directory))
	if !inside {
		return
	}
	for _, part := range partsIn(below) {
		at := location{base: base, name: below, part: part}
		g := c.candidate(at, ".")
		g.files = append(g.files, file{location: at, err: err})
	}
}

// Take implements unpack.Visitor.
func (c *collector) Take(from *unpack.File) (bool, error) {
	if path.Base(from.Name) == "timestamp" {
		text, _ := c.read(from, 1<<20) // Without it, the time is unknown.
		c.times[path.Dir(from.Name)] = timesIn(string(text))
		return true, nil
	}
	f := file{location: locate(c.rooted(from.Name))}
	if f.part == "" {
		// No archive is looked for among the objects of a gather.
		return f.base != "", nil
	}
	version := [2]int64{from.Size, from.Modified.Unix()}
	if before, again := c.versions[from.Name]; again && from.Size > 0 && before != version {
		return true, fmt.Errorf("%w, with two versions of %s: unpack the one that you mean", errSeveral, from.Name)
	} else if again {
		return true, nil
	}
	c.versions[from.Name] = version
	g := c.candidate(f.location, from.Archive)
	if g.isFull(f.location) {
		f.part = notRead
	}
	switch f.part {
	case notRead:
	case logs, metrics, controllerLogs:
		f.err = c.stream(g, f.location, from)
	default:
		if f.text, f.err = c.read(from, maxFileBytes); f.err == nil {
			f.text, f.err = needed(f.location, f.text)
		}
		c.objectBytes += len(f.text)
	}
	g.files = append(g.files, f)
	switch {
	case c.objectBytes > maxObjectBytes:
		return true, fmt.Errorf("its objects have more than %d GiB: %w", maxObjectBytes>>30, unpack.ErrLimit)
	case len(c.candidates) > 1000:
		return true, fmt.Errorf("%w: choose one", errSeveral)
	case errors.Is(f.err, unpack.ErrLimit):
		return true, f.err
	}
	return true, nil
}

// Other implements unpack.Visitor. It looks into an archive unless a gather lies beside it: that is mostly the same one,
// unpacked.
func (c *collector) Other(from *unpack.File) error {
	beside := false
	for _, g := range c.candidates {
		if g.shadows(from.Name) {
			if g.owns(from.Name) {
				return nil
			}
			beside = true
		}
		if g.layout == prow && g.owns(from.Name) && strings.Contains(from.Name, "prometheus") {
			return nil
		}
	}
	archive, err := from.Open()
	if err != nil {
		return nil
	}
	defer func() { _ = archive.Close() }()
	if archive.Format() == "" {
		if beside {
			return nil
		}
		return c.looseFile(from.Name, archive, false)
	}
	if beside {
		c.skipped = append(c.skipped, from.Name)
		return nil
	}
	return c.note(from.Name, archive.Walk())
}

// note records the damage of an archive. It returns an error after which nothing is to be read.
func (c *collector) note(archive string, err error) error {
	if err == nil || errors.Is(err, unpack.ErrLimit) || errors.Is(err, errSeveral) {
		return err
	}
	c.damaged[archive] = err
	return nil
}

// read returns the text of a file, with Unix line ends. It is valid until the next call.
func (c *collector) read(from *unpack.File, limit int64) ([]byte, error) {
	in, err := from.Text(limit)
	if err != nil {
		return nil, err
	}
	defer func() { _ = in.Close() }()
	if size := int(from.Size) + bytes.MinRead; c.buffer.Cap() < size {
		// Growing step by step would take three times the size.
		c.buffer = *bytes.NewBuffer(make([]byte, size))
	}
	c.buffer.Reset()
	if _, err = c.buffer.ReadFrom(in); err != nil {
		return nil, err
	}
	text := c.buffer.Bytes()[:0]
	for part := range bytes.SplitAfterSeq(c.buffer.Bytes(), []byte("\r\n")) {
		if line, is := bytes.CutSuffix(part, []byte("\r\n")); is {
			part = append(line, '\n')
		}
		text = append(text, part...)
	}
	return text, nil
}

// stream reads a file of which only a summary is kept.
func (c *collector) stream(g *candidate, at location, from *unpack.File) error {
	in, err := from.Text(maxLogBytes)
	if err != nil {
		return err
	}
	defer func() { _ = in.Close() }()
	if at.part == metrics {
		g.latencies, err = latenciesIn(in, at.name)
		return err
	}
	return g.readLog(at, io.TeeReader(in, &c.logBytes))
}

// isFull reports whether a log is that of one member too many.
func (g *candidate) isFull(at location) bool {
	return at.part == logs && len(g.logs) >= maxMembers && g.logs[at.member] == nil
}

func (g *candidate) readLog(at location, in io.Reader) error {
	if at.part == controllerLogs {
		return g.readRemarks(at.name, in)
	}
	if g.logs[at.member] == nil {
		g.logs[at.member] = &memberLogs{directory: strings.TrimSuffix(path.Dir(at.name), "/rotated")}
	}
	// oc fetches a log again as NAME.insecure.log after an error, and the kubelet keeps a log while it compresses it.
	original := strings.NewReplacer(".insecure", "", ".gz", "", ".tmp", "").Replace(path.Base(at.name))
	return g.logs[at.member].Read(original, in)
}
