package oracle

import (
	"slices"
	"testing"
	"time"

	"github.com/openshift/cluster-etcd-operator/lab/internal/verdict/facts"
)

func TestTheFirstMemberIsRemovedWhenThreeOthersVote(t *testing.T) {
	for name, test := range map[string]struct {
		until       time.Duration
		delayed     bool
		stays, gone Result
	}{
		"it is removed when three vote":              {12 * second, false, Holds, Holds},
		"it is removed while the third is a learner": {8 * second, false, Broken, Holds},
		"two are enough if its host is the third":    {8 * second, true, Holds, Holds},
		"it is never removed":                        {time.Hour, false, Holds, Broken},
	} {
		t.Run(name, func(t *testing.T) {
			w := play([]stage{{10 * second, "a b -c", "a b c", 2}, {10 * second, "a b c", "a b c", 2}})
			w.change(0, test.until, func(f *facts.Facts) {
				f.Members = append(f.Members, facts.Member{ID: "first", Name: firstMember, Address: "10.z", Started: true, Voter: true, Healthy: true})
			})
			w.Start.Delayed = test.delayed
			verdict := Judge(w.Recording)
			if stays := verdict.Claim("the first member stays until enough voters on nodes are healthy"); stays.Result != test.stays {
				t.Errorf("%s", stays)
			}
			if gone := verdict.Claim("the first member is gone"); gone.Result != test.gone {
				t.Errorf("%s", gone)
			}
			if replaced := verdict.Claim("no healthy voter is removed whose Machine stays"); replaced.Result != Holds {
				t.Errorf("%s", replaced)
			}
		})
	}
}

func TestTheOnlyNodeRunsOneEtcdAtATime(t *testing.T) {
	const claim = "the only node runs one etcd at a time"
	w := play([]stage{{10 * second, "a", "a", 0}})
	w.Start.ControlPlanes = 1
	w.Hashes = w.Hashes[:1]
	// Its pod is replaced, and nobody else reports it.
	w.Facts = slices.DeleteFunc(w.Facts, func(f facts.Facts) bool { return f.At > 2*second && f.At < 7*second })
	verdict := Judge(w.Recording)
	if alone, recorded := verdict.Claim(claim), verdict.Claim("everything was recorded"); alone.Result != Holds || recorded.Result != Holds {
		t.Errorf("%s\n%s", alone, recorded)
	}
	if same := verdict.Claim("all members hold the same data"); same.Text != "" {
		t.Errorf("there is one member: %s", same)
	}
	w.change(8*second, 9*second, func(f *facts.Facts) {
		f.Processes = append(slices.Clone(f.Processes), facts.Process{Member: "first", PID: 9, Began: 2})
	})
	if alone := Judge(w.Recording).Claim(claim); alone.Result != Broken {
		t.Errorf("%s", alone)
	}
}
