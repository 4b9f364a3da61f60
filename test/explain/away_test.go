package explain

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	ft "github.com/openshift/cluster-etcd-operator/pkg/decide/facts/factstest"
	"github.com/openshift/cluster-etcd-operator/pkg/explain"
	"github.com/openshift/cluster-etcd-operator/pkg/observe/mustgather"
)

const (
	operatorPods  = "namespaces/openshift-etcd-operator/core/pods.yaml"
	operatorLease = "namespaces/openshift-etcd-operator/coordination.k8s.io/leases.yaml"
)

func (g *gather) ago(seconds int) string {
	return g.at.Add(-time.Duration(seconds) * time.Second).UTC().Format("2006-01-02T15:04:05.000000Z")
}

// operator adds the operator's pods, each as "NAME NODE STATE". It makes the gather that of one moment.
func (g *gather) operator(pods ...string) *gather {
	g.files["timestamp"] = g.at.String() + "\n"
	text := "kind: PodList\nitems:\n"
	for _, pod := range pods {
		words := strings.Fields(pod)
		meta, ready, state := "creationTimestamp: "+g.ago(9000), "False", ""
		switch words[2] {
		case "ready":
			ready = "True"
		case "terminating":
			ready, meta = "True", meta+", deletionTimestamp: "+g.ago(1)
		case "new":
			meta, state = "creationTimestamp: "+g.ago(3), "waiting: {reason: ContainerCreating}"
		case "crashing":
			meta, state = "creationTimestamp: "+g.ago(20), "waiting: {reason: CrashLoopBackOff}"
		case "restarted":
			ready, state = "True", "running: {startedAt: "+g.ago(2)+"}"
		}
		text += fmt.Sprintf("- {metadata: {name: %s, labels: {app: etcd-operator}, %s}, spec: {nodeName: %s}, status: "+
			"{conditions: [{type: Ready, status: '%s'}], containerStatuses: [{state: {%s}}]}}\n", words[0], meta, words[1], ready, state)
	}
	g.set(operatorPods, text)
	return g
}

func (g *gather) lease(holder string, age, lasts int) *gather {
	g.set(operatorLease, fmt.Sprintf("kind: LeaseList\nitems:\n- {metadata: {name: %s}, spec: {holderIdentity: '%s', renewTime: '%s', "+
		"leaseDurationSeconds: %d}}\n", mustgather.LeaseName, holder, g.ago(age), lasts))
	return g
}

func TestWhetherAnOperatorRunsIsSaidFirst(t *testing.T) {
	const (
		calm, stopped, unsure = "HEALTHY: 3 of 3", "HEALTHY: no operator runs; 3 of 3", "HEALTHY: the operator may not be running; 3 of 3"
		down                  = "member node-a is down"
		moves, scale          = "moves by itself", "--replicas=1"
		held, ready           = "p_1", "p node-a ready"
	)
	dead, silent := ft.HostDead(ft.A, time.Minute), ft.Unhealthy(ft.A, time.Minute)
	noKubelet := func(w *ft.World) { w.Node(ft.A).Ready = facts.False }
	for name, test := range map[string]struct {
		edit       ft.Edit
		pods       []string
		holder     string
		age, lasts int
		start, has string
	}{
		"it runs":                         {nil, []string{ready}, held, 27, 137, calm, ""},
		"it runs, Lease not gathered":     {nil, []string{ready}, "", 0, 0, calm, ""},
		"it runs on a single node":        {nil, []string{ready}, held, 100, 270, calm, ""},
		"it runs outside the cluster":     {nil, nil, "laptop_1", 27, 137, calm, ""},
		"one renewal failed":              {nil, []string{ready}, held, 55, 137, calm, ""},
		"it is shutting down":             {nil, []string{"p node-a terminating", "q node-b new"}, held, 20, 137, calm, ""},
		"it restarts":                     {nil, []string{"q node-b new"}, "", 4, 1, calm, ""},
		"it restarts, Lease not gathered": {nil, []string{"p node-a terminating", "q node-b new"}, "", 0, 0, calm, ""},
		"only its kubelet stopped":        {noKubelet, []string{ready}, held, 20, 137, "AT RISK: control-plane Node node-a", ""},

		"scaled to zero":                  {nil, nil, "", 2, 1, stopped, scale},
		"no pod, Lease not gathered":      {nil, nil, "", 0, 0, stopped, scale},
		"its last pod is terminating":     {nil, []string{"p node-a terminating"}, "", 0, 0, stopped, scale},
		"it crashes":                      {nil, []string{"p node-a crashing"}, held, 5, 137, stopped, "CrashLoopBackOff"},
		"it crashes, Lease not gathered":  {nil, []string{"p node-a crashing"}, "", 0, 0, stopped, "CrashLoopBackOff"},
		"it never gets ready":             {nil, []string{"p node-a unready"}, "", 0, 0, stopped, "p is not Ready"},
		"it waits for its own Lease":      {nil, []string{"p node-a restarted"}, held, 40, 137, stopped, "p has restarted"},
		"a new pod waits for the Lease":   {nil, []string{"pp node-b ready"}, held, 40, 137, stopped, "pp is Ready, but does not hold"},
		"nobody takes the released Lease": {nil, []string{ready}, "", 60, 1, stopped, "released its Lease"},
		"two renewals failed":             {nil, []string{ready}, held, 80, 137, unsure, "last renewed at"},
		"the Lease expired":               {nil, []string{ready}, held, 140, 137, stopped, "last renewed at"},

		"its host just died":               {silent, []string{ready}, held, 10, 137, "AT RISK: the operator may not be running; " + down, moves},
		"just died, Lease not gathered":    {silent, []string{ready}, "", 0, 0, "AT RISK: the operator may not be running; " + down, moves},
		"and a renewal is overdue":         {silent, []string{ready}, held, 40, 137, "AT RISK: the operator may not be running; " + down, "last renewed"},
		"its Node is NotReady":             {dead, []string{ready}, held, 20, 137, "AT RISK: no operator runs; " + down, moves},
		"its pod moves, no Lease gathered": {dead, []string{"p node-a terminating", "q node-b new"}, "", 0, 0, "AT RISK: no operator runs; " + down, moves},
		"the host of another member died":  {dead, []string{"p node-b ready"}, held, 10, 137, "AT RISK: " + down, "etcd contradicts what it says of node-a"},
	} {
		t.Run(name, func(t *testing.T) {
			var edits []ft.Edit
			if test.edit != nil {
				edits = append(edits, test.edit)
			}
			g := ourGather(t, edits...).operator(test.pods...)
			if g.publish(); test.lasts != 0 {
				g.lease(test.holder, test.age, test.lasts)
			}
			parts := []string{test.has, "judged from a directory"}
			if test.has == "" {
				parts[1] = "as its operator sees it"
			}
			if strings.Contains(test.start, down) {
				parts = append(parts, "!node-a leader healthy", "!node-a voter healthy")
			}
			g.says(test.start, parts...)
			text, status := g.run("explain", "--details", "--exit-code", "--from-dir")
			second := strings.HasPrefix(strings.Split(text, "\n")[2], "STOPPED  ")
			if second != strings.Contains(test.start, "operator") || (status == 0) != strings.HasPrefix(test.start, "HEALTHY") {
				t.Errorf("exit status %d:\n%s", status, text)
			}
		})
	}
}

func TestTheClockOfTheGatheringMachineDoesNotCount(t *testing.T) {
	for _, wrong := range []time.Duration{-5 * time.Hour, 5 * time.Hour} {
		for age, start := range map[int]string{100: "HEALTHY: 3 of 3", 600: "HEALTHY: no operator runs"} {
			g := ourGather(t).operator("p node-a ready").lease("p_1", age, 137)
			g.replace("cluster-scoped-resources/core/nodes/node-a.yaml", "type: Ready", "type: Ready\n    lastHeartbeatTime: "+g.ago(0))
			// The Lease may have been read at any time in these two minutes.
			g.files["timestamp"] = g.at.Add(wrong-2*time.Minute).String() + "\n" + g.at.Add(wrong).String() + "\n"
			g.says(start)
		}
	}
}

func TestTheConditionsOfAStoppedOperatorAreOld(t *testing.T) {
	stopped := func(conditions string) *gather {
		g := ourGather(t).operator()
		g.replace(etcdResource, "conditions:\n", "conditions:\n"+conditions)
		return g
	}
	g := stopped("  - {type: EtcdMembersAvailable, status: 'True', message: formerly}\n  - {type: EtcdMembersDegraded, status: 'True', message: formerly}\n" +
		"  - {type: EtcdBackupsCurrent, status: 'True', message: formerly}\n  - {type: DefragControllerProgressing, status: 'False', message: formerly}\n")
	g.replace(clusterOperator, "Degraded, status: 'False'", "Degraded, status: 'True', reason: EtcdMembers_UnhealthyMembers, message: formerly")
	g.says("HEALTHY: no operator runs")
	for format, want := range map[string]string{"json": `"summary": "no operator runs; `, "yaml": "reason: OperatorNotRunning", "html": "<b>Stopped:</b> no operator runs"} {
		if text, _ := g.run("explain", "-o", format, "--from-dir"); strings.Contains(text, "formerly") || !strings.Contains(text, want) {
			t.Errorf("%s:\n%s", format, text)
		}
	}

	// What etcd cannot contradict still counts, but as a last report.
	stopped("  - {type: ComparisonDegraded, status: 'True'}\n").
		says("AT RISK: no operator runs; the etcd resource had ComparisonDegraded=True in the operator's last report", "follow no advice")
	g = stopped("  - {type: EtcdMembersAvailable, status: 'False', message: 'alarm:NOSPACE'}\n")
	g.remove("etcd_info")
	g.says("AT RISK: no operator runs; the etcd resource had EtcdMembersAvailable=False", "!OUTAGE")
}

func TestAMemberThatIsBackIsNotCalledUnhealthy(t *testing.T) {
	g := ourGather(t).operator("p node-a ready")
	g.publish(ft.Unhealthy(ft.A, time.Hour))
	g.replace(etcdResource, "conditions:\n", "conditions:\n  - {type: EtcdMembersAvailable, status: 'True', message: 2 of 3}\n")
	text, _ := g.run("explain", "-o", "json", "--from-dir")
	var got explain.Explanation
	if err := json.Unmarshal([]byte(text), &got); err != nil || got.Facts.HealthyVoters != 3 || len(got.Conditions) > 0 || !got.Current() {
		t.Error(err, text)
	}
}

func TestTheStockOperatorIsJudgedByItsPodAndLease(t *testing.T) {
	stockGather(t).operator("p node-a ready").lease("p_1", 20, 137).says("HEALTHY: 3 of 3", "!STOPPED")
	stockGather(t).operator().says("HEALTHY: 3 of 3", "!STOPPED")
	stockGather(t, ft.HostDead(ft.A, time.Hour)).operator("p node-a terminating").
		says("AT RISK: no operator runs; member node-a is down", "STOCK", "!moves by itself")
}
