// Package diagnosis judges the health of etcd, whichever operator runs the cluster. Who the members are, whether they are
// healthy and who owns them comes from the facts that the decisions use. The evidence adds what facts leave out: logs,
// certificates, alerts, and answers of etcd that contradict each other.
//
// After the checks, waits.go and machines.go follow each unfinished operation to what it waits for.
//
// It reads no file and contacts nothing. A check is one function in one list. What was not looked at is reported as such,
// and never counts as healthy.
package diagnosis
