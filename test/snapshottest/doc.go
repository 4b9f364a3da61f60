// Package snapshottest writes etcd snapshots and journals for tests. test/integration/recover reads those of a real etcd.
package snapshottest
