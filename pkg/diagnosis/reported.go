package diagnosis

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"
)

const (
	// degradedInertia is how long both operators wait before a Degraded condition makes the ClusterOperator Degraded.
	degradedInertia = 10 * time.Minute
	// A certificate that expires within these is a warning, and critical.
	expiryWarning, expiryCritical = 30 * 24 * time.Hour, 7 * 24 * time.Hour
	// maxAlerts bounds the findings about alerts.
	maxAlerts = 20

	readOperatorLog = "see `oc logs -n openshift-etcd-operator deployment/etcd-operator`"
)

// ClusterOperatorCondition is the code of findings about conditions of ClusterOperator etcd.
const ClusterOperatorCondition = "ClusterOperatorCondition"

// condition is one of ClusterOperator etcd or of the etcd resource.
type condition struct {
	source                        Source
	kind, status, reason, message string
	since                         time.Time
}

// expected says, by the end of a condition's type, which status it should have, and what another one means.
var expected = []struct {
	suffix, status string
	severity       Severity
}{
	{"Available", "True", Critical}, {"Degraded", "False", Warning}, {"DatabaseFillsUp", "False", Warning},
	{"Upgradeable", "True", Info}, {"Progressing", "False", Info}, {"BackupsCurrent", "True", Info}, {"BackupHistoryShort", "False", Info},
	{"DiskSlow", "False", Warning}, {"JournalCurrent", "True", Info},
}

// severity is empty for a condition that is as it should be.
func (k condition) severity() Severity {
	if (k.kind == "EtcdOffsiteBackupsCurrent" || k.kind == "EtcdJournalCurrent" || k.kind == "EtcdDiskSlow") && k.status == "Unknown" {
		// Off-site copies and the journal are optional, and sync times are unknown for minutes after each restart.
		return ""
	}
	for _, e := range expected {
		if strings.HasSuffix(k.kind, e.suffix) && k.status != e.status {
			return e.severity
		}
	}
	return ""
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

// downstream matches the lines in the ClusterOperator's message of controllers that fail whenever an earlier one does.
var downstream = regexp.MustCompile(`(?m)^(StaticPods|InstallerController|RevisionController|GuardController|DefragController)Degraded: .*\n?`)

// firstCause is the message without those lines, unless that leaves nothing.
func (k condition) firstCause() string {
	return cmp.Or(strings.TrimSpace(downstream.ReplaceAllString(k.message, "")), k.message)
}

// followsRestart reports whether a condition says no more than that a node or its member is away.
func (k condition) followsRestart() bool {
	names := []string{k.kind}
	if k.source == SourceClusterOperator {
		names = strings.Split(k.reason, "::")
	}
	return !slices.ContainsFunc(names, func(name string) bool {
		name, _, _ = strings.Cut(strings.TrimSuffix(name, "Degraded"), "_")
		return !among("NodeController EtcdMembers StaticPods GuardController EtcdEndpoints ClusterMemberController DefragController", name)
	})
}

// restarting reports whether a voter is away for planned work, and no other fails.
func (c *cluster) restarting() bool {
	away := c.voters(fails)
	return len(away) == 1 && c.plannedWork(away[0].node) != ""
}

// availability quotes what the ClusterOperator says of the members; it is empty if that is nothing.
func (c *cluster) availability() string {
	if c.ClusterOperator != nil && !c.OperatorAway {
		for _, k := range c.ClusterOperator.Status.Conditions {
			if k.Type == "Available" && k.Message != "" {
				return "ClusterOperator etcd last said " + quote(k.Message)
			}
		}
	}
	return ""
}

func (c *cluster) badConditions() []condition {
	var all []condition
	if c.ClusterOperator != nil {
		for _, k := range c.ClusterOperator.Status.Conditions {
			all = append(all, condition{SourceClusterOperator, string(k.Type), string(k.Status), k.Reason, k.Message, k.LastTransitionTime.Time})
		}
	}
	if c.Etcd != nil {
		for _, k := range c.Etcd.Status.Conditions {
			all = append(all, condition{SourceEtcd, k.Type, string(k.Status), k.Reason, k.Message, k.LastTransitionTime.Time})
		}
	}
	return slices.DeleteFunc(all, func(k condition) bool { return k.severity() == "" })
}

func conditions(c *cluster) []Finding {
	var found []Finding
	// The operator cannot write without quorum, so a message may advise a deletion that was safe before and is fatal now.
	outdated := !c.Stock && (c.lostQuorum() || len(splitBrain(c))+len(revisionsDiffer(c)) > 0)
	for _, k := range c.badConditions() {
		// The links themselves were judged, and either have a finding or are contradicted.
		if outdated && k.severity() == Info || k.kind == linksDegraded && len(c.Links) > 0 && c.listed {
			continue
		}
		if c.OperatorAway && k.aboutHealth() && c.listed && len(c.voters(notAsked)) == 0 {
			// The members' own answers are newer.
			continue
		}
		f := Finding{
			Code: "EtcdCondition", Subject: k.subject(), Severity: k.severity(),
			Message:  fmt.Sprintf("%s reports %s=%s", k.source, k.kind, k.status),
			Evidence: []Citation{c.cite(k.source, "%s", words(": ", k.kind+"="+k.status+since(k.since), k.reason, strings.ReplaceAll(k.message, "\n", "; ")))},
			Remedy:   "act on the message above; for details, " + readOperatorLog,
		}
		if why := cmp.Or(k.firstCause(), k.reason); why != "" && f.Severity != Info && !outdated {
			f.Message += ": " + quote(why)
		}
		if f.topic() == slowDisk {
			f.Remedy = checkDisk
		}
		switch {
		case k.kind == "EtcdMembersAvailable" && k.status == "False" && len(c.voters(answers, fails)) == 0 && !c.OperatorAway:
			f.Code, f.Severity, f.Message = QuorumLost, Outage, "quorum is probably lost: "+f.Message
			f.Remedy = keepMembers + ". Check `etcdctl endpoint status --cluster` on each control-plane host"
		case k.source == SourceClusterOperator:
			f.Code = ClusterOperatorCondition
		case strings.HasSuffix(k.kind, "Degraded") && transient(k.kind) && !k.since.IsZero() && c.changing() && c.within(degradedInertia+c.Took, k.since):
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
		found = append(found, f)
	}
	return found
}

// transient reports whether a planned restart or a joining member can make a condition Degraded for a moment.
func transient(kind string) bool {
	return !strings.HasPrefix(kind, "Comparison") && !strings.Contains(kind, "Backup") && kind != linksDegraded
}

// harmsEtcd matches the alerts about a host that are a risk even as warnings.
var harmsEtcd = regexp.MustCompile(`^Node(Filesystem|Disk|RAID|Clock|Network|Bond|Memory|CPU|SystemSaturation|FileDescriptor)|ControlPlane(CPU|Memory)`)

func (c *cluster) severityOf(a Alert) Severity {
	topic := (&Finding{Subject: a.Name}).topic()
	switch {
	case a.OfHost && c.plannedWork(a.Subject) != "" && topic != "DiskFull", topic == MemberDown && c.restarting():
		return Info
	case a.Severity == "critical":
		return Critical
	}
	return warnIf(a.Severity != "info" && a.Severity != "none" && (!a.OfHost || harmsEtcd.MatchString(a.Name)))
}

func alerts(c *cluster) []Finding {
	var found []Finding
	sorted := slices.SortedStableFunc(slices.Values(c.Alerts), func(a, b Alert) int {
		return cmp.Or(cmp.Compare(a.Name, b.Name), cmp.Compare(a.Severity, b.Severity), cmp.Compare(a.Subject, b.Subject))
	})
	for i, a := range sorted {
		if i == 0 || a.Name != sorted[i-1].Name || a.Severity != sorted[i-1].Severity {
			found = append(found, Finding{
				Code: "AlertFiring", Subject: a.Name, Severity: Info, Remedy: words(": ", "follow the alert's runbook", cut(a.Runbook, maxQuote)),
			})
		}
		f := &found[len(found)-1]
		if a.OfHost && c.node(a.Subject) != nil {
			f.Members = distinct(append(f.Members, a.Subject))
		}
		f.Severity = graver(f.Severity, c.severityOf(a))
		f.Message = words(" for ", "the "+words(" ", a.Severity, "alert", a.Name)+" is firing", and(f.Members))
		if a.Summary != "" {
			f.Message += ": " + quote(a.Summary)
		}
		f.Evidence = append(f.Evidence, c.cite(SourceAlerts, "%s", words(": ", a.Subject, "firing"+since(a.Since), a.Summary)))
	}
	slices.SortStableFunc(found, func(a, b Finding) int { return rank(a.Severity) - rank(b.Severity) })
	if more := len(found) - maxAlerts; more > 0 {
		found = found[:maxAlerts]
		found[maxAlerts-1].Message += "; " + count(more, "more alert is", "more alerts are") + " not shown"
	}
	return found
}

func certificates(c *cluster) []Finding {
	if c.At.IsZero() {
		return nil
	}
	renew := "the operator should have renewed it: read its EtcdCertSignerControllerDegraded condition and its log"
	expired := Finding{Code: "CertificateExpired", Severity: Critical,
		Remedy: renew + ". If etcd is down, see " + c.manual("certificates-expired.md", "etcd certificates")}
	expiring := Finding{Code: "CertificateExpiring", Severity: Warning, Remedy: renew}
	note := func(f *Finding, cert Certificate, verb string) {
		text := fmt.Sprintf("%s %s %s", cert.Name, verb, stamp(cert.NotAfter))
		f.Message, f.Evidence = cmp.Or(f.Message, "certificate "+text), append(f.Evidence, c.cite(SourceCertificates, "%s", text))
	}
	for _, cert := range slices.SortedFunc(slices.Values(c.Certificates), func(a, b Certificate) int {
		return cmp.Or(a.NotAfter.Compare(b.NotAfter), cmp.Compare(a.Name, b.Name))
	}) {
		switch left := cert.NotAfter.Sub(c.At); {
		case cert.NotAfter.IsZero() || c.ofRemovedNode(cert.Name):
		case left <= 0:
			note(&expired, cert, "expired at")
		// A short-lived certificate is not due before the last fifth of its life.
		case left < min(expiryWarning, cert.NotAfter.Sub(cert.NotBefore)/5):
			if note(&expiring, cert, "expires at"); left < expiryCritical {
				expiring.Severity = Critical
			}
		}
	}
	var found []Finding
	for _, f := range []Finding{expired, expiring} {
		if more := len(f.Evidence) - 1; more > 0 {
			f.Message += fmt.Sprintf(" (and %d more)", more)
		}
		if f.Message != "" {
			found = append(found, f)
		}
	}
	return found
}

// ofRemovedNode reports whether a Secret is left over from a removed node.
func (c *cluster) ofRemovedNode(secret string) bool {
	for _, prefix := range []string{"etcd-peer-", "etcd-serving-metrics-", "etcd-serving-"} {
		if node, is := strings.CutPrefix(secret, prefix); is {
			return c.removed(node)
		}
	}
	return false
}
