// Package monitoring does for the lab what OpenShift's monitoring does for a cluster: it
// configures a real Prometheus from the operator's ServiceMonitors and rules. At the end of a
// run it fetches alerts and series, and it writes series as input for promtool.
//
// Package plane runs Prometheus, oracle judges the alerts, and report draws the dashboard.
package monitoring
