//go:build integration

package etcd

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
	"github.com/openshift/cluster-etcd-operator/pkg/host/files"
	"github.com/openshift/cluster-etcd-operator/pkg/host/restore"
	memberstart "github.com/openshift/cluster-etcd-operator/pkg/host/start"
)

// startsWithoutQuorum returns when a host's etcd runs, and so has locked its database.
func (c *cluster) startsWithoutQuorum(t *testing.T, h *host) {
	t.Helper()
	c.startAgain(t, h)
	c.eventually(t, "etcd runs", func(*etcdclient.Client) error {
		config, err := c.restoreOn(t, h, "").TLS.Load()
		if err != nil {
			return err
		}
		return etcdclient.Get(t.Context(), h.url(peerPort)+"/version", config, nil)
	})
}

// R17.5: a host that was named as lost comes up while the administrator reads the plan.
func TestACopyThatLacksAcknowledgedWritesIsNotCommitted(t *testing.T) {
	t.Parallel()
	c := startAsPods(t, 2)
	h, flaps := c.hosts[0], c.hosts[1]
	c.put(t, h, 0, 10)
	h.process.Kill()
	flaps.process.Kill()
	config := c.restoreOn(t, h, "")
	config.Lost = []string{flaps.address.String()}
	config.End = func() error { h.process.Kill(); return nil }
	config.Confirm = func(context.Context) error {
		c.startAgain(t, h)
		c.startAgain(t, flaps)
		c.put(t, h, 10, 20)
		h.process.Kill()
		flaps.process.Kill()
		return nil
	}
	ctx, cancel := context.WithTimeout(t.Context(), 2*patience)
	defer cancel()
	if err := restore.Run(ctx, config); err == nil || !strings.Contains(err.Error(), "quorum was back") || isReady(config) {
		t.Fatalf("got %v", err)
	}
	again := c.restoreOn(t, h, "")
	again.Lost = config.Lost
	c.restores(t, h, again, 20)
}

// R17.5: after a power cut, the survivor has locked its database and serves no client.
func TestASurvivorWithoutQuorumIsReadAndNoDamagedHostBlocksIt(t *testing.T) {
	t.Parallel()
	c := startAsPods(t, 2)
	h, other := c.hosts[0], c.hosts[1]
	c.put(t, h, 0, 10)
	c.commit(t, h)
	c.commit(t, other)
	h.process.Kill()
	other.process.Kill()
	c.serveState(t, other)
	must(t, os.WriteFile(filepath.Join(other.data(), "member", "differs"), nil, 0o600))
	must(t, restore.Disable(t.Context(), other.data(), other.folder, func() error { return nil }, t.Output()))
	var disabled memberstart.Disabled
	path := filepath.Join(other.folder, memberstart.DisabledFile)
	if must(t, files.ReadJSON(path, &disabled)); !disabled.Outvoted || disabled.Revision != 11 {
		t.Fatalf("the outvoted host reports %+v", disabled)
	}
	c.startsWithoutQuorum(t, h)
	t.Run("backup", func(t *testing.T) {
		t.Parallel()
		if dirty, _ := filepath.Glob(filepath.Join(c.backUp(t, h), "*POSSIBLY_DIRTY*.db")); len(dirty) != 1 {
			t.Errorf("snapshots that are marked as stale: %v", dirty)
		}
	})
	t.Run("quorum-restore", func(t *testing.T) {
		t.Parallel()
		// As if its damage were in the WAL, and it had one more write.
		disabled.Outvoted, disabled.Revision = false, 12
		must(t, files.WriteJSON(t.Context(), path, disabled))
		config := c.restoreOn(t, h, "")
		refuses(t, config, "up to revision 12, and this host only up to 11")
		var said strings.Builder
		config.Force, config.DryRun, config.Out = true, true, &said
		if err := restore.Run(t.Context(), config); err != nil || !strings.Contains(said.String(), "Those changes will be lost") {
			t.Errorf("with --force: %v, after:\n%s", err, &said)
		}
	})
}

const saysQuorum, saysDisable = "the cluster has quorum", "disable-etcd.sh"

// adviceIs checks the refusals of quorum-restore.sh, and of cluster-restore.sh --at latest.
func (c *cluster) adviceIs(t *testing.T, h *host, when, want, unwanted string) {
	t.Helper()
	config := c.restoreOn(t, h, "")
	config.DryRun = true
	// An hour a call, so that it does not wait for the other pods to end.
	var hours atomic.Int64
	config.Now = func() time.Time { return time.Now().Add(time.Duration(hours.Add(1)) * time.Hour) }
	for _, config.At.Latest = range []bool{false, true} {
		if said := fmt.Sprint(restore.Run(t.Context(), config)); !strings.Contains(said, want) || strings.Contains(said, unwanted) {
			t.Errorf("%s, latest %t: %s", when, config.At.Latest, said)
		}
	}
}

// R17.5
func TestAHostWhoseMemberIsDownSaysThatTheOthersHaveQuorum(t *testing.T) {
	t.Parallel()
	c := startAsPods(t, 3)
	h := c.hosts[0]
	c.put(t, h, 0, 10)
	h.process.Kill()
	c.put(t, c.hosts[1], 10, 20)
	member := filepath.Join(h.data(), "member")
	c.adviceIs(t, h, "with older data", saysQuorum, saysDisable)
	must(t, os.WriteFile(filepath.Join(member, "snap", "db"), []byte("no database"), 0o600))
	c.adviceIs(t, h, "with unreadable data", saysQuorum, saysDisable)
	must(t, os.WriteFile(filepath.Join(member, "differs"), nil, 0o600))
	c.adviceIs(t, h, "with outvoted data", saysQuorum, saysDisable)
	must(t, os.RemoveAll(member))
	c.adviceIs(t, h, "without data", saysQuorum, saysDisable)

	// For a moment, the last member still names a leader.
	c.hosts[2].process.Kill()
	c.adviceIs(t, h, "without quorum", saysDisable, saysQuorum)
}

// R17.5
func TestTheQuorumOfAReplacedClusterIsNoReasonToLeaveItRunning(t *testing.T) {
	t.Parallel()
	c := startAsPods(t, 3)
	h, others := c.hosts[0], c.hosts[1:]
	c.put(t, h, 0, 10)
	config := c.restoreOn(t, h, c.backUp(t, h))
	h.process.Kill()
	for _, other := range others {
		other.process.Kill()
		config.Lost = append(config.Lost, other.address.String())
	}
	c.restores(t, h, config, 10)
	h.process.Kill()
	for _, other := range others {
		must(t, files.WriteJSON(t.Context(), filepath.Join(other.data(), memberstart.RevisionFile), memberstart.Revision{MaxRevision: 11}))
		c.serveState(t, other)
		c.startAgain(t, other)
	}
	c.put(t, others[0], 10, 20)
	c.adviceIs(t, h, "in a split brain", saysDisable, saysQuorum)
}

// R17.1
func TestDisablingAHostAbandonsItsRestore(t *testing.T) {
	t.Parallel()
	c := startAsPods(t, 1)
	h := c.hosts[0]
	c.put(t, h, 0, 10)
	config := c.restoreOn(t, h, c.backUp(t, h))
	c.put(t, h, 10, 20)
	before := memberstart.Revision{ClusterID: c.id(t), MaxRevision: 21}
	path := filepath.Join(h.data(), memberstart.RevisionFile)
	must(t, files.WriteJSON(t.Context(), path, before))
	// The kubelet is in back-off, and the administrator gives up twice.
	for range 2 {
		ctx, giveUp := context.WithCancel(t.Context())
		config.End = func() error { h.process.Kill(); giveUp(); return nil }
		if err := restore.Run(ctx, config); !isReady(config) {
			t.Fatal(err)
		}
	}
	c.disable(t, h, before.ClusterID)
	c.waits(t, h, "etcd is disabled on this host")
	var record memberstart.Revision
	if must(t, files.ReadJSON(path, &record)); record.ClusterID != before.ClusterID || record.MaxRevision != before.MaxRevision {
		t.Errorf("the host reports %+v", record)
	}
	must(t, os.Remove(filepath.Join(h.folder, memberstart.DisabledFile)))
	if count, _ := c.countAt(t, h); count != 20 {
		t.Errorf("%d keys after it was enabled, want 20", count)
	}
}

// R17.1
func TestARestoreAsksHostsThatItDoesNotListAsMembers(t *testing.T) {
	t.Parallel()
	c := startAsPods(t, 2)
	h, other := c.hosts[0], c.hosts[1]
	c.put(t, h, 0, 10)
	config, id := c.restoreOn(t, h, c.backUp(t, h)), c.id(t)
	h.process.Kill()
	newcomer := c.addHost(t)
	own, theirs, unknown := h.url(clientPort), other.url(clientPort), newcomer.url(clientPort)
	must(t, files.WriteJSON(t.Context(), filepath.Join(other.data(), memberstart.RevisionFile), memberstart.Revision{ClusterID: id, MaxRevision: 1}))
	c.serveState(t, other)

	// This host was restored before, and etcd runs on a host from that time.
	h.learns(t, memberstart.Cluster{Endpoints: []string{own}, Former: []string{own, theirs}})
	refuses(t, config, "etcd is running on "+other.name)

	// That host knows a member which joined while this one was down.
	other.process.Kill()
	other.learns(t, memberstart.Cluster{Endpoints: []string{theirs, unknown}})
	must(t, restore.Disable(t.Context(), other.data(), other.folder, func() error { return nil }, t.Output()))
	refuses(t, config, "--lost "+newcomer.address.String())

	// Another one joins, or the CA changes, while the administrator reads the plan.
	config.Lost = []string{newcomer.address.String()}
	config.End = func() error { return errors.New("etcd was stopped") }
	latecomer := c.addHost(t)
	for want, change := range map[string]func(){
		"--lost " + latecomer.address.String(): func() {
			h.learns(t, memberstart.Cluster{Endpoints: []string{own, latecomer.url(clientPort)}})
		},
		"another CA": func() {
			must(t, os.WriteFile(config.TLS.Authorities, append(c.authority.PEM(), c.authority.PEM()...), 0o600))
		},
	} {
		h.learns(t, memberstart.Cluster{Endpoints: []string{own}})
		config.Confirm = func(context.Context) error { change(); return nil }
		if err := restore.Run(t.Context(), config); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want %q", err, want)
		}
	}
}
