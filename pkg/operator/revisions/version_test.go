package revisions

import (
	"context"
	"strings"
	"testing"
	"time"

	"github.com/openshift/library-go/pkg/operator/status"

	"github.com/openshift/cluster-etcd-operator/pkg/decide"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	world "github.com/openshift/cluster-etcd-operator/pkg/decide/facts/factstest"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass/passtest"
)

// judgeVersion returns the version that is shown after a pass, and what the controller reports.
func judgeVersion(t *testing.T, p *pass.Pass, latestHasPod bool, lackBuild ...string) (version, progress string) {
	config := Config{Versions: status.NewVersionGetter(), LatestHasPod: func(*pass.Pass) bool { return latestHasPod }}
	config.Versions.SetVersion("operator", "old")
	idle := pass.Controller{Act: func(context.Context, *pass.Pass) pass.Result { return pass.Result{} }}
	controller := WithVersion(idle, config, "new", "new etcd", func(*pass.Pass) []string { return lackBuild })
	condition := pass.Condition("", controller.Act(t.Context(), p).Progress)
	shown := config.Versions.GetVersions()
	if (shown["operator"] == "new") != (shown["etcd"] == "new etcd") {
		t.Errorf("the versions are %v", shown)
	}
	return shown["operator"], condition.Message
}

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
		p := pass.Pass{Decisions: decide.About(world.New(test.edits...))}
		if got, progress := judgeVersion(t, &p, true); got != test.want || progress != "" {
			t.Errorf("%s: the version is %q, want %q; outside an upgrade it reports %q", test.name, got, test.want, progress)
		}
	}
}

// R15.5, R15.7
func TestAnUpgradeIsProgressingUntilItsVersionIsShown(t *testing.T) {
	for name, test := range map[string]struct {
		shown     string
		agree     facts.Fact
		hasPod    bool
		lackBuild []string
		want      string
		says      string
	}{
		"all is done":                       {"operator", facts.True, true, nil, "new", ""},
		"no revision has the new pod yet":   {"operator", facts.True, false, nil, "old", "runs the etcd pod"},
		"two hosts have the old build":      {"operator", facts.True, true, []string{"node-b", "node-c"}, "old", "on node-b, node-c;"},
		"the voters were not compared yet":  {"operator", facts.Unknown, true, nil, "old", "consistency check"},
		"the voters differ":                 {"operator", facts.False, true, nil, "old", "consistency check"},
		"a new cluster waits only for pods": {"raw-internal", facts.Unknown, true, []string{"node-b"}, "new", ""},
	} {
		p := pass.Pass{Decisions: decide.About(world.New(world.Facts(func(s *facts.Snapshot) { s.VotersAgree = test.agree })))}
		passtest.ShowVersions(&p, test.shown)
		got, progress := judgeVersion(t, &p, test.hasPod, test.lackBuild...)
		if got != test.want || !strings.Contains(progress, test.says) || (progress == "") != (test.says == "") {
			t.Errorf("%s: the version is %q, want %q; it reports %q, want %q", name, got, test.want, progress, test.says)
		}
	}
}
