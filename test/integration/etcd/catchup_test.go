//go:build integration

package etcd

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient/etcdclienttest"
)

// R12.2: a learner that gets a snapshot does not sit out the timeout of the request with which it announces itself.
func TestALearnerThatNeedsASnapshotDoesNotWaitForATimeout(t *testing.T) {
	c := start(t, etcdclienttest.Options{Voters: 1})
	leader, learner := c.hosts[0], c.addHost(t)
	leader.process.Kill()
	c.run(t, leader, "--snapshot-catchup-entries=10")
	c.serves(t, leader)
	c.Write(t, 250)
	// A long election timeout makes the request timeout 25 s, about that of OpenShift's etcd.
	learner.more = []string{"--log-level=info", "--election-timeout=10000"}
	c.add(t, learner)
	c.startMember(t, learner)
	c.serves(t, learner)
	content, err := os.ReadFile(filepath.Join(learner.folder, "log"))
	if err != nil {
		t.Fatal(err)
	}
	if log := string(content); !strings.Contains(log, "applied snapshot") || strings.Contains(log, "failed to publish") {
		t.Errorf("it got no snapshot, or it waited:\n%s", log)
	}
}
