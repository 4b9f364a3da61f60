package diagnosis

import (
	"cmp"
	"regexp"
	"strings"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
)

const readKubeletLog = "read the kubelet's log: `{host} journalctl -u kubelet -n 200`"

const differentData = "troubleshooting.md#members-hold-different-data"

var plainURL = regexp.MustCompile(`^(https?://)?[\w.:\[\]-]+$`)

// urlArgument returns a URL for a command that a user may paste, or a placeholder if a shell would obey any of it.
func urlArgument(url string) string {
	switch {
	case !plainURL.MatchString(url):
		return "URL"
	case strings.Contains(url, "["):
		return "'" + url + "'"
	}
	return url
}

// against returns a command line that runs etcdctl against one member: the given one, or else any that answers, or
// else the one beside etcdctl. The stock pods set ETCDCTL_ENDPOINTS to all members, and etcdctl refuses --endpoints
// beside it.
func (c *cluster) against(m *member, command string) string {
	if m == nil {
		all := c.voters(answers)
		for _, pod := range c.etcdPods() {
			all = append(all, &member{node: pod.Spec.NodeName})
		}
		for _, l := range c.Logs {
			all = append(all, &member{node: l.Member})
		}
		m = append(all, &member{})[0]
	}
	url := cmp.Or(facts.First(m.ClientURLs, func(string) bool { return true }), "https://localhost:2379")
	command = "env ETCDCTL_ENDPOINTS=" + urlArgument(url) + " " + command
	switch {
	case c.OtherDistribution:
		return "`" + command + "`"
	case c.HostFiles:
		return "`sudo crictl exec $(sudo crictl ps -q --name '^etcdctl$') " + command + "`"
	}
	return "`oc rsh -n openshift-etcd -c etcdctl etcd-" + argument(m.node) + " " + command + "`"
}

// fill completes a remedy. {host} runs a command on a node, {members} lists the members, and the rest are pages of the manual.
func (c *cluster) fill(remedy, node string) string {
	return strings.NewReplacer(
		"{host}", c.onHost(node), "{members}", c.against(nil, "etcdctl member list -w table"),
		"{repair}", c.manual("troubleshooting.md#a-member-is-down", replaceMember),
		"{different data}", c.manual(differentData, replaceMember),
		"{certificates}", c.manual("certificates.md", "etcd certificates"),
	).Replace(remedy)
}

// onHost is what goes before a command to run it on a node. `oc debug` creates a pod, which takes a kubelet that works
// and an etcd that accepts writes.
func (c *cluster) onHost(node string) string {
	switch {
	case c.HostFiles:
		return "sudo"
	case c.notReady(node) != nil || c.nodeGone(node) || c.lostQuorum() || len(c.quorumLostInLogs()) > 0 || len(alarms(c)) > 0:
		return "ssh core@" + argument(node) + " sudo"
	}
	return "oc debug node/" + argument(node) + " -- chroot /host"
}

// logsOf advises reading the log of a container, unless that was done.
func (c *cluster) logsOf(node, container string) string {
	switch {
	case container == "etcd" && c.logOf(node) != nil, c.notReady(node) != nil, c.nodeGone(node):
		return c.fill(readKubeletLog, node)
	case c.HostFiles:
		return "collect etcd's log from that host too"
	}
	return "read `oc logs -n openshift-etcd etcd-" + argument(node) + " -c " + argument(container) + "`"
}

// manual names the procedure to follow, in the manual of the operator that runs the cluster.
func (c *cluster) manual(ours, stock string) string {
	switch {
	case c.OtherDistribution:
		return `the documentation of your distribution (OpenShift's calls it "` + stock + `")`
	case c.Stock:
		return `"` + stock + `" in the OpenShift documentation`
	}
	return "docs/" + ours
}
