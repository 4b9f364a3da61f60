// Package backupcmd has the commands `oc etcd backups` and `oc etcd backup`. Both run etcd-member in the etcd-backup
// containers, which alone can read the backups and reach the bucket. Only `backups s3://BUCKET` needs no cluster.
// A Shelf fetches backups and the journal in the same way.
package backupcmd
