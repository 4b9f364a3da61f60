// Package twins stands in for what OpenShift runs around Cluster API's Machine controller.
//
//	sync.go      gives each Machine a twin in Cluster API, copies hooks and deletions, and migrates on request
//	provider.go  the infrastructure provider: a LabMachine is a host of the same name
package twins
