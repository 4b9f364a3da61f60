//go:build integration

package etcd

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"strconv"
	"strings"
	"testing"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"google.golang.org/grpc"

	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
)

// startChecked starts three members with the pod's corruption check, and with WALs that have snapshots.
func startChecked(t *testing.T) *cluster {
	t.Helper()
	c := startAsPods(t, 3)
	for _, h := range c.hosts {
		h.more = []string{"--snapshot-count=100", initialCheck}
	}
	c.powerCut(t, func() {}, c.hosts...)
	c.serves(t, c.hosts[0])
	return c
}

// powerCut kills all members, and starts some of them in order.
func (c *cluster) powerCut(t *testing.T, meanwhile func(), returning ...*host) {
	t.Helper()
	for _, h := range c.hosts {
		h.process.Kill()
	}
	meanwhile()
	for _, h := range returning {
		c.startAgain(t, h)
	}
}

// churn uses etcd as an API server does: it writes with and without a lease, deletes, and sometimes compacts.
func (c *cluster) churn(t *testing.T, h *host, random *rand.Rand, writes int) {
	t.Helper()
	c.eventually(t, "keys are changed", func(*etcdclient.Client) error {
		return c.at(t, h, func(conn *grpc.ClientConn) error {
			kv := pb.NewKVClient(conn)
			lease, err := pb.NewLeaseClient(conn).LeaseGrant(t.Context(), &pb.LeaseGrantRequest{TTL: 86400})
			for ; writes > 0 && err == nil; writes-- {
				key := fmt.Appendf(nil, "churn-%02d", random.IntN(60))
				put := &pb.PutRequest{Key: key, Value: bytes.Repeat(key, random.IntN(40)), Lease: lease.ID * random.Int64N(2)}
				if random.IntN(4) > 0 {
					_, err = kv.Put(t.Context(), put)
					continue
				}
				var gone *pb.DeleteRangeResponse
				gone, err = kv.DeleteRange(t.Context(), &pb.DeleteRangeRequest{Key: key, RangeEnd: append(key[:7:7], '~')})
				if err == nil && gone.Deleted > 0 && random.IntN(8) == 0 {
					_, err = kv.Compact(t.Context(), &pb.CompactionRequest{Revision: gone.Header.Revision - random.Int64N(2)})
				}
			}
			return err
		})
	})
}

// held returns all keys of a member, and the hash of their history.
func (c *cluster) held(t *testing.T, h *host) (keys string, history uint32, err error) {
	ctx, cancel := context.WithTimeout(t.Context(), etcdclient.ProbeTimeout)
	defer cancel()
	err = c.at(t, h, func(conn *grpc.ClientConn) error {
		all, err := pb.NewKVClient(conn).Range(ctx, &pb.RangeRequest{Key: []byte{0}, RangeEnd: []byte{0}})
		if err != nil {
			return err
		}
		hash, err := pb.NewMaintenanceClient(conn).HashKV(ctx, &pb.HashKVRequest{})
		keys, history = fmt.Sprint(all.Header.Revision, all.Kvs), hash.GetHash()
		return err
	})
	return keys, history, err
}

// settles restarts a member as the kubelet does until it reports damage or holds the same data as another member.
func (c *cluster) settles(t *testing.T, h, healthy *host) (damaged, servedWrong bool) {
	t.Helper()
	c.eventually(t, "it serves the right data or reports damage", func(*etcdclient.Client) error {
		if !h.process.Runs() {
			c.startAgain(t, h)
		}
		if said, _ := ready(h); strings.Contains(said, reportsDamage) {
			damaged = true
			return nil
		}
		keys, history, err := c.held(t, h)
		if err != nil {
			return err
		}
		wantKeys, wantHistory, err := c.held(t, healthy)
		if err == nil && (keys != wantKeys || history != wantHistory) {
			servedWrong, err = servedWrong || keys != wantKeys, errors.New("it has other data")
		}
		return err
	})
	return damaged, servedWrong
}

// rejoin does the operator's part for a member that reports damage.
func (c *cluster) rejoin(t *testing.T, h *host) {
	t.Helper()
	c.remove(t, h)
	h.process.Kill()
	c.add(t, h)
	c.startAgain(t, h)
	c.serves(t, h)
	c.change(t, func(client *etcdclient.Client, list etcdclient.MemberList, change etcdclient.Change) error {
		return client.Promote(t.Context(), change, idOf(list, h))
	})
	if damaged, wrong := c.settles(t, h, c.hosts[0]); damaged || wrong {
		t.Fatalf("after it has rejoined, damaged is %t and wrong data %t", damaged, wrong)
	}
}

// stayUp fails if a member has exited or does not serve. Nothing restarts these members.
func (c *cluster) stayUp(t *testing.T, hosts ...*host) {
	t.Helper()
	for _, h := range hosts {
		if !h.process.Runs() {
			t.Fatalf("the healthy member %s has stopped", h.name)
		}
		c.serves(t, h)
	}
}

// R12.2, R17.4. BIT_FLIPS is the number of flips. Every fifth one happens during a power cut of all hosts.
func TestAFlippedBitCostsAtMostItsOwnMember(t *testing.T) {
	t.Parallel()
	flips, err := strconv.Atoi(cmp.Or(os.Getenv("BIT_FLIPS"), "3"))
	if err != nil {
		t.Fatalf("BIT_FLIPS must be a number: %v", err)
	}
	random := rand.New(rand.NewPCG(uint64(flips), 0))
	c := startChecked(t)
	h, healthy := c.hosts[2], c.hosts[:2]
	c.churn(t, h, random, 200)
	rejoined := 0
	for i := range flips {
		c.churn(t, h, random, 20)
		c.commit(t, h)
		var what string
		flipBit := func() {
			path, used := h.log(t)
			if i%2 == 0 {
				content, _ := os.ReadFile(h.database())
				path, used = h.database(), len(bytes.TrimRight(content, "\x00"))
			}
			at, bit := random.IntN(used), random.IntN(8)
			what = fmt.Sprintf("flip %d, bit %d of byte %d of %s", i+1, bit, at, strings.TrimPrefix(path, h.data()))
			if err := spoil(path, at, 1, func(b []byte) { b[0] ^= 1 << bit }); err != nil {
				t.Fatal(err)
			}
			t.Log(what)
		}
		cut := i%5 == 4
		if h.process.Kill(); cut {
			c.powerCut(t, flipBit, h, healthy[0], healthy[1])
		} else {
			flipBit()
			// If it was the leader, the others have quorum only after an election. Before that, its start is like one
			// after a power cut.
			c.stayUp(t, healthy...)
		}
		damaged, wrong := c.settles(t, h, healthy[0])
		if wrong && !cut {
			t.Errorf("%s: it has served wrong data although the others had quorum", what)
		}
		c.stayUp(t, healthy...)
		if damaged {
			t.Log("it reports damage, and rejoins")
			rejoined++
			c.rejoin(t, h)
		}
	}
	c.stayUp(t, c.hosts...)
	t.Logf("%d flips: the member rejoined after %d, and served the right data after the others", flips, rejoined)
}
