package diagnosis

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	configv1 "github.com/openshift/api/config/v1"
	operatorv1 "github.com/openshift/api/operator/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
	"github.com/openshift/cluster-etcd-operator/pkg/internal/remedy"
	"github.com/openshift/cluster-etcd-operator/pkg/observe"
)

const (
	// machineConfig begins the annotations in which the machine config daemon reports on its Node.
	machineConfig = "machineconfiguration.openshift.io/"
	// upgradeTimeout is how long an upgrade of the control plane may take.
	upgradeTimeout = 3 * time.Hour
	// machineTimeout is how long a Machine may take to be deleted, or to get a Node.
	machineTimeout = 30 * time.Minute
	upgradeLink    = "upgrade unfinished"
	fixUpgrade     = "let the upgrade go on, and fix what this reports; see `oc adm upgrade` and `oc get co,mcp`"
	startOperator  = "get the operator running first"
	// onlySymptoms are the findings that a chain passes on its way to a cause.
	onlySymptoms = "MemberDown NodeNotReady LearnerStuck TooFewMembers TooManyControlPlaneNodes CrashLoop Restarted " +
		"EtcdCondition ClusterOperatorCondition"
)

func downLink(node string) string { return "member " + node + " is down" }

// endsAt returns the last link of a chain, with the first of the quotes that has a text.
func endsAt(link, advice string, quotes ...Citation) *Wait {
	said := facts.First(quotes, func(q Citation) bool { return q.Text != "" })
	said.Text = shorten(oneLine(said.Text), maxQuote)
	return &Wait{Chain: []string{link}, Remedy: advice, Quote: said}
}

// behind puts a link before a chain, if there is one.
func (w *Wait) behind(link string) *Wait {
	if w != nil {
		w.Chain = slices.Insert(w.Chain, 0, link)
	}
	return w
}

// endsAtReason returns a last link that the table of Reasons words.
func endsAtReason(f reason.Finding) *Wait {
	return &Wait{Chain: []string{f.Message()}, Remedy: f.Unblock(), Reason: f.Reason}
}

// of notes what a chain begins with, if there is one.
func (w *Wait) of(o operation) *Wait {
	if w != nil {
		w.operation = o
	}
	return w
}

func age(d time.Duration) string {
	switch {
	case d < time.Minute:
		return "<1m"
	case d < time.Hour:
		return fmt.Sprintf("%dm", d/time.Minute)
	case d < 48*time.Hour:
		return fmt.Sprintf("%dh", d/time.Hour)
	}
	return fmt.Sprintf("%dd", d/time.Hour/24)
}

// waits follows each operation that has not finished. Of different chains with the same end, it keeps the first.
func (c *cluster) waits() (all []Wait) {
	add := func(subject string, w *Wait, since time.Time, timeout time.Duration) {
		if w == nil {
			return
		}
		w.subject = subject
		if w.Since, w.Overdue = since.UTC(), w.Overdue || timeout == 0 || !c.within(timeout, since); !since.IsZero() && !c.At.IsZero() {
			w.Age = age(c.At.Sub(since))
		}
		if same := facts.Find(all, func(o Wait) bool {
			return o.Chain[len(o.Chain)-1] == w.Chain[len(w.Chain)-1] && o.Quote == w.Quote && o.node == w.node && o.Remedy == w.Remedy && !o.equals(*w)
		}); same == nil || w.Overdue && !same.Overdue {
			all = append(all, *w)
		}
	}
	for _, m := range c.known.SortedMachines {
		if m.Deleting {
			w := c.followDeletion(m)
			if (m.Hook == facts.HookMissing || m.ExcludedFromDrain) && c.hostsVoter(string(m.NodeRef)) && !c.fails(string(m.NodeRef)) {
				w.Remedy = "do not speed this up: the Machine still hosts a voter, and no hook protects it. Back up etcd, and add a replacement"
			}
			add(string(m.Name), w.behind("Machine "+string(m.Name)+" Deleting").of(machineDeletion), m.DeletionTimestamp, machineTimeout)
		}
	}
	for i, n := range c.Nodes {
		if _, deleting := c.machineOf(n.Name); !deleting {
			add(n.Name, c.followUpdate(&c.Nodes[i]), cordonedAt(&n), restartTimeout)
		}
	}
	for _, m := range c.voters(fails) {
		if c.plannedWork(m.node) == "" {
			add(m.name, c.followHost(m.node).behind(downLink(m.name)).of(memberOutage), c.awaySince(m.node), 0)
		}
	}
	for _, m := range c.known.SortedMachines {
		followed := slices.ContainsFunc(all, func(w Wait) bool { return mentions(w.String(), string(m.Name)) })
		switch {
		case followed || m.Deleting || c.known.MachineAPI.Fails():
		case m.Phase == "Failed" && m.NodeRef != "" && !c.fails(string(m.NodeRef)):
			add(string(m.Name), c.followNewMachine(m, "Machine"), ptr.Deref(c.Machines[string(m.Name)].Status.LastUpdated, metav1.Time{}).Time, 0)
		case m.NodeRef == "" && !c.machineVotes(m):
			add(string(m.Name), c.followNewMachine(m, "Machine"), c.Machines[string(m.Name)].CreationTimestamp.Time, machineTimeout)
		}
	}
	for _, n := range c.Nodes {
		// With enough voters, a node may stay a spare.
		wanted := len(c.voters()) < c.desired() || c.OperatorWaits[Change{Join, n.Name}] != "" || c.notReady(n.Name) != nil || c.followTransfer(n.Name) != nil
		if c.listed && wanted && !c.hostsVoter(n.Name) && !c.replaced(n.Name) && (!c.Restoring || c.lacksMachine(n) || c.followTransfer(n.Name) != nil) {
			add(n.Name, c.followJoin(n.Name), c.learnsSince(cmp.Or(c.memberOn(n.Name), &member{node: n.Name})), joinTimeout)
		}
	}
	add("", c.followRollout(), facts.First(c.conditions, func(k condition) bool { return k.kind == "NodeInstallerProgressing" }).since, restartTimeout)
	add("", c.followUpgrade().of(clusterUpgrade), c.versionCondition("Progressing", "True").LastTransitionTime.Time, upgradeTimeout)
	if refused := c.versionCondition("ReleaseAccepted", "False"); refused.Message != "" {
		w := endsAt(upgradeLink, fixUpgrade, Citation{"ClusterVersion", refused.Message})
		backup := facts.First(c.Pods, func(p corev1.Pod) bool { return strings.HasPrefix(p.Name, "cluster-backup") })
		if said := c.podSays(&backup); said.Text != "" && strings.Contains(refused.Message, "RecentBackup") {
			w = endsAt("pod "+backup.Name, fixUpgrade, said).behind(upgradeLink)
		}
		add("", w.of(clusterUpgrade), refused.LastTransitionTime.Time, restartTimeout)
	}
	add("", c.followOperatorPod(), time.Time{}, 0)
	// A pool that cannot render its configuration updates no node.
	if pool := c.remark("MachineConfigPool", "master", c.At); len(all) == 0 && pool.Text != "" && pool.Text != Paused {
		add("", endsAt("MachineConfigPool master is degraded", "fix what it reports: `oc describe mcp master`", pool), time.Time{}, 0)
	}
	// Where nothing shows the host, the endpoint's own error is all there is to follow.
	if down := c.voters(fails); len(all) == 0 && len(down) == 1 && down[0].status == nil && down[0].probe.Error != "" &&
		c.podOn(down[0].node).Name == "" && !c.askedOnlyOne() && worst(c.findings).Code == MemberDown {
		w := endsAt("its endpoint does not answer", "follow the finding "+MemberDown, c.cite(SourceHealth, "%s", down[0].probe.Error))
		w.node = down[0].name
		add(w.node, w.behind(downLink(w.node)).of(memberOutage), c.awaySince(down[0].node), 0)
	}
	for i, w := range all {
		// What brings a voter back also helps to end the outage. The first finding is its cause.
		if worst(c.findings).Severity == Outage && !(c.hostsVoter(w.node) && c.fails(w.node)) {
			all[i].Remedy = "get etcd working first, as the finding " + c.findings[0].Code + " says. Change no Machine until then"
		}
	}
	// A chain that reaches a cause says more than one that does not.
	order := func(w Wait) int {
		return slices.Index([]bool{w.Overdue && (len(w.Chain) > 1 || w.Quote.Text != ""), w.Overdue, true}, true)
	}
	slices.SortStableFunc(all, func(a, b Wait) int { return order(a) - order(b) })
	return all
}

// remark returns the newest event or condition of an object since a time, or else the newest logged line that names it.
func (c *cluster) remark(kind, name string, since time.Time) Citation {
	isNew := func(r Remark) bool { return r.At.IsZero() || !r.At.Before(since) }
	r := cmp.Or(
		facts.First(c.Remarks, func(r Remark) bool { return r.Object == kind+" "+name && isNew(r) }),
		facts.First(c.Remarks, func(r Remark) bool {
			return r.Object == "" && among("Machine Node CSR", kind) && isNew(r) && c.current(r.At) && mentions(r.Text, name)
		}))
	// Controllers begin each layer of an error with the name, which the link has already.
	return Citation{r.File, strings.TrimPrefix(strings.ReplaceAll(": "+r.Text, ": "+name+": ", ": "), ": ")}
}

// followUpdate follows the drain and the update of a node; nil if there is neither.
func (c *cluster) followUpdate(n *corev1.Node) *Wait {
	daemon := func(key string) string { return n.Annotations[machineConfig+key] }
	said, link := c.cite(SourceNodes, "%s", daemon("reason")), "node "+n.Name+" updating"
	failed := among("Degraded Unreconcilable", daemon("state"))
	const daemonLog = "`oc logs -n openshift-machine-config-operator -l k8s-app=machine-config-daemon -c machine-config-daemon --prefix`"
	w := endsAt(link, "leave the node to the machine config operator. Fix what its daemon there reports: "+daemonLog, said)
	host := c.followHost(n.Name)
	if !failed && c.plannedWork(n.Name) != "" && !c.awaySince(n.Name).IsZero() {
		// An update includes a reboot.
		host = nil
	}
	switch drains := strings.HasPrefix(daemon("desiredDrain"), "drain") && daemon("desiredDrain") != daemon("lastAppliedDrain"); {
	case !observe.IsUpdating(n) && !n.Spec.Unschedulable:
		return nil
	case !observe.IsUpdating(n):
		link = "node " + n.Name + " cordoned"
		if host == nil && strings.HasPrefix(daemon("desiredDrain"), "drain") {
			// The daemon withdraws its request before it reports Done, so no work is left that would end this cordon.
			w = endsAt("no update is pending, but its desiredDrain annotation requests a drain",
				"find out why the machine config daemon has not withdrawn that request: "+daemonLog).behind(link)
			break
		}
		return cmp.Or(cmp.Or(host, c.followGuard(n.Name)).behind(link),
			endsAt(link, "finish the work for which it was cordoned: upgrades and the drains of Machines wait for that"))
	case drains || strings.Contains(said.Text, "to drain"):
		// Most lines about evictions do not name their node, so they count only while no other one is drained.
		alone := facts.Count(slices.Concat(c.Nodes, c.OtherNodes), func(o corev1.Node) bool { return o.Spec.Unschedulable }) <= 1
		line := facts.First(c.Remarks, func(r Remark) bool {
			return r.Object == "" && c.current(r.At) && evictedPod.MatchString(r.Text) && (alone || mentions(r.Text, n.Name))
		})
		w = c.followDrain(n.Name, cmp.Or(Citation{line.File, line.Text}, said)).behind(link)
	case said.Text == "" && daemon("desiredDrain") == "" && n.Spec.Unschedulable && c.notReady(n.Name) == nil:
		// A daemon that drains by itself records no request.
		w = cmp.Or(cmp.Or(host, c.followGuard(n.Name)).behind(link), w)
	case said.Text == "" || c.notReady(n.Name) != nil:
		w = cmp.Or(host.behind(link), w)
	}
	w.Overdue, w.node = failed, cmp.Or(w.node, n.Name)
	return w
}

var evictedPod = regexp.MustCompile(`(?:evicting|waiting for) pods?[ /]\\?"([^"\\]+)\\?"(?: (?:-n|in namespace) \\?"([^"\\]+)\\?")?[: ]*`)

// followDrain follows a drain to the pod that its error names.
func (c *cluster) followDrain(node string, said Citation) *Wait {
	pod := evictedPod.FindStringSubmatch(said.Text)
	if pod == nil {
		return cmp.Or(c.followGuard(node), endsAt("its drain is unfinished",
			"let the drain go on, and see which pods are left: `oc get pods -A --field-selector spec.nodeName="+argument(node)+"`", said))
	}
	if w := c.followGuard(node); w != nil && strings.HasPrefix(pod[1], "etcd-") && strings.Contains(pod[1], "guard") {
		return w
	}
	// A drain joins the errors of several pods as "[error when A, error when B]".
	_, rest, _ := strings.Cut(said.Text, pod[0])
	cause, _, _ := strings.Cut(rest, ", error when ")
	link := "drain waits for pod " + words("/", pod[2], pod[1])
	if strings.Contains(cause, "disruption budget") {
		// The first line may have no room for the quotation.
		link += ", held by a budget"
	}
	if others := len(evictedPod.FindAllString(rest, -1)); others > 0 {
		link += fmt.Sprintf(" and %d more", others)
	}
	return endsAt(link, "let the drain go on. Find out why that pod does not terminate, "+
		"or why its PodDisruptionBudget allows no eviction: `oc get pdb -A`", Citation{said.File, cause})
}

// followGuard says why etcd's budget keeps the guard on a node; nil if it does not.
func (c *cluster) followGuard(node string) *Wait {
	const link = "etcd's guard budget blocks the drain"
	guards, budget := c.known.SortedGuards, c.known.Budget
	if !budget.Present.Holds() || budget.DisruptionsAllowed > 0 || !slices.ContainsFunc(guards, func(g *facts.Guard) bool { return string(g.Node) == node }) {
		return nil
	}
	w := cmp.Or(c.followDownVoter(node), c.followOperator(Drain, ""))
	if g := facts.First(guards, func(g *facts.Guard) bool { return !g.Ready }); g != nil && w == nil {
		other := string(g.Node)
		w = endsAt("the guard on "+other+" is not ready", "leave the budget alone, and see `oc describe pods -n openshift-etcd -l app=guard`",
			c.podSays(new(facts.First(c.Pods, func(p corev1.Pod) bool { return observe.IsGuard(&p) && observe.GuardNode(&p) == g.Node }))))
		if c.replaced(other) {
			w = endsAt("the guard on "+other+" has outlived its member", "that guard protects nothing any more: delete its pod, and no other; "+
				"see `oc get pods -n openshift-etcd -l app=guard -o wide`")
		}
	}
	return cmp.Or(w.behind(link), endsAt(link, "leave the budget alone, and look for a node without a guard: `oc get pdb,pods -n openshift-etcd -o wide`"))
}

// followDownVoter follows a voter that is down, besides that of one node; nil if there is none.
func (c *cluster) followDownVoter(besides string) *Wait {
	m := facts.First(c.voters(fails), func(m *member) bool { return m.node != besides })
	if m == nil {
		return nil
	}
	w := cmp.Or(c.followHost(m.node).behind(downLink(m.name)), endsAt(downLink(m.name), c.logsOf(m.node, "etcd"), c.whyDown(m)...))
	w.node = m.node
	return w
}

// followHost says what keeps etcd from running on a node; nil if nothing is known to.
func (c *cluster) followHost(node string) (w *Wait) {
	cause := facts.Find(c.findings, func(f Finding) bool {
		return f.Severity != Info && f.CausedBy == "" && slices.Contains(f.Members, node) && !among(onlySymptoms, f.Code) &&
			(among(explains[f.topic()], "LearnerStuck") && c.notReady(node) == nil || f.Code == "KubeletCertificates" ||
				c.exitOf(node) != nil && c.exitOf(node).code() == f.Code)
	})
	machine, _ := c.machineOf(node)
	machineError := Citation{"Machine " + machine, ptr.Deref(c.Machines[machine].Status.ErrorMessage, "")}
	ifLost := ". If the host is lost for good, see {repair}"
	if c.lostQuorum() {
		// No member can be replaced then.
		ifLost = ""
	}
	fatal := c.fatalIn(cmp.Or(c.logOf(node), &Log{}))
	switch ready, pod := c.notReady(node), c.podOn(node); {
	case cause != nil && !c.works(node):
		w = endsAt(cause.Message, "follow the finding "+cause.Code)
	case ready != nil:
		w = endsAt("its Node is NotReady", c.fill("check that the host runs, and "+readKubeletLog+ifLost, node),
			machineError, c.cite(SourceNodes, "%s", ready.Message))
		if state := c.Machines[machine].Annotations["machine.openshift.io/instance-state"]; among("stopped terminated deallocated poweredoff shutoff", strings.ToLower(state)) {
			w.Chain[0] = "its instance is " + state
		} else if csr := c.csrUnderOtherName(node); csr != "" && machineError.Text == "" {
			w = endsAt(w.Chain[0]+csr, c.fill(checkHostName+ifLost, node))
		}
	case c.nodeGone(node) && node != facts.BootstrapMember:
		w = endsAt("its Node is gone", c.fill("find out whether its host still exists"+ifLost, node), machineError)
		// A node without a voter is what would take its place.
		if f := facts.Find(c.findings, func(f Finding) bool {
			return f.Code == "ContainerWaiting" && !c.hostsVoter(f.Members[0]) && !c.replaced(f.Members[0])
		}); f != nil && c.listed && w.Quote.Text == "" {
			w.Chain, w.Remedy = append(w.Chain, f.Message), "follow the finding "+f.Code+", and "+w.Remedy
		}
	case fatal != nil && c.crashLoops(node) && c.current(fatal.At):
		// The exits of a member that is joining have no finding.
		w = endsAt("etcd on "+node+" exits", "act on that message", Citation{c.logOf(node).File, fatal.Text})
	case !c.works(node) && c.podSays(pod).Text != "":
		w = endsAt("its etcd pod is not ready", "see `oc describe pod -n openshift-etcd "+argument(pod.Name)+"`", c.podSays(pod))
	case pod.Name == "" && c.read(SourcePods) && c.node(node) != nil && c.fails(node) && !c.excused(node) && c.hostsVoter(node):
		w = cmp.Or(c.followInstaller(node), endsAt("its Node has no etcd pod",
			c.fill("check that its host has /etc/kubernetes/manifests/etcd-pod.yaml, and "+readKubeletLog, node)))
	default:
		return nil
	}
	w.node = node
	return w
}

// podSays returns a pod's own words on why it does not run.
func (c *cluster) podSays(pod *corev1.Pod) Citation {
	scheduled := facts.First(pod.Status.Conditions, func(k corev1.PodCondition) bool { return k.Type == corev1.PodScheduled })
	said := cmp.Or(pod.Status.Message, scheduled.Message)
	for _, s := range slices.Concat(pod.Status.InitContainerStatuses, pod.Status.ContainerStatuses) {
		if ended, _ := lastExit(&s); ended.ExitCode != 0 && s.State.Running == nil {
			said = cmp.Or(said, c.containerSays(pod, &s).Text)
		}
		if s.State.Waiting != nil {
			said = cmp.Or(said, s.State.Waiting.Message)
		}
	}
	if said == "" && pod.Status.Phase == corev1.PodPending {
		return c.remark("Pod", pod.Name, pod.CreationTimestamp.Time)
	} else if said == "" {
		return c.remark("Pod", pod.Name, c.At.Add(-recent-c.Took))
	}
	return c.cite(SourcePods, "%s", said)
}

// followOperator says why the operator does not make a change; nil if it does not say.
func (c *cluster) followOperator(change, node string) *Wait {
	said := cmp.Or(c.OperatorWaits[Change{change, node}], c.OperatorWaits[Change{change, ""}])
	switch {
	case c.OperatorAway:
		return cmp.Or(c.followOperatorPod().behind("it needs the operator"), endsAt("it needs the operator", startOperator))
	case among("Unmanaged Removed", string(c.Etcd.Spec.ManagementState)):
		return endsAt("the operator is "+string(c.Etcd.Spec.ManagementState), remedy.SetManaged)
	case c.outdatesOperator():
		return nil
	case said != "":
		return endsAt("the operator", "see the operator's own advice, in full with `oc etcd explain --details`", Citation{"ConfigMap etcd-explanation", said})
	case change == Drain:
		return nil
	case (c.fails(node) || c.notReady(node) != nil) && c.followHost(node) != nil:
		// The conditions about a member or a Node that is down only repeat that it is.
		return c.followHost(node)
	}
	for i, f := range c.findings {
		// What fails for one node can keep the revision from all.
		ofAll := len(f.Members) == 0 || i+1 < len(c.findings) && c.findings[i+1].CausedBy == f.Code
		if f.Severity != Info && strings.HasSuffix(f.Code, "Condition") && (node == "" || ofAll || slices.Contains(f.Members, node)) {
			// A symptom has no remedy of its own, so the chain ends at its first cause.
			for c.findings[i].CausedBy != "" {
				i--
			}
			return endsAt(c.findings[i].Message, c.findings[i].Remedy)
		}
	}
	return nil
}

// followOperatorPod quotes why the operator does not run; nil if it does, or if its pods do not say.
func (c *cluster) followOperatorPod() *Wait {
	for _, pod := range c.OperatorPods {
		if said := c.podSays(&pod).Text; said != "" && c.OperatorAway {
			return endsAt("pod "+pod.Name, startOperator, Citation{"pods of openshift-etcd-operator", said})
		}
	}
	return nil
}

// endsAtOperator ends a chain for which no object has a reason, with the operator's newest error about the node.
func (c *cluster) endsAtOperator(link, node, advice string) *Wait {
	machine, _ := c.machineOf(node)
	about := append(addresses(cmp.Or(c.node(node), &corev1.Node{})), node, machine)
	if line := facts.Find(c.Remarks, func(r Remark) bool {
		// The operator also logs each change of its conditions.
		return r.Object == "Operator" && c.current(r.At) && mentions(r.Text, about...) && !strings.Contains(r.Text, "clusteroperator/")
	}); line != nil {
		return endsAt("the operator's log", advice, Citation{line.File, line.Text}).behind(link)
	}
	return endsAt(link, advice)
}

// lacksMachine reports whether a Ready node cannot join, because both operators add only a node that has a Machine.
func (c *cluster) lacksMachine(n corev1.Node) bool {
	machine, ambiguous := c.known.MachineOfNode(c.knownNode(n.Name))
	return c.known.MachineAPI.Holds() && machine == nil && !ambiguous && c.listed && c.memberOn(n.Name) == nil && c.notReady(n.Name) == nil
}

// followJoin follows a node that has no voter yet.
func (c *cluster) followJoin(node string) *Wait {
	link := "node " + node + " has no member"
	if c.memberOn(node) != nil {
		link = "learner " + node + " has no vote"
	}
	host := c.followHost(node)
	if c.OperatorWaits[Change{Join, node}] != "" && c.notReady(node) == nil && c.etcdOn(node).State.Running != nil {
		// The probes of a learner fail while it receives its snapshot. The operator knows how far that is.
		host = nil
	}
	if c.waitsToBeAdded(node) && c.exitOf(node) == nil {
		host = cmp.Or(c.followDownVoter(node), c.followOperator(Join, node), host)
	}
	if n := c.node(node); n != nil && c.lacksMachine(*n) {
		host = endsAtReason(reason.Finding{Reason: reason.NodeHasNoMachine, Subject: node})
	}
	w := cmp.Or(cmp.Or(c.followTransfer(node), host, c.followInstaller(node), c.followDownVoter(node), c.followOperator(Join, node)).behind(link),
		c.endsAtOperator(link, node, readOperatorLog))
	w.node = cmp.Or(w.node, node)
	return w
}

// followTransfer says how far a learner is with the leader's snapshot; nil unless a current report has it busy with one.
func (c *cluster) followTransfer(node string) *Wait {
	m := c.memberOn(node)
	if m == nil || !m.Learner || !c.listed || c.LinksStale || c.HandedBack || c.lostQuorum() || c.notReady(node) != nil || c.crashLoops(node) {
		return nil
	}
	progress := c.Transfers[facts.MemberID(m.ID)]
	if progress.Reason == "" {
		return nil
	}
	// Only the operator knows for how long a database has been opening.
	if progress.Reason == reason.LearnerOpensDatabase && c.OperatorWaits[Change{Open, node}] == "" &&
		(c.OperatorWaits[Change{Join, node}] != "" || !c.within(joinTimeout, c.learnsSince(m))) {
		return nil
	}
	w := endsAtReason(progress)
	w.node = node
	return w
}

// followInstaller quotes why the latest revision is not installed on a node; nil if nothing says so.
func (c *cluster) followInstaller(node string) *Wait {
	status := c.Etcd.Status
	s := facts.First(status.NodeStatuses, func(s operatorv1.NodeStatus) bool { return s.NodeName == node })
	// This operator gives a node without a voter the latest revision, and sets no target for it.
	prefix := fmt.Sprintf("installer-%d-", cmp.Or(s.TargetRevision, status.LatestAvailableRevision))
	newest, failure := &corev1.Pod{}, ""
	for i, pod := range c.Pods {
		if pod.Spec.NodeName == node && strings.HasPrefix(pod.Name, prefix) && !pod.CreationTimestamp.Before(&newest.CreationTimestamp) {
			newest = &c.Pods[i]
		}
	}
	if s.LastFailedRevision > s.CurrentRevision && s.LastFailedRevision >= s.TargetRevision {
		failure = strings.Join(s.LastFailedRevisionErrors, "\n")
	}
	w := endsAt("its installer", "fix what the installer pod reports, which is then retried: `oc describe pods -n openshift-etcd -l app=installer`",
		c.podSays(newest), Citation{c.cite(SourceEtcd, "").File, cmp.Or(observe.FatalLine(failure), failure)})
	if w.Quote.Text == "" && newest.Status.Phase == corev1.PodPending && !c.within(restartTimeout, newest.CreationTimestamp.Time) {
		w.Chain[0] += " is Pending"
		w = cmp.Or(c.followOperator(Install, node).behind(w.Chain[0]), w)
	} else if w.Quote.Text == "" || newest.Status.Phase == corev1.PodSucceeded {
		return nil
	}
	w.node, w.Overdue = node, failure != ""
	return w
}

// followRollout follows the latest revision to the node that takes it next; nil if all have it.
func (c *cluster) followRollout() *Wait {
	status := c.Etcd.Status
	s := cmp.Or(
		facts.Find(status.NodeStatuses, func(s operatorv1.NodeStatus) bool {
			return max(s.TargetRevision, s.LastFailedRevision) > s.CurrentRevision
		}),
		facts.Find(status.NodeStatuses, func(s operatorv1.NodeStatus) bool { return s.CurrentRevision < status.LatestAvailableRevision }))
	if s == nil || c.Restoring || s.CurrentRevision == 0 && c.joins(s.NodeName) && c.followInstaller(s.NodeName) == nil && !c.removed(s.NodeName) {
		return nil
	}
	node := s.NodeName
	link := fmt.Sprintf("revision %d pending on %s", max(s.TargetRevision, status.LatestAvailableRevision), node)
	if c.removed(node) {
		return endsAt("that Node no longer exists", readOperatorLog).behind(link)
	}
	return cmp.Or(cmp.Or(c.followTransfer(node), c.followHost(node), c.followInstaller(node),
		c.followDownVoter(node), c.followOperator(Install, node)).behind(link),
		c.endsAtOperator(link, node, readOperatorLog))
}

// versionCondition returns a condition of the ClusterVersion if it has a status.
func (c *cluster) versionCondition(kind, status string) configv1.ClusterOperatorStatusCondition {
	return facts.First(c.ClusterVersion.Status.Conditions, func(k configv1.ClusterOperatorStatusCondition) bool {
		return string(k.Type) == kind && string(k.Status) == status
	})
}

// followUpgrade follows an upgrade to the ClusterOperator that it names; nil if there is no upgrade.
func (c *cluster) followUpgrade() *Wait {
	if !c.Upgrading {
		return nil
	}
	failing := c.versionCondition("Failing", "True").Message
	said := cmp.Or(failing, c.versionCondition("Progressing", "True").Message)
	var w, ofEtcd *Wait
	if mentions(said, "etcd") {
		ofEtcd = cmp.Or(c.followDownVoter(""), c.followOperator(Install, ""))
		w = ofEtcd
	} else if mentions(said, "machine-config") {
		// That operator waits for the pool that it names, and always for the masters.
		for _, name := range append(strings.Fields(c.remark("ClusterOperator", "machine-config", c.At).Text), "master") {
			if pool := c.remark("MachineConfigPool", name, c.At); w == nil && pool.Text != "" {
				w = endsAt("MachineConfigPool "+name, fixUpgrade, pool)
			}
		}
	}
	for name := range strings.FieldsSeq(strings.ReplaceAll(said, ",", " ")) {
		if own := c.remark("ClusterOperator", name, c.At); w == nil && own.Text != "" && name != "etcd" {
			w = endsAt("ClusterOperator "+name, fixUpgrade, own)
		}
	}
	w = cmp.Or(w.behind(upgradeLink), endsAt(upgradeLink, fixUpgrade, Citation{"ClusterVersion", said}))
	// Pools and operators only pass on the error of a node that they name.
	for _, n := range c.Nodes {
		own := c.followUpdate(&n)
		if !observe.IsUpdating(&n) {
			own = c.followHost(n.Name).behind("node " + n.Name)
		}
		if own != nil && ofEtcd == nil && mentions(w.Quote.Text, n.Name) && (own.Overdue || c.notReady(n.Name) != nil) {
			own.Chain = append(w.Chain, own.Chain...)
			w = own
			break
		}
	}
	w.Overdue = failing != ""
	return w
}
