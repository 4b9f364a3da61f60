// Package snapshottest writes etcd snapshots for tests. test/integration/recover reads those of a real etcd.
package snapshottest
