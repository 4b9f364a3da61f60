package explain

import (
	"encoding/json"
	"fmt"
	"path/filepath"
	"reflect"
	"strings"
	"testing"
	"time"

	"sigs.k8s.io/yaml"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts/factstest"
	"github.com/openshift/cluster-etcd-operator/pkg/observe/mustgather/mustgathertest"
)

const (
	logOfB   = "namespaces/openshift-etcd/pods/etcd-node-b/etcd/etcd/logs/current.log"
	podsFile = "namespaces/openshift-etcd/core/pods.yaml"
	diskFull = `{"level":"fatal","ts":"TIME","caller":"etcdserver/raft.go:1","msg":"failed to save","error":"write \"a\": no space left on device"}`
)

// lines repeats a line for each of the minutes up to a time.
func lines(line string, minutes int, end time.Time) (log string) {
	for i := range minutes {
		at := end.Add(time.Duration(i+1-minutes) * time.Minute)
		log += strings.NewReplacer("TIME", at.Format(time.RFC3339), "PLAIN", at.Format("2006-01-02 15:04:05.000000"),
			"RAFT", at.Format("raft2006/01/02 15:04:05")).Replace(line) + "\n"
	}
	return log
}

func flat(text string) string { return strings.Join(strings.Fields(text), " ") }

func TestWhatALogSaysIsInTheFirstLine(t *testing.T) {
	const slow = `{"level":"warn","ts":"TIME","msg":"apply request took too long","took":"6s","request":"key:\"/kubernetes.io/secrets/\" ",`
	peer := factstest.C.ID().String()
	for line, want := range map[string]string{
		`{"level":"warn","ts":"TIME","msg":"prober detected unhealthy status","remote-peer-id":"` + peer + `","error":"i/o timeout"}`:                     "from node-b to node-c",
		`{"level":"info","ts":"TIME","msg":"raft.node: b lost leader a at term 5"}`:                                                                       "losses of the leader on node-b",
		`{"level":"info","ts":"TIME","msg":"finished scheduled compaction","took":"41s"}`:                                                                 "slow compactions",
		`{"level":"error","ts":"TIME","msg":"new","error":""}`:                                                                                            `keeps logging "new"`,
		slow + `"response":"range_response_count:91000 size:840000000"}`:                                                                                  "/kubernetes.io/secrets/ returned 91000 objects, 801.1 MiB",
		slow + `"response":"range_response_count:1 size:512"}`:                                                                                            "slow applies",
		`{"level":"info","ts":"TIME","msg":"finished defragmenting directory","took":"6s"}` + "\n" + slow + `"response":""}`:                              "HEALTHY",
		`{"ts":"TIME","msg":"finished defragmenting directory","took":"41s"}` + "\n" + `{"ts":"TIME","msg":"finished scheduled compaction","took":"41s"}`: "HEALTHY",
		`{"ts":"TIME","msg":"b is starting a new election"}` + "\n" + slow + `"response":""}`:                                                             "HEALTHY",
		"etcd-1  | PLAIN W | wal: sync duration of 4.1s, expected less than 1s":                                                                           "slow disk syncs",
		`{"ts":"TIME","msg":"other"}` + "\r" + `{"ts":"TIME","msg":"slow fdatasync","took":"4s"}`:                                                         "slow disk syncs",
		`{"log":"{\"ts\":\"TIME\",\"msg\":\"slow fdatasync\",\"took\":\"4s\"}\n","stream":"stderr"}`:                                                      "slow disk syncs",
		"PLAIN W | wal: sync duration of 4.1s, expected less than 1s":                                                                                     "slow disk syncs",
		"TIME PLAIN W | rafthttp: the clock difference against peer 8e9e05c52164694d is too high [3.5s > 1s]":                                             "drift of up to 3.5s",
		"PLAIN E | rafthttp: request cluster ID mismatch (got 1 want 2)":                                                                                  "split brain",
		"RAFT INFO: raft.node: b lost leader a at term 5":                                                                                                 "losses of the leader",
	} {
		g := stockGather(t)
		g.set(logOfB, lines(line, 12, g.at))
		text, _ := g.run("explain", "--details", "--from-dir")
		if first, _, _ := strings.Cut(text, "\n"); !strings.Contains(first, want) {
			t.Errorf("%s: want %q in\n%s", line, want, text)
		}
	}
}

func TestTheRestOfAGatherIsReadOrListed(t *testing.T) {
	alert := func(labels string) string { return `[{"labels":{"severity":"critical",` + labels + `}}]` }
	histogram := ""
	for _, bucket := range []string{`0.008"} 100 0`, `0.512"} 100 0`, `+Inf"} 100 0`, `0.008"} 900 60`, `0.512"} 1100 60`, `+Inf"} 1100 60`} {
		histogram += `etcd_disk_wal_fsync_duration_seconds_bucket{pod="etcd-node-b",le="` + strings.NewReplacer(" 0", " 4000000000", " 60", " 4000000060").Replace(bucket) + "\n"
	}
	for _, test := range []struct{ file, text, want string }{
		{"etcd_info/object_count.json", `{"secrets":"7","events":"390"}`, "objects are events (390)"},
		{"etcd_info/object_count.json", `{"etcd_resources":[{"object_name":"events","object_count":390,"object_size":9},
			{"object_name":"secrets","object_count":"7","object_size":"3000000"}]}`, "largest part is secrets (7 objects, 2.9 MiB)"},
		{"etcd_info/object_count.json", "", "object counts (unexpected end"},
		{"etcd_info/metrics.openmetrics", histogram, "slow disk syncs on node-b: the 99th percentile is up to 486.8ms"},
		{"etcd_info/metrics.openmetrics", "# EOF\n", "metrics (without a histogram"},
		{"etcd_info/etcd-node-a/interface_stats.txt", "", "interface_stats.txt (found, but not read)"},
		{"namespaces/openshift-etcd/pods/etcd-node-a/etcd-metrics/etcd-metrics/logs/current.log", "", "logs of other containers in openshift-etcd (found"},
		{alarmFile, "{}", "Not looked at: certificates, alerts"},
		{"monitoring/alerts.json", alert(`"alertname":"NodeRAIDDegraded","instance":"192.0.2.11:9100"`), "NodeRAIDDegraded is firing for node-b"},
		{"monitoring/alerts.json", alert(`"alertname":"NodeRAIDDegraded","instance":"worker"`), ""},
		{"monitoring/alerts.json", alert(`"alertname":"etcdMembersDown","namespace":"clusters-a"`), ""},
	} {
		g := stockGather(t)
		g.statuses(func(_ int, s, _ map[string]any) { s["dbSize"], s["dbSizeInUse"] = 7<<30, 7<<30 })
		g.set(test.file, test.text)
		text, _ := g.run("explain", "--details", "--from-dir")
		if test.want == "" && strings.Contains(text, "is firing") || !strings.Contains(flat(text), test.want) {
			t.Errorf("%s: want %q in\n%s", test.text, test.want, text)
		}
	}
}

func TestFilesOfHostsAndOfProwAreRead(t *testing.T) {
	const sos, pods = "sosreport-a-2026-01-01-abc/", "var/log/pods/openshift-etcd_etcd-a.example_0123/"
	at := time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC)
	crash, quiet := lines(diskFull, 1, at), lines(`{"level":"info","ts":"TIME","msg":"finished scheduled compaction"}`, 1, at)
	pod := func(namespace, message string) string {
		return fmt.Sprintf(`{"metadata":{"name":"etcd-%[1]s","namespace":%[1]q,"labels":{"app":"etcd"}},"spec":{"nodeName":%[1]q},
			"status":{"containerStatuses":[{"name":"etcd","state":{"waiting":{"reason":"CrashLoopBackOff"}},
			"lastState":{"terminated":{"finishedAt":"2026-01-01T00:00:00Z","message":%[2]q}}}]}}`, namespace, message)
	}
	for name, test := range map[string]struct {
		files map[string]string
		want  string
	}{
		"a sosreport": {map[string]string{sos + pods + "etcd/3.log": crash, sos + pods + "etcd-metrics/0.log": crash, sos + "sos_commands/crio/containers/logs/crictl_logs_-t_1": crash},
			`AT RISK: etcd on a.example exits because the disk is full: "failed to save: write "a": no space`},
		"two, with logs of CRI-O": {map[string]string{sos + "sos_commands/crio/containers/logs/crictl_logs_-t_1": crash,
			"sosreport-b-2026-01-01-def/sos_commands/crio/containers/logs/crictl_logs_-t_2": crash}, "DOWN: etcd on a and b exits"},
		"with etcdctl": {map[string]string{
			sos + "sos_commands/etcd/etcdctl_member_list":     "a1, started, a, https://192.0.2.1:2380, https://192.0.2.1:2379, false\n",
			sos + "sos_commands/etcd/etcdctl_endpoint_health": "https://192.0.2.1:2379 is healthy: successfully committed proposal: took = 2ms\n",
			sos + "sos_commands/etcd/etcdctl_alarm_list":      "",
		}, "HEALTHY: 1 of 1 voting members answer\n"},
		"one file":  {map[string]string{"given": quiet + "panic: who knows\n\ngoroutine 1\n"}, `AT RISK: etcd on given exits: "panic: who knows"`},
		"a journal": {map[string]string{"k3s.log": "Jan 01 00:00:00 a k3s[1]: " + crash, "other.log": `{"ts":1767225600,"level":"fatal","msg":"x"}`}, "AT RISK: etcd on k3s exits"},
		"kubectl":   {map[string]string{"etcd-a.log": quiet, "etcd-a-previous.log": crash, "b/etcd.log": quiet}, "AT RISK: etcd on etcd-a exits"},
		"k3s": {map[string]string{"etcd.log": `time="2026-01-01T08:00:00+08:00" level=warning msg="Errors present on etcd cluster: memberID:1 alarm:NOSPACE "`},
			"DOWN: etcd accepts no writes"},
		"3.4 in the journal": {map[string]string{"a.txt": strings.Repeat("Nov 14 16:47:27 a etcd[1]: rejected connection (error \"tls: bad certificate\")\n", 2)},
			"AT RISK: a certificate is rejected"},
		"killed": {map[string]string{"etcd.log": lines(`{"level":"info","ts":"TIME","msg":"received signal; shutting down"}`, 2, at)},
			"AT RISK: etcd on this host exits because it keeps being told to stop"},
		"no time": {map[string]string{"etcd.log": "flag provided but not defined: -x\nUsage:\n"}, "AT RISK: etcd on this host exits because a setting"},
		"syslog": {map[string]string{"messages": "11月 14 16:47:27 a etcd: who knows\n11月 14 16:47:27 a systemd[1]: etcd.service: main process exited, code=exited, status=1/FAILURE\n"},
			`AT RISK: etcd on messages exits: "who knows"`},
		"the last line after the exit": {map[string]string{"journal": "Nov 14 16:47:27 a etcd[7]: starts\nNov 14 16:47:27 a systemd[1]: etcd.service: Main process exited, code=exited\n" +
			"Nov 14 16:47:27 a etcd[7]: who knows\nNov 14 16:47:27 a etcd[8]: the next one starts\n"}, `AT RISK: etcd on journal exits: "who knows"`},
		"one unknown line": {map[string]string{"journal": "Nov 14 16:47:27 a etcd2[7]: invalid thing\n"},
			`CANNOT TELL: nothing shows whether the members of etcd answer; the log of journal ends with "invalid thing"`},
		"a journal that goes on": {map[string]string{"etcd.log": crash + lines("TIME a kubelet[1]: text", 30, at.Add(time.Hour))}, "AT RISK: etcd on this host exits"},
		"the kernel":             {map[string]string{"etcd.log": quiet + "Jan 01 00:00:00 a kernel: Out of memory: Killed process 7 (etcd)\n"}, "AT RISK: etcd on this host exits because memory"},
		"the stock script": {map[string]string{pods + "etcd/0.log": lines(`TIME stderr F member "https://a" dataDir has been destroyed and must be removed`, 1, at)},
			"AT RISK: etcd on a.example exits because its data is missing"},
		"no fault": {map[string]string{"etcd.log": quiet}, "CANNOT TELL"},
		"Prow": {map[string]string{"artifacts/pods/openshift-etcd_etcd-b_etcd_previous.log": quiet, "artifacts/pods.json": `{"items":[` + pod("hosted", "panic: other") + "," +
			pod("openshift-etcd", `cut","error":"walpb: crc mismatch","stacktrace":"main.go:1"}`) + `],"kind":"List"}`},
			`AT RISK: etcd on openshift-etcd exits because its data is damaged: "walpb: crc mismatch"; whether`},
	} {
		root := t.TempDir()
		if err := mustgathertest.Write(root, test.files); err != nil {
			t.Fatal(err)
		}
		if test.files["given"] != "" {
			root = filepath.Join(root, "given")
		}
		if text, _ := execute("explain", "--details", "--from-dir", root); !strings.HasPrefix(text, test.want) || !strings.Contains(text, "Note: Th") || strings.Contains(text, "panic: other") {
			t.Errorf("%s: want %q at the top of\n%s", name, test.want, text)
		}
	}
}

func TestLogsOfTooManyHostsAreListed(t *testing.T) {
	root, files := t.TempDir(), map[string]string{}
	for i := range 33 {
		files[fmt.Sprintf("host%02d.log", i)] = lines(diskFull, 1, time.Now())
	}
	if err := mustgathertest.Write(root, files); err != nil {
		t.Fatal(err)
	}
	if text, _ := execute("explain", "--details", "--from-dir", root); !strings.Contains(text, "host32.log (found, but not read)") {
		t.Error(text)
	}
}

func TestOfALargeListOnlyWhatIsNeededIsKept(t *testing.T) {
	g := stockGather(t)
	want := g.read().Objects.Pods
	var items []any
	for _, pod := range want.Items {
		items = append(items, pod)
	}
	for i := range 9 {
		items = append(items, map[string]any{"metadata": map[string]any{"name": fmt.Sprint("job-", i), "uid": strings.Repeat("x", 128<<10)}})
	}
	list := map[string]any{"items": items, "kind": "PodList"}
	asJSON, _ := json.Marshal(list)
	asYAML, _ := yaml.Marshal(list)
	head, tail, _ := strings.Cut(strings.TrimPrefix(string(asYAML), "items:"), "\nkind: ")
	for _, text := range []string{string(asJSON), string(asYAML), "items:" + strings.ReplaceAll(head, "\n", "\n  ") + "\nkind: " + tail} {
		g.set(podsFile, text)
		if got := g.read().Objects.Pods; !reflect.DeepEqual(got, want) {
			t.Errorf("%.40q: %d pods, complete: %v", text, len(got.Items), got.Complete)
		}
	}
	for _, text := range []string{"items:" + head + "\n", "a: " + strings.Repeat("x", 5<<20) + "\n"} {
		if g.set(podsFile, text); g.read().Objects.Pods.Complete.Holds() {
			t.Errorf("%.40q counts as whole", text)
		}
	}
}

func TestYAMLEscapesWhatATerminalObeysAndKeepsItsValue(t *testing.T) {
	g := stockGather(t)
	g.replace(clusterOperator, "Degraded, status: 'False'", `Degraded, status: 'True', message: "a \u202e b \\u202e \e"`)
	asYAML, _ := g.run("explain", "-o", "yaml", "--from-dir")
	asJSON, _ := g.run("explain", "-o", "json", "--from-dir")
	var got, want any
	if yaml.Unmarshal([]byte(asYAML), &got) != nil || json.Unmarshal([]byte(asJSON), &want) != nil || !reflect.DeepEqual(got, want) ||
		strings.ContainsAny(asYAML, "\u202e\x1b") {
		t.Errorf("%q", asYAML)
	}
}

func TestMembersThatEtcdctlCannotReachCallForNoRestore(t *testing.T) {
	for _, operator := range []string{"FSyncController", "ExplanationController"} {
		g := stockGather(t)
		g.replace(etcdResource, "FSyncController", operator)
		g.set(healthFile, "https://192.0.2.10:2379 is healthy: took = 1ms\nhttps://192.0.2.11:2379 is unhealthy: timeout\nhttps://192.0.2.12:2379 is unhealthy: timeout\n")
		if text, status := g.run("explain", "--details", "--exit-code", "--from-dir"); status != 3 || strings.Contains(text, "restore.sh") || strings.Contains(text, "oc delete") {
			t.Errorf("exit status %d:\n%s", status, text)
		}
	}
}
