package oracle

import (
	"net/http"
	"slices"
	"testing"
	"time"

	"github.com/openshift/cluster-etcd-operator/lab/internal/cluster/apiserver"
	"github.com/openshift/cluster-etcd-operator/lab/internal/verdict/history"
)

func TestADeposedOperatorMayOnlyFinishAWrite(t *testing.T) {
	write := func(at time.Duration, pod, resource string) history.Request {
		return history.Request{At: at * second, User: apiserver.OperatorUser, Pod: pod, Resource: resource, Code: http.StatusOK}
	}
	change := []history.Request{write(1, "a", "leases"), write(2, "a", "pods"), write(9, "b", "leases"), write(10, "b", "pods")}
	for name, test := range map[string]struct {
		then   []history.Request
		faults []history.Interval
		want   Result
	}{
		"it writes on":           {then: []history.Request{write(20, "a", "pods")}, want: Broken},
		"one was on its way":     {then: []history.Request{write(12, "a", "pods")}, want: Holds},
		"an event":               {then: []history.Request{write(20, "a", "events")}, want: Holds},
		"it has the lease again": {then: []history.Request{write(19, "a", "leases"), write(20, "a", "pods")}, want: Holds},
		"its host was paused": {
			then: []history.Request{write(20, "a", "pods")}, faults: []history.Interval{{What: history.HostDown, From: second, To: 19 * second}}, want: Holds,
		},
	} {
		j := &judge{Recording: history.Recording{Requests: slices.Concat(change, test.then), Intervals: test.faults}}
		if j.deposed(); j.claims[0].Result != test.want {
			t.Errorf("%s: got %+v", name, j.claims)
		}
	}
}
