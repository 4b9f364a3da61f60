package manifests

import (
	"slices"
	"testing"
)

// The CRD fills in a missing action, and the cluster version operator then rewrites the object in each reconcile.
func TestEachRelabelingNamesItsAction(t *testing.T) {
	for _, monitor := range decoded[serviceMonitor](t, "ServiceMonitor") {
		for _, e := range monitor.Spec.Endpoints {
			for _, r := range slices.Concat(e.Relabelings, e.MetricRelabelings) {
				if r.Action == "" {
					t.Errorf("%s: %+v has no action", monitor.Name, r)
				}
			}
		}
	}
}

// OpenShift's conformance tests fail for a critical alert without a runbook_url.
func TestCriticalAlertsLinkToPublishedPages(t *testing.T) {
	const openShift, etcd = "https://github.com/openshift/runbooks/blob/master/alerts/cluster-etcd-operator/", "https://etcd.io/docs/v3.6/"
	// Add only a page that you have read. The alert's description must say where it is wrong for this operator.
	published := []string{
		openShift + "etcdInsufficientMembers.md", openShift + "etcdNoLeader.md", openShift + "etcdMembersDown.md",
		openShift + "etcdHighFsyncDurations.md", openShift + "etcdDatabaseQuotaLowSpace.md",
		openShift + "etcdSignerCAExpirationCritical.md", etcd + "op-guide/data_corruption/",
	}
	for _, r := range rules(t) {
		url := r.Annotations["runbook_url"]
		if (url != "" || r.Labels["severity"] == "critical") && !slices.Contains(published, url) {
			t.Errorf("%s: runbook_url %q is not a page that is known to exist", r.Alert, url)
		}
	}
}
