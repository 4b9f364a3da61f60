// Command performance replaces a member and restarts all of them beside a database of real size. It does so twice on this
// machine: by hand with plain etcd and etcdctl, and through the operator in the lab. It prints the figures of
// docs/performance.md, and whether they meet their goals.
//
//	performance BIN MEGABYTES
//
// BIN has etcdlab, the operator and the lab's parts. It fails if a case does not finish or sends a snapshot too many. A time
// that misses its goal is only printed.
package main
