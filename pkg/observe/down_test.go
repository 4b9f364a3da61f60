package observe

import (
	"fmt"
	"testing"
	"time"

	machinev1beta1 "github.com/openshift/api/machine/v1beta1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
)

// R6.1
func TestAnOutageOutlastsTheOperator(t *testing.T) {
	const minute = time.Minute
	// The durations say how long before the process's first pass something was; 0 for never.
	for about, test := range map[string]struct {
		reported, node, pod time.Duration
		seenHealthy         bool
		want                time.Duration
	}{
		"nothing is known":                            {},
		"the predecessor saw it":                      {reported: 4 * minute, want: 4 * minute},
		"the predecessor died with it":                {node: minute, want: minute},
		"etcd alone is down":                          {pod: 3 * minute, want: 3 * minute},
		"Kubernetes noticed it later":                 {reported: 4 * minute, node: 3 * minute, pod: 3 * minute, want: 4 * minute},
		"the kubelet was down long before":            {reported: minute, node: time.Hour, pod: time.Hour, want: minute},
		"it has served while no operator ran":         {reported: time.Hour, pod: minute, want: minute},
		"this process saw it serve without a kubelet": {node: time.Hour, seenHealthy: true},
		"a clock is ahead":                            {node: -time.Hour},
	} {
		t.Run(about, func(t *testing.T) {
			o, down := newObserver(), Pass{Etcd: three(facts.False, facts.True, facts.True)}
			m := down.Etcd.Members[0]
			ago := func(d time.Duration) metav1.Time { return metav1.NewTime(o.now.Add(-d)) }
			if test.reported != 0 {
				line := fmt.Sprintf(`{"unhealthySince":%q}`, ago(test.reported).Format(time.RFC3339))
				down.Objects.Members = Found(&corev1.ConfigMap{Data: map[string]string{m.ID.String(): line}})
			}
			if test.node != 0 {
				down.Objects.Nodes = Listed([]corev1.Node{{ObjectMeta: metav1.ObjectMeta{Name: m.Name}, Status: corev1.NodeStatus{
					Conditions: []corev1.NodeCondition{{Type: corev1.NodeReady, Status: corev1.ConditionUnknown, LastTransitionTime: ago(test.node)}},
				}}})
			}
			if test.pod != 0 {
				down.Objects.Pods = Listed([]corev1.Pod{{ObjectMeta: metav1.ObjectMeta{Name: "etcd-" + m.Name}, Status: corev1.PodStatus{
					Conditions: []corev1.PodCondition{{Type: corev1.PodReady, Status: corev1.ConditionFalse, LastTransitionTime: ago(test.pod)}},
				}}})
			}
			if test.seenHealthy {
				o.pass(0, Pass{Etcd: three(facts.True, facts.True, facts.True)})
			}
			for _, step := range [][2]time.Duration{{0, 0}, {29 * time.Second, 29 * time.Second}, {time.Second, 30*time.Second + test.want}} {
				down.At = o.now.Add(step[0])
				if got := o.pass(step[0], down).Members[0].UnhealthyFor; got != step[1] {
					t.Errorf("unhealthy for %s, want %s", got, step[1])
				}
			}
		})
	}
}

// R6.1: the Machine API clears phase and error when it begins to delete.
func TestAMachineThatHasFailedShowsItWhileDeleting(t *testing.T) {
	for why, want := range map[string]bool{machinev1beta1.InstanceMissingReason: true, machinev1beta1.ErrorCheckingProviderReason: false} {
		m := machinev1beta1.Machine{Status: machinev1beta1.MachineStatus{
			Phase: new("Deleting"), Conditions: []machinev1beta1.Condition{{Type: machinev1beta1.InstanceExistsCondition, Reason: why}},
		}}
		if got := new(conversion).convertMachine(&m).Failed; got != want {
			t.Errorf("%s: failed: %t", why, got)
		}
	}
}
