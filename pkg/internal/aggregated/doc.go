// Package aggregated knows openshift-apiserver and oauth-apiserver, the API servers that Deployments run: where their
// pods are, and which etcd endpoints a pod has started with. It contacts nothing.
package aggregated
