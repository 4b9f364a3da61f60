// Package installer brings revisions of the etcd pod, and the files that have none, to the nodes. Who takes a revision and
// when is decided in pkg/decide/rollout.
//
//	plan.go        what follows from that and from the installer pods that are there
//	controller.go  does it if live facts give the same plan
//	conditions.go  what others read of it
//	pod.go         the installer pods
//	files.go       replaces old files that have no revision
//	binary.go      brings a new build of etcd-member to one host at a time
//	missing.go     remembers since when an etcd pod is gone
//	evidence.go    whether a completed pod says what its host has now
//
// library-go's installer controller has no question before it restarts a node. This one writes the same statuses,
// conditions and events, and its pods have the same names, so that library-go's other controllers find what they look for.
package installer
