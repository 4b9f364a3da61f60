package membership

import (
	"slices"
	"testing"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/membership"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass"
)

// R5.5: if every voter has moved, none counts as healthy.
func TestAPeerURLIsUpdatedThroughAMemberThatHasMoved(t *testing.T) {
	const url = "https://192.0.2.99:2380"
	run(t, func(h *harness) {
		h.settle()
		h.sync(h.observe(func(p *pass.Pass) {
			for i := range p.Snapshot.Members {
				p.Snapshot.Members[i].Unreachable = true
			}
			d := &p.Membership
			d.Action, d.Target, d.PeerURL = membership.UpdatePeerURL, membership.Target{Member: h.id(2), Name: "node-b"}, url
			d.Finding = reason.Finding{Reason: reason.UpdatingPeerURL, Subject: "node-b", Other: url}
		}))
		if list := h.list(); !slices.Equal(list.Find(h.id(2)).PeerURLs, []string{url}) {
			t.Errorf("got members %v", list.Members)
		}
		h.wantEvents(eventUpdate)
	})
}
