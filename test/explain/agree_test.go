package explain

import (
	"encoding/json"
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	ft "github.com/openshift/cluster-etcd-operator/pkg/decide/facts/factstest"
	"github.com/openshift/cluster-etcd-operator/pkg/diagnosis"
	"github.com/openshift/cluster-etcd-operator/pkg/explain"
	"github.com/openshift/cluster-etcd-operator/pkg/observe/mustgather"
	"github.com/openshift/cluster-etcd-operator/pkg/observe/mustgather/mustgathertest"
)

const healthFile = "etcd_info/endpoint_health.json"

func (g *gather) read() *mustgather.Gathered {
	root := g.TempDir()
	if err := mustgathertest.Write(root, g.files); err != nil {
		g.Fatal(err)
	}
	gathered, err := mustgather.Read(root)
	if err != nil {
		g.Fatal(err)
	}
	return gathered
}

// agree fails if the diagnosis contradicts the facts on which the decisions rest, or if inspecting changes the gather.
func (g *gather) agree() (*facts.View, *diagnosis.Report) {
	gathered := g.read()
	before, _ := json.Marshal(gathered)
	seen := explain.Inspect(gathered)
	if after, err := json.Marshal(gathered); err != nil || string(before) != string(after) {
		g.Errorf("the gather has changed: %v\n%s", err, cmp.Diff(string(before), string(after)))
	}
	view, report := facts.NewView(&seen.Snapshot), seen.Diagnosis
	for _, f := range report.Findings {
		for _, name := range f.Members {
			named := func(is func(*facts.HostedMember) bool) bool {
				others := slices.DeleteFunc(slices.Clone(view.SortedMembers), func(m *facts.HostedMember) bool { return m.Name != name })
				return len(others) == 0 || slices.ContainsFunc(others, is)
			}
			down := slices.Contains([]string{"MemberDown", diagnosis.MemberRestarting, diagnosis.QuorumLost}, f.Code)
			if down && !named(func(m *facts.HostedMember) bool { return !m.IsHealthy() }) {
				g.Errorf("%s is healthy, but %s", name, f.Message)
			}
			if strings.Contains(f.Message, "ambiguous") && !named(func(m *facts.HostedMember) bool { return m.State == facts.OwnerAmbiguous }) {
				g.Errorf("the owner of %s is not ambiguous, but %s", name, f.Message)
			}
		}
	}
	for _, m := range view.SortedMembers {
		if !m.Learner && m.CountsAs() == facts.Unhealthy && report.Verdict == diagnosis.Healthy && !report.Has(diagnosis.MemberRestarting) {
			g.Errorf("%s is unhealthy, but %s", m.Name, report.Summary)
		}
	}
	return view, report
}

func TestTheDiagnosisAgreesWithTheFactsOfEachCase(t *testing.T) {
	folders, err := filepath.Glob("../testdata/explain/*")
	if err != nil || len(folders) == 0 {
		t.Fatal("the cases are not there:", err)
	}
	for _, folder := range folders {
		t.Run(filepath.Base(folder), func(t *testing.T) {
			world, err := Parse(string(read(t, folder, "world.txt")))
			if err != nil {
				t.Fatal(err)
			}
			(&gather{T: t, files: world.Files}).agree()
		})
	}
}

func TestThereIsOneAnswerAboutAMember(t *testing.T) {
	const machineB = "namespaces/openshift-machine-api/machine.openshift.io/machines/machine-b.yaml"
	for name, test := range map[string]struct {
		edits   []ft.Edit
		change  func(*gather)
		healthy int
		says    string
	}{
		"an endpoint without a scheme": {healthy: 3, says: "3 of 3 voting members answer", change: func(g *gather) {
			g.replace(healthFile, "https://192.0.2.11:2379", "192.0.2.11:2379")
		}},
		"a voter answers as a learner": {healthy: 2, says: "the health of node-b is not known", edits: []ft.Edit{ft.Unhealthy(ft.B, time.Hour)},
			change: func(g *gather) {
				g.replace(healthFile, "context deadline exceeded", "etcdserver: rpc not supported for learner")
			}},
		"a lost member's address has a new member": {healthy: 2, says: "the health of node-c is not known",
			edits: []ft.Edit{ft.Unhealthy(ft.C, time.Hour)}, change: func(g *gather) {
				g.replace(memberFile, "192.0.2.12:2379", "192.0.2.11:2379")
			}},
		"one is corrupt and one is down": {healthy: 1, says: "quorum is lost: 1 of 3", edits: []ft.Edit{ft.HostDead(ft.C, time.Hour)},
			change: func(g *gather) {
				g.replace(alarmFile, `"alarms":null`, fmt.Sprintf(`"alarms":[{"memberID":%d,"alarm":2}]`, ft.B.ID()))
			}},
		"only its address shows a member's Machine": {healthy: 3, says: "its Machine machine-b is being replaced",
			edits: []ft.Edit{ft.Voter(ft.D), ft.HostDead(ft.B, time.Hour), ft.NodeGone(ft.B), ft.Deleting(ft.B)}, change: func(g *gather) {
				g.replace(machineB, "nodeRef:", "former:")
			}},
	} {
		t.Run(name, func(t *testing.T) {
			g := stockGather(t, test.edits...)
			test.change(g)
			view, report := g.agree()
			if text := fmt.Sprint(report.Summary, report.Findings); view.HealthyVoters != test.healthy || !strings.Contains(text, test.says) {
				t.Errorf("want %d healthy voters and %q, got %d and %s", test.healthy, test.says, view.HealthyVoters, text)
			}
		})
	}
}
