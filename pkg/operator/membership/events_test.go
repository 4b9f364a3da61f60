package membership

import (
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts/factstest"
)

func TestNewsIsSaidOnceAndAtMostOnceInFiveMinutes(t *testing.T) {
	type findingLine = map[string]string
	now, eventThrottle := factstest.Epoch, eventThrottle{}
	for i, p := range []struct {
		after   time.Duration
		current findingLine
		want    []string
	}{
		{0, findingLine{"a": "x"}, []string{"a"}},
		{time.Minute, findingLine{"a": "x", "b": "x"}, []string{"b"}},
		{time.Minute, findingLine{"a": "y", "b": "x"}, nil},
		{2*time.Minute + 59*time.Second, findingLine{"a": "y", "b": "x"}, nil},
		{time.Second, findingLine{"a": "y", "b": "x"}, []string{"a"}},
		{time.Hour, findingLine{"a": "y"}, nil},
		{time.Minute, findingLine{}, nil},
		{time.Minute, findingLine{"a": "y", "b": "x"}, []string{"a", "b"}},
		{time.Minute, findingLine{}, nil},
		{time.Minute, findingLine{"a": "z"}, nil},
	} {
		now = now.Add(p.after)
		if diff := cmp.Diff(p.want, eventThrottle.dueSubjects(p.current, now)); diff != "" {
			t.Errorf("pass %d (-want +got):\n%s", i, diff)
		}
	}
}
