package members

import (
	"slices"
	"time"

	operatorv1 "github.com/openshift/api/operator/v1"
	"github.com/openshift/library-go/pkg/operator/v1helpers"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/gate"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
	"github.com/openshift/cluster-etcd-operator/pkg/observe"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass"
)

const (
	// LinksDegraded is the type of the condition that names broken links (rule R21.4).
	LinksDegraded = "EtcdPeerLinksDegraded"
	// errorInterval is the least time between two reports that differ only in errors. One fault can alternate between
	// a timeout and "no route to host".
	errorInterval = time.Minute
)

// linkReport is what the controller says about links.
type linkReport struct {
	broken  []facts.Link
	changed time.Time
	// condition has no type until a pass has known the member list.
	condition operatorv1.OperatorCondition
}

// updateLinks takes in a pass that knows the member list. The first one continues the last process's report.
func (c *controller) updateLinks(view *facts.View) {
	r, now := &c.links, c.Clock.Now()
	if r.condition.Type == "" {
		if published, err := c.Cached.Get(configMap); err == nil {
			r.broken = observe.LinksReportedIn(published.Data)
		}
	}
	same := func(a, b facts.Link) bool {
		return observe.SameEnds(a, b) && a.Weakness.Lasting() == b.Weakness.Lasting() && (pass.SayTheSame(a.Error, b.Error) || now.Sub(r.changed) < errorInterval)
	}
	if broken := observe.LinksToReport(view, r.broken); !slices.EqualFunc(broken, r.broken, same) {
		r.broken, r.changed = broken, now
	}
	var lines []pass.Line
	var last reason.Finding
	for _, l := range r.broken {
		last = gate.AboutLink(view, l)
		lines = append(lines, pass.Line{Reason: string(last.Reason), Text: last.Message()})
	}
	if r.condition = pass.Condition(LinksDegraded, lines); len(lines) > 0 {
		r.condition.Message += "\n(to unblock: " + last.Unblock() + ")"
	}
}

// linkConditions returns the last known condition. A new process repeats the one that is there, since the API server
// removes a condition that its controller leaves out.
func (c *controller) linkConditions(p *pass.Pass) []operatorv1.OperatorCondition {
	if c.links.condition.Type != "" {
		return []operatorv1.OperatorCondition{c.links.condition}
	}
	if etcd := p.Objects.Etcd; etcd.Exists.Holds() {
		if shown := v1helpers.FindOperatorCondition(etcd.Value.Status.Conditions, LinksDegraded); shown != nil {
			return []operatorv1.OperatorCondition{{Type: shown.Type, Status: shown.Status, Reason: shown.Reason, Message: shown.Message}}
		}
	}
	return nil
}
