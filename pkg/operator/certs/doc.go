// Package certs owns etcd's certificates as Secrets and ConfigMaps of openshift-etcd (rule R14): two signers, the bundles of
// CAs that members trust, and what each member and client presents. Names, annotations and contents are those of the operator
// that OpenShift shipped before, so that either can take over from the other without issuing anything anew.
//
//	controller.go  when to check what is stored, and the order of the steps
//	authority.go   signers and bundles
//	leaf.go        certificates of members and clients
//	wake.go        goes on after a sleep in which all of them expired
//	restored.go    trusts the CAs of the hosts after a restore across a rotation
//	probe.go       whom members and API servers trust, and what members serve
//	store.go       how Secrets are written, and copies for other namespaces
//	initial.go     what a new cluster begins with, for `render`
//
// pkg/decide/certificates decides what may happen next. Others bring certificates to the hosts.
//
// Of library-go's certrotation it takes the annotations and labels only. The rest would replace a signer that has none, call
// a lost write a success, and believe any clock.
package certs
