// Package carry measures on a host, all the time, whether its member and its links to the other members are good enough
// for Raft (rule R21.6). One probe cannot show that: a drain retries until it meets a good moment.
//
//	record.go    turns samples into a facts.Weakness
//	member.go    samples reads, WAL syncs and free space
//	syncs.go     reads the WAL syncs from etcd's metrics
//	links.go     samples each peer that the operator has asked about
//	probe.go     one large request over a link, with the kernel's count of retransmissions
//	restarts.go  remembers crashes of the whole host
//
// The guard's probe and the operator read the same result.
package carry
