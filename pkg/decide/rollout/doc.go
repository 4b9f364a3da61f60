// Package rollout decides whether a revision of the static pods may be created, and which node may install it next
// (rule R8). An install restarts etcd on its node, so the other voters must keep quorum without it. It also decides when the voters
// are compared (comparisons.go).
//
// pkg/operator/revisions and pkg/operator/installer carry it out, and pkg/decide/guard holds drains back meanwhile.
package rollout
