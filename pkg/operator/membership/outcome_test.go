package membership

import (
	"testing"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts/factstest"
)

func TestDoubt(t *testing.T) {
	// seen is a pass that began at a second and whose list was in hand at another, since the call ended.
	type seen struct {
		began, inHand time.Duration
		known         facts.Fact
		another       bool
	}
	const s = time.Second
	for name, test := range map[string]struct {
		lists   []seen
		settled bool
	}{
		"no list":                                  {nil, false},
		"one list":                                 {[]seen{{1 * s, 2 * s, facts.True, false}}, false},
		"two lists less than 10 s apart":           {[]seen{{0, 2 * s, facts.True, false}, {11*s + 999*time.Millisecond, 13 * s, facts.True, false}}, false},
		"two lists 10 s apart":                     {[]seen{{0, 2 * s, facts.True, false}, {12 * s, 13 * s, facts.True, false}}, true},
		"the first was read before the call":       {[]seen{{-1 * s, 0, facts.True, false}, {10 * s, 10 * s, facts.True, false}}, false},
		"the first is not known":                   {[]seen{{0, 0, facts.Unknown, false}, {10 * s, 10 * s, facts.True, false}}, false},
		"the second is not known":                  {[]seen{{0, 0, facts.True, false}, {10 * s, 10 * s, facts.Unknown, false}}, false},
		"one between the two is not known":         {[]seen{{0, 0, facts.True, false}, {5 * s, 5 * s, facts.Unknown, false}, {10 * s, 10 * s, facts.True, false}}, true},
		"they do not agree":                        {[]seen{{0, 0, facts.True, false}, {10 * s, 10 * s, facts.True, true}}, false},
		"one between them agrees with neither":     {[]seen{{0, 0, facts.True, false}, {5 * s, 5 * s, facts.True, true}, {10 * s, 10 * s, facts.True, false}}, false},
		"the last two agree":                       {[]seen{{0, 0, facts.True, false}, {5 * s, 5 * s, facts.True, true}, {15 * s, 15 * s, facts.True, true}}, true},
		"a third, of a pass that was quick to see": {[]seen{{0, 0, facts.True, false}, {5 * s, 5 * s, facts.True, false}, {10 * s, 10 * s, facts.True, false}}, true},
	} {
		t.Run(name, func(t *testing.T) {
			ended := factstest.Epoch
			d := unknownOutcome{settled: true}
			d.begin(ended)
			for _, l := range test.lists {
				world := factstest.New()
				if l.another {
					world = factstest.New(factstest.Learner(factstest.D))
				}
				world.ObservedAt, world.MemberList = ended.Add(l.began), l.known
				d.observeList(&world, ended.Add(l.inHand))
			}
			if d.settled != test.settled {
				t.Errorf("settled is %t, want %t", d.settled, test.settled)
			}
		})
	}
}
