// Package plane is the lab's control plane as a whole: it brings up network,
// hosts, etcd, API server, controllers and objects in the order of a real
// bootstrap, plays those that the lab does not run, and reports their state.
package plane
