// Package leader decides when leadership moves away from a slow disk (rule R18.5). Every write waits for the leader's
// WAL sync, and etcd holds no election for that as long as heartbeats arrive.
package leader
