// Package membership decides the next change of etcd's member list: add a learner, promote one, remove a member, or wait
// (rules R5 and R6). It returns one action (invariant I2), and every alternative that it refused with the rule that
// refused it.
//
//	remove.go    may this member be removed: dead, orphaned, learner
//	replaced.go  may this healthy voter be removed, now that its Machine is deleting
//	mend.go      may this voter be removed and join again, since its data are lost
//	order.go     which of several is removed first
//	promote.go   may this learner vote
//	add.go       does this node get a member
//	decide.go    one of them is chosen
//
// Package pkg/operator/membership carries the decision out.
package membership
