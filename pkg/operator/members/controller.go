package members

import (
	"context"
	"slices"
	"time"

	operatorv1 "github.com/openshift/api/operator/v1"
	"github.com/openshift/library-go/pkg/operator/v1helpers"
	corev1client "k8s.io/client-go/kubernetes/typed/core/v1"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
	"github.com/openshift/cluster-etcd-operator/pkg/internal/names"
	"github.com/openshift/cluster-etcd-operator/pkg/internal/since"
	"github.com/openshift/cluster-etcd-operator/pkg/observe"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass"
)

const (
	// Name is the controller's name.
	Name = "EtcdMembersController"

	namespace = names.EtcdNamespace
	configMap = observe.MembersConfigMap

	// electionLimit is how long an election may take: two rounds with the longest timeout of slow hardware, 5 s.
	electionLimit = 10 * time.Second
)

type controller struct {
	*pass.Operator
	configMaps corev1client.ConfigMapInterface
	// known are the conditions about the members from the last pass that knew the member list.
	known []operatorv1.OperatorCondition
	// installation is what the last such pass says about the bootstrap host.
	installation []operatorv1.OperatorCondition
	links        linkReport
	// unavailable has since when passes have found no quorum.
	unavailable since.Tracker[string]
}

// New returns the controller.
func New(o *pass.Operator, configMaps corev1client.ConfigMapsGetter) pass.Controller {
	c := &controller{Operator: o, configMaps: configMaps.ConfigMaps(namespace)}
	return pass.Controller{Name: Name, Act: c.act, Conditions: c.conditions}
}

// act writes the table of members. While the member list is not known the table stays as it is: EtcdMembersAvailable says so.
func (c *controller) act(ctx context.Context, p *pass.Pass) pass.Result {
	s := &p.Snapshot
	r := pass.Result{
		Findings: slices.Concat(pass.SayErrors(p.Faults...), pass.Say(unknown(s)...), pass.Say(withoutNode(s)...)),
		Unread:   !s.MemberList.Holds(),
	}
	if !r.Unread {
		c.updateLinks(facts.NewView(s))
		r.Fail(c.PublishConfigMap(ctx, c.configMaps, configMap, Name, func(published map[string]string) (map[string]string, error) {
			return table(s, c.links.broken, published), nil
		}))
	}
	return r
}

// conditions returns those about the members, and that of the controller itself: errors, and a list that is unknown for too
// long.
func (c *controller) conditions(p *pass.Pass, degraded, _ []pass.Line) []operatorv1.OperatorCondition {
	var own []pass.Line
	var due []reason.Finding
	for _, line := range degraded {
		if line.About == (reason.Finding{}) || line.About == listIsUnknown {
			own = append(own, line)
		} else {
			due = append(due, line.About)
		}
	}
	var members []operatorv1.OperatorCondition
	if p.Snapshot.MemberList.Holds() {
		c.known, c.installation = memberConditions(p, due), installation(facts.NewView(&p.Snapshot))
		members = c.known
	} else {
		members = unreadConditions(p, c.known, slices.ContainsFunc(own, func(l pass.Line) bool { return l.About == listIsUnknown }))
	}
	members[0] = c.outlastElection(p, members[0])
	return slices.Concat(members, c.installation, c.linkConditions(p),
		[]operatorv1.OperatorCondition{pass.Condition(Name+"Degraded", own)})
}

// outlastElection returns the availability to show, given that of this pass. Any change of leader fails the reads that it meets,
// even a handover of a few milliseconds. So a True that is shown stays until passes have found no quorum for electionLimit
// (rule R9.3). It may be that of an earlier process: a drain restarts the operator and moves leadership.
func (c *controller) outlastElection(p *pass.Pass, found operatorv1.OperatorCondition) operatorv1.OperatorCondition {
	if p.Snapshot.MemberList.Holds() && found.Status == operatorv1.ConditionTrue {
		c.unavailable.Reset()
		return found
	}
	now := c.Clock.Now()
	lasted := now.Sub(c.unavailable.Found(available, now))
	_, status, _, err := c.Client.GetOperatorState()
	if err != nil || lasted >= electionLimit || !v1helpers.IsOperatorConditionTrue(status.Conditions, available) {
		return found
	}
	shown := v1helpers.FindOperatorCondition(status.Conditions, available)
	return operatorv1.OperatorCondition{Type: available, Status: shown.Status, Reason: shown.Reason, Message: shown.Message}
}
