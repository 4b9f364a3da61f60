package explain

import (
	"errors"
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"
	"time"

	ft "github.com/openshift/cluster-etcd-operator/pkg/decide/facts/factstest"
	"github.com/openshift/cluster-etcd-operator/pkg/observe/mustgather/mustgathertest"
)

const (
	memberTable = `+----+
| ID | STATUS | NAME | PEER ADDRS | CLIENT ADDRS | IS LEARNER |
| a | started | m1 | https://192.0.2.1:2380 | https://192.0.2.1:2379 | false |
| b | started | m2 | https://192.0.2.2:2380 | https://192.0.2.2:2379 | false |
| c | started | m3 | https://192.0.2.3:2380 | https://192.0.2.3:2379 | false |
`
	statusTable = `| ENDPOINT | ID | VERSION | DB SIZE | IS LEADER | IS LEARNER | RAFT TERM | RAFT INDEX | RAFT APPLIED INDEX | ERRORS |
| https://192.0.2.1:2379 | a | 3.5.9 | 99 MB | false | false | 2 | 9 | 9 | |
| https://192.0.2.2:2379 | b | 3.5.9 | 99 MB | false | false | 2 | 9 | 9 | |
`
	healthTable = `| ENDPOINT | HEALTH | TOOK | ERROR |
| https://192.0.2.1:2379 | true | 9ms | |
| https://192.0.2.2:2379 | true | 9ms | |
| https://192.0.2.3:2379 | false | 5s | context deadline exceeded |
`
)

func TestOneFileIsReadByItsContent(t *testing.T) {
	g := stockGather(t, ft.Deleting(ft.C))
	degraded("EtcdMembersDegraded: 2 of 3 members are available, node-c is unhealthy")(g)
	log := func(line string) string { return lines(line, 12, g.at) }
	fatal := func(err string) string {
		return lines(`{"level":"fatal","ts":"TIME","msg":"failed to open database","error":"`+err+`"}`, 1, g.at)
	}
	slowRead := func(request string) string {
		return log(`{"level":"warn","ts":"TIME","msg":"apply request took too long","took":"6s","request":"` + request + `"}`)
	}
	lost := strings.Repeat(`{"level":"warn","ts":"TIME","msg":"lost TCP streaming connection","remote-peer-id":"b"}`+"\n", 4) +
		`{"level":"info","ts":"TIME","msg":"peer became active","peer-id":"b"}`
	const slowSync = `{"level":"warn","ts":"TIME","msg":"slow fdatasync","took":"1s","x":"}\"],"}`
	array := func(entry string) string { return "[" + strings.ReplaceAll(log(entry), "\n", ",") + "{}]" }
	const notReady = `"metadata":{"name":"n","labels":{"node-role.kubernetes.io/master":""}},"status":{"conditions":[{"type":"Ready"}]}}`
	initFails := func(state, message string) string {
		return `kind: Pod
metadata: {name: etcd-a, namespace: openshift-etcd, labels: {app: etcd}}
spec: {nodeName: a}
status: {initContainerStatuses: [{name: setup, restartCount: 5, state: ` + state + `,
  lastState: {terminated: {exitCode: 1, message: "` + message + `"}}}]}
`
	}
	led := strings.Replace(statusTable, "false", "true", 1)
	for _, test := range [][2]string{
		{g.get(clusterOperator), `^AT RISK: EtcdMembersDegraded for node-c`},
		{g.get(machinesAt + "c.yaml"), `^CANNOT TELL: Machine machine-c Deleting.* -> etcd's hook holds it`},
		{`{"kind":"Node","metadata":{"name":"n","labels":{"node-role.kubernetes.io/master":""}},` +
			`"status":{"conditions":[{"type":"Ready","status":"False","message":"why"}]}}`, `Node n is NotReady: "why"`},
		{initFails(`{running: {}}`, "wrong address"), `container setup .*"wrong address"`},
		{initFails(`{waiting: {reason: CrashLoopBackOff}}`, "E0101 01:00:00.0 1 a.go:1] wrong address"), `exits: "wrong address"`},
		{g.get(statusFile), `3 endpoints answer`},
		{"$ oc get co etcd -o yaml\n---\n" + g.get(clusterOperator) + "[me@host ~]$ ", `^AT RISK: EtcdMembersDegraded for node-c`},
		{g.get(machinesAt + "c.yaml"), `Deleting since 20\S+Z ->`},
		{led + led, `^CANNOT TELL: 2 endpoints answer`},
		{led + strings.ReplaceAll(led, "1:2379 | a", "3:2379 | c"), `^CANNOT TELL: 2 endpoints answer`},
		{healthTable + strings.ReplaceAll(healthTable, "true", "false"), `^DOWN: .*no endpoint is healthy`},
		{"| ENDPOINT | HEALTH |\n| https://192.0.2.3:2379 | false |\n", `^AT RISK: member 192.0.2.3 is down; whether etcd has quorum is not known`},
		{statusTable, `2 endpoints answer`},
		{statusTable + "| | | | | | | | | | alarm:NOSPACE |\n", `^DOWN: .*NOSPACE`},
		{memberTable + healthTable, `member m3 is down`},
		{memberTable + "Failed to get the status of endpoint https://192.0.2.3:2379 (timeout)\n" + statusTable, `member m3 is down`},
		{"Failed to get the status of endpoint https://192.0.2.3:2379 (timeout)\n" + led,
			`^AT RISK: member 192.0.2.3 is down -> its endpoint does not answer: "timeout"; one more failure loses quorum$`},
		{log("TIME\twarn\twal/wal.go:1\tslow fdatasync\t{\"took\": \"4s\"}"), `slow disk syncs`},
		{log(`{"host":"a","message":"{\"level\":\"warn\",\"ts\":\"TIME\",\"msg\":\"slow fdatasync\",\"took\":\"4s\"}"}`), `slow disk syncs`},
		{`{"MESSAGE":"panic: odd","SYSLOG_IDENTIFIER":"etcd","__REALTIME_TIMESTAMP":"1795172700000000"}`, `exits: "panic: odd"`},
		{log(strings.NewReplacer(`{"`, "{\n  \"", `","`, "\",\n  \"").Replace(slowSync)), `slow disk syncs.*: 12 `},
		{array(slowSync), `slow disk syncs.*: 12 `},
		{`{"values":` + array(`["1",`+strconv.Quote(slowSync)+`]`) + "}", `slow disk syncs.*: 12 `},
		{log(`{"level":"unknown","message":` + strconv.Quote(slowSync) + `}`), `slow disk syncs.*: 12 `},
		{log(`1,"` + strings.ReplaceAll(slowSync, `"`, `""`) + `"`), `slow disk syncs.*: 12 `},
		{g.get(memberFile) + "\n$ etcdctl endpoint status\n" + g.get(statusFile), `^HEALTHY: 3 of 3`},
		{"https://192.0.2.1:2379, a, 3.5.9, 8.5 GB, true, false, 2, 4, 4, \n", `reached 99% of its quota`},
		{"https://192.0.2.1:2379, a, 3.6.5, 3.6.0, 1.8 GB, 1.8 GB, 0%, 2.0 GB, true, false, 2, 4, 4, , , false\n", `reached 90% of its quota`},
		{"sh-5.1# etcdctl alarm list\nmemberID:1 alarm:NOSPACE\n", `^DOWN: .*NOSPACE`},
		{"```yaml\n" + g.get(clusterOperator) + "```\n", `EtcdMembersDegraded for node-c`},
		{`{"kind":"NodeList","items":[{` + notReady + `]}`, `Node n is NotReady`},
		{`{"kind":"Service"}` + "\n" + `{"kind":"Node",` + notReady, `Node n is NotReady`},

		{lines(`{"error":"why","level":"fatal","msg":"it failed","ts":"TIME"}`, 1, g.at), `"it failed: why"`},
		{strings.NewReplacer("\n", "\r", " ", "\u00a0").Replace(memberTable + healthTable), `member m3 is down`},
		{fatal("wal: max entry size limit exceeded"), `exits: "failed`},
		{fatal("no such device"), `exits: "failed to open database: no such device"`},
		{fatal("the volume's label is corrupted"), `exits: "failed`},
		{fatal("open member/wal: snapshot volume is offline"), `exits: "failed`},
		{fatal("wal: snapshot not found"), `its data is damaged`},
		{fatal("checksum error"), `its data is damaged`},
		{slowRead(`key:\"/a\" limit:1 `), `slow applies`},
		{slowRead(`key:\"health\" `), `^CANNOT TELL`},
		{slowRead(`limit:1 keys_only:true `), `^CANNOT TELL`},
		{lines(lost, 1, g.at), `^CANNOT TELL`},
		{log(lost), `the network drops`},
		{log("TIME WARNING: grpc: authentication handshake failed: x509: certificate has expired\n" +
			`{"level":"error","ts":"TIME","msg":"rejected connection","error":"tls: bad certificate"}`), `has expired`},

		{"", `it is empty;`},
		{"hello\n", `it is text with no line of etcd;`},
		{"NAME   VERSION\netcd   4.21.0\n", `oc without -o yaml`},
		{"NAME STATUS ROLES AGE VERSION\nm1 Ready master 3d v1.30.4\n", `it is a table of oc get`},
		{"    NAME\tREADY\tSTATUS\n    etcd-m1\t4/4\tRunning\n", `it is a table of oc get`},
		{"LAST SEEN   TYPE     REASON\n3m          Normal   Pulled\n", `it is a table of oc get`},
		{"m1   Ready,SchedulingDisabled   master   3d   v1.30.4\n", `it is a table of oc get`},
		{"etcd-m1   3/4   CrashLoopBackOff   9 (1m ago)   3d\n", `it is a table of oc get`},
		{"NAME is not set\n", `it is text with no line of etcd;`},
		{"Jan 01 00:59:00 a kubenswrapper[7]: E0101 00:59:00.0 7 run.go:1] no config\n", `it is the kubelet's journal, which is read only in a sosreport`},
		{"Jan 01 00:59:00.123456 a systemd[1]: Starting Kubernetes Kubelet...\n", `it is the kubelet's journal`},
		{`{"MESSAGE":"E0101 00:59:00.0 7 run.go:1] no config","_SYSTEMD_UNIT":"kubelet.service"}`, `it is the kubelet's journal`},
		{"%PDF-1.7", `application/pdf`},
		{"apiVersion: v1\nkind: Service\nmetadata: {name: a}\n", `a Kubernetes Service`},
		{log("I0101 01:00:00.0 1 a.go:1] hello\n" + `{"level":"warn","ts":"TIME","msg":"retrying of unary invoker failed"}`), `the log of an operator`},
	} {
		name := filepath.Join(t.TempDir(), "input")
		in, out, err := os.Pipe()
		if err = errors.Join(err, os.WriteFile(name, []byte(test[0]), 0o600)); err != nil {
			t.Fatal(err)
		}
		go func() {
			_, _ = out.WriteString(strings.ReplaceAll(test[0], "\n", "\r\n"))
			_ = out.Close()
		}()
		stdin := os.Stdin
		os.Stdin = in
		for _, from := range []string{name, "-"} {
			text, _ := execute("explain", "--from-dir", from)
			if first, _, _ := strings.Cut(text, "\n"); !regexp.MustCompile(test[1]).MatchString(first) {
				t.Errorf("%s: want %s in\n%s", from, test[1], text)
			}
		}
		os.Stdin, _ = stdin, in.Close()
	}
}

func TestPartsOfGathersAndOfHosts(t *testing.T) {
	g := stockGather(t, ft.Unhealthy(ft.C, time.Hour))
	healthy := stockGather(t)
	healthy.set("namespaces/openshift-etcd/pods/etcd-node-b/etcd-rev/etcd-rev/logs/current.log", lines(`{"level":"error","ts":"TIME","msg":"odd"}`, 9, g.at))
	ends := func(message string) string {
		return lines(`{"level":"info","ts":"TIME","caller":"etcdserver/a.go","msg":"`+message+`"}`, 1, g.at.Add(-time.Hour))
	}
	refused := `{"level":"warn","ts":"TIME","msg":"prober detected unhealthy status","remote-peer-id":"b","error":"connection refused"}`
	for _, test := range []struct {
		files       map[string]string
		below, want string
	}{
		{g.files, mustgathertest.Image + "/etcd_info", "member node-c is down"},
		{healthy.files, mustgathertest.Image + "/namespaces/openshift-etcd", "CANNOT TELL"},
		{map[string]string{"list": memberTable, "health": healthTable}, "", "member m3 is down"},
		{map[string]string{"b.log": ends("raft.node: b elected leader b at term 2"), "a.log": lines(refused, 9, g.at)}, "", "AT RISK"},
		{map[string]string{"b.log": ends("raft.node: b elected leader b at term 2"),
			"a.log": lines(refused+"\n"+`{"level":"info","ts":"TIME","msg":"a is starting a new election"}`, 9, g.at)}, "", "DOWN"},
		{map[string]string{
			"var/log/pods/openshift-etcd_etcd-a_1/etcd/0.log": ends("received signal; shutting down"),
			"sos_commands/date/date":                          g.at.Format(time.UnixDate),
			"sos_commands/logs/journalctl_--no-pager": "Jan 01 00:59:00 a kubenswrapper[7]: E0101 00:59:00.0 7 run.go:1] no config\n" +
				"Jan 01 00:59:00 a systemd[1]: kubelet.service: Failed with result 'exit-code'.\n",
		}, "", `AT RISK: etcd on a was stopped 1h ago -> the kubelet's last error: "no config"`},
		{map[string]string{
			"var/log/pods/openshift-etcd_etcd-a_1/etcd/0.log": ends("received signal; shutting down"),
			"sos_commands/date/date":                          "Thu Jan  1 02:00:00 CET 2026",
			"sos_commands/logs/journalctl_--no-pager":         "Jan 01 01:59:00 a kubenswrapper[7]: E0101 01:59:00.0 7 run.go:1] no config\n",
		}, "", `Z -> the kubelet's last error: "no config"`},
		{map[string]string{
			"sosreport-a/var/log/pods/openshift-etcd_etcd-a_1/etcd/0.log": ends("finished scheduled compaction"),
			"sosreport-a/date":             "Thu Jan  1 05:00:00 +04 2026",
			"sosreport-a/var/log/messages": "Jan 01 04:59:00 a systemd[7]: kubelet.service: Failed at step EXEC\n",
		}, "", `last logged 1h ago -> the kubelet's last error: "kubelet.service: Failed at step EXEC"`},
	} {
		root := t.TempDir()
		if err := mustgathertest.Write(root, test.files); err != nil {
			t.Fatal(err)
		}
		if text, _ := execute("explain", "--from-dir", filepath.Join(root, test.below)); !strings.Contains(firstLine(t, text), test.want) {
			t.Errorf("want %s in\n%s", test.want, text)
		}
	}
}
