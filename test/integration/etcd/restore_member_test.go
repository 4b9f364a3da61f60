//go:build integration

package etcd

import (
	"errors"
	"os"
	"strconv"
	"strings"
	"testing"

	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
	"github.com/openshift/cluster-etcd-operator/pkg/host/restore"
	memberstart "github.com/openshift/cluster-etcd-operator/pkg/host/start"
)

// R17.6, with the steps of OpenShift's test "Restore snapshot from node on another single unhealthy node".
func TestTheRestoreOfOneMemberWithoutDataLeavesItToTheOperator(t *testing.T) {
	t.Parallel()
	c := startAsPods(t, 3)
	source, other, h := c.hosts[0], c.hosts[1], c.hosts[2]
	c.put(t, source, 0, 10)
	whole := c.restoreOn(t, h, c.backUp(t, source))
	c.put(t, source, 10, 20)
	one := whole
	one.OneMember, one.End = true, func() error { return errors.New("etcd was stopped") }
	says := func(config restore.Config, want string) string {
		t.Helper()
		var said strings.Builder
		config.Out = &said
		if err := restore.Run(t.Context(), config); err != nil || !strings.Contains(said.String(), want) {
			t.Fatalf("%v; want %q in: %s", err, want, &said)
		}
		return said.String()
	}
	// As the pod's etcd-readyz container records it.
	known := memberstart.Cluster{ID: strconv.FormatUint(c.id(t), 16), Endpoints: c.Endpoints()}
	h.learns(t, known)
	wipe := func() {
		t.Helper()
		h.process.Kill()
		h.learns(t, known)
		if err := os.RemoveAll(h.data()); err != nil {
			t.Fatal(err)
		}
		// The others have no quorum until they have elected a leader.
		c.countAt(t, source)
		c.countAt(t, other)
	}
	refuses(t, one, "ETCD_ETCDCTL_RESTORE")

	c.eventually(t, h.name+" leads", func(*etcdclient.Client) error {
		for _, leader := range c.hosts {
			if _, err := c.client(t, leader).MoveLeader(t.Context(), uint64(c.idOf(h))); err == nil {
				return nil
			}
		}
		return errors.New("no member leads")
	})
	c.remove(t, h)
	wipe()
	says(one, "The operator re-adds this member")
	c.rejoins(t, h)
	if count, _ := c.countAt(t, h); count != 20 {
		t.Errorf("%d keys, want those from after the backup too", count)
	}

	// The operator was faster than the deletion of the data.
	wipe()
	says(one, "The operator re-adds this member")

	other.process.Kill()
	source.process.Kill()
	refuses(t, one, "ETCD_ETCDCTL_RESTORE")

	whole.Lost = []string{source.name, other.name}
	dry := whole
	dry.DryRun = true
	for _, config := range []restore.Config{dry, whole} {
		if said := says(config, "nothing is kept for an undo"); strings.Contains(said, "before-restore") {
			t.Errorf("it promises data that does not exist: %s", said)
		}
	}
}
