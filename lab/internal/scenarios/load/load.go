package load

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/openshift/cluster-etcd-operator/lab/internal/verdict/history"
)

// NewPrefix returns where the keys of one recording are. The judge would find values that nobody wrote in those of another.
func NewPrefix() string { return fmt.Sprintf("/etcdlab/load/%08x/", rand.Uint32()) }

const (
	// timeout bounds an operation; one that takes longer has an unknown outcome.
	timeout = 2 * time.Second
	// keysAtOnce are in use at the same time, so that clients meet on them.
	keysAtOnce = 12
	// writesPerKey is after how many writes a key is put away for a new one: the
	// history of each key stays short enough to be judged, also with writes in it
	// whose outcome nobody knows.
	writesPerKey = 60
	// readsPerWrite is the share of reads.
	readsPerWrite = 0.25
	// patience is how long a client stays with a member that does not answer.
	patience = 3 * time.Second
)

// Settings say what load to make.
type Settings struct {
	Prefix  string
	Clients int
	// Writes per second of all clients together.
	Writes int
	// Random decides the part of one client.
	Random func(part string) *rand.Rand
	// Client connects to one member; the connections belong to the load.
	Client func(address string) (*clientv3.Client, error)
	// Members returns the addresses of all voters at the moment, Healthy those
	// that answer; a client stays with a member as long as it is one and another has not
	// far fewer clients, and moves to one that answers.
	Members func() []string
	Healthy func() []string
	Now     func() time.Duration
	Record  func(history.Operation)
}

// Load is a load that runs.
type Load struct {
	settings     Settings
	keys         keys
	acknowledged atomic.Int64
	failed       atomic.Int64

	mu     sync.Mutex
	pinned map[int]string
	// round is when the next operation is due, and turns how many of that round are taken.
	round time.Duration
	turns int
}

// New returns a load that does nothing yet.
func New(settings Settings) *Load {
	return &Load{settings: settings, pinned: map[int]string{}, keys: keys{prefix: settings.Prefix, random: settings.Random("keys")}}
}

// Counts returns how many writes were acknowledged, and how many operations were
// not answered as they should.
func (l *Load) Counts() (acknowledged, failed int64) {
	return l.acknowledged.Load(), l.failed.Load()
}

// Run makes load until ctx ends; operations that have begun are waited for.
func (l *Load) Run(ctx context.Context) {
	l.round = l.settings.Now()
	var clients sync.WaitGroup
	for number := range l.settings.Clients {
		clients.Go(func() { l.client(ctx, number) })
	}
	clients.Wait()
}

// client is one client's life: one operation after the other.
func (l *Load) client(ctx context.Context, number int) {
	c := &client{load: l, number: number, random: l.settings.Random(fmt.Sprintf("client %d", number))}
	defer c.disconnect()
	for {
		select {
		case <-ctx.Done():
			return
		case <-time.After(l.takeTurn()):
		}
		c.operate(ctx)
	}
}

// takeTurn returns how long a client waits before its next operation. A round has one for each client, but any client
// may take it, so the load stays the same while some wait for a slow member.
func (l *Load) takeTurn() time.Duration {
	l.mu.Lock()
	defer l.mu.Unlock()
	// What all have missed while waiting for answers is made up for, up to a second.
	now := l.settings.Now()
	l.round = max(l.round, now-time.Second)
	wait := l.round - now
	if l.turns++; l.turns == l.settings.Clients {
		roundsPerSecond := float64(l.settings.Writes) / float64(l.settings.Clients) * (1 + readsPerWrite)
		l.round += time.Duration(float64(time.Second) / roundsPerSecond)
		l.turns = 0
	}
	return wait
}

type client struct {
	load   *Load
	number int
	random *rand.Rand
	writes int

	address string
	etcd    *clientv3.Client
	// good is when the member last answered.
	good time.Duration
}

func (c *client) operate(ctx context.Context) {
	if !c.connect() {
		return
	}
	key := c.load.keys.pick()
	operation := history.Operation{Client: c.number, Member: c.address, Kind: history.Put, Key: key}
	if c.random.Float64() < readsPerWrite/(1+readsPerWrite) {
		operation.Kind = history.Get
	} else {
		c.writes++
		operation.Value = fmt.Sprintf("%d-%d", c.number, c.writes)
		c.load.keys.wrote(key)
	}
	// Not ctx: an operation that has begun ends with an answer if there is one.
	limited, cancel := context.WithTimeout(context.WithoutCancel(ctx), timeout)
	operation.Call = c.load.settings.Now()
	err := c.do(limited, &operation)
	operation.Return = c.load.settings.Now()
	cancel()
	if err != nil {
		c.load.failed.Add(1)
		operation.Outcome, operation.Error = history.Unknown, err.Error()
		if operation.Return-c.good > patience {
			c.disconnect()
		}
	} else {
		c.good = operation.Return
		operation.Outcome = history.Acknowledged
		if operation.Kind == history.Put {
			c.load.acknowledged.Add(1)
		}
	}
	c.load.settings.Record(operation)
}

func (c *client) do(ctx context.Context, operation *history.Operation) error {
	if operation.Kind == history.Put {
		response, err := c.etcd.Put(ctx, operation.Key, operation.Value)
		if err != nil {
			return err
		}
		operation.Revision = response.Header.Revision
		return nil
	}
	response, err := c.etcd.Get(ctx, operation.Key)
	if err != nil {
		return err
	}
	operation.Revision = response.Header.Revision
	if len(response.Kvs) > 0 {
		operation.Value = string(response.Kvs[0].Value)
	}
	return nil
}

// connect keeps to the member as long as it is one and not crowded, and takes the one
// with the fewest clients otherwise.
func (c *client) connect() bool {
	l := c.load
	if c.etcd != nil && slices.Contains(l.settings.Members(), c.address) && !l.crowded(c.address, l.settings.Healthy()) {
		return true
	}
	last := c.address
	c.disconnect()
	address := l.choose(c.number, l.settings.Healthy(), last)
	if address == "" {
		return false
	}
	etcd, err := l.settings.Client(address)
	if err != nil {
		l.failed.Add(1)
		return false
	}
	c.etcd, c.address, c.good = etcd, address, l.settings.Now()
	return true
}

// choose takes the member that the fewest clients speak to; avoided only if
// there is no other.
func (l *Load) choose(number int, members []string, avoided string) string {
	l.mu.Lock()
	defer l.mu.Unlock()
	delete(l.pinned, number)
	used := l.used()
	best := ""
	for _, address := range slices.Sorted(slices.Values(members)) {
		if address == avoided && len(members) > 1 {
			continue
		}
		if best == "" || used[address] < used[best] {
			best = address
		}
	}
	if best != "" {
		l.pinned[number] = best
	}
	return best
}

// used counts the clients of each member; the caller holds l.mu.
func (l *Load) used() map[string]int {
	used := map[string]int{}
	for _, address := range l.pinned {
		used[address]++
	}
	return used
}

// crowded reports whether some member has far fewer clients, such as one that has just
// joined.
func (l *Load) crowded(address string, members []string) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	used := l.used()
	return slices.ContainsFunc(members, func(m string) bool { return used[m]+1 < used[address] })
}

func (c *client) disconnect() {
	if c.etcd == nil {
		return
	}
	// Nothing is lost with the connection: every answer was waited for.
	_ = c.etcd.Close()
	c.etcd = nil
}

// keys hands out the keys that are in use.
type keys struct {
	mu     sync.Mutex
	prefix string
	random *rand.Rand
	made   int
	active []string
	writes map[string]int
}

func (k *keys) pick() string {
	k.mu.Lock()
	defer k.mu.Unlock()
	for len(k.active) < keysAtOnce {
		k.made++
		k.active = append(k.active, fmt.Sprintf("%s%06d", k.prefix, k.made))
	}
	return k.active[k.random.IntN(len(k.active))]
}

func (k *keys) wrote(key string) {
	k.mu.Lock()
	defer k.mu.Unlock()
	if k.writes == nil {
		k.writes = map[string]int{}
	}
	if k.writes[key]++; k.writes[key] >= writesPerKey {
		delete(k.writes, key)
		k.active = slices.DeleteFunc(k.active, func(active string) bool { return active == key })
	}
}

// ErrIncomplete says that the end state could not be read whole.
var ErrIncomplete = errors.New("the load's keys could not be read to the end")

// pageSize keeps an answer below what a client accepts.
const pageSize = 500

// ReadBack reads all keys of the load, linearizably, and hands each to record.
// Nothing may be writing them.
func ReadBack(ctx context.Context, etcd *clientv3.Client, prefix string, now func() time.Duration, record func(history.Final)) error {
	from, end := prefix, clientv3.GetPrefixRangeEnd(prefix)
	for {
		call := now()
		response, err := etcd.Get(ctx, from, clientv3.WithRange(end), clientv3.WithLimit(pageSize))
		if err != nil {
			return errors.Join(ErrIncomplete, err)
		}
		for _, kv := range response.Kvs {
			record(history.Final{Key: string(kv.Key), Value: string(kv.Value), Revision: kv.ModRevision, Call: call, Return: now()})
		}
		if !response.More || len(response.Kvs) == 0 {
			return nil
		}
		from = string(response.Kvs[len(response.Kvs)-1].Key) + "\x00"
	}
}
