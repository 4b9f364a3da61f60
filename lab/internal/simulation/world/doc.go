// Package world plays a scenario against the real operator, in a bubble of testing/synctest.
//
//	world.go        an installed cluster, and its clock
//	operator.go     the real election and the real operator, with their way to the hosts
//	process.go      how requests travel, and how they are delayed and lost
//	intercept.go    how a scenario holds them back
//	host.go         a host and its faults
//	kubelet.go      its Node and its pods
//	install.go      what an installer pod does, and which certificates a host accepts
//	etcdpod.go      the static pod, with the real decisions about starting and leaving
//	measure.go      the real measurements of members and links, on simulated samples
//	controllers.go  stand-ins for Kubernetes' controllers
//	machines.go     and for the Machine API
//	apiservers.go   and for the API servers' operators
//
// All state is behind the lock of the etcd.Cluster. A function that takes a context takes that lock itself; all others
// need it held.
package world
