// Command etcd-member runs on the hosts of etcd members. It starts etcd, serves its health and metrics, backs it up, and installs
// what its pod needs. Under the name etcdctl it passes the members to the real etcdctl. It needs no API server.
package main
