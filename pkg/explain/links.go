package explain

import (
	"slices"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/gate"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
)

// BrokenLink says that one member cannot connect to the peer port of another (rule R21.4).
type BrokenLink struct {
	From   string `json:"from"`
	FromID string `json:"fromID"`
	To     string `json:"to"`
	ToID   string `json:"toID"`
	Error  string `json:"error"`
	// Weakness is set for a link that is half broken.
	Weakness facts.Weakness `json:"weakness,omitempty"`
}

func brokenLinks(v *facts.View) (all []BrokenLink) {
	for _, l := range v.BrokenLinks() {
		all = append(all, BrokenLink{
			v.Member(l.From).Label(), l.From.String(), v.Member(l.To).Label(), l.To.String(), l.Error, l.Weakness.Lasting(),
		})
	}
	return all
}

// LinksOutdated reports whether the decisions in a diagnosed document rest on other links than the diagnosis has found.
func (e *Explanation) LinksOutdated() bool {
	var known, found []string
	for _, l := range e.BrokenLinks {
		known = append(known, l.FromID+" "+l.ToID)
	}
	for _, l := range e.Diagnosis.Links {
		found = append(found, l.From.String()+" "+l.To.String())
	}
	slices.Sort(known)
	slices.Sort(found)
	return e.Diagnosis.LinksJudged && !slices.Equal(known, found)
}

// spare returns the nodes whose drain the operator lets pass although a broken link or a weak voter blocks all
// evictions (rule R7.4).
func (b *builder) spare(g *Guard) (nodes []string) {
	if len(g.Holds) == 0 || slices.ContainsFunc(g.Holds, func(h Hold) bool { return !reason.Reason(h.Reason).Is(reason.BlocksSomeDrains) }) {
		return nil
	}
	for _, m := range b.view.SortedMembers {
		if permit, _ := gate.Ask(b.view, gate.Drain, m); permit.Granted() && !m.Learner && m.NodeName != "" {
			nodes = append(nodes, string(m.NodeName))
		}
	}
	return nodes
}
