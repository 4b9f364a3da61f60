//go:build integration

package etcd

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"hash/crc32"
	"maps"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"go.etcd.io/etcd/api/v3/mvccpb"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	clientv3 "go.etcd.io/etcd/client/v3"
	"go.uber.org/zap"

	"github.com/openshift/cluster-etcd-operator/internal/backupfile"
	"github.com/openshift/cluster-etcd-operator/internal/database"
	"github.com/openshift/cluster-etcd-operator/internal/journal"
	"github.com/openshift/cluster-etcd-operator/internal/offsite"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient/etcdclienttest"
	"github.com/openshift/cluster-etcd-operator/pkg/host/backup"
	"github.com/openshift/cluster-etcd-operator/pkg/host/restore"
	"github.com/openshift/cluster-etcd-operator/test/integration/s3"
)

func (h *host) backups() string { return h.data() + "-auto-backup" }

func (h *host) segments() []journal.Segment {
	all, _ := journal.List(filepath.Join(h.backups(), journal.Directory))
	return all
}

// record keeps a host's journal until stop is called.
func (c *cluster) record(t testing.TB, h *host) (stop func()) {
	c.backupOf(t, h)
	must(t, os.MkdirAll(h.backups(), 0o700))
	config := backup.Config{
		Endpoint: h.url(clientPort), TLS: c.files, Node: h.name, Kubernetes: filepath.Join(h.folder, "kubernetes"), DiskBytes: 10 << 30,
		Now: time.Now, Log: t.Output(),
	}
	ctx, cancel := context.WithCancel(t.Context())
	var running sync.WaitGroup
	running.Go(func() { backup.KeepJournal(ctx, config, h.backups()) })
	stop = func() {
		cancel()
		running.Wait()
	}
	t.Cleanup(stop)
	return stop
}

func (c *cluster) hourly(t testing.TB, h *host) {
	command := c.backupOf(t, h, "--keep=100", h.backups())
	c.eventually(t, "a backup is made", func(*etcdclient.Client) error {
		if output, err := exec.CommandContext(t.Context(), command[0], command[1:]...).CombinedOutput(); err != nil {
			return fmt.Errorf("%w: %s", err, output)
		}
		return nil
	})
}

// recorded waits until a host's journal has a revision, and a tick after a time.
func (c *cluster) recorded(t testing.TB, h *host, revision int64, after time.Time) {
	t.Helper()
	c.eventually(t, fmt.Sprint(h.name, " has recorded revision ", revision), func(*etcdclient.Client) error {
		if !slices.ContainsFunc(h.segments(), func(s journal.Segment) bool { return s.Last >= revision && s.To.After(after) }) {
			return fmt.Errorf("%+v", h.segments())
		}
		return nil
	})
}

func (c *cluster) client(t testing.TB, hosts ...*host) *clientv3.Client {
	config, err := c.files.Load()
	must(t, err)
	var endpoints []string
	for _, h := range hosts {
		endpoints = append(endpoints, h.url(clientPort))
	}
	client, err := clientv3.New(clientv3.Config{Endpoints: endpoints, TLS: config, Logger: zap.NewNop()})
	must(t, err)
	t.Cleanup(func() { _ = client.Close() })
	return client
}

// stateOf has all that etcd stores of each key, at a revision or for 0 now.
func (c *cluster) stateOf(t *testing.T, client *clientv3.Client, at int64) (state map[string]string, revision int64) {
	c.eventually(t, "all keys are read", func(*etcdclient.Client) error {
		ctx, cancel := context.WithTimeout(t.Context(), 10*time.Second)
		defer cancel()
		answer, err := client.Get(ctx, "\x00", clientv3.WithFromKey(), clientv3.WithRev(at))
		if err != nil {
			return err
		}
		state, revision = map[string]string{}, answer.Header.Revision
		for _, kv := range answer.Kvs {
			state[string(kv.Key)] = fingerprint(kv)
		}
		return nil
	})
	return state, revision
}

func fingerprint(kv *mvccpb.KeyValue) string {
	return fmt.Sprint(kv.CreateRevision, kv.ModRevision, kv.Version, kv.Lease, crc32.ChecksumIEEE(kv.Value))
}

// replayed returns the state that a directory gives for a moment, and what was said about it.
func replayed(t *testing.T, directory string, at journal.Target) (b *backupfile.Backup, state map[string]string, said string, err error) {
	var log strings.Builder
	options := backupfile.Options{At: at}
	options.Progress = &log
	if b, err = backupfile.Open(t.Context(), directory, options); err != nil {
		return nil, nil, log.String(), err
	}
	t.Cleanup(b.Close)
	state = map[string]string{}
	_, err = b.Check(t.Context(), func(c database.Change) error {
		if !c.Deleted {
			state[string(c.Key)] = fingerprint(&c.KeyValue)
		}
		return nil
	})
	return b, state, log.String(), err
}

// changer makes random changes. Their errors do not matter: members are killed meanwhile, and etcd says what happened.
type changer struct {
	*rand.Rand
	client *clientv3.Client
	leases []clientv3.LeaseID
}

const leaseTTL = 3600

func (r *changer) change(ctx context.Context) {
	ctx, cancel := context.WithTimeout(ctx, 3*time.Second)
	defer cancel()
	key := func() string { return fmt.Sprintf("key-%d-%d", r.IntN(8), r.IntN(10)) }
	put := func() clientv3.Op {
		var options []clientv3.OpOption
		if len(r.leases) > 0 && r.IntN(3) == 0 {
			options = append(options, clientv3.WithLease(r.leases[r.IntN(len(r.leases))]))
		}
		return clientv3.OpPut(key(), strings.Repeat(fmt.Sprint(r.Int()), r.IntN(100)), options...)
	}
	switch n := r.IntN(100); {
	case n < 5:
		if lease, err := r.client.Grant(ctx, leaseTTL); err == nil {
			r.leases = append(r.leases, lease.ID)
		}
	case n < 8 && len(r.leases) > 1:
		_, _ = r.client.Revoke(ctx, r.leases[0])
		r.leases = r.leases[1:]
	case n < 11:
		_, _ = r.client.Delete(ctx, key()[:6], clientv3.WithPrefix())
	case n < 13:
		// Several of these make a large response after an interruption.
		_, _ = r.client.Put(ctx, "large", strings.Repeat(key(), 100_000))
	case n < 25:
		_, _ = r.client.Delete(ctx, key())
	case n < 50:
		_, _ = r.client.Txn(ctx).If(clientv3.Compare(clientv3.Version(key()), ">", 0)).Then(put(), clientv3.OpDelete(key()), put()).Else(put()).Commit()
	default:
		_, _ = r.client.Do(ctx, put())
	}
}

// R16.8. JOURNAL_SEED plays other choices.
func TestTheJournalGivesEtcdsOwnStateAtRandomRevisions(t *testing.T) {
	t.Parallel()
	seed, err := strconv.ParseUint(cmp.Or(os.Getenv("JOURNAL_SEED"), "1"), 10, 64)
	must(t, err)
	c := start(t, etcdclienttest.Options{Voters: 3})
	r := &changer{Rand: rand.New(rand.NewPCG(seed, 0)), client: c.client(t, c.hosts...)}
	c.put(t, c.hosts[0], 0, 10)
	stops := map[*host]func(){}
	for _, h := range c.hosts {
		stops[h] = c.record(t, h)
		c.hourly(t, h)
	}
	states := map[int64]map[string]string{}
	_, last := c.stateOf(t, r.client, 0)
	for round := range 6 {
		h, fault := c.hosts[r.IntN(len(c.hosts))], (round+int(seed))%3
		switch fault {
		case 0:
			h.process.Kill()
		case 1:
			// A power cut tears the end, but not all since the last compaction, which this host alone could not replace.
			for range 2 {
				r.change(t.Context())
				c.recorded(t, h, last, time.Now())
			}
			stops[h]()
			torn := slices.MaxFunc(h.segments(), func(a, b journal.Segment) int { return a.To.Compare(b.To) })
			must(t, os.Truncate(torn.Path, torn.Bytes-int64(33+r.IntN(30))))
		}
		for range 150 {
			r.change(t.Context())
		}
		switch fault {
		case 0:
			c.run(t, h)
		case 1:
			stops[h] = c.record(t, h)
		default:
			c.hourly(t, h)
		}
		_, now := c.stateOf(t, r.client, 0)
		for range 3 {
			at := last + 1 + r.Int64N(now-last)
			states[at], _ = c.stateOf(t, r.client, at)
		}
		// As an API server compacts: to the revision of the time before, which it announces.
		for _, h := range c.hosts {
			c.recorded(t, h, now, time.Time{})
		}
		c.eventually(t, "the history is compacted", func(*etcdclient.Client) error {
			if _, err := r.client.Put(t.Context(), "compact_rev_key", fmt.Sprint(last)); err != nil {
				return err
			}
			_, err := r.client.Compact(t.Context(), last, clientv3.WithCompactPhysical())
			return err
		})
		last = now
		c.recorded(t, c.hosts[0], now, time.Now().Add(time.Second))
	}
	proved := 0
	for i, at := range slices.Sorted(maps.Keys(states)) {
		// The last is from the files of all hosts together.
		directory := []string{c.hosts[0].backups(), c.hosts[1].backups(), c.hosts[2].backups(), t.TempDir()}[i%4]
		for _, h := range c.hosts {
			if i%4 == 3 {
				must(t, os.CopyFS(filepath.Join(directory, h.name), os.DirFS(h.backups())))
			}
		}
		b, got, said, err := replayed(t, directory, journal.Target{Revision: at})
		if err != nil || !maps.Equal(got, states[at]) {
			t.Fatalf("seed %d, revision %d from %s: %v\n%s\ngot  %v\nwant %v", seed, at, directory, err, said, got, states[at])
		}
		if strings.Contains(said, "prove all") {
			proved++
		}
		if i == len(states)/2 {
			c.servesState(t, b, states[at])
		}
	}
	if t.Logf("%d of %d revisions are proved by etcd's hashes", proved, len(states)); proved == 0 {
		t.Error("the journal has no hash")
	}
}

// servesState restores a snapshot with etcd's own tools. Each key that has a lease must go with it.
func (c *cluster) servesState(t *testing.T, b *backupfile.Backup, want map[string]string) {
	alone := c.restoreAlone(t, b.Database)
	client := alone.client(t, alone.hosts...)
	if got, revision := alone.stateOf(t, client, 0); !maps.Equal(got, want) || revision != b.Manifest.Revision {
		t.Errorf("etcd serves revision %d of %d:\ngot  %v\nwant %v", revision, b.Manifest.Revision, got, want)
	}
	leases, err := client.Leases(t.Context())
	must(t, err)
	granted := false
	for _, l := range leases.Leases {
		life, err := client.TimeToLive(t.Context(), l.ID)
		must(t, err)
		granted = granted || life.GrantedTTL == leaseTTL
		_, err = client.Revoke(t.Context(), l.ID)
		must(t, err)
	}
	left, err := client.Get(t.Context(), "\x00", clientv3.WithFromKey())
	if must(t, err); !granted || slices.ContainsFunc(left.Kvs, func(kv *mvccpb.KeyValue) bool { return kv.Lease != 0 }) {
		t.Errorf("keys outlive their leases, or none of %d leases has its lifetime", len(leases.Leases))
	}
}

// R16.8, R17
func TestAClusterIsRestoredToASecondAndTheRestoreIsUndone(t *testing.T) {
	c := startAsPods(t, 1)
	h := c.hosts[0]
	c.put(t, h, 0, 10)
	c.record(t, h)
	c.hourly(t, h)
	// Each restore begins a new history, which needs a backup. The earlier ones stay.
	var seconds []time.Time
	for i, want := range []int64{20, 40} {
		c.put(t, h, int(want)-20, int(want))
		seconds = append(seconds, time.Now().Add(2*time.Second).Truncate(time.Second))
		c.recorded(t, h, 0, seconds[i])
		c.put(t, h, 100, 110)
		config := c.restoreOn(t, h, h.backups())
		config.At.Time = seconds[i]
		must(t, restore.Run(t.Context(), config))
		if count, _ := c.countAt(t, h); count != want {
			t.Fatalf("%d keys, want %d", count, want)
		}
		c.hourly(t, h)
	}
	config := c.restoreOn(t, h, "")
	config.Undo = true
	must(t, restore.Run(t.Context(), config))
	if count, _ := c.countAt(t, h); count != 50 {
		t.Errorf("%d keys after the undo", count)
	}
	if _, state, _, err := replayed(t, h.backups(), journal.Target{Time: seconds[0]}); err != nil || len(state) != 20 {
		t.Errorf("the first history has %d keys: %v", len(state), err)
	}
}

// R16.8: the disk of a single node is rolled back, or its history compacted, while nothing records.
func TestTheRecorderJoinsNoTwoHistoriesAndHidesNoGap(t *testing.T) {
	t.Parallel()
	c := start(t, etcdclienttest.Options{Voters: 1})
	h := c.hosts[0]
	client := c.client(t, h)
	c.put(t, h, 0, 10)
	c.hourly(t, h)
	h.process.Kill()
	must(t, os.CopyFS(h.data()+"-earlier", os.DirFS(h.data())))
	c.run(t, h)
	for name, disturb := range []func(){
		func() {
			h.process.Kill()
			must(t, errors.Join(os.RemoveAll(h.data()), os.Rename(h.data()+"-earlier", h.data())))
			c.run(t, h)
			// The new history has the same cluster ID, and passes the revision of the old one.
			c.put(t, h, 500, 530)
		},
		func() {
			c.put(t, h, 600, 610)
			_, now := c.stateOf(t, client, 0)
			_, err := client.Compact(t.Context(), now, clientv3.WithCompactPhysical())
			must(t, err)
		},
	} {
		stop := c.record(t, h)
		c.put(t, h, 10, 20)
		_, now := c.stateOf(t, client, 0)
		c.recorded(t, h, now, time.Now())
		stop()
		disturb()
		stop = c.record(t, h)
		c.put(t, h, 700, 701)
		want, now := c.stateOf(t, client, 0)
		c.recorded(t, h, now, time.Now())
		stop()
		_, got, _, err := replayed(t, h.backups(), journal.Target{Latest: true})
		// etcd still has the whole of its new history, but not what it has compacted.
		if name == 0 && (err != nil || !maps.Equal(got, want)) || name == 1 && (err == nil || !strings.Contains(err.Error(), "no backup leads to")) {
			t.Errorf("disturbance %d: %d keys of %d, %v", name, len(got), len(want), err)
		}
	}
}

// R16.8: clients write to other members than the one that records.
func TestASecondHasEveryWriteAcknowledgedBeforeAndNoneBegunAfter(t *testing.T) {
	t.Parallel()
	c := start(t, etcdclienttest.Options{Voters: 3})
	h := c.hosts[0]
	c.put(t, h, 0, 1)
	c.record(t, h)
	c.hourly(t, h)
	c.recorded(t, h, 0, time.Now())
	type write struct {
		key           string
		began, answer time.Time
	}
	writes := make([][]write, 4)
	first := time.Now().Add(2 * time.Second).Truncate(time.Second)
	last := first.Add(3 * time.Second)
	var writing sync.WaitGroup
	for i := range writes {
		client := c.client(t, c.hosts[1+i%2])
		writing.Go(func() {
			for time.Now().Before(last) {
				w := write{key: fmt.Sprint(i, "-", len(writes[i])), began: time.Now()}
				if _, err := client.Put(t.Context(), w.key, "v"); err == nil {
					w.answer = time.Now()
				}
				writes[i] = append(writes[i], w)
			}
		})
	}
	writing.Wait()
	c.recorded(t, h, 0, last)
	for at := first; at.Before(last); at = at.Add(time.Second) {
		_, state, said, err := replayed(t, h.backups(), journal.Target{Time: at})
		must(t, err)
		printed := regexp.MustCompile(`acknowledged before (\S+), and none that began after (\S+)\.`).FindStringSubmatch(said)
		before, _ := time.Parse(time.RFC3339, printed[1])
		after, _ := time.Parse(time.RFC3339, printed[2])
		for _, w := range slices.Concat(writes...) {
			if _, has := state[w.key]; has && w.began.After(after) || !has && !w.answer.IsZero() && w.answer.Before(before) || after.After(at) {
				t.Fatalf("for %v, %+v is there: %v\n%s", at, w, has, said)
			}
		}
	}
}

// R16.8: one of two hosts uploads, and the other steps in when that is gone.
func TestTheJournalGoesOffSiteWhileAnyHostIsThere(t *testing.T) {
	t.Parallel()
	server, err := s3.Start()
	if errors.Is(err, s3.ErrNotInstalled) {
		t.Skip(err)
	}
	must(t, err)
	defer server.Stop()
	c := start(t, etcdclienttest.Options{Voters: 2})
	settings, identity := server.Bucket(t)
	settings[offsite.Since] = time.Now().UTC().Format(time.RFC3339)
	options := backupfile.Options{Options: offsite.Options{Identity: identity}}
	c.put(t, c.hosts[0], 0, 10)
	stops := map[string]func(){}
	for _, h := range c.hosts {
		options.Settings = filepath.Join(h.folder, "kubernetes", "static-pod-resources", offsite.HostDirectory)
		must(t, os.MkdirAll(options.Settings, 0o700))
		s3.WriteSettings(t, options.Settings, settings)
		stops[h.name] = c.record(t, h)
	}
	store, err := offsite.Open(settings)
	must(t, err)
	defer store.Close()
	made, _ := newest(t, c.backUp(t, c.hosts[0]))
	_, err = made.Upload(t.Context(), store, c.hosts[0].name)
	must(t, err)
	options.At.Latest = true
	for keys := 20; keys <= 30; keys += 10 {
		c.put(t, c.hosts[0], keys-10, keys)
		var last offsite.Piece
		c.eventually(t, "the bucket has the keys", func(*etcdclient.Client) error {
			slot := time.Now().Truncate(offsite.Slot)
			if last, err = store.LastPiece(t.Context(), made.Manifest.Cluster, slot, slot); last.End().Last <= int64(keys) {
				return fmt.Errorf("%+v, %w", last, err)
			}
			return nil
		})
		b, err := backupfile.Open(t.Context(), store.URL(), options)
		must(t, err)
		if b.Close(); b.Manifest.Keys != keys {
			t.Errorf("%d keys, want %d", b.Manifest.Keys, keys)
		}
		stops[last.End().Node]()
	}
}

// R16.8: a member that reads its database for a hash applies no writes meanwhile.
func TestTheRecorderAsksForNoHashThatEtcdWouldCompute(t *testing.T) {
	t.Parallel()
	c := start(t, etcdclienttest.Options{Voters: 1})
	h := c.hosts[0]
	c.put(t, h, 0, 20)
	client := etcdclient.New(etcdclient.Config{TLS: c.TLS()})
	defer client.Close()
	must(t, client.Follow(t.Context(), h.url(clientPort), func(ctx context.Context, member etcdclient.Follower) error {
		for _, compacted := range []int64{5, 10, 15} {
			_, err := c.client(t, h).Compact(ctx, compacted, clientv3.WithCompactPhysical())
			must(t, err)
			if hash, err := member.Hash(ctx, 10); compacted <= 10 && !errors.Is(err, etcdclient.ErrNotCompacted) || compacted > 10 && hash.Compacted != 5 {
				t.Errorf("compacted to %d: %+v, %v", compacted, hash, err)
			}
		}
		return nil
	}))
}

// R16.8: `etcdctl del --prefix` is one revision, however many keys it deletes.
func TestAMassDeletionLeavesNoGap(t *testing.T) {
	c := start(t, etcdclienttest.Options{Voters: 1})
	h := c.hosts[0]
	client := c.client(t, h)
	c.put(t, h, 0, 1)
	c.record(t, h)
	for batch := range 1600 {
		var puts []clientv3.Op
		for i := range 125 {
			puts = append(puts, clientv3.OpPut(fmt.Sprintf("/kubernetes.io/events/shop/web-%016x.%016x", batch, i), "v"))
		}
		_, err := client.Txn(t.Context()).Then(puts...).Commit()
		must(t, err)
	}
	// On a busy machine, the request times out while etcd goes on applying it.
	if _, err := client.Delete(t.Context(), "/kubernetes.io/events/", clientv3.WithPrefix()); !errors.Is(err, rpctypes.ErrTimeout) {
		must(t, err)
	}
	c.put(t, h, 1, 2)
	left, revision := c.stateOf(t, client, 0)
	c.recorded(t, h, revision, time.Time{})
	if stretches := journal.Stretches(h.segments()); len(stretches) != 1 || len(left) != 2 {
		t.Errorf("%d keys are left, and the journal has %+v", len(left), stretches)
	}
}
