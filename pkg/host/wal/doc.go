// Package wal reads etcd's write-ahead log (WAL), and changes a copy of it for a restore. etcd's own package does all
// reading and writing, so a WAL that is readable here is readable for etcd.
package wal
