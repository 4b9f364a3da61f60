// Package livegather collects from a running cluster what a must-gather holds about etcd, in memory, and hands it to the
// reader of must-gathers. So a running cluster and its must-gather get the same diagnosis.
//
// Gather changes nothing: it sends GET requests, and runs four etcdctl commands that only read in the etcd pods.
package livegather
