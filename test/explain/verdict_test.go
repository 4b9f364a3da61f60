package explain

import (
	"bytes"
	"encoding/json"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/spf13/cobra"

	"github.com/openshift/cluster-etcd-operator/cmd/cli/command"
	"github.com/openshift/cluster-etcd-operator/cmd/cli/explain"
	"github.com/openshift/cluster-etcd-operator/cmd/cli/preflight"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts/factstest"
	"github.com/openshift/cluster-etcd-operator/pkg/observe/mustgather/mustgathertest"
	"github.com/openshift/cluster-etcd-operator/test/fipstest"
)

const (
	etcdResource    = "cluster-scoped-resources/operator.openshift.io/etcds/cluster.yaml"
	clusterOperator = "cluster-scoped-resources/config.openshift.io/clusteroperators/etcd.yaml"
	configMaps      = "namespaces/openshift-etcd/core/configmaps.yaml"
	statusFile      = "etcd_info/endpoint_status.json"
	alarmFile       = "etcd_info/alarm_list.json"
	memberFile      = "etcd_info/member_list.json"
)

// gather is the must-gather of a cluster that the stock operator runs.
type gather struct {
	*testing.T
	files map[string]string
	at    time.Time
}

func stockGather(t *testing.T, edits ...factstest.Edit) *gather {
	s := factstest.New(edits...)
	g := &gather{t, mustgathertest.Files(&s), s.ObservedAt}
	g.replace(etcdResource, "ExplanationControllerDegraded", "FSyncControllerDegraded")
	g.replace(clusterOperator, "status:\n", "status:\n  conditions:\n  - {type: Available, status: 'True'}\n"+
		"  - {type: Progressing, status: 'False'}\n  - {type: Degraded, status: 'False'}\n")
	return g
}

func (g *gather) get(name string) string { return g.files[mustgathertest.Image+"/"+name] }
func (g *gather) set(name, text string)  { g.files[mustgathertest.Image+"/"+name] = text }

func (g *gather) replace(name, old, with string) {
	if !strings.Contains(g.get(name), old) {
		g.Fatalf("no %q in %s:\n%s", old, name, g.get(name))
	}
	g.set(name, strings.Replace(g.get(name), old, with, 1))
}

func (g *gather) remove(prefix string) {
	for name := range g.files {
		if strings.HasPrefix(name, mustgathertest.Image+"/"+prefix) {
			delete(g.files, name)
		}
	}
}

// statuses changes each row of endpoint_status.json.
func (g *gather) statuses(change func(i int, status, header map[string]any)) {
	var rows []map[string]any
	in := json.NewDecoder(strings.NewReader(g.get(statusFile)))
	in.UseNumber()
	if err := in.Decode(&rows); err != nil {
		g.Fatal(err)
	}
	for i, row := range rows {
		status := row["Status"].(map[string]any)
		change(i, status, status["header"].(map[string]any))
	}
	text, _ := json.Marshal(rows)
	g.set(statusFile, string(text))
}

func (g *gather) addConfigMap(name string, keysAndValues ...string) {
	data := map[string]string{}
	for pair := range slices.Chunk(keysAndValues, 2) {
		data[pair[0]] = pair[1]
	}
	text, _ := json.Marshal(map[string]any{"kind": "ConfigMap", "metadata": map[string]string{"name": name, "namespace": "openshift-etcd"},
		"data": data})
	g.set(configMaps, g.get(configMaps)+"---\n"+string(text)+"\n")
}

func execute(args ...string) (string, int) {
	root := &cobra.Command{Use: "oc-etcd"}
	connection := new(command.Connection)
	root.AddCommand(explain.NewCommand(connection), preflight.NewCommand(connection))
	var out bytes.Buffer
	status := command.Execute(root, args, &out, &out)
	return out.String(), status
}

// run runs a subcommand on the gather; args end with the flag that takes its path.
func (g *gather) run(args ...string) (string, int) {
	root := g.TempDir()
	if err := mustgathertest.Write(root, g.files); err != nil {
		g.Fatal(err)
	}
	return execute(append(args, root)...)
}

func strayMember(g *gather) {
	g.statuses(func(i int, status, header map[string]any) {
		if i == 2 {
			header["cluster_id"], status["leader"] = 0xbad, header["member_id"]
		}
	})
}

func TestBothCommandsTellTheSameTruth(t *testing.T) {
	const healthy, atRisk, down, cannotTell = 0, 3, 4, 5
	const a, b, c, d, e = factstest.A, factstest.B, factstest.C, factstest.D, factstest.E
	lost := []factstest.Edit{factstest.HostDead(b, time.Hour), factstest.HostDead(c, time.Hour)}
	for name, test := range map[string]struct {
		edits  []factstest.Edit
		change func(*gather)
		status int
		// both is what both commands say. If there is only stop, etcd is healthy and preflight stops all the same.
		both, stop string
	}{
		"healthy":            {status: healthy, both: "3 of 3 voting members answer"},
		"alarm list empty":   {change: func(g *gather) { g.set(alarmFile, "") }, both: "alarms are not known", stop: "the members answer"},
		"etcd not gathered":  {change: func(g *gather) { g.remove("etcd_info"); g.remove(etcdResource) }, status: cannotTell, both: "no " + memberFile},
		"quorum lost":        {edits: lost, status: down, both: "quorum is lost"},
		"without a list too": {edits: lost, change: func(g *gather) { g.set(memberFile, "") }, status: down, both: "quorum is probably lost"},
		"split brain":        {change: strayMember, status: atRisk, both: "node-c is not healthy, because its address answers for another etcd cluster, bad"},
		"list of the stray member": {status: atRisk, both: "node-c is not healthy", change: func(g *gather) {
			strayMember(g)
			g.set(memberFile, `{"header":{"cluster_id":2989},"members":[{"ID":1,"name":"node-c","peerURLs":["https://192.0.2.12:2380"]}]}`)
		}},
		"revisions differ": {status: atRisk, both: "the data of node-b probably differs", change: func(g *gather) {
			g.statuses(func(i int, _, header map[string]any) { header["revision"] = 700 - 300*(i%2) })
		}},
		"alarm of a removed member": {status: down, both: "NOSPACE alarm of a member that is gone (63)", change: func(g *gather) {
			g.replace(alarmFile, `"alarms":null`, `"alarms":[{"memberID":99,"alarm":1}]`)
		}},
		"nearly full": {status: atRisk, both: "size 3.90 GiB, in use 3.80 GiB, quota 4.00 GiB", change: func(g *gather) {
			g.statuses(func(_ int, s, _ map[string]any) {
				s["dbSize"], s["dbSizeInUse"], s["dbSizeQuota"] = 39<<30/10, 38<<30/10, 4<<30
			})
		}},
		"Degraded": {status: atRisk, both: "out of luck", change: func(g *gather) {
			g.replace(clusterOperator, "Degraded, status: 'False'", "Degraded, status: 'True', message: out of luck")
		}},
		"certificate": {status: atRisk, both: "etcd-client expired at 2025-05-01", change: func(g *gather) {
			g.set("namespaces/openshift-etcd/core/secrets.yaml", `{"kind": "SecretList", "items": [{"metadata": {"name": "etcd-client",
				"annotations": {"auth.openshift.io/certificate-not-after": "2025-05-01T00:00:00Z"}}}]}`)
		}},
		"slow disk": {status: atRisk, both: "slow disk syncs on node-b: 4 in the last hour", change: func(g *gather) {
			log := ""
			for i := range 4 {
				log += fmt.Sprintf(`%[1]s {"level":"warn","ts":"%[1]s","msg":"slow fdatasync","took":"2s"}`+"\n", g.at.Add(time.Duration(-i)*time.Minute).Format(time.RFC3339))
			}
			g.set("namespaces/openshift-etcd/pods/etcd-node-b/etcd/etcd/logs/current.log", log)
		}},
		"floating address": {edits: []factstest.Edit{factstest.Unhealthy(c, time.Hour)}, status: atRisk, both: "owner of member node-c is ambiguous", change: func(g *gather) {
			g.replace(memberFile, "192.0.2.12:2380", "192.0.2.200:2380")
			g.replace("cluster-scoped-resources/core/nodes/node-a.yaml", "    type: InternalIP\n", "    type: InternalIP\n  - {address: 192.0.2.200, type: InternalIP}\n")
		}},
		"workers labelled master": {edits: []factstest.Edit{factstest.NewMachine(d, e), factstest.NewNode(d, e), factstest.NoMachineAPI()},
			status: atRisk, both: "5 control-plane Nodes where 3 are desired"},
		"the stock operator restarts a member": {both: "revision 2 is being installed", stop: "run preflight again", edits: []factstest.Edit{
			factstest.Unhealthy(a, time.Minute), factstest.Status(a, func(s *facts.NodeStatus) { s.Target = 2 }),
			factstest.Node(a, func(n *facts.Node) { n.Etcd.ContainerRunning = facts.True }),
		}},
		"FIPS": {stop: "FIPS mode", change: func(g *gather) { g.addConfigMap("cluster-config-v1", "install-config", "fips: true\n") }},
		"Cluster API": {change: func(g *gather) {
			g.replace("namespaces/openshift-machine-api/machine.openshift.io/machines/machine-b.yaml", "\nstatus:\n", "\nstatus:\n  authoritativeAPI: ClusterAPI\n")
			g.set("namespaces/openshift-cluster-api/cluster.x-k8s.io/machines/machine-b.yaml", "kind: Machine\nmetadata:\n  name: machine-b\n"+
				"  annotations:\n    pre-drain.delete.hook.machine.cluster.x-k8s.io/EtcdQuorumOperator: clusteroperator/etcd\n"+
				"    pre-terminate.delete.hook.machine.cluster.x-k8s.io/EtcdQuorumOperator: clusteroperator/etcd\n")
		}},
		"a Machine migrates": {stop: "Machine machine-b is migrating", change: func(g *gather) {
			g.replace("namespaces/openshift-machine-api/machine.openshift.io/machines/machine-b.yaml", "\nstatus:\n", "\nstatus:\n  authoritativeAPI: Migrating\n")
		}},
	} {
		t.Run(name, func(t *testing.T) {
			g := stockGather(t, test.edits...)
			if test.change != nil {
				test.change(g)
			}
			explained, status := g.run("explain", "--details", "--exit-code", "--must-gather")
			verdict := map[int]string{healthy: "HEALTHY: ", atRisk: "AT RISK: ", down: "DOWN: ", cannotTell: "CANNOT TELL: "}[test.status]
			if status != test.status || !strings.HasPrefix(explained, verdict) {
				t.Errorf("explain exits with %d:\n%s", status, explained)
			}
			checked, status := g.run("preflight", "--from-dir")
			if stops := test.status != healthy || test.stop != ""; (status == 1) != stops || !strings.Contains(checked, test.stop) {
				t.Errorf("preflight exits with %d:\n%s", status, checked)
			}
			never := `oc delete|member remove|delete (its |a )?Machine|runs revision 0|NEXT|WAITING`
			if test.status != healthy {
				never += `|3 of 3 voters are healthy`
			}
			if test.status == down || strings.Contains(test.both, "node-c is not healthy") {
				never += `|may be drained`
			}
			for _, text := range []string{explained, checked} {
				words := strings.Join(strings.Fields(text), " ")
				if wrong := regexp.MustCompile(never).FindString(words); wrong != "" || !strings.Contains(words, test.both) {
					t.Errorf("want %q and not %q in:\n%s", test.both, wrong, text)
				}
			}
		})
	}
}

func TestTheFilesAreDiagnosedBesideWhatTheOperatorPublished(t *testing.T) {
	const used, judged = "as its operator sees it", "judged from a directory"
	for name, test := range map[string]struct {
		change        func(*gather)
		verdict, then string
	}{
		"no etcd_info":   {func(g *gather) { g.remove("etcd_info") }, "HEALTHY", used},
		"an alarm":       {func(g *gather) { g.replace(alarmFile, `"alarms":null`, `"alarms":[{"memberID":9,"alarm":1}]`) }, "DOWN", used},
		"a split brain":  {strayMember, "AT RISK", judged},
		"after rollback": {func(g *gather) { g.replace(etcdResource, "ExplanationController", "ScriptController") }, "HEALTHY", "\nSTOCK "},
		"the operator is gone": {func(g *gather) {
			g.remove("etcd_info")
			g.set("namespaces/openshift-etcd-operator/core/pods.yaml", "items: []\nkind: PodList\n")
		}, "CANNOT TELL: no operator runs", judged},
	} {
		g := stockGather(t)
		g.replace(etcdResource, "FSyncController", "ExplanationController")
		g.publish()
		test.change(g)
		if text, status := g.run("explain", "--details", "--from-dir"); status != 0 || !strings.HasPrefix(text, test.verdict) || !strings.Contains(text, test.then) {
			t.Errorf("%s: exit status %d:\n%s", name, status, text)
		}
	}
}

func TestAGatherCannotWriteLinesOrEscapes(t *testing.T) {
	hostile := `\e[2J\r\nFAKE \u202e` + strings.Repeat("FAKE ", 40)
	g := stockGather(t)
	g.replace(clusterOperator, "Degraded, status: 'False'", `Degraded, status: "`+hostile+`", message: "`+hostile+`"`)
	for _, subcommand := range []string{"explain", "preflight"} {
		text, _ := g.run(subcommand, "--from-dir")
		if !strings.Contains(text, "FAKE") || strings.Contains(text, "\nFAKE") || strings.ContainsAny(text, "\x1b\r\u202e") {
			t.Errorf("%s:\n%q", subcommand, text)
		}
	}
}

func TestAnEmptyPathIsWrongUsage(t *testing.T) {
	// If the check failed, the commands must find no cluster.
	t.Setenv("KUBECONFIG", t.TempDir()+"/none")
	t.Setenv("KUBERNETES_SERVICE_HOST", "")
	t.Setenv("HOME", t.TempDir())
	for _, subcommand := range []string{"explain", "preflight"} {
		for _, flags := range [][]string{{"--from-dir="}, {"--must-gather="}, {"--from-dir=a", "--must-gather=b"}} {
			if text, status := execute(append([]string{subcommand}, flags...)...); status != command.StatusUsage {
				t.Errorf("%s %v: exit status %d: %s", subcommand, flags, status, text)
			}
		}
	}
}

func TestAFIPSBuildCanTakeOverAFIPSCluster(t *testing.T) {
	if !fipstest.Enter(t) {
		return
	}
	g := stockGather(t)
	g.addConfigMap("cluster-config-v1", "install-config", "fips: true\n")
	if checked, status := g.run("preflight", "--from-dir"); status != 0 {
		t.Errorf("preflight exits with %d:\n%s", status, checked)
	}
}
