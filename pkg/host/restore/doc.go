// Package restore lets etcd start again on this host with the data of a backup, as the only member of a new cluster (rule R17.1).
// pkg/decide/restore says when that may be.
//
//	restore.go  the steps; until the last one the old cluster goes on
//	sources.go  finds the newest data; refusals.go collects what speaks against the restore
//	check.go    whether the backup fits this host; keys.go for the encryption keys
//	keepkeys.go keeps the encryption keys that are in use now; keydata.go edits their Secrets
//	own.go      makes a backup of this host's present or earlier data
//	others.go   removes the other members from the old cluster; hosts.go asks them when it has no quorum
//	machines.go keeps the control-plane Nodes and Machines of the present
//	prepare.go  restores into a folder beside the data, and sees that etcd serves it
//	unpack.go   runs etcdutl
//	trust.go    lets the host and the restored data trust each other's CAs
//	offsite.go  tells the operator where off-site copies went before the restore
//	plan.go     what is lost, and how long it takes; undone.go lists the objects
//	present.go  reads this host's database, also while etcd has locked it
//	outdated.go whether the host has changed between the copy and the commit
//	disable.go  keeps etcd from starting with the data of the old cluster on this host
//
// The restored data are ready in one step. What follows is done by package start, at whichever start of etcd comes next: so a
// restore that was killed or lost power after that goes on without anybody.
package restore
