// Package wal reads etcd's write-ahead log, and changes a copy of it for a restore. etcd's own
// package for that would bring its whole server into the program that runs on hosts.
package wal
