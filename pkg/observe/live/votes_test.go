package live_test

import (
	"context"
	"errors"
	"fmt"
	"math"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
	"github.com/openshift/cluster-etcd-operator/pkg/host/serve"
	"github.com/openshift/cluster-etcd-operator/pkg/host/wal"
)

// R17.13: all hosts have master-0 and master-1 as voters, and differ about master-2.
func TestHostsSayWhichListedVoterHasAVote(t *testing.T) {
	type answer struct {
		vote  wal.Vote
		index uint64
		err   error
	}
	const current = math.MaxInt64
	voter, learner, behind := answer{wal.Voter, current, nil}, answer{wal.Learner, current, nil}, answer{wal.Learner, 1, nil}
	fails, old := answer{err: errors.New("read the WAL")}, answer{err: serve.ErrNotFound}
	for name, test := range map[string]struct {
		hosts                   [3]answer
		falseVoter, unconfirmed bool
		askedAgain              bool
		// third is what master-2's own host says in a third pass.
		third *answer
	}{
		"a voter":                          {hosts: [3]answer{voter, voter, voter}},
		"a learner":                        {hosts: [3]answer{learner, learner, learner}, falseVoter: true},
		"one host is enough":               {hosts: [3]answer{learner, old, fails}, falseVoter: true},
		"a promotion that 3.6.5 rejected":  {hosts: [3]answer{{wal.PromotedAfterUpdate, current, nil}, fails, fails}, falseVoter: true},
		"two hosts lack the promotion":     {hosts: [3]answer{behind, behind, voter}},
		"all hosts may lack the promotion": {hosts: [3]answer{behind, behind, behind}, unconfirmed: true, askedAgain: true},
		"only the new voter's host reads its WAL": {
			hosts: [3]answer{behind, behind, behind}, unconfirmed: true, askedAgain: true, third: &voter,
		},
		"no host can tell":          {hosts: [3]answer{fails, fails, fails}, unconfirmed: true, askedAgain: true},
		"a word of a later release": {hosts: [3]answer{{"witness", current, nil}, fails, fails}, unconfirmed: true, askedAgain: true},
		"hosts of an older release": {hosts: [3]answer{old, old, fails}, askedAgain: true},
	} {
		t.Run(name, func(t *testing.T) {
			inWorld(t, func(t *testing.T, w *world) {
				list, err := w.observer.Etcd.MemberList(t.Context(), w.etcd.Endpoints())
				if err != nil {
					t.Fatal(err)
				}
				numberAt := func(address string) int { return int(address[len(address)-1] - '1') }
				idOf := func(number int) string {
					return facts.First(list.Members, func(m etcdclient.Member) bool { return strings.HasSuffix(m.Name, fmt.Sprint(number)) }).ID.String()
				}
				w.observer.AskHost = func(_ context.Context, address string) (facts.HostStatus, error) {
					status := facts.NewHostStatus("", "")
					status.DataCluster, status.DataMember = fmt.Sprintf("%x", list.ClusterID), idOf(numberAt(address))
					return status, nil
				}
				var asked atomic.Int32
				w.observer.AskVotes = func(_ context.Context, address string) (serve.Votes, error) {
					asked.Add(1)
					a := test.hosts[numberAt(address)]
					return serve.Votes{Index: a.index, Members: map[string]wal.Vote{idOf(0): wal.Voter, idOf(1): wal.Voter, idOf(2): a.vote}}, a.err
				}
				w.start()
				w.observe()
				w.pass(1)
				asked.Store(0)
				seen := w.observe()
				if (asked.Load() > 0) != test.askedAgain {
					t.Errorf("the second pass asked %d hosts", asked.Load())
				}
				again := w.observer.Reread(t.Context(), seen.Etcd, &seen.Snapshot)
				for _, s := range []*facts.Snapshot{&seen.Snapshot, &again.Snapshot} {
					m := facts.NewView(s).SortedMembers[2]
					if m.FalseVoter != test.falseVoter || m.Learner != test.falseVoter || m.VoteUnconfirmed != test.unconfirmed {
						t.Errorf("got %+v", *m.Member)
					}
					if etcdclient.JudgedFrom(s) != list.Judged() {
						t.Error("no change could be sent: the Snapshot does not have the digest of the member list")
					}
				}
				if test.third != nil {
					test.hosts[2] = *test.third
					asked.Store(0)
					seen = w.observe()
					w.pass(5 * time.Second)
					if m := facts.NewView(&seen.Snapshot).SortedMembers[2]; m.VoteUnconfirmed || asked.Load() != 1 {
						t.Errorf("asked %d hosts, and got %+v", asked.Load(), *m.Member)
					}
				}
			})
		})
	}
}
