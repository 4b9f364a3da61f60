// Package offsite copies backups to S3-compatible storage and fetches them again (rule R16.7). It also builds for macOS and
// Windows. docs/file-formats.md describes the objects.
//
//	settings.go  the keys of the etcd-offsite Secret, read from a directory
//	archive.go   the format of a copy, and its signature
//	store.go     the S3 client: proxy, CAs, timeouts and resumed downloads
//	cause.go     the kind of an error, and its text without credentials
//	upload.go    uploads one copy an hour, and reads it back
//	receipt.go   how hosts tell each other of a copy, and which copy stands in for another
//	rollback.go  how the operator learns that a restore has rolled back the Secret
//	list.go      finds the copies in a bucket
//	fetch.go     downloads, decrypts and verifies a copy
//	journal.go   uploads the journal in pieces
//	bucket.go    finds and fetches those
//	clusters.go  tells a clone from a restored cluster
//	unread.go    counts what a reader could not read
package offsite
