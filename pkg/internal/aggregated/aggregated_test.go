package aggregated

import (
	"slices"
	"strconv"
	"testing"
	"time"

	"github.com/openshift/library-go/pkg/operator/resource/resourcehash"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

const a, b = "https://192.0.2.1:2379", "https://[2001:db8::2]:2379"

func TestEndpointsInArguments(t *testing.T) {
	for name, args := range map[string][]string{
		"a script":         {"exec oauth-apiserver start \\\n  --etcd-cafile=/ca \\\n  --etcd-servers=" + a + " \\\n  --etcd-servers='" + b + "' \\\n  --v=2\n"},
		"a list":           {`oauth-apiserver start --etcd-servers="` + a + "," + b + `"; sleep 1`},
		"plain arguments":  {"--etcd-servers", a, "--etcd-servers=" + b},
		"with an override": {"--etcd-servers-overrides=/events#https://192.0.2.9:2379 --etcd-servers=" + a + "," + b + ";"},
	} {
		pod := &corev1.Pod{Spec: corev1.PodSpec{Containers: []corev1.Container{{Args: args}}}}
		if got := EtcdURLs(pod, nil); !slices.Equal(got, []string{a, b}) || !UsesEtcd(&pod.Spec) {
			t.Errorf("%s: got %q", name, got)
		}
	}
	if UsesEtcd(&corev1.PodSpec{Containers: []corev1.Container{{Args: []string{"oauth-apiserver external-oidc"}}}}) {
		t.Error("a pod with neither endpoints nor etcd's CA uses etcd")
	}
}

var noon = time.Date(2026, 1, 1, 12, 0, 0, 0, time.UTC)

func config(text string, written time.Time) *corev1.ConfigMap {
	return &corev1.ConfigMap{Data: map[string]string{"config.yaml": text}, ObjectMeta: metav1.ObjectMeta{
		Namespace: ConfigNamespace, Name: ConfigName, ManagedFields: []metav1.ManagedFieldsEntry{{Time: &metav1.Time{Time: written}}},
	}}
}

// podOf is annotated by library-go, as the operator of openshift-apiserver does it.
func podOf(t *testing.T, config *corev1.ConfigMap, created time.Time) *corev1.Pod {
	hashes, err := resourcehash.MultipleObjectHashStringMap(config)
	if err != nil {
		t.Fatal(err)
	}
	pod := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: ConfigNamespace, CreationTimestamp: metav1.NewTime(created)}}
	for key, hash := range hashes {
		metav1.SetMetaDataAnnotation(&pod.ObjectMeta, "operator.openshift.io/dep-"+key, hash)
	}
	return pod
}

func recorded(h History) *corev1.ConfigMap {
	return &corev1.ConfigMap{ObjectMeta: metav1.ObjectMeta{Annotations: map[string]string{HistoryAnnotation: h.String()}}}
}

func TestEndpointsOfOpenShiftAPIServer(t *testing.T) {
	var (
		old     = config("storageConfig:\n  urls: ['"+a+"']\n", noon)
		missed  = config(`{"storageConfig":{"urls":["`+a+`"]},"other":1}`, noon.Add(time.Hour))
		present = config(`{"apiServerArguments":{"etcd-servers":["`+b+`"]}}`, noon.Add(2*time.Hour))
	)
	first, _ := NewHistory(nil, old)
	both, _ := NewHistory(recorded(first), present)
	unrecorded, _ := NewHistory(&corev1.ConfigMap{}, present)
	garbled, _ := NewHistory(recorded(first), config("[", noon.Add(time.Hour)))
	for name, test := range map[string]struct {
		pod     *corev1.Pod
		history History
		want    []string
	}{
		"the present version":                  {podOf(t, present, noon), unrecorded, []string{b}},
		"a recorded version":                   {podOf(t, old, noon.Add(3*time.Hour)), both, []string{a}},
		"a version between two recorded ones":  {podOf(t, missed, noon.Add(time.Hour)), both, []string{a}},
		"a version from before the record":     {podOf(t, old, noon), unrecorded, nil},
		"a version that cannot be understood":  {podOf(t, missed, noon.Add(time.Hour)), garbled, nil},
		"a configuration that cannot be found": {podOf(t, present, noon), nil, nil},
	} {
		if got := EtcdURLs(test.pod, test.history); !slices.Equal(got, test.want) {
			t.Errorf("%s: got %q, want %q", name, got, test.want)
		}
	}
}

func TestTheHistoryKeepsTheLastVersionsOnce(t *testing.T) {
	var h History
	version := func(i int) *corev1.ConfigMap {
		return config(`{"storageConfig":{"urls":["`+strconv.Itoa(i)+`"]}}`, noon)
	}
	for i := range historyLength + 2 {
		h, _ = NewHistory(recorded(h), version(i))
	}
	if again, isNew := NewHistory(recorded(h), version(historyLength+1)); isNew || len(again) != historyLength || again[0].URLs[0] != "2" {
		t.Errorf("got %v, new: %t", again, isNew)
	}
}
