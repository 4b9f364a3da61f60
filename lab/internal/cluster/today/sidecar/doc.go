// Package sidecar is what runs beside etcd in the pod of the operator that OpenShift ships today, and before it. It does what that
// operator's programs do for a cluster that runs, by etcd's HTTP interface.
package sidecar
