// Package replacecmd is `oc etcd replace`. It reads the cluster, asks package replacement for the next step, and takes
// it. Its only writes are the creation of one Machine and the deletion of another; the operator does all the rest.
package replacecmd
