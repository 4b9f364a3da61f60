// Package targetconfig writes ConfigMap etcd-pod, from which the static pods of all nodes are installed. pod.go renders
// the pod, settings.go reads what people can set. Whatever changes here restarts each member once, so nothing that comes
// and goes with nodes, members or builds of the operator may enter (rules R8.6, R12.1, R13.1).
package targetconfig
