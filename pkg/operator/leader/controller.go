package leader

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"time"

	operatorv1 "github.com/openshift/api/operator/v1"
	corev1client "k8s.io/client-go/kubernetes/typed/core/v1"

	"github.com/openshift/cluster-etcd-operator/pkg/decide"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
	"github.com/openshift/cluster-etcd-operator/pkg/internal/names"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass"
)

const (
	// Name is the controller's name and the prefix of its Degraded condition.
	Name = "LeaderController"

	diskSlow                = "EtcdDiskSlow"
	eventMoved, eventFailed = "LeaderMoved", "LeaderMoveFailed"
)

type controller struct {
	*pass.Operator
	etcd       *etcdclient.Client
	configMaps corev1client.ConfigMapInterface
	// lease returns nil if a live read says that this process holds the leader lease.
	lease func(context.Context) error
	// leftLinkAt is the time of the last attempt to move leadership away from a broken link.
	leftLinkAt time.Time
}

// New returns the controller. Its passes need AddFacts.
func New(
	o *pass.Operator, etcd *etcdclient.Client, configMaps corev1client.ConfigMapsGetter, lease func(context.Context) error,
) pass.Controller {
	c := &controller{Operator: o, etcd: etcd, configMaps: configMaps.ConfigMaps(names.EtcdNamespace), lease: lease}
	return pass.Controller{Name: Name, Act: c.act, Conditions: conditions}
}

func (c *controller) act(ctx context.Context, p *pass.Pass) (r pass.Result) {
	switch {
	case isRepair(p.Leader.Reason):
		moved, err := c.repair(ctx, p)
		r.Again = moved
		r.Fail(err)
	case p.Leader.To != 0:
		err := c.move(ctx, p)
		r.Again = err == nil
		r.Fail(err)
	}
	return r
}

func (c *controller) move(ctx context.Context, p *pass.Pass) error {
	if slices.ContainsFunc(p.Etcd.Members, func(m etcdclient.Member) bool { return c.etcd.Activity(ctx, m.ClientURLs...).Reading }) {
		return pass.Outdated("a backup or a consistency check is reading the database")
	}
	now, err := c.Confirm(ctx, p)
	if err != nil {
		return err
	}
	if err := c.lease(ctx); err != nil {
		return fmt.Errorf("the leader lease is not confirmed: %w", err)
	}
	// The record comes first, and stays if the move fails: etcd may carry out a request that has timed out.
	from := p.Snapshot.Leader
	_, err = c.WriteConfigMap(ctx, c.configMaps, configMap, Name, func(live map[string]string) (map[string]string, error) {
		s := now.Snapshot
		s.LeaderMoves, s.LeaderMoveList = readMoves(live, s.ObservedAt)
		if decide.About(s).Leader != p.Leader {
			return nil, now.WhyNotConfirmed()
		}
		data := map[string]string{}
		maps.Copy(data, live)
		data[from.String()] = c.Clock.Now().UTC().Format(time.RFC3339)
		return data, c.CheckAge(p)
	})
	if err != nil {
		return err
	}
	if err = c.CheckAge(p); err == nil {
		change := etcdclient.Change{Endpoints: p.Endpoints, Judged: etcdclient.JudgedFrom(&p.Snapshot), Through: from}
		err = c.etcd.MoveLeader(ctx, change, p.Leader.To)
	}
	if err != nil {
		c.Recorder.Warningf(eventFailed, "leadership may still be on the slow disk of %s: %v", p.Leader.Subject, err)
		return err
	}
	view := facts.NewView(&p.Snapshot)
	c.Recorder.Eventf(eventMoved, "leadership moved from %s, whose WAL syncs averaged at least %s, to %s (at most %s)",
		p.Leader.Subject, view.Member(from).Syncs.Best.Round(time.Millisecond),
		p.Leader.Other, view.Member(p.Leader.To).Syncs.Worst.Round(time.Millisecond/10))
	return nil
}

// conditions leave the measured times out: each change of a message is a write to the etcd that is slow.
func conditions(p *pass.Pass, degraded, _ []pass.Line) []operatorv1.OperatorCondition {
	var found []reason.Finding
	if p.Leader.Reason != reason.LeaderNotSlow && !isRepair(p.Leader.Reason) {
		found = append(found, p.Leader.Finding)
	}
	unknown := !p.Snapshot.MemberList.Holds()
	for _, m := range p.Snapshot.Members {
		if m.Syncs.Slow().Holds() {
			found = append(found, reason.Finding{Reason: reason.DiskSlow, Subject: m.Label()})
		}
		unknown = unknown || !m.Learner && m.Syncs.Slow() == facts.Unknown
	}
	slow := pass.Condition(diskSlow, pass.Say(found...))
	if len(found) == 0 && unknown {
		f := reason.Finding{Reason: reason.SyncTimesUnknown}
		lines := pass.Say(f)
		if p.Etcd.GrowsBack() {
			// Members that have just joined report nothing yet (rule R17.9).
			lines[0].Text = f.Message()
		}
		slow = pass.Condition(diskSlow, lines)
		slow.Status = operatorv1.ConditionUnknown
	}
	return []operatorv1.OperatorCondition{pass.Condition(Name+"Degraded", degraded), slow}
}
