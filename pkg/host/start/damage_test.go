package start

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"go.etcd.io/raft/v3/raftpb"

	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
	"github.com/openshift/cluster-etcd-operator/pkg/host/wal"
)

// test/integration/etcd has real files.
func TestAWALMustReachWhatIsKnownOfIt(t *testing.T) {
	for name, test := range map[string]struct {
		commit, applied uint64
		leader          etcdclient.Acknowledged
		headless, want  bool
	}{
		"all agree":                       {commit: 10, applied: 10, leader: etcdclient.Acknowledged{Term: 3, Index: 10}},
		"nothing else is known":           {},
		"its commit index is beyond it":   {commit: 11, want: true},
		"the database is ahead":           {applied: 11, want: true},
		"the leader knows of more":        {leader: etcdclient.Acknowledged{Term: 3, Index: 11}, want: true},
		"it has also lost the new term":   {leader: etcdclient.Acknowledged{Term: 4, Index: 11}, want: true},
		"a deposed leader knows of more":  {leader: etcdclient.Acknowledged{Term: 2, Index: 11}},
		"the newest file has no metadata": {headless: true, want: true},
	} {
		log := wal.Log{HardState: raftpb.HardState{Term: 3, Commit: test.commit}, LastIndex: 10, Headless: test.headless}
		if got := lostEnd(log, test.applied, test.leader); (got != "") != test.want {
			t.Errorf("%s: got %q", name, got)
		}
	}
}

func TestOnlyAMajorityOfAllVotersJudgesData(t *testing.T) {
	for _, test := range []struct {
		voters int
		votes  string
		want   verdict
	}{
		{1, "same", agrees}, {2, "same a", undecided}, {3, "same", undecided}, {3, "same a", undecided},
		{3, "same a same", agrees}, {3, "same a a", differs}, {3, "same a b", undecided}, {4, "same same a a", undecided},
		{5, "same a a", undecided}, {5, "same a a b", undecided}, {5, "same a same a a", differs},
	} {
		if got := judge(test.voters, strings.Fields(test.votes)); got != test.want {
			t.Errorf("%+v: got %d", test, got)
		}
	}
}

// R12.2
func TestAVoterWhoseLogLostItsEndNeverVotesAgain(t *testing.T) {
	data := datas["of a listed member"]
	for marker, without := range map[string]Step{lostEndFile: Wait, differsFile: Wait, "": StartOnData} {
		c, broken := Config{DataDirectory: t.TempDir()}, Data{}
		if err := os.Mkdir(filepath.Join(c.DataDirectory, memberFolder), 0o700); err != nil {
			t.Fatal(err)
		}
		if marker == "" {
			broken = data
		} else if err := c.mark(t.Context(), marker, "evidence"); !errors.Is(err, errDamaged) {
			t.Fatal(err)
		}
		for list, want := range map[string]Step{"nobody answers": without, "this host has started": Report} {
			s := Situation{Data: data, List: lists[list], PeerURL: here}
			c.noteDamage(&s, broken)
			if d := Decide(s); d.Step != want || want == Wait && !strings.Contains(d.Reason, marker) {
				t.Errorf("marker %q, %s: got %+v, want %s", marker, list, d, want)
			}
		}
	}
}

func TestDamageCountsAlsoIfItsMarkerCannotBeWritten(t *testing.T) {
	// There is no member directory for it.
	c := Config{DataDirectory: t.TempDir(), Log: t.Output()}
	if err := c.mark(t.Context(), lostEndFile, "evidence"); !errors.Is(err, errDamaged) {
		t.Errorf("got %v", err)
	}
}
