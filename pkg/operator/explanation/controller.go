package explanation

import (
	"context"
	"encoding/json"
	"slices"
	"time"

	corev1client "k8s.io/client-go/kubernetes/typed/core/v1"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/explain"
	"github.com/openshift/cluster-etcd-operator/pkg/observe"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass"
)

// Name is the controller's name.
const Name = "ExplanationController"

const (
	// pace is the least time between two updates of the document: while a machine is replaced, nearly every pass says
	// something else.
	pace = 5 * time.Second
	// rolloutPace is that time during a rollout, in which the same steps repeat for each node.
	rolloutPace = 30 * time.Second
)

type controller struct {
	*pass.Operator
	configMaps corev1client.ConfigMapInterface
	checked    time.Time
	// links are those that were broken at that time.
	links []facts.Link
	// failed is the error of the last update.
	failed error
}

// New returns the controller, to be run by pass.New.
func New(o *pass.Operator, configMaps corev1client.ConfigMapsGetter) pass.Controller {
	c := &controller{Operator: o, configMaps: configMaps.ConfigMaps(explain.Namespace)}
	return pass.Controller{Name: Name, Act: c.act, Conditions: pass.OnlyDegraded(Name)}
}

func (c *controller) act(ctx context.Context, p *pass.Pass) (result pass.Result) {
	now := c.Clock.Now()
	links, wait := facts.NewView(&p.Snapshot).BrokenLinks(), paceOf(p)
	if !slices.EqualFunc(links, c.links, observe.SameEnds) {
		// A broken link is no routine step of a rollout, and may be why it has stopped.
		wait = pace
	}
	if next := c.checked.Add(wait); now.Before(next) {
		result.Next = next
		result.Fail(c.failed)
		return result
	}
	c.checked, c.links = now, links
	c.failed = c.PublishConfigMap(ctx, c.configMaps, explain.ConfigMap, Name, func(existing map[string]string) (map[string]string, error) {
		return data(p, existing)
	})
	result.Fail(c.failed)
	return result
}

// paceOf returns the slower pace while a node that has a revision needs another, unless a Machine is being replaced.
func paceOf(p *pass.Pass) time.Duration {
	etcd := p.Objects.Etcd
	if !etcd.Exists.Holds() || slices.ContainsFunc(p.Snapshot.Machines, func(m facts.Machine) bool { return m.Deleting }) {
		return pace
	}
	for _, s := range etcd.Value.Status.NodeStatuses {
		if s.CurrentRevision != 0 && s.CurrentRevision != etcd.Value.Status.LatestAvailableRevision {
			return rolloutPace
		}
	}
	return pace
}

// data returns the document about a pass, or nil if the one that is there says the same.
func data(p *pass.Pass, existing map[string]string) (map[string]string, error) {
	document := explain.New(explain.Input{Decisions: p.Decisions, Objects: p.Objects, Etcd: p.Etcd, Faults: p.Faults, Source: explain.SourceLive})
	text, err := document.JSON()
	if err != nil {
		return nil, err
	}
	var before explain.Explanation
	// What cannot be read is written anew.
	if json.Unmarshal([]byte(existing[explain.Key]), &before) == nil && existing[explain.ReadingKey] != "" {
		before.ObservedAt = document.ObservedAt
		if same, err := before.JSON(); err == nil && pass.SayTheSame(string(same), string(text)) {
			return nil, nil
		}
	}
	reading, err := explain.Reading(p.Etcd, &p.Snapshot)
	return map[string]string{explain.Key: string(text), explain.ReadingKey: string(reading)}, err
}
