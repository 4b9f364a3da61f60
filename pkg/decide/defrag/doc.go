// Package defrag decides which member may be defragmented, and when (rule R18). etcd answers nothing while it does that. So a
// defragmentation gives way to everything else that takes a member away, and everything else waits for one that has begun.
//
// The package also predicts when the database will be full (growth.go), and decides what hosts do when it is (full.go).
package defrag
