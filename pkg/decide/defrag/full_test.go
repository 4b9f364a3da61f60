package defrag

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
)

func TestHostsOfAFullEtcdTakeTurns(t *testing.T) {
	full := Database{Healthy: true, Bytes: 100, Used: 50, Limit: 100}
	small := Database{Healthy: true, Bytes: 50, Used: 50, Limit: 100}
	with := func(d Database, change func(*Database)) Database {
		change(&d)
		return d
	}
	down := Database{}
	sized := func(bytes, used int64) Database {
		return Database{Healthy: true, Bytes: bytes, Used: used, Limit: 1000}
	}
	all := func(s RoomStep) []RoomStep { return []RoomStep{s, s, s} }
	for name, test := range map[string]struct {
		voters []Database
		want   []RoomStep
	}{
		"the first makes room":              {[]Database{full, full, full}, []RoomStep{MakeRoom, WaitForTurn, WaitForTurn}},
		"then the second":                   {[]Database{small, full, full}, []RoomStep{WaitForTurn, MakeRoom, WaitForTurn}},
		"all have room":                     {[]Database{with(small, func(d *Database) { d.Used = 1 }), small, with(small, func(d *Database) { d.Bytes = 80 })}, all(LiftAlarms)},
		"nobody has deleted enough":         {[]Database{with(full, func(d *Database) { d.Bytes, d.Used, d.Limit = 1000, 991, 1000 }), full, full}, all(WaitForDeletion)},
		"one does not answer":               {[]Database{full, full, with(full, func(d *Database) { d.Healthy = false })}, all(WaitForVoter)},
		"the limit is not known":            {[]Database{small, with(small, func(d *Database) { d.Limit = 0 }), small}, all(WaitForVoter)},
		"99 % in use":                       {[]Database{sized(1000, 990)}, []RoomStep{MakeRoom}},
		"99 % in use, defragmented":         {[]Database{sized(995, 991)}, []RoomStep{LiftAlarms}},
		"a large file with little to gain":  {[]Database{sized(900, 850)}, []RoomStep{LiftAlarms}},
		"a large file with more to gain":    {[]Database{sized(900, 849)}, []RoomStep{MakeRoom}},
		"the last one would stay full":      {[]Database{full, full, sized(1000, 999)}, all(WaitForDeletion)},
		"one is down, the others have room": {[]Database{down, small, small}, all(LiftAlarms)},
		"one is down, another could gain":   {[]Database{down, sized(900, 100), small}, all(LiftAlarms)},
		"one is down, another is full":      {[]Database{down, small, full}, all(WaitForVoter)},
		"a quorum has room, one is full":    {[]Database{small, small, full}, []RoomStep{WaitForTurn, WaitForTurn, MakeRoom}},
		"half of the voters are down":       {[]Database{down, down, small, small}, all(WaitForVoter)},
		"one member":                        {[]Database{full}, []RoomStep{MakeRoom}},
	} {
		t.Run(name, func(t *testing.T) {
			for i := range test.voters {
				test.voters[i].Member = facts.MemberID(i + 1)
			}
			slices.Reverse(test.voters)
			for i, want := range test.want {
				if got := StepOfHost(facts.MemberID(i+1), test.voters); got != want {
					t.Errorf("member %d: got %s, want %s", i+1, got, want)
				}
			}
		})
	}
}

// The table of Reasons cannot import this package, so a test ties its figures to the formula.
func TestTheRemedyForAFullDiskAsksForWhatIsNeeded(t *testing.T) {
	const used = 1 << 30
	fixed := DiskNeeded(0)
	want := fmt.Sprintf("%g times the database size in use, plus %d MiB", float64(DiskNeeded(used)-fixed)/used, fixed>>20)
	if got := (reason.Finding{Reason: reason.DefragmentationWaitsForRoom}).Unblock(); !strings.Contains(got, want) {
		t.Errorf("the remedy is %q, want %q in it", got, want)
	}
}
