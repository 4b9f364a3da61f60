// Package etcd is etcd 3.6.5 in memory, on the real Raft library. It passes the contract suite that real etcd passes.
//
//	cluster.go  the clock, the lock, and the links between members
//	server.go   one process and its Raft loop
//	data.go     what outlasts a process
//	conn.go     how a call reaches a server, and the calls about data
//	members.go  the calls that change the member list, with etcd's checks
//	client.go   the same calls for the lab's observer and load
//
// The log is never compacted, so a new member replays it and gets no snapshot.
package etcd
