//go:build integration

package etcd

import (
	"context"
	"errors"
	"fmt"
	"math"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	"google.golang.org/grpc"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/defrag"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient/etcdclienttest"
	"github.com/openshift/cluster-etcd-operator/pkg/host/space"
)

// spaceHelper is space.Run for one host, with a clock and a disk that the test sets.
type spaceHelper struct {
	// seconds is the time, free the room on the disk, and checks how often the helper has read the clock.
	seconds, free, checks atomic.Int64
	// diskChecks is how often it has asked for the room on the disk.
	diskChecks atomic.Int64
}

func (c *cluster) helpWithSpace(t *testing.T, h *host, free int64) *spaceHelper {
	helper := &spaceHelper{}
	helper.free.Store(free)
	var running sync.WaitGroup
	t.Cleanup(running.Wait)
	running.Go(func() {
		space.Run(t.Context(), space.Config{
			Endpoint: h.url(clientPort), TLS: c.files, Log: t.Output(),
			Now: func() time.Time {
				defer helper.checks.Add(1)
				return time.Unix(helper.seconds.Load(), 0)
			},
			DiskFree: func(context.Context) (int64, error) {
				defer helper.diskChecks.Add(1)
				return helper.free.Load(), nil
			},
		})
	})
	return helper
}

// awaitCount waits until a counter has grown by n.
func (c *cluster) awaitCount(t *testing.T, what string, counter *atomic.Int64, n int64) {
	t.Helper()
	want := counter.Load() + n
	c.eventually(t, what, func(*etcdclient.Client) error {
		if got := counter.Load(); got < want {
			return fmt.Errorf("%d times of %d", got, want)
		}
		return nil
	})
}

func (c *cluster) withKV(t *testing.T, h *host, do func(pb.KVClient) error) error {
	return rpctypes.Error(c.at(t, h, func(conn *grpc.ClientConn) error { return do(pb.NewKVClient(conn)) }))
}

func (c *cluster) putSmall(t *testing.T, h *host) error {
	return c.withKV(t, h, func(kv pb.KVClient) error {
		_, err := kv.Put(t.Context(), &pb.PutRequest{Key: []byte("small"), Value: []byte("value")})
		return err
	})
}

// R18.3: a cleanup deletes while it reads pages, and a defragmentation writes a copy of the database.
func TestAFullEtcdKeepsRecentHistoryAndDefragmentsOnlyWithRoom(t *testing.T) {
	t.Parallel()
	c := start(t, etcdclienttest.Options{Voters: 1})
	h := c.hosts[0]
	// The data exceeds the quota. After the deletion below, about 90 % of the quota stay in use.
	for i := range 40 {
		must(t, c.withKV(t, h, func(kv pb.KVClient) error {
			_, err := kv.Put(t.Context(), &pb.PutRequest{Key: fmt.Appendf(nil, "%03d", i), Value: make([]byte, 30<<10)})
			return err
		}))
	}
	h.process.Kill()
	h.smallQuota = true
	c.run(t, h)
	c.eventually(t, "etcd is full", func(*etcdclient.Client) error {
		if err := c.putSmall(t, h); !errors.Is(err, rpctypes.ErrNoSpace) {
			return errors.Join(errors.New("it is not"), err)
		}
		return nil
	})
	client := etcdclient.New(etcdclient.Config{TLS: c.files})
	defer client.Close()
	status := func() etcdclient.Status {
		_, s, err := client.Status(t.Context(), h.url(clientPort))
		must(t, err)
		return s
	}
	full := status()
	readPage := func() error {
		return c.withKV(t, h, func(kv pb.KVClient) error {
			_, err := kv.Range(t.Context(), &pb.RangeRequest{Key: []byte("020"), Revision: full.Revision})
			return err
		})
	}
	must(t, c.withKV(t, h, func(kv pb.KVClient) error {
		_, err := kv.DeleteRange(t.Context(), &pb.DeleteRangeRequest{Key: []byte("000"), RangeEnd: []byte("012")})
		return err
	}))

	helper := c.helpWithSpace(t, h, 0)
	c.awaitCount(t, "the host sees the revision", &helper.checks, 1)
	helper.seconds.Store(59)
	c.awaitCount(t, "the host checks again", &helper.checks, 2)
	if err := readPage(); err != nil {
		t.Errorf("a page of a list that began less than a minute ago: %v", err)
	}
	helper.seconds.Store(60)
	c.awaitCount(t, "the host wants to defragment", &helper.diskChecks, 2)
	compacted := status()
	if err := readPage(); !errors.Is(err, rpctypes.ErrCompacted) || compacted.DatabaseUsed*100 <= smallQuota*80 {
		t.Errorf("after a minute %d bytes are in use, and the old revision gives %v", compacted.DatabaseUsed, err)
	}
	if err := c.putSmall(t, h); !errors.Is(err, rpctypes.ErrNoSpace) || compacted.DatabaseBytes < full.DatabaseBytes {
		t.Errorf("on a full disk the file went from %d to %d bytes: %v", full.DatabaseBytes, compacted.DatabaseBytes, err)
	}
	helper.free.Store(defrag.DiskNeeded(smallQuota))
	c.eventually(t, "it accepts writes", func(*etcdclient.Client) error { return c.putSmall(t, h) })
}

// R18.3: lifting the alarm takes no member away.
func TestAVoterThatIsDownDoesNotKeepEtcdReadOnly(t *testing.T) {
	t.Parallel()
	c := start(t, etcdclienttest.Options{Voters: 3})
	h := c.hosts[0]
	for id, other := range c.ids {
		if other == c.hosts[2] {
			c.Exhaust(t, id)
		}
	}
	c.hosts[2].process.Kill()
	c.eventually(t, "the others have a leader and the alarm", func(client *etcdclient.Client) error {
		list, err := client.MemberList(t.Context(), []string{h.url(clientPort)})
		if err != nil {
			return err
		}
		alarms, err := client.OutOfSpace(t.Context(), list)
		if !slices.ContainsFunc(list.Members, func(m etcdclient.Member) bool { return slices.Contains(alarms, m.ID) }) {
			return errors.Join(errors.New("there is no alarm"), err)
		}
		return nil
	})
	c.helpWithSpace(t, h, math.MaxInt64)
	c.eventually(t, "it accepts writes", func(*etcdclient.Client) error { return c.putSmall(t, h) })
}
