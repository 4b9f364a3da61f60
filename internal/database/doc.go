// Package database reads and checks etcd's bbolt database while no etcd uses it.
//
// bbolt trusts its file. On a damaged one it can panic in its own goroutines, fault on the mapped file, or allocate
// without end. So it runs in a child process: the same binary, which this package's init function turns into a reader.
//
//	walk.go    starts the child and hands its keys to the caller
//	child.go   the child: the only code that reads through bbolt
//	schema.go  what etcd stores in the buckets, and whether that is intact
//	hash.go    the hash by which members compare their data
//	members.go the member list, and new peer URLs
//	derive.go  writes a snapshot with other keys
package database
