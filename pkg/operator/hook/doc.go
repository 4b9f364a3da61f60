// Package hook carries out what pkg/decide/hook decides: it adds, repairs and removes the operator's pre-drain hook on
// control-plane Machines (rule R4). It first confirms the decision on live facts.
//
//	write.go       writes the hook to a Machine of the Machine API
//	clusterapi.go  writes it to a Machine of Cluster API
//	drain.go       drains a node where Cluster API would not
//	strips.go      if somebody keeps removing it: waits longer each time, and names who that may be
package hook
