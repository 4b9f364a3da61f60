// Package membership decides the next change of etcd's member list: add a learner, promote one, remove a member, update a
// peer URL, or wait (rules R5 and R6). It returns one action (invariant I2), and every alternative that it refused with
// the rule that refused it.
//
//	decide.go      asks the files below, and chooses one change; decision.go is the result
//	add.go         does this node get a learner
//	promote.go     may this learner vote; transfer.go: how far its snapshot is
//	remove.go      may this member be removed: dead, orphaned, learner, bootstrap
//	replaced.go    may this healthy voter be removed, now that its Machine is deleting
//	apiservers.go  can the API servers do without it
//	repair.go      may this voter be removed and join again, since its data is lost or its vote is false
//	order.go       which of several is removed first, and who leads next
//	address.go     does this voter need a new peer URL
//	size.go        growth from one voter; migration.go: Machines that move to Cluster API
//	cause.go       why a member is down; placement.go: warnings about zones
//	cluster.go     stray alarms, members of other clusters, and surplus Nodes
//	busy.go        whether a change is under way
//
// Package pkg/operator/membership carries the decision out.
package membership
