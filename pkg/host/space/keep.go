package space

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"math"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/defrag"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
	"github.com/openshift/cluster-etcd-operator/pkg/host/leave"
)

const (
	checkEvery = time.Minute
	// hurry is the time between two checks while etcd is full, and turnInterval while hosts free space.
	hurry        = 5 * time.Second
	turnInterval = 2 * time.Second
	// defragTimeout is how long a member may write its database anew, at least.
	defragTimeout = 15 * time.Minute
	// rest is the time after a defragmentation that failed. Each attempt stalls the member, and may fill its disk.
	rest = 5 * time.Minute
	// flushes is how often a compaction request is repeated. That deletes nothing more, but forces a commit: bbolt counts
	// freed pages only some commits later, and a full etcd makes none by itself.
	flushes = 3
)

// Config says for which member space is freed.
type Config struct {
	// Endpoint is a client URL of the member on this host, and TLS are the files to connect to it.
	Endpoint string
	TLS      etcdclient.TLSFiles
	// DiskFree returns how many bytes are free on the disk with the member's data.
	DiskFree func(context.Context) (int64, error)
	// Now is the clock by which compactions are paced.
	Now func() time.Time
	Log io.Writer
	// Peers says who can take over leadership before a defragmentation.
	Peers leave.Peers
}

// keeper frees space for the member at an endpoint on this host.
type keeper struct {
	client      *etcdclient.Client
	endpoint    string
	peers       leave.Peers
	diskFree    func(context.Context) (int64, error)
	now         func() time.Time
	log         *slog.Logger
	compactions defrag.Compactions
	// compacted is the revision of the last compaction, and flushes how often its request is yet to be repeated.
	compacted int64
	flushes   int
	// logged is the last step in the log. No defragmentation begins before retryAt.
	logged  defrag.RoomStep
	retryAt time.Time
}

// Keep is Run for a caller that knows that the member's disk has room for a copy of the database.
//
// Deprecated: use Run, which checks the disk.
func Keep(ctx context.Context, files etcdclient.TLSFiles, endpoint string, log io.Writer) {
	enough := func(context.Context) (int64, error) { return math.MaxInt64, nil }
	Run(ctx, Config{Endpoint: endpoint, TLS: files, DiskFree: enough, Now: time.Now, Log: log})
}

// Run frees space for the member whenever etcd is full, until ctx ends.
func Run(ctx context.Context, c Config) {
	k := &keeper{
		client: etcdclient.New(etcdclient.Config{TLS: c.TLS}), endpoint: c.Endpoint, diskFree: c.DiskFree, now: c.Now,
		peers: c.Peers, log: slog.New(slog.NewTextHandler(c.Log, nil)),
	}
	defer k.client.Close()
	for ctx.Err() == nil {
		interval := checkEvery
		switch full, err := k.takeStep(ctx); {
		case full && err != nil:
			k.log.Error("etcd is full, and cannot be freed automatically", "error", err)
			interval = hurry
		case full && (k.flushes > 0 || k.logged == defrag.MakeRoom || k.logged == defrag.WaitForTurn):
			interval = turnInterval
		case full:
			interval = hurry
		}
		select {
		case <-time.After(interval):
		case <-ctx.Done():
		}
	}
}

// takeStep takes this host's step, and reports whether etcd is full.
func (k *keeper) takeStep(ctx context.Context) (full bool, err error) {
	list, err := k.client.MemberList(ctx, []string{k.endpoint})
	if err != nil {
		// A member that has just defragmented, or lost its leader, may not answer. The alarm has not gone for that.
		return k.logged != "", err
	}
	alarms, err := k.client.OutOfSpace(ctx, list)
	if err != nil {
		return k.logged != "", err
	}
	if len(alarms) == 0 {
		k.logged = ""
		return false, nil
	}
	own, voters, err := k.probe(ctx, list)
	if own == nil {
		return err != nil, err
	}
	if err := k.compact(ctx, own); err != nil {
		return true, err
	}
	if databaseOf(own).NeedsCompaction() {
		// A compaction can take minutes, in which another voter may have failed or begun to defragment.
		if own, voters, err = k.probe(ctx, list); own == nil {
			return true, err
		}
	}
	step := defrag.StepOfHost(list.AnsweredBy, voters)
	var details []any
	if step == defrag.MakeRoom {
		if err := k.checkDisk(ctx, own.Status.DatabaseUsed); err != nil {
			step, details = defrag.WaitForDisk, []any{"cause", err}
		}
	}
	if step != k.logged {
		k.log.Warn("etcd is full: "+string(step), details...)
		k.logged = step
	}
	switch step {
	case defrag.MakeRoom:
		err = k.defragment(ctx, &list, own.Status.Leader)
	case defrag.LiftAlarms:
		// Those of others too: a learner or a removed member cannot lift its own.
		for _, member := range alarms {
			err = errors.Join(err, k.client.LiftNoSpace(ctx, k.endpoint, member))
		}
	}
	return true, err
}

// probe returns what this host's member says, and the databases of all voters. own is nil after an error, and if that member is not listed.
func (k *keeper) probe(ctx context.Context, list etcdclient.MemberList) (own *etcdclient.Probe, voters []defrag.Database, err error) {
	probes, err := k.client.Probe(ctx, list)
	if err != nil {
		return nil, nil, err
	}
	for i, p := range probes {
		if p.ID == list.AnsweredBy {
			own = &probes[i]
		}
		if !p.Learner {
			voters = append(voters, databaseOf(&p))
		}
	}
	return own, voters, nil
}

// compact compacts the history when that is due. API servers cannot do it now: they write to etcd before they compact.
func (k *keeper) compact(ctx context.Context, own *etcdclient.Probe) error {
	if !databaseOf(own).NeedsCompaction() {
		k.flushes = 0
		return nil
	}
	switch revision := k.compactions.Due(k.now(), own.Status.Revision); {
	case revision > 0 && revision != k.compacted:
		k.compacted, k.flushes = revision, flushes
	case k.flushes > 0:
		k.flushes--
	case revision == 0:
		return nil
	}
	return k.client.Compact(ctx, k.endpoint, k.compacted)
}

func databaseOf(p *etcdclient.Probe) defrag.Database {
	return defrag.Database{
		Member: p.ID, Healthy: p.Err == nil,
		Bytes: p.Status.DatabaseBytes, Used: p.Status.DatabaseUsed, Limit: p.Status.DatabaseLimit,
	}
}

// checkDisk returns an error unless the disk has room to defragment a database with so many bytes in use.
func (k *keeper) checkDisk(ctx context.Context, used int64) error {
	free, err := k.diskFree(ctx)
	need := defrag.DiskNeeded(used)
	switch {
	case err != nil:
		return fmt.Errorf("%w; if `df /var/lib/etcd` shows %d MiB free, run `etcdctl defrag --endpoints=%s` on this host",
			err, need>>20+1, k.endpoint)
	case free < need:
		return fmt.Errorf("the disk with /var/lib/etcd has %d MiB free and needs %d; free space on it", free>>20, need>>20+1)
	}
	return nil
}

func (k *keeper) defragment(ctx context.Context, list *etcdclient.MemberList, leader facts.MemberID) error {
	if time.Now().Before(k.retryAt) {
		return nil
	}
	self := list.AnsweredBy
	change := etcdclient.Change{Endpoints: []string{k.endpoint}, Judged: list.Judged(), Through: self}
	if leader == self {
		// If no other voter reaches all, it stays the leader. etcd accepts no writes anyway.
		if asked, err := k.peers.HandOver(ctx, k.client, k.endpoint); asked || err != nil {
			return err
		}
	}
	// A member that gives no status will not defragment either.
	_, status, _ := k.client.Status(ctx, k.endpoint)
	ctx, cancel := context.WithTimeout(ctx, max(defragTimeout, etcdclient.DatabaseTimeout(status.DatabaseBytes)))
	defer cancel()
	err := k.client.Defragment(ctx, change)
	if !errors.Is(err, etcdclient.ErrOutcomeUnknown) && !errors.Is(err, etcdclient.ErrRefused) {
		return err
	}
	k.retryAt = time.Now().Add(rest)
	return fmt.Errorf("%w; the next attempt is in %s", err, rest)
}
