//go:build integration

package etcd

import (
	"errors"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient/etcdclienttest"
	"github.com/openshift/cluster-etcd-operator/pkg/host/restore"
)

func (h *host) said(text string) bool {
	log, _ := os.ReadFile(filepath.Join(h.folder, "log"))
	return strings.Contains(string(log), text)
}

func (c *cluster) says(t *testing.T, h *host, text string) {
	t.Helper()
	c.eventually(t, h.name+" says "+text, func(*etcdclient.Client) error {
		if !h.said(text) {
			return errors.New(h.process.Tail())
		}
		return nil
	})
}

// R12.2: etcd's own check would stop each healthy member that compares itself with the damaged one.
func TestAfterAPowerCutTheMajorityReplacesAMemberWithAWrongValue(t *testing.T) {
	t.Parallel()
	c := startChecked(t)
	first, second, bad := c.hosts[0], c.hosts[1], c.hosts[2]
	c.put(t, bad, 0, 20)
	for _, h := range c.hosts {
		c.commit(t, h)
	}
	c.powerCut(t, func() {
		if err := bad.spoilKey(10, 100, 1, flip); err != nil {
			t.Fatal(err)
		}
	}, bad)
	c.eventually(t, "the damaged member runs", func(*etcdclient.Client) error {
		if said, _ := ready(bad); !strings.HasPrefix(said, "200") {
			return errors.New(said)
		}
		return nil
	})
	// One against one decides nothing, and both are needed for quorum.
	c.startAgain(t, first)
	c.says(t, bad, "No majority of the voters confirms")
	c.says(t, first, "No majority of the voters confirms")
	c.stayUp(t, first, bad)

	c.startAgain(t, second)
	c.ended(t, bad)
	if damaged, _ := c.settles(t, bad, first); !damaged {
		t.Error("the member with the wrong value serves")
	}
	c.stayUp(t, first, second)
}

// R12.2: the hash of the files must be the one that this version of etcd computes, or healthy members would be removed.
func TestAHealthyMemberAgreesWithTheOthersWhateverItsHistoryAndItsLog(t *testing.T) {
	t.Parallel()
	c := startChecked(t)
	h, random := c.hosts[2], rand.New(rand.NewPCG(1, 0))
	panicked := `{"level":"panic","msg":"tocommit(11) is out of range [lastIndex(5)]. Was the raft log corrupted, truncated, or lost?"}`
	if err := os.WriteFile(filepath.Join(h.folder, "0.log"), []byte(panicked+"\nfatal error: fault\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	c.put(t, h, 0, 3)
	for round := range 6 {
		c.churn(t, h, random, 80)
		c.commit(t, h)
		h.process.Kill()
		if err := os.Remove(filepath.Join(h.folder, "log")); err != nil {
			t.Fatal(err)
		}
		c.put(t, c.hosts[0], round, round+1)
		if damaged, wrong := c.settles(t, h, c.hosts[0]); damaged || wrong || h.said("Cannot ") {
			t.Fatalf("round %d: damaged is %t, wrong data %t", round, damaged, wrong)
		}
	}
}

// R12.2, R17.5
func TestAMemberWhoseWALLostItsEndDoesNotVoteWithoutAMemberList(t *testing.T) {
	t.Parallel()
	c := startAsPods(t, 1)
	h := c.hosts[0]
	c.put(t, h, 0, 50)
	c.commit(t, h)
	c.powerCut(t, func() {
		path, used := h.log(t)
		if err := os.Truncate(path, int64(used-10<<10)); err != nil {
			t.Fatal(err)
		}
	}, h)
	c.waits(t, h, "must not vote")
	// The command that it names keeps what the database has.
	if err := restore.Run(t.Context(), c.restoreOn(t, h, "")); err != nil {
		t.Fatal(err)
	}
	if !h.process.Runs() {
		c.startAgain(t, h)
	}
	if count, _ := c.countAt(t, h); count != 50 {
		t.Errorf("%d keys, want 50", count)
	}
}

// R12.2: etcd applies entries before it saves them, so a power cut can leave a healthy follower like this.
func TestAFollowerWhoseDatabaseIsAheadOfItsWALGivesQuorum(t *testing.T) {
	t.Parallel()
	c := startAsPods(t, 2)
	h, old := c.follower(t), t.TempDir()
	log := filepath.Join(h.data(), "member", "wal")
	if err := os.CopyFS(old, os.DirFS(log)); err != nil {
		t.Fatal(err)
	}
	c.put(t, h, 0, 10)
	c.commit(t, h)
	c.powerCut(t, func() {
		if err := errors.Join(os.RemoveAll(log), os.Rename(old, log)); err != nil {
			t.Fatal(err)
		}
	}, c.hosts...)
	if count, _ := c.countAt(t, h); count != 10 {
		t.Errorf("%d keys, want 10", count)
	}
}

// R12.2: the database is as old as the WAL, so only the leader knows.
func TestAMemberThatLostWhatOnlyTheLeaderKnowsDoesNotVote(t *testing.T) {
	t.Parallel()
	c := startAsPods(t, 3)
	h, old := c.follower(t), t.TempDir()
	h.process.Kill()
	if err := os.CopyFS(old, os.DirFS(h.data())); err != nil {
		t.Fatal(err)
	}
	c.startAgain(t, h)
	c.put(t, h, 0, 10)
	h.process.Kill()
	if err := errors.Join(os.RemoveAll(h.data()), os.Rename(old, h.data())); err != nil {
		t.Fatal(err)
	}
	c.startAgain(t, h)
	c.waits(t, h, reportsDamage)
	c.powerCut(t, func() {}, h)
	c.waits(t, h, "must not vote")
}

// R12.2
func TestAnOldWALFileThatEtcdDoesNotNeedKeepsNoMemberDown(t *testing.T) {
	t.Parallel()
	c := start(t, etcdclienttest.Options{Voters: 1})
	h := c.hosts[0]
	h.process.Kill()
	h.more = []string{"--snapshot-count=100"}
	c.startMember(t, h)
	c.serves(t, h)
	oldest, _ := h.log(t)
	// A file of the WAL has 64 MB.
	c.Delete(t, 64<<20)
	c.put(t, h, 0, 300)
	if newest, _ := h.log(t); newest == oldest {
		t.Fatal("the WAL has only one file")
	}
	c.powerCut(t, func() {
		if err := spoil(oldest, 0, 512, func(b []byte) { clear(b) }); err != nil {
			t.Fatal(err)
		}
	}, h)
	if count, _ := c.countAt(t, h); count != 300 {
		t.Errorf("%d keys, want 300", count)
	}
}
