package oracle

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/openshift/cluster-etcd-operator/lab/internal/verdict/facts"
	"github.com/openshift/cluster-etcd-operator/lab/internal/verdict/history"
)

// story is a recording of 200 s, without load, that a test tells second by second. It begins with three healthy voters,
// of which ma leads.
type story struct{ world }

const storyEnd = 200

func newStory() *story {
	s := &story{}
	for at := range time.Duration(storyEnd) {
		f := stage{members: "a b c", machines: "a b c d", least: 2}.facts()
		f.At, f.MembersAt, f.ObjectsAt = at*second, at*second, at*second
		f.Members[0].Leader = true
		s.Facts = append(s.Facts, f)
	}
	s.Complete, s.End.At, s.EvictionsWritten, s.Start.ControlPlanes = true, storyEnd*second, true, 3
	return s
}

func (s *story) during(from, to time.Duration, bend func(*facts.Facts)) *story {
	s.change(from*second, to*second, bend)
	return s
}

func (s *story) members(from, to time.Duration, bend func(*facts.Member)) *story {
	return s.during(from, to, func(f *facts.Facts) {
		for i := range f.Members {
			bend(&f.Members[i])
		}
	})
}

func (s *story) away(from, to time.Duration, names ...string) *story {
	return s.members(from, to, func(m *facts.Member) { m.Healthy = m.Healthy && !slices.Contains(names, m.Name) })
}

func (s *story) outage(from, to time.Duration) *story {
	return s.away(from, to, "ma", "mb", "mc", "md")
}

func (s *story) node(from, to time.Duration, name string, bend func(*facts.Node)) *story {
	return s.during(from, to, func(f *facts.Facts) { bend(&f.Nodes[name[1]-'a']) })
}

// restart has another process serve 20 s later.
func (s *story) restart(at time.Duration, name string) *story {
	return s.away(at, at+20, name).during(at+1, storyEnd, func(f *facts.Facts) { f.Processes[name[1]-'a'].Began++ })
}

func (s *story) install(at time.Duration, name string) *story {
	return s.restart(at, name).during(at-5, at+20, func(f *facts.Facts) { f.Revisions[name[1]-'a'].Target = 2 })
}

func (s *story) move(at time.Duration, name string) *story {
	return s.node(at, storyEnd, name, func(n *facts.Node) { n.Addresses = []string{"10.z"} })
}

func (s *story) cordon(at time.Duration, name string) *story {
	return s.node(at, storyEnd, name, func(n *facts.Node) { n.Cordoned = true })
}

func (s *story) drain(at time.Duration, name string) *story {
	s.evict(at*second, guardPrefix+name, 201)
	return s.cordon(at, name)
}

func (s *story) off(at time.Duration, name string) *story {
	s.Intervals = append(s.Intervals, history.Interval{From: at * second, What: history.HostDown, Subject: name})
	return s.away(at, storyEnd, name)
}

func (s *story) cut(at time.Duration) *story {
	s.Intervals = append(s.Intervals, history.Interval{From: at * second, What: history.LinkCut, Subject: "mb", Peer: "mc"})
	return s
}

func (s *story) step(at time.Duration, name string) *story {
	s.Steps = append(s.Steps, history.Step{Name: name, From: at * second, To: at * second})
	return s
}

// join adds md as a learner, and promotes it 5 s later.
func (s *story) join(at time.Duration) *story {
	return s.during(at, storyEnd, func(f *facts.Facts) { f.Members = append(f.Members, member("md", f.At >= (at+5)*second, true)) })
}

func (s *story) remove(at time.Duration, name string) *story {
	return s.during(at, storyEnd, func(f *facts.Facts) {
		f.Members = slices.DeleteFunc(f.Members, func(m facts.Member) bool { return m.Name == name })
	})
}

func (s *story) elect(at time.Duration, name string) *story {
	return s.members(at, storyEnd, func(m *facts.Member) { m.Leader = m.Name == name })
}

func (s *story) transfer(at time.Duration, name string) *story {
	pass := history.Pass{At: (at - 1) * second}
	pass.Leader.To = history.MemberID("id-" + name)
	s.Passes = append(s.Passes, pass)
	return s.elect(at, name)
}

func (s *story) defragment(at time.Duration, name string) *story {
	s.Events = append(s.Events, facts.Event{At: at * second, Reason: defragmentEvent, Message: name + " is about to be defragmented"})
	return s.away(at, at+20, name)
}

func (s *story) deleteGuard(at time.Duration, name string) *story {
	s.Requests = append(s.Requests, history.Request{
		At: at * second, User: "system:serviceaccount:openshift-etcd-operator:etcd-operator", Verb: "delete", Resource: "pods",
		Namespace: guardNamespace, Name: guardPrefix + name, Code: 200,
	})
	return s
}

func (s *story) writes() *story {
	for at := range time.Duration(storyEnd) {
		s.Operations = append(s.Operations, history.Operation{Kind: history.Put, Outcome: history.Acknowledged, Return: at * second})
	}
	return s
}

// load has twelve writes a second, and from some time on only one every few seconds.
func (s *story) load(until, then time.Duration) *story {
	s.Load.To = storyEnd * second
	for at := time.Duration(0); at < s.Load.To; at += second / 12 {
		s.Operations = append(s.Operations, history.Operation{Kind: history.Put, Outcome: history.Acknowledged, Return: at})
		if at >= until*second {
			at += then * second
		}
	}
	return s
}

func TestActionsAreJudgedByWhatFollows(t *testing.T) {
	const (
		quorum, voters = keepsQuorumClaim, keepsVotersClaim
		byHand         = "run bash -c ip rule add dport 2380 blackhole"
	)
	s := newStory
	for name, test := range map[string]struct {
		story *story
		// broken is the one claim that is, if any.
		broken, evidence string
	}{
		"a rollout":                         {story: s().install(50, "mb").install(80, "mc")},
		"the restart of a bridge":           {s().cut(10).install(50, "ma").outage(50, 70), quorum, "the restart of ma for a revision"},
		"the same right after the cut":      {story: s().cut(45).install(50, "ma").outage(50, 70)},
		"the same, cut by a command":        {s().step(10, byHand).install(50, "ma").outage(50, 70), quorum, "the restart of ma"},
		"an election after a restart":       {story: s().install(50, "ma").outage(50, 55)},
		"writes while the lab sees nobody":  {story: s().install(50, "ma").outage(50, 70).writes()},
		"writes at a useful rate":           {story: s().install(50, "ma").load(50, 0)},
		"writes only now and then":          {s().install(50, "ma").load(50, 2), quorum, "writes were acknowledged"},
		"writes that were rare before":      {story: s().install(50, "ma").load(10, 2)},
		"two restarts at once":              {s().install(50, "mb").install(52, "mc").outage(52, 70), quorum, "the restart of mb"},
		"a crash, which is no action":       {story: s().restart(50, "ma").outage(50, 70)},
		"a fault during a restart":          {story: s().install(50, "mb").off(55, "mc").outage(55, 70)},
		"a command during a restart":        {story: s().install(50, "mb").step(55, "run bash link add").outage(55, 70)},
		"kubectl during a restart":          {s().install(50, "mb").step(55, "run kubectl get nodes").outage(55, 70), quorum, "mb"},
		"a command that cuts later":         {story: s().step(10, byHand+" &\n").install(50, "mb").outage(55, 70)},
		"a restart beside a dead voter":     {s().off(10, "mc").install(50, "mb").outage(50, 70), quorum, "the restart of mb"},
		"the restart of the only voter":     {story: s().remove(0, "mb").remove(0, "mc").install(50, "ma")},
		"a defragmentation":                 {story: s().defragment(50, "mb")},
		"the defragmentation of a bridge":   {s().cut(10).defragment(50, "ma").outage(50, 70), quorum, "the defragmentation of ma"},
		"a replacement":                     {story: s().join(50).transfer(58, "mb").remove(60, "ma")},
		"a new voter that is then cut off":  {s().step(48, byHand).join(50).remove(60, "ma").away(59, 150, "md"), voters, "the promotion of md"},
		"a fresh cut beside a promotion":    {story: s().cut(48).join(50).transfer(56, "mb").away(56, 90, "mc")},
		"an old cut beside a promotion":     {s().cut(30).join(50).away(56, 90, "mc"), voters, "the promotion of md"},
		"a new voter that is cut off later": {story: s().join(50).step(70, byHand).away(70, 150, "md")},
		"the removal of a dead voter":       {story: s().away(10, storyEnd, "mc").remove(60, "mc")},
		"the removal of a bridge":           {s().cut(10).remove(60, "ma").outage(60, 90), quorum, "the removal of ma"},
		"a transfer that cuts a voter off":  {s().cut(10).transfer(50, "mb").away(50, 90, "mc"), voters, "from ma to mb"},
		"a transfer that brings one back":   {story: s().cut(10).away(10, 52, "mc").transfer(50, "mb")},
		"an election that cuts one off":     {story: s().cut(10).install(40, "mc").elect(100, "mb").away(100, 150, "mc")},
		"a drained node is switched off":    {story: s().drain(20, "mc").off(50, "mc")},
		"a drained bridge is switched off":  {s().cut(5).drain(30, "ma").off(170, "ma").outage(170, 190), quorum, "the eviction of etcd-guard-ma"},
		"a bridge that was only cordoned":   {story: s().cut(5).drain(30, "mb").cordon(30, "ma").off(50, "ma").outage(50, 90)},
		"a bridge whose guard was deleted":  {s().cut(5).cordon(30, "ma").deleteGuard(40, "ma").off(50, "ma").outage(50, 90), quorum, "the deletion of"},
		"a fault between drain and power":   {story: s().drain(20, "mc").off(30, "mb").deleteGuard(60, "md").off(70, "mc").outage(70, 90)},
		"a new address beside a drained node": {
			s().drain(20, "mc").move(50, "mb").restart(60, "mb").off(62, "mc").outage(62, 150), quorum, "the eviction of etcd-guard-mc",
		},
	} {
		t.Run(name, func(t *testing.T) {
			j := &judge{Recording: test.story.Recording, samples: map[bool][]facts.Facts{}}
			j.outcomes()
			if len(j.claims) != 2 {
				t.Fatalf("the claims are %v", j.claims)
			}
			for _, c := range j.claims {
				if want := c.Text == test.broken; want != (c.Result == Broken) || want && !strings.Contains(c.Evidence, test.evidence) {
					t.Errorf("%s %s", c.Result, c)
				}
			}
		})
	}
}

func TestANewAddressAllowsOneRestartThatQuorumCanSpare(t *testing.T) {
	for name, test := range map[string]struct {
		story  *story
		broken string
	}{
		"one restart": {story: newStory().move(50, "mb").restart(60, "mb")},
		"after the member list was updated": {story: newStory().move(50, "mb").restart(90, "mb").members(55, storyEnd, func(m *facts.Member) {
			m.Address = strings.Replace(m.Address, "10.b", "10.z", 1)
		})},
		"two restarts":          {newStory().move(50, "mb").restart(60, "mb").restart(100, "mb"), "no voter is restarted but"},
		"of another voter":      {newStory().move(50, "mb").restart(60, "mc"), "no voter is restarted but"},
		"beside a drained node": {newStory().drain(20, "mc").move(50, "mb").restart(60, "mb"), "a restart for a new address"},
	} {
		j := &judge{Recording: test.story.Recording, samples: map[bool][]facts.Facts{}}
		j.restarts()
		for _, c := range j.claims {
			if (test.broken != "" && strings.HasPrefix(c.Text, test.broken)) != (c.Result == Broken) {
				t.Errorf("%s: %s %s", name, c.Result, c)
			}
		}
		if (Verdict{Claims: j.claims}).Holds() != (test.broken == "") {
			t.Errorf("%s: the claims are %v", name, j.claims)
		}
	}
}

func TestALinkThatStaysCutNeedsItsAlert(t *testing.T) {
	alert := func(s *story, from time.Duration) *story {
		s.Monitoring.Metrics = map[string][]history.Series{"up": {ones(nil, 0, storyEnd)}}
		if from > 0 {
			s.Monitoring.Metrics["ALERTS"] = []history.Series{ones(map[string]string{"alertname": linkAlert, "alertstate": "firing"}, from, storyEnd)}
		}
		return s
	}
	for name, test := range map[string]struct {
		story  *story
		broken string
	}{
		"in time":                {story: alert(newStory().cut(50), 90)},
		"late":                   {alert(newStory().cut(50), 130), missedClaim},
		"none, as an end exited": {story: alert(newStory().cut(50).restart(60, "mb"), 0)},
		"cut by a command":       {story: alert(newStory().step(50, "run sh -c nft add rule tcp dport 2380 drop"), 90)},
		"without a cut":          {alert(newStory().step(50, "run sh -c grep 2380 explain.txt"), 90), needlessClaim},
	} {
		j := &judge{Recording: test.story.Recording, samples: map[bool][]facts.Facts{}}
		j.alertsOfFaults(j.alerts())
		j.alertsWithoutFault(j.alerts())
		for _, c := range j.claims {
			if (c.Text == test.broken) != (c.Result == Broken) {
				t.Errorf("%s: %s %s", name, c.Result, c)
			}
		}
	}
}

func TestOnlyAnAnswerRightAfterwardsShowsThatAMemberServes(t *testing.T) {
	const at = time.Minute
	for i, o := range []history.Operation{
		{Member: "a", Outcome: history.Acknowledged, Call: at},
		{Member: "b", Outcome: history.Acknowledged, Call: at},
		{Member: "a", Outcome: history.Unknown, Call: at},
		{Member: "a", Outcome: history.Acknowledged, Call: at - 1},
		{Member: "a", Outcome: history.Acknowledged, Call: at + 2*time.Second},
	} {
		j := &judge{Recording: history.Recording{Operations: []history.Operation{o}}}
		if got := j.servesClient(facts.Member{Address: "a"}, at); got != (i == 0) {
			t.Errorf("%+v: got %t", o, got)
		}
	}
}
