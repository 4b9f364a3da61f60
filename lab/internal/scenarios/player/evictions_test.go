package player

import (
	"net/http"
	"testing"

	"github.com/openshift/cluster-etcd-operator/lab/internal/cluster/aggregated"
)

func TestWhenADrainCountsAsRefused(t *testing.T) {
	type answer struct {
		namespace, pod string
		status         int
	}
	guard := func(status int) answer { return answer{"openshift-etcd", "guard", status} }
	refused, granted := guard(http.StatusTooManyRequests), guard(http.StatusCreated)
	for name, c := range map[string]struct {
		answers []answer
		want    bool
	}{
		"no pod":                    {nil, false},
		"the guard stays":           {[]answer{{"default", "other", http.StatusCreated}, refused, refused}, true},
		"an outage of the API":      {[]answer{refused, guard(http.StatusInternalServerError)}, true},
		"the guard goes at last":    {[]answer{refused, granted}, false},
		"the operator deletes it":   {[]answer{refused, guard(http.StatusNotFound)}, false},
		"only an API server's pod":  {[]answer{granted, {aggregated.OAuth, "apiserver", http.StatusTooManyRequests}}, false},
		"an API server's pod later": {[]answer{refused, {aggregated.OAuth, "a", http.StatusTooManyRequests}, {aggregated.OAuth, "a", http.StatusCreated}}, true},
	} {
		e := (&Player{}).newEvictions()
		for _, a := range c.answers {
			e.note(a.namespace, a.pod, a.status)
		}
		if err := e.stillRefused(); (err == nil) != c.want {
			t.Errorf("%s: %v", name, err)
		}
	}
}
