// Package keyspace tells which Kubernetes objects an etcd database has, and how two databases differ.
//
// It decodes only the few fields that hosts need. So it needs no Kubernetes scheme, and can run on them.
//
//	key.go       the type, namespace and name in a key
//	read.go      the changes and the live keys of a database file
//	contents.go  what a database says of itself, and of its cluster
//	diff.go      what a restore would undo
//	filter.go    picks some keys and the deletions out of many changes; meta.go finds their owners
//	secret.go    Secrets and ConfigMaps; encrypt.go for encryption at rest
package keyspace
