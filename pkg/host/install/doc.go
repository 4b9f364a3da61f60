// Package install brings a revision of etcd's pod to a host, and what is not revisioned: this node's certificates, bundles, the
// list of members, and the program itself (rules R13.7, R13.10). Its pod has all of it mounted, so it asks no API server.
//
//	install.go   reads and checks everything before it replaces anything; the manifest comes last
//	check.go     what a host must not get
//	binary.go    brings etcd-member, and keeps the last one that has started etcd
//	script.go    brings cluster-backup.sh and others, which call this program
//	manifest.go  what the manifest of a static pod says
//	prune.go     deletes old revisions
package install
