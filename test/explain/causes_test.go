package explain

import (
	"fmt"
	"path"
	"strings"
	"testing"
	"time"

	ft "github.com/openshift/cluster-etcd-operator/pkg/decide/facts/factstest"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
	"github.com/openshift/cluster-etcd-operator/pkg/observe"
)

// begins checks the first line of the short text, and returns all of it. A part that begins with "!" must be absent.
func (g *gather) begins(parts ...string) string {
	g.Helper()
	text, _ := g.run("explain", "--from-dir")
	first, _, _ := strings.Cut(text, "\n")
	for _, part := range parts {
		if part, not := strings.CutPrefix(part, "!"); strings.Contains(first, part) == not {
			g.Errorf("%q is in the first line: %t\n%s", part, not, text)
		}
	}
	return text
}

func TestALongErrorKeepsItsEnd(t *testing.T) {
	long := "running " + strings.Repeat("--flag value ", 80) + "gave a bad signature of tool-1.2-3.el9.x86_64"
	g := stockGather(t)
	daemonFails(long)(g)
	g.begins("node-b updating", "gave a bad signature of tool-1.2-3.el9.x86_64")

	g = stockGather(t)
	degraded("ADegraded: " + long)(g)
	if text, _ := g.run("explain", "--details", "--from-dir"); strings.Count(flat(text), "gave a bad signature") < 3 {
		t.Errorf("the first line, the finding and its evidence should each end with the cause:\n%s", text)
	}
}

func TestAnInitContainerThatHangsIsQuoted(t *testing.T) {
	const pods = "namespaces/openshift-etcd/pods/"
	g := stockGather(t, ft.Deleting(ft.C), ft.NewNode(ft.D))
	withFile(pods+"d/d.yaml", `{metadata: {name: etcd-node-d, labels: {app: etcd}, creationTimestamp: "`+longAgo+`"}, spec: {nodeName: node-d},
 status: {containerStatuses: [{name: etcd, state: {waiting: {reason: PodInitializing}}}],
 initContainerStatuses: [{name: copy, state: {running: {startedAt: "`+longAgo+`"}}}]}}`)(g)
	withFile(pods+"etcd-node-d/setup/setup/logs/current.log", "TIME error of another container")(g)
	withFile(pods+"etcd-node-a/copy/copy/logs/current.log", "TIME error of another pod")(g)
	withFile(pods+"etcd-node-d/copy/copy/logs/current.log", "2025-01-01T00:00:00Z error of an earlier run")(g)
	g.says("", "copy of pod etcd-node-d has not finished", "!error of")

	withFile(pods+"etcd-node-d/copy/copy/logs/current.log", "TIME error at first\nTIME cannot lock the directory\nTIME + sleep 5")(g)
	g.begins("cannot lock the directory")

	g.remove(pods + "etcd-node-d")
	g.replace(pods+"d/d.yaml", "name: copy,", "name: copy, lastState: {terminated: {exitCode: 1, message: no such user}},")
	g.begins(`has not finished: "no such user"`)
}

func TestAContainerThatCrashesIsQuoted(t *testing.T) {
	const klog = "0101 01:00:00.0 1 a.go:1] "
	for _, log := range []string{
		"starting\nthe cause\n",
		"I" + klog + "starting\nE" + klog + "the cause",
		"F" + klog + "the cause\ngoroutine 1 [running]:\n\t/a.go:1 +0x1",
		"panic: the cause\n\ngoroutine 1 [running]:\n\t/a.go:1 +0x1",
		`{"level":"fatal","msg":"it failed","error":"the cause","stacktrace":"a.go:1"}`,
		"W" + klog + "Error getting pods: the cause\nF" + klog + "failed to copy: timed out waiting for the condition",
	} {
		crashes := fmt.Sprintf(`status: {containerStatuses: [{name: c, state: {waiting: {reason: CrashLoopBackOff, message: back-off}},
 lastState: {terminated: {exitCode: 1, message: %q}}}]}}`, log)
		changes := map[string]func(*gather){
			"container c of pod etcd-x": withFile("namespaces/openshift-etcd/pods/x/x.yaml",
				"{metadata: {name: etcd-x, labels: {app: etcd}}, spec: {nodeName: node-b}, "+crashes),
			"no operator runs; pod op": withFile("namespaces/openshift-etcd-operator/core/pods.yaml",
				"{kind: PodList, items: [{metadata: {name: op, labels: {app: etcd-operator}}, "+crashes+"]}"),
			"NodeInstallerDegraded": degraded("NodeInstallerDegraded: installer: " + strings.Repeat("flags ", 50) + "\n" + log),
		}
		for want, change := range changes {
			g := stockGather(t)
			change(g)
			g.begins(want, `the cause"`)
		}
	}
}

func TestACrashLoopDoesNotRepeatWhyEtcdExits(t *testing.T) {
	g := stockGather(t, ft.Unhealthy(ft.A, time.Hour))
	g.replace(podsFile, "app: etcd\n", "app: other\n")
	withFile("namespaces/openshift-etcd/pods/x/x.yaml", `{metadata: {name: etcd-x, labels: {app: etcd}}, spec: {nodeName: node-a}, status: {
 containerStatuses: [{name: etcd, state: {waiting: {reason: CrashLoopBackOff}}, lastState: {terminated: {exitCode: 1, message: why}}}]}}`)(g)
	g.says("AT RISK", `exits: "why"`, "keeps crashing [CrashLoop]")
}

func TestAnOperatorThatIsNotScheduledIsQuoted(t *testing.T) {
	g := stockGather(t, ft.Deleting(ft.C), ft.Voter(ft.D))
	withFile("namespaces/openshift-etcd-operator/core/pods.yaml", `{kind: PodList, items: [{metadata: {name: op, labels: {app: etcd-operator}},
 status: {phase: Pending, conditions: [{type: PodScheduled, status: "False", message: no node fits}]}}]}`)(g)
	g.begins(`it needs the operator -> pod op: "no node fits"`)
}

func TestAnUpgradeDoesNotRepeatTheErrorOfANode(t *testing.T) {
	const why = "some unit has failed"
	notReady := func(g *gather) {
		g.replace(nodesAt+"b.yaml", "\"True\"\n    type: Ready", "Unknown\n    type: Ready\n    message: "+why)
	}
	for _, test := range []struct {
		operator, file string
		node           func(*gather)
	}{
		{"machine-config", "cluster-scoped-resources/machineconfiguration.openshift.io/machineconfigpools/master", daemonFails(why)},
		{"machine-config", configAt + "clusteroperators/machine-config", daemonFails(why)},
		{"kube-apiserver", configAt + "clusteroperators/kube-apiserver", notReady},
	} {
		g := stockGather(t, ft.Unhealthy(ft.B, time.Hour))
		test.node(g)
		status(configAt+"clusterversions/version.yaml", `conditions: [{type: Progressing, status: "True", message: waiting on `+test.operator+`}]`)(g)
		withFile(test.file+".yaml", `{metadata: {name: `+path.Base(test.file)+`},
 status: {conditions: [{type: Degraded, status: "True", message: 'Node node-b is reporting: `+why+`'}]}}`)(g)
		g.says("AT RISK", why, "!is reporting", "!upgrade unfinished")
	}
}

func TestARestoreDoesNotHideANodeWithoutAMachine(t *testing.T) {
	for _, hasMachine := range []bool{true, false} {
		edits := []ft.Edit{ft.MemberGone(ft.C)}
		if !hasMachine {
			edits = append(edits, ft.MachineGone(ft.C))
		}
		g, s := ourGather(t, edits...), ft.New(edits...)
		data, err := observe.NewRestore(s.ClusterID, etcdclient.Restore{Source: "a.db"}).After(&s).Data()
		if err != nil {
			t.Fatal(err)
		}
		for key, value := range data {
			g.addConfigMap(observe.RestoreConfigMap, key, value)
		}
		if hasMachine {
			g.says("AT RISK", "RESTORE", "no need to act", "!has no Machine")
		} else {
			g.says("AT RISK: node node-c has no member", "RESTORE", "node-c has no Machine", "create a Machine", "!join by themselves")
		}
	}
}

func TestElectionsAmongSlowRequestsPointAtTheHost(t *testing.T) {
	g := stockGather(t)
	var elections string
	for i := range 8 {
		elected := fmt.Sprintf(`{"level":"info","ts":"TIME","logger":"raft","msg":"raft.node: a elected leader b at term %d"}`, 30-i)
		elections = lines(elected, 1, g.at.Add(-time.Duration(i)*6*time.Minute)) + elections
	}
	g.set(logOfB, elections)
	g.begins("leader elections", "!slow disk")
	g.set(logOfB, elections+lines(`{"level":"warn","ts":"TIME","msg":"apply request took too long","took":"300ms"}`, 20, g.at))
	g.begins("leader elections", "slow requests", "slow disk")
}

func TestTheStockQuorumCheckIsOneFindingWithARemedy(t *testing.T) {
	const refusal = `Degraded: %s can't evaluate whether quorum is safe: etcd cluster has quorum of 2 which is not fault tolerant: ` +
		`[{Member:ID:1 Healthy:true} {Member:ID:2 Healthy:true}]`
	refuses := degraded(fmt.Sprintf("A"+refusal+"\nB"+refusal, "A", "B"))
	g := stockGather(t, ft.MemberGone(ft.C))
	refuses(g)
	if text := g.begins("quorum check"); strings.Count(text, "[ClusterOperatorCondition]") != 1 {
		t.Error(text)
	}
	g.says("AT RISK", "Disaster recovery")

	// The check is right while a voter is down.
	g = stockGather(t, ft.HostDead(ft.C, time.Hour))
	refuses(g)
	g.says("AT RISK", "!Disaster recovery")
}

func TestOneDeadHostIsSaidTwiceAtMost(t *testing.T) {
	g := stockGather(t, ft.HostDead(ft.B, time.Hour))
	degraded("NodeControllerDegraded: node \"node-b\" not ready\nEtcdMembersDegraded: 2 of 3 members are available, node-b is unhealthy\n" +
		"ADegraded: node-b lacks a label")(g)
	if text := g.begins("its Node is NotReady"); strings.Count(text, "what to do") != 3 || !strings.Contains(text, "lacks a label") {
		t.Errorf("want the chain, MemberDown and the unrelated condition:\n%s", text)
	}
	g.says("AT RISK", "[NodeNotReady]", "NodeControllerDegraded for node-b", "EtcdMembersDegraded for node-b")
}

func TestADeletionWaitsForItsSilentKubelet(t *testing.T) {
	g := stockGather(t, ft.DeletingSince(ft.C, ft.Epoch.Add(-4*time.Hour)), ft.Voter(ft.D))
	g.replace(nodesAt+"c.yaml", "\"True\"\n    type: Ready", "Unknown\n    type: Ready")
	degraded(`NodeControllerDegraded: node "node-c" not ready`)(g)
	g.begins("hook holds it -> its Node is NotReady")
}

func TestTheBackupPodIsKeptOfALargeList(t *testing.T) {
	g := stockGather(t)
	status(configAt+"clusterversions/version.yaml", `conditions: [{type: ReleaseAccepted, status: "False", message: "RecentBackup: no"}]`)(g)
	g.replace("namespaces/openshift-etcd/core/pods.yaml", "items:\n", "items:\n"+
		"- metadata: {name: pruner, annotations: {bulk: "+strings.Repeat("x", 1<<20)+"}}\n"+
		"- metadata: {name: cluster-backup-1}\n  status: {phase: Failed, message: no room}\n")
	g.begins(`pod cluster-backup-1: "no room"`)
}
