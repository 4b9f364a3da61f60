package view

import (
	"strings"
	"testing"

	"github.com/openshift/cluster-etcd-operator/lab/internal/cluster/members"
	"github.com/openshift/cluster-etcd-operator/lab/internal/cluster/plane"
)

func TestAStoryTellsEachChangeOnce(t *testing.T) {
	var out strings.Builder
	story := NewStory(&out)
	old := []plane.MachineStatus{{Name: "a", Deleting: true}}
	for i, status := range []plane.Status{
		{Members: []members.Member{{Name: "a"}, {Learner: true}}, Machines: old},
		{MembersProblem: "timeout", APIProblem: "timeout"},
		{Members: []members.Member{{Name: "a"}, {Name: "b", Learner: true}}, Machines: old},
		{Members: []members.Member{{Name: "b"}}},
		{Members: []members.Member{{Name: "b"}}},
	} {
		status.Phase, status.ElapsedSeconds = plane.Ready, float64(i)
		story.Show(status)
	}
	want := `   0 s  the operator starts, and clients read and write from now on
   0 s  a is a voting member
   0 s  Machine a is deleted; the operator holds it until etcd can spare it
   2 s  b joins etcd as a learner, and catches up
   3 s  a was removed from etcd
   3 s  b is a voting member
   3 s  Machine a is gone
`
	if out.String() != want {
		t.Errorf("got\n%swant\n%s", &out, want)
	}
}
