// Package decide asks the cores about one Snapshot. About is the way in, for the operator, for explain and for tests.
//
// The cores are below this folder, one question each:
//
//	membership  Which member is added, promoted or removed next?
//	hook        Which Machine keeps the hook that holds back its drain?
//	guard       How many guards must stay, so that a drain waits?
//	rollout     May a revision of the etcd pods be created, and which node takes it next?
//	defrag      Which member may be defragmented now?
//	leader      Does leadership move away from a slow disk or a broken link?
//
// They share package facts (what was seen), package reason (what is said) and package gate (whether etcd can spare a voter).
// The guard is asked last, since it closes its budget for the node whose voter is about to be away.
//
// Packages backup, certificates and restore are cores too. They judge other facts, so their users ask them directly.
//
// Nothing below this folder writes, logs, or reads an API, a file or a clock.
package decide
