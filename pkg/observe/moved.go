package observe

import (
	"slices"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
)

// convertMoves finds the members that have started at another address than their peers know (rule R5.5). A member
// publishes its client URL at each start, while its peer URL changes only on request.
func (c *conversion) convertMoves() {
	for i, listed := range c.Etcd.Members {
		m := &c.s.Members[i]
		serves, err := facts.PeerAddresses(m.Name, listed.ClientURLs)
		if err != nil || len(m.PeerAddresses) == 0 {
			continue
		}
		if slices.ContainsFunc(c.s.Nodes, func(n facts.Node) bool {
			return string(n.Name) == m.Name && slices.Contains(n.Addresses, serves[0]) && !facts.Share(n.Addresses, m.PeerAddresses)
		}) {
			m.MovedTo, m.Unreachable = serves[0], len(c.s.Members) > 1
		}
	}
}
