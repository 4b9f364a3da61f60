package restore

import (
	"fmt"
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason/reasontest"
)

func TestWhatHappensNext(t *testing.T) {
	host := func(number int, runs facts.Fact) Host {
		return Host{Name: fmt.Sprintf("master-%d", number), Member: facts.MemberID(number), Runs: runs}
	}
	lost := func(h Host) Host { h.Lost = true; return h }
	later := func(h Host) Host { h.Revision = 11; return h }
	on, off, silent := facts.True, facts.False, facts.Unknown
	seen := map[reason.Reason]bool{}
	for name, test := range map[string]struct {
		quorum facts.Fact
		others []Host
		free   int64
		want   string
		own    bool
	}{
		"the only host": {facts.Unknown, nil, 1, "Restore [RestorePossible ]", false},
		"the last voter of a cluster with quorum":                     {facts.True, nil, 1, "Restore [RestorePossible ]", false},
		"with quorum, who does not answer is removed first":           {facts.True, []Host{host(1, on), host(2, silent)}, 1, "Remove 2 [RestoreRemovesMember master-2]", false},
		"with quorum, nobody has to name who does not answer":         {facts.True, []Host{host(1, on)}, 1, "Remove 1 [RestoreRemovesMember master-1]", false},
		"without quorum, another host runs":                           {facts.False, []Host{host(1, on), lost(host(2, silent))}, 1, "Refuse [RestoreWaitsForHost master-1]", false},
		"a host that runs is not lost":                                {facts.False, []Host{lost(host(1, on))}, 1, "Refuse [RestoreWaitsForHost master-1]", false},
		"a refusal names all hosts":                                   {facts.Unknown, []Host{host(1, on), host(2, silent)}, 1, "Refuse [RestoreWaitsForHost master-1 RestoreWaitsForSilent master-2]", false},
		"one is disabled, and the other one is named as lost":         {facts.Unknown, []Host{host(1, off), lost(host(2, silent))}, 1, "Restore [RestorePossible ]", false},
		"the disk is full, and nothing is taken from the cluster":     {facts.True, []Host{host(1, on)}, 0, "Refuse [RestoreWaitsForRoom ]", false},
		"own data, while the cluster has quorum":                      {facts.True, []Host{host(1, on)}, 1, "Refuse [QuorumNotLost ]", true},
		"own data, while the others have quorum":                      {facts.Unknown, []Host{later(host(1, on)), {Runs: on, Serves: true}}, 1, "Refuse [QuorumNotLost ]", true},
		"own data, and another host has later ones":                   {facts.False, []Host{later(host(1, on))}, 1, "Refuse [LaterDataElsewhere master-1]", true},
		"T7 of two hosts with later data the best is named":           {facts.False, []Host{later(host(1, on)), {Name: "best", Revision: 12}}, 1, "Refuse [LaterDataElsewhere best]", true},
		"own data, and another host has the same":                     {facts.False, []Host{{Runs: off, Revision: 10}}, 1, "Restore [RestorePossible ]", true},
		"own data, and a host that is called lost reports its record": {facts.False, []Host{{Name: "b", Lost: true, Recorded: 1}}, 1, "Refuse [RestoreWaitsForHost b]", true},
		"own data, and a disabled host reports its record":            {facts.False, []Host{{Runs: off, Recorded: 9}}, 1, "Restore [RestorePossible ]", true},
		"own data, and the other host is lost":                        {facts.Unknown, []Host{lost(host(1, silent))}, 1, "Restore [RestorePossible ]", true},
		"a backup, and a host that is called lost reports its record": {facts.False, []Host{{Name: "b", Lost: true, Recorded: 9}}, 1, "Refuse [RestoreWaitsForHost b]", false},
		"a host that is called lost answers without a record":         {facts.False, []Host{{Name: "b", Lost: true, Answers: true}}, 1, "Refuse [RestoreWaitsForHost b]", false},
		"own data, and later data was outvoted":                       {facts.False, []Host{{Runs: off, Revision: 11, Outvoted: true}}, 1, "Restore [RestorePossible ]", true},
		"another host was restored since the copy":                    {facts.False, []Host{{Runs: off, Recorded: 100}}, 1, "Refuse [RestoreOutdated ]", false},
		"a host that is called lost has an unknown CA":                {facts.False, []Host{{Name: "b", Lost: true, UnknownCA: true}}, 1, "Refuse [RestoreFindsStranger b]", false},
		"own data of the only host":                                   {facts.False, nil, 1, "Restore [RestorePossible ]", true},
		"a backup, and another host has later data":                   {facts.False, []Host{later(lost(host(1, silent)))}, 1, "Restore [RestorePossible ]", false},
	} {
		d := Decide(Situation{Quorum: test.quorum, Others: test.others, Free: test.free, Need: 1, Own: test.own, Revision: 10, Ceiling: 100})
		var why []string
		for _, f := range d.Why {
			why = append(why, string(f.Reason)+" "+f.Subject)
			seen[f.Reason] = true
			reasontest.Complete(t, f)
		}
		got := string(d.Step)
		if d.Member != 0 {
			got += fmt.Sprintf(" %d", uint64(d.Member))
		}
		if diff := cmp.Diff(test.want, fmt.Sprintf("%s %s", got, why)); diff != "" {
			t.Errorf("%s: %s", name, diff)
		}
	}
	// The operator finds these, after the restore.
	seen[reason.FormerClusterServes], seen[reason.FormerHostUnverified], seen[reason.FormerHostsUnknown] = true, true, true
	for _, entry := range reason.Entries {
		if entry.Group == "Restores" && (entry.Rule == reason.R17_1 || entry.Rule == reason.R17_5) && !seen[entry.Reason] {
			t.Errorf("no situation has %s", entry.Reason)
		}
	}
}

func TestForceOverridesLaterDataAndNoOtherRefusal(t *testing.T) {
	for want, s := range map[reason.Reason]Situation{
		reason.RestorePossible:      {Others: []Host{{Runs: facts.False, Revision: 1}}},
		reason.RestoreWaitsForHost:  {Others: []Host{{Runs: facts.True, Revision: 1}}},
		reason.RestoreOutdated:      {Rotated: true},
		reason.RestoreFindsStranger: {Others: []Host{{UnknownCA: true, Lost: true}}},
	} {
		s.Own, s.Force = true, true
		if d := Decide(s); d.Why[0].Reason != want {
			t.Errorf("got %+v, want %s", d, want)
		}
	}
}

func TestARefusalSaysHowMuchRoomIsEnough(t *testing.T) {
	if why := Decide(Situation{Free: 5<<20 - 1, Need: 7 << 20}).Why[0]; why.Have != 4 || why.Need != 8 {
		t.Errorf("got %+v", why)
	}
}

func TestTheNewestRevisionThatAnyHostRemembers(t *testing.T) {
	for want, s := range map[string]Situation{
		"2 []":  {Revision: 2, Recorded: 1, Quorum: facts.True, Others: []Host{{Name: "a"}}},
		"3 [a]": {Revision: 2, Recorded: 3, Others: []Host{{Name: "a"}, {Name: "b", Revision: 1}}},
		"4 [b]": {Revision: 2, Others: []Host{{Name: "a", Revision: 4}, {Name: "b", Recorded: 3}}},
		"5 []":  {Revision: 2, Others: []Host{{Name: "a", Revision: 4, Recorded: 5}}},
	} {
		if got := fmt.Sprint(Newest(s)); got != want {
			t.Errorf("%+v: got %s, want %s", s, got, want)
		}
	}
}

// truth is what another host is really like.
type truth struct {
	name string
	// runs: etcd runs there. returns: it would start on the old data when the host is switched on, or is seen again.
	runs, returns bool
	// seen is what this host finds out.
	seen facts.Fact
	// lost: a person says that it is switched off, and is right.
	lost bool
}

var truths = []truth{
	{"answers", true, true, facts.True, false},
	{"cut off", true, true, facts.Unknown, false},
	{"switched off", false, true, facts.Unknown, false},
	{"switched off, and named as lost", false, false, facts.Unknown, true},
	{"disabled", false, false, facts.False, false},
}

// Each cluster of up to five voters, each of the others in each of these states: only one cluster lives (invariant I16).
func TestNoOtherHostCanGoOnWithTheOldCluster(t *testing.T) {
	worlds, restored := 0, 0
	var play func(others []truth)
	play = func(others []truth) {
		worlds++
		if restores(t, others) {
			restored++
		}
		if len(others) == 4 {
			return
		}
		for _, next := range truths {
			play(append(slices.Clone(others), next))
		}
	}
	play(nil)
	t.Logf("%d small worlds, %d end in a restore", worlds, restored)
	if restored == 0 || restored == worlds {
		t.Error("either nothing is restored, or nothing refused")
	}
}

// restores plays one restore until it ends, and checks each step.
func restores(t *testing.T, others []truth) bool {
	t.Helper()
	// Those that have a vote, by number.
	voters := map[int]truth{}
	for i, h := range others {
		voters[i+1] = h
	}
	hasQuorum := func() bool {
		serving := 1
		for _, h := range voters {
			if h.seen.Holds() {
				serving++
			}
		}
		return serving > (len(voters)+1)/2
	}
	quorum := hasQuorum()
	for {
		s := Situation{Quorum: facts.Known(quorum), Need: 1, Free: 1}
		for i := 1; i <= len(others); i++ {
			if h, votes := voters[i]; votes {
				s.Others = append(s.Others, Host{Name: h.name, Member: facts.MemberID(i), Runs: h.seen, Lost: h.lost})
			}
		}
		d := Decide(s)
		switch d.Step {
		case Remove:
			delete(voters, int(d.Member))
			if !quorum || !hasQuorum() {
				t.Errorf("%v: removing member %d loses quorum", others, d.Member)
				return false
			}
		case Refuse:
			if quorum {
				t.Errorf("%v: refused although the cluster has quorum", others)
			}
			return false
		case Restore:
			for _, h := range voters {
				if h.runs || h.returns {
					t.Errorf("%v: the one that is %s can go on with the old cluster", others, h.name)
				}
			}
			return true
		}
	}
}

func TestAllRefusalsComeTogether(t *testing.T) {
	var got []reason.Reason
	for _, f := range Refusals(Situation{Own: true, Need: 1, Others: []Host{{Name: "a", Runs: facts.True, Revision: 2}, {Name: "b"}}}) {
		got = append(got, f.Reason)
	}
	if !slices.Equal(got, []reason.Reason{reason.RestoreWaitsForRoom, reason.LaterDataElsewhere, reason.RestoreWaitsForHost, reason.RestoreWaitsForSilent}) {
		t.Error(got)
	}
}
