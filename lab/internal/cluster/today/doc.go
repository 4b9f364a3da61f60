// Package today makes a cluster as the operator leaves it that OpenShift ships today: its objects, its files on hosts and its
// etcd pods. So the lab sees whether this operator can take over, and give back. It shares no code with this operator, and knows the other one
// by what that publishes.
//
//	certificates.go  signers and certificates, issued as that operator issues them
//	objects.go       what the API has
//	host.go          what a host has
//	pod.yaml         the etcd pod; package sidecar is what runs beside etcd
//	operator.go      the way back: library-go's real controllers and installer pods, set up as in that operator
//	judge.go         which certificates it would issue if it came back
package today
