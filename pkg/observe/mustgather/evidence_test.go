package mustgather_test

import (
	"encoding/base64"
	"errors"
	"fmt"
	"reflect"
	"regexp"
	"strings"
	"testing"
	"testing/fstest"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/diagnosis"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient/etcdclienttest"
	"github.com/openshift/cluster-etcd-operator/pkg/observe"
	"github.com/openshift/cluster-etcd-operator/pkg/observe/mustgather"
)

var noon = time.Date(2026, 3, 1, 12, 0, 0, 0, time.UTC)

func memory(files tree) fstest.MapFS {
	all := fstest.MapFS{}
	for name, text := range files {
		all[name] = &fstest.MapFile{Data: []byte(text)}
	}
	return all
}

// with reads a healthy gather with more files, or other ones.
func with(files tree) *mustgather.Gathered {
	return must(mustgather.ReadFS(memory(both(healthy(), files))))
}

func TestEachSourceSaysWhereItIsAndWhyItWasNotRead(t *testing.T) {
	want := map[diagnosis.Source]diagnosis.Origin{
		diagnosis.SourceMemberList:      {File: members},
		diagnosis.SourceHealth:          {File: health},
		diagnosis.SourceStatus:          {File: status},
		diagnosis.SourceAlarms:          {File: alarms, Problem: "empty, since etcdctl failed"},
		diagnosis.SourceCertificates:    {File: "namespaces/openshift-etcd/core/secrets.yaml", Problem: "missing"},
		diagnosis.SourceAlerts:          {File: "monitoring/prometheus/rules.json", Problem: "not an answer of Prometheus with rules or alerts"},
		diagnosis.SourceLogs:            {File: logsOfA + "/current.log", Problem: "missing for node-b, node-c"},
		diagnosis.SourceClusterOperator: {File: "cluster-scoped-resources/config.openshift.io/clusteroperators/etcd.yaml"},
		diagnosis.SourceEtcd:            {File: "cluster-scoped-resources/operator.openshift.io/etcds/cluster.yaml"},
		diagnosis.SourceNodes:           {File: "cluster-scoped-resources/core/nodes"},
		diagnosis.SourcePods:            {File: podList},
	}
	g := with(tree{alarms: "", "monitoring/prometheus/rules.json": `{"status":"error"}`})
	if diff := cmp.Diff(want, g.Evidence.Sources); diff != "" || len(g.Damage) != 1 {
		t.Errorf("damage %v\n%s", g.Damage, diff)
	}
}

func TestASecondAnswerOfEtcdctlIsNamed(t *testing.T) {
	const well = "https://a:2379 is healthy: successfully committed proposal: took = 9ms\n"
	g := must(mustgather.ReadFS(memory(tree{
		"health-1.txt": well, "health-2.txt": "https://a:2379 is unhealthy: failed to commit proposal: context deadline exceeded\n", "health-3.txt": well,
	})))
	if got := strings.Join(g.Evidence.Unread, "; "); !strings.HasPrefix(got, "health-2.txt (only the first") {
		t.Errorf("got %q", got)
	}
}

func TestAllLogsOfAMemberAreCountedTogether(t *testing.T) {
	g := with(tree{
		logsOfA + "/current.insecure.log":                                                slowSync,
		logsOfA + "/previous.log":                                                        slowSync,
		logsOfA + "/rotated/0.log.20260301-110000":                                       slowSync,
		logsOfA + "/rotated/0.log.20260301-100000.gz":                                    compressed("gzip", strings.Replace(slowSync, " ", " stderr F ", 1)),
		strings.Replace(logsOfA, "node-a", "node-b", 1) + "/current.log":                 slowSync,
		strings.Replace(logsOfA, "node-a", "node-c", 1) + "/current.log":                 slowSync,
		strings.Replace(logsOfA, "node-a", "node-c", 1) + "/previous.log":                "",
		strings.Replace(logsOfA, "etcd/etcd/l", "etcdctl/etcdctl/l", 1) + "/current.log": slowSync,
	})
	got := map[string]int{}
	for _, log := range g.Evidence.Logs {
		got[log.Member] = log.Buckets()[0].Count
	}
	if diff := cmp.Diff(map[string]int{"node-a": 4, "node-b": 1, "node-c": 1}, got); diff != "" || g.Evidence.Logs[0].File != logsOfA {
		t.Errorf("%s\n%s", g.Evidence.Logs[0].File, diff)
	}
	if problem := g.Evidence.Sources[diagnosis.SourceLogs].Problem; problem != "" {
		t.Error(problem)
	}
	g = with(tree{logsOfA + "/rotated/0.log.1.gz": compressed("gzip", slowSync)[:30]})
	if !names(g, "0.log.1.gz") || len(g.Damage) > 0 || len(g.Evidence.Logs) != 1 {
		t.Errorf("a log that is cut: %v, damage %v", g.Warnings, g.Damage)
	}
}

func TestCertificatesComeFromSecretsAnnotationsAndBundles(t *testing.T) {
	ca := func(from time.Time) string { return string(etcdclienttest.NewAuthorityAt(t, from).PEM()) }
	const annotated = `"annotations":{"auth.openshift.io/certificate-not-after":"2030-01-01T00:00:00Z"}`
	g := with(tree{
		"namespaces/openshift-etcd/core/secrets.yaml": fmt.Sprintf(`{"kind":"SecretList","items":[
			{"metadata":{"name":"etcd-signer",%s},"data":{"tls.crt":%q,"tls.key":"1679 bytes long"}},
			{"metadata":{"name":"etcd-client",%[1]s},"data":{"tls.crt":""}},
			{"metadata":{"name":"etcd-all-certs"},"data":{"a.crt":"MTIgYnl0ZXMgbG9uZw=="}}]}`,
			annotated, base64.StdEncoding.EncodeToString([]byte(ca(noon)))),
		"namespaces/openshift-etcd/core/configmaps.yaml": fmt.Sprintf(`{"kind":"List","items":[
			{"metadata":{"name":"etcd-ca-bundle"},"data":{"ca-bundle.crt":%q}},
			{"metadata":{"name":"etcd-metrics-ca-bundle"},"data":{"ca-bundle.crt":%[1]q}}]}`,
			ca(noon.AddDate(-1, 0, 0))+ca(noon.Add(time.Hour))+ca(noon.AddDate(-2, 0, 0))),
	})
	got := map[string]time.Time{}
	for _, c := range g.Evidence.Certificates {
		got[c.Name] = c.NotAfter
	}
	end := noon.Add(etcdclienttest.Validity)
	want := map[string]time.Time{"etcd-signer": end, "etcd-client": time.Date(2030, 1, 1, 0, 0, 0, 0, time.UTC), "etcd-metric-signer": end.Add(time.Hour)}
	if diff := cmp.Diff(want, got); diff != "" || len(g.Warnings) > 0 {
		t.Errorf("%v\n%s", g.Warnings, diff)
	}
}

func TestOnlyFiringAlertsAboutEtcdAreKept(t *testing.T) {
	const all = `[
		{"labels":{"alertname":"etcdNoLeader","severity":"critical","pod":"etcd-a"},"annotations":{"summary":"No leader."},
		 "state":"firing","activeAt":"2026-03-01T12:00:00Z"},
		{"labels":{"alertname":"KubePodCrashLooping","namespace":"openshift-etcd"},"state":"firing"},
		{"labels":{"alertname":"etcdMembersDown"},"state":"pending"},
		{"labels":{"alertname":"Watchdog"},"state":"firing"}]`
	want := []diagnosis.Alert{
		{Name: "etcdNoLeader", Severity: "critical", Subject: "etcd-a", Summary: "No leader.", Since: noon}, {Name: "KubePodCrashLooping"},
	}
	for file, text := range map[string]string{
		"monitoring/prometheus/rules.json": `{"status":"success","data":{"groups":[{"rules":[{"type":"recording"},{"alerts":` + all + `}]}]}}`,
		"monitoring/alerts.json":           `{"status":"success","data":{"alerts":` + all + `}}`,
	} {
		if diff := cmp.Diff(want, with(tree{file: text}).Evidence.Alerts); diff != "" {
			t.Errorf("%s:\n%s", file, diff)
		}
	}
}

func TestRowsAreEvidenceWithoutAMemberList(t *testing.T) {
	g := with(tree{members: "Error: context deadline exceeded\n"})
	if e := g.Evidence; g.Etcd.MemberList != facts.Unknown || len(e.Health) != 3 || len(e.Statuses) != 3 || !names(g, "deadline exceeded") {
		t.Errorf("%+v, %v", e, g.Warnings)
	}
}

func TestNoDecisionRestsOnAnotherCluster(t *testing.T) {
	strays := func(n int) *mustgather.Gathered {
		return with(tree{status: strings.Replace(healthy()[status], `"cluster_id":193`, `"cluster_id":194`, n)})
	}
	if p := strays(1).Etcd.Probes; p[0].Served != facts.False || p[0].OtherCluster != 194 || !strings.Contains(p[0].Error, "c2, not for c1") || !p[1].Served.Holds() {
		t.Errorf("one stray member: %+v", p)
	}
	if g := strays(2); g.Etcd.MemberList != facts.Unknown || g.Unread["member_list.json"] == "" || len(g.Evidence.Members) != 3 {
		t.Errorf("the list is that of the stray member: %+v, %v", g.Etcd, g.Unread)
	}
}

func TestAnAlarmOfAMemberThatIsGoneIsKept(t *testing.T) {
	g := with(tree{alarms: `{"header":{"cluster_id":193},"alarms":[{"memberID":99,"alarm":1}]}`})
	if a := g.Etcd.Alarms; len(a) != 1 || a[0].Member != 99 || g.Evidence.Alarms[0] != (diagnosis.Alarm{MemberID: 99, Kind: "NOSPACE"}) {
		t.Errorf("%v, %v", a, g.Evidence.Alarms)
	}
}

func cleaned(placeholder func(number int) string) tree {
	numbers, address := map[string]int{}, regexp.MustCompile(`\d+\.\d+\.\d+\.\d+`)
	files := mapped(healthy(), func(name, text string) (string, string) {
		text = address.ReplaceAllStringFunc(text, func(a string) string {
			if numbers[a] == 0 {
				numbers[a] = len(numbers) + 1
			}
			return placeholder(numbers[a])
		})
		// On AWS, the names of nodes contain their addresses.
		rename := strings.NewReplacer("node-a", "ip-x-ipv4-0000000009-x.internal", "node-b", "x-ipv4-0000000008-x")
		return rename.Replace(name), rename.Replace(text)
	})
	for name := range files {
		if strings.Contains(name, "configmaps") {
			delete(files, name)
		}
	}
	return files
}

func TestEqualPlaceholdersAreEqualAddresses(t *testing.T) {
	for _, family := range []string{"4", "6"} {
		files := cleaned(func(n int) string { return fmt.Sprintf("x-ipv%s-%010d-x", family, n) })
		if family == "6" {
			host := regexp.MustCompile(`//(x-ipv6-\d+-x)`)
			files = mapped(files, func(name, text string) (string, string) { return name, host.ReplaceAllString(text, "//[$1]") })
		}
		g := must(mustgather.ReadFS(memory(files)))
		s, faults := observe.Snapshot(observe.Pass{At: g.At, Objects: g.Objects, Etcd: g.Etcd}, observe.ElapsedMemory())
		if len(faults) > 0 || len(g.Warnings) > 0 || len(s.Members) != 3 || len(g.Evidence.Notes) != 1 {
			t.Fatalf("IPv%s: faults %v, warnings %v, notes %q", family, faults, g.Warnings, g.Evidence.Notes)
		}
		for _, m := range s.Members {
			for _, n := range s.Nodes {
				if (m.Name == string(n.Name)) != facts.Share(m.PeerAddresses, n.Addresses) || !n.Etcd.Present.Holds() || m.Health != facts.Healthy {
					t.Errorf("IPv%s: member %+v, node %+v", family, m, n)
				}
			}
		}
	}
}

func TestWithOnePlaceholderForAllAddressesNothingIsDecided(t *testing.T) {
	g := must(mustgather.ReadFS(memory(cleaned(func(int) string { return "xxx.xxx.xxx.xxx" }))))
	if g.Etcd.MemberList != facts.Unknown || len(g.Evidence.Notes) != 1 || !strings.Contains(g.Evidence.Notes[0], "Consistent") {
		t.Errorf("%+v, %q", g.Etcd, g.Evidence.Notes)
	}
	e := g.Evidence
	if e.Health[0].Endpoint == e.Health[1].Endpoint || len(e.Members) > 0 || len(g.Objects.Nodes.Items[0].Status.Addresses) > 0 {
		t.Errorf("addresses look equal: %+v", e)
	}
}

func TestAnInsightsArchive(t *testing.T) {
	files := healthy()
	g := must(read(t, tree{"given": compressed("gzip", tarOf(tree{
		"config/node/node-a.json":                                                 toJSON(t, files[nodeA]),
		"config/machines/openshift-machine-api/machine-a.json":                    toJSON(t, files["namespaces/openshift-machine-api/machine.openshift.io/machines/machine-a.yaml"]),
		"config/clusteroperator/etcd.json":                                        `{"metadata":{"name":"etcd"}}`,
		"config/clusteroperator/operator.openshift.io/etcd/cluster.json":          `{"kind":"Etcd","name":"cluster","spec":{}}`,
		"config/pod/openshift-etcd/etcd-node-a.json":                              `{"metadata":{"name":"etcd-node-a"}}`,
		"config/pod/openshift-etcd/logs/etcd-node-a/etcd_current.log":             slowSync,
		"config/pod/openshift-etcd/logs/etcd-node-a/etcd-metrics_current.log":     slowSync,
		"conditional/namespaces/openshift-etcd/pods/etcd-node-a/etcd-node-a.json": `{"metadata":{"name":"etcd-node-a"}}`,
		"config/alerts.json": `[{"labels":{"alertname":"etcdNoLeader"},"startsAt":"2026-03-01T12:00:00Z","status":{"state":"active"}}]`,
	}))}))
	o, e := g.Objects, g.Evidence
	for what, holds := range map[string]bool{
		"objects":                  len(o.Nodes.Items) == 1 && len(o.Machines.Items) == 1 && o.ClusterOperator.Exists.Holds(),
		"not all pods":             len(o.Pods.Items) == 1 && o.Pods.Complete == facts.Unknown && e.Sources[diagnosis.SourcePods].Problem != "",
		"no bare etcd resource":    o.Etcd.Exists == facts.Unknown && g.Unread["Etcd"] != "",
		"the alert":                len(e.Alerts) == 1 && e.Alerts[0].Since.Equal(noon),
		"the log of etcd alone":    len(e.Logs) == 1 && e.Logs[0].Member == "node-a" && e.Logs[0].Buckets()[0].Count == 1,
		"one note and no warnings": len(e.Notes) == 1 && strings.Contains(e.Notes[0], "Insights") && len(g.Warnings) == 0,
	} {
		if !holds {
			t.Errorf("%s: %+v, %v", what, e, g.Warnings)
		}
	}
}

func TestAnswersAreReadLikeFiles(t *testing.T) {
	answers := map[string]mustgather.Answer{}
	for name, text := range healthy() {
		answers[name] = mustgather.Answer{Text: []byte(text)}
	}
	want := with(tree{"timestamp": noon.Format(time.RFC3339)})
	got := must(mustgather.FromAnswers(answers, noon))
	if diff := cmp.Diff(want, got, cmp.Exporter(func(reflect.Type) bool { return true })); diff != "" || len(got.Evidence.Logs) != 1 {
		t.Errorf("%d logs; -files +answers:\n%s", len(got.Evidence.Logs), diff)
	}

	answers[podList] = mustgather.Answer{Text: answers[podList].Text, Err: errors.New("forbidden")}
	got = must(mustgather.FromAnswers(answers, noon))
	if got.Objects.Pods.Complete != facts.Unknown || !strings.Contains(fmt.Sprint(got.Damage), "pods.yaml: forbidden") {
		t.Errorf("the pods are %v, and the damage is %v", got.Objects.Pods.Complete, got.Damage)
	}
}
