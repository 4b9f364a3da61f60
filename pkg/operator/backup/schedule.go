package backup

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"
	_ "time/tzdata" // The image may have none.

	configv1alpha1 "github.com/openshift/api/config/v1alpha1"
	operatorv1alpha1 "github.com/openshift/api/operator/v1alpha1"
	operatorclient "github.com/openshift/client-go/operator/clientset/versioned/typed/operator/v1alpha1"
	"github.com/robfig/cron"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	decide "github.com/openshift/cluster-etcd-operator/pkg/decide/backup"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass"
)

const (
	// SchedulesName is the name of the controller that carries out Backups.
	SchedulesName = "PeriodicBackupController"

	// scheduleLabel of an EtcdBackup names the Backup that asks for it.
	scheduleLabel = "etcd.openshift.io/backup"
	// answers is how many EtcdBackups of one Backup are kept, and how many backups unless it says otherwise.
	answers = 15
	// nameLayout follows the name of a Backup in that of an EtcdBackup.
	nameLayout = "-20060102-1504"
)

type schedules struct {
	*pass.Operator
	etcdBackups operatorclient.EtcdBackupInterface
}

// NewSchedules returns the controller that makes an EtcdBackup whenever the schedule of a Backup asks for one (rule R16.4).
func NewSchedules(o *pass.Operator, etcdBackups operatorclient.EtcdBackupInterface) pass.Controller {
	c := &schedules{o, etcdBackups}
	return pass.Controller{Name: SchedulesName, Act: c.act, Conditions: pass.OnlyDegraded(SchedulesName)}
}

func (c *schedules) act(ctx context.Context, p *pass.Pass) (r pass.Result) {
	if p.Objects.Backups.Complete == facts.Unknown || p.Objects.EtcdBackups.Complete == facts.Unknown {
		r.Unread = true
		return r
	}
	now := c.Clock.Now()
	for i := range p.Objects.Backups.Items {
		b := &p.Objects.Backups.Items[i]
		// Hosts make their own every hour. That is what no opinion means.
		if b.Spec.EtcdBackupSpec.Schedule == "" || b.DeletionTimestamp != nil {
			continue
		}
		made := requestsOf(b, p.Objects.EtcdBackups.Items)
		r.Findings = append(r.Findings, failure(b, made)...)
		last := b.CreationTimestamp.Time
		if len(made) > 0 {
			last = timeOf(b, &made[0])
		}
		next, err := nextTime(b, last)
		due := next.Add(decide.ScheduleDelay(&p.Snapshot))
		if err == nil && !due.After(now) {
			err = c.ask(ctx, b, next)
			r.Again = r.Again || err == nil
		} else if err == nil && (r.Next.IsZero() || due.Before(r.Next)) {
			r.Next = due
		}
		r.Fail(err)
		r.Fail(c.forget(ctx, made))
	}
	return r
}

// requestsOf returns the EtcdBackups of a Backup, from new to old.
func requestsOf(b *configv1alpha1.Backup, all []operatorv1alpha1.EtcdBackup) []operatorv1alpha1.EtcdBackup {
	own := slices.DeleteFunc(slices.Clone(all), func(e operatorv1alpha1.EtcdBackup) bool { return e.Labels[scheduleLabel] != b.Name })
	slices.SortFunc(own, func(x, y operatorv1alpha1.EtcdBackup) int {
		return cmp.Or(y.CreationTimestamp.Compare(x.CreationTimestamp.Time), cmp.Compare(y.Name, x.Name))
	})
	return own
}

// failure names the last EtcdBackup of a Backup that has ended, if it has failed. Nobody waits for those of a schedule, so nobody would see it.
func failure(b *configv1alpha1.Backup, made []operatorv1alpha1.EtcdBackup) []pass.Line {
	for i := range made {
		switch {
		case holds(&made[i], operatorv1alpha1.BackupCompleted):
			return nil
		case holds(&made[i], operatorv1alpha1.BackupFailed):
			return pass.Say(reason.Finding{Reason: reason.ScheduledBackupFailed, Subject: b.Name, Other: made[i].Name})
		}
	}
	return nil
}

// timeOf returns up to when an EtcdBackup covers its schedule. An API server whose clock is behind dates it before the time that it
// was made for. The schedule would then ask for that time again and again, and never for a later one.
func timeOf(b *configv1alpha1.Backup, made *operatorv1alpha1.EtcdBackup) time.Time {
	if at, err := time.Parse(nameLayout, strings.TrimPrefix(made.Name, b.Name)); err == nil && at.After(made.CreationTimestamp.Time) {
		return at
	}
	return made.CreationTimestamp.Time
}

// nextTime returns when the schedule asks for a backup after another time. Of several that were missed, one is made.
func nextTime(b *configv1alpha1.Backup, after time.Time) (time.Time, error) {
	zone, err := time.LoadLocation(b.Spec.EtcdBackupSpec.TimeZone)
	if err != nil {
		return time.Time{}, fmt.Errorf("read spec.etcd.timeZone of Backup %s: %w", b.Name, err)
	}
	schedule, err := cron.ParseStandard(b.Spec.EtcdBackupSpec.Schedule)
	if err != nil {
		return time.Time{}, fmt.Errorf("read spec.etcd.schedule of Backup %s: %w", b.Name, err)
	}
	next := schedule.Next(after.In(zone))
	if next.IsZero() {
		return next, fmt.Errorf("spec.etcd.schedule of Backup %s never matches a date: %s", b.Name, b.Spec.EtcdBackupSpec.Schedule)
	}
	return next, nil
}

// ask makes the EtcdBackup for a time. Its name has that time, so that there is one.
func (c *schedules) ask(ctx context.Context, b *configv1alpha1.Backup, at time.Time) error {
	if err := c.MayWrite(ctx); err != nil {
		return err
	}
	request := &operatorv1alpha1.EtcdBackup{
		ObjectMeta: metav1.ObjectMeta{
			Name: b.Name + at.UTC().Format(nameLayout), Labels: map[string]string{scheduleLabel: b.Name},
			OwnerReferences: []metav1.OwnerReference{{APIVersion: configv1alpha1.GroupVersion.String(), Kind: "Backup", Name: b.Name, UID: b.UID}},
		},
		Spec: operatorv1alpha1.EtcdBackupSpec{PVCName: b.Spec.EtcdBackupSpec.PVCName},
	}
	if keys, given := b.Annotations[encryptFor]; given {
		request.Annotations = map[string]string{encryptFor: keys}
	}
	if _, err := c.etcdBackups.Create(ctx, request, metav1.CreateOptions{FieldManager: SchedulesName}); err != nil && !apierrors.IsAlreadyExists(err) {
		return fmt.Errorf("create EtcdBackup %s: %w", request.Name, err)
	}
	return nil
}

// forget deletes the older EtcdBackups of a schedule. Their backups stay.
func (c *schedules) forget(ctx context.Context, made []operatorv1alpha1.EtcdBackup) error {
	if len(made) <= answers {
		return nil
	}
	if err := c.MayWrite(ctx); err != nil {
		return err
	}
	for _, old := range made[answers:] {
		if err := c.etcdBackups.Delete(ctx, old.Name, metav1.DeleteOptions{}); err != nil && !apierrors.IsNotFound(err) {
			return fmt.Errorf("delete EtcdBackup %s: %w", old.Name, err)
		}
	}
	return nil
}

// retention says for the program on the host which backups of a schedule are kept.
func retention(b *configv1alpha1.Backup) string {
	switch policy := b.Spec.EtcdBackupSpec.RetentionPolicy; {
	case policy.RetentionType == configv1alpha1.RetentionTypeNumber && policy.RetentionNumber != nil:
		return fmt.Sprintf("--keep=%d", policy.RetentionNumber.MaxNumberOfBackups)
	case policy.RetentionType == configv1alpha1.RetentionTypeSize && policy.RetentionSize != nil:
		return fmt.Sprintf("--keep-gib=%d", policy.RetentionSize.MaxSizeOfBackupsGb)
	}
	return fmt.Sprintf("--keep=%d", answers)
}
