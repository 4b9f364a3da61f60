// Package backupfile opens a backup on an administrator's machine, wherever it is and however it was packed.
//
// It never changes the backup. What it has to decrypt or unpack goes into a private temporary directory.
//
//	open.go    finds the files of a backup
//	unpack.go  removes encryption and compression
//	check.go   checks the hashes, and reads the encryption keys
//	list.go    the list of backups that commands print
package backupfile
