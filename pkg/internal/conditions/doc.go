// Package conditions declares each condition of the etcd resource once: its good status, its severity and its effect on
// the ClusterOperator. The operator, the diagnosis, the reference page and the rollback command all use this table.
package conditions
