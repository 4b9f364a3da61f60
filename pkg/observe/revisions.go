package observe

import (
	"encoding/json"
	"fmt"
	"math"
	"net/netip"
	"net/url"
	"slices"
	"strconv"
	"time"

	operatorv1 "github.com/openshift/api/operator/v1"
	corev1 "k8s.io/api/core/v1"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
)

const apiServerConfigKey = "config.yaml"

// convertRevisions reads the node statuses of etcd and of the API servers.
func (c *conversion) convertRevisions() {
	if c.Objects.Etcd.Exists.Holds() {
		status := c.Objects.Etcd.Value.Status
		c.s.LatestRevision = int(status.LatestAvailableRevision)
		for _, n := range status.NodeStatuses {
			c.s.NodeStatuses = append(c.s.NodeStatuses, facts.NodeStatus{
				Node: facts.NodeName(n.NodeName), Current: int(n.CurrentRevision), Target: int(n.TargetRevision),
				Installing: c.installing(n.NodeName), Unfit: c.At.Before(InstallPausedUntil(&n, status.LatestAvailableRevision, c.At)),
			})
			c.convertRestart(&c.s.NodeStatuses[len(c.s.NodeStatuses)-1])
		}
	}
	c.s.APIServers = c.Objects.KubeAPIServer.Exists
	if !c.s.APIServers.Holds() {
		return
	}
	statuses := c.Objects.KubeAPIServer.Value.Status.NodeStatuses
	if len(statuses) == 0 {
		// The resource is written before its status: which endpoints API servers use is not known yet (rule R6.2).
		c.s.APIServers = facts.Unknown
	}
	for _, n := range statuses {
		server := c.apiServerAt(n.NodeName, n.CurrentRevision)
		if n.TargetRevision != 0 {
			server.Target = new(c.apiServerAt(n.NodeName, n.TargetRevision))
		}
		c.s.APIServerNodes = append(c.s.APIServerNodes, server)
	}
}

func (c *conversion) apiServerAt(node string, revision int32) facts.APIServerNode {
	server := facts.APIServerNode{Node: facts.NodeName(node), Installed: revision != 0}
	known, urls := c.etcdServers(int(revision))
	server.EtcdServersKnown = known
	server.EtcdServers, server.Localhost = addressesOfServers(urls)
	return server
}

// A failed install is tried again after a pause that grows.
const firstPause, pauseFactor, longestPause = 10 * time.Second, 1.5, 10 * time.Minute

// InstallPausedUntil returns when a revision may be installed again on a node where that failed; the zero time if it did not. A
// failure in the future means that a clock was wrong.
func InstallPausedUntil(s *operatorv1.NodeStatus, revision int32, now time.Time) time.Time {
	if s.LastFailedRevision != revision || s.LastFailedCount == 0 || s.LastFailedTime == nil || s.LastFailedTime.After(now) {
		return time.Time{}
	}
	pause := time.Duration(float64(firstPause) * math.Pow(pauseFactor, float64(min(s.LastFailedCount, 20))))
	return s.LastFailedTime.Add(min(pause, longestPause))
}

// installing reports whether an installer pod may still change what runs on a node.
func (c *conversion) installing(node string) facts.Fact {
	pods, etcd := c.Objects.Pods, c.etcdPod(node)
	if slices.ContainsFunc(pods.Items, func(p corev1.Pod) bool {
		return p.Labels[appLabel] == appInstaller && p.Spec.NodeName == node && mayInstall(&p, &etcd)
	}) {
		return facts.True
	}
	if !pods.Complete.Holds() {
		return facts.Unknown
	}
	return facts.False
}

// mayInstall: an installer pod that is being deleted may still do its work. When it has replaced the manifest, the former etcd
// pod serves until the kubelet has ended it.
func mayInstall(installer *corev1.Pod, etcd *facts.EtcdPod) bool {
	switch installer.Status.Phase {
	case corev1.PodFailed:
		return false
	case corev1.PodSucceeded:
		var revision int
		_, err := fmt.Sscanf(installer.Name, "installer-%d-", &revision)
		return err == nil && etcd.Revision > 0 && etcd.Revision < revision
	default:
		return true
	}
}

// UnknownEtcdServers describes, by node, each API server whose etcd endpoints are unknown: which revision it runs, and which
// ConfigMap should list them (rule R6.2). The text is for people; no decision rests on it.
func UnknownEtcdServers(o Objects) map[facts.NodeName]string {
	unknown := map[facts.NodeName]string{}
	if !o.KubeAPIServer.Exists.Holds() {
		return unknown
	}
	c := conversion{Pass: Pass{Objects: o}}
	for _, n := range o.KubeAPIServer.Value.Status.NodeStatuses {
		revision := int(n.CurrentRevision)
		if known, _ := c.etcdServers(revision); known.Holds() {
			continue
		}
		name, found := o.apiServerConfig(revision)
		clause := fmt.Sprintf("it runs revision %d, and ConfigMap %s in openshift-kube-apiserver ", revision, name)
		switch {
		case revision == 0:
			clause = "it runs no revision yet"
		case found != nil:
			clause += "is not understood"
		case o.APIServerConfigs.Complete.Holds():
			clause += "does not exist"
		default:
			clause += "was not read"
		}
		unknown[facts.NodeName(n.NodeName)] = clause
	}
	return unknown
}

// apiServerConfig returns the name of the ConfigMap of a revision, and the ConfigMap; nil when it was not found.
func (o *Objects) apiServerConfig(revision int) (string, *corev1.ConfigMap) {
	name := "config-" + strconv.Itoa(revision)
	return name, facts.Find(o.APIServerConfigs.Items, func(m corev1.ConfigMap) bool { return revision != 0 && m.Name == name })
}

// etcdServers returns what the API servers of a revision connect to. That is unknown if the ConfigMap is missing or unreadable
// (rule R6.2).
func (c *conversion) etcdServers(revision int) (facts.Fact, []string) {
	name, found := c.Objects.apiServerConfig(revision)
	if found == nil {
		return facts.Unknown, nil
	}
	text := found.Data[apiServerConfigKey]
	var config struct {
		APIServerArguments struct {
			EtcdServers []string `json:"etcd-servers"`
		} `json:"apiServerArguments"`
	}
	if err := json.Unmarshal([]byte(text), &config); err != nil {
		c.report(&facts.InputError{
			Object: "ConfigMap " + name + " in openshift-kube-apiserver", Field: "data[" + apiServerConfigKey + "]",
			Problem: "is not JSON with apiServerArguments.etcd-servers",
			Remedy:  "check the log of the kube-apiserver operator",
		})
		return facts.Unknown, nil
	}
	return facts.True, config.APIServerArguments.EtcdServers
}

// addressesOfServers reads client URLs, and reports whether localhost is among them. Names are nobody's address.
func addressesOfServers(urls []string) (addresses []netip.Addr, localhost bool) {
	for _, raw := range urls {
		u, err := url.Parse(raw)
		if err != nil {
			continue
		}
		switch addr, err := netip.ParseAddr(u.Hostname()); {
		case u.Hostname() == "localhost" || addr.IsLoopback():
			localhost = true
		case err == nil:
			addresses = append(addresses, addr.WithZone("").Unmap())
		}
	}
	return addresses, localhost
}
