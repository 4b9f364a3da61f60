package observer

import (
	"reflect"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/yaml"

	"github.com/openshift/cluster-etcd-operator/lab/internal/verdict/facts"
)

func TestEachPodIsRecordedOnce(t *testing.T) {
	var pod corev1.Pod
	if err := yaml.UnmarshalStrict([]byte(`
metadata: {namespace: ns, name: pod, uid: first}
spec:
  serviceAccountName: default
  priorityClassName: low
  tolerations:
  - {key: always, operator: Exists, effect: NoExecute}
  - {key: briefly, operator: Exists, effect: NoExecute, tolerationSeconds: 10}
  - {key: scheduling, operator: Exists, effect: NoSchedule}
  initContainers:
  - {name: init, image: a, imagePullPolicy: Always, resources: {requests: {cpu: "0", memory: 1Mi}}}
  containers:
  - {name: main, image: b, terminationMessagePolicy: File, resources: {limits: {cpu: 1m}}}
`), &pod); err != nil {
		t.Fatal(err)
	}
	var got []facts.Pod
	o := New(Settings{Now: func() time.Duration { return time.Second }, Pod: func(p facts.Pod) { got = append(got, p) }})
	o.reportPods([]corev1.Pod{pod, pod})
	want := []facts.Pod{{
		At: time.Second, Namespace: "ns", Name: "pod", ServiceAccount: "default", PriorityClass: "low", ToleratesForever: []string{"always"},
		Containers: []facts.Container{
			{Name: "init", Image: "a", PullPolicy: "Always", Requests: []string{"memory"}},
			{Name: "main", Image: "b", MessagePolicy: "File", Limits: []string{"cpu"}},
		},
	}}
	if !reflect.DeepEqual(got, want) {
		t.Errorf("got %+v", got)
	}
}
