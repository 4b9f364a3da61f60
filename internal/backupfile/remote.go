package backupfile

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"path"
	"path/filepath"
	"slices"
	"sync"
	"time"

	"github.com/klauspost/compress/zstd"

	"github.com/openshift/cluster-etcd-operator/internal/journal"
	"github.com/openshift/cluster-etcd-operator/internal/keyspace"
	"github.com/openshift/cluster-etcd-operator/internal/progress"
)

// ScanFormat is the version of the request and the replies of `etcd-member send-changes`.
const ScanFormat = "etcd-scan/v1"

// Scanner is a Shelf whose hosts read their own files.
type Scanner interface {
	// CanScan is false while a host runs a release without ScanFormat.
	CanScan() bool
	// Scan has a node call SendChanges.
	Scan(ctx context.Context, node, request string, read func(io.Reader) error) error
}

// request asks for a scan, or for the Ticks of a segment.
type request struct {
	Format string `json:"format"`
	Ticks  string `json:"ticks,omitempty"`
	Scan   scan   `json:"scan,omitzero"`
	// Checked: an earlier request of this command has checked the backup. Without names damaged segments.
	Checked bool     `json:"checked,omitempty"`
	Without []string `json:"without,omitempty"`
}

// reply is one line of the answer. The last has End.
type reply struct {
	Record *keyspace.Record `json:"record,omitempty"`
	// Read counts the changes so far. It is sent each second in which the scan has moved, so a host whose disk hangs falls silent.
	Read    int64    `json:"read,omitempty"`
	End     *Scanned `json:"end,omitempty"`
	Ticks   []byte   `json:"ticks,omitempty"`
	Error   string   `json:"error,omitempty"`
	Culprit string   `json:"culprit,omitempty"`
}

// SendChanges answers a request from the hourly backups and the journal in root.
func SendChanges(ctx context.Context, to io.Writer, root, text string) error {
	var r request
	if json.Unmarshal([]byte(text), &r) != nil || r.Format != ScanFormat {
		return fmt.Errorf("the request is not in the format %s: use the oc etcd of this release", ScanFormat)
	}
	compressed, err := zstd.NewWriter(to, zstd.WithEncoderConcurrency(1))
	if err != nil {
		return err
	}
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	var writing sync.Mutex
	out := json.NewEncoder(compressed)
	ctx, step := progress.WhileMoving(ctx, func(done int64) {
		writing.Lock()
		defer writing.Unlock()
		if cmp.Or(out.Encode(reply{Read: done}), compressed.Flush()) != nil {
			cancel()
		}
	})
	last := reply{End: &Scanned{}}
	if r.Ticks != "" {
		last.Ticks, err = journal.Ticks(filepath.Join(root, journal.Directory, filepath.Base(r.Ticks)))
	} else {
		*last.End, err = r.scanIn(ctx, root, step, func(record keyspace.Record) error {
			writing.Lock()
			defer writing.Unlock()
			return out.Encode(reply{Record: &record})
		})
	}
	if step.Stop(); err != nil {
		last.Error, last.Culprit = err.Error(), culprit(err)
	}
	return cmp.Or(out.Encode(last), compressed.Close())
}

func (r request) scanIn(ctx context.Context, root string, step *progress.Step, visit func(keyspace.Record) error) (Scanned, error) {
	s := r.Scan
	// The list of backups has reported the segments that cannot be read.
	segments, _ := journal.List(filepath.Join(root, journal.Directory))
	segments = slices.DeleteFunc(segments, func(found journal.Segment) bool { return slices.Contains(r.Without, filepath.Base(found.Path)) })
	var chain []journal.Segment
	for _, stretch := range journal.Stretches(segments) {
		if from := cmp.Or(s.After.Revision, s.Base.Revision); stretch.Has(s.Base.Cluster, from) {
			chain = proofChain(stretch, from, s.Last)
		}
	}
	if s.After.Revision > 0 {
		return s.read(ctx, nil, chain, step, visit)
	}
	location := filepath.Clean(s.Base.Location)
	if filepath.Dir(location) != root {
		return Scanned{}, fmt.Errorf("%q is not in %s", location, root)
	}
	base, err := Open(ctx, location, Options{})
	if err == nil {
		defer base.Close()
		err = cmp.Or(base.checkListedAs(s.Base), base.unpackSnapshot(ctx))
	}
	if err == nil && !r.Checked {
		err = base.checkUnchanged(ctx)
	}
	if err != nil {
		return Scanned{}, unusable{err, s.Base.Node + s.Base.Location}
	}
	return s.read(ctx, base, chain, step, visit)
}

// scanOnHosts begins on the host with the backup. Where that one's journal has a gap, another goes on.
func (p *Past) scanOnHosts(ctx context.Context, stretch journal.Stretch, s scan, visit func(keyspace.Record) error) (Scanned, error) {
	all := Scanned{Counted: map[string]int{}}
	for node, from, last := s.Base.Node, s.Base.Revision, s.Last; ; {
		for _, segment := range stretch.Segments {
			if segment.Node == node && segment.First <= from {
				from = max(from, segment.Last)
			}
		}
		s.Last = min(from, last)
		end, err := p.ask(ctx, node, request{Scan: s, Checked: slices.Contains(p.checked, s.Base), Without: p.broken}, visit)
		if err != nil {
			return all, err
		}
		all.Keys.Add(end.End.Keys)
		for resource, count := range end.End.Counted {
			all.Counted[resource] += count
		}
		if p.checked, all.Proved = append(p.checked, s.Base), max(all.Proved, end.End.Proved); from >= last {
			return all, nil
		}
		node, s.After = stretch.Chain(from, from+1, time.Time{})[0].Node, end.End.Position
	}
}

// ask returns a host's last reply.
func (p *Past) ask(ctx context.Context, node string, r request, visit func(keyspace.Record) error) (last reply, err error) {
	r.Format = ScanFormat
	text, err := json.Marshal(r)
	if err != nil {
		return last, err
	}
	step := progress.Count(p.log(), "reading changes on node "+escape(node))
	defer step.Stop()
	var refused error
	err = p.shelf.(Scanner).Scan(ctx, node, string(text), func(from io.Reader) error {
		plain, err := zstd.NewReader(from, zstd.WithDecoderConcurrency(1))
		if err != nil {
			return err
		}
		defer plain.Close()
		for in := json.NewDecoder(plain); last.End == nil && refused == nil; {
			last = reply{}
			if err := in.Decode(&last); err != nil {
				return err
			}
			if last.Record != nil {
				refused = visit(*last.Record)
			} else if last.Read > 0 {
				step.Store(last.Read)
			}
		}
		return refused
	})
	switch {
	case refused != nil:
		return last, refused
	case err != nil:
		return last, unusable{err, node}
	case last.Error != "":
		return last, unusable{errors.New(escape("on node " + node + ": " + last.Error)), last.Culprit}
	}
	return last, nil
}

// ticks is segments for a caller that reads no changes.
func (p *Past) ticks(ctx context.Context, wanted []journal.Segment) ([]journal.Segment, error) {
	if hosts, ok := p.shelf.(Scanner); !ok || !hosts.CanScan() {
		return p.segments(ctx, wanted)
	}
	directory, err := p.Scratch()
	if err != nil {
		return nil, err
	}
	result := slices.Clone(wanted)
	for i, s := range wanted {
		last, err := p.ask(ctx, s.Node, request{Ticks: path.Base(s.Path)}, func(keyspace.Record) error { return nil })
		if result[i].Path = filepath.Join(directory, path.Base(s.Path)); err == nil {
			err = os.WriteFile(result[i].Path, last.Ticks, 0o600)
		}
		if err != nil {
			return nil, err
		}
	}
	return result, nil
}
