// Package transfer reads from a member's files how far the leader's snapshot has got (rule R5.3). etcd reports that nowhere.
// It receives into member/snap/tmp*, renames that to INDEX.snap.db, writes a .snap file and its WAL, and renames the
// snapshot to db.
package transfer
