// Package rebuild brings a cluster back when all control-plane hosts are gone (rule R17.11).
//
//	parts.go         what a new host needs, and whether a backup has it
//	certificates.go  those of the first member; when the backup's own expire
//	ignition.go      the input of the release's machine config server
//	directory.go     writes all of that for the administrator
//	rebuild.sh       runs on the new host: it has the backup's own installer and restore do the work
//	observe.go       reads from the restored API what pkg/decide/restore needs for the last step
//	finish.go        takes the lost hosts out of the restored API, and lets the new one in
//
// The host runs the images of the backup, so it may use only what the oldest release has.
package rebuild
