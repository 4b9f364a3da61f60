// Package metrics has the operator's Prometheus metrics (rule R9.4): members by role and health, the current action and its
// Reason, what rules refuse, and how far each replacement of a machine is. docs/metrics.md lists them.
//
// The series come from the latest pass when they are asked for, so those of members that are gone vanish. Only the times of
// replacements are remembered, in ConfigMap etcd-replacements of openshift-etcd.
package metrics
