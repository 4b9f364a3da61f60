package explain

import (
	"strings"
	"testing"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts/factstest"
)

func TestARestartAtANewAddressIsShownLikeAnInstall(t *testing.T) {
	moved := factstest.Member(a, func(m *facts.Member) { m.OldAddress = true })
	for want, e := range map[string]Explanation{
		"NEXT etcd on node node-a is being restarted at the node's new address":  explained(moved),
		"restart of node-a at its new address allowed":                           explained(moved),
		"restart of node-a at its new address refused: etcd cannot spare node-a": explained(moved, factstest.Cut(b, c)),
		"RestartAtNewAddress node-a: ":                                           explained(moved, factstest.Held()),
	} {
		if !strings.Contains(words(e.Text()), want) {
			t.Errorf("no %q in:\n%s", want, e.Text())
		}
	}
	if e := explained(); e.Rollout.Restart != nil {
		t.Errorf("at rest: %+v", e.Rollout.Restart)
	}
}
