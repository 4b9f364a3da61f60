package restore

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason/reasontest"
)

func joins(node string) Request {
	return Request{Name: "csr-" + node, Node: node, Client: true, ByBootstrapper: true, Pending: true}
}

func TestHowARebuildIsFinished(t *testing.T) {
	list := strings.Fields
	for name, test := range map[string]struct {
		r    Rebuild
		want string
	}{
		"a new name":                     {Rebuild{First: "d", Requests: []Request{joins("d")}}, "[] delete [a b c] approve [csr-d]"},
		"an old name":                    {Rebuild{First: "a", Requests: []Request{joins("a")}}, "[] delete [a b c] approve [csr-a]"},
		"an old name that was approved":  {Rebuild{First: "a", Requests: []Request{{Node: "a", Client: true, ByBootstrapper: true}}}, "[] delete [b c] approve []"},
		"the arbiter is left":            {Rebuild{First: "d", Renewed: list("c d"), Arbiters: list("c")}, "[] delete [a b] approve []"},
		"another cluster":                {Rebuild{First: "a", Renewed: list("a"), Foreign: true}, "[RebuildOfAnotherCluster] delete [] approve []"},
		"a kubelet with a certificate":   {Rebuild{First: "a", Renewed: list("a worker")}, "[] delete [b c] approve []"},
		"a mistyped name":                {Rebuild{First: "aa", Requests: []Request{joins("a")}}, "[RebuildWaitsForKubelet] delete [] approve []"},
		"a second host with an old name": {Rebuild{First: "d", Requests: []Request{joins("b"), joins("d")}}, "[] delete [a b c] approve [csr-d]"},
		"a lost host is back":            {Rebuild{First: "d", Renewed: list("b"), Requests: []Request{joins("d")}}, "[RebuildLostKubeletRuns] delete [] approve []"},
		"it has rejoined etcd":           {Rebuild{First: "a", Renewed: list("a b"), Members: list("a b")}, "[] delete [c] approve []"},
		"all kinds of requests": {Rebuild{First: "d", Requests: []Request{
			{Name: "approved", Node: "d", Client: true, ByBootstrapper: true},
			{Name: "serving", Node: "d", Serving: true, ByNode: true, Pending: true},
			{Name: "by-another-user", Node: "d", Serving: true, Pending: true},
			{Name: "serving-by-the-bootstrapper", Node: "d", Serving: true, ByBootstrapper: true, Pending: true},
			{Name: "to-another-signer", Node: "d", ByBootstrapper: true, Pending: true},
		}}, "[] delete [a b c] approve [serving]"},
	} {
		test.r.Restored, test.r.Old = true, list("a b c")
		f := Finish(test.r)
		var why []string
		for _, finding := range slices.Concat(f.Refusal, f.Wait) {
			reasontest.Complete(t, finding)
			why = append(why, string(finding.Reason))
		}
		if got := fmt.Sprintf("%s delete %s approve %s", why, f.Delete, f.Approve); got != test.want {
			t.Errorf("%s: got %s, want %s", name, got, test.want)
		}
		test.r.Restored = false
		if f := Finish(test.r); len(f.Refusal) != 1 || len(f.Delete)+len(f.Approve) > 0 {
			t.Errorf("%s, in a cluster that was not restored: %+v", name, f)
		}
	}
}

// Each of three hosts shows any of three signs of life, and the administrator names any host, or a wrong one.
func TestARebuildNeverDeletesTheNodeOfAMember(t *testing.T) {
	nodes := []string{"a", "b", "c"}
	for _, first := range append(nodes, "wrong") {
		for signs := range 1 << 9 {
			r, alive := Rebuild{First: first, Restored: true, Old: nodes}, []string{}
			for i, node := range nodes {
				own := signs >> (3 * i) & 7
				if own&1 != 0 {
					r.Members = append(r.Members, node)
				}
				if own&2 != 0 {
					r.Renewed = append(r.Renewed, node)
				}
				if own&4 != 0 {
					r.Requests = append(r.Requests, joins(node))
				}
				if own != 0 {
					alive = append(alive, node)
				}
			}
			for _, node := range Finish(r).Delete {
				// As long as the named host has not shown up, the only member may be any that has not either.
				if slices.Contains(r.Members, node) || slices.Contains(r.Renewed, node) || !slices.Contains(alive, first) {
					t.Fatalf("Node %s is deleted in %+v", node, r)
				}
			}
		}
	}
}
