package membership_test

import (
	"testing"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	world "github.com/openshift/cluster-etcd-operator/pkg/decide/facts/factstest"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/membership"
)

// Rule R13.9: one replaced machine costs one change of ConfigMap etcd-endpoints.
func TestWhichVotersTheEndpointsName(t *testing.T) {
	var (
		all  = membership.Endpoints{}
		stay = membership.Endpoints{Stay: true}
	)
	without := func(h world.Host) membership.Endpoints { return membership.Endpoints{Without: h.ID()} }
	// replaced is a cluster in which d votes and a may go; the API servers and the ConfigMap are from before.
	replaced := func(more ...world.Edit) []world.Edit {
		return append(edits(world.Voter(d), world.Deleting(a), endpoints(a, b, c), apiServersKnow(a, b, c)), more...)
	}
	apiServerUnknown := world.APIServer(d, func(s *facts.APIServerNode) { s.EtcdServersKnown = facts.Unknown })
	for name, test := range map[string]struct {
		world []world.Edit
		want  membership.Endpoints
	}{
		"nobody leaves":                                            {edits(), all},
		"a voter joined and nobody leaves":                         {edits(world.Voter(d), endpoints(a, b, c)), all},
		"the new voter comes and the old one leaves":               {replaced(), without(a)},
		"the old one stays away until it is removed":               {replaced(endpoints(b, c, d)), without(a)},
		"a removal that is due drops its subject first":            {replaced(endpoints(a, b, c, d)), without(a)},
		"a replacement does not vote yet":                          {edits(world.Learner(d), world.Deleting(a)), all},
		"a voter that remains is not healthy: the old one is back": {replaced(endpoints(b, c, d), world.Unhealthy(b, time.Second)), all},

		"the API server on the new node has not begun":                     {replaced(apiServerUnknown), stay},
		"a pod restarts after the old one was dropped":                     {replaced(endpoints(b, c, d), installing(b, facts.True)), stay},
		"an API server is waited for and all voters are named":             {replaced(apiServerUnknown, endpoints(a, b, c, d)), all},
		"an API server is waited for and one is named that is gone":        {replaced(apiServerUnknown, endpoints(a, b, c, e)), all},
		"an API server is waited for and two are missing":                  {replaced(apiServerUnknown, endpoints(b, c)), all},
		"nobody knows whether the Machine API works":                       {replaced(world.Facts(func(s *facts.Snapshot) { s.MachineAPI = facts.Unknown })), stay},
		"nobody knows that, and two are missing":                           {replaced(endpoints(b, c), world.Facts(func(s *facts.Snapshot) { s.MachineAPI = facts.Unknown })), all},
		"another etcd is in charge":                                        {replaced(dualReplica(facts.True)), all},
		"API servers know one of two that remain, which a change can cure": {edits(world.MemberGone(c), world.NodeGone(c), world.MachineGone(c), world.Desired(2), world.Voter(d), world.Deleting(a), endpoints(a, b), apiServersKnow(a, b)), all},

		"of two that may go the one whose machine was deleted first": {edits(world.Voter(d, e), world.DeletingSince(a, world.Epoch.Add(time.Hour)), world.Deleting(b), endpoints(a, b, c, d)), without(b)},
		"one may go and another waits for an API server":             {edits(world.Voter(d, e), world.Desired(3), world.Deleting(a, b), endpoints(a, b, c, d), apiServersKnow(a, c)), without(b)},
	} {
		t.Run(name, func(t *testing.T) {
			got := membership.Decide(world.New(test.world...))
			if got.Endpoints != test.want {
				t.Errorf("got %+v, want %+v; decided: %s %s", got.Endpoints, test.want, got.Action, got.Message())
			}
		})
	}
}

func apiServersKnow(hosts ...world.Host) world.Edit {
	return func(w *world.World) {
		for i := range w.APIServerNodes {
			w.APIServerNodes[i].EtcdServers = addressesOf(hosts)
		}
	}
}
