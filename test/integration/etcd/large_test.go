//go:build integration

package etcd

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"google.golang.org/grpc"

	"github.com/openshift/cluster-etcd-operator/internal/keyspace"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient/etcdclienttest"
)

// enlarge makes the database a large one.
func (c *cluster) enlarge(t *testing.T) {
	t.Helper()
	next := 0
	c.eventually(t, "the database is large", func(*etcdclient.Client) error {
		return c.at(t, c.hosts[0], func(conn *grpc.ClientConn) error {
			for ; next < facts.LargeDatabaseBytes>>20+4; next++ {
				put := &pb.PutRequest{Key: fmt.Appendf(nil, "large-%d", next), Value: make([]byte, 1<<20)}
				if _, err := pb.NewKVClient(conn).Put(t.Context(), put); err != nil {
					return err
				}
			}
			return nil
		})
	})
}

// compactor returns a function that does what an API server does every five minutes.
func (c *cluster) compactor(t *testing.T) func() {
	var last int64
	return func() {
		// One that fails, as in an election, is made up for by the next.
		_ = c.at(t, c.hosts[0], func(conn *grpc.ClientConn) error {
			kv := pb.NewKVClient(conn)
			put, err := kv.Put(t.Context(), &pb.PutRequest{Key: []byte(keyspace.CompactionKey), Value: fmt.Append(nil, last)})
			if err == nil && last > 0 {
				_, err = kv.Compact(t.Context(), &pb.CompactionRequest{Revision: last, Physical: true})
			}
			last = put.GetHeader().GetRevision()
			return err
		})
	}
}

// hashesRead returns how often each member has read its database for a hash.
func hashesRead(t *testing.T, hosts ...*host) (counts []string) {
	t.Helper()
	for _, h := range hosts {
		metrics, err := etcdclient.GetAs(t.Context(), h.healthURL()+"/metrics", nil, io.ReadAll)
		must(t, err)
		_, rest, found := strings.Cut(string(metrics), "etcd_mvcc_hash_rev_duration_seconds_count ")
		if !found {
			t.Fatal("etcd does not count its hashes")
		}
		counts = append(counts, strings.Fields(rest)[0])
	}
	return counts
}

// R18.6, R12.2, R16.3
func TestAWrongValueInALargeDatabaseIsFoundWithoutStallingAVoter(t *testing.T) {
	c := startChecked(t)
	bad, compact := c.hosts[2], c.compactor(t)
	c.runsUnwatched(t, bad)
	c.put(t, bad, 0, 20)
	c.enlarge(t)
	for _, h := range c.hosts {
		c.commit(t, h)
	}
	before := hashesRead(t, c.hosts[:2]...)
	c.backUp(t, c.hosts[0])

	must(t, bad.spoilKey(10, 100, 1, flip))
	c.poll(t, time.Second, time.Minute, "the stored hashes differ", func(client *etcdclient.Client) error {
		compact()
		list, err := client.MemberList(t.Context(), c.Endpoints())
		must(t, err)
		copies, err := client.StoredCopies(t.Context(), list.ClusterID, list.Members)
		for _, one := range copies {
			equal := facts.Count(copies, func(other etcdclient.Copy) bool { return other.Data == one.Data })
			if (equal == 1) != (one.Member == idOf(list, bad)) {
				t.Errorf("got %+v", copies)
			}
		}
		return err
	})
	if made, _ := newest(t, c.backUp(t, bad)); made.Manifest.Doubt != reason.BackupOfOutvotedMember {
		t.Errorf("its backup is marked with %q", made.Manifest.Doubt)
	}

	bad.process.Kill()
	c.startAgain(t, bad)
	c.serves(t, bad)
	c.poll(t, 2*time.Second, 2*time.Minute, "the damaged member is stopped", func(*etcdclient.Client) error {
		if bad.said("Stopping etcd") {
			return nil
		}
		compact()
		return errors.New(bad.process.Tail())
	})
	if after := hashesRead(t, c.hosts[:2]...); !slices.Equal(before, after) {
		t.Errorf("the other voters had read their databases %v times, and now %v times", before, after)
	}
}

// R12.2
func TestANewMemberReceivesALargeDatabaseOnceAndOpensItOnce(t *testing.T) {
	c := start(t, etcdclienttest.Options{Voters: 1})
	c.enlarge(t)
	learner := c.addHost(t)
	learner.more = []string{"--log-level=info"}
	c.add(t, learner)
	c.startMember(t, learner)
	c.serves(t, learner)
	log, err := os.ReadFile(filepath.Join(learner.folder, "log"))
	must(t, err)
	if bytes.Count(log, []byte("saved database snapshot to disk")) != 1 || bytes.Count(log, []byte("starting an etcd server")) != 1 {
		t.Errorf("its log:\n%s", log)
	}
}
