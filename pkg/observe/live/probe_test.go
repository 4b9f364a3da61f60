package live

import (
	"fmt"
	"testing"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
)

// Only a member that was asked can have failed to serve.
func TestWhatAProbeThatEndedInAnErrorShows(t *testing.T) {
	for name, test := range map[string]struct {
		err    error
		served facts.Fact
	}{
		"no error":                    {nil, facts.True},
		"it gave no answer":           {etcdclient.ErrNoAnswer, facts.False},
		"somebody else answered":      {etcdclient.ErrOtherMember, facts.False},
		"it said that it cannot":      {etcdclient.ErrCannotServe, facts.False},
		"it has not started":          {etcdclient.ErrUnstarted, facts.Unknown},
		"nobody can be asked anymore": {etcdclient.ErrClosed, facts.Unknown},
	} {
		t.Run(name, func(t *testing.T) {
			p := etcdclient.Probe{Err: test.err}
			if test.err != nil {
				p.Err = fmt.Errorf("probe: %w", test.err)
			}
			if got := convertProbe(&p); got.Served != test.served || (got.Error == "") != (test.err == nil) {
				t.Errorf("served %v, error %q", got.Served, got.Error)
			}
		})
	}
}
