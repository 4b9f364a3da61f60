package explain

import (
	"strings"
	"testing"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	ft "github.com/openshift/cluster-etcd-operator/pkg/decide/facts/factstest"
)

// The lab's scenarios look for these words, and take too long to show that one has changed.
func TestTheDetailsHaveWhatScenariosLookFor(t *testing.T) {
	for want, edits := range map[string][]ft.Edit{
		brokenLink:                   {ft.Cut(ft.B, ft.C)},
		"drops those of full size":   {ft.Cut(ft.B, ft.C), ft.Link(ft.B, ft.C, func(l *facts.Link) { l.Weakness = facts.WeakSize })},
		"the disk of node-b is full": {ft.Member(ft.B, func(m *facts.Member) { m.Weakness = facts.WeakFullDisk })},
		" HOLD ":                     {ft.Held(ft.B)},
		"machine-b has authoritative API: ClusterAPI": {ft.Machine(ft.B, func(m *facts.Machine) { m.ClusterAPI = true })},
		"EtcdDisabled": {ft.Unhealthy(ft.B, time.Hour), ft.Node(ft.B, func(n *facts.Node) { n.Etcd.Cause = facts.HostDisabled })},
	} {
		g := ourGather(t, edits...)
		g.publish(edits...)
		g.says("", want, "!oc delete", "!STOCK")
	}
}

func TestAStockClusterIsNotAskedForAFieldThatItsOperatorDoesNotWrite(t *testing.T) {
	for value, advised := range map[string]bool{"other: 3": false, "replicas: many": true} {
		g := stockGather(t)
		g.replace(etcdResource, "replicas: 3", value)
		if text, _ := g.run("explain", "--details", "--from-dir"); strings.Contains(text, "[InputUnreadable]") != advised {
			t.Errorf("%s:\n%s", value, text)
		}
	}
}
