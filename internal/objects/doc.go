// Package objects reads Kubernetes objects out of an etcd snapshot, and prints them so that `oc create` recreates them.
//
// It needs no cluster and never writes to one. Values wait in a temporary file, so that memory does not grow with them.
//
//	store.go     the latest values of the keys that matter
//	history.go   which changes those are, and what was deleted
//	decrypt.go   encryption at rest
//	decode.go    protobuf, JSON and CBOR
//	unknown.go   whether decoding lost fields
//	choose.go    the namespace, type or object that was asked for
//	omit.go      what controllers make again
//	finished.go  what has run once, and must not run again
//	rollout.go   workloads whose pods do not run the newest template
//	special.go   the table of the types for which these general rules are not enough
//	volumes.go   claims, snapshots and disks, whose data may have survived
//	clean.go     the fields that belonged to the old object
//	version.go   built-in versions that are no longer served
//	yaml.go      the YAML of one object
//	recover.go   the order, the output and the notes
//	timeline.go  the versions of some objects in the journal
//	changes.go   prints those of one object
//	deletions.go groups the deletions in the journal, and deleted.go lists them
//	pick.go      which deletion is meant, and undo.go recovers what it took
//	moment.go    recovers the state at a time
//	live.go      what the output must keep of objects that exist now
//	secrets.go   what is confidential
//	bulky.go     objects that would take too much memory to decode
//	verify.go    whether a backup has the keys for its objects
package objects
