package diagnosis

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/internal/remedy"
	"github.com/openshift/cluster-etcd-operator/pkg/internal/timeouts"
)

const (
	// degradedInertia is how long both operators wait before a Degraded condition makes the ClusterOperator Degraded.
	degradedInertia = timeouts.DegradedInertia
	// A certificate that expires within these is a warning, and critical.
	expiryWarning, expiryCritical = 30 * 24 * time.Hour, 7 * 24 * time.Hour
	// maxAlerts bounds the findings about alerts.
	maxAlerts = 20

	readOperatorLog = "see " + remedy.OperatorLog
)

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
				Code: "AlertFiring", Subject: a.Name, Severity: Info, Remedy: words(": ", "follow the alert's runbook", shorten(a.Runbook, maxQuote)),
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
	match := namesSecret.FindStringSubmatch(secret)
	return match != nil && match[0] == secret && c.removed(match[1])
}
