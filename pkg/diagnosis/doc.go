// Package diagnosis judges the health of etcd from evidence, whichever operator runs the cluster and whether the evidence
// comes from a must-gather or from the API server.
//
// It reads no file and contacts nothing. A check is one function in one list. What was not looked at is reported as such,
// and never counts as healthy.
package diagnosis
