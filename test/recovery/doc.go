// Package recovery tries every order of faults, restores and repairs in a cluster of three or five hosts. Hosts, the
// restore command and the operator move as the shipped decisions say: start.Decide, start.Fence, start.Superseded,
// Cluster.ToAsk, decide.About, and Decide, Phases, PlanKeys, FirstRevision and Later of package restore.
// How they gather their facts, what
// disable-etcd.sh and an activation do to the files, and etcd itself, are written here a second time.
//
// Six properties must hold in every state:
//
//   - One cluster: a cluster that a restore has replaced never has quorum again.
//   - Last copy: no program destroys the last copy of an acknowledged write. Backups do not count, since they are pruned.
//   - Readable: the API servers have each key with which an object is encrypted.
//   - Right advice: if quorum-restore.sh names a better host, that one has later data, and can be passed over if it is
//     damaged. It never asks to disable a voter that has quorum.
//   - Rising revisions: a restored cluster begins above all that clients have seen, given a right clock or the bucket.
//   - Way back: all hosts can become voters again without a further fault, and without a restore unless quorum is lost
//     for good. There is one known exception, which takes two restores: see wronglyFenced.
//
// The first property cannot hold without assumptions. They are listed in assumptions.go, and a test shows that each one is
// needed.
//
// Raft is taken to be correct: a cluster has one committed member list, and members that reach a quorum catch up at
// once. Links fail in both directions. All API servers have the same keys, and only hosts without a member miss a new CA.
// The bucket has each write at once. A rebuild is on the first host, at its old address.
// Revisions of the pod, guards and hooks are left to package model and to the lab.
package recovery
