package defrag

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	operatorv1 "github.com/openshift/api/operator/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	corev1client "k8s.io/client-go/kubernetes/typed/core/v1"
	"k8s.io/klog/v2"

	"github.com/openshift/cluster-etcd-operator/pkg/decide"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/defrag"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
	"github.com/openshift/cluster-etcd-operator/pkg/internal/timeouts"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass"
)

const (
	// Name is the controller's name and the prefix of its conditions.
	Name = "DefragController"

	// A ConfigMap with this name switches the controller off, whatever is in it.
	switchNamespace, switchName = "openshift-etcd-operator", "etcd-disable-defrag"
	askTimeout                  = 5 * time.Second
	// askEvery is how often it is read while only condition Disabled depends on it.
	askEvery = timeouts.DefragmentationSwitch

	// The reasons of events, which others look for.
	eventAttempt = Name + "DefragmentAttempt"
	eventSuccess = Name + "DefragmentSuccess"
	eventFailed  = Name + "DefragmentFailed"
)

type controller struct {
	*pass.Operator
	etcd       *etcdclient.Client
	configMaps corev1client.ConfigMapInterface
	// lease returns nil when this process holds the leader lease, as a live read says.
	lease  func(context.Context) error
	memory *Memory
	// asked is when the switch was last read.
	asked time.Time
}

// New returns the controller. memory is what the loop adds to each pass.
func New(o *pass.Operator, etcd *etcdclient.Client, configMaps corev1client.ConfigMapsGetter, lease func(context.Context) error, memory *Memory) pass.Controller {
	c := &controller{Operator: o, etcd: etcd, configMaps: configMaps.ConfigMaps(switchNamespace), lease: lease, memory: memory}
	return pass.Controller{Name: Name, Act: c.act, Conditions: conditions}
}

// conditions have Disabled besides, which people know.
func conditions(p *pass.Pass, degraded, progress []pass.Line) []operatorv1.OperatorCondition {
	var off []pass.Line
	if p.Snapshot.MayDefragment.Fails() {
		off = pass.Say(reason.Finding{Reason: reason.DefragmentationOff, Subject: "etcd"})
	} else if p.Defrag.Reason == reason.DefragmentedAtStart {
		off = pass.Say(p.Defrag.Finding)
	}
	return []operatorv1.OperatorCondition{
		pass.Condition(Name+"Degraded", degraded), pass.Condition(Name+"Progressing", progress), pass.Condition(Name+"Disabled", off),
	}
}

func (c *controller) act(ctx context.Context, p *pass.Pass) pass.Result {
	r := pass.Result{Unread: !p.Snapshot.MemberList.Holds()}
	step := p.Defrag.Step
	if step != defrag.NoStep || p.Defrag.Reason == reason.DefragmentationOff || c.Clock.Since(c.asked) > askEvery {
		c.asked = c.Clock.Now()
		r.Again = c.memory.allow(c.mayDefragment(ctx))
	}
	if !r.Again && (step == defrag.MoveLeader || step == defrag.Defragment) {
		r.Fail(c.carryOut(ctx, p))
	}
	r.Findings = pass.Say(p.Defrag.Finding)
	if problem := c.memory.stoppedBy(); problem.Reason != "" {
		r.Findings = pass.Say(problem)
	}
	if !reason.Reason(r.Findings[0].Reason).Is(reason.AtRest) {
		r.Progress = r.Findings
	}
	return r
}

func (c *controller) mayDefragment(ctx context.Context) facts.Fact {
	ctx, cancel := context.WithTimeout(ctx, askTimeout)
	defer cancel()
	_, err := c.configMaps.Get(ctx, switchName, metav1.GetOptions{})
	switch {
	case err == nil:
		return facts.False
	case apierrors.IsNotFound(err):
		return facts.True
	}
	klog.FromContext(ctx).Error(err, "cannot read whether defragmentation is disabled")
	return facts.Unknown
}

// carryOut takes the member before the second look. Whoever else takes a member away asks who is taken after reading whatever it
// rests on, and so does this: of two that begin at the same time, one at least sees the other (rule R18.2).
func (c *controller) carryOut(ctx context.Context, p *pass.Pass) error {
	d := &p.Defrag
	if !c.memory.begin(d.Member, p.Snapshot.ObservedAt) {
		return pass.Outdated("another member is being defragmented")
	}
	if c.anyIsBeingRead(ctx, p) && c.memory.countWait() {
		c.waitForBackup(d.Subject)
		c.Source.AskForPass()
		return nil
	}
	if err := c.confirm(ctx, p); err != nil {
		c.memory.leave()
		return err
	}
	change := etcdclient.Change{Endpoints: p.Endpoints, Judged: etcdclient.JudgedFrom(&p.Snapshot), Through: d.Member}
	if d.Step == defrag.MoveLeader {
		defer c.Source.AskForPass()
		err := c.etcd.MoveLeader(ctx, change, d.MoveLeaderTo)
		if !errors.Is(err, etcdclient.ErrOutcomeUnknown) {
			c.memory.leave()
			return err
		}
		// It was sent, and each such attempt stops writes for up to an election timeout.
		c.stopAfterFailure(d.Subject, err)
		return nil
	}
	// It may take minutes, and conditions are written meanwhile.
	go c.defragment(ctx, p, change)
	return nil
}

// anyIsBeingRead reports whether a backup or a comparison keeps a disk busy. While one voter is away, each write waits for the others.
func (c *controller) anyIsBeingRead(ctx context.Context, p *pass.Pass) bool {
	return slices.ContainsFunc(p.Etcd.Members, func(m etcdclient.Member) bool { return c.etcd.Activity(ctx, m.ClientURLs...).Reading })
}

func (c *controller) waitForBackup(member string) {
	c.memory.stop(reason.Finding{Reason: reason.DefragmentationWaitsForBackup, Subject: member}, shortPause)
}

func (c *controller) defragment(ctx context.Context, p *pass.Pass, change etcdclient.Change) {
	defer c.Source.AskForPass()
	m := facts.NewView(&p.Snapshot).Member(change.Through)
	ctx, cancel := context.WithTimeout(ctx, etcdclient.DatabaseTimeout(m.DatabaseBytes))
	defer cancel()
	began := c.Clock.Now()
	c.Recorder.Event(eventAttempt, m.Label()+" is about to be defragmented")
	err := pass.Calls{Operator: c.Operator, Etcd: c.etcd, Lease: c.lease}.Defragment(ctx, p, change, p.Defrag.Permit)
	_, outdated := errors.AsType[pass.Outdated](err)
	switch {
	case err == nil:
		c.memory.end()
		c.Recorder.Event(eventSuccess, fmt.Sprintf("%s was defragmented in %s", m.Label(), c.Clock.Since(began).Round(time.Millisecond)))
	case errors.Is(err, etcdclient.ErrDatabaseBeingRead) && c.memory.countWait():
		c.waitForBackup(m.Label())
	case errors.Is(err, etcdclient.ErrSetChanged), errors.Is(err, pass.ErrLeaseNotFresh), outdated:
		c.memory.leave()
	default:
		c.stopAfterFailure(m.Label(), err)
	}
}

func (c *controller) stopAfterFailure(member string, err error) {
	failure := reason.Finding{Reason: reason.DefragmentationFailed, Subject: member, Other: err.Error()}
	c.memory.stop(failure, pause)
	c.Recorder.Warning(eventFailed, failure.Message())
}

// confirm is the second look. It must not take this very defragmentation for one that is under way.
func (c *controller) confirm(ctx context.Context, p *pass.Pass) error {
	now, err := c.Confirm(ctx, p)
	if err != nil {
		return err
	}
	without := now.Snapshot
	without.Defragmenting = 0
	if decide.About(without).Defrag != p.Defrag {
		return now.WhyNotConfirmed()
	}
	if err := c.lease(ctx); err != nil {
		return fmt.Errorf("the leader lease is not confirmed: %w", err)
	}
	return nil
}
