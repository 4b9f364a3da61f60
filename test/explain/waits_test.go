package explain

import (
	"crypto/ed25519"
	"crypto/rand"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/base64"
	"encoding/json"
	"encoding/pem"
	"fmt"
	"regexp"
	"strings"
	"testing"
	"time"
	"unicode/utf8"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	ft "github.com/openshift/cluster-etcd-operator/pkg/decide/facts/factstest"
)

const (
	machinesAt = "namespaces/openshift-machine-api/machine.openshift.io/machines/machine-"
	nodesAt    = "cluster-scoped-resources/core/nodes/node-"
	configAt   = "cluster-scoped-resources/config.openshift.io/"
	longAgo    = "2025-12-31T20:00:00Z"
)

// status adds fields to the status of an object.
func status(file, fields string) func(*gather) {
	return func(g *gather) { g.replace(file, "\nstatus:\n", "\nstatus:\n  "+fields+"\n") }
}

func withFile(name, text string) func(*gather) {
	return func(g *gather) { g.set(name, strings.ReplaceAll(text, "TIME", g.at.Format(time.RFC3339))+"\n") }
}

func daemonFails(why string) func(*gather) {
	return func(g *gather) {
		const key = "    machineconfiguration.openshift.io/"
		g.replace(nodesAt+"b.yaml", "annotations:\n", "annotations:\n"+key+"state: Degraded\n"+key+"reason: "+why+"\n")
	}
}

func degraded(message string) func(*gather) {
	return func(g *gather) {
		g.replace(clusterOperator, "Degraded, status: 'False'", fmt.Sprintf("Degraded, status: 'True', message: %q", message))
	}
}

func pendingCSR(t *testing.T, name, signer, node string) func(*gather) {
	request, err := x509.CreateCertificateRequest(rand.Reader, &x509.CertificateRequest{Subject: pkix.Name{CommonName: "system:node:" + node}},
		ed25519.NewKeyFromSeed(make([]byte, ed25519.SeedSize)))
	if err != nil {
		t.Fatal(err)
	}
	return withFile("cluster-scoped-resources/certificates.k8s.io/certificatesigningrequests/"+name+".yaml",
		fmt.Sprintf("metadata: {name: %s}\nspec: {signerName: kubernetes.io/%s, request: %s}",
			name, signer, base64.StdEncoding.EncodeToString(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE REQUEST", Bytes: request}))))
}

// firstLine also checks that the text fits one screen.
func firstLine(t *testing.T, text string) string {
	t.Helper()
	first, _, _ := strings.Cut(text, "\n")
	if strings.Count(text, "\n") > 40 || utf8.RuneCountInString(first) > 160 || strings.Contains(text, "takeover") {
		t.Errorf("more than one screen:\n%s", text)
	}
	return first
}

func TestTheFirstLineIsTheChain(t *testing.T) {
	type edits = []ft.Edit
	type changes = []func(*gather)
	deleted := ft.DeletingSince(ft.C, ft.Epoch.Add(-4*time.Hour))
	successor := func(phase string) edits {
		return edits{deleted, ft.NewMachine(ft.D), ft.Machine(ft.D, func(m *facts.Machine) { m.Phase = phase })}
	}
	released := func(more ...ft.Edit) edits {
		return append(edits{ft.Voter(ft.D), ft.Released(ft.C), deleted, ft.MemberGone(ft.C)}, more...)
	}
	closed := ft.Facts(func(s *facts.Snapshot) { s.Budget.DisruptionsAllowed = 0 })
	evicting := func(pod string) func(*gather) {
		return status(machinesAt+"c.yaml", `conditions: [{type: Drained, status: "False", message: 'error when evicting pods/"`+pod+`" -n "ns": no'}]`)
	}
	event := func(about, at string) func(*gather) {
		return withFile("namespaces/openshift-machine-api/core/events.yaml",
			`{metadata: {name: e}, type: Warning, message: no quota, lastTimestamp: "`+at+`", involvedObject: {kind: Machine, name: `+about+`}}`)
	}
	drained := status(machinesAt+"c.yaml", `conditions: [{type: Drained, status: "True"}]`)
	drainLog := withFile("namespaces/openshift-machine-config-operator/pods/p/machine-config-controller/machine-config-controller/logs/current.log",
		`TIME E0101 01:00:00.0 1 drain_controller.go:1] error when evicting pods/"db" -n "ns": no`)
	upgrade := status(configAt+"clusterversions/version.yaml",
		`conditions: [{type: Progressing, status: "True", message: waiting on dns, lastTransitionTime: "`+longAgo+`"}]`)
	rebooting := func(d time.Duration) func(*gather) {
		return func(g *gather) {
			const node = nodesAt + "b.yaml"
			daemonFails(`""`)(g)
			g.set(node, strings.NewReplacer("state: Degraded", "state: Working", "    lastTransitionTime: null\n", "").Replace(g.get(node)))
			g.replace(node, "type: Ready", "type: Ready\n    lastTransitionTime: '"+g.at.Add(-d).Format(time.RFC3339)+"'")
		}
	}
	machineLog := func(text string) func(*gather) {
		return withFile("namespaces/openshift-machine-api/pods/p/machine-controller/machine-controller/logs/current.log", text)
	}
	operatorLog := func(at, text string) func(*gather) {
		return withFile("namespaces/openshift-etcd-operator/pods/p/etcd-operator/etcd-operator/logs/current.log", at+" E0101 01:00:00.0 1 a.go:1] "+text)
	}
	podGone := func(g *gather) { g.replace(podsFile, "app: etcd\n", "app: other\n") }
	masterPool := func(fields string) func(*gather) {
		return withFile("cluster-scoped-resources/machineconfiguration.openshift.io/machineconfigpools/master.yaml", "metadata: {name: master}\n"+fields)
	}
	givesUp := withFile("namespaces/openshift-etcd/pods/d/d.yaml", `{metadata: {name: etcd-node-d, labels: {app: etcd}}, spec: {nodeName: node-d},
 status: {conditions: [{type: Ready, status: "False", lastTransitionTime: "`+longAgo+`"}], containerStatuses: [{name: etcd,
 state: {waiting: {reason: CrashLoopBackOff}}, lastState: {terminated: {exitCode: 1, message: "not found in member list\ntimed out"}}}]}}`)
	// The first install on the new node has failed, and there is a second one.
	retried := func(podStatus string) func(*gather) {
		return func(g *gather) {
			g.replace(etcdResource, "nodeStatuses:\n", "nodeStatuses:\n  - {nodeName: node-d, lastFailedRevision: 1, lastFailedRevisionErrors: [first]}\n")
			g.set("namespaces/openshift-etcd/pods/i/i.yaml", "{metadata: {name: installer-1-retry-1-node-d}, spec: {nodeName: node-d}, status: "+podStatus+"}\n")
		}
	}
	initializing := func(g *gather) {
		g.set("namespaces/openshift-etcd/pods/d/d.yaml", `{metadata: {name: etcd-node-d, labels: {app: etcd}, creationTimestamp: "`+longAgo+`"},
 spec: {nodeName: node-d}, status: {containerStatuses: [{name: etcd, state: {waiting: {reason: PodInitializing}}}],
 initContainerStatuses: [{name: sidecar, ready: true, state: {running: {}}}, {name: setup, state: {running: {}}}]}}`+"\n")
	}
	deadB := edits{ft.HostDead(ft.B, time.Hour)}
	silent := func(g *gather) { g.replace(nodesAt+"b.yaml", "\"False\"\n    type: Ready", "Unknown\n    type: Ready") }
	atRevision5 := func(g *gather) {
		g.set(etcdResource, strings.ReplaceAll(g.get(etcdResource), "Revision: 1", "Revision: 5"))
	}
	longNames := func(g *gather) {
		for _, name := range []string{"c", "d"} {
			g.replace(machinesAt+name+".yaml", "name: machine-", "name: production-europe-x7z2p-master-8kq4d-")
		}
	}
	slowDisk := func(g *gather) { g.set(logOfB, lines(`{"ts":"TIME","msg":"slow fdatasync","took":"2s"}`, 4, g.at)) }
	for _, test := range []struct {
		edits   edits
		changes changes
		want    string
	}{
		{nil, nil, `^HEALTHY: 3 of 3 voting members answer$`},
		{edits{ft.Learner(ft.D)}, nil, `^HEALTHY: 3 of 3 voting members answer$`},
		{nil, changes{func(g *gather) {
			const health = "etcd_info/endpoint_health.json"
			g.set(health, strings.Replace(g.get(health), "[", `[{"endpoint":"https://198.51.100.9:2379","health":false,"error":"timeout"},`, 1))
		}}, `^HEALTHY: 3 of 3 voting members answer; endpoint 198.51.100.9 fails, but belongs to no member$`},
		{edits{deleted}, nil, `^HEALTHY: Machine machine-c Deleting for 5h -> no replacement exists`},
		{edits{deleted, ft.HostDead(ft.A, time.Hour), ft.HostDead(ft.B, time.Hour)}, nil, `^DOWN: quorum is lost`},
		{successor("Failed"), changes{status(machinesAt+"d.yaml", "errorMessage: "+strings.Repeat("é ", 400)+"the cause")},
			`5h -> replacement machine-d is Failed: "é.*the cause"$`},
		{successor("Provisioning"), changes{event("machine-d", "TIME")}, `machine-d has no instance: "no quota"`},
		{successor("Provisioning"), changes{event("machine-a", "TIME"), slowDisk}, `^AT RISK: .*machine-d has no instance; see also SlowDisk`},
		{successor("Provisioning"), changes{status(machinesAt+"d.yaml", `providerStatus: {conditions: [{status: "False", message: no subnet}]}`)}, `"no subnet"`},
		{successor("Provisioned"), changes{withFile("cluster-scoped-resources/certificates.k8s.io/certificatesigningrequests/a.yaml",
			`{metadata: {name: csr-1}, spec: {signerName: kubernetes.io/kube-apiserver-client-kubelet}}`)}, `has no Node -> CSR csr-1 is pending`},
		{edits{deleted, ft.Waiting(ft.D)}, changes{degraded("ClusterMemberControllerDegraded: who knows")}, `node-d has no member -> .*"who knows"`},
		{edits{deleted, ft.Voter(ft.D), ft.HostDead(ft.B, time.Hour)}, nil, `hook holds it -> member node-b is down -> its Node is NotReady`},
		{released(ft.Machine(ft.C, func(m *facts.Machine) { m.OtherHooks = []facts.OtherHook{{Point: "preDrain", Name: "h", Owner: "o"}} })), nil, `hook h of o`},
		{released(ft.Cordoned(ft.B)), changes{daemonFails("bad file")}, `5h -> its drain waits for another -> node node-b updating: "bad file"`},
		{released(ft.Cordoned(ft.C)), changes{evicting("db")}, `5h -> drain waits for pod ns/db: "no"`},
		{released(ft.Cordoned(ft.C)), changes{status(machinesAt+"c.yaml", `conditions: [{type: Drained, status: "False", message:
   'evicting pods/"`+strings.Repeat("x", 60)+`" -n "ns": that would violate the disruption budget of the pod'}]`)}, `xx, held by a budget$`},
		{released(ft.Cordoned(ft.B)), changes{daemonFails("no " + strings.Repeat("one/two/", 30) + "end")}, `\.\.\./(one|two)/.*end"`},
		{released(ft.Cordoned(ft.C)), changes{status(machinesAt+"c.yaml", `conditions: [{type: Drained, status: "False", message:
   '[error when evicting pods/"vm" -n "ns": denied, as [vm] cannot move, error when waiting for pod "db" to terminate: timeout]'}]`)},
			`pod ns/vm and 1 more: "denied, as \[vm] cannot move"`},
		{released(ft.Cordoned(ft.C)), changes{evicting("db"), withFile("namespaces/openshift-machine-api/core/events.yaml", `{metadata: {name: e},
 type: Warning, message: 'evicting pods/"web" -n "ns": no', lastTimestamp: "TIME", involvedObject: {kind: Machine, name: machine-c}}`)}, `pod ns/web`},
		{released(ft.Cordoned(ft.C), closed, ft.Guard(ft.C, func(g *facts.Guard) { g.Ready = false })), changes{evicting("etcd-guard-node-c")},
			`the guard on node-c has outlived its member`},
		{released(ft.Cordoned(ft.C)), changes{withFile("namespaces/openshift-machine-api/core/events.yaml", `{metadata: {name: e}, type: Normal,
 reason: DrainRequeued, message: 'evicting pods/"db" -n "ns": no', lastTimestamp: "TIME", involvedObject: {kind: Machine, name: machine-c}}`)}, `pod ns/db`},
		{edits{ft.DeletingSince(ft.C, ft.Epoch.Add(55*time.Minute)), ft.Desired(5)}, nil, `^AT RISK: Machine machine-c Deleting for 5m.*see also TooFewMembers`},
		{released(), changes{drained, event("machine-c", "TIME")}, `its instance is not gone: "no quota"`},
		{released(), changes{drained, event("machine-c", "2025-01-01T00:00:00Z")}, `its instance is not gone;`},
		{released(), changes{drained, status(nodesAt+"c.yaml", "volumesAttached: [{name: v}]")}, `1 volume attached`},
		{edits{ft.Cordoned(ft.B), ft.GuardGone(ft.B)}, changes{daemonFails("failed to drain"), drainLog}, `node-b updating -> drain waits for pod ns/db`},
		{edits{ft.Cordoned(ft.A, ft.B)}, changes{daemonFails("failed to drain"), drainLog}, `its drain is unfinished: "failed to drain"`},
		{nil, changes{func(g *gather) {
			g.replace(etcdResource, "nodeName: node-b", "nodeName: node-b\n    lastFailedRevision: 9\n    lastFailedRevisionErrors: [no secret]")
		}}, `pending on node-b -> its installer: "no secret"`},
		{nil, changes{upgrade, withFile(configAt+"clusteroperators/dns.yaml", `{metadata: {name: dns}, status: {conditions: [{type: Degraded, status: "True", message: why}]}}`)},
			`upgrade unfinished for 5h -> ClusterOperator dns: "why"`},
		{nil, changes{upgrade, func(g *gather) { g.replace(configAt+"clusterversions/version.yaml", "dns", "machine-config") },
			withFile(configAt+"clusteroperators/mc.yaml", `{metadata: {name: machine-config}, status: {conditions: [{type: Degraded, status: "True", message: pool infra}]}}`),
			withFile("cluster-scoped-resources/machineconfiguration.openshift.io/machineconfigpools/infra.yaml", `{metadata: {name: infra}, spec: {paused: true}, status: {}}`),
		}, `MachineConfigPool infra: "spec.paused is true"`},
		{nil, changes{degraded("InstallerControllerDegraded: effect\nRevisionControllerDegraded: cause")}, `"cause"`},
		{nil, changes{degraded("OtherDegraded: effect\nNodeControllerDegraded: cause")}, `"cause"`},
		{deadB, changes{pendingCSR(t, "x", "kubelet-serving", "fedora")}, `down -> its Node is NotReady;`},
		{deadB, changes{silent, pendingCSR(t, "x", "kubelet-serving", "fedora")}, `NotReady, and a CSR of unknown node fedora is pending`},
		{deadB, changes{silent, pendingCSR(t, "x", "kubelet-serving", "node-b")}, `node-b is down.* -> its Node is NotReady[:;]`},
		{append(deadB, ft.NewMachine(ft.D)), changes{silent, pendingCSR(t, "x", "kube-apiserver-client-kubelet", "new")}, `its Node is NotReady[:;]`},
		{edits{deleted, ft.NewNode(ft.D)}, changes{initializing}, `container setup of pod etcd-node-d has not finished`},
		{append(deadB, ft.NodeGone(ft.B), ft.NewNode(ft.D)), changes{initializing}, `its Node is gone -> container setup of pod etcd-node-d`},
		{nil, changes{status(configAt+"clusterversions/version.yaml", `conditions: [{type: ReleaseAccepted, status: "False", message: "RecentBackup: no"}]`),
			withFile("namespaces/openshift-etcd/pods/i/i.yaml", `{metadata: {name: cluster-backup}, status: {phase: Failed, message: no room}}`),
		}, `upgrade unfinished -> pod cluster-backup: "no room"`},
		{edits{ft.Cordoned(ft.B)}, changes{daemonFails(strings.Repeat("so ", 30) + "no rendered-" + strings.Repeat("8b", 16))}, `rendered-8b8b8b\.\.\."`},
		{edits{ft.Cordoned(ft.B)}, changes{daemonFails(strings.Repeat("so ", 30) + "no ip-1.europe-central.compute.internal")}, `no ip-1\.\.\."`},
		{nil, changes{upgrade, slowDisk}, `^AT RISK: slow disk syncs`},
		{edits{ft.HostDead(ft.B, time.Hour)}, changes{func(g *gather) { g.replace(nodesAt+"b.yaml", "type: Ready", "type: Ready\n    message: no PLEG") }},
			`member node-b is down.* -> its Node is NotReady: "no PLEG"; one more failure`},
		{edits{ft.HostDead(ft.A, time.Hour), ft.HostDead(ft.B, time.Hour)},
			changes{func(g *gather) { g.replace(nodesAt+"a.yaml", "type: Ready", "type: Ready\n    message: no PLEG") }}, `^DOWN: .*"no PLEG"`},
		{edits{ft.HostDead(ft.B, time.Hour), ft.NodeGone(ft.B)}, changes{status(machinesAt+"b.yaml", "errorMessage: no VM")}, `its Node is gone: "no VM"`},
		{edits{ft.Machine(ft.B, func(m *facts.Machine) { m.Phase = "Failed" })}, changes{status(machinesAt+"b.yaml", "errorMessage: no VM")},
			`^HEALTHY: Machine machine-b is Failed: "no VM"`},
		{released(), changes{drained, func(g *gather) {
			g.replace(machinesAt+"c.yaml", "\nmetadata:\n", "\nmetadata:\n  finalizers: [mine]\n")
		}}, `finalizer mine`},
		{released(), changes{machineLog("TIME E0101 01:00:00.0 1 a.go:1] machine-c: failed to delete machine: locked")}, `instance is not gone: "failed to`},
		{successor("Provisioning"), changes{machineLog("E0101 01:00:00.0 1 a.go:1] machine-d: a\nE0101 01:00:01.0 1 a.go:1] machine-d: b")}, `no instance: "b"`},
		{successor("Provisioned"), changes{event("machine-d", longAgo),
			status(machinesAt+"d.yaml", `conditions: [{type: InstanceExists, status: "True", lastTransitionTime: "`+longAgo+`"}]`)}, `has no Node;`},
		{successor("Failed"), changes{longNames, status(machinesAt+"d.yaml", "errorMessage: 'reconciler failed to Create machine: failed to launch "+
			"instance: InsufficientInstanceCapacity: "+strings.Repeat("we are sorry ", 9)+"'")}, `master-8kq4d-d is Failed: "...InsufficientInstanceCapacity`},
		{edits{ft.Cordoned(ft.B)}, changes{daemonFails("bad drain.service")}, `node-b updating: "bad`},
		{nil, changes{status(configAt+"clusterversions/version.yaml", `conditions: [{type: ReleaseAccepted, status: "False", message: why}]`)},
			`upgrade unfinished: "why"`},
		{nil, changes{masterPool(`status: {conditions: [{type: RenderDegraded, status: "True", message: why}]}`)}, `master is degraded: "why"`},
		{nil, changes{masterPool(`spec: {paused: true}`)}, `^HEALTHY: 3 of 3`},
		{nil, changes{func(g *gather) {
			g.replace(etcdResource, "nodeName: node-b", "nodeName: node-b\n    targetRevision: 9")
		},
			withFile("namespaces/openshift-etcd/pods/i/i.yaml",
				`{metadata: {name: installer-9-node-b, creationTimestamp: "`+longAgo+`"}, spec: {nodeName: node-b}, status: {phase: Pending}}`),
		}, `pending on node-b -> its installer is Pending`},
		{edits{deleted, ft.NewNode(ft.D)}, changes{retried("{phase: Failed, message: second}")}, `node-d has no member -> its installer: "second"`},
		{edits{deleted, ft.NewNode(ft.D)}, changes{retried("{phase: Succeeded}")}, `node-d has no member(;|$)`},
		{edits{deleted, ft.NewNode(ft.D), ft.HostDead(ft.C, time.Hour)}, changes{givesUp}, `Deleting.* its Node is NotReady`},
		{edits{deleted, ft.NewNode(ft.D)}, changes{givesUp, degraded("ClusterMemberControllerDegraded: why")}, `node-d has no member -> .*"why"`},
		{edits{ft.MemberGone(ft.C), ft.MachineGone(ft.C)}, nil, `node-c has no member.* -> node-c has no Machine`},
		{edits{ft.MemberGone(ft.C), ft.MachineGone(ft.C), ft.NoMachineAPI()}, nil, `^[^>]*$`},
		{edits{deleted, ft.Learner(ft.D)}, changes{operatorLog("TIME", "not promoting https://192.0.2.13:2380")}, `no vote -> the operator's log: "not promoting`},
		{edits{deleted, ft.Voter(ft.D)}, changes{operatorLog("TIME", "machine-c stays")}, `hook holds it -> the operator's log: "machine-c stays"`},
		{edits{deleted, ft.Voter(ft.D)}, changes{operatorLog("TIME", "node-a is odd")}, `hook holds it;`},
		{edits{deleted, ft.Voter(ft.D)}, changes{operatorLog(longAgo, "node-c stays")}, `hook holds it;`},
		{successor("Provisioning"), changes{operatorLog("TIME", "machine-d is odd")}, `has no instance;`},
		{edits{ft.Unhealthy(ft.A, time.Hour)}, changes{podGone}, `node-a is down.* -> its Node has no etcd pod`},
		{edits{ft.Cordoned(ft.B), closed}, changes{rebooting(0)}, `node-b updating -> etcd's guard budget`},
		{edits{ft.Cordoned(ft.B), closed}, changes{func(g *gather) {
			daemonFails(`""`)(g)
			g.replace(nodesAt+"b.yaml", "state: Degraded", "desiredDrain: drain-rendered-master-1")
		}}, `node-b cordoned -> no update is pending, but its desiredDrain`},
		{nil, changes{degraded("NodeInstallerDegraded: 1 nodes are failing on revision 1: x"), atRevision5}, `about a superseded revision`},
		{nil, changes{degraded("NodeInstallerDegraded: failing on revision 1: x; failing on revision 5: y"), atRevision5}, `^AT RISK: NodeInstallerDegraded: `},

		{nil, changes{degraded(`StaticPodsDegraded: pods "etcd-old-1" not found`)}, `about old-1, which no longer exists`},
		{nil, changes{degraded(`ADegraded: node old-1 not found`)}, `about old-1, which no longer exists`},
		{nil, changes{degraded(`ADegraded: pod/etcd-operator-1 fails on node 2`)}, `^AT RISK: ADegraded: `},
		{nil, changes{degraded("ADegraded: list: no cached client\nBDegraded: no cached client")}, `the operator cannot reach etcd, although`},
		{nil, changes{degraded("DefragControllerDegraded: failed to defragment member node-b: context deadline exceeded")}, `^AT RISK: DefragControllerDegraded for node-b`},
		{nil, changes{degraded("ADegraded: no SAN for node 198.51.100.2 or for node fd00::2 in etcd-serving-ca-3, etcd-peer-node-b-3")}, `^AT RISK: ADegraded: `},
		{nil, changes{degraded("ADegraded: missing secrets: etcd-serving-metrics-node-x")}, `about node-x, which no longer exists`},
		{edits{deleted, ft.HostDead(ft.C, time.Hour)}, nil, `^AT RISK: member node-c is down; Machine machine-c Deleting for 5h -> no replacement`},
		{edits{deleted, ft.Voter(ft.D), ft.HostDead(ft.C, time.Hour)},
			changes{status(machinesAt+"c.yaml", "errorMessage: no VM"), degraded("NodeControllerDegraded: node-c is not ready")},
			`hook holds it -> its Node is NotReady: "no VM"`},
		{append(successor("Failed"), ft.HostDead(ft.C, time.Hour)), nil, `node-c is down; .* -> replacement machine-d is Failed`},
		{edits{ft.Cordoned(ft.B), ft.HostDead(ft.B, 5*time.Minute)}, changes{rebooting(5 * time.Minute)}, `^HEALTHY: node node-b updating[^>]*$`},
		{edits{ft.Cordoned(ft.B), ft.HostDead(ft.B, time.Hour)}, changes{rebooting(time.Hour)}, `^AT RISK: .*its Node is NotReady`},
		{nil, changes{degraded("GuardControllerDegraded: Missing operand on node old-1")}, `about old-1, which no longer exists`},
		{nil, changes{degraded("ADegraded: etcd-peer-nodx-b is not valid for 192.0.2.11")}, `^AT RISK: ADegraded for node-b: `},
		{nil, changes{degraded("ADegraded: missing secrets: etcd-peer-old-1, etcd-peer-node-b"), func(g *gather) {
			g.replace(etcdResource, "nodeStatuses:\n", "nodeStatuses:\n  - {nodeName: old-1, currentRevision: 1}\n")
		}}, `about old-1, which no longer exists`},
		{nil, changes{degraded("EtcdBackupsDegraded: failing"), func(g *gather) {
			g.replace(etcdResource, "conditions:\n", "conditions:\n  - {type: EtcdDiskSlow, status: 'True'}\n")
		}}, `^HEALTHY`},
	} {
		t.Run(test.want, func(t *testing.T) {
			g := stockGather(t, test.edits...)
			for _, change := range test.changes {
				change(g)
			}
			if text, _ := g.run("explain", "--from-dir"); !regexp.MustCompile(test.want).MatchString(firstLine(t, text)) {
				t.Error(text)
			}
			g.says("", "!adm uncordon node-b", "!adm uncordon node-c")
		})
	}
}

func TestTheScreenSaysEachThingOnceAndEndsInARemedy(t *testing.T) {
	type changes = []func(*gather)
	notReady := func(host string) func(*gather) {
		return func(g *gather) {
			g.replace(nodesAt+host+".yaml", "\"True\"\n    type: Ready", "Unknown\n    type: Ready")
		}
	}
	sameOnC := func(why string) func(*gather) {
		return func(g *gather) {
			const key = "    machineconfiguration.openshift.io/"
			g.replace(nodesAt+"c.yaml", "annotations:\n", "annotations:\n"+key+"state: Degraded\n"+key+"reason: "+why+"\n")
		}
	}
	upgrade := changes{degraded(`NodeControllerDegraded: node "node-b" not ready`), notReady("b"), status(configAt+"clusterversions/version.yaml",
		`conditions: [{type: Progressing, status: "True", message: waiting on etcd, lastTransitionTime: "`+longAgo+`"}]`)}
	failed := func(m *facts.Machine) { m.Phase = "Failed" }
	for name, test := range map[string]struct {
		edits     []ft.Edit
		changes   changes
		want, not string
		inJSON    int
	}{
		"two Nodes":                {nil, changes{notReady("b"), notReady("c")}, `^AT RISK: .*node-b is NotReady \(and 1 more like it\)`, "OVERDUE", 0},
		"two Nodes behind a chain": {nil, append(changes{notReady("c")}, upgrade...), `^AT RISK: upgrade.*\(and 1 more like it\)`, "follow the", 1},
		"a condition with a cause": {nil, upgrade, `OVERDUE .*\n.*what to do: check the host`, "follow the|like it", 1},
		"equal updates": {nil, changes{daemonFails("no file"), sameOnC("no file")},
			`^.*node-b updating \(and 1 more like it\): "no file"(?s:.*)the same for: node-c`, "node-c updating", 2},
		"different updates": {nil, changes{daemonFails("no file"), sameOnC("no disk")}, "node-c updating", "like it|the same for", 2},
		"equal Machines":    {[]ft.Edit{ft.Machine(ft.B, failed), ft.Machine(ft.C, failed)}, nil, "the same for: machine-c", "machine-c is Failed", 2},
		"equal deletions":   {[]ft.Edit{ft.Deleting(ft.B, ft.C)}, nil, "the same for: machine-c", "machine-c Deleting", 2},
		"an outage with a cause": {[]ft.Edit{ft.Deleting(ft.C), ft.HostDead(ft.A, time.Hour), ft.HostDead(ft.B, time.Hour)}, changes{func(g *gather) {
			g.set(logOfB, lines(`{"level":"fatal","ts":"TIME","msg":"write 0.tmp: no space left on device"}`, 1, g.at))
		}}, "as the finding DiskFull says", "finding QuorumLost", 3},
		"an old cluster": {nil, changes{func(g *gather) {
			g.replace(etcdResource, "controlPlane:", "other:")
			g.replace(configAt+"infrastructures/cluster.yaml", "controlPlaneTopology:", "other:")
		}}, "^HEALTHY", "Warning", 0},
	} {
		t.Run(name, func(t *testing.T) {
			g := stockGather(t, test.edits...)
			for _, change := range test.changes {
				change(g)
			}
			text, _ := g.run("explain", "--from-dir")
			document, _ := g.run("explain", "-o", "json", "--from-dir")
			if chains := strings.Count(document, `"chain"`); chains != test.inJSON ||
				!regexp.MustCompile(test.want).MatchString(text) || regexp.MustCompile(test.not).MatchString(text) {
				t.Errorf("%d chains in JSON, and:\n%s", chains, text)
			}
		})
	}
}

func TestOnlyAnAdministratorsCordonIsUndone(t *testing.T) {
	ourGather(t, ft.Cordoned(ft.C), ft.GuardGone(ft.C)).says("HEALTHY", "uncordon node-c")
	ourGather(t, ft.Cordoned(ft.C), ft.GuardGone(ft.C), ft.Released(ft.C)).
		says("HEALTHY", "!uncordon node-c", "let the deletion of Machine machine-c finish", "do not speed this up")
}

func TestConditionsAboutOneRemovedNodeAreOneFinding(t *testing.T) {
	g := stockGather(t)
	degraded("GuardControllerDegraded: Missing operand on node old-1\nADegraded: missing secrets: etcd-peer-old-1")(g)
	if text, _ := g.run("explain", "--from-dir"); strings.Count(text, "Condition]") != 1 {
		t.Error(text)
	}
}

func TestEqualConditionsAreOneFinding(t *testing.T) {
	g := stockGather(t)
	degraded("ADegraded: sync: it broke\nBDegraded: it broke\nCDegraded: pod etcd-node-b is odd")(g)
	g.replace(etcdResource, "conditions:\n", "conditions:\n  - {type: BDegraded, status: 'True', message: it broke}\n")
	if text, _ := g.run("explain", "--from-dir"); strings.Count(text, "Condition]") != 2 || !strings.Contains(text, "CDegraded for node-b") {
		t.Error(text)
	}
}

func TestWhiteSpaceKeepsNoConditionsApart(t *testing.T) {
	for _, message := range []string{`it broke\n`, `it\tbroke `, ` it\n  broke\r\n`} {
		g := stockGather(t)
		g.replace(etcdResource, "conditions:\n", "conditions:\n  - {type: ADegraded, status: 'True', message: it broke}\n"+
			`  - {type: BDegraded, status: 'True', message: "`+message+`"}`+"\n")
		if text, _ := g.run("explain", "--from-dir"); strings.Count(text, "Condition]") != 1 {
			t.Error(text)
		}
	}
}

func TestTheOperatorIsQuotedOnlyAboutThePresentMembers(t *testing.T) {
	behind := []ft.Edit{ft.Deleting(ft.C), ft.Learner(ft.D), ft.Unhealthy(ft.D, time.Minute)}
	const said = `learner node-d has no vote -> the operator: "`
	for _, edits := range [][]ft.Edit{behind, behind[1:]} {
		g := ourGather(t, edits...)
		g.publish(edits...)
		g.says("HEALTHY", said+"learner node-d")
	}
	g := ourGather(t, ft.Deleting(ft.C), ft.Voter(ft.D))
	g.publish(behind...)
	g.says("HEALTHY", `!the operator: "`)
}

func TestThePageShowsMachinesAndTheChain(t *testing.T) {
	g := stockGather(t, ft.Deleting(ft.C), ft.NewMachine(ft.D))
	status(machinesAt+"d.yaml", "errorMessage: <b>")(g)
	page, _ := g.run("explain", "-o", "html", "--from-dir")
	for _, want := range []string{"<h2>Machines</h2>", "<li>Machine machine-c Deleting</li>", "<q>&lt;b&gt;</q>"} {
		if !strings.Contains(page, want) || strings.Contains(page, "takeover") {
			t.Errorf("want %s in %s", want, page)
		}
	}
}

func TestOnlyTheMachinesOwnCSRIsApproved(t *testing.T) {
	g := stockGather(t, ft.Deleting(ft.C), ft.NewMachine(ft.D), ft.Machine(ft.D, func(m *facts.Machine) { m.Phase = "Provisioned" }))
	for _, row := range [][3]string{{"a", "worker-7", "!certificate approve"}, {"z", "machine-d", "certificate approve z"}} {
		pendingCSR(t, row[0], "kube-apiserver-client-kubelet", row[1])(g)
		g.says("", "of "+row[1]+" is pending", row[2])
	}
}

func TestAControllersErrorComesBeforeTheCountOfActiveNodes(t *testing.T) {
	g := stockGather(t)
	degraded("ScriptControllerDegraded: node-c is odd")(g)
	g.replace(etcdResource, "nodeName: node-b", "nodeName: node-b\n    targetRevision: 9")
	g.replace(etcdResource, "conditions:\n", "conditions:\n  - {type: StaticPodsAvailable, status: 'False', message: effect}\n")
	if text, _ := g.run("explain", "--from-dir"); !strings.Contains(firstLine(t, text), "is odd") || !strings.Contains(text, "node-b -> ScriptController") {
		t.Error(text)
	}
}

func TestNoLogIsAskedOfANodeThatIsGone(t *testing.T) {
	g := stockGather(t, ft.HostDead(ft.B, time.Hour), ft.NodeGone(ft.B))
	g.remove(logOfB)
	g.says("AT RISK", "ssh core@node-b", "!oc logs -n openshift-etcd etcd-node-b", "!oc debug node/node-b")
}

func TestNoMachineIsAdvisedThatCannotHelp(t *testing.T) {
	stockGather(t, ft.Deleting(ft.C), ft.NewMachine(ft.D), ft.Machine(ft.D, func(m *facts.Machine) { m.Phase = "Failed" }), ft.NewMachine(ft.E)).
		says("", "replacement machine-e", "machine-d is Failed", "!create another")
	g := stockGather(t, ft.Deleting(ft.C), ft.HostDead(ft.A, time.Hour), ft.HostDead(ft.B, time.Hour))
	g.says("DOWN", "get etcd working first", "!create a control-plane Machine")
	if text, _ := g.run("explain", "--from-dir"); !strings.HasPrefix(text, firstLine(t, text)+"\n\nOUTAGE") {
		t.Error(text)
	}
	if page, _ := g.run("explain", "-o", "html", "--from-dir"); strings.Index(page, "<h2>What waits") < strings.Index(page, "<h2>Findings") {
		t.Error(page)
	}
}

func TestADocumentWithoutAReadingGivesAVerdict(t *testing.T) {
	for want, edits := range map[string][]ft.Edit{
		"HEALTHY: 3 of 3":                nil,
		"AT RISK: member node-b is down": {ft.Unhealthy(ft.B, time.Hour)},
		"AT RISK: " + brokenLink:         {ft.Cut(ft.B, ft.C)},
		"DOWN: etcd accepts no writes":   {ft.Member(ft.B, func(m *facts.Member) { m.NoSpace = facts.True })},
	} {
		g := ourGather(t)
		g.publish(edits...)
		g.replace(configMaps, "reading.v1.json", "other")
		g.remove("etcd_info")
		g.says(want)
	}
}

func TestALearnersProgressIsOnTheFirstScreen(t *testing.T) {
	for want, transfer := range map[string]facts.Transfer{"6000 MB received": {ReceivedBytes: 6e9}, "has received the database, 8000 MB": {StoredBytes: 8e9}} {
		edits := []ft.Edit{ft.DeletingSince(ft.C, ft.Epoch), ft.Learner(ft.D), ft.Unhealthy(ft.D, time.Hour),
			ft.Member(ft.D, func(m *facts.Member) { m.Transfer, m.AppliedIndex, m.StalledFor = transfer, 0, 0 })}
		g := ourGather(t, edits...)
		line, _ := json.Marshal(map[string]any{"transfer": transfer})
		g.set(configMaps, strings.ReplaceAll(g.get(configMaps), "etcd-members", "other"))
		g.addConfigMap("etcd-members", "d", string(line))
		if transfer.Receiving() {
			g.says("HEALTHY", want, "!LearnerStuck")
		}
		g.publish(edits...)
		text, _ := g.run("explain", "--from-dir")
		if !strings.Contains(firstLine(t, text), want) || !strings.Contains(text, "what to do: wait") ||
			regexp.MustCompile(`LearnerStuck|oc\s+delete|start\s+over|member\s+remove`).MatchString(text) {
			t.Error(text)
		}
	}
}
