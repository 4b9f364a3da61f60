// Package guard decides how many evictions etcd can bear now (rule R7). A guard is a pod that represents a voter: a drain
// must evict it, and the disruption budget over the guards decides whether it may.
//
//	budget.go  minAvailable of the budget, and what drains wait for
//	pods.go    which guards are created, kept and deleted
//
// Package pkg/operator/guard writes budget and guards.
package guard
