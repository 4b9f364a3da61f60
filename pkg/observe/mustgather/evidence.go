package mustgather

import (
	"cmp"
	"crypto/x509"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/util/cert"
	"sigs.k8s.io/yaml"

	"github.com/openshift/cluster-etcd-operator/pkg/diagnosis"
	"github.com/openshift/cluster-etcd-operator/pkg/observe"
)

var sources = map[diagnosis.Source]string{
	diagnosis.SourceMemberList: memberList, diagnosis.SourceHealth: endpointHealth, diagnosis.SourceStatus: endpointStatus,
	diagnosis.SourceAlarms: alarmList, diagnosis.SourceCertificates: secrets, diagnosis.SourceAlerts: alerts,
	diagnosis.SourceLogs: logs, diagnosis.SourceClusterOperator: "ClusterOperator", diagnosis.SourceEtcd: "Etcd",
	diagnosis.SourceNodes: "Node", diagnosis.SourcePods: "Pod",
}

// addEvidence adds what only a diagnosis needs, and says of each source whether it was read.
func (g *gathering) addEvidence(result *Gathered) {
	e := &result.Evidence
	e.At, e.Certificates, e.Alerts = result.At, g.certificates(result.ConfigMaps), g.alerts()
	e.FIPS = fipsMode(slices.Concat(decode[corev1.ConfigMap](g, "ConfigMap bootstrap"), result.ConfigMaps))
	for _, c := range result.ConfigMaps {
		if c.Name == observe.MembersConfigMap {
			e.Links, e.LinksFrom, e.LinksStale = observe.LinksReportedIn(c.Data), "ConfigMap "+c.Name, result.OperatorGone
		}
	}
	for _, member := range slices.Sorted(maps.Keys(g.logs)) {
		if log := g.logs[member].Log(); log != nil {
			log.Member, log.File = member, g.logs[member].directory
			e.Logs = append(e.Logs, log)
		}
	}
	if g.masked {
		g.unmask(e, result.Objects.Nodes.Items, result.Objects.OtherNodes.Items)
	}
	// Files can be there and still lack what is looked for.
	found := map[string]bool{
		"ClusterOperator": result.Objects.ClusterOperator.Exists.Holds(), "Etcd": result.Objects.Etcd.Exists.Holds(),
		secrets: len(e.Certificates) > 0, logs: len(e.Logs) > 0,
	}
	e.Sources = map[diagnosis.Source]diagnosis.Origin{}
	for source, part := range sources {
		origin := diagnosis.Origin{File: g.where(part), Problem: g.problems[part]}
		switch is, looked := found[part]; {
		case is && (part == "ClusterOperator" || part == "Etcd"):
			origin.Problem = ""
		case origin.Problem != "":
		case g.files[part] == 0, looked && !is:
			origin.Problem = "missing"
		case part == "Pod" && g.insights:
			origin.Problem = "only those that are not healthy"
		case part == logs:
			origin.Problem = withoutLogs(e, result.Objects.Pods.Items)
		}
		e.Sources[source] = origin
	}
	switch {
	case g.masked:
		e.Notes = append(e.Notes, "This gather was cleaned by must-gather-clean, with one placeholder for all addresses, so "+
			"members cannot be matched with nodes. Clean it again with replacementType: Consistent.")
	case g.cleaned:
		e.Notes = append(e.Notes, "This gather was cleaned by must-gather-clean, which usually leaves out Secrets and "+
			"ConfigMaps. Address x-ipv4-0000000001-x is shown as 240.0.0.1, x-ipv6-0000000001-x as 2001:db8::1, and so on.")
	}
	if g.insights {
		e.Notes = append(e.Notes, "This is an Insights archive. It contains no etcdctl output: ask for a must-gather.")
	}
}

// fipsMode names the copy of the install-config that asks for FIPS mode; it is empty if none does.
func fipsMode(configMaps []corev1.ConfigMap) string {
	for _, c := range configMaps {
		var config struct{ FIPS bool }
		if c.Name == "cluster-config-v1" && yaml.Unmarshal([]byte(c.Data["install-config"]), &config) == nil && config.FIPS {
			return "fips: true in ConfigMap " + c.Namespace + "/" + c.Name
		}
	}
	return ""
}

// unmask keeps addresses that only look equal from being taken for equal. Each row then stands for an unnamed member.
func (g *gathering) unmask(e *diagnosis.Evidence, nodes ...[]corev1.Node) {
	e.Members, g.problems[memberList] = nil, cmp.Or(g.problems[memberList], "its addresses are masked")
	for i := range e.Health {
		e.Health[i].Endpoint = fmt.Sprintf("https://masked-%d:2379", i+1)
	}
	for i := range e.Statuses {
		e.Statuses[i].Endpoint = fmt.Sprintf("https://masked-%d:2379", i+1)
	}
	for _, list := range nodes {
		for i := range list {
			list[i].Status.Addresses = nil
		}
	}
}

// withoutLogs names the members that have a pod or have started, but no log.
func withoutLogs(e *diagnosis.Evidence, pods []corev1.Pod) string {
	var names []string
	for _, m := range e.Members {
		names = append(names, m.Name)
	}
	for _, pod := range pods {
		if pod.Labels["app"] == "etcd" {
			names = append(names, strings.TrimPrefix(pod.Name, "etcd-"))
		}
	}
	names = slices.DeleteFunc(names, func(name string) bool {
		return name == "" || slices.ContainsFunc(e.Logs, func(l *diagnosis.Log) bool { return l.Member == name })
	})
	if slices.Sort(names); len(names) == 0 {
		return ""
	}
	return "missing for " + strings.Join(slices.Compact(names), ", ")
}

// secret leaves its values as text, because a gather replaces all but certificates, not always with base64.
type secret struct {
	metav1.ObjectMeta `json:"metadata"`
	Data              map[string]string `json:"data"`
}

// certificates takes the dates from the certificate in each Secret, or else from its annotations.
func (g *gathering) certificates(configMaps []corev1.ConfigMap) []diagnosis.Certificate {
	var all []diagnosis.Certificate
	for _, s := range decode[secret](g, secrets) {
		c := diagnosis.Certificate{Name: s.Name}
		text, _ := base64.StdEncoding.DecodeString(s.Data[corev1.TLSCertKey])
		if chain, err := cert.ParseCertsPEM(text); err == nil {
			c.NotBefore, c.NotAfter = chain[0].NotBefore, chain[0].NotAfter
		} else {
			c.NotBefore, _ = time.Parse(time.RFC3339, s.Annotations["auth.openshift.io/certificate-not-before"])
			c.NotAfter, _ = time.Parse(time.RFC3339, s.Annotations["auth.openshift.io/certificate-not-after"])
		}
		if !c.NotAfter.IsZero() {
			all = append(all, c)
		}
	}
	// Without a signer's Secret, the CA in its bundle that lasts longest stands for it. Older ones may have expired.
	signers := map[string]string{"etcd-ca-bundle": "etcd-signer", "etcd-metrics-ca-bundle": "etcd-metric-signer"}
	for _, configMap := range configMaps {
		signer := signers[configMap.Name]
		if signer == "" || slices.ContainsFunc(all, func(c diagnosis.Certificate) bool { return c.Name == signer }) {
			continue
		}
		if bundle, err := cert.ParseCertsPEM([]byte(configMap.Data["ca-bundle.crt"])); err == nil {
			ca := slices.MaxFunc(bundle, func(a, b *x509.Certificate) int { return a.NotAfter.Compare(b.NotAfter) })
			all = append(all, diagnosis.Certificate{Name: signer, NotBefore: ca.NotBefore, NotAfter: ca.NotAfter})
		}
	}
	return all
}

// alert is one as Prometheus (State, ActiveAt) or Alertmanager (StartsAt) lists it. Alertmanager has only those that fire.
type alert struct {
	Labels, Annotations map[string]string
	State               string
	ActiveAt, StartsAt  time.Time
}

func (g *gathering) alerts() []diagnosis.Alert {
	var firing []diagnosis.Alert
	for _, file := range g.items[alerts] {
		all, err := alertsIn(file.text)
		if err != nil {
			g.fail(alerts, file.file, err)
		}
		for _, a := range all {
			name, labels, texts := a.Labels["alertname"], a.Labels, a.Annotations
			found := diagnosis.Alert{
				Name: name, Severity: labels["severity"], Subject: cmp.Or(labels["pod"], labels["node"], labels["instance"]),
				Summary: cmp.Or(texts["summary"], texts["description"], texts["message"]), Since: diagnosis.Later(a.ActiveAt, a.StartsAt).UTC(),
			}
			ofEtcd := strings.Contains(strings.ToLower(name), "etcd") || strings.HasPrefix(labels["namespace"], "openshift-etcd")
			if ofEtcd && cmp.Or(a.State, "firing") == "firing" && !slices.Contains(firing, found) {
				firing = append(firing, found)
			}
		}
	}
	return firing
}

// alertsIn reads Alertmanager's list, or the answer of Prometheus to /api/v1/rules or /api/v1/alerts.
func alertsIn(text []byte) ([]alert, error) {
	var all []alert
	if json.Unmarshal(text, &all) == nil {
		return all, nil
	}
	var answer struct {
		Data *struct {
			Alerts []alert
			Groups []struct{ Rules []struct{ Alerts []alert } }
		}
	}
	if err := json.Unmarshal(text, &answer); err != nil {
		return nil, err
	}
	if answer.Data == nil {
		return nil, errors.New("it is not an answer of Prometheus with rules or alerts")
	}
	all = answer.Data.Alerts
	for _, group := range answer.Data.Groups {
		for _, rule := range group.Rules {
			all = append(all, rule.Alerts...)
		}
	}
	return all, nil
}
