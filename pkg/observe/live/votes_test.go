package live_test

import (
	"context"
	"errors"
	"fmt"
	"math"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
	"github.com/openshift/cluster-etcd-operator/pkg/host/serve"
	"github.com/openshift/cluster-etcd-operator/pkg/host/wal"
	"github.com/openshift/cluster-etcd-operator/pkg/observe"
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
	}{
		"a voter":                          {hosts: [3]answer{voter, voter, voter}},
		"a learner":                        {hosts: [3]answer{learner, learner, learner}, falseVoter: true},
		"one host is enough":               {hosts: [3]answer{learner, old, fails}, falseVoter: true},
		"a promotion that 3.6.5 rejected":  {hosts: [3]answer{{wal.PromotedAfterUpdate, current, nil}, fails, fails}, falseVoter: true},
		"two hosts lack the promotion":     {hosts: [3]answer{behind, behind, voter}},
		"all hosts may lack the promotion": {hosts: [3]answer{behind, behind, behind}, unconfirmed: true, askedAgain: true},
		"no host can tell":                 {hosts: [3]answer{fails, fails, fails}, unconfirmed: true, askedAgain: true},
		"a word of a later release":        {hosts: [3]answer{{"witness", current, nil}, fails, fails}, unconfirmed: true, askedAgain: true},
		"hosts of an older release":        {hosts: [3]answer{old, old, fails}, askedAgain: true},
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
				var asked atomic.Bool
				w.observer.AskVotes = func(_ context.Context, address string) (serve.Votes, error) {
					asked.Store(true)
					a := test.hosts[numberAt(address)]
					return serve.Votes{Index: a.index, Members: map[string]wal.Vote{idOf(0): wal.Voter, idOf(1): wal.Voter, idOf(2): a.vote}}, a.err
				}
				w.start()
				w.observe()
				w.pass(1)
				asked.Store(false)
				seen := w.observe()
				if asked.Load() != test.askedAgain {
					t.Errorf("the second pass asked the hosts: %t", asked.Load())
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
			})
		})
	}
}

// R17.13
func TestNoHostReadsItsWALForAConfirmedPromotion(t *testing.T) {
	inWorld(t, func(t *testing.T, w *world) {
		w.observer.AskHost = func(context.Context, string) (facts.HostStatus, error) { return facts.NewHostStatus("", ""), nil }
		w.observer.AskVotes = func(context.Context, string) (serve.Votes, error) { return serve.Votes{}, errors.New("too slow") }
		w.start()
		id, err := w.observer.Etcd.AddLearner(t.Context(), change(w, w.observe().Snapshot), []string{w.etcd.Place(t)})
		if err != nil {
			t.Fatal(err)
		}
		w.etcd.Start(t, id)
		if err := w.observer.Etcd.Promote(t.Context(), change(w, w.observe().Snapshot), id); err != nil {
			t.Fatal(err)
		}
		for _, m := range w.observe().Snapshot.Members {
			if m.VoteUnconfirmed == (m.ID == id) {
				t.Errorf("%s is promoted, and got %+v", id, m)
			}
		}
	})
}

// R17.13, R18.1
func TestHostsThatCouldNotBeFoundConfirmNothing(t *testing.T) {
	for _, unreadable := range []string{"pods", "nodes", "networks"} {
		inWorld(t, func(t *testing.T, w *world) {
			w.observer.AskHost = func(context.Context, string) (facts.HostStatus, error) { return facts.NewHostStatus("", ""), nil }
			w.observer.AskVotes = func(context.Context, string) (serve.Votes, error) { return serve.Votes{}, errors.New("too slow") }
			w.fail(unreadable, 500)
			w.start()
			seen := w.observe()
			w.fail(unreadable, 0)
			again := w.observer.Reread(t.Context(), seen.Etcd, &seen.Snapshot)
			w.wantNoFault(again)
			if m := again.Snapshot.Members[0]; !m.VoteUnconfirmed || !m.Disk.Unreadable {
				t.Errorf("without %s: got %+v", unreadable, m)
			}
		})
	}
}

// R10.2, R17.13
func TestAReportedFalseVoterIsStillOneRightBeforeItsRemoval(t *testing.T) {
	inWorld(t, func(t *testing.T, w *world) {
		w.start()
		id := w.observe().Snapshot.Members[0].ID
		w.put(configMap("openshift-etcd", observe.MembersConfigMap, map[string]string{id.String(): `{"falseVoter":true}`}))
		seen := w.observe()
		again := w.observer.Reread(t.Context(), seen.Etcd, &seen.Snapshot)
		for _, s := range []*facts.Snapshot{&seen.Snapshot, &again.Snapshot} {
			if m := facts.NewView(s).Member(id); !m.FalseVoter {
				t.Errorf("got %+v", *m.Member)
			}
		}
	})
}
