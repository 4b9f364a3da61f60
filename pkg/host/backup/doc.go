// Package backup makes, reads and keeps backups of etcd on its host (rule R16, invariant I14). It needs no API server, no
// registry and no quorum. docs/file-formats.md describes the format.
//
//	format.go     the manifest; internal/backupfile finds and checks backups
//	member.go     where the data come from, and whether they are those of the cluster
//	resources.go  what static pods need
//	take.go       makes one backup
//	encrypt.go    encrypts it
//	keep.go       makes one an hour
//	room.go       leaves room on the disk
//	status.go     reports the newest
//	try.go        restores one a day in a trial
//	offsite.go    copies the newest off site
//	record.go     records all changes in the journal
//	journal.go    keeps the journal within its room, checks it and reports on it
//	pieces.go     copies it off site
//	download.go   where a restore fetches and unpacks a backup
//	list.go       lists backups and copies
package backup
