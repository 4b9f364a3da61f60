package mustgather

import (
	"cmp"
	"crypto/x509"
	"encoding/base64"
	"encoding/json"
	"encoding/pem"
	"errors"
	"fmt"
	"maps"
	"path"
	"slices"
	"strconv"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/util/cert"
	"sigs.k8s.io/yaml"

	"github.com/openshift/cluster-etcd-operator/internal/keyspace"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/diagnosis"
	"github.com/openshift/cluster-etcd-operator/pkg/observe"
	"github.com/openshift/cluster-etcd-operator/pkg/observe/etcdlog"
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
	e.At, e.Certificates, e.Alerts = result.At, g.certificates(result.ConfigMaps), g.alerts(result.Objects.Nodes.Items)
	e.ObjectCounts, e.PendingCSRs, e.Latencies = g.objectCounts(), g.pendingCSRs(&result.Objects), g.latencies
	e.FIPS = fipsMode(slices.Concat(decode[corev1.ConfigMap](g, "ConfigMap bootstrap"), result.ConfigMaps))
	for _, c := range result.ConfigMaps {
		if c.Name == observe.MembersConfigMap {
			e.Links, e.LinksFrom = observe.LinksReportedIn(c.Data), "ConfigMap "+c.Name
			result.Objects.Members = observe.Found(&c)
		}
	}
	e.Remarks = g.allRemarks()
	g.addLogs(e)
	e.Terminations = terminations(result.Objects.Pods.Items, g.where("Pod"))
	e.Unread = append(e.Unread, g.notRead()...)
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
		case part == "Pod" && g.layout == insights:
			origin.Problem = "only those that are not healthy"
		case hasObjects(part) && g.onlySome(part):
			origin.Problem = "only those that were given"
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
	switch g.layout {
	case insights:
		e.Notes = append(e.Notes, "This is an Insights archive. It contains no etcdctl output: ask for a must-gather.")
	case prow:
		e.Notes = append(e.Notes, "This is Prow's gather-extra. It contains no etcdctl output: the job's must-gather has that.")
	case hosts:
		if slices.ContainsFunc(g.candidate.files, func(f file) bool { return hasObjects(f.part) }) {
			break
		}
		e.HostFiles, e.OtherDistribution = true, !slices.ContainsFunc(g.candidate.files, func(f file) bool {
			return strings.Contains(f.name, "openshift-etcd") || strings.Contains(f.name, "sos_commands/crio/")
		})
		e.Notes = append(e.Notes, "These are files of hosts. They say nothing of Nodes, pods, the operator and the dates of "+
			"certificates, and of other hosts only what these saw. Put the files of all control-plane hosts into one directory.")
	}
}

func (g *gathering) addLogs(e *diagnosis.Evidence) {
	for _, key := range slices.Sorted(maps.Keys(g.logs)) {
		read := g.logs[key]
		log := read.Log()
		if log == nil || read.loose && g.hasPodLog(hostRoot(read.directory)) {
			continue
		}
		name := key
		if read.loose {
			// Neither the name of a file nor that of a host need be the member's.
			listed := facts.First(e.Members, func(m diagnosis.Member) bool { return m.ID == log.ID })
			taken := func(l *diagnosis.Log) bool { return l.Member == name }
			if name = cmp.Or(listed.Name, log.Member, path.Base(key)); slices.ContainsFunc(e.Logs, taken) {
				name = key
			}
		}
		log.Member, log.File, log.Host = name, read.directory, g.hosts[belowHost.ReplaceAllString(read.directory, "")]
		e.Logs = append(e.Logs, log)
		if n := read.Unparsed(); n >= 10 {
			e.Unread = append(e.Unread, fmt.Sprintf("%d lines in the log of %s (not in a format of etcd)", n, name))
		}
	}
}

// terminations reads the termination message of each etcd container, which is the end of its log if etcd has crashed.
func terminations(pods []corev1.Pod, file string) (all []*diagnosis.Log) {
	for i := range pods {
		s := facts.First(pods[i].Status.ContainerStatuses, func(s corev1.ContainerStatus) bool { return s.Name == "etcd" })
		ended := cmp.Or(s.State.Terminated, s.LastTerminationState.Terminated)
		if pods[i].Labels["app"] != "etcd" || ended == nil || facts.ReadTerminationMessage(ended.Message).Message != "" {
			continue
		}
		// A line without a time has that of the one before. Reading a string cannot fail.
		var m etcdlog.Member
		_ = m.Read("", strings.NewReader(ended.FinishedAt.UTC().Format(time.RFC3339)+" \n"+ended.Message))
		if log := m.Log(); log != nil {
			log.Member, log.File = pods[i].Spec.NodeName, file
			all = append(all, log)
		}
	}
	return all
}

// notRead names the files that have evidence about etcd, and were found but not read.
func (g *gathering) notRead() []string {
	var all, others []string
	for _, f := range g.candidate.files {
		if f.part == notRead {
			others = append(others, cmp.Or(unreadName(f.name), f.name))
		}
	}
	if slices.Sort(others); len(others) > 0 {
		all = append(all, keyspace.Some(slices.Compact(others), 8)+" (found, but not read)")
	}
	if slices.Sort(g.passedOver); len(g.passedOver) > 0 {
		all = append(all, keyspace.Some(slices.Compact(g.passedOver), 8)+" (only the first answer to each command of etcdctl is read)")
	}
	for _, part := range []string{objectCounts, metrics, csrs, pools, events, controllerLogs} {
		if g.files[part] > 0 && g.problems[part] != "" {
			all = append(all, part+" ("+g.problems[part]+")")
		}
	}
	return all
}

// objectCounts reads a map of counts, or the newer list that also has sizes. Both may have numbers as strings.
func (g *gathering) objectCounts() (all []diagnosis.ObjectCount) {
	number := func(text json.RawMessage) int64 {
		n, _ := strconv.ParseInt(strings.Trim(string(text), `"`), 10, 64)
		return n
	}
	g.info(objectCounts, func(text []byte) error {
		var counts map[string]json.RawMessage
		if err := json.Unmarshal(text, &counts); err != nil {
			return err
		}
		var rows []map[string]json.RawMessage
		if json.Unmarshal(counts["etcd_resources"], &rows) != nil {
			for name, n := range counts {
				all = append(all, diagnosis.ObjectCount{Name: name, Count: number(n)})
			}
		}
		for _, row := range rows {
			all = append(all, diagnosis.ObjectCount{
				Name: strings.Trim(string(row["object_name"]), `"`), Count: number(row["object_count"]), Bytes: number(row["object_size"]),
			})
		}
		if all = slices.DeleteFunc(all, func(o diagnosis.ObjectCount) bool { return o.Count <= 0 }); len(all) == 0 {
			return errors.New("it is without any count")
		}
		return nil
	})
	for i := range all {
		all[i].File = g.where(objectCounts)
	}
	slices.SortFunc(all, func(a, b diagnosis.ObjectCount) int {
		return cmp.Or(cmp.Compare(b.Bytes, a.Bytes), cmp.Compare(b.Count, a.Count), cmp.Compare(a.Name, b.Name))
	})
	return all
}

type csr struct {
	metav1.ObjectMeta `json:"metadata"`
	Spec              struct{ SignerName, Request string }
	Status            struct{ Conditions []struct{} }
}

func (g *gathering) pendingCSRs(o *observe.Objects) (pending []diagnosis.CSR) {
	where := g.where(csrs)
	for _, r := range decode[csr](g, csrs) {
		serving := r.Spec.SignerName == "kubernetes.io/kubelet-serving"
		if !serving && r.Spec.SignerName != "kubernetes.io/kube-apiserver-client-kubelet" || len(r.Status.Conditions) > 0 {
			continue
		}
		found := diagnosis.CSR{File: where, Name: r.Name}
		text, _ := base64.StdEncoding.DecodeString(r.Spec.Request)
		if block, _ := pem.Decode(text); block != nil {
			if request, err := x509.ParseCertificateRequest(block.Bytes); err == nil {
				found.Node = strings.TrimPrefix(request.Subject.CommonName, "system:node:")
			}
		}
		owns := func(n corev1.Node) bool { return n.Name == found.Node }
		if !serving || found.Node != "" && !slices.ContainsFunc(o.Nodes.Items, owns) && !slices.ContainsFunc(o.OtherNodes.Items, owns) {
			pending = append(pending, found)
		}
	}
	return pending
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

// platform are the namespaces, besides etcd's own, of the alerts about etcd and about hosts.
var platform = []string{
	"openshift-monitoring", "kube-system", "default", "openshift-kube-apiserver", "openshift-machine-config-operator", "openshift-machine-api",
}

// alert is one as Prometheus (State, ActiveAt) or Alertmanager (StartsAt) lists it. Alertmanager has only those that fire.
type alert struct {
	Labels, Annotations map[string]string
	State               string
	ActiveAt, StartsAt  time.Time
}

// host returns the control-plane Node that an alert of the platform is about. Of the host's ports, only those of the
// kubelet and the node exporter stand for it.
func (a alert) host(nodes []corev1.Node) string {
	instance := strings.Trim(strings.TrimSuffix(strings.TrimSuffix(a.Labels["instance"], ":9100"), ":10250"), "[]")
	return facts.First(nodes, func(n corev1.Node) bool {
		return n.Name == cmp.Or(a.Labels["node"], instance) || a.Labels["node"] == "" &&
			slices.ContainsFunc(n.Status.Addresses, func(address corev1.NodeAddress) bool { return address.Address == instance })
	}).Name
}

// alerts keeps those about this cluster's etcd and its hosts. The etcd of a hosted cluster has a namespace of its own.
func (g *gathering) alerts(nodes []corev1.Node) []diagnosis.Alert {
	var firing []diagnosis.Alert
	seen := map[diagnosis.Alert]bool{}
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
				Runbook: texts["runbook_url"],
			}
			namespace := cmp.Or(labels["namespace"], "openshift-monitoring")
			ofPlatform := slices.Contains(platform, namespace)
			ofEtcd := strings.HasPrefix(namespace, "openshift-etcd") || ofPlatform && strings.Contains(strings.ToLower(name), "etcd")
			if host := a.host(nodes); !ofEtcd && ofPlatform && (host != "" || strings.Contains(name, "ControlPlane")) {
				found.OfHost, found.Subject = true, host
			}
			if (ofEtcd || found.OfHost) && cmp.Or(a.State, "firing") == "firing" && !seen[found] {
				firing, seen[found] = append(firing, found), true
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
