// Package rebuild brings a cluster back when all control-plane hosts are gone (rule R17.11).
//
//	parts.go         what a new host needs, and whether a backup has it
//	staticpods.go    where their files come from if the backup is an arbiter's
//	old.go           the hosts, cluster IDs and revisions that the old cluster may have had
//	certificates.go  those of the first member; when the backup's own expire
//	ignition.go      the input of the release's machine config server
//	directory.go     writes all of that for the administrator
//	ignition.sh      runs that server once; restore.sh brings the files to the new host
//	rebuild.sh       runs on the new host: it has the backup's own installer and restore do the work
//	observe.go       reads from the restored API what pkg/decide/restore needs for the last step
//	finish.go        takes the lost hosts out of the restored API, and lets the new one in
//
// The host runs the images of the backup, so it may use only what the oldest release has.
package rebuild
