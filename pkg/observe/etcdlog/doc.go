// Package etcdlog counts the events in etcd's container logs, in constant memory.
//
// It takes the JSON lines of etcd 3.5 and later: bare, behind the time that `oc logs --timestamps` adds, or as CRI-O stores
// them. It scans for the few fields that it needs, because a JSON decoder would take minutes for gigabytes.
package etcdlog
