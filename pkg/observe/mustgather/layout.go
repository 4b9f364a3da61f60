package mustgather

import (
	"path"
	"regexp"
	"slices"
	"strings"
)

// place is where a part lies below the base of a gather: one file, or a directory with a file for each object.
type place struct{ part, place string }

// file is how a message names a place.
func (p place) file() string {
	switch {
	case p.part == logs, p.part == metrics:
		return p.place
	case p.part == alerts || strings.HasPrefix(p.place, "etcd_info/"):
		return p.place + ".json"
	}
	return p.place + ".yaml"
}

func (p place) isAtOrBelow(name string) bool {
	steps := strings.Split(p.place, "/")
	match, _ := path.Match(path.Join(steps[:min(strings.Count(name, "/")+1, len(steps))]...), name)
	return match
}

// places are the layout of a must-gather and of `oc adm inspect`.
var places = []place{
	{"Node", "cluster-scoped-resources/core/nodes"},
	{"ClusterVersion", "cluster-scoped-resources/config.openshift.io/clusterversions"},
	{"Infrastructure", "cluster-scoped-resources/config.openshift.io/infrastructures"},
	{"Network", "cluster-scoped-resources/config.openshift.io/networks"},
	{"ClusterOperator", "cluster-scoped-resources/config.openshift.io/clusteroperators"},
	{"Etcd", "cluster-scoped-resources/operator.openshift.io/etcds"},
	{"KubeAPIServer", "cluster-scoped-resources/operator.openshift.io/kubeapiservers"},
	{"Machine", "namespaces/openshift-machine-api/machine.openshift.io/machines"},
	{clusterAPIMachines, "namespaces/openshift-cluster-api/cluster.x-k8s.io/machines"},
	{"ControlPlaneMachineSet", "namespaces/openshift-machine-api/machine.openshift.io/controlplanemachinesets"},
	{"Pod", "namespaces/openshift-etcd/core/pods"},
	{"Pod", "namespaces/openshift-etcd/pods/*"},
	{operatorPods, "namespaces/openshift-etcd-operator/core/pods"},
	{operatorLeases, "namespaces/openshift-etcd-operator/coordination.k8s.io/leases"},
	{"ConfigMap etcd-endpoints", "namespaces/openshift-etcd/core/configmaps"},
	{"ConfigMap bootstrap", "namespaces/kube-system/core/configmaps"},
	{"ConfigMap config", "namespaces/openshift-kube-apiserver/core/configmaps"},
	{apiServerPods, "namespaces/openshift-apiserver/core/pods"},
	{apiServerPods, "namespaces/openshift-oauth-apiserver/core/pods"},
	{apiServerConfig, "namespaces/openshift-apiserver/core/configmaps"},
	{"PodDisruptionBudget", "namespaces/openshift-etcd/policy/poddisruptionbudgets"},
	{otherBudgets, "namespaces/*/policy/poddisruptionbudgets"},
	{memberList, "etcd_info/member_list"},
	{endpointHealth, "etcd_info/endpoint_health"},
	{endpointStatus, "etcd_info/endpoint_status"},
	{alarmList, "etcd_info/alarm_list"},
	{objectCounts, "etcd_info/object_count"},
	{metrics, "etcd_info/metrics.openmetrics"},
	{csrs, "cluster-scoped-resources/certificates.k8s.io/certificatesigningrequests"},
	{pools, "cluster-scoped-resources/machineconfiguration.openshift.io/machineconfigpools"},
	{events, "namespaces/openshift-etcd/core/events"},
	{events, "namespaces/openshift-machine-api/core/events"},
	{controllerLogs, "namespaces/openshift-machine-api/pods/*/machine-controller/*/logs"},
	{controllerLogs, "namespaces/openshift-machine-config-operator/pods/*/machine-config-controller/*/logs"},
	{controllerLogs, "namespaces/openshift-cluster-machine-approver/pods/*/machine-approver-controller/*/logs"},
	{controllerLogs, "namespaces/openshift-etcd-operator/pods/*/etcd-operator/*/logs"},
	{secrets, "namespaces/openshift-etcd/core/secrets"},
	{alerts, "monitoring/prometheus/rules"},
	{alerts, "monitoring/prometheus/alerts"},
	{alerts, "monitoring/alerts"},
	{logs, "namespaces/openshift-etcd/pods/etcd-*/etcd/etcd/logs"},
	{logs, "namespaces/openshift-etcd/pods/etcd-*/etcd/etcd/logs/rotated"},
}

// otherLogs is evidence that is only listed, under the name of its part.
var otherLogs = place{"the logs of other containers in openshift-etcd", "namespaces/openshift-etcd/pods/*/*/*/logs/*.log"}

// unreadName returns the name under which a file is listed as unread; empty for none.
func unreadName(file string) string {
	if match, _ := path.Match(otherLogs.place, file); match {
		return otherLogs.part
	}
	return ""
}

// insightsPlaces are the layout of an Insights archive. It has only the pods that are not healthy, and their logs.
var insightsPlaces = []place{
	{"Node", "config/node"},
	{"ClusterVersion", "config/version"},
	{"Infrastructure", "config/infrastructure"},
	{"Network", "config/network"},
	{"ClusterOperator", "config/clusteroperator/etcd"},
	{"Etcd", "config/clusteroperator/operator.openshift.io/etcd"},
	{"Machine", "config/machines/openshift-machine-api"},
	{"ControlPlaneMachineSet", "config/controlplanemachinesets/openshift-machine-api"},
	{"Pod", "config/pod/openshift-etcd"},
	{pools, "config/machineconfigpools"},
	{alerts, "config/alerts"},
	{logs, "config/pod/openshift-etcd/logs/etcd-*"},
}

// prowFiles are the lists of all namespaces that Prow's gather-extra step writes, by the names of their files.
var prowFiles = map[string]string{
	"nodes": "Node", "pods": "Pod", "machines": "Machine", "clusteroperators": "ClusterOperator", "clusterversion": "ClusterVersion",
	"infrastructures": "Infrastructure", "kubeapiserver": "KubeAPIServer", "csr": csrs, "machineconfigpools": pools,
}

var prowLog = regexp.MustCompile(`^openshift-etcd_etcd-([^_]+)_etcd(_previous)?\.log`)

// layout is a kind of input. Of several, the first is read.
type layout int

const (
	mustGather layout = iota
	prow
	insights
	// hosts is sosreports and bare logs. Those of all hosts are read together.
	hosts
)

// The parts that are not called like a kind of objects.
const (
	otherBudgets   = "budgets of others"
	operatorPods   = "pods of the operator"
	operatorLeases = "Leases of the operator"
	memberList     = "member_list.json"
	endpointHealth = "endpoint_health.json"
	endpointStatus = "endpoint_status.json"
	alarmList      = "alarm_list.json"
	secrets        = "Secrets"
	alerts         = "alerts"
	logs           = "logs"
	objectCounts   = "object counts"
	metrics        = "metrics"
	csrs           = "CertificateSigningRequests"
	pools          = "MachineConfigPools"
	events         = "events"
	controllerLogs = "logs of controllers and init containers"
	// notRead is any other file of etcd_info, one of otherLogs, or a log too many.
	notRead = "not read"

	clusterAPIMachines = "Cluster API Machine"
	apiServerPods      = "pods of API servers"
	apiServerConfig    = "configuration of openshift-apiserver"
)

// decisive reports whether the operator's decisions rest on a part. A cluster need not have the API servers that
// Deployments run, and only the removal of a healthy voter asks for them.
func decisive(part string) bool {
	return !slices.Contains([]string{otherBudgets, operatorPods, operatorLeases, secrets, alerts, logs, objectCounts, metrics, csrs,
		apiServerPods, apiServerConfig, pools, events, controllerLogs}, part)
}

func ofEtcdctl(part string) bool {
	return slices.Contains([]string{memberList, endpointHealth, endpointStatus, alarmList}, part)
}

// hasObjects reports whether the files of a part hold Kubernetes objects.
func hasObjects(part string) bool {
	return !ofEtcdctl(part) && !slices.Contains([]string{alerts, logs, objectCounts, metrics, controllerLogs, notRead}, part)
}

// location says what a file is. Its part is empty if the file is not needed.
type location struct {
	// base is the directory that the gather lies in, name the path below it.
	base, name, part string
	layout           layout
	// member is whose log it is.
	member string
}

func locate(name string) location {
	if at := onHost(name); at.part != "" {
		return at
	}
	if base, below, ok := splitBase(name); ok {
		at := location{base: base, name: below, part: partOf(places, below), member: memberIn(below)}
		if at.part == "" && containerLog.MatchString(below) && !ofSidecar.MatchString(below) {
			at.part = controllerLogs
		} else if at.part == "" && (strings.HasPrefix(below, "etcd_info/") || unreadName(below) != "") {
			at.part = notRead
		}
		return at
	}
	directory, file := path.Dir(name), path.Base(name)
	if match := prowLog.FindStringSubmatch(file); match != nil && path.Base(directory) == "pods" {
		return location{base: path.Dir(directory), name: "pods/" + file, part: logs, layout: prow, member: match[1]}
	}
	if list, is := strings.CutSuffix(strings.TrimSuffix(file, ".gz"), ".json"); is && prowFiles[list] != "" {
		return location{base: directory, name: file, part: prowFiles[list], layout: prow}
	}
	// These names are too common to mark a gather by themselves.
	for top, all := range map[string][]place{"monitoring": places, "config": insightsPlaces} {
		if i := strings.LastIndex("/"+name, "/"+top+"/"); i >= 0 {
			if part := partOf(all, name[i:]); part != "" {
				at := location{base: path.Clean(name[:i]), name: name[i:], part: part, member: memberIn(name[i:])}
				if top == "config" {
					at.layout = insights
				}
				return at
			}
		}
	}
	return location{}
}

// memberIn returns the member in the path of a pod's file.
func memberIn(name string) string {
	_, member, _ := strings.Cut(name, "/etcd-")
	member, _, _ = strings.Cut(member, "/")
	return member
}

// partOf returns which part a path below a base belongs to; empty for none.
func partOf(layout []place, name string) string {
	extension, file := path.Ext(name), path.Base(name)
	isObject := extension == ".yaml" || extension == ".json"
	// An Insights archive has the logs of all containers in one directory, as CONTAINER_current.log.
	isLog := strings.Contains(file, ".log") && (!strings.HasPrefix(name, "config/") || strings.HasPrefix(file, "etcd_"))
	for _, p := range layout {
		if p.part == metrics && p.place == strings.TrimSuffix(name, ".gz") {
			return metrics
		}
		if ofLogs := p.part == logs || p.part == controllerLogs; ofLogs && !isLog || !ofLogs && !isObject {
			continue
		}
		for _, at := range []string{strings.TrimSuffix(name, extension), path.Dir(name)} {
			if match, _ := path.Match(p.place, at); match {
				return p.part
			}
		}
	}
	return ""
}

// partsIn returns the parts that may lie in a directory below a base.
func partsIn(directory string) []string {
	var parts []string
	for _, p := range places {
		if p.isAtOrBelow(directory) {
			parts = append(parts, p.part)
		}
	}
	return parts
}

// splitBase cuts a path in two where a gather begins. ok is false for what belongs to none.
func splitBase(name string) (base, below string, ok bool) {
	steps := strings.Split(name, "/")
	i := slices.IndexFunc(steps, func(s string) bool {
		return s == "cluster-scoped-resources" || s == "namespaces" || s == "etcd_info"
	})
	// The directory of etcd's namespace may have been copied out of its gather.
	if j := slices.Index(steps, "openshift-etcd"); i < 0 && j >= 0 && j+1 < len(steps) && slices.Contains([]string{"core", "pods", "policy"}, steps[j+1]) {
		i, steps = j, slices.Insert(steps, j, "namespaces")
	}
	// An Insights archive has a few objects in conditional/namespaces.
	if i < 0 || i > 0 && steps[i-1] == "conditional" {
		return "", "", false
	}
	return path.Join(append([]string{"."}, steps[:i]...)...), path.Join(steps[i:]...), true
}

// under reports whether a path lies below a directory.
func under(name, directory string) bool {
	return directory == "." || strings.HasPrefix(name, directory+"/")
}
