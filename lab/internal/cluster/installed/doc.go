// Package installed makes what a cluster has of etcd that was installed before the
// lab began: the data of the first members, and revision 1 of their pod on hosts and
// in the API, as the operator would have left them. The operator's own code renders
// the pod and writes the hosts' files.
package installed
