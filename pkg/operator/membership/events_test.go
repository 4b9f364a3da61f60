package membership

import (
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts/factstest"
)

func TestNewsIsSaidOnceAndAtMostOnceInFiveMinutes(t *testing.T) {
	type messages = map[string]string
	now, throttle := factstest.Epoch, eventThrottle{}
	for i, p := range []struct {
		after   time.Duration
		current messages
		want    []string
	}{
		{0, messages{"a": "x"}, []string{"a"}},
		{time.Minute, messages{"a": "x", "b": "x"}, []string{"b"}},
		{time.Minute, messages{"a": "y", "b": "x"}, nil},
		{2*time.Minute + 59*time.Second, messages{"a": "y", "b": "x"}, nil},
		{time.Second, messages{"a": "y", "b": "x"}, []string{"a"}},
		{time.Hour, messages{"a": "y"}, nil},
		{time.Minute, messages{}, nil},
		{time.Minute, messages{"a": "y", "b": "x"}, []string{"a", "b"}},
		{time.Minute, messages{}, nil},
		{time.Minute, messages{"a": "z"}, nil},
	} {
		now = now.Add(p.after)
		if diff := cmp.Diff(p.want, throttle.dueSubjects(p.current, now)); diff != "" {
			t.Errorf("pass %d (-want +got):\n%s", i, diff)
		}
	}
}
