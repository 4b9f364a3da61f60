package space

import (
	"cmp"
	"context"
	"crypto/tls"
	"log/slog"
	"slices"
	"syscall"
	"testing"
	"testing/synctest"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/defrag"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient/etcdclienttest"
)

type fullDisk struct {
	etcdclient.Conn
	attempts *int
}

func (d fullDisk) Defragment(context.Context) error {
	*d.attempts++
	return syscall.ENOSPC
}

func TestAHostRestsAfterADefragmentationThatFailed(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		etcd, attempts := etcdclienttest.New(t, etcdclienttest.Options{}), 0
		client := etcdclient.New(etcdclient.Config{TLS: etcd.TLS(), Dial: func(urls []string, credentials func() (*tls.Config, error)) (etcdclient.Conn, error) {
			c, err := etcd.Dial(urls, credentials)
			return fullDisk{c, &attempts}, err
		}})
		defer client.Close()
		k := &keeper{client: client, endpoint: etcd.Endpoints()[0]}
		list, err := client.MemberList(t.Context(), []string{k.endpoint})
		if err != nil {
			t.Fatal(err)
		}
		for range 2 * rest / hurry {
			_ = k.defragment(t.Context(), &list, 0)
			time.Sleep(hurry)
		}
		if attempts != 2 {
			t.Errorf("%d attempts, want 2", attempts)
		}
	})
}

// nearlyFull is a member whose file has reached the quota, of which 90 % are in use.
type nearlyFull struct {
	fullDisk
	compacting func()
	metrics    *error
}

func (n nearlyFull) Status(ctx context.Context) (etcdclient.Header, etcdclient.Status, error) {
	header, status, err := n.Conn.Status(ctx)
	status.DatabaseBytes, status.DatabaseUsed, status.DatabaseLimit = 1000, 900, 1000
	return header, status, err
}

func (n nearlyFull) Compact(context.Context, int64) error {
	n.compacting()
	return nil
}

func (n nearlyFull) Activity(context.Context) (etcdclient.Activity, error) {
	return etcdclient.Activity{}, *n.metrics
}

// R18.3
func TestAHostDefragmentsOnWhatItSeesAfterItsCompaction(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		etcd, attempts := etcdclienttest.New(t, etcdclienttest.Options{}), 0
		var metrics error
		compacting := func() {}
		client := etcdclient.New(etcdclient.Config{TLS: etcd.TLS(), Dial: func(urls []string, credentials func() (*tls.Config, error)) (etcdclient.Conn, error) {
			c, err := etcd.Dial(urls, credentials)
			return nearlyFull{fullDisk{c, &attempts}, func() { compacting() }, &metrics}, err
		}})
		defer client.Close()
		list, err := client.MemberList(t.Context(), etcd.Endpoints())
		if err != nil {
			t.Fatal(err)
		}
		members := slices.SortedFunc(slices.Values(list.Members), func(a, b etcdclient.Member) int { return cmp.Compare(a.ID, b.ID) })
		k := &keeper{
			client: client, endpoint: members[0].ClientURLs[0], now: time.Now, log: slog.New(slog.DiscardHandler), compacted: 1, flushes: 1,
			diskFree: func(context.Context) (int64, error) { return 1 << 40, nil },
		}
		// The leader would hand over first. It is cut off until another one leads.
		etcd.CutOff(t, members[0].ID)
		time.Sleep(time.Minute)
		etcd.Reconnect(t, members[0].ID)
		time.Sleep(time.Minute)
		etcd.Exhaust(t, members[0].ID)
		_, status, _ := client.Status(t.Context(), k.endpoint)
		follower := members[1].ID
		if follower == status.Leader {
			follower = members[2].ID
		}

		compacting = func() { etcd.Pause(t, follower) }
		if _, err := k.takeStep(t.Context()); attempts != 0 || k.logged != defrag.WaitForVoter {
			t.Fatalf("a voter stops during the compaction: %d attempts, step %q, error %v", attempts, k.logged, err)
		}
		compacting = func() {}
		etcd.Resume(t, follower)
		// A call that was not sent has stalled nobody, so the next one need not wait.
		for _, metrics = range []error{syscall.ECONNRESET, nil} {
			_, err = k.takeStep(t.Context())
		}
		if attempts != 1 {
			t.Errorf("all voters answer: %d attempts, step %q, error %v", attempts, k.logged, err)
		}
	})
}
