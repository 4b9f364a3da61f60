// Package compare finds out whether the voters hold the same data and member lists, before and after each of them gets another etcd
// (rule R15.7), and once a day (rule R19). Package pkg/decide/rollout decides when, and what follows from it.
package compare
