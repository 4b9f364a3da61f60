package explain

import (
	"strings"
	"testing"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts/factstest"
	"github.com/openshift/cluster-etcd-operator/pkg/observe/mustgather/mustgathertest"
)

func TestAMustGatherShowsTheCauseWithWhichAHostExited(t *testing.T) {
	s := factstest.New(factstest.Unhealthy(factstest.B, time.Hour), factstest.Node(factstest.B, func(n *facts.Node) {
		n.Etcd.ContainerRunning, n.Etcd.Cause, n.Etcd.CauseMessage = facts.False, facts.HostDiskFull, "no space left on device"
	}))
	text := run(t, "text", func(files map[string]string) {
		for name, content := range mustgathertest.Files(&s) {
			files[name] = content
		}
	})
	words := strings.Join(strings.Fields(text), " ")
	const want = "WAITING etcd is down on node node-b because its disk is full: no space left on device [R12.7 EtcdDiskFull] to unblock: free space"
	if !strings.Contains(words, want) || strings.Contains(words, "delete") || strings.Contains(words, facts.HostStatusFormat) {
		t.Errorf("want %q, no advice to delete and no JSON in:\n%s", want, text)
	}
}
