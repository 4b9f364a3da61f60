package backup

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"go.etcd.io/etcd/api/v3/mvccpb"

	"github.com/openshift/cluster-etcd-operator/internal/journal"
	"github.com/openshift/cluster-etcd-operator/internal/keyspace"
	decide "github.com/openshift/cluster-etcd-operator/pkg/decide/backup"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
)

const (
	// tickLead is how long before each whole second a tick begins, so that it has ended by then.
	tickLead = 100 * time.Millisecond
	// A segment is sealed after segmentTime or segmentBytes, and a frame is written early at frameBytes.
	segmentTime, segmentBytes, frameBytes = 5 * time.Minute, 32 << 20, 1 << 20
	// lookBack is how many revisions a new journal begins with, so that it has that of a backup which is being made.
	lookBack = 1000
	// watchTimeout is how long a revision that the member has may take to arrive.
	watchTimeout = 10 * time.Second
)

var errDiverged = errors.New("etcd has another history than the journal, under the same cluster ID")

// follower is an etcdclient.Follower.
type follower interface {
	Revision(ctx context.Context) (cluster uint64, revision int64, err error)
	Changes(ctx context.Context, cluster uint64, from int64, visit func([]*mvccpb.Event) error) error
	LeaseTTL(ctx context.Context, id int64) (int64, error)
	Hash(ctx context.Context, revision int64) (etcdclient.Hash, error)
}

// recorder writes the journal of this host's member (rule R16.8).
type recorder struct {
	Config
	directory string

	cluster string
	// last is the last revision on the disk, and added the last that the writer has. Without rows, there is none.
	last, added journal.Revision
	// earliest is the first revision that may be asked for. Those before it were compacted, or were given up.
	earliest int64
	// failures counts the attempts since the last tick that have failed although the member answered.
	failures int
	// answered is when the member last answered the read for a tick.
	answered time.Time
	// announced is the last compaction that was seen. unmarked is the one before, until its hash was asked for.
	announced, unmarked int64

	writer *journal.Writer
	// leases are those that the segment has, and manifests describes the static pods whose files it has.
	leases    map[int64]bool
	manifests string
}

// event is one revision from the watch.
type event struct {
	journal.Revision
	leases    []int64
	announced int64
}

func eventOf(events []*mvccpb.Event) event {
	c := event{Revision: journal.NewRevision(events)}
	for _, e := range events {
		if e.Kv.Lease != 0 {
			c.leases = append(c.leases, e.Kv.Lease)
		}
		if string(e.Kv.Key) == keyspace.CompactionKey {
			c.announced, _ = strconv.ParseInt(string(e.Kv.Value), 10, 64)
		}
	}
	return c
}

// record follows the member until ctx ends or something fails. Its error is never nil.
func (r *recorder) record(ctx context.Context, member follower) error {
	id, current, err := member.Revision(ctx)
	if err != nil {
		return err
	}
	err = r.watch(ctx, member, id, current)
	if compacted, ok := errors.AsType[etcdclient.Compacted](err); ok {
		r.earliest = int64(compacted)
	} else if errors.Is(err, errDiverged) {
		err = errors.Join(err, r.abandon())
	} else if _, current, down := member.Revision(ctx); down == nil {
		r.countFailure(current, err)
	}
	return err
}

func (r *recorder) watch(ctx context.Context, member follower, id uint64, current int64) error {
	from, err := r.resume(ctx, member, id, current)
	if err != nil {
		return err
	}
	var watching sync.WaitGroup
	defer watching.Wait()
	ctx, stop := context.WithCancelCause(ctx)
	defer stop(nil)
	changes := make(chan event, 64)
	watching.Go(func() {
		stop(member.Changes(ctx, id, from, func(events []*mvccpb.Event) error {
			select {
			case changes <- eventOf(events):
				return nil
			case <-time.After(watchTimeout):
				// etcd would later read all that the watch has missed, however much that is.
				return errors.New("the journal's disk does not keep up")
			case <-ctx.Done():
				return ctx.Err()
			}
		}))
	})
	defer r.seal()
	for ticks := time.After(0); err == nil; {
		select {
		case c := <-changes:
			err = r.add(ctx, member, c)
		case <-ticks:
			err = r.tick(ctx, member, changes)
			ticks = time.After(time.Until(time.Now().Add(tickLead).Truncate(time.Second).Add(time.Second - tickLead)))
		case <-ctx.Done():
			err = ctx.Err()
		}
	}
	return cmp.Or(context.Cause(ctx), err)
}

// resume returns the revision to watch from. If it can, that is the last one recorded, to see that it is still the same.
func (r *recorder) resume(ctx context.Context, member follower, id uint64, current int64) (int64, error) {
	if cluster := strconv.FormatUint(id, 16); cluster != r.cluster {
		*r = recorder{Config: r.Config, directory: r.directory, cluster: cluster}
		var newest journal.Segment
		all, _ := journal.List(r.directory)
		for _, s := range all {
			if s.Cluster == cluster && s.Last > newest.Last {
				newest = s
			}
		}
		if last, err := journal.LastRevision(ctx, newest); err == nil {
			r.last = last
		}
	}
	// A watch for a later revision would stay silent.
	if r.last.Number > current {
		if err := r.abandon(); err != nil {
			return 0, err
		}
	}
	// The first revision of a cluster has no rows.
	anew := max(2, min(r.earliest, current+1), current-lookBack)
	wanted := r.last.Number
	if wanted == 0 || wanted < r.earliest || current-wanted > maxBehind {
		wanted = anew
	}
	from, err := r.catchUpFrom(ctx, member, id, wanted, current)
	if err != nil || from == r.last.Number {
		return from, err
	}
	if r.last.Number > 0 {
		r.logger().Warn("the journal has a gap", "after", r.last.Number, "earliest", from, "revision", current)
		r.last = journal.Revision{}
	}
	return max(from, anew), nil
}

// abandon sets aside the segments of a history that was rolled back by other means than a restore of ours.
func (r *recorder) abandon() (err error) {
	r.logger().Warn("etcd's history was rolled back, so the journal begins anew", "after", r.last.Number)
	r.seal()
	r.last, r.earliest = journal.Revision{}, 0
	all, _ := journal.List(r.directory)
	for _, s := range all {
		if s.Cluster == r.cluster {
			err = errors.Join(err, os.Rename(s.Path, s.Path+".abandoned"))
		}
	}
	return err
}

func (r *recorder) add(ctx context.Context, member follower, c event) (err error) {
	switch {
	case r.writer != nil && c.Number != r.added.Number+1:
		return fmt.Errorf("etcd sent revision %d after %d", c.Number, r.added.Number)
	case r.writer != nil:
		r.writer.Add(c.Revision)
	case r.last.Number > 0 && (c.Number != r.last.Number || !bytes.Equal(c.Rows, r.last.Rows)):
		return errDiverged
	default:
		if err := r.begin(c.Revision); err != nil {
			return err
		}
	}
	r.added = c.Revision
	for _, id := range c.leases {
		if !r.leases[id] {
			ttl, err := member.LeaseTTL(ctx, id)
			if err != nil {
				return err
			}
			r.leases[id] = true
			r.writer.AddLease(journal.Lease{ID: id, TTL: ttl})
		}
	}
	if c.announced > r.announced {
		r.announced, r.unmarked = c.announced, r.announced
	}
	if r.writer.Pending() >= frameBytes {
		return r.flush(time.Time{}, 0)
	}
	return nil
}

// tick writes a frame that ends with the cluster's present revision.
func (r *recorder) tick(ctx context.Context, member follower, changes <-chan event) error {
	began := time.Now()
	_, current, err := member.Revision(ctx)
	took, at := time.Since(began), r.Now()
	// etcd answers no read while it applies a large revision. The watch gets that cheaply, and a new one would not.
	if err == nil {
		r.answered = began
	} else if errors.Is(err, context.DeadlineExceeded) && time.Since(r.answered) < decide.JournalLag {
		return nil
	}
	for err == nil && (r.writer == nil || r.added.Number < current) {
		if r.writer != nil && current-r.added.Number > 2*maxBehind {
			return errors.New("etcd takes more writes than can be recorded")
		}
		select {
		case c := <-changes:
			err = r.add(ctx, member, c)
		case <-time.After(r.timeout()):
			err = fmt.Errorf("etcd has not sent revision %d", current)
		case <-ctx.Done():
			err = ctx.Err()
		}
	}
	// The first revision of a cluster may have come after the read.
	if err != nil || r.added.Number > current {
		return err
	}
	// Within a segment, the clock goes forward, and no tick is missing.
	if w := r.writer; !w.To.IsZero() && (!at.After(w.To) || at.Sub(w.To) > journal.Tolerance) {
		if err := r.rollOver(); err != nil {
			return err
		}
	}
	if r.unmarked > 0 {
		hash, err := member.Hash(ctx, r.unmarked)
		if err == nil {
			r.writer.AddMark(journal.Mark{Revision: r.unmarked, Compacted: hash.Compacted, Hash: hash.Sum})
		}
		if !errors.Is(err, etcdclient.ErrNotCompacted) {
			r.unmarked = 0
		}
	}
	r.addFiles()
	if err := r.flush(at, took); err != nil || at.Sub(r.writer.From) < segmentTime && r.writer.Bytes < segmentBytes {
		return err
	}
	r.seal()
	return r.begin(r.last)
}

// addFiles records the archive of static pods if a manifest has changed. Later data may need its encryption keys.
func (r *recorder) addFiles() {
	var manifests strings.Builder
	for _, pod := range staticPods {
		if info, err := os.Stat(filepath.Join(r.Kubernetes, "manifests", pod+"-pod.yaml")); err == nil {
			fmt.Fprintln(&manifests, pod, info.ModTime(), info.Size())
		}
	}
	if manifests.String() == r.manifests {
		return
	}
	// On an arbiter, or while the API server's manifest is moved away, the archive would lack the keys that an earlier one has.
	var content bytes.Buffer
	folders, err := archive(r.Kubernetes, &content, io.Discard)
	if err == nil && slices.ContainsFunc(folders, func(name string) bool { return strings.HasPrefix(name, "kube-apiserver-") }) {
		r.writer.AddFiles(content.Bytes())
	}
	r.manifests = manifests.String()
}

func (r *recorder) begin(first journal.Revision) (err error) {
	r.leases, r.manifests = map[int64]bool{}, ""
	if r.writer, err = journal.Create(r.directory, r.cluster, r.Node, r.Now(), first); err == nil {
		r.writer.Arbiter = r.isArbiter()
	}
	return err
}

func (r *recorder) flush(at time.Time, took time.Duration) error {
	if err := r.writer.Flush(at, took); err != nil {
		return err
	}
	if r.last = r.added; !at.IsZero() {
		r.failures = 0
	}
	return nil
}

func (r *recorder) rollOver() error {
	if err := r.flush(time.Time{}, 0); err != nil {
		return err
	}
	r.seal()
	return r.begin(r.last)
}

// seal drops the error of Close, since a segment can be read without its seal.
func (r *recorder) seal() {
	if r.writer != nil {
		_ = r.writer.Close()
		r.writer = nil
	}
}
