// The command cluster-etcd-operator-tests-ext is the operator's extension of openshift-tests. Its tests run against the cluster
// that KUBECONFIG names, and change it.
package main
