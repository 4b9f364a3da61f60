package restored

import (
	"context"
	"errors"
	"strings"
	"testing"
	"time"

	operatorv1 "github.com/openshift/api/operator/v1"
	"github.com/openshift/library-go/pkg/controller/factory"
	"github.com/openshift/library-go/pkg/operator/events"
	"k8s.io/client-go/kubernetes/fake"
	clocktesting "k8s.io/utils/clock/testing"

	"github.com/openshift/cluster-etcd-operator/pkg/decide"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	ft "github.com/openshift/cluster-etcd-operator/pkg/decide/facts/factstest"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
	"github.com/openshift/cluster-etcd-operator/pkg/observe"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass/passtest"
)

var (
	oneBack = ft.MemberGone(ft.B, ft.C)
	twoBack = ft.MemberGone(ft.C)
)

// cluster runs the observer and the controller beside another controller that reports what the decisions wait for.
type cluster struct {
	pass.Observer
	t        *testing.T
	id       uint64
	record   *etcdclient.Restore
	fails    error
	snapshot facts.Snapshot

	kube     *fake.Clientset
	resource *passtest.EtcdResource
	clock    *clocktesting.FakeClock
	source   *passtest.Source
	observer pass.Observer
	syncs    []factory.SyncFunc
}

func newCluster(t *testing.T, source string) *cluster {
	c := &cluster{
		t: t, id: 0xa, record: &etcdclient.Restore{Source: source, Time: ft.Epoch}, kube: fake.NewClientset(),
		resource: passtest.NewEtcdResource(operatorv1.Managed), clock: clocktesting.NewFakeClock(ft.Epoch),
	}
	c.startOperator()
	return c
}

func (c *cluster) Observe(context.Context) observe.Observation {
	return observe.Observation{Snapshot: c.snapshot}
}

func (c *cluster) RestoreOf(context.Context, []string, uint64) (*etcdclient.Restore, error) {
	return c.record, c.fails
}

func (c *cluster) startOperator() {
	c.source, c.observer = &passtest.Source{}, Observer(c, c, c.kube.CoreV1())
	o := &pass.Operator{Source: c.source, Client: c.resource, Cached: passtest.Cache(), Clock: c.clock}
	other := pass.Controller{Name: "Other", Act: func(_ context.Context, p *pass.Pass) pass.Result {
		found := append([]reason.Finding{p.Membership.Finding}, p.Guard.Holds...)
		r := pass.Result{Progress: pass.Say(found...), Errors: p.Faults}
		for _, w := range p.Membership.Warnings {
			found = append(found, w.Finding)
		}
		r.Findings = pass.Say(found...)
		return r
	}}
	c.syncs = []factory.SyncFunc{pass.Sync(o, New(o, c.kube.CoreV1())), pass.Sync(o, other)}
}

// after makes a pass some time later.
func (c *cluster) after(d time.Duration, edits ...ft.Edit) {
	c.t.Helper()
	c.clock.Step(d)
	c.snapshot = ft.New(edits...)
	c.snapshot.ClusterID, c.snapshot.ObservedAt = c.id, c.clock.Now()
	seen := c.observer.Observe(c.t.Context())
	c.source.Publish(pass.Pass{Etcd: seen.Etcd, Faults: seen.Faults, Decisions: decide.About(seen.Snapshot)})
	for _, sync := range c.syncs {
		if err := sync(c.t.Context(), factory.NewSyncContext("test", events.NewInMemoryRecorder("test", c.clock))); err != nil {
			c.t.Fatal(err)
		}
	}
}

// says checks the condition's status, reason and message, and whether the other controller advises anything.
func (c *cluster) says(want string, advice bool) {
	c.t.Helper()
	condition := c.resource.Condition("EtcdRestoreProgressing")
	if got := string(condition.Status) + " " + condition.Reason + " " + condition.Message; strings.TrimSpace(got) != want {
		c.t.Errorf("EtcdRestoreProgressing is %q, want %q", got, want)
	}
	other := c.resource.Condition("OtherProgressing").Message + c.resource.Condition("OtherDegraded").Message
	if strings.Contains(other, "to unblock") != advice {
		c.t.Errorf("the other conditions say %q; advice wanted: %t", other, advice)
	}
}

const complete = "False RestoreCompleted the restore from a.db at 2026-01-01T00:00:00Z is complete"

func TestARestoreIsReportedUntilFullStrengthAndNeverAgain(t *testing.T) {
	c := newCluster(t, "a.db")
	c.after(time.Hour, oneBack)
	c.says("True RestoreInProgress restored from a.db; 1 of 3 members are back", false)
	c.after(9*time.Minute, twoBack)
	c.after(9*time.Minute, twoBack)
	c.says("True RestoreInProgress restored from a.db; 2 of 3 members are back", false)
	c.after(time.Second)
	c.says(complete, false)
	c.after(time.Second, twoBack)
	c.says(complete, true)
	c.startOperator()
	c.after(time.Second, twoBack)
	c.says(complete, true)

	// The next restore brings back the ConfigMap that calls the first one complete.
	c.id, c.record.Source = 0xb, "the data of node-a"
	c.after(time.Second, oneBack)
	c.says("True RestoreInProgress restored from the data of node-a; 1 of 3 members are back", false)
}

func TestASnapshotThatArrivesIsProgressOfTheRestore(t *testing.T) {
	c := newCluster(t, "a.db")
	c.after(0, oneBack)
	for range 5 {
		c.after(5*time.Minute, oneBack, ft.Learner(ft.D), ft.Unhealthy(ft.D, time.Hour),
			ft.Member(ft.D, func(m *facts.Member) { m.Transfer.ReceivedBytes = 6e9 }))
	}
	c.says("True RestoreInProgress restored from a.db; 1 of 3 members are back", true)
	if got := c.resource.Condition("OtherProgressing").Message; !strings.Contains(got, "6000 MB received (to unblock: wait") {
		t.Errorf("the progress is hidden: %q", got)
	}
}

func TestAdviceReturnsWhenMembersStayAway(t *testing.T) {
	const stalled = "True RestoreStalled restored from a.db; 1 of 3 members are back, and none has joined for 10 minutes " +
		"(to unblock: see the ClusterMemberControllerProgressing condition, or run `oc etcd explain`)"
	for name, step := range map[string]time.Duration{"time passes": 2 * time.Minute, "the clock goes back": -time.Hour} {
		t.Run(name, func(t *testing.T) {
			c := newCluster(t, "a.db")
			c.after(0, oneBack)
			c.after(9*time.Minute, oneBack)
			c.startOperator()
			c.after(step, oneBack)
			c.says(stalled, true)
			c.after(time.Second, twoBack)
			c.says("True RestoreInProgress restored from a.db; 2 of 3 members are back", false)
		})
	}
}

func TestAdviceReturnsWhileAMachineIsReplaced(t *testing.T) {
	c := newCluster(t, "a.db")
	c.after(0, oneBack, ft.Deleting(ft.C))
	c.says("True RestoreInProgress restored from a.db; 1 of 3 members are back", true)
}

func TestARestoreHidesNoAlarm(t *testing.T) {
	c := newCluster(t, "a.db")
	c.after(0, oneBack, ft.Member(ft.A, func(m *facts.Member) { m.NoSpace = facts.True }))
	if got := c.resource.Condition("OtherDegraded"); got.Reason != string(reason.MemberOutOfSpace) {
		t.Errorf("got %+v", got)
	}
}

func TestARestoreHidesNoHostThatNeedsAnAdministrator(t *testing.T) {
	c := newCluster(t, "a.db")
	c.after(0, twoBack, ft.Node(ft.C, func(n *facts.Node) { n.Etcd.Cause = facts.HostWaitsForRoom }))
	if got := c.resource.Condition("OtherProgressing"); got.Reason != string(reason.EtcdWaitsForRoom) || strings.Contains(got.Message, "\n") {
		t.Errorf("got %+v", got)
	}
}

func TestWithoutARecordNothingIsHidden(t *testing.T) {
	for _, fails := range []error{nil, etcdclient.ErrRestoreRecord} {
		c := newCluster(t, "")
		c.record, c.fails = nil, fails
		c.after(0, oneBack)
		c.says("False AsExpected", true)
		if got := c.resource.Condition("OtherDegraded"); got.Status != operatorv1.ConditionFalse {
			t.Errorf("with error %v: got %+v", fails, got)
		}
	}
}

func TestARecordThatCannotBeReadIsReadAgain(t *testing.T) {
	c := newCluster(t, "a.db")
	c.fails = errors.New("timeout")
	c.after(0, oneBack)
	c.says("", true)
	c.fails = nil
	c.after(time.Second, oneBack)
	c.says("True RestoreInProgress restored from a.db; 1 of 3 members are back", false)
}

func TestTheSourceIsOneShortPrintableLine(t *testing.T) {
	c := newCluster(t, "{have}\n\x1b[2J"+strings.Repeat("é", 100_000))
	c.after(0, oneBack)
	got := c.resource.Condition("EtcdRestoreProgressing").Message
	if !strings.HasPrefix(got, "restored from {have}??[2Jé") || !strings.HasSuffix(got, "é; 1 of 3 members are back") || len(got) > 1000 {
		t.Errorf("got %.1200q", got)
	}
}
