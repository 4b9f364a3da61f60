// Package gate answers one question: can etcd spare this voter now? Everything that takes a voter away asks it, and
// gets a Permit or the reason to wait (rule R21.1). The code that stops a voter needs that Permit.
//
//	gate.go     Ask, the purposes and the Permit
//	restart.go  installs, new addresses, defragmentations and holds
//	drain.go    the PodDisruptionBudget and the guards
//	remove.go   removals, repairs and advice
//	role.go     which role may stand in for which
//	quorum.go   who stays, and whether they can elect a leader; calls that may still land
//	carry.go    voters that answer, but cannot carry the quorum; the words for them and for links
//	leader.go   who may get a vote, and who may get leadership
//
// A function named check... returns why the answer is no, or the zero Finding if it has no objection. A weak voter answers
// probes, but its host has recently measured it as too slow or unsteady for Raft.
//
// The other packages of pkg/decide choose what is wanted and in which order. Only this package decides whether that is safe.
package gate
