// Package etcdclient is the only way to etcd: it lists and probes members, adds, promotes and removes them, moves
// leadership, and defragments. Whether a change is safe is decided elsewhere.
//
//   - A member can only be added as a learner (invariant I3).
//   - Before a change the member list is read again, on the connection that sends the change, and compared with the one that
//     was judged (invariant I6): write.go.
//   - A removal is sent to a voter that remains (rule R6).
//   - A change without a definite answer, such as a timeout, is ErrOutcomeUnknown and never "refused" (rule R10.2):
//     errors.go.
//   - A member that hangs does not delay the others (rule R10.3).
//
// docs/adr/0003-etcd-client.md says why it has one connection to each member.
package etcdclient
