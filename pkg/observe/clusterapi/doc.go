// Package clusterapi finds and decodes the Machines of Cluster API, without depending on its module.
//
//	discover.go  whether the cluster has such Machines, and in which API version
//	machine.go   the fields that the operator reads, and their form as a Machine of the Machine API
package clusterapi
