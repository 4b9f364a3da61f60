// Package backupfile is the only code that finds, chooses, unpacks and checks a backup. A restore and `oc etcd verify`
// both call Open and Check, so they agree on which backup is meant and on whether it is intact.
//
// It never changes the backup. What it has to fetch, decrypt or unpack goes into a private directory.
//
//	find.go     the names of a backup's files, and which backup in a directory is the newest
//	open.go     opens a directory, a file or an off-site copy
//	unpack.go   removes encryption, compression, tar and zip
//	check.go    the hashes, the database and the manifest
//	archive.go  the archive of static pods, and the encryption keys in it
//	shelf.go    where backups lie with their journal: a directory, the hosts or the bucket
//	past.go     chooses and fetches what leads to a moment
//	moment.go   makes an ordinary backup of that moment
//	latest.go   how far the data in a directory or a bucket reaches
//	rebuild.go  what a rebuild tells the restore on a new host
//	run.go      reads some keys and the deletions out of a backup and the journal after it
//	remote.go   has the hosts do that, so that little is transferred
//	list.go     the list of backups that commands print
package backupfile
