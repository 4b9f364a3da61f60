package backup

import (
	"context"
	"slices"
	"strings"
	"testing"
	"time"

	configv1alpha1 "github.com/openshift/api/config/v1alpha1"
	operatorv1 "github.com/openshift/api/operator/v1"
	operatorv1alpha1 "github.com/openshift/api/operator/v1alpha1"
	operatorclient "github.com/openshift/client-go/operator/clientset/versioned/typed/operator/v1alpha1"
	"github.com/openshift/library-go/pkg/controller/factory"
	"github.com/openshift/library-go/pkg/operator/events"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clocktesting "k8s.io/utils/clock/testing"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts/factstest"
	"github.com/openshift/cluster-etcd-operator/pkg/observe"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass/passtest"
)

// calendar is an API server with EtcdBackups, and a clock.
type calendar struct {
	edits []factstest.Edit
	operatorclient.EtcdBackupInterface
	clock *clocktesting.FakePassiveClock
	// behind is how late the clock of the API server is.
	behind time.Duration
	made   []operatorv1alpha1.EtcdBackup
}

func (c *calendar) Create(_ context.Context, b *operatorv1alpha1.EtcdBackup, _ metav1.CreateOptions) (*operatorv1alpha1.EtcdBackup, error) {
	if slices.ContainsFunc(c.made, func(m operatorv1alpha1.EtcdBackup) bool { return m.Name == b.Name }) {
		return nil, apierrors.NewAlreadyExists(operatorv1alpha1.Resource("etcdbackups"), b.Name)
	}
	b.CreationTimestamp = metav1.NewTime(c.clock.Now().Add(-c.behind))
	c.made = append(c.made, *b)
	return b, nil
}

func (c *calendar) Delete(_ context.Context, name string, _ metav1.DeleteOptions) error {
	c.made = slices.DeleteFunc(c.made, func(b operatorv1alpha1.EtcdBackup) bool { return b.Name == name })
	return nil
}

// of returns a Backup with a schedule.
func of(schedule, zone string) configv1alpha1.Backup {
	return configv1alpha1.Backup{ObjectMeta: metav1.ObjectMeta{Name: "b", CreationTimestamp: metav1.NewTime(factstest.Epoch), Annotations: map[string]string{encryptFor: "age1"}},
		Spec: configv1alpha1.BackupSpec{EtcdBackupSpec: configv1alpha1.EtcdBackupSpec{Schedule: schedule, TimeZone: zone, PVCName: "volume"}}}
}

// newCalendar returns one with a controller. at has that look at a Backup, and returns the names of all EtcdBackups.
func newCalendar(t *testing.T) (c *calendar, etcd *passtest.EtcdResource, at func(time.Duration, configv1alpha1.Backup) []string) {
	c = &calendar{clock: clocktesting.NewFakePassiveClock(factstest.Epoch)}
	var source passtest.Source
	etcd = passtest.NewEtcdResource(operatorv1.Managed)
	operator := &pass.Operator{Source: &source, Client: etcd, Recorder: events.NewInMemoryRecorder("test", c.clock), Clock: c.clock}
	queue := factory.NewSyncContext(SchedulesName, operator.Recorder)
	t.Cleanup(queue.Queue().ShutDown)
	act := pass.Sync(operator, NewSchedules(operator, c))
	return c, etcd, func(after time.Duration, b configv1alpha1.Backup) (names []string) {
		t.Helper()
		c.clock.SetTime(factstest.Epoch.Add(after))
		var p pass.Pass
		p.Snapshot = factstest.New(c.edits...)
		p.Objects.Backups, p.Objects.EtcdBackups = observe.Listed([]configv1alpha1.Backup{b}), observe.Listed(slices.Clone(c.made))
		source.Publish(p)
		if err := act(t.Context(), queue); err != nil {
			t.Fatal(err)
		}
		for _, m := range c.made {
			names = append(names, m.Name)
		}
		return names
	}
}

func TestABackupIsAskedForWhenItsScheduleSaysSo(t *testing.T) {
	c, etcd, at := newCalendar(t)
	// Noon in Tokyo is three in the morning.
	daily := of("0 12 * * *", "Asia/Tokyo")
	for _, test := range []struct {
		after  time.Duration
		backup configv1alpha1.Backup
		want   []string
	}{
		{time.Hour, of("", ""), nil},
		{3*time.Hour - 1, daily, nil},
		{3 * time.Hour, daily, []string{"b-20260101-0300"}},
		{4 * time.Hour, daily, []string{"b-20260101-0300"}},
		// The operator was away for two days.
		{75*time.Hour + 1, daily, []string{"b-20260101-0300", "b-20260102-0300"}},
		{76 * time.Hour, daily, []string{"b-20260101-0300", "b-20260102-0300"}},
	} {
		if got := at(test.after, test.backup); !slices.Equal(got, test.want) {
			t.Errorf("after %s there are %v, want %v", test.after, got, test.want)
		}
	}
	if c.made[0].Spec.PVCName != "volume" || c.made[0].OwnerReferences[0].Name != "b" || c.made[0].Annotations[encryptFor] != "age1" {
		t.Errorf("unexpected EtcdBackup: %+v", c.made[0])
	}
	for hour := range 30 {
		at(time.Duration(100+hour)*time.Hour, of("@hourly", ""))
	}
	if got := at(130*time.Hour, of("@yearly", "")); len(got) != answers {
		t.Errorf("there are %d EtcdBackups", len(got))
	}
	for _, wrong := range []string{"@sometimes", "0 0 30 2 *"} {
		at(130*time.Hour, of("", ""))
		at(130*time.Hour, of(wrong, ""))
		if got := etcd.Condition(SchedulesName + "Degraded"); got.Status != operatorv1.ConditionTrue {
			t.Errorf("%s: %+v", wrong, got)
		}
	}
}

func TestAScheduleGoesOnIfTheClockOfTheAPIServerIsBehind(t *testing.T) {
	c, _, at := newCalendar(t)
	c.behind = time.Second
	at(3*time.Hour, of("0 3 * * *", ""))
	if got, want := at(27*time.Hour, of("0 3 * * *", "")), []string{"b-20260101-0300", "b-20260102-0300"}; !slices.Equal(got, want) {
		t.Errorf("there are %v, want %v", got, want)
	}
}

// Nobody reads the EtcdBackups of a schedule until a backup is needed.
func TestAScheduleWhoseBackupsFailIsDegraded(t *testing.T) {
	c, etcd, at := newCalendar(t)
	for hour, step := range []struct {
		end  operatorv1alpha1.BackupConditionReason
		want operatorv1.ConditionStatus
	}{
		{operatorv1alpha1.BackupFailed, operatorv1.ConditionFalse},
		{operatorv1alpha1.BackupFailed, operatorv1.ConditionFalse},
		{operatorv1alpha1.BackupFailed, operatorv1.ConditionFalse},
		{operatorv1alpha1.BackupFailed, operatorv1.ConditionTrue},
		{operatorv1alpha1.BackupPending, operatorv1.ConditionTrue},
		{operatorv1alpha1.BackupCompleted, operatorv1.ConditionFalse},
	} {
		now := time.Duration(hour+1) * time.Hour
		at(now, of("@hourly", ""))
		c.made[hour].Status.Conditions = []metav1.Condition{{Type: string(step.end), Status: metav1.ConditionTrue}}
		at(now, of("@hourly", ""))
		got := etcd.Condition(SchedulesName + "Degraded")
		if got.Status != step.want || got.Status == operatorv1.ConditionTrue && !strings.Contains(got.Message, "b-20260101-0400") {
			t.Errorf("after %s: %+v", now, got)
		}
	}
}

// R16.4
func TestAScheduledBackupWaitsForAReplacementOrARollout(t *testing.T) {
	for name, edit := range map[string]factstest.Edit{
		"a learner":      factstest.Learner(factstest.D),
		"a fourth voter": factstest.Voter(factstest.D),
		"a rollout":      func(w *factstest.World) { w.LatestRevision++; w.NodeStatuses[0].Current++ },
		"an install":     func(w *factstest.World) { w.LatestRevision++; w.NodeStatuses[0].Target = w.LatestRevision },
	} {
		c, _, at := newCalendar(t)
		c.edits = []factstest.Edit{edit}
		hourly := of("@hourly", "")
		if early, late := at(90*time.Minute-1, hourly), at(90*time.Minute, hourly); len(early) != 0 || !slices.Equal(late, []string{"b-20260101-0100"}) {
			t.Errorf("%s: there are %v before the limit, and %v after it", name, early, late)
		}
	}
	c, _, at := newCalendar(t)
	c.edits = []factstest.Edit{func(w *factstest.World) { w.LatestRevision++ }}
	if got := at(time.Hour, of("@hourly", "")); len(got) != 1 {
		t.Errorf("a rollout that has not begun delays the backup: there are %v", got)
	}
}
