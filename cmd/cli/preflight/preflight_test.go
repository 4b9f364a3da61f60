package preflight

import (
	"bytes"
	"strings"
	"testing"

	"github.com/openshift/cluster-etcd-operator/cmd/cli/command"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	world "github.com/openshift/cluster-etcd-operator/pkg/decide/facts/factstest"
	"github.com/openshift/cluster-etcd-operator/pkg/observe/mustgather/mustgathertest"
)

const clusterOperator = mustgathertest.Image + "/cluster-scoped-resources/config.openshift.io/clusteroperators/etcd.yaml"

// U5
func TestATakeOverBeginsWhileAllIsWell(t *testing.T) {
	dual := world.Facts(func(s *facts.Snapshot) { s.Topology, s.ExternalEtcd = facts.DualReplica, facts.True })
	for name, test := range map[string]struct {
		edits               []world.Edit
		degraded, upgrading bool
		damaged             string
		// noReplicas empties spec.observedConfig.
		noReplicas bool
		against    string
	}{
		"a healthy cluster":                 {},
		"a voter is down":                   {edits: []world.Edit{world.HostDead(world.B, 0)}, against: "STOP    no new revision is created: 2 voters are healthy"},
		"a node is cordoned":                {edits: []world.Edit{world.Cordoned(world.B)}, against: "uncordon node-b"},
		"a machine is replaced":             {edits: []world.Edit{world.Deleting(world.A)}, against: "STOP    removing node-a"},
		"a revision is on its way":          {edits: []world.Edit{world.Status(world.A, func(n *facts.NodeStatus) { n.Current = 0 }), world.Node(world.A, func(n *facts.Node) { n.Etcd.Revision = 0 })}, against: "STOP    node node-a"},
		"the former operator has a problem": {degraded: true, against: "STOP    ClusterOperator etcd is Degraded=True: a problem"},
		"the cluster is being upgraded":     {upgrading: true, against: "STOP    the cluster is being upgraded"},
		"a file cannot be read":             {damaged: "openshift-kube-apiserver/core/configmaps.yaml", against: "STOP    read "},
		"a file that does not matter":       {damaged: "shop/policy/poddisruptionbudgets.yaml"},
		"an old stock operator":             {noReplicas: true, against: "STOP    the stock operator has not written controlPlane.replicas"},
		"an old etcd":                       {edits: []world.Edit{world.Member(world.C, func(m *facts.Member) { m.Version = "3.5.30" })}, against: "STOP    a member runs etcd 3.5.30"},
		"two nodes with fencing":            {edits: []world.Edit{dual}, against: "STOP    two nodes with fencing"},
		"etcd did not answer":               {edits: []world.Edit{world.Facts(func(s *facts.Snapshot) { s.MemberList = facts.Unknown })}, against: "STOP    etcd's member list could not be read"},
	} {
		t.Run(name, func(t *testing.T) {
			s := world.New(test.edits...)
			files := mustgathertest.Files(&s)
			degraded := "False"
			if test.degraded {
				degraded = "True"
			}
			files[clusterOperator] = strings.Replace(files[clusterOperator], "status:\n", "status:\n  conditions:\n"+
				"  - {type: Available, status: \"True\"}\n  - {type: Progressing, status: \"False\"}\n  - {type: Degraded, status: \""+degraded+"\", message: a problem}\n", 1)
			if version := strings.Replace(clusterOperator, "clusteroperators/etcd", "clusterversions/version", 1); test.upgrading {
				files[version] = strings.Replace(files[version], "status:\n", "status:\n  conditions: [{type: Progressing, status: \"True\"}]\n", 1)
			}
			if test.damaged != "" {
				files[mustgathertest.Image+"/namespaces/"+test.damaged] = "items:"
			}
			for name, text := range files {
				if test.noReplicas && strings.Contains(text, "observedConfig") {
					files[name] = strings.NewReplacer("replicas", "other", "ExplanationController", "Other").Replace(text)
				}
			}
			root := t.TempDir()
			if err := mustgathertest.Write(root, files); err != nil {
				t.Fatal(err)
			}
			var out bytes.Buffer
			command := NewCommand(new(command.Connection))
			command.SetArgs([]string{"--must-gather", root})
			command.SetOut(&out)
			command.SetErr(&out)
			command.SilenceUsage = true
			err := command.Execute()
			want := "etcd restarts once on each of node-a, node-b, node-c"
			if test.against != "" {
				want = test.against
			} else if !strings.HasSuffix(out.String(), "\nThis operator can take over now. Members that restart: 3\n") {
				t.Errorf("the verdict is not the last line")
			}
			if (err == nil) != (test.against == "") || !strings.Contains(out.String(), want) {
				t.Errorf("no %q, error %v, in\n%s", want, err, out.String())
			}
			if test.against == "" {
				t.Logf("\n%s", out.String())
			}
		})
	}
}
