package manifests

import (
	"encoding/json"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	componentmetrics "k8s.io/component-base/metrics"

	"github.com/openshift/cluster-etcd-operator/pkg/host/backup"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/certs"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/metrics"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass/passtest"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/targetconfig"
)

// prometheusRule is what is looked at; its API is no module of ours.
type prometheusRule struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata"`
	Spec              struct {
		Groups []struct {
			Name  string `json:"name"`
			Rules []rule `json:"rules"`
		} `json:"groups"`
	} `json:"spec"`
}

type rule struct {
	Record      string            `json:"record"`
	Alert       string            `json:"alert"`
	Expr        string            `json:"expr"`
	For         string            `json:"for"`
	Labels      map[string]string `json:"labels"`
	Annotations map[string]string `json:"annotations"`
}

func rules(t *testing.T) (all []rule) {
	t.Helper()
	for _, object := range decoded[prometheusRule](t, "PrometheusRule") {
		for _, group := range object.Spec.Groups {
			all = append(all, group.Rules...)
		}
	}
	return all
}

func text(t *testing.T, path ...string) string {
	t.Helper()
	content, err := os.ReadFile(filepath.Join(append([]string{"..", ".."}, path...)...))
	if err != nil {
		t.Fatal(err)
	}
	return string(content)
}

func TestEachAlertSaysWhatToDo(t *testing.T) {
	page, faults := text(t, "docs", "alerts.md"), text(t, "test", "alerts", "fire.yaml")+text(t, "test", "alerts", "days.yaml")+text(t, "test", "alerts", "speed.yaml")
	for _, r := range rules(t) {
		if r.Alert == "" {
			continue
		}
		if !slices.Contains([]string{"critical", "warning", "info"}, r.Labels["severity"]) || r.Labels["namespace"] == "" {
			t.Errorf("%s: unexpected labels: %v", r.Alert, r.Labels)
		}
		if r.Annotations["summary"] == "" || r.Annotations["description"] == "" {
			t.Errorf("%s has no summary or description", r.Alert)
		}
		if r.Annotations["runbook"] != "docs/alerts.md#"+strings.ToLower(r.Alert) || !strings.Contains(page, "\n### "+r.Alert+"\n") {
			t.Errorf("%s: docs/alerts.md has no such heading, or %q leads elsewhere", r.Alert, r.Annotations["runbook"])
		}
		if !strings.Contains(faults, `alertname="`+r.Alert+`"`) {
			t.Errorf("no fault in test/alerts fires %s", r.Alert)
		}
	}
}

// Series written by hand have what the rule expects, which may not be what etcd reports.
func TestEachAlertFiresOnSeriesOfTheLab(t *testing.T) {
	files, err := os.ReadDir(filepath.Join("..", "alerts", "recorded"))
	if err != nil {
		t.Fatal(err)
	}
	var recorded strings.Builder
	for _, file := range files {
		recorded.WriteString(text(t, "test", "alerts", "recorded", file.Name()))
	}
	for _, r := range rules(t) {
		if r.Alert != "" && !strings.Contains(recorded.String(), `labels: '{alertname="`+r.Alert+`"`) {
			t.Errorf("no test in test/alerts/recorded expects %s", r.Alert)
		}
	}
}

// People's silences and receivers know these names.
func TestAlertsOfTheFormerOperatorAreThere(t *testing.T) {
	var missing []string
	for _, name := range []string{
		"etcdNoLeader", "etcdMemberCommunicationSlow", "etcdHighNumberOfFailedProposals", "etcdHighFsyncDurations", "etcdExcessiveDatabaseGrowth",
		"etcdDatabaseHighFragmentationRatio", "etcdDatabaseQuotaLowSpace", "etcdGRPCReadRequestsSlow", "etcdGRPCWriteRequestsSlow",
		"etcdHighCommitDurations", "etcdHighNumberOfFailedGRPCRequests", "etcdHighNumberOfLeaderChanges", "etcdInsufficientMembers",
		"etcdMembersDown", "etcdSignerCAExpirationWarning", "etcdSignerCAExpirationCritical",
	} {
		if !slices.ContainsFunc(rules(t), func(r rule) bool { return r.Alert == name }) {
			missing = append(missing, name)
		}
	}
	if len(missing) > 0 {
		t.Errorf("missing: %v", missing)
	}
}

var (
	ourMetric    = regexp.MustCompile(`\bopenshift_etcd[_:][\w:]+`)
	memberMetric = regexp.MustCompile(`\b(etcd|grpc_server|process|openshift_etcd_last|openshift_etcd_offsite|openshift_etcd_journal|openshift_etcd_stored)_\w+`)
)

// test/integration/etcd asks members for the metrics of etcd.
func TestMetricsThatMonitoringNamesAreExposed(t *testing.T) {
	host, failing := t.TempDir(), []byte(`{"offsite": {"reason": "OffsiteStoreFull"},
		"journal": {"reason": "JournalLate", "since": "2026-03-01T12:00:00Z", "gap": "2026-03-01T11:00:00Z"}}`)
	if err := os.WriteFile(filepath.Join(host, backup.StatusFile), failing, 0o600); err != nil {
		t.Fatal(err)
	}
	exposed := backup.Metrics(host) + " " + targetconfig.Heartbeat.FQName()
	descriptions := make(chan *componentmetrics.Desc, 100)
	metrics.New(&passtest.Source{}, passtest.Cache()).DescribeWithStability(descriptions)
	close(descriptions)
	for d := range descriptions {
		exposed += " " + d.String()
	}
	for _, m := range certs.Metrics {
		exposed += " " + m.FQName()
	}
	for _, r := range rules(t) {
		exposed += " " + r.Record
	}
	files, err := filepath.Glob(filepath.Join("..", "..", "manifests", "0000_90_*"))
	if err != nil {
		t.Fatal(err)
	}
	named := 0
	for _, file := range files {
		for _, name := range ourMetric.FindAllString(text(t, "manifests", filepath.Base(file)), -1) {
			named++
			if !regexp.MustCompile(`\b` + name + `\b`).MatchString(exposed) {
				t.Errorf("%s names %s, which nobody exposes", filepath.Base(file), name)
			}
		}
	}
	if named == 0 {
		t.Error("monitoring names no metric of ours")
	}
}

// Telemetry of the cluster needs these, whatever alerts do.
var forTelemetry = []string{
	"etcd_mvcc_db_total_size_in_bytes", "etcd_mvcc_db_total_size_in_use_in_bytes", "etcd_disk_wal_fsync_duration_seconds_bucket",
	"etcd_disk_backend_commit_duration_seconds_bucket", "etcd_network_peer_round_trip_time_seconds_bucket",
}

func TestAMinimalCollectionHasWhatAlertsNeed(t *testing.T) {
	needed := slices.Clone(forTelemetry)
	for _, r := range rules(t) {
		// Labels may look like metrics.
		needed = append(needed, memberMetric.FindAllString(regexp.MustCompile(`\{[^}]*\}`).ReplaceAllString(r.Expr, ""), -1)...)
		for _, annotation := range r.Annotations {
			for _, name := range regexp.MustCompile(`\b(etcd_\w+)\{`).FindAllStringSubmatch(annotation, -1) {
				needed = append(needed, name[1])
			}
		}
	}
	slices.Sort(needed)
	for _, monitor := range decoded[serviceMonitor](t, "ServiceMonitor") {
		if monitor.Name != "etcd-minimal" {
			continue
		}
		kept := strings.Split(monitor.Spec.Endpoints[0].MetricRelabelings[0].Regex, "|")
		if diff := cmp.Diff(slices.Compact(needed), kept); diff != "" {
			t.Errorf("-needed +kept:\n%s", diff)
		}
		return
	}
	t.Error("there is no minimal collection")
}

// The console draws nothing else, and says nothing about it.
func TestTheConsoleCanDrawTheDashboard(t *testing.T) {
	type panel struct {
		ID      int
		Type    string
		Title   string
		Span    int
		Targets []struct{ Expr, RefID, LegendFormat string }
		Styles  []struct{ Alias, Pattern string }
	}
	var dashboard struct {
		Title string
		Rows  []struct{ Panels []panel }
	}
	for _, c := range decoded[corev1.ConfigMap](t, "ConfigMap") {
		if c.Labels["console.openshift.io/dashboard"] != "true" {
			continue
		}
		if c.Namespace != "openshift-config-managed" || len(c.Data) != 1 {
			t.Errorf("the console does not look for %s/%s with %d keys", c.Namespace, c.Name, len(c.Data))
		}
		for _, content := range c.Data {
			if err := json.Unmarshal([]byte(content), &dashboard); err != nil {
				t.Fatal(err)
			}
		}
	}
	seen := map[int]bool{}
	for _, row := range dashboard.Rows {
		for _, p := range row.Panels {
			if seen[p.ID] || p.Title == "" || p.Span == 0 || len(p.Targets) == 0 || !slices.Contains([]string{"graph", "singlestat", "table"}, p.Type) {
				t.Errorf("unexpected panel: %+v", p)
			}
			seen[p.ID] = true
			if p.Type == "table" && (len(p.Styles) == 0 || p.Targets[0].RefID == "") {
				t.Errorf("table %q has no columns", p.Title)
			}
		}
	}
	if dashboard.Title == "" || len(seen) == 0 {
		t.Error("there is no dashboard")
	}
}
