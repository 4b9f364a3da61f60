package livegather

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/diagnosis"
	"github.com/openshift/cluster-etcd-operator/pkg/observe/clusterapi"
	"github.com/openshift/cluster-etcd-operator/pkg/observe/mustgather"
)

const (
	// logLines and logBytes bound what is read of one container log, and logTimeout the wait for it.
	logLines   = 20_000
	logBytes   = 32 << 20
	logTimeout = 10 * time.Second
	// cacheTime is how long repeated calls of Gather reuse a large response.
	cacheTime = time.Minute
)

const (
	etcds       = "/apis/operator.openshift.io/v1/etcds"
	config      = "/apis/config.openshift.io/v1/"
	etcdCore    = "/api/v1/namespaces/openshift-etcd/"
	machineAPI  = "/namespaces/openshift-machine-api/"
	master      = "node-role.kubernetes.io/master"
	podsFile    = "namespaces/openshift-etcd/core/pods.json"
	secretsFile = "namespaces/openshift-etcd/core/secrets.json"
	leaseFile   = "namespaces/openshift-etcd-operator/coordination.k8s.io/leases.json"
)

// use says how repeated gathers treat a resource.
type use int

const (
	polled use = iota
	watched
	cached
)

// resources are the lists that are read, each with its place in a must-gather.
var resources = []struct {
	file, uri string
	use       use
}{
	{"cluster-scoped-resources/core/nodes/masters.json", "/api/v1/nodes?labelSelector=" + master, watched},
	{"cluster-scoped-resources/core/nodes/others.json", "/api/v1/nodes?labelSelector=!" + master, cached},
	{"cluster-scoped-resources/config.openshift.io/clusterversions.json", config + "clusterversions", polled},
	{"cluster-scoped-resources/config.openshift.io/infrastructures.json", config + "infrastructures", polled},
	{"cluster-scoped-resources/config.openshift.io/networks.json", config + "networks", polled},
	{"cluster-scoped-resources/config.openshift.io/clusteroperators.json", config + "clusteroperators", watched},
	{"cluster-scoped-resources/operator.openshift.io/etcds.json", etcds, watched},
	{"cluster-scoped-resources/operator.openshift.io/kubeapiservers.json",
		"/apis/operator.openshift.io/v1/kubeapiservers", polled},
	{"namespaces/openshift-machine-api/machine.openshift.io/machines.json",
		"/apis/machine.openshift.io/v1beta1" + machineAPI + "machines", watched},
	{"namespaces/openshift-machine-api/machine.openshift.io/controlplanemachinesets.json",
		"/apis/machine.openshift.io/v1" + machineAPI + "controlplanemachinesets", polled},
	{podsFile, etcdCore + "pods", watched},
	{"namespaces/openshift-etcd/core/configmaps.json", etcdCore + "configmaps", watched},
	{secretsFile, etcdCore + "secrets?fieldSelector=type=kubernetes.io/tls", cached},
	{"namespaces/openshift-etcd/policy/poddisruptionbudgets.json",
		"/apis/policy/v1/namespaces/openshift-etcd/poddisruptionbudgets", watched},
	{"namespaces/openshift-etcd-operator/core/pods.json", "/api/v1/namespaces/openshift-etcd-operator/pods", polled},
	{leaseFile, leasePath, polled},
	{"namespaces/openshift-kube-apiserver/core/configmaps.json",
		"/api/v1/namespaces/openshift-kube-apiserver/configmaps", polled},
	{"namespaces/openshift-apiserver/core/configmaps.json",
		"/api/v1/namespaces/openshift-apiserver/configmaps?fieldSelector=metadata.name=config", polled},
	{"namespaces/openshift-apiserver/core/pods.json", "/api/v1/namespaces/openshift-apiserver/pods", polled},
	{"namespaces/openshift-oauth-apiserver/core/pods.json", "/api/v1/namespaces/openshift-oauth-apiserver/pods", polled},
	{"namespaces/kube-system/core/configmaps.json", "/api/v1/namespaces/kube-system/configmaps", polled},
	{"namespaces/openshift-etcd/core/events.json", etcdCore + "events?fieldSelector=type=Warning", cached},
	{"namespaces/openshift-machine-api/core/events.json", "/api/v1" + machineAPI + "events?fieldSelector=type=Warning", cached},
	{"namespaces/openshift-machine-api/core/events/drains.json", "/api/v1" + machineAPI + "events?fieldSelector=reason=DrainRequeued", polled},
	{"cluster-scoped-resources/certificates.k8s.io/certificatesigningrequests.json",
		"/apis/certificates.k8s.io/v1/certificatesigningrequests", cached},
	{"cluster-scoped-resources/machineconfiguration.openshift.io/machineconfigpools.json",
		"/apis/machineconfiguration.openshift.io/v1/machineconfigpools", cached},
}

// byName are the objects that are requested by name if their list fails. They show what the operator does.
var byName = map[string]string{etcds: "cluster", etcdCore + "configmaps": "etcd-explanation", config + "clusteroperators": "etcd"}

// controllers are the containers whose logs say why a Machine, a drain, a CSR or a member waits.
var controllers = []struct{ namespace, selector, container string }{
	{"openshift-machine-api", "k8s-app=controller", "machine-controller"},
	{"openshift-machine-config-operator", "k8s-app=machine-config-controller", "machine-config-controller"},
	{"openshift-cluster-machine-approver", "app=machine-approver", "machine-approver-controller"},
	{"openshift-etcd-operator", "app=etcd-operator", "etcd-operator"},
}

// origins name each source of evidence by the command that shows it, and give the prefix of its files.
var origins = map[diagnosis.Source]struct{ command, prefix string }{
	diagnosis.SourceMemberList:      {"etcdctl member list", "etcd_info/member_list"},
	diagnosis.SourceHealth:          {"etcdctl endpoint health", "etcd_info/endpoint_health"},
	diagnosis.SourceStatus:          {"etcdctl endpoint status", "etcd_info/endpoint_status"},
	diagnosis.SourceAlarms:          {"etcdctl alarm list", "etcd_info/alarm_list"},
	diagnosis.SourceCertificates:    {"oc get secrets -n openshift-etcd", secretsFile},
	diagnosis.SourceLogs:            {"oc logs -n openshift-etcd -c etcd", "namespaces/openshift-etcd/pods/"},
	diagnosis.SourcePods:            {"oc get pods -n openshift-etcd", podsFile},
	diagnosis.SourceNodes:           {"oc get nodes", "cluster-scoped-resources/core/nodes"},
	diagnosis.SourceEtcd:            {"oc get etcd cluster", "cluster-scoped-resources/operator.openshift.io/etcds"},
	diagnosis.SourceClusterOperator: {"oc get co etcd", "cluster-scoped-resources/config.openshift.io/clusteroperators"},
}

// Gather reads the cluster once. What is forbidden or fails is unknown in the result; the error is about the API server.
func (c *Cluster) Gather(ctx context.Context) (*mustgather.Gathered, error) {
	return c.gather(ctx, true)
}

// GatherFacts is Gather without etcd's logs and the Secrets, on which no decision rests.
func (c *Cluster) GatherFacts(ctx context.Context) (*mustgather.Gathered, error) {
	return c.gather(ctx, false)
}

func (c *Cluster) gather(ctx context.Context, everything bool) (*mustgather.Gathered, error) {
	if err := c.reachable(ctx); err != nil {
		return nil, err
	}
	began, found := c.clock.now(), files{byName: map[string]mustgather.Answer{}}
	var all sync.WaitGroup
	for _, r := range resources {
		if r.file == secretsFile && !everything {
			continue
		}
		all.Go(func() {
			body, err := c.fetch(ctx, r.uri, r.use)
			if r.file == leaseFile && apierrors.IsNotFound(err) {
				body, err = []byte(`{"kind": "List", "items": []}`), nil
			}
			// Without the Machine API its resources do not exist, and a must-gather has no file either.
			if !apierrors.IsNotFound(err) {
				found.add(r.file, body, err)
			}
			if name := byName[r.uri]; name != "" && (apierrors.IsForbidden(err) || apierrors.IsNotFound(err)) {
				if object, err := c.get(ctx, r.uri+"/"+name); err == nil {
					found.add(strings.TrimSuffix(r.file, ".json")+"/"+name+".json", object, nil)
				}
			}
			if r.file == podsFile {
				c.fromPods(ctx, &found, everything, body, err)
			}
		})
	}
	timeout := logTimeout
	if !everything {
		// A controller on a dead host must not delay each reading of a replacement.
		timeout = stragglerTimeout
	}
	forLogs, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	for _, k := range controllers {
		all.Go(func() { c.controllerLog(forLogs, &found, k.namespace, k.selector, k.container) })
	}
	all.Go(func() { c.clusterAPIMachines(ctx, &found) })
	all.Wait()
	gathered, err := mustgather.FromAnswers(found.byName, c.clock.now())
	if err != nil {
		return nil, fmt.Errorf("read the answers of %s: %w", c.config.Host, err)
	}
	gathered.Began = began
	cite(&gathered.Evidence, &found)
	return gathered, nil
}

// clusterAPIMachines adds the Machines of Cluster API, if the cluster has any.
func (c *Cluster) clusterAPIMachines(ctx context.Context, found *files) {
	var body []byte
	machines, err := clusterapi.Discover(ctx, c.Get)
	if err == nil {
		body, err = c.get(ctx, "/apis/"+machines.GroupVersion().String()+"/namespaces/"+clusterapi.Namespace+"/machines")
	}
	if !apierrors.IsNotFound(err) {
		found.add("namespaces/"+clusterapi.Namespace+"/"+clusterapi.Group+"/machines.json", body, err)
	}
}

// fromPods adds what etcdctl prints in the etcd pods, and their logs if those are wanted.
func (c *Cluster) fromPods(ctx context.Context, found *files, logs bool, list []byte, err error) {
	var pods corev1.PodList
	if err == nil {
		err = json.Unmarshal(list, &pods)
	}
	if err != nil {
		for _, command := range []string{"member_list", "endpoint_health", "endpoint_status", "alarm_list"} {
			found.add("etcd_info/"+command+".json", nil, fmt.Errorf("find the etcd pods: %w", err))
		}
		return
	}
	pods.Items = slices.DeleteFunc(pods.Items, func(p corev1.Pod) bool { return p.Labels["app"] != "etcd" })
	var all sync.WaitGroup
	for _, pod := range pods.Items {
		if !logs {
			break
		}
		all.Go(func() { c.log(ctx, found, pod.Name, "etcd", false) })
		for _, s := range pod.Status.ContainerStatuses {
			if s.Name == "etcd" && s.RestartCount > 0 {
				all.Go(func() { c.log(ctx, found, pod.Name, s.Name, true) })
			}
		}
		// Init containers run in order, so the first that is not ready holds up the pod.
		if s := facts.Find(pod.Status.InitContainerStatuses, func(s corev1.ContainerStatus) bool { return !s.Ready }); s != nil {
			all.Go(func() { c.log(ctx, found, pod.Name, s.Name, false) })
		}
	}
	c.etcdInfo(ctx, found, pods.Items)
	all.Wait()
}

func (c *Cluster) log(ctx context.Context, found *files, pod, container string, previous bool) {
	ctx, cancel := context.WithTimeout(ctx, logTimeout)
	defer cancel()
	body, err := c.fetch(ctx, fmt.Sprintf("%spods/%s/log?container=%s&timestamps=true&tailLines=%d&limitBytes=%d&previous=%t",
		etcdCore, pod, container, logLines, logBytes, previous), cached)
	if len(body) >= logBytes {
		// The API server cuts off the newest lines, which are those that matter.
		err = fmt.Errorf("its last %d lines have more than %d MiB", logLines, logBytes>>20)
	}
	name := "current.log"
	if previous {
		name = "previous.log"
	}
	// The kubelet may have removed the previous container already, and an init container may not have started.
	if err == nil || !previous && container == "etcd" {
		found.add("namespaces/openshift-etcd/pods/"+pod+"/"+container+"/"+container+"/logs/"+name, body, err)
	}
}

func (c *Cluster) controllerLog(ctx context.Context, found *files, namespace, selector, container string) {
	pods, file := "namespaces/"+namespace+"/pods", "/"+container+"/"+container+"/logs/current.log"
	var list corev1.PodList
	if err := c.Get(ctx, "/api/v1/"+pods+"?labelSelector="+selector, &list); err != nil && !apierrors.IsNotFound(err) {
		found.add(pods+"/unknown"+file, nil, err)
	}
	for _, pod := range list.Items {
		body, err := c.fetch(ctx, "/api/v1/"+pods+"/"+pod.Name+"/log?timestamps=true&tailLines=2000&container="+container, cached)
		found.add(pods+"/"+pod.Name+file, body, err)
	}
}

type response struct {
	body []byte
	at   time.Time
}

func (c *Cluster) fetch(ctx context.Context, uri string, u use) ([]byte, error) {
	if kept, ok := c.cache.Load(uri); ok && time.Since(kept.(response).at) < cacheTime {
		return kept.(response).body, nil
	}
	body, err := c.get(ctx, uri)
	if err == nil && u == cached {
		c.cache.Store(uri, response{body, time.Now()})
	}
	return body, err
}

// cite replaces the names of files, which exist only in memory, with commands, and "unreadable" with the cause.
func cite(evidence *diagnosis.Evidence, found *files) {
	var causes []string
	for source, from := range origins {
		origin := evidence.Sources[source]
		origin.File = from.command
		err := found.failure(from.prefix)
		origin.Problem = cmp.Or(problem(err), origin.Problem)
		evidence.Sources[source] = origin
		if problem(err) == failed {
			causes = append(causes, "A read failed: "+err.Error())
		}
	}
	slices.Sort(causes)
	evidence.Notes = append(evidence.Notes, slices.Compact(causes)...)
	evidence.Sources[diagnosis.SourceAlerts] = diagnosis.Origin{File: "Prometheus", Problem: "only read from a must-gather"}
	for _, log := range evidence.Logs {
		log.File = origins[diagnosis.SourceLogs].command + " etcd-" + log.Member
	}
}

// failed is the problem that does not name its cause, so a note does.
const failed = "failed"

func problem(err error) string {
	switch {
	case err == nil:
		return ""
	case apierrors.IsForbidden(err):
		return "forbidden"
	case errors.Is(err, context.DeadlineExceeded):
		return "timed out"
	}
	return failed
}
