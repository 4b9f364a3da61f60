package pass_test

import (
	"context"
	"errors"
	"fmt"
	"testing"
	"time"

	operatorv1 "github.com/openshift/api/operator/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes/fake"
	"k8s.io/utils/clock"
	clocktesting "k8s.io/utils/clock/testing"

	"github.com/openshift/cluster-etcd-operator/pkg/internal/timeouts"
	"github.com/openshift/cluster-etcd-operator/pkg/observe"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass/passtest"
)

// R10.6
func TestARestartIsRecordedUntilItHasADefiniteAnswer(t *testing.T) {
	for about, test := range map[string]struct {
		answer error
		open   bool
	}{
		"made":             {nil, false},
		"refused":          {fmt.Errorf("create pod: %w", apierrors.NewForbidden(corev1.Resource("pods"), "a", errors.New("quota"))), false},
		"no answer":        {context.DeadlineExceeded, true},
		"a server timeout": {apierrors.NewTimeoutError("etcd", 1), true},
	} {
		configMaps := fake.NewClientset().CoreV1().ConfigMaps("etcd")
		recorded := func() bool {
			record, err := configMaps.Get(t.Context(), observe.OpenCallsName, metav1.GetOptions{})
			return err == nil && record.Data["restart.a1"] == "c1"
		}
		o := &pass.Operator{Client: passtest.NewEtcdResource(operatorv1.Managed), CallRecord: configMaps, Clock: clock.RealClock{}}
		var p pass.Pass
		p.Snapshot.ObservedAt, p.Snapshot.ClusterID = time.Now(), 0xc1
		before := false
		err := o.Restart(t.Context(), &p, 0xa1, func(context.Context) error {
			before = recorded()
			return test.answer
		})
		if !errors.Is(err, test.answer) || !before || recorded() != test.open {
			t.Errorf("%s: %v; recorded before: %t, afterwards: %t", about, err, before, recorded())
		}
	}
}

// R10.6
func TestARestartIsNotRuledOutWhileItsLastAttemptMayLand(t *testing.T) {
	for about, test := range map[string]struct {
		answer error
		open   bool
	}{
		"no answer": {context.DeadlineExceeded, true},
		"refused":   {apierrors.NewForbidden(corev1.Resource("pods"), "a", errors.New("quota")), false},
	} {
		configMaps, now := fake.NewClientset().CoreV1().ConfigMaps("etcd"), clocktesting.NewFakePassiveClock(time.Now())
		o := &pass.Operator{Client: passtest.NewEtcdResource(operatorv1.Managed), CallRecord: configMaps, Clock: now}
		wait := func(d time.Duration) { now.SetTime(now.Now().Add(d)) }
		staysOpen := func() bool {
			err := pass.Calls{Operator: o}.Forget(t.Context(), map[string]string{"restart.a1": "c1"})
			record, unread := configMaps.Get(t.Context(), observe.OpenCallsName, metav1.GetOptions{})
			if err != nil || unread != nil {
				t.Fatal(err, unread)
			}
			return record.Data["restart.a1"] == "c1"
		}
		for _, answer := range []error{context.DeadlineExceeded, test.answer} {
			wait(timeouts.OpenCall)
			var p pass.Pass
			p.Snapshot.ObservedAt, p.Snapshot.ClusterID = now.Now(), 0xc1
			if err := o.Restart(t.Context(), &p, 0xa1, func(context.Context) error {
				if wait(5 * time.Second); !staysOpen() {
					t.Errorf("%s: ruled out while it is being sent", about)
				}
				return answer
			}); !errors.Is(err, answer) {
				t.Fatal(err)
			}
		}
		if staysOpen() != test.open {
			t.Errorf("%s: open right after the second attempt: %t", about, !test.open)
		}
		if wait(timeouts.OpenCall - time.Second); staysOpen() != test.open {
			t.Errorf("%s: open a second before the end: %t", about, !test.open)
		}
		if wait(time.Second); staysOpen() {
			t.Errorf("%s: open in the end", about)
		}
	}
}
