// Package members reports on etcd's members (rule R9.3): conditions EtcdMembersAvailable, EtcdMembersDegraded,
// EtcdMembersProgressing, EtcdPeerLinksDegraded and EtcdMembersControllerDegraded, and ConfigMap etcd-members with the role,
// health, version, database size and broken links of each (docs/adr/0009-where-members-and-waits-can-be-read.md). No decision
// of the operator reads these reports. The installer waits for EtcdRunningInCluster (rule R15.2).
package members
