package defrag

import (
	"cmp"
	"slices"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
)

// roomyPercent is how much of its limit a database may have when the alarm is lifted.
const roomyPercent = 80

// Database is what a voter says of its own.
type Database struct {
	Member facts.MemberID
	// Healthy: the member serves a linearizable read.
	Healthy bool
	// Bytes are the size of the file, Used is what is no free space, Limit is the quota. 0 is unknown.
	Bytes, Used, Limit int64
}

// RoomStep is what a host does for its member so that etcd accepts writes again.
type RoomStep string

// The steps. The host's log has these words.
const (
	WaitForVoter    RoomStep = "a voter does not answer. It may be defragmenting; if it is lost, remove it with etcdctl member remove"
	WaitForDeletion RoomStep = "delete objects until a fifth of the quota is free"
	WaitForTurn     RoomStep = "another member defragments its database"
	MakeRoom        RoomStep = "this member defragments its database"
	LiftAlarms      RoomStep = "all voters have room again, so this host lifts the alarms. If a learner raises one again, remove the learner"
)

// StepOfHost returns the step of a member's host while there is an alarm NOSPACE (rule R18.3). All hosts ask the same question, and
// the members take turns by id. So one is away at a time, without an operator.
func StepOfHost(own facts.MemberID, voters []Database) RoomStep {
	voters = slices.SortedFunc(slices.Values(voters), func(a, b Database) int { return cmp.Compare(a.Member, b.Member) })
	next := slices.IndexFunc(voters, func(d Database) bool { return isLarge(d.Bytes, d.Limit) })
	switch {
	case slices.ContainsFunc(voters, func(d Database) bool { return !d.Healthy || min(d.Limit, d.Bytes, d.Used) <= 0 }):
		return WaitForVoter
	case next < 0:
		return LiftAlarms
	case isLarge(voters[next].Used, voters[next].Limit):
		return WaitForDeletion
	case voters[next].Member != own:
		return WaitForTurn
	}
	return MakeRoom
}

func isLarge(size, limit int64) bool { return size*100 > limit*roomyPercent }
