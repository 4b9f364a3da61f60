// Package start decides how an etcd member starts on its host, and starts it (rule R12.2).
//
// Decide is a pure function of what is in the data directory, what the cluster answers, and what the host remembers; its
// test goes through every combination. Everything else here finds these facts or carries the decision out:
//
//	data.go      whose data are in the data directory
//	host.go      what the host remembers
//	damage.go    checks the WAL and the database before etcd starts
//	compare.go   compares the data with that of a majority of the voters
//	fence.go     whether a backup may have been restored on another host; others.go asks the hosts
//	routes.go    what other hosts ask this one for, and whether one of them is disabled
//	restored.go  takes restored data, and keeps disabled ones from starting
//	address.go   hosts that have moved, and the addresses that an administrator has given for them
//	aside.go     sets old data aside, and says which archives may be deleted
//	space.go     whether there is room to join, and to defragment the database first
//	probes.go    answers the probes of the pod with the reason for a wait
//	status.go    tells the operator that reason by a code
//	run.go       repeats the decision until etcd can start, and starts it once its ports are free
//	priority.go  lets etcd run and write before others, and trial restores after them
//
// It runs in etcd's own container, before etcd takes its place in the same process. It knows no Kubernetes: a host must be
// able to start its member without an API server.
package start
