package carry

import (
	"context"
	"errors"
	"log/slog"
	"sync"
	"syscall"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
)

const (
	readInterval = time.Second
	// readTimeout is two election timeouts. A read passes the Raft loops of this member and of the leader twice each, and
	// waits for a WAL sync every time.
	readTimeout = 2 * time.Second
	// syncsPerRead is how many syncs a read may wait for besides, in up to another readTimeout. It waits for the entries
	// before it to be applied, and each deletion among them commits the database, with two syncs.
	syncsPerRead = 20
	diskInterval = 5 * time.Second
	// slowPeriods is how many of those intervals must have slow syncs. One stall is not a slow disk.
	slowPeriods = 2
	// hungAfter is for how long no sync must have finished beside failing reads.
	hungAfter = 15 * time.Second
)

// Etcd is how a Member reaches the etcd on its host.
type Etcd struct {
	// Read makes a linearizable read.
	Read  func(context.Context) error
	Syncs func(context.Context) (Syncs, error)
	// Free returns the free bytes beside the data directory, and ID the member whose data that holds.
	Free func() (int64, error)
	ID   func() (cluster uint64, member facts.MemberID)
}

// ReadAt returns Etcd.Read for the URL of etcd's local HTTP port. Unlike the client port, that one lets a learner read.
func ReadAt(local string) func(context.Context) error {
	return func(ctx context.Context) error {
		return etcdclient.Get(ctx, local+"/readyz/linearizable_read", nil, nil)
	}
}

// Member measures the member on this host.
type Member struct {
	Etcd Etcd

	mu     sync.Mutex
	record record
	// hung: no WAL sync finishes. crashed: see CountCrashes.
	hung, crashed bool

	// The rest belongs to Run.
	identity         [2]uint64
	syncs            Syncs
	metricsBlocked   bool
	diskRead, synced time.Time
	meanSync         time.Duration
	free             int64
	logged           facts.Weakness
}

// Weakness returns why the member cannot carry the quorum; empty if it can.
func (m *Member) Weakness() facts.Weakness {
	m.mu.Lock()
	defer m.mu.Unlock()
	weakness := m.record.weakness(time.Now())
	if m.hung && !weakness.OfDisk() {
		return facts.WeakHungDisk
	}
	return weakness
}

// Await is Weakness, after a short wait if the member has just begun to serve.
func (m *Member) Await(ctx context.Context) facts.Weakness {
	m.mu.Lock()
	proving := m.record.proving(time.Now())
	m.mu.Unlock()
	if !proving {
		return m.Weakness()
	}
	return await(ctx, m.Weakness)
}

// Run samples until ctx ends.
func (m *Member) Run(ctx context.Context) {
	for sleep(ctx, m.sample(ctx)) {
	}
}

// sample returns the time until the next one.
func (m *Member) sample(ctx context.Context) (pause time.Duration) {
	began := time.Now()
	limited, cancel := context.WithTimeout(ctx, readTimeout+min(syncsPerRead*m.meanSync, readTimeout))
	err := m.Etcd.Read(limited)
	cancel()
	took := time.Since(began)
	if err == nil {
		m.followIdentity()
	}
	// Until etcd has its local port, `etcd-member start` answers there.
	absent := errors.Is(err, syscall.ECONNREFUSED) || errors.Is(err, etcdclient.ErrNotFound)
	if endsProof := err == nil && m.record.streak == proofSamples-1; endsProof || !absent && time.Since(m.diskRead) >= diskInterval {
		m.sampleDisk(ctx)
	}
	m.mu.Lock()
	now := time.Now()
	if pause = max(readInterval-took, 0); absent {
		pause = retryInterval
	}
	m.record.add(now, err == nil, took+pause)
	m.sitOutCrashes(now)
	if m.record.proving(now) {
		pause = proofInterval
	}
	if err == nil || absent || !m.syncs.HasLeader || m.record.last.IsZero() {
		m.synced = now
	}
	m.hung = now.Sub(m.synced) >= hungAfter
	m.mu.Unlock()
	if weakness := m.Weakness(); weakness != m.logged {
		m.logged = weakness
		slog.Info("whether this member can carry the quorum has changed", "carries", weakness == "", "weakness", weakness,
			"readTime", took, "readError", err, "meanWALSync", m.meanSync, "freeBytes", m.free)
	}
	return pause
}

// followIdentity gives a new member on this host, as after a repair or a restore, a record of its own.
func (m *Member) followIdentity() {
	if !m.record.last.IsZero() && !m.record.failing {
		return
	}
	cluster, member := m.Etcd.ID()
	if member == 0 {
		return
	}
	before := m.identity
	if m.identity = [2]uint64{cluster, uint64(member)}; before != m.identity && before != [2]uint64{} {
		m.mu.Lock()
		defer m.mu.Unlock()
		m.record = record{}
	}
}

// sampleDisk leaves what it cannot read to the reads, which fail then too.
func (m *Member) sampleDisk(ctx context.Context) {
	ctx, cancel := context.WithTimeout(ctx, readTimeout)
	defer cancel()
	free, noFree := m.Etcd.Free()
	syncs, noSyncs := m.Etcd.Syncs(ctx)
	m.mu.Lock()
	defer m.mu.Unlock()
	now, before := time.Now(), m.syncs
	if m.diskRead, m.free = now, free; noFree == nil && free < facts.MinFreeBytes {
		m.record.blame(facts.WeakFullDisk, now)
	}
	wasBlocked := m.metricsBlocked
	if m.metricsBlocked = errors.Is(noSyncs, errMetricsBlocked); noSyncs != nil {
		m.syncs.HasLeader = m.syncs.HasLeader && m.metricsBlocked
		return
	}
	if m.syncs = syncs; syncs.Count < before.Count {
		// etcd has restarted.
		before = Syncs{}
	}
	if syncs.Defragmenting {
		// It is planned, like a restart, and it keeps the disk busy.
		m.record.forgive()
		return
	}
	if syncs.Count == before.Count {
		return
	}
	m.synced, m.meanSync = now, syncs.MeanSince(before)
	switch {
	case m.meanSync < facts.TooSlowSync:
	case wasBlocked, m.record.streak < proofSamples:
		// This mean is of several periods already, or a learner would get its vote before the next one.
		m.record.blame(facts.WeakSlowDisk, now)
	default:
		m.record.strike(facts.WeakSlowDisk, now, slowPeriods)
	}
}
