package etcdclienttest

import (
	"context"
	"errors"
	"fmt"
	"runtime/pprof"
	"slices"
	"strings"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
)

type contractCase struct {
	name string
	spec Options
	run  func(s *suite)
}

var cases = []contractCase{
	{name: "each voter of a healthy cluster serves and reports its status", run: healthyCluster},
	{name: "five voters lose two and remove one of the dead", spec: Options{Voters: 5}, run: fiveVoters},
	{name: "a hanging voter costs the others nothing and is no witness", run: hangingVoter},
	{name: "a killed voter is silent and is served again after its restart", run: killedVoter},
	{name: "a voter cut off from its peers says itself that it cannot serve", run: cutOffVoter},
	{name: "a leader cut off from its peers says itself that it cannot serve", run: cutOffLeader},
	{name: "without quorum every call says so and no change is in doubt", run: noQuorum},
	{name: "certificates rotate under the client", run: rotatedCertificates},
	{name: "an added member has not started and is not promoted until it has and is in sync", run: unstartedLearner},
	{name: "a learner that lags is not promoted until it has caught up", run: laggingLearner},
	{name: "a learner does not serve the member list", run: learnerEndpoint},
	{name: "one learner too many", spec: Options{MaxLearners: 1}, run: tooManyLearners},
	{name: "a peer URL is used once and is an address of a host", run: peerURLs},
	{name: "a peer URL is updated, but not to that of another member", run: updatedPeerURL},
	{name: "a learner is not updated, since etcd before 3.6.12 would list it as a voter that has no vote", spec: Options{Voters: 1}, run: updatedLearner},
	{name: "a member that does not exist and one that votes already", run: wrongSubjects},
	{name: "a removal that breaks quorum is refused and that of the dead voter is not", run: removalBreakingQuorum},
	{name: "a change is asked of another started voter than its subject", run: misdirected},
	{name: "leadership moves when its holder is asked", run: leaderMoves},
	{name: "a set that changed after it was judged is left alone", run: changedSet},
	{name: "a set that changes between the two lists before a change is left alone", run: changingSet},
	{name: "a change without an answer is in doubt", run: outcomeUnknown},
	{name: "a member out of space has that alarm and no other has", run: noSpace},
	{name: "a corrupt member has that alarm and no other has", run: corrupt},
	{name: "a corruption that names no member is everybody's", run: corruptSomewhere},
	{name: "what belongs to a member is removed with it", run: goneMember},
	{name: "a killed voter is missed at no call", run: func(s *suite) { s.missed((*suite).killed, false) }},
	{name: "a hanging voter is missed at no call", run: func(s *suite) { s.missed((*suite).paused, false) }},
	{name: "a voter cut off from its peers is missed at no call", run: func(s *suite) { s.missed((*suite).cut, false) }},
	{name: "a leader cut off from its peers is missed at no call", run: func(s *suite) { s.missed((*suite).cut, true) }},
	{name: "who does not serve is not attended", run: notAttended},
	{name: "a cluster knows whose place it has taken", run: replacedClusters},
	{name: "a cluster knows the last restore that was recorded in it", run: recordedRestore},
	{name: "a member is defragmented and no other is, but not while it is copied", run: defragmented},
	{name: "voters hold the same until the data of one are damaged", run: damaged},
}

func replacedClusters(s *suite) {
	endpoints := s.Endpoints()
	for _, step := range []struct{ add, want []uint64 }{{nil, nil}, {[]uint64{0xb, 0xa}, []uint64{0xa, 0xb}}, {[]uint64{0xa, 0xc}, []uint64{0xa, 0xb, 0xc}}} {
		if step.add != nil {
			s.eventually("it is written", func() error { return s.client.AddReplaced(s.Context(), endpoints[0], step.add) })
		}
		s.eventually("it is read", func() error {
			got, err := s.client.Replaced(s.Context(), endpoints[1:])
			if diff := cmp.Diff(step.want, got); err == nil && diff != "" {
				s.Errorf("unexpected clusters (-want +got):\n%s", diff)
			}
			return err
		})
	}
}

func recordedRestore(s *suite) {
	endpoints, cluster := s.Endpoints(), s.list().ClusterID
	at := time.Date(2026, 3, 1, 12, 0, 0, 0, time.UTC)
	for _, want := range []*etcdclient.Restore{nil, {Source: "a.db", Time: at}, {Source: "b \"\n.db", Time: at.Add(time.Hour)}} {
		if want != nil {
			s.eventually("it is written", func() error { return s.client.RecordRestore(s.Context(), endpoints[0], *want) })
		}
		s.eventually("it is read", func() error {
			got, err := s.client.RestoreOf(s.Context(), endpoints[1:], cluster)
			if diff := cmp.Diff(want, got); err == nil && diff != "" {
				s.Errorf("unexpected restore (-want +got):\n%s", diff)
			}
			return err
		})
	}
}

func healthyCluster(s *suite) {
	list := s.list()
	if len(list.Members) != 3 || list.ClusterID == 0 || list.Find(list.AnsweredBy) == nil {
		s.Fatalf("got %+v; want three members, a cluster id and one of them as the answering one", list)
	}
	for _, m := range list.Members {
		if !m.Started() || m.Learner || m.Name == "" || len(m.PeerURLs) != 1 {
			s.Errorf("got %+v; want a started voter with a name and one peer URL", m)
		}
	}
	leader, _ := s.roles(list)
	for id, p := range s.served(list, idsOf(list)...) {
		if p.Corrupt != facts.False || p.NoSpace != facts.False {
			s.Errorf("member %s: corrupt %s, no space %s; want neither", id, p.Corrupt, p.NoSpace)
		}
		if st := p.Status; st.Leader != leader || p.Learner || st.Version == "" || st.DatabaseBytes == 0 || st.AppliedIndex == 0 {
			s.Errorf("member %s: got status %+v; want a voter that follows %s, and no empty field", id, st, leader)
		}
	}
}

func fiveVoters(s *suite) {
	list := s.list()
	leader, followers := s.roles(list)
	dead, alive := followers[:2], append(followers[2:], leader)
	s.Kill(s.T, dead[0])
	s.Pause(s.T, dead[1])
	probes := s.served(list, alive...)
	s.wantSilence(probes[dead[0]])
	s.wantSilence(probes[dead[1]])
	s.remove(alive[0], dead[0])
	list = s.list()
	if len(list.Members) != 4 || list.Find(dead[0]) != nil {
		s.Fatalf("got %+v; want four members without %s", list, dead[0])
	}
}

func hangingVoter(s *suite) {
	list := s.list()
	leader, followers := s.roles(list)
	hanging := followers[0]
	s.Pause(s.T, hanging)
	others := []facts.MemberID{leader, followers[1]}
	s.wantSilence(s.served(list, others...)[hanging])
	// The list comes from whoever answers, also if the hanging member is asked first.
	slices.SortFunc(list.Members, func(a, b etcdclient.Member) int {
		if a.ID == hanging {
			return -1
		}
		return 0
	})
	var endpoints []string
	for _, m := range list.Members {
		endpoints = append(endpoints, m.ClientURLs...)
	}
	s.eventually("list members", func() error {
		_, err := s.client.MemberList(s.Context(), endpoints)
		return err
	})
	s.Resume(s.T, hanging)
	s.served(list, hanging)
}

func killedVoter(s *suite) {
	list := s.list()
	_, followers := s.roles(list)
	dead := followers[0]
	s.Kill(s.T, dead)
	s.wantSilence(s.served(list, without(idsOf(list), dead)...)[dead])
	s.list()
	s.Start(s.T, dead)
	s.served(list, dead)
}

func cutOffVoter(s *suite) {
	list := s.list()
	_, followers := s.roles(list)
	s.cutOff(list, followers[0])
}

func cutOffLeader(s *suite) {
	list := s.list()
	leader, _ := s.roles(list)
	s.cutOff(list, leader)
}

func (s *suite) cutOff(list etcdclient.MemberList, id facts.MemberID) {
	s.Helper()
	s.CutOff(s.T, id)
	others := without(idsOf(list), id)
	s.eventually("the member says that it cannot serve, and the others serve", func() error {
		probes := s.probes(list)
		for _, other := range others {
			if err := didServe(probes[other]); err != nil {
				return err
			}
		}
		if p := probes[id]; p.CannotServe != facts.True || !errors.Is(p.Err, etcdclient.ErrCannotServe) {
			return fmt.Errorf("probe of the member that is cut off: %+v", p)
		}
		return nil
	})
	s.Reconnect(s.T, id)
	s.served(list, id)
}

func noQuorum(s *suite) {
	list := s.list()
	leader, followers := s.roles(list)
	for _, id := range followers {
		s.Kill(s.T, id)
	}
	var probes map[facts.MemberID]etcdclient.Probe
	s.eventually("the last member says that it cannot serve", func() error {
		probes = s.probes(list)
		if p := probes[leader]; !errors.Is(p.Err, etcdclient.ErrCannotServe) || !p.StatusKnown || p.Status.Leader != 0 {
			return fmt.Errorf("probe: %+v", probes[leader])
		}
		return nil
	})
	if p := probes[leader]; p.CannotServe != facts.True || p.Corrupt != facts.Unknown || p.NoSpace != facts.Unknown {
		s.Errorf("got %+v; want a witness against itself whose alarms are unknown", p)
	}
	s.wantSilence(probes[followers[0]])
	change := s.through(list, leader)
	place := []string{s.Place(s.T)}
	listFrom := func(endpoints []string) func() error {
		return func() error {
			_, err := s.client.MemberList(s.Context(), endpoints)
			return err
		}
	}
	add := func() error {
		_, err := s.client.AddLearner(s.Context(), change, place)
		return err
	}
	remove := func() error { return s.client.Remove(s.Context(), change, followers[0]) }
	s.want(etcdclient.ErrCannotServe, add)
	s.want(etcdclient.ErrCannotServe, remove)
	s.wantNothingSent()

	s.Kill(s.T, leader)
	s.want(etcdclient.ErrNoEndpoint, listFrom(s.Endpoints()))
	s.want(etcdclient.ErrNoEndpoint, listFrom(nil))
	s.want(etcdclient.ErrNoEndpoint, remove)
	s.wantNothingSent()

	s.client.Close()
	s.want(etcdclient.ErrClosed, listFrom(s.Endpoints()))
}

func rotatedCertificates(s *suite) {
	list := s.list()
	s.served(list, idsOf(list)...)
	s.RotateCertificates(s.T)
	s.served(list, idsOf(list)...)
	s.list()
}

func unstartedLearner(s *suite) {
	leader, followers := s.roles(s.list())
	learner := s.addLearner(followers[0])
	list := s.list()
	if m := list.Find(learner); m == nil || m.Started() || !m.Learner || m.Name != "" {
		s.Fatalf("got %+v; want an unstarted learner %s", list, learner)
	}
	if p := s.served(list, leader)[learner]; !errors.Is(p.Err, etcdclient.ErrUnstarted) || p.CannotServe != facts.Unknown || p.StatusKnown {
		s.Errorf("got %+v; want an unstarted member, of which nothing is known", p)
	}
	for _, through := range []facts.MemberID{leader, followers[0]} {
		s.want(etcdclient.ErrNotInSync, func() error { return s.client.Promote(s.Context(), s.through(list, through), learner) })
	}

	s.Start(s.T, learner)
	s.eventually("the learner serves", func() error {
		list = s.list()
		return didServe(s.probes(list)[learner])
	})
	if p := s.served(list, learner, leader)[learner]; !p.Learner || p.Corrupt != facts.False {
		s.Errorf("got %+v; want a learner that is known not to be corrupt", p)
	}
	s.promote(learner, followers[0])
}

// promote waits until the learner is in sync.
func (s *suite) promote(learner, through facts.MemberID) {
	s.Helper()
	var list etcdclient.MemberList
	s.eventually("promote the learner", func() error {
		list = s.list()
		if m := list.Find(learner); m != nil && !m.Learner {
			return nil
		}
		err := s.client.Promote(s.Context(), s.through(list, through), learner)
		if errors.Is(err, etcdclient.ErrNotInSync) {
			return err
		}
		return s.again(err)
	})
	s.served(list, learner)
}

func laggingLearner(s *suite) {
	list := s.list()
	leader, _ := s.roles(list)
	learner := s.startLearner(leader)
	applied := s.served(s.list(), leader)[leader].Status.AppliedIndex
	s.Pause(s.T, learner)
	// etcd compares with nine tenths of the leader's index.
	s.Write(s.T, int(applied))
	s.want(etcdclient.ErrNotInSync, func() error {
		return s.client.Promote(s.Context(), s.through(s.list(), leader), learner)
	})
	if m := find(s.list(), learner); m == nil || !m.Learner {
		s.Fatalf("got %+v; want a learner still", m)
	}
	s.Resume(s.T, learner)
	s.promote(learner, leader)
}

func learnerEndpoint(s *suite) {
	leader, _ := s.roles(s.list())
	learner := s.startLearner(leader)
	list := s.list()
	s.want(etcdclient.ErrLearnerCannotServe, func() error {
		_, err := s.client.MemberList(s.Context(), find(list, learner).ClientURLs)
		return err
	})
	s.want(etcdclient.ErrMisdirected, func() error {
		return s.client.Remove(s.Context(), s.through(list, learner), leader)
	})
	s.served(list, learner, leader)
}

func tooManyLearners(s *suite) {
	leader, _ := s.roles(s.list())
	s.addLearner(leader)
	list := s.list()
	place := []string{s.Place(s.T)}
	s.want(etcdclient.ErrTooManyLearners, func() error {
		_, err := s.client.AddLearner(s.Context(), s.through(list, leader), place)
		return err
	})
	s.wantSame(list)
}

func peerURLs(s *suite) {
	list := s.list()
	leader, followers := s.roles(list)
	taken := find(list, followers[0]).PeerURLs
	add := func(urls []string) func() error {
		return func() error {
			_, err := s.client.AddLearner(s.Context(), s.through(list, leader), urls)
			return err
		}
	}
	s.want(etcdclient.ErrAlreadyExists, add(taken))
	s.takeSent()
	for _, urls := range [][]string{nil, {"192.0.2.1:2380"}, {"https://192.0.2.1"}, {"unix:///tmp/etcd"}, {"https://192.0.2.1:2380", "garbage"}} {
		s.want(etcdclient.ErrRefused, add(urls))
	}
	s.wantNothingSent()
	s.wantSame(list)
}

func updatedPeerURL(s *suite) {
	list := s.list()
	leader, followers := s.roles(list)
	update := func(id facts.MemberID, url string) error {
		return s.client.UpdatePeerURL(s.Context(), s.through(s.list(), leader), id, url)
	}
	taken := find(list, followers[0]).PeerURLs[0]
	s.want(etcdclient.ErrAlreadyExists, func() error { return update(leader, taken) })
	s.want(etcdclient.ErrMemberNotFound, func() error { return update(0xdead, "https://127.0.0.1:1") })
	s.wantSame(list)
	// etcd compares only the text, and a member may be asked about itself.
	provisional := strings.Replace(taken, ":2380", ":02380", 1)
	s.eventually("it is updated", func() error {
		if slices.Equal(find(s.list(), leader).PeerURLs, []string{provisional}) {
			return nil
		}
		return s.again(update(leader, provisional))
	})
}

func updatedLearner(s *suite) {
	voter, _ := s.roles(s.list())
	learner := s.startLearner(voter)
	list := s.list()
	url, endpoint := find(list, learner).PeerURLs[0], find(list, voter).ClientURLs[0]
	s.want(etcdclient.ErrRefused, func() error { return s.client.UpdatePeerURL(s.Context(), s.through(list, voter), learner, url) })
	s.want(etcdclient.ErrRefused, func() error { return s.client.UpdatePeerURLAt(s.Context(), endpoint, learner, url) })
	s.wantSame(list)

	// What `etcdctl member update` does.
	conn, err := s.Dial([]string{endpoint}, s.TLS().Load)
	if err != nil {
		s.Fatal(err)
	}
	defer conn.Close()
	s.eventually("it is updated", func() error { return conn.(etcdclient.Updater).Update(s.Context(), learner, url) })
	version := s.served(list, voter)[voter].Status.Version
	var minor, patch int
	if _, err := fmt.Sscanf(version, "3.%d.%d", &minor, &patch); err != nil {
		s.Fatal(err)
	}
	fixed := minor > 6 || patch >= 12
	if got := find(s.list(), learner).Learner; got != fixed {
		s.Fatalf("etcd %s lists it as a learner: %t", version, got)
	}
	if !fixed {
		s.want(etcdclient.ErrNotLearner, func() error { return s.client.Promote(s.Context(), s.through(s.list(), voter), learner) })
	}
	// Two real voters would have no quorum without it.
	s.Kill(s.T, learner)
	s.remove(voter, learner)
}

func wrongSubjects(s *suite) {
	const nobody = facts.MemberID(0xdead)
	list := s.list()
	leader, followers := s.roles(list)
	change := s.through(list, leader)
	s.want(etcdclient.ErrMemberNotFound, func() error { return s.client.Promote(s.Context(), change, nobody) })
	s.want(etcdclient.ErrMemberNotFound, func() error { return s.client.Remove(s.Context(), change, nobody) })
	s.want(etcdclient.ErrNotLearner, func() error { return s.client.Promote(s.Context(), change, followers[0]) })
	s.wantSame(list)
}

func removalBreakingQuorum(s *suite) {
	list := s.list()
	leader, followers := s.roles(list)
	dead := followers[1]
	s.Kill(s.T, dead)
	s.want(etcdclient.ErrQuorumAtRisk, s.removal(list, leader, followers[0]))
	s.wantSame(list)
	s.remove(leader, dead)
	list = s.list()
	if got, want := len(list.Members), 2; got != want || list.Find(dead) != nil {
		s.Fatalf("got %+v; want %d members without %s", list, want, dead)
	}
	s.want(etcdclient.ErrMemberNotFound, s.removal(list, leader, dead))
}

// removal is one attempt at removing a member from the set of a list.
func (s *suite) removal(list etcdclient.MemberList, through, id facts.MemberID) func() error {
	return func() error { return s.client.Remove(s.Context(), s.through(list, through), id) }
}

// move is one attempt at moving leadership.
func (s *suite) move(list etcdclient.MemberList, from, to facts.MemberID) func() error {
	return func() error { return s.client.MoveLeader(s.Context(), s.through(list, from), to) }
}

func misdirected(s *suite) {
	leader, followers := s.roles(s.list())
	learner := s.addLearner(leader)
	list := s.list()
	s.takeSent()
	for _, id := range []facts.MemberID{leader, followers[0]} {
		s.want(etcdclient.ErrMisdirected, s.removal(list, id, id))
	}
	s.want(etcdclient.ErrMisdirected, func() error {
		return s.client.Promote(s.Context(), s.through(list, learner), learner)
	})
	s.want(etcdclient.ErrMisdirected, s.removal(list, learner, leader))
	s.want(etcdclient.ErrMisdirected, s.removal(list, 0xdead, leader))
	s.wantNothingSent()

	// The one that was named gets it, whichever endpoints the list came from.
	for _, through := range followers {
		s.want(etcdclient.ErrMemberNotFound, s.removal(list, through, 0xdead))
		want := []string{"remove dead at " + strings.Join(find(list, through).ClientURLs, ",")}
		if diff := cmp.Diff(want, slices.Compact(s.takeSent())); diff != "" {
			s.Errorf("unexpected changes sent (-want +got):\n%s", diff)
		}
	}
}

func leaderMoves(s *suite) {
	leader, _ := s.roles(s.list())
	learner := s.addLearner(leader)
	list := s.list()
	s.want(etcdclient.ErrNotLeader, func() error {
		_, followers := s.roles(list)
		return s.move(list, followers[0], followers[1])()
	})
	s.want(etcdclient.ErrBadTransferee, s.moveFromLeader(list, learner))
	s.want(etcdclient.ErrBadTransferee, s.moveFromLeader(list, 0xdead))
	s.want(etcdclient.ErrMisdirected, s.move(list, leader, leader))
	_, followers := s.roles(list)
	s.eventually("leadership moves", func() error {
		if now, _ := s.roles(list); now == followers[0] {
			return nil
		}
		return s.again(s.moveFromLeader(list, followers[0])())
	})
}

// moveFromLeader is one attempt at moving leadership from whoever has it. That it was lost meanwhile is no verdict.
func (s *suite) moveFromLeader(list etcdclient.MemberList, to facts.MemberID) func() error {
	return func() error {
		leader, _ := s.roles(list)
		err := s.move(list, leader, to)()
		if errors.Is(err, etcdclient.ErrNotLeader) {
			return fmt.Errorf("%w: %v", etcdclient.ErrNoAnswer, err)
		}
		return err
	}
}

func changedSet(s *suite) {
	before := s.list()
	leader, followers := s.roles(before)
	learner := s.addLearner(leader)
	after := s.list()
	s.takeSent()
	place := []string{s.Place(s.T)}
	s.want(etcdclient.ErrSetChanged, func() error {
		_, err := s.client.AddLearner(s.Context(), s.through(before, leader), place)
		return err
	})
	s.want(etcdclient.ErrSetChanged, func() error {
		return s.client.Promote(s.Context(), s.through(before, leader), learner)
	})
	s.want(etcdclient.ErrSetChanged, s.removal(before, leader, followers[0]))
	s.want(etcdclient.ErrSetChanged, s.move(before, leader, followers[0]))
	another := after
	another.ClusterID++
	s.want(etcdclient.ErrSetChanged, s.removal(another, leader, learner))
	s.wantNothingSent()
	s.wantSame(after)

	s.remove(leader, learner)
	s.wantSame(before)
}

// The list is read from any endpoint first, and then from the member that is asked.
func changingSet(s *suite) {
	leader, followers := s.roles(s.list())
	learner := s.addLearner(leader)
	list := s.list()
	change := s.through(list, leader)
	change.Endpoints = find(list, followers[0]).ClientURLs
	s.takeSent()

	somebody := etcdclient.New(etcdclient.Config{TLS: s.TLS(), Dial: s.Dial})
	s.Cleanup(somebody.Close)
	s.mu.Lock()
	s.beforeList = map[string]func(){strings.Join(find(list, leader).ClientURLs, ","): func() {
		if err := somebody.Remove(s.Context(), s.through(list, followers[0]), learner); err != nil && !isPassing(err) {
			s.Errorf("somebody else: %v", err)
		}
	}}
	s.mu.Unlock()
	s.want(etcdclient.ErrSetChanged, func() error { return s.client.Remove(s.Context(), change, followers[1]) })
	s.wantNothingSent()
	if now := s.list(); len(now.Members) != 3 {
		s.Errorf("got %+v; want the three voters", now)
	}
}

func outcomeUnknown(s *suite) {
	leader, followers := s.roles(s.list())
	// Leave nothing for etcd to refuse.
	s.remove(leader, s.addLearner(leader))
	list := s.list()
	place := s.Place(s.T)
	s.setBefore(func() {
		for _, id := range followers {
			s.Pause(s.T, id)
		}
	})
	s.want(etcdclient.ErrOutcomeUnknown, func() error {
		_, err := s.client.AddLearner(s.Context(), s.through(list, leader), []string{place})
		return err
	})
	s.setBefore(nil)
	for _, id := range followers {
		s.Resume(s.T, id)
	}
	// It may have been made or not, and nothing else may have been.
	now := s.list()
	now.Members = slices.DeleteFunc(now.Members, func(m etcdclient.Member) bool {
		return m.Learner && slices.Equal(m.PeerURLs, []string{place})
	})
	if now.Judged() != list.Judged() {
		s.Errorf("got members %+v besides the learner; want %+v", now.Members, list.Members)
	}
}

func noSpace(s *suite) {
	list := s.list()
	_, followers := s.roles(list)
	s.Exhaust(s.T, followers[0])
	s.wantAlarm(list, followers[0], facts.False, facts.True)
	s.MarkCorrupt(s.T, followers[0])
	s.wantAlarm(list, followers[0], facts.True, facts.True)
	s.eventually("that alarm is over, and no other", func() error { return s.client.LiftNoSpace(s.Context(), s.Endpoints()[0], followers[0]) })
	s.wantAlarm(list, followers[0], facts.True, facts.False)
}

func defragmented(s *suite) {
	const free = 8 << 20
	list := s.list()
	_, followers := s.roles(list)
	subject, other := followers[0], followers[1]
	s.Delete(s.T, free)
	freeOf := func(id facts.MemberID) int64 {
		status := s.served(list, id)[id].Status
		return status.DatabaseBytes - status.DatabaseUsed
	}
	s.eventually("the databases have free space", func() error {
		// etcd counts the space that a change has freed at a later one.
		s.Write(s.T, 1)
		if a, b := freeOf(subject), freeOf(other); min(a, b) < free {
			return fmt.Errorf("%d and %d bytes", a, b)
		}
		return nil
	})
	defragment := func() error { return s.client.Defragment(s.Context(), s.through(list, subject)) }
	end := s.Copy(s.T, subject)
	s.takeSent()
	s.want(etcdclient.ErrDatabaseBeingRead, defragment)
	s.wantNothingSent()
	// Another client defragments without checking first, and then gives up.
	careless, err := s.Dial(list.Find(subject).ClientURLs, s.TLS().Load)
	if err != nil {
		s.Fatal(err)
	}
	defer careless.Close()
	s.eventually("it is known who defragments", func() error {
		ctx, cancel := context.WithTimeout(s.Context(), 2*time.Second)
		defer cancel()
		if careless.Defragment(ctx) == nil {
			s.Error("a defragmentation does not wait for a copy")
		}
		if p := s.probes(list); !p[subject].Defragmenting || p[other].Defragmenting {
			return fmt.Errorf("%+v", p)
		}
		return nil
	})
	end()
	s.eventually("both have ended", func() error {
		if activity, err := careless.Activity(s.Context()); err != nil || activity != (etcdclient.Activity{}) {
			return fmt.Errorf("%+v, %w", activity, err)
		}
		return nil
	})
	s.eventually("it is defragmented", defragment)
	if a, b := freeOf(subject), freeOf(other); a > free/8 || b < free {
		s.Errorf("got %d bytes of free space, and %d in the other", a, b)
	}
	another := list
	another.ClusterID++
	s.want(etcdclient.ErrSetChanged, func() error { return s.client.Defragment(s.Context(), s.through(another, subject)) })
}

func damaged(s *suite) {
	list := s.list()
	_, followers := s.roles(list)
	odd := func() (data, lists []facts.MemberID) {
		var copies []etcdclient.Copy
		s.eventually("all can be read", func() (err error) {
			copies, err = s.client.Copies(s.Context(), list.ClusterID, list.Members)
			return err
		})
		for i, c := range copies {
			next, last := copies[(i+1)%len(copies)], copies[(i+2)%len(copies)]
			if c.Data != next.Data && c.Data != last.Data {
				data = append(data, c.Member)
			}
			if c.Members != next.Members {
				lists = append(lists, c.Member)
			}
		}
		return data, lists
	}
	s.Write(s.T, 1)
	if data, lists := odd(); len(data)+len(lists) > 0 {
		s.Errorf("data of %v and member lists of %v differ", data, lists)
	}
	s.Damage(s.T, followers[0])
	if data, lists := odd(); !slices.Equal(data, followers[:1]) || len(lists) > 0 {
		s.Errorf("data of %v and member lists of %v differ, want the data of %s", data, lists, followers[0])
	}
	another := list.ClusterID + 1
	if _, err := s.client.Copies(s.Context(), another, list.Members); !errors.Is(err, etcdclient.ErrOtherMember) {
		s.Errorf("another cluster answers: %v", err)
	}
}

func corrupt(s *suite) {
	list := s.list()
	_, followers := s.roles(list)
	s.MarkCorrupt(s.T, followers[0])
	s.wantAlarm(list, followers[0], facts.True, facts.False)
	s.eventually("all alarms are over", func() error { return s.client.Disarm(s.Context(), s.Endpoints()[0]) })
	s.wantAlarm(list, followers[0], facts.False, facts.False)
}

func corruptSomewhere(s *suite) {
	list := s.list()
	s.MarkCorrupt(s.T, 0)
	s.eventually("all members have the alarm", func() error {
		for member, p := range s.probes(list) {
			if p.Corrupt != facts.True || p.NoSpace != facts.False {
				return fmt.Errorf("member %s: corrupt %s, no space %s; want %s and %s", member, p.Corrupt, p.NoSpace, facts.True, facts.False)
			}
		}
		return nil
	})
}

// wantAlarm waits until one member has the alarms given, the others are known to have none, and all serve.
func (s *suite) wantAlarm(list etcdclient.MemberList, id facts.MemberID, corrupt, noSpace facts.Fact) {
	s.Helper()
	s.eventually("one member has the alarm", func() error {
		for member, p := range s.probes(list) {
			wantCorrupt, wantNoSpace := facts.False, facts.False
			if member == id {
				wantCorrupt, wantNoSpace = corrupt, noSpace
			}
			if p.Corrupt != wantCorrupt || p.NoSpace != wantNoSpace {
				return fmt.Errorf("member %s: corrupt %s, no space %s; want %s and %s", member, p.Corrupt, p.NoSpace, wantCorrupt, wantNoSpace)
			}
			if err := didServe(p); err != nil {
				return fmt.Errorf("member %s: %w", member, err)
			}
			named := strings.Contains(strings.Join(strings.Fields(p.Status.Errors), " "), fmt.Sprintf("memberID:%d alarm:NOSPACE", id))
			if listed := slices.Contains(p.Alarms, etcdclient.Alarm{Member: id, Kind: etcdclient.AlarmNoSpace}); named != noSpace.Holds() || listed != named {
				return fmt.Errorf("member %s has the errors %q and the alarms %v", member, p.Status.Errors, p.Alarms)
			}
		}
		return nil
	})
}

// attend attends members, and returns when all have agreed, with channels that hold the error when it is over.
func (s *suite) attend(list etcdclient.MemberList, ids ...facts.MemberID) map[facts.MemberID]chan error {
	s.Helper()
	ended, begun := map[facts.MemberID]chan error{}, make(chan struct{}, len(ids))
	for _, id := range ids {
		over := make(chan error, 1)
		ended[id] = over
		go func() {
			over <- s.client.Attend(s.Context(), &list, list.Find(id), func() { begun <- struct{}{} })
		}()
	}
	late := time.After(patience)
	for range ids {
		select {
		case <-begun:
		case <-late:
			s.Fatalf("not all of %v are attended after %s", ids, patience)
		}
	}
	return ended
}

func (s *suite) killed(id facts.MemberID) { s.Kill(s.T, id) }
func (s *suite) paused(id facts.MemberID) { s.Pause(s.T, id) }
func (s *suite) cut(id facts.MemberID)    { s.CutOff(s.T, id) }

// missed attends three voters, lets a fault befall one of them, and waits until that is noticed while nobody asks anything.
func (s *suite) missed(fault func(*suite, facts.MemberID), leads bool) {
	list := s.list()
	leader, followers := s.roles(list)
	subject := followers[0]
	if leads {
		subject = leader
	}
	ended := s.attend(list, idsOf(list)...)
	s.takeAsked()
	began := time.Now()
	fault(s, subject)
	select {
	case err := <-ended[subject]:
		s.Logf("noticed after %s: %v", time.Since(began).Round(time.Millisecond), err)
		if !errors.Is(err, etcdclient.ErrNoAnswer) && !errors.Is(err, etcdclient.ErrCannotServe) {
			s.Errorf("got error %v; want one of a probe", err)
		}
	case <-time.After(patience):
		s.Fatalf("not noticed after %s", patience)
	}
	if asked := s.takeAsked(); asked > 0 {
		s.Errorf("etcd was asked %d times meanwhile", asked)
	}
	for _, id := range without(idsOf(list), subject) {
		select {
		case err := <-ended[id]:
			s.Errorf("member %s, which serves, is missed as well: %v", id, err)
		default:
		}
	}
	s.served(list, without(idsOf(list), subject)...)
}

func notAttended(s *suite) {
	list := s.list()
	leader, followers := s.roles(list)
	learner := s.startLearner(leader)
	s.Kill(s.T, followers[0])
	list = s.list()
	attend := func(ctx context.Context, m *etcdclient.Member) error {
		return s.client.Attend(ctx, &list, m, func() { s.Errorf("%+v has agreed", m) })
	}
	s.want(etcdclient.ErrLearnerCannotServe, func() error { return attend(s.Context(), list.Find(learner)) })
	s.want(etcdclient.ErrUnstarted, func() error { return attend(s.Context(), &etcdclient.Member{ID: 1}) })
	if err := attend(s.Context(), list.Find(followers[0])); !errors.Is(err, etcdclient.ErrNoAnswer) {
		s.Errorf("got error %v; want silence", err)
	}
	gone, leave := context.WithCancel(s.Context())
	leave()
	if err := attend(gone, list.Find(leader)); !errors.Is(err, context.Canceled) {
		s.Errorf("got error %v; want that of the context", err)
	}
	s.client.Close()
	s.want(etcdclient.ErrClosed, func() error { return attend(s.Context(), list.Find(leader)) })
}

// The member hangs when it is removed, so that it does not close the connection itself.
func goneMember(s *suite) {
	leader, followers := s.roles(s.list())
	gone := followers[1]
	s.client.Close()
	label := "client of " + s.Name()
	pprof.Do(s.Context(), pprof.Labels("contract", label), func(context.Context) {
		s.client = etcdclient.New(etcdclient.Config{TLS: s.TLS(), Dial: s.record})
		defer s.client.Close()
		list := s.list()
		s.wantOneConnection(list)
		ended := s.attend(list, idsOf(list)...)
		with := goroutinesOf(label)
		s.Pause(s.T, gone)
		s.remove(leader, gone)
		// Its endpoint is neither given any more nor listed.
		s.eventually("list members", func() (err error) {
			list, err = s.client.MemberList(s.Context(), find(list, leader).ClientURLs)
			return err
		})
		s.eventually("the connection is gone", func() error {
			if got := s.Connections(s.T, gone); got != 0 {
				return fmt.Errorf("%d connections", got)
			}
			return nil
		})
		s.eventually("the goroutines of the connection are gone", func() error {
			if got := goroutinesOf(label); with > 1 && got >= with {
				return fmt.Errorf("%d goroutines, %d before", got, with)
			}
			return nil
		})
		s.eventually("it is not attended any more", func() error {
			if len(ended[gone]) == 0 {
				return errors.New("it is")
			}
			return nil
		})
		s.wantOneConnection(list)
	})
	s.eventually("the goroutines of the client are gone", func() error {
		if got := goroutinesOf(label); got != 0 {
			return fmt.Errorf("%d goroutines", got)
		}
		return nil
	})
}

// wantOneConnection waits until all members serve and each has one connection from this process.
func (s *suite) wantOneConnection(list etcdclient.MemberList) {
	s.Helper()
	s.eventually("each member has one connection", func() error {
		s.served(list, idsOf(list)...)
		for _, id := range idsOf(list) {
			if got := s.Connections(s.T, id); got != 1 {
				return fmt.Errorf("member %s has %d connections", id, got)
			}
		}
		return nil
	})
}

// wantSame fails unless the member set is that of a list.
func (s *suite) wantSame(list etcdclient.MemberList) {
	s.Helper()
	if now := s.list(); now.Judged() != list.Judged() {
		s.Fatalf("the member set changed from\n%+v\nto\n%+v", list.Members, now.Members)
	}
}

func idsOf(list etcdclient.MemberList) []facts.MemberID {
	var ids []facts.MemberID
	for _, m := range list.Members {
		ids = append(ids, m.ID)
	}
	return ids
}

func find(list etcdclient.MemberList, id facts.MemberID) *etcdclient.Member { return list.Find(id) }
