package explain

import (
	"regexp"
	"strings"
	"testing"
	"time"

	operatorv1 "github.com/openshift/api/operator/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/yaml"

	"github.com/openshift/cluster-etcd-operator/pkg/decide"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts/factstest"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
	"github.com/openshift/cluster-etcd-operator/pkg/explain"
	"github.com/openshift/cluster-etcd-operator/pkg/observe"
	"github.com/openshift/cluster-etcd-operator/pkg/observe/mustgather/mustgathertest"
)

func TestARestoreIsExplainedLiveAndFromAMustGather(t *testing.T) {
	const says = "RESTORE  restored from a.db; 2 of 3 members are back"
	noSpace := factstest.Member(factstest.A, func(m *facts.Member) { m.NoSpace = facts.True })
	for name, c := range map[string]struct {
		edits     []factstest.Edit
		waited    time.Duration
		completed bool
		want      string
		advice    bool
	}{
		"it grows back":        {want: says + " [R17.9 RestoreInProgress]"},
		"an alarm still shows": {edits: []factstest.Edit{noSpace}, want: "ALSO     node-a has the NOSPACE alarm", advice: true},
		"a member stays away":  {waited: 11 * time.Minute, want: says + ", and none has joined", advice: true},
		"a member fails later": {completed: true, want: "WAITING", advice: true},
	} {
		t.Run(name, func(t *testing.T) {
			s := factstest.New(append(c.edits, factstest.MemberGone(factstest.C))...)
			state := observe.NewRestore(s.ClusterID, etcdclient.Restore{Source: "a.db"}).After(&s)
			state.LastJoin, state.Completed = state.LastJoin.Add(-c.waited), c.completed
			live := explain.New(explain.Input{
				Decisions: decide.About(s), Source: explain.SourceLive, Objects: observe.Objects{Etcd: observe.Found(&operatorv1.Etcd{})},
				Etcd: observe.Etcd{Restore: observe.Found(new(state.After(&s)))},
			})
			published, err := live.JSON()
			if err != nil {
				t.Fatal(err)
			}
			stored, err := state.Data()
			if err != nil {
				t.Fatal(err)
			}
			for source, document := range map[string]*explain.Explanation{
				"live":      &live,
				"published": gatheredWith(t, &s, explain.ConfigMap, map[string]string{explain.Key: string(published)}),
				"judged":    gatheredWith(t, &s, observe.RestoreConfigMap, stored),
			} {
				text := document.Text()
				if !strings.Contains(text, c.want) || strings.Contains(text, "to unblock") != c.advice || strings.Contains(text, says) == c.completed {
					t.Errorf("%s: want %q, and advice %t, in\n%s", source, c.want, c.advice, text)
				}
				encoded, err := document.JSON()
				if err != nil {
					t.Fatal(err)
				}
				if remedy := regexp.MustCompile(`"unblock": "([^n]|n[^o]).*`).Find(encoded); (remedy != nil) != c.advice {
					t.Errorf("%s: advice wanted: %t; the JSON has %q", source, c.advice, remedy)
				}
			}
		})
	}
}

// gatheredWith explains a must-gather that has one more ConfigMap in openshift-etcd.
func gatheredWith(t *testing.T, s *facts.Snapshot, name string, data map[string]string) *explain.Explanation {
	t.Helper()
	text, err := yaml.Marshal(corev1.ConfigMap{
		TypeMeta:   metav1.TypeMeta{APIVersion: "v1", Kind: "ConfigMap"},
		ObjectMeta: metav1.ObjectMeta{Namespace: explain.Namespace, Name: name}, Data: data,
	})
	if err != nil {
		t.Fatal(err)
	}
	files, root := mustgathertest.Files(s), t.TempDir()
	files[mustgathertest.Image+"/namespaces/openshift-etcd/core/configmaps.yaml"] += "---\n" + string(text)
	if err := mustgathertest.Write(root, files); err != nil {
		t.Fatal(err)
	}
	document, err := fromDirectory(root)
	if err != nil {
		t.Fatal(err)
	}
	return document
}
