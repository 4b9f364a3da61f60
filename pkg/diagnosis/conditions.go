package diagnosis

import (
	"cmp"
	"fmt"
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	operatorv1 "github.com/openshift/api/operator/v1"
	corev1 "k8s.io/api/core/v1"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/internal/conditions"
	"github.com/openshift/cluster-etcd-operator/pkg/observe"
)

// ClusterOperatorCondition is the code of findings about conditions of ClusterOperator etcd.
const ClusterOperatorCondition = "ClusterOperatorCondition"

// condition is one of the etcd resource, or the part of one of ClusterOperator etcd that is from one controller.
type condition struct {
	source                        Source
	kind, status, reason, message string
	since                         time.Time
	// nodes are those that the message names.
	nodes []string
}

func (k condition) is(t conditions.Trait) bool { return conditions.Lookup(k.kind).Is(t) }

// severity is empty for a condition that is as it should be.
func (k condition) severity() Severity {
	e := conditions.Lookup(k.kind)
	if k.status == e.Good || k.status == "Unknown" && e.Is(conditions.Optional) {
		return ""
	}
	return Severity(e.Severity)
}

// aboutHealth reports whether a condition says nothing but which members are healthy. The ClusterOperator's reason
// joins those of the etcd resource with "::".
func (k condition) aboutHealth() bool {
	return strings.HasPrefix(k.kind, "EtcdMembers") || strings.HasPrefix(k.reason, "EtcdMembers_") && !strings.Contains(k.reason, "::")
}

// subject is the controller that a condition of the ClusterOperator is from, if there is one alone, or else its type.
func (k condition) subject() string {
	if name, _, joined := strings.Cut(k.reason, "_"); joined && k.source == SourceClusterOperator && !strings.Contains(k.reason, "::") {
		return name
	}
	return k.kind
}

// distance orders conditions from causes to those of controllers that fail whenever another does.
func (k condition) distance() int {
	if strings.Contains(k.message, "not fault tolerant") || strings.Contains(k.message, "unhealthy members found") {
		return math.MaxInt
	}
	order := []string{
		"NodeController", "any other", "StaticPods", "EtcdMembers", "EtcdMembersController", "RevisionController", "InstallerController",
		"GuardController", "DefragController",
	}
	if i := slices.Index(order, strings.TrimSuffix(k.kind, "Degraded")); i >= 0 {
		return i
	}
	return 1
}

// followsRestart reports whether a condition says no more than that a node or its member is away.
func (k condition) followsRestart() bool {
	names := []string{k.kind}
	if k.source == SourceClusterOperator {
		names = strings.Split(k.reason, "::")
	}
	return !slices.ContainsFunc(names, func(name string) bool {
		name, _, _ = strings.Cut(strings.TrimSuffix(name, "Degraded"), "_")
		return !conditions.Lookup(name + "Degraded").Is(conditions.FollowsRestart)
	})
}

// restarting reports whether a voter is away for planned work, and no other fails.
func (c *cluster) restarting() bool {
	away := c.voters(fails)
	return len(away) == 1 && c.plannedWork(away[0].node) != ""
}

// availability quotes what the ClusterOperator says of the members; it is empty if that is nothing.
func (c *cluster) availability() string {
	for _, k := range c.ClusterOperator.Status.Conditions {
		if k.Type == "Available" && k.Message != "" && !c.OperatorAway {
			return "ClusterOperator etcd last said " + quote(k.Message)
		}
	}
	return ""
}

// reportedCount says how many members the operator has found available; it is empty if that is not known.
func (c *cluster) reportedCount() string {
	said := c.availability()
	for _, k := range c.conditions {
		said += " " + k.message
	}
	if count := availableCount.FindString(said); count != "" && !c.OperatorAway {
		return "the operator last reported that " + count
	}
	return ""
}

var (
	availableCount = regexp.MustCompile(`(\d+ of )?\d+ members are available`)
	// ofController matches what library-go puts before each line that it copies to a ClusterOperator.
	ofController = regexp.MustCompile(`(?:^|\s)([A-Z]\w*(?:Degraded|Available|Progressing|Upgradeable)):\s`)
	// filler matches what the stock operator says before a node's reason, and of the members that are healthy.
	filler    = regexp.MustCompile(`The master nodes not ready: | since [\d :-]+ \+0000 UTC|: \[(\{Member:[^{}]*Healthy:true[^{}]*\} ?)+\]|\{Member:[^{}]*Healthy:true[^{}]*\} ?`)
	namesNode = regexp.MustCompile(`(?:\bnodes? "|\bnode/|\b[Nn]ode:? "?)([a-z0-9][a-z0-9.-]*[a-z0-9])|, ([a-z0-9.-]+) is unhealthy|` +
		`\b[Pp]ods?(?: "|/)(?:etcd-(?:guard-)?|installer-\d+-(?:retry-\d+-)?)([a-z0-9][a-z0-9.-]*[a-z0-9])`)
	// namesSecret matches the certificates of a node, and notNode the addresses and CA bundles that would pass for its name.
	namesSecret = regexp.MustCompile(`\betcd-(?:peer|serving-metrics|serving)-([a-z0-9][a-z0-9.-]*[a-z0-9])`)
	notNode     = regexp.MustCompile(`\b\d+(\.\d+){3}\b|\b[0-9a-f]+:[0-9a-f]*:|\betcd-(peer-client|serving)-ca\b|\.(crt|key)\b`)
	// notNodeName matches counts, and what follows "etcd-" in the names of pods that belong to no node.
	notNodeName = regexp.MustCompile(`^(\d+$|(operator|backup|quorum|host|files|offsite)-)`)
	noClient    = regexp.MustCompile(`cached client|etcd client|create client|(dial|connect).*:2379|` +
		`(?i:member ?list|(list|get|retriev)[a-z ]*member).*(deadline exceeded|timeout|timed out)`)
)

// readConditions returns those that report a problem. What the ClusterOperator copies from the etcd resource counts once.
func (c *cluster) readConditions() (all []condition) {
	var leftOver []string
	add := func(k condition) {
		switch same := facts.Find(all, func(o condition) bool { return o.kind == k.kind }); {
		case k.severity() == "":
		case c.HandedBack && !k.is(conditions.Stock):
			leftOver = append(leftOver, k.kind)
		case same == nil:
			all = append(all, k)
		case same.source == k.source:
			same.message += "\n" + k.message
		}
	}
	for _, k := range c.Etcd.Status.Conditions {
		add(condition{SourceEtcd, k.Type, string(k.Status), k.Reason, k.Message, k.LastTransitionTime.Time, nil})
	}
	for _, k := range c.ClusterOperator.Status.Conditions {
		whole := condition{SourceClusterOperator, string(k.Type), string(k.Status), k.Reason, k.Message, k.LastTransitionTime.Time, nil}
		messages := ofController.Split(k.Message, -1)
		if whole.message = messages[0]; len(messages) == 1 || whole.message != "" {
			add(whole)
		}
		for i, match := range ofController.FindAllStringSubmatch(k.Message, -1) {
			part, controller := whole, strings.TrimSuffix(match[1], whole.kind)
			own := facts.First(strings.Split(k.Reason, "::"), func(r string) bool { return strings.HasPrefix(r, controller+"_") })
			if part.kind, part.reason, part.message = match[1], cmp.Or(own, controller), messages[i+1]; whole.severity() != "" {
				add(part)
			}
		}
	}
	for i := range all {
		all[i].message = strings.TrimSpace(filler.ReplaceAllString(all[i].message, ""))
		all[i].nodes = c.nodesIn(all[i].message)
	}
	if len(leftOver) > 0 {
		c.Notes = append(slices.Clone(c.Notes), "Ignored, because a rollback left them behind: "+and(distinct(leftOver))+
			". One that is Degraded still blocks upgrades; docs/install.md says how to remove them.")
	}
	slices.SortStableFunc(all, func(a, b condition) int { return cmp.Compare(a.distance(), b.distance()) })
	return all
}

// nodesIn returns the nodes that a message names, also by address or in the name of a pod.
func (c *cluster) nodesIn(message string) (nodes []string) {
	text := notNode.ReplaceAllString(message, "?")
	for _, match := range namesSecret.FindAllStringSubmatch(text, -1) {
		// The name of a Secret may end with a revision.
		if !slices.ContainsFunc(c.Nodes, func(n corev1.Node) bool { return strings.HasPrefix(match[1], n.Name+"-") }) && match[1] != "metrics" {
			nodes = append(nodes, match[1])
		}
	}
	for _, match := range namesNode.FindAllStringSubmatch(text, -1) {
		// A plain word is more likely prose than a name.
		if name := match[1] + match[2] + match[3]; strings.ContainsAny(match[0], `",-.0123456789`) && !notNodeName.MatchString(name) {
			nodes = append(nodes, name)
		}
	}
	for _, n := range c.Nodes {
		if mentions(message, append(addresses(&n), n.Name)...) {
			nodes = append(nodes, n.Name)
		}
	}
	if slices.ContainsFunc(nodes, func(name string) bool { return c.node(name) != nil }) {
		// Beside a node that exists, a name of which no object knows is more likely misspelled or masked than removed.
		nodes = slices.DeleteFunc(nodes, func(name string) bool {
			return c.removed(name) && c.memberOn(name) == nil && c.podOn(name).Name == "" &&
				!slices.ContainsFunc(c.known.SortedMachines, func(m *facts.Machine) bool { return string(m.Name) == name || string(m.NodeRef) == name })
		})
	}
	for _, s := range c.Etcd.Status.NodeStatuses {
		if mentions(message, s.NodeName) {
			nodes = append(nodes, s.NodeName)
		}
	}
	return distinct(nodes)
}

// mentions reports whether a text has one of the names as a word, or as the end of a hyphenated one.
func mentions(text string, names ...string) bool {
	for word := range strings.FieldsFuncSeq(text, func(r rune) bool { return strings.ContainsRune(" \t\n\"'\\/:;,=_()[]{}", r) }) {
		if slices.ContainsFunc(names, func(name string) bool {
			return name != "" && strings.HasSuffix("-"+strings.TrimRight(word, "."), "-"+name)
		}) {
			return true
		}
	}
	return false
}

// compare words a condition, with what the facts say to it.
func (c *cluster) compare(k condition, f *Finding) {
	if k.status == "True" && k.kind != "Degraded" {
		if f.Message = words(" for ", k.kind, and(k.nodes)); len(k.nodes) > 2 {
			f.Message = fmt.Sprintf("%s for %d nodes", k.kind, len(k.nodes))
		}
	}
	allAnswer := c.listed && len(c.voters(fails, notAsked)) == 0
	switch gone := facts.First(k.nodes, c.removed); {
	case gone != "":
		f.Message = k.kind + " is about " + gone + ", which no longer exists"
		f.Remedy = "change no member. Look for what is left of that node in `oc get etcd cluster -o yaml` and " +
			"`oc get pods,secrets -n openshift-etcd`, and " + readOperatorLog
	case allAnswer && len(c.voters()) == len(c.members) && k.kind != "StaticPodsDegraded" && noClient.MatchString(k.message):
		f.Message = "the operator cannot reach etcd, although all members answer"
		f.Remedy = "change no member. Check the pod network, NetworkPolicies and firewalls from openshift-etcd-operator to TCP port 2379 " +
			"of the control-plane nodes, and the operator's client certificate; " + readOperatorLog
	case allAnswer && len(c.voters()) < 3 && c.Stock && strings.Contains(k.message, "not fault tolerant"):
		f.Message = "the operator's quorum check blocks rollouts with " + count(len(c.voters()), "voter", "voters")
		f.Remedy = "remove no member. After a restore, finish " + c.manual("restore.md", "Disaster recovery") +
			", which turns the quorum guard off and on again. Otherwise add a control-plane node, or find out why one has no member"
	case c.isSuperseded(k):
		f.Message += " is about a superseded revision"
		f.Remedy = "change no member: every node runs a later revision. If the condition stays, " + readOperatorLog
	case k.kind == "NodeControllerDegraded" && len(k.nodes) > 0:
		f.Remedy = checkNode(k.nodes[0])
	case allAnswer && k.kind == "EtcdMembersDegraded":
		f.Message += ", although all voters answer now"
	}
	f.Message += ": " + quote(cmp.Or(observe.FatalLine(k.message), k.message, k.reason))
}

var namesRevision = regexp.MustCompile(`(?:failing on|for) revision:? (\d+)`)

// isSuperseded reports whether a condition is only about revisions of the etcd pod that all nodes have left behind.
func (c *cluster) isSuperseded(k condition) bool {
	newest, nodes := 0, c.Etcd.Status.NodeStatuses
	for _, match := range namesRevision.FindAllStringSubmatch(k.message, -1) {
		revision, _ := strconv.Atoi(match[1]) // One that is too large gives the largest.
		newest = max(newest, revision)
	}
	return newest > 0 && len(nodes) > 0 &&
		!slices.ContainsFunc(nodes, func(s operatorv1.NodeStatus) bool { return int(s.CurrentRevision) <= newest })
}

// outdatesOperator reports whether what this operator says may be from before a fault. It cannot write without quorum,
// so a message may advise a deletion that was safe before and is fatal now.
func (c *cluster) outdatesOperator() bool {
	return !c.Stock && (c.lostQuorum() || len(splitBrain(c))+len(revisionsDiffer(c)) > 0)
}

func badConditions(c *cluster) (found []Finding) {
	outdated := c.outdatesOperator()
	for _, k := range c.conditions {
		// The links themselves were judged, and either have a finding or are contradicted.
		if outdated && k.severity() == Info || k.kind == linksDegraded && len(c.Links) > 0 && c.listed {
			continue
		}
		if c.OperatorAway && k.aboutHealth() && c.listed && len(c.voters(notAsked)) == 0 {
			// The members' own answers are newer.
			continue
		}
		f := Finding{
			Code: "EtcdCondition", Subject: k.subject(), Severity: k.severity(), Members: k.nodes, from: &k,
			Message:  fmt.Sprintf("%s reports %s=%s", k.source, k.kind, k.status),
			Evidence: []Citation{c.cite(k.source, "%s", words(": ", k.kind+"="+k.status+since(k.since), k.reason, strings.ReplaceAll(k.message, "\n", "; ")))},
			Remedy:   "act on the message above; for details, " + readOperatorLog,
		}
		if k.message+k.reason != "" && f.Severity != Info && !outdated {
			c.compare(k, &f)
		}
		if f.topic() == slowDisk {
			f.Remedy = checkDisk
		}
		switch {
		case k.kind == "EtcdMembersAvailable" && k.status == "False" && (len(c.voters(answers, fails)) == 0 || c.askedOnlyOne()) && !c.OperatorAway:
			f.Code, f.Severity, f.Message = QuorumLost, Outage, "quorum is probably lost: "+f.Message
			f.Remedy = keepMembers + ". Check `etcdctl endpoint status --cluster` on each control-plane host"
		case k.source == SourceClusterOperator:
			f.Code = ClusterOperatorCondition
		case strings.HasSuffix(k.kind, "Degraded") && !k.is(conditions.Lasting) && !k.since.IsZero() && c.changing() && c.within(degradedInertia+c.Took, k.since):
			f.Severity = Info
		}
		if f.Severity == Warning && c.restarting() && k.followsRestart() && c.within(restartTimeout+c.Took, k.since) {
			f.Severity = Info
		}
		if f.Severity == Info {
			f.Remedy = "if it lasts, " + f.Remedy
		}
		if c.OperatorAway {
			f.Message = fmt.Sprintf("%s had %s=%s in the operator's last report, which may be out of date", k.source, k.kind, k.status)
			f.Remedy = "follow no advice in this message until an operator runs and confirms it"
		}
		if outdated {
			f.Remedy = "resolve the findings above first, and follow no advice in this message: it may be older than they are"
		}
		i := slices.IndexFunc(found, func(other Finding) bool { return sameError(oneLine(other.from.message), oneLine(k.message)) })
		if i < 0 && !c.OperatorAway && slices.ContainsFunc(k.nodes, c.removed) {
			// What is left of a removed node is one finding, whatever the words.
			i = slices.IndexFunc(found, func(other Finding) bool { return other.Remedy == f.Remedy && slices.Equal(other.Members, f.Members) })
		}
		if i >= 0 && found[i].Severity == f.Severity && slices.Equal(found[i].Members, f.Members) {
			found[i].Evidence = append(found[i].Evidence, f.Evidence...)
		} else {
			found = append(found, f)
		}
	}
	return found
}

// sameError allows for the words that controllers put before an error that they share.
func sameError(a, b string) bool {
	cause := a[strings.LastIndex(a, ": ")+1:]
	return a != "" && b != "" && (strings.HasSuffix(a, b) || strings.HasSuffix(b, a) || len(cause) > 20 && strings.HasSuffix(b, ":"+cause))
}
