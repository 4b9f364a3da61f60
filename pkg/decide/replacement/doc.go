// Package replacement decides the next step of `oc etcd replace`. It is pure, and keeps no state: the step follows from
// the cluster as it is, so a run that was interrupted continues where it stopped.
//
// Whether a Machine may be deleted is not decided here. The operator's own decisions are asked what they would do if it
// were deleted now.
package replacement
