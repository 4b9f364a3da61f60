// Package aggregated plays the operators of openshift-apiserver and oauth-apiserver, as far as etcd is concerned. Each keeps
// a Deployment of the real shape: one pod for each master Node, cordoned or not, replaced one at a time, with the members'
// addresses and the certificates that it had at its start. The pods only wait.
package aggregated
