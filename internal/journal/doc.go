// Package journal is the format in which a voter records all changes, and their replay onto a snapshot (rule R16.8).
// docs/file-formats.md describes the format.
//
// A change is a row of etcd's bucket "key", so a replay needs no etcd. Each segment repeats at least one revision of what
// it follows. A replay compares those, so it crosses no gap and joins no two histories.
//
//	segment.go  what a segment covers, and its frames
//	write.go    appends to a segment, and cuts a piece out of one
//	walk.go     the rows of a snapshot and of the segments that follow it
//	replay.go   the state at one revision, proved by etcd's hashes
//	plan.go     which segments follow each other, and which times they can restore
//	target.go   a time as people type it, and the revision that it means
package journal
