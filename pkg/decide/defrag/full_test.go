package defrag

import (
	"slices"
	"testing"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
)

func TestHostsOfAFullEtcdTakeTurns(t *testing.T) {
	full := Database{Healthy: true, Bytes: 100, Used: 50, Limit: 100}
	small := Database{Healthy: true, Bytes: 50, Used: 50, Limit: 100}
	with := func(d Database, change func(*Database)) Database {
		change(&d)
		return d
	}
	all := func(s RoomStep) []RoomStep { return []RoomStep{s, s, s} }
	for name, test := range map[string]struct {
		voters []Database
		want   []RoomStep
	}{
		"the first makes room":      {[]Database{full, full, full}, []RoomStep{MakeRoom, WaitForTurn, WaitForTurn}},
		"then the second":           {[]Database{small, full, full}, []RoomStep{WaitForTurn, MakeRoom, WaitForTurn}},
		"all have room":             {[]Database{with(small, func(d *Database) { d.Used = 1 }), small, with(small, func(d *Database) { d.Bytes = 80 })}, all(LiftAlarms)},
		"nobody has deleted enough": {[]Database{with(full, func(d *Database) { d.Bytes, d.Used, d.Limit = 1000, 801, 1000 }), full, full}, all(WaitForDeletion)},
		"one does not answer":       {[]Database{full, full, with(full, func(d *Database) { d.Healthy = false })}, all(WaitForVoter)},
		"the limit is not known":    {[]Database{small, with(small, func(d *Database) { d.Limit = 0 }), small}, all(WaitForVoter)},
		"one member":                {[]Database{full}, []RoomStep{MakeRoom}},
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
