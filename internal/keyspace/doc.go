// Package keyspace tells which Kubernetes objects an etcd database has, and how two databases differ.
//
// It decodes no more of an object than a UID and a version. So it needs no encryption key and no Kubernetes scheme,
// and can run on hosts.
//
//	key.go       the type, namespace and name in a key
//	read.go      the changes and the live keys of a database file
//	contents.go  what a database says of itself, and of its cluster
//	diff.go      what a restore would undo
package keyspace
