package oracle

import (
	"slices"
	"testing"

	"github.com/openshift/cluster-etcd-operator/lab/internal/verdict/facts"
	"github.com/openshift/cluster-etcd-operator/lab/internal/verdict/history"
)

func TestAPassMayFindAMemberHealthyAtItsNewAddress(t *testing.T) {
	for runs, want := range map[bool]Result{true: Holds, false: Broken} {
		w := play(stages())
		w.Intervals = []history.Interval{{From: second, To: 30 * second, What: history.HostDown, Subject: "mb"}}
		w.change(second, 30*second, func(f *facts.Facts) {
			f.Members[1].Healthy = false
			f.Nodes = slices.Clone(f.Nodes)
			f.Nodes[slices.IndexFunc(f.Nodes, func(n facts.Node) bool { return n.Name == "mb" })].Addresses = []string{"10.new"}
			f.Processes = slices.DeleteFunc(slices.Clone(f.Processes), func(p facts.Process) bool { return p.Member == "mb" && !runs })
		})
		if got := Judge(w.Recording).Claim("passes saw what was there"); got.Result != want {
			t.Errorf("its etcd runs: %t; the claim is %q (%s), want %q", runs, got.Result, got.Evidence, want)
		}
	}
}

func TestALearnerThatWasUpdatedByHandReplacesNoVoter(t *testing.T) {
	for command, want := range map[string]Result{"etcdctl member list": Holds, "etcdctl member update d": Broken} {
		w := play(stages())
		w.Steps = append(w.Steps, history.Step{Name: "run " + command, From: 19 * second, To: 21 * second})
		if got := Judge(w.Recording).Claim("voters never drop below what is wanted"); got.Result != want {
			t.Errorf("after %s the claim is %q (%s), want %q", command, got.Result, got.Evidence, want)
		}
	}
}
