package revisions

import (
	"testing"
	"time"

	"github.com/openshift/library-go/pkg/operator/status"

	"github.com/openshift/cluster-etcd-operator/pkg/decide"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	world "github.com/openshift/cluster-etcd-operator/pkg/decide/facts/factstest"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass/passtest"
)

// R15.5
func TestTheVersionChangesWhenEveryMemberHasItAndIsHealthy(t *testing.T) {
	latest := world.Facts(func(s *facts.Snapshot) { s.LatestRevision = 2 })
	for _, test := range []struct {
		name  string
		edits []world.Edit
		want  string
	}{
		{"all run it", []world.Edit{latest, world.Runs(2, world.A, world.B, world.C)}, "new"},
		{"U7 the kubelet of the last node is away", []world.Edit{latest, world.Runs(2, world.A, world.B), world.Node(world.C, func(n *facts.Node) { n.Ready = facts.False })}, "old"},
		{"the last one does not serve with it", []world.Edit{latest, world.Runs(2, world.A, world.B, world.C), world.Unhealthy(world.C, time.Second)}, "old"},
		{"the voter of a node has left before the upgrade came to it", []world.Edit{latest, world.Runs(2, world.A, world.B), func(w *world.World) {
			w.Members = w.Members[:2]
		}}, "new"},
		{"a learner holds nothing back", []world.Edit{world.Learner(world.D), latest, world.Runs(2, world.A, world.B, world.C)}, "new"},
		{"nobody knows what a voter runs whose Node is gone", []world.Edit{latest, world.Runs(2, world.A, world.B), world.Orphaned(world.C, 0)}, "old"},
		{"there is no revision yet", []world.Edit{world.Runs(0, world.A, world.B, world.C), world.Facts(func(s *facts.Snapshot) { s.LatestRevision = 0 })}, "old"},
		{"nobody knows the members", []world.Edit{world.Facts(func(s *facts.Snapshot) { s.MemberList, s.Members = facts.Unknown, nil })}, "old"},
	} {
		var source passtest.Source
		v := versions{status.NewVersionGetter(), &source, func(*pass.Pass) bool { return true }}
		v.VersionGetter.SetVersion("operator", "old")
		v.SetVersion("operator", "before the first pass")
		source.Publish(pass.Pass{Decisions: decide.About(world.New(test.edits...))})
		v.SetVersion("operator", "new")
		if got := v.GetVersions()["operator"]; got != test.want {
			t.Errorf("%s: the version is %q, want %q", test.name, got, test.want)
		}
	}
}

// R15.7
func TestAnUpgradeEndsAfterTheLastComparison(t *testing.T) {
	for name, test := range map[string]struct {
		shown string
		agree facts.Fact
		want  string
	}{
		"the voters agree":             {"operator", facts.True, "new"},
		"they were not compared yet":   {"operator", facts.Unknown, ""},
		"they differ":                  {"operator", facts.False, ""},
		"a new cluster waits for none": {"raw-internal", facts.Unknown, "new"},
	} {
		p := pass.Pass{Decisions: decide.About(world.New(world.Facts(func(s *facts.Snapshot) { s.VotersAgree = test.agree })))}
		passtest.ShowVersions(&p, test.shown)
		var source passtest.Source
		source.Publish(p)
		v := versions{status.NewVersionGetter(), &source, func(*pass.Pass) bool { return true }}
		v.SetVersion("operator", "new")
		if got := v.GetVersions()["operator"]; got != test.want {
			t.Errorf("%s: the version is %q, want %q", name, got, test.want)
		}
	}
}

// R15.5: with the same image of etcd, all voters are up to date for the seconds until the revision with the new pod is made.
func TestTheVersionWaitsForTheRevisionWithTheNewPod(t *testing.T) {
	for made, want := range map[bool]string{false: "", true: "new"} {
		p := pass.Pass{Decisions: decide.About(world.New(world.Facts(func(s *facts.Snapshot) { s.VotersAgree = facts.True })))}
		passtest.ShowVersions(&p, "operator")
		var source passtest.Source
		source.Publish(p)
		v := versions{status.NewVersionGetter(), &source, func(*pass.Pass) bool { return made }}
		v.SetVersion("operator", "new")
		if got := v.GetVersions()["operator"]; got != want {
			t.Errorf("the revision is made: %t; the version is %q, want %q", made, got, want)
		}
	}
}
