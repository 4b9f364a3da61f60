package factstest

import (
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
)

// Held puts a hold on the Nodes of some hosts, or on the etcd resource if none is given. It ends a day after Epoch.
func Held(hosts ...Host) Edit {
	return func(w *World) {
		hold := facts.Hold{Value: "until 2026-01-02T00:00:00Z", InForce: true, Changes: Epoch.Add(24 * time.Hour)}
		if len(hosts) == 0 {
			w.Hold = hold
		}
		for _, h := range hosts {
			hold.On = h.Node()
			w.Node(h).Hold = hold
		}
	}
}
