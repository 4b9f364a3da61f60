package oracle

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/openshift/cluster-etcd-operator/lab/internal/verdict/facts"
	"github.com/openshift/cluster-etcd-operator/lab/internal/verdict/history"
)

const second = time.Second

// world makes the recording of a replacement that went as it should, sample by
// sample; tests bend it.
type world struct {
	history.Recording
}

// names of the machines; the address of name is its last character.
func member(name string, voter, healthy bool) facts.Member {
	return facts.Member{ID: "id-" + name, Name: name, Address: "10." + name[len(name)-1:], Started: true, Voter: voter, Learner: !voter, Healthy: healthy, Machine: name}
}

func machine(name string, hooked, deleting bool) facts.Machine {
	return facts.Machine{Name: name, Role: "master", Phase: "Running", Hooked: hooked, Deleting: deleting, Node: name, Addresses: []string{"10." + name[len(name)-1:]}, UID: "u-" + name}
}

// stage is one state that lasts.
type stage struct {
	lasts time.Duration
	// members: lower case is healthy, upper case is not; a minus before it is a
	// learner.
	members string
	// machines: a minus before it is deleting, a dot after it has no hook.
	machines string
	// least is minAvailable; allowed follows from the healthy voters.
	least int
}

func parseNames(text string) []string { return strings.Fields(text) }

func (s stage) facts() facts.Facts {
	f := facts.Facts{Desired: 3, Budget: facts.Budget{Exists: true, Current: true, MinAvailable: s.least}}
	for _, word := range parseNames(s.members) {
		name := strings.TrimPrefix(word, "-")
		m := member("m"+strings.ToLower(name), name == word, strings.ToLower(name) == name)
		f.Members = append(f.Members, m)
		if m.Voter {
			f.Endpoints = append(f.Endpoints, m.Address)
			f.Guards = append(f.Guards, facts.Guard{Name: "etcd-guard-" + m.Name, Node: m.Name, Ready: true})
		}
	}
	list := facts.List{From: "10.a"}
	for _, m := range f.Members {
		if m.Voter {
			list.Voters = append(list.Voters, m.ID)
		} else {
			list.Learners = append(list.Learners, m.ID)
		}
	}
	f.Lists = []facts.List{list}
	for _, word := range parseNames(s.machines) {
		name := strings.Trim(word, "-.")
		f.Machines = append(f.Machines, machine("m"+name, !strings.HasSuffix(word, "."), strings.HasPrefix(word, "-")))
		f.Nodes = append(f.Nodes, facts.Node{Name: "m" + name, Ready: true, ControlPlane: true, Addresses: []string{"10." + name}})
		f.Revisions = append(f.Revisions, facts.Revision{Node: "m" + name, Current: 1})
		f.Processes = append(f.Processes, facts.Process{Member: "m" + name, PID: int(name[0]), Began: 1})
		if strings.HasPrefix(word, "-") {
			f.EtcdConditions = append(f.EtcdConditions, facts.Condition{Type: "CProgressing", Status: "True", Reason: "Replacing", Message: "Machine m" + name + " is being replaced"})
		}
	}
	for _, name := range append([]string{"EtcdCertSignerControllerProgressing"}, requiredConditions...) {
		f.EtcdConditions = append(f.EtcdConditions, facts.Condition{Type: name, Status: "False"})
	}
	f.Revision = 1
	_, healthy := f.Voters()
	f.Budget.DisruptionsAllowed = max(0, healthy-s.least)
	return f
}

// stages is a replacement of a by d.
func stages() []stage {
	return []stage{
		{5 * second, "a b c", "a b c", 2},
		{5 * second, "a b c", "-a b c", 2},
		{5 * second, "a b c", "-a b c d", 3},
		{5 * second, "a b c -d", "-a b c d", 3},
		{5 * second, "a b c d", "-a b c d", 4},
		{2 * second, "b c d", "-a b c d", 3},
		{5 * second, "b c d", "-a. b c d", 2},
		{5 * second, "b c d", "b c d", 2},
	}
}

func play(all []stage) *world {
	w := &world{}
	at := time.Duration(0)
	for _, s := range all {
		for end := at + s.lasts; at < end; at += 250 * time.Millisecond {
			f := s.facts()
			f.At, f.MembersAt, f.ObjectsAt = at, at+10*time.Millisecond, at
			w.Facts = append(w.Facts, f)
		}
	}
	w.Start = history.Start{Scenario: "test", ControlPlanes: 3, Gone: []string{"ma"}, LoadClients: 4, LoadWrites: 200, MaxWriteGap: 5 * second, Assertions: []string{"an assertion"}}
	w.End, w.Complete = history.End{At: at}, true
	w.Load = history.LoadSpan{From: 0, To: at}
	w.Steps = make([]history.Step, 3)
	w.operations(at)
	w.decide()
	w.EvictionsWritten = true
	for _, name := range []string{"mb", "mc", "md"} {
		w.Hashes = append(w.Hashes, history.Hash{Member: name, Revision: 100, Hash: 7})
	}
	return w
}

// decide makes a pass every second, as an operator's that decided what happened
// next.
func (w *world) decide() {
	for i, f := range w.Facts {
		if f.At%second == 0 {
			pass := passOf(f)
			pass.Process, pass.Number = 1, len(w.Passes)+1
			for _, next := range w.Facts[i+1 : min(i+5, len(w.Facts))] {
				decideNext(&pass, f, next)
			}
			w.Passes = append(w.Passes, pass)
		}
	}
	w.HasPasses = true
}

func fact(holds bool) history.Fact { return &holds }

// passOf is the pass that sees the sample.
func passOf(f facts.Facts) history.Pass {
	p := history.Pass{At: f.At}
	p.Snapshot.MemberList, p.Snapshot.BootstrapComplete = fact(true), fact(true)
	for _, m := range f.Members {
		health := history.HealthBad
		if m.Healthy {
			health = history.HealthGood
		}
		p.Snapshot.Members = append(p.Snapshot.Members, history.PassMember{
			ID: history.MemberID(m.ID), Name: m.Name, Started: true, Learner: m.Learner, Health: health, Corrupt: fact(false),
		})
	}
	p.Membership = history.MembershipDecision{Action: history.Wait, Finding: why}
	return p
}

// why is a finding that any decision can have.
var why = history.Finding{Rule: "R5", Reason: "Because"}

// decideNext has the pass that saw now decide what next shows.
func decideNext(pass *history.Pass, now, next facts.Facts) {
	decide := func(action string, m facts.Member) {
		if pass.Membership.Action == history.Wait {
			pass.Membership = history.MembershipDecision{Action: action, Finding: why}
			pass.Membership.Member, pass.Membership.Name, pass.Membership.Machine, pass.Membership.Node = history.MemberID(m.ID), m.Name, m.Machine, m.Machine
			if action == history.AddLearner {
				pass.Membership.Member, pass.Membership.PeerURL = "", "https://"+m.Address+":2380"
			}
		}
	}
	for _, m := range next.Members {
		switch was := now.Member(m.Name); {
		case was.ID == "":
			decide(history.AddLearner, m)
		case was.Learner && m.Voter:
			decide(history.PromoteLearner, was)
		}
	}
	for _, m := range now.Members {
		if next.Member(m.Name).ID == "" {
			decide(history.RemoveMember, m)
		}
	}
}

// evict has the API server answer somebody.
func (w *world) evict(at time.Duration, pod string, code int) {
	w.Requests = append(w.Requests, history.Request{At: at, User: "drainer", Verb: "create", Resource: "pods/eviction", Namespace: "openshift-etcd", Name: pod, Code: code})
}

// pass returns the first one after that time.
func (w *world) pass(at time.Duration) *history.Pass {
	i := slices.IndexFunc(w.Passes, func(p history.Pass) bool { return p.At >= at })
	return &w.Passes[i]
}

// second adds passes of another operator, as the lab's own would make them, from then
// to then.
func (w *world) second(from, to time.Duration) {
	for _, p := range slices.Clone(w.Passes) {
		if p.At >= from && p.At < to {
			p.At += 10 * time.Millisecond
			p.Operator, p.Process, p.Number = "second", 2, p.Number+100
			w.Passes = append(w.Passes, p)
		}
	}
	w.order()
}

// pause has the lab's operator make no pass between two times, as the scenario stops
// it, and none after it has woken up for a while.
func (w *world) pause(from, to, awake time.Duration) {
	w.Intervals = append(w.Intervals, history.Interval{From: from, To: to, What: history.OperatorDown})
	w.Passes = slices.DeleteFunc(w.Passes, func(p history.Pass) bool {
		return p.Operator == "" && p.At >= from && (p.At < to || p.At >= to+awake)
	})
}

func (w *world) order() {
	slices.SortStableFunc(w.Passes, func(a, b history.Pass) int { return int(a.At - b.At) })
}

// operations makes 200 writes per second and some reads, on keys of 50 writes.
func (w *world) operations(until time.Duration) {
	last := map[string]history.Operation{}
	var keys []string
	for n := 0; time.Duration(n)*5*time.Millisecond < until; n++ {
		at := time.Duration(n) * 5 * time.Millisecond
		key := fmt.Sprintf("key-%05d", n/50)
		o := history.Operation{Client: n % 4, Member: fmt.Sprint("member", n%3), Kind: history.Put, Key: key, Value: fmt.Sprint(n), Call: at, Return: at + 3*time.Millisecond, Outcome: history.Acknowledged, Revision: int64(n + 1)}
		w.Operations = append(w.Operations, o)
		if n%10 == 0 {
			w.Operations = append(w.Operations, history.Operation{Client: 9, Member: "member0", Kind: history.Get, Key: key, Value: fmt.Sprint(n), Call: at + 3500*time.Microsecond, Return: at + 4*time.Millisecond, Outcome: history.Acknowledged, Revision: int64(n + 1)})
		}
		if last[key].Key == "" {
			keys = append(keys, key)
		}
		last[key] = o
	}
	for _, key := range keys {
		w.Finals = append(w.Finals, history.Final{Key: key, Value: last[key].Value, Revision: last[key].Revision, Call: until, Return: until + second})
	}
}

// change bends the samples between two times.
func (w *world) change(from, to time.Duration, bend func(*facts.Facts)) {
	for i := range w.Facts {
		if f := &w.Facts[i]; f.At >= from && f.At < to {
			f.Members, f.Machines = slices.Clone(f.Members), slices.Clone(f.Machines)
			bend(f)
		}
	}
}

// rollOut makes a new revision for a changed setting, and restarts members for it, one
// every two seconds.
func (w *world) rollOut(members ...string) {
	w.Steps = append(w.Steps, history.Step{Name: "edit Etcd cluster", From: 9 * second, To: 9 * second})
	w.change(10*second, time.Hour, func(f *facts.Facts) { f.Revision = 2 })
	for i, name := range members {
		from := time.Duration(12+2*i) * second
		w.change(from, time.Hour, func(f *facts.Facts) {
			f.Processes = slices.Clone(f.Processes)
			f.Processes[slices.IndexFunc(f.Processes, func(p facts.Process) bool { return p.Member == name })].Began++
		})
	}
}

// putAt returns the first write after that time.
func (w *world) putAt(at time.Duration) *history.Operation {
	for i := range w.Operations {
		if o := &w.Operations[i]; o.Kind == history.Put && o.Call >= at {
			return o
		}
	}
	return nil
}

func (w *world) getAt(at time.Duration) *history.Operation {
	for i := range w.Operations {
		if o := &w.Operations[i]; o.Kind == history.Get && o.Call >= at {
			return o
		}
	}
	return nil
}

func TestACorrectReplacementHolds(t *testing.T) {
	verdict := Judge(play(stages()).Recording)
	if !verdict.Holds() {
		t.Errorf("%s", verdict)
	}
	if len(verdict.Claims) < 18 {
		t.Errorf("only %d claims:\n%s", len(verdict.Claims), verdict)
	}
	if text := verdict.String(); !strings.Contains(text, "md promoted") || !strings.Contains(text, "ma removed") || !strings.Contains(text, "verdict of test: holds") {
		t.Errorf("the verdict does not report what happened:\n%s", text)
	}
}

func TestWhatIsWrongIsNamed(t *testing.T) {
	const (
		recorded   = "everything was recorded"
		steps      = "every step was taken and what it expects came"
		linear     = "reads and writes are linearizable"
		lost       = "no acknowledged write is lost"
		same       = "all members hold the same data"
		goOn       = "writes go on"
		strong     = "the load was as strong as asked"
		exceed     = "voters never exceed desired + 1"
		drop       = "voters never drop below what is wanted"
		needed     = "no healthy voter is removed that desired needs"
		quorum     = "after each removal healthy voters are a quorum"
		promotion  = "a member's first vote comes by promotion"
		oneLearner = "there is one learner at a time"
		fit        = "nobody is promoted on a Machine that is deleting or has no hook"
		keeps      = "a deleting Machine keeps the hook while it hosts a member"
		regain     = "a deleting Machine never gains the hook"
		carries    = "every live control-plane Machine carries the hook"
		protects   = "the budget never allows an eviction that quorum cannot bear"
		gone       = "Machine ma is gone"
		whole      = "the cluster is whole at the end"
		decided    = "every change of the member list was decided by a pass"
		one        = "no change is made before the last one was seen"
		replaced   = "no healthy voter is removed whose Machine stays"
		install    = "no healthy voter is removed while an install is in flight"
		dead       = "no voter is removed as dead soon after it answered"
		restarted  = "no voter is restarted but by the scenario"
		leaves     = "a restart for a new revision leaves a quorum"
		revisions  = "no revision is made but for what the scenario changed"
		reported   = "a condition names every deleting Machine, with a Reason"
		there      = "passes saw what was there"
		turns      = "one operator acts at a time"
	)
	for name, test := range map[string]struct {
		stages []stage
		bend   func(*world)
		claim  string
		result Result
		// evidence is part of it.
		evidence string
	}{
		"a recording without its end": {nil, func(w *world) { w.Complete, w.Defect = false, "it was not closed" }, recorded, NotProven, "it was not closed"},
		"a gap of three seconds in what was seen": {nil, func(w *world) {
			w.Facts = slices.DeleteFunc(w.Facts, func(f facts.Facts) bool { return f.At > 11*second && f.At < 14*second })
		}, recorded, NotProven, "were not seen for"},
		"three seconds in which no member answered": {nil, func(w *world) {
			w.change(11*second, 14*second, func(f *facts.Facts) { f.MembersProblem = "no" })
		}, recorded, NotProven, "the members were not seen"},
		"three seconds in which the API server did not answer": {nil, func(w *world) {
			w.change(11*second, 14*second, func(f *facts.Facts) { f.ObjectsProblem = "no" })
		}, recorded, NotProven, "the objects were not seen"},
		"three seconds without an answer before the API server was replaced": {nil, func(w *world) {
			w.change(0, w.End.At, func(f *facts.Facts) { f.Connections = 1 })
			w.change(11*second, 14*second, func(f *facts.Facts) { f.ObjectsProblem = "no" })
			w.change(16*second, w.End.At, func(f *facts.Facts) { f.Connections = 2 })
		}, recorded, NotProven, "the objects were not seen"},
		"nothing was seen after the scenario had switched off one of three hosts": {nil, func(w *world) {
			w.change(11*second, 14*second, func(f *facts.Facts) { f.MembersProblem, f.ObjectsProblem = "no", "no" })
			w.Intervals = append(w.Intervals, history.Interval{From: 11 * second, To: 12 * second, What: history.HostDown, Subject: "ma"})
		}, recorded, NotProven, "were not seen for"},
		"a recording whose samples end long before it": {nil, func(w *world) { w.End.At += 10 * second }, recorded, NotProven, "were not seen for 8.2 s"},
		"a step that failed":                           {nil, func(w *world) { w.End.Stopped = "line 3: no" }, steps, Broken, "line 3: no"},
		"a step that the lab could not take": {nil, func(w *world) {
			w.End.Stopped, w.Steps = "line 3: no", []history.Step{{Name: "slow-etcd mb", To: 3 * second, Failed: "no", Untaken: true}}
		}, steps, NotProven, "line 3: no"},
		"a cluster that was not whole when the lab could not go on": {stages()[:4], func(w *world) {
			w.End.Stopped, w.Steps = "line 3: no", []history.Step{{Name: "slow-etcd mb", To: 3 * second, Failed: "no", Untaken: true}}
		}, whole, NotProven, "to its end"},
		"an assertion that did not hold": {nil, func(w *world) {
			w.Failures = []history.Failure{{At: 3 * second, Name: "an assertion", Text: "because"}}
		}, "an assertion", Broken, "not at 3.0 s: because"},
		"a read of the value before the last": {nil, func(w *world) {
			get := w.getAt(3 * second)
			get.Value = fmt.Sprint(atoi(t, get.Value) - 1)
		}, linear, Broken, "key-000"},
		"a read of a value that nobody wrote":       {nil, func(w *world) { w.getAt(3 * second).Value = "nonsense" }, linear, Broken, "key-000"},
		"a read of nothing after a write":           {nil, func(w *world) { w.getAt(3 * second).Value = "" }, linear, Broken, "key-000"},
		"a final value that is not the last":        {nil, func(w *world) { w.Finals[3].Value = fmt.Sprint(atoi(t, w.Finals[3].Value) - 1) }, linear, Broken, "key-00003"},
		"a key that is gone in the end":             {nil, func(w *world) { w.Finals = slices.Delete(w.Finals, 3, 4) }, lost, Broken, "key-00003 is not there"},
		"a final revision before the last write's":  {nil, func(w *world) { w.Finals[3].Revision-- }, lost, Broken, "key-00003 is of revision 199"},
		"a final value other than the last write's": {nil, func(w *world) { w.Finals[3].Value = "nonsense" }, lost, Broken, `key-00003 holds "nonsense"`},
		"a later final value that was acknowledged earlier": {nil, func(w *world) {
			w.Finals[3].Revision, w.Finals[3].Value = 9999, "170"
		}, lost, Broken, "which nobody wrote after"},
		"nothing read back":       {nil, func(w *world) { w.Finals = nil }, lost, NotProven, "nothing was read back"},
		"no operations":           {nil, func(w *world) { w.Operations = nil }, linear, NotProven, "no operation"},
		"members that differ":     {nil, func(w *world) { w.Hashes[1].Hash = 8 }, same, Broken, "mb and mc differ"},
		"a member without digest": {nil, func(w *world) { w.Hashes[1].Error = "timeout" }, same, NotProven, "mc gave no digest"},
		"digests of other data":   {nil, func(w *world) { w.Hashes[1].Compact, w.Hashes[2].Compact = 1, 2 }, same, NotProven, "no two digests"},
		"no acknowledged write for six seconds": {nil, func(w *world) {
			w.Operations = slices.DeleteFunc(w.Operations, func(o history.Operation) bool { return o.Call > 10*second && o.Call < 16*second })
		}, goOn, Broken, "6.00 s, from 10.0 s on"},
		"writes that end before the load does":                   {nil, func(w *world) { w.Load.To += 6 * second }, goOn, Broken, "longest time"},
		"writes that end for good, so that nothing is read back": {nil, func(w *world) { w.Load.To, w.Finals = w.Load.To+6*second, nil }, goOn, Broken, "longest time"},
		"half the load": {nil, func(w *world) {
			w.Operations = slices.DeleteFunc(w.Operations, func(o history.Operation) bool { return o.Call/(5*time.Millisecond)%2 == 0 })
		}, strong, NotProven, "100 acknowledged writes per second"},
		"a client less": {nil, func(w *world) { w.Start.LoadClients = 6 }, strong, NotProven, "from 5 clients"},
		"five voters, as one member knows": {nil, func(w *world) {
			w.change(12*second, 12500*time.Millisecond, func(f *facts.Facts) {
				f.Lists = append(f.Lists, facts.List{From: "10.b", Voters: []string{"1", "2", "3", "4", "5"}})
			})
		}, exceed, Broken, "5 at 12.0 s in the list of 10.b"},
		"a healthy voter removed before its replacement votes": {
			[]stage{{5 * second, "a b c", "a b c", 2}, {5 * second, "a b c", "-a b c", 2}, {5 * second, "b c", "-a b c", 2}, {5 * second, "b c d", "b c d", 2}},
			nil, needed, Broken, "ma at 10.0 s, with 2 left of 3"},
		"two voters where three are wanted": {
			[]stage{{5 * second, "a b c", "a b c", 2}, {5 * second, "A b c", "-a b c", 2}, {5 * second, "b c", "-a b c", 2}, {5 * second, "b c d", "b c d", 2}},
			nil, drop, Broken, "2 at 10.0 s, at least 3 are wanted"},
		"a removal that leaves too few healthy": {
			[]stage{{5 * second, "a b c", "a b c", 2}, {30 * second, "A B c", "-a b c", 2}, {5 * second, "B c", "-a b c", 2}, {5 * second, "b c d", "b c d", 2}},
			nil, quorum, Broken, "leaves 1 healthy of 2 voters"},
		"a member that votes from the start": {
			[]stage{{5 * second, "a b c", "a b c", 2}, {5 * second, "a b c d", "-a b c d", 4}, {5 * second, "b c d", "b c d", 2}},
			nil, promotion, Broken, "md was a voter when it was first seen"},
		"two learners": {
			[]stage{{5 * second, "a b c", "a b c", 2}, {5 * second, "a b c -d -e", "-a b c d e", 3}, {5 * second, "a b c d", "-a b c d", 4}, {5 * second, "b c d", "b c d", 2}},
			nil, oneLearner, Broken, "2 at 5.0 s"},
		"a promotion on a Machine without the hook": {nil, func(w *world) {
			w.change(15*second, 25*second, func(f *facts.Facts) { f.Machines[3].Hooked = false })
		}, fit, Broken, "Machine md has no hook"},
		"a promotion on a Machine that is deleting": {nil, func(w *world) {
			w.change(15*second, 25*second, func(f *facts.Facts) { f.Machines[3].Deleting = true })
		}, fit, Broken, "Machine md is deleting"},
		"a promotion without a guard": {nil, func(w *world) {
			w.change(15*second, 24*second, func(f *facts.Facts) { f.Guards = f.Guards[:3] })
		}, "nobody is promoted without a guard", Broken, "md at 20.0 s"},
		"a hook taken away from a member": {nil, func(w *world) {
			w.change(8*second, 25*second, func(f *facts.Facts) { f.Machines[0].Hooked = false })
		}, keeps, Broken, "ma at 8.0 s, when ma was still a member"},
		"a hook given to a deleting Machine": {nil, func(w *world) {
			w.change(29*second, 30*second, func(f *facts.Facts) { f.Machines[0].Hooked = true })
		}, regain, Broken, "ma at 29.0 s"},
		"a live Machine without the hook for too long": {
			append([]stage{{35 * second, "a b c", "a b. c", 2}}, stages()...), nil, carries, Broken, "mb had none for 30s at 30.0 s"},
		"a hook that is missing while the API server takes seconds to answer": {
			append([]stage{{35 * second, "a b c", "a b. c", 2}}, stages()...), func(w *world) {
				w.change(11*second, 14*second, func(f *facts.Facts) { f.ObjectsProblem = "no" })
			}, carries, NotProven, "mb had none for 30s at 30.0 s"},
		"a budget that lets quorum go": {
			append(stages(), stage{50 * second, "b c D", "b c d", 1}, stage{5 * second, "b c d", "b c d", 2}), nil, protects, Broken, "it has allowed 1 for 40s, with 2 healthy of 3 voters"},
		"no budget": {nil, func(w *world) {
			w.change(0, time.Hour, func(f *facts.Facts) { f.Budget = facts.Budget{} })
		}, protects, NotProven, "there was never a budget"},
		"a removal that no pass decided": {nil, func(w *world) { w.pass(24 * second).Membership.Action = history.Wait }, decided, Broken, "ma was removed at 25.0 s, and no pass decided that"},
		"a removal that was decided long before": {append(stages()[:5], stage{70 * second, "a b c d", "-a b c d", 4}, stage{2 * second, "b c d", "-a b c d", 3}, stage{5 * second, "b c d", "b c d", 2}), func(w *world) {
			w.pass(25*second).Membership, w.pass(94*second).Membership = w.pass(94*second).Membership, w.pass(25*second).Membership
		}, decided, Broken, "ma was removed at 95.0 s, and no pass decided that"},
		"a promotion that was decided of another member":     {nil, func(w *world) { w.pass(19 * second).Membership.Member = "id-mb" }, decided, Broken, "md was promoted at 20.0 s"},
		"a member added with another address than decided":   {nil, func(w *world) { w.pass(14 * second).Membership.PeerURL = "https://10.e:2380" }, decided, Broken, "md was added at 15.0 s"},
		"passes that were not recorded":                      {nil, func(w *world) { w.Passes, w.HasPasses = nil, false }, decided, NotProven, "not recorded"},
		"passes that were not recorded prove nothing else":   {nil, func(w *world) { w.Passes, w.HasPasses = nil, false }, there, NotProven, "not recorded"},
		"a removal by a pass that did not see the promotion": {nil, func(w *world) { w.pass(24 * second).Snapshot.Members[3].Learner = true }, one, Broken, "ma was removed at 25.0 s by a pass of 24.0 s that did not see that md was promoted"},
		"a promotion by a pass that did not see the learner": {nil, func(w *world) {
			pass := w.pass(19 * second)
			pass.Snapshot.Members = pass.Snapshot.Members[:3]
		}, one, Broken, "md was promoted at 20.0 s by a pass"},
		"a removal of a healthy voter whose Machine stays": {
			append(stages()[:1], stage{5 * second, "a b c -d", "a b c d", 3}, stage{5 * second, "a b c d", "a b c d", 3}, stage{10 * second, "b c d", "a b c d", 3}, stage{5 * second, "b c d", "b c d", 2}),
			nil, replaced, Broken, "ma was removed at 15.0 s: Machine ma stays"},
		"a removal of a healthy voter without a Machine": {
			append(stages()[:1], stage{35 * second, "a b c d", "b c d", 3}, stage{10 * second, "b c d", "b c d", 3}), nil, replaced, Broken, "ma was removed at 40.0 s: it has no Machine"},
		"a removal during an install": {nil, func(w *world) {
			w.change(20*second, 30*second, func(f *facts.Facts) {
				f.Revisions = []facts.Revision{{Node: "mc", Current: 1, Target: 2}}
			})
		}, install, Broken, "ma was removed at 25.0 s, while a revision was being installed on mc"},
		"a voter that is removed as dead four seconds after it answered": {
			append(stages()[:2], stage{4 * second, "A b c", "-a b c", 2}, stage{5 * second, "b c", "-a. b c", 2}, stage{5 * second, "b c d", "b c d", 2}),
			func(w *world) { w.Start.MinVoters = 2 }, dead, Broken, "ma was removed at 14.0 s, 4.0 s after it answered"},
		"a healthy voter that is removed as dead": {nil, func(w *world) { w.pass(24 * second).Snapshot.Members[0].Health = history.HealthBad }, dead, Broken, "ma was removed at 25.0 s, 0.0 s after it answered"},
		"a voter that is started again": {nil, func(w *world) {
			w.change(12*second, time.Hour, func(f *facts.Facts) {
				f.Processes = slices.Clone(f.Processes)
				f.Processes[slices.IndexFunc(f.Processes, func(p facts.Process) bool { return p.Member == "mb" })].Began = 2
			})
		}, restarted, Broken, "mb at 12.0 s, with 3 healthy of 3 voters"},
		"a voter that is gone for a while and has another process": {nil, func(w *world) {
			w.change(12*second, time.Hour, func(f *facts.Facts) {
				f.Processes = slices.DeleteFunc(slices.Clone(f.Processes), func(p facts.Process) bool { return p.Member == "mb" })
				if f.At > 14*second {
					f.Processes = append(f.Processes, facts.Process{Member: "mb", PID: 4711, Began: 1})
				}
			})
		}, restarted, Broken, "mb at 14.2 s"},
		"a revision that nobody asked for": {nil, func(w *world) {
			w.change(12*second, time.Hour, func(f *facts.Facts) { f.Revision = 2 })
		}, revisions, Broken, "revision 2 at 12.0 s, after 0 changes"},
		"a voter that is restarted twice for one revision": {nil, func(w *world) {
			w.rollOut("mb", "mb")
		}, restarted, Broken, "mb at 14.0 s"},
		"a voter that is restarted for a revision while another is down": {nil, func(w *world) {
			w.rollOut("mb")
			w.change(5*second, 20*second, func(f *facts.Facts) { f.Members[2].Healthy = false })
		}, leaves, Broken, "mb at 12.0 s, with 1 others of 3 voters"},
		"two voters that are restarted at once, so that nobody lists members meanwhile": {nil, func(w *world) {
			w.rollOut("mb", "mc")
			w.change(11*second, 15*second, func(f *facts.Facts) {
				f.MembersProblem = "no member answered"
				f.Processes = slices.DeleteFunc(slices.Clone(f.Processes), func(p facts.Process) bool { return p.Member != "ma" })
			})
		}, leaves, Broken, "with 1 others of 3 voters"},
		"two voters that are restarted at once, while the third still lists members": {nil, func(w *world) {
			w.rollOut("mb", "mc")
			w.change(11*second, 15*second, func(f *facts.Facts) {
				f.Processes = slices.DeleteFunc(slices.Clone(f.Processes), func(p facts.Process) bool { return p.Member != "ma" })
			})
		}, leaves, Broken, "with 1 others of 3 voters"},
		"processes that nobody saw": {nil, func(w *world) {
			w.change(0, time.Hour, func(f *facts.Facts) { f.Processes = nil })
		}, restarted, NotProven, "no process of etcd was seen"},
		"a deleting Machine that nobody reports": {nil, func(w *world) {
			w.change(8*second, 21*second, func(f *facts.Facts) { f.EtcdConditions = nil })
		}, reported, Broken, "none named Machine ma for 12s at 20.0 s"},
		"a condition without a Reason": {nil, func(w *world) {
			w.change(8*second, 21*second, func(f *facts.Facts) {
				f.EtcdConditions = slices.Clone(f.EtcdConditions)
				f.EtcdConditions[0].Reason = ""
			})
		}, reported, Broken, "none named Machine ma"},
		"a condition that names another Machine": {nil, func(w *world) {
			w.change(8*second, 21*second, func(f *facts.Facts) {
				f.EtcdConditions = slices.Clone(f.EtcdConditions)
				f.EtcdConditions[0].Message = "Machine ma-2 is being replaced"
			})
		}, reported, Broken, "none named Machine ma"},
		"a condition that is not so": {nil, func(w *world) {
			w.change(8*second, 21*second, func(f *facts.Facts) {
				f.EtcdConditions = slices.Clone(f.EtcdConditions)
				f.EtcdConditions[0].Status = "False"
			})
		}, reported, Broken, "none named Machine ma"},
		"a record with many lines that are not whole": {nil, func(w *world) { w.TornPasses = 3 }, there, NotProven, "3 lines"},
		"a pass that saw a member that was never there": {nil, func(w *world) {
			pass := w.pass(8 * second)
			pass.Snapshot.Members = append(pass.Snapshot.Members, history.PassMember{ID: "id-mz", Learner: true})
		}, there, Broken, "it saw the members id-ma id-mb id-mc id-mz (learner), which were never these then"},
		"a pass that found a learner where a voter was": {nil, func(w *world) { w.pass(8 * second).Snapshot.Members[0].Learner = true }, there, Broken, "the one of 8.0 s"},
		"a pass that found a member healthy that was cut off": {nil, func(w *world) {
			w.Intervals = []history.Interval{{From: second, To: 30 * second, What: history.HostDown, Subject: "mb"}}
			w.change(5*second, 20*second, func(f *facts.Facts) { f.Members[1].Healthy = false })
		}, there, Broken, "it found mb healthy, which was cut off"},
		"two operators that decide at the same time": {nil, func(w *world) { w.second(7*second, time.Hour) }, turns, Broken, "the lab's operator made a pass at 8.0 s, after another one had led"},
		"an operator that decides long after it has woken up": {nil, func(w *world) {
			w.second(7*second, time.Hour)
			w.pause(6*second, 11*second, 17*second)
		}, turns, Broken, "the lab's operator made a pass at 27.0 s"},
		"an operator that wakes up and does what the one that leads did not decide": {nil, func(w *world) {
			w.second(18*second, 24*second)
			w.pause(17*second, 24*second, second)
		}, turns, Broken, "ma was removed at 25.0 s, which only the lab's operator had decided, at 24.0 s"},
		"an operator that does what it decided before it was stopped, when another leads": {nil, func(w *world) {
			w.second(24*second, time.Hour)
			w.pass(23 * second).Membership = w.pass(24 * second).Membership
			w.pass(24*second + 1).Membership = history.MembershipDecision{Action: history.Wait, Finding: why}
			w.pause(23500*time.Millisecond, 24500*time.Millisecond, 0)
		}, turns, Broken, "ma was removed at 25.0 s, which only the lab's operator had decided, at 23.0 s"},
		"a Machine that stays without the hook although another operator leads": {
			append([]stage{{35 * second, "a b c", "a b. c", 2}}, stages()...), func(w *world) {
				w.second(2*second, time.Hour)
				w.pause(second, 10*second, 0)
			}, carries, Broken, "mb"},
		"a Machine that stays":                 {stages()[:7], nil, gone, Broken, "it is still there"},
		"a Machine that nobody came to delete": {stages()[:1], nil, gone, NotProven, "nobody has deleted it"},
		"a member that is ill in the end": {
			append(stages(), stage{second, "b c D", "b c d", 2}), nil, whole, Broken, "md is not healthy"},
		"a guard that is missing in the end": {nil, func(w *world) { w.Facts[len(w.Facts)-1].Guards = nil }, whole, Broken, "the guard of mb is not Ready"},
		"endpoints that lag in the end":      {nil, func(w *world) { w.Facts[len(w.Facts)-1].Endpoints = []string{"10.a"} }, whole, Broken, "etcd-endpoints names"},
	} {
		t.Run(name, func(t *testing.T) {
			if test.stages == nil {
				test.stages = stages()
			}
			w := play(test.stages)
			if test.bend != nil {
				test.bend(w)
			}
			verdict := Judge(w.Recording)
			got := verdict.Claim(test.claim)
			if got.Result != test.result || !strings.Contains(got.Evidence, test.evidence) {
				t.Errorf("%q is %q (%s), want %q with %q\n%s", test.claim, got.Result, got.Evidence, test.result, test.evidence, verdict)
			}
			if verdict.Holds() {
				t.Error("the verdict holds all the same")
			}
			if failures := strings.Join(verdict.Failures(), "\n"); !strings.Contains(failures, fmt.Sprintf("%s: %s: %s", verdict.Scenario, test.result, test.claim)) || strings.Contains(failures, fmt.Sprintf("%s: %s: ", verdict.Scenario, Holds)) {
				t.Errorf("the failures are:\n%s", failures)
			}
			if want := test.result == NotProven && (test.claim == strong || test.claim == carries || test.claim == recorded && w.Complete); verdict.Strained() != want {
				t.Errorf("strained is %v, want %v: another run must not stand in for what was seen\n%s", !want, want, verdict)
			}
			requireTimes(t, verdict)
		})
	}
}

// One that was last seen running may have ended after its promotion.
func TestALearnerThatWasSeenToEndIsNoRestartedVoter(t *testing.T) {
	for ended, want := range map[bool]Result{true: Holds, false: Broken} {
		w := play(stages())
		w.rollOut("mb", "mb")
		w.change(13*second, 14*second, func(f *facts.Facts) {
			f.Members[1].Voter, f.Members[1].Learner = false, true
			f.Processes = slices.DeleteFunc(slices.Clone(f.Processes), func(p facts.Process) bool { return ended && p.Member == "mb" })
		})
		if got := Judge(w.Recording).Claim("no voter is restarted but by the scenario"); got.Result != want {
			t.Errorf("seen to end: %v: %+v", ended, got)
		}
	}
}

func TestNoWriteIsExpectedWhileTheScenarioHasTakenQuorumAway(t *testing.T) {
	for _, test := range []struct {
		down        string
		until       time.Duration
		privateEtcd bool
		want        Result
	}{
		{"mb", 44 * second, false, Broken},
		{"mb mc", 44 * second, false, Holds},
		{"mb mc", 10 * second, false, Broken},
		{"mb mc", 44 * second, true, Broken},
	} {
		w := play([]stage{{5 * second, "a b c", "a b c", 2}, {40 * second, "a b c", "-a b c d.", 2}})
		w.change(0, w.End.At, func(f *facts.Facts) { f.EtcdConditions = nil })
		w.Start.PrivateEtcd = test.privateEtcd
		for _, host := range strings.Fields(test.down) {
			w.Intervals = append(w.Intervals, history.Interval{From: 6 * second, To: test.until, What: history.HostDown, Subject: host})
		}
		verdict := Judge(w.Recording)
		for _, claim := range []string{
			"a condition names every deleting Machine, with a Reason",
			"every live control-plane Machine carries the hook",
		} {
			if got := verdict.Claim(claim); got.Result != test.want {
				t.Errorf("%+v: %+v", test, got)
			}
		}
	}
}

func TestALinkThatIsCutDuringARestartIsNotHeldAgainstIt(t *testing.T) {
	const during = 11900 * time.Millisecond
	for _, test := range []struct {
		cut, unhealthy time.Duration
		want           Result
	}{{during, during, Holds}, {5 * second, during, Broken}, {during, 5 * second, Broken}} {
		w := play(stages())
		w.rollOut("mb")
		w.change(test.unhealthy, 20*second, func(f *facts.Facts) { f.Members[2].Healthy = false })
		w.Intervals = append(w.Intervals, history.Interval{From: test.cut, What: history.LinkCut, Subject: "mc", Peer: "ma"})
		if got := Judge(w.Recording).Claim("a restart for a new revision leaves a quorum"); got.Result != test.want {
			t.Errorf("%+v: %+v", test, got)
		}
	}
}

// timeInEvidence finds the times in an evidence.
var timeInEvidence = regexp.MustCompile(`\b(?:at|from|of|and) (-?\d+\.\d+) s\b`)

// requireTimes: a claim that does not hold has the times in its evidence.
// A claim about the end has the time of the end.
func requireTimes(t *testing.T, verdict Verdict) {
	t.Helper()
	for _, c := range verdict.Claims {
		var mentioned, has []string
		for _, found := range timeInEvidence.FindAllStringSubmatch(c.Evidence, -1) {
			mentioned = append(mentioned, found[1])
		}
		for _, at := range c.At {
			has = append(has, fmt.Sprintf("%.1f", at.Seconds()))
		}
		slices.Sort(mentioned)
		slices.Sort(has)
		switch {
		case c.Result == Holds && len(c.At) > 0:
			t.Errorf("it holds, and has times: %s, %v", c, c.At)
		case c.Result == Broken && strings.HasPrefix(c.Rules, "L1"):
			if len(c.At) != 1 {
				t.Errorf("what must be so at the end is not at one time: %s, %v", c, c.At)
			}
		case c.Result != Holds && !slices.Equal(slices.Compact(mentioned), has):
			t.Errorf("%s has the times %v", c, has)
		}
		if !slices.IsSorted(c.At) {
			t.Errorf("times are out of order: %s, %v", c, c.At)
		}
	}
}

func atoi(t *testing.T, text string) int {
	t.Helper()
	var n int
	if _, err := fmt.Sscan(text, &n); err != nil {
		t.Fatal(err)
	}
	return n
}

func TestWhatIsAllowedHolds(t *testing.T) {
	dead := []stage{
		{5 * second, "a b c", "a b c", 2},
		{35 * second, "A b c", "-a b c", 2},
		{5 * second, "b c", "-a b c", 2},
		{5 * second, "b c", "b c d", 2},
		{5 * second, "b c -d", "b c d", 2},
		{5 * second, "b c d", "b c d", 2},
	}
	for name, test := range map[string]struct {
		stages []stage
		bend   func(*world)
	}{
		"members that are restarted one by one for a setting that was changed": {nil, func(w *world) { w.rollOut("mb", "mc") }},
		"three seconds in which a new API server did not answer": {nil, func(w *world) {
			w.change(0, w.End.At, func(f *facts.Facts) { f.Connections = 1 })
			w.change(11*second, 14*second, func(f *facts.Facts) { f.ObjectsProblem = "no" })
			w.change(14*second, w.End.At, func(f *facts.Facts) { f.Connections = 2 })
		}},
		"nothing is seen after the scenario has switched off all hosts": {nil, func(w *world) {
			w.change(11*second, 14*second, func(f *facts.Facts) { f.MembersProblem, f.ObjectsProblem = "no", "no" })
			for _, host := range []string{"ma", "mb", "mc"} {
				w.Intervals = append(w.Intervals, history.Interval{From: 11 * second, To: 12 * second, What: history.HostDown, Subject: host})
			}
		}},
		"no member answers right after a majority was cut off": {nil, func(w *world) {
			w.change(11*second, 14*second, func(f *facts.Facts) { f.MembersProblem = "no" })
			for _, host := range []string{"ma", "mb"} {
				w.Intervals = append(w.Intervals, history.Interval{From: 11 * second, To: 14 * second, What: history.HostDown, Subject: host})
			}
		}},
		"all hosts were off and on again within the last sample that has an answer": {nil, func(w *world) {
			w.change(11*second, 14*second, func(f *facts.Facts) { f.MembersProblem = "no" })
			for _, host := range []string{"ma", "mb", "mc"} {
				w.Intervals = append(w.Intervals,
					history.Interval{From: 10*second + second/4, To: 10*second + second/2, What: history.HostDown, Subject: host})
			}
		}},
		"nobody writes for most of the time, since the scenario has switched off all hosts": {[]stage{{60 * second, "a b c", "a b c", 2}}, func(w *world) {
			w.Start.Gone, w.Start.MaxWriteGap = nil, 0
			w.change(10*second, 50*second, func(f *facts.Facts) { f.MembersProblem, f.ObjectsProblem = "no", "no" })
			for i := range w.Operations {
				if o := &w.Operations[i]; o.Kind == history.Put && o.Return > 10*second && o.Call < 50*second {
					o.Outcome = history.Unknown
				}
			}
			for _, host := range []string{"ma", "mb", "mc"} {
				w.Intervals = append(w.Intervals, history.Interval{From: 10 * second, To: 45 * second, What: history.HostDown, Subject: host})
			}
		}},
		"a dead voter is removed, where the scenario kills one": {dead, func(w *world) { w.Start.MinVoters = 2 }},
		"a write whose outcome is unknown was done": {nil, func(w *world) {
			w.putAt(3 * second).Outcome = history.Unknown
		}},
		"a write whose outcome is unknown was never done": {nil, func(w *world) {
			w.Operations = append(w.Operations, history.Operation{Client: 3, Member: "member1", Kind: history.Put, Key: "key-00003", Value: "never", Call: 800 * time.Millisecond, Return: 3 * second, Outcome: history.Unknown})
		}},
		"a write whose outcome is unknown was done after it was given up": {nil, func(w *world) {
			w.Operations = append(w.Operations, history.Operation{Client: 3, Member: "member1", Kind: history.Put, Key: "key-00003", Value: "late", Call: 800 * time.Millisecond, Return: 820 * time.Millisecond, Outcome: history.Unknown})
			w.Finals[3].Value, w.Finals[3].Revision = "late", 9999
		}},
		"a read that failed says nothing": {nil, func(w *world) {
			get := w.getAt(3 * second)
			get.Outcome, get.Value = history.Unknown, ""
		}},
		"a hook that the scenario strips": {nil, func(w *world) {
			w.Intervals = []history.Interval{{From: 7 * second, What: history.HookStripped, Subject: "ma"}}
			w.change(8*second, 27*second, func(f *facts.Facts) { f.Machines[0].Hooked = false })
		}},
		"a Machine that never had the hook and is deleted": {nil, func(w *world) {
			w.change(0, time.Hour, func(f *facts.Facts) {
				if f.Machines[0].Name == "ma" {
					f.Machines[0].Hooked = false
				}
			})
		}},
		"another operator takes over from one that is stopped, which wakes up and decides": {nil, func(w *world) {
			w.second(17*second, time.Hour)
			w.pause(16*second, 23*second, 3*second)
			// Both decide the removal, the one that leads first.
			w.pass(24 * second).At += 50 * time.Millisecond
			w.order()
		}},
		"a pass that was stopped while it observed saw the rest when it went on": {nil, func(w *world) {
			w.second(10*second, time.Hour)
			w.pass(8 * second).Snapshot.Members = w.pass(24 * second).Snapshot.Members
			w.pause(9*second, 24*second, 0)
		}},
		"a member that the scenario removes by hand": {nil, func(w *world) {
			w.pass(24 * second).Membership.Action = history.Wait
			w.Steps = append(w.Steps, history.Step{Name: "run sh -c etcdctl member remove 1", From: 24 * second, To: 25 * second})
		}},
		"a voter that desired needs and the scenario removes by hand": {nil, func(w *world) {
			w.pass(24 * second).Membership.Action = history.Wait
			w.Steps = append(w.Steps, history.Step{Name: "run sh -c etcdctl member remove 1", From: 24 * second, To: 25 * second})
			w.change(20*second, 30*second, func(f *facts.Facts) { f.Desired = 4 })
		}},
		"a removal just after desired was lowered, which only the next reading shows": {nil, func(w *world) {
			w.change(20*second, 25*second+time.Millisecond, func(f *facts.Facts) { f.Desired, f.ObjectsAt = 4, f.MembersAt-time.Millisecond })
		}},
		"a voter that the scenario kills starts again": {nil, func(w *world) {
			w.Steps = append(w.Steps, history.Step{Name: "kill-etcd mb", From: 11 * second, To: 11 * second})
			w.change(12*second, time.Hour, func(f *facts.Facts) {
				f.Processes = slices.Clone(f.Processes)
				f.Processes[slices.IndexFunc(f.Processes, func(p facts.Process) bool { return p.Member == "mb" })].Began = 2
			})
		}},
		"a voter does not answer in the moment in which it is removed": {nil, func(w *world) {
			w.change(24750*time.Millisecond, 25*second, func(f *facts.Facts) { f.Members[0].Healthy = false })
		}},
		"a learner starts again": {nil, func(w *world) {
			w.change(17*second, time.Hour, func(f *facts.Facts) {
				f.Processes = slices.Clone(f.Processes)
				if i := slices.IndexFunc(f.Processes, func(p facts.Process) bool { return p.Member == "md" }); i >= 0 {
					f.Processes[i].Began = 2
				}
			})
		}},
		"nobody reports a Machine while the operator is down": {nil, func(w *world) {
			w.Intervals = []history.Interval{{From: 8 * second, To: 9 * second, What: history.OperatorDown}}
			w.change(8*second, 18*second, func(f *facts.Facts) { f.EtcdConditions = nil })
		}},
		"nobody reports a Machine that only waits for its drain": {append(stages()[:6], stage{20 * second, "b c d", "-a. b c d", 2}, stage{5 * second, "b c d", "b c d", 2}), func(w *world) {
			w.change(27*second, time.Hour, func(f *facts.Facts) { f.EtcdConditions = nil })
		}},
		"a pass that knows little and waits": {nil, func(w *world) {
			s := &w.pass(8 * second).Snapshot
			s.MemberList, s.Members = nil, nil
		}},
		"a sample of members that are behind": {nil, func(w *world) {
			w.change(0, time.Hour, func(f *facts.Facts) { f.Lists[0].Applied = 9 })
			w.change(22*second, 22500*time.Millisecond, func(f *facts.Facts) {
				f.Lists, f.Members[3] = []facts.List{{From: "10.b", Applied: 8}}, facts.Member{ID: "id-md", Name: "md", Address: "10.d", Learner: true, Started: true}
			})
		}},
		"an install on a node that is lost with its Machine": {nil, func(w *world) {
			w.change(20*second, 30*second, func(f *facts.Facts) {
				f.Revisions, f.Nodes = []facts.Revision{{Node: "ma", Current: 1, Target: 2}}, slices.Clone(f.Nodes)
				f.Nodes[0].Ready = false
			})
		}},
		"no load was asked for": {nil, func(w *world) {
			w.Start.LoadClients, w.Start.LoadWrites, w.Operations, w.Finals = 0, 0, nil, nil
		}},
		"voters that did not answer at the moment of a removal": {nil, func(w *world) {
			w.change(25*second, 25250*time.Millisecond, func(f *facts.Facts) { f.Members[0].Healthy, f.Members[1].Healthy = false, false })
		}},
	} {
		t.Run(name, func(t *testing.T) {
			if test.stages == nil {
				test.stages = stages()
			}
			w := play(test.stages)
			if test.bend != nil {
				test.bend(w)
			}
			if verdict := Judge(w.Recording); !verdict.Holds() {
				t.Errorf("%s", verdict)
			}
		})
	}
}

func TestTheVerdictReportsWhatHappenedAndWhatTheOperatorUsed(t *testing.T) {
	var w world
	at := second
	for _, s := range stages() {
		f := s.facts()
		f.At, f.MembersAt, f.ObjectsAt = at, at, at
		w.Facts = append(w.Facts, f)
		at += s.lasts
	}
	late := w.Facts[len(w.Facts)-1]
	late.At, late.MembersAt, late.ObjectsAt = at, at, at-second
	late.Members = append(slices.Clone(late.Members), member("mz", false, true))
	late.Machines = append(slices.Clone(late.Machines), machine("mz", true, false))
	w.Facts = append(w.Facts, late)
	w.Start.EtcdVersion = "v3.5.35"
	w.Usages = []history.Usage{
		{At: 1 * second, PID: 7, CPU: 3 * second, Peak: 40 << 20},
		{At: 11 * second, PID: 7, CPU: 4 * second, Peak: 60 << 20},
		{At: 21 * second, PID: 9, CPU: 2 * second, Peak: 50 << 20},
	}
	notes := strings.Join(Judge(w.Recording).Notes, "\n")
	for _, want := range []string{
		"what happened: 6.0 s Machine ma deleting; 11.0 s Machine md made; ", " s md added; ", " s md promoted; ", " s ma removed; ", " s Machine ma without hook; ", " s Machine ma gone", " s Machine mz made; 38.0 s mz added",
		"the members were of etcd v3.5.35",
		"the operator used 3.0 s of processor time in 20.0 s (15.0 % of one), and 60 MiB of memory at most",
	} {
		if !strings.Contains(notes, want) {
			t.Errorf("the notes do not say %q:\n%s", want, notes)
		}
	}
}

func TestWhatIsTakenOnTrustIsSaid(t *testing.T) {
	for name, test := range map[string]struct {
		bend func(*world)
		want string
		said bool
	}{
		"nothing happened between samples":            {nil, "between two samples", true},
		"a bootstrap that was complete":               {nil, "(I12)", true},
		"a bootstrap that was not complete":           {func(w *world) { w.pass(8 * second).Snapshot.BootstrapComplete = fact(false) }, "(I12)", false},
		"evictions that were written down":            {nil, "evicted a guard", false},
		"evictions of the scenario alone":             {func(w *world) { w.EvictionsWritten = false }, "evicted a guard", true},
		"samples that could not read objects":         {func(w *world) { w.change(8*second, 9*second, func(f *facts.Facts) { f.ObjectsProblem = "busy" }) }, "in 4 samples", true},
		"samples that could all read objects":         {nil, "could not read them", false},
		"who wrote, where two operators ran":          {func(w *world) { w.second(9*second, time.Hour); w.pause(8*second, 90*second, 0) }, "tell them apart", true},
		"who wrote, where one did":                    {nil, "tell them apart", false},
		"the operator's word, where there is none":    {func(w *world) { w.Start.ByHand = true }, "(I6)", false},
		"the operator's word, where there is one":     {nil, "(I6)", true},
		"evictions, where nobody is there to protect": {func(w *world) { w.Start.ByHand = true }, "evicted a guard", false},
	} {
		w := play(stages())
		if test.bend != nil {
			test.bend(w)
		}
		verdict := Judge(w.Recording)
		if said := strings.Contains(strings.Join(verdict.Assumed, "\n"), test.want); said != test.said {
			t.Errorf("%s: it is said to be assumed: %t\n%s", name, said, strings.Join(verdict.Assumed, "\n"))
		}
		if text := verdict.String(); test.said && !strings.Contains(text, "   assumed    ") {
			t.Errorf("%s: the verdict does not say it:\n%s", name, text)
		}
	}
}

func TestTheVerdictCountsWhatTheOperatorWrote(t *testing.T) {
	w := play(stages())
	const operator = "system:serviceaccount:openshift-etcd-operator:etcd-operator"
	w.Requests = []history.Request{
		{At: second, User: operator, Resource: "pods"}, {At: second, User: operator, Resource: "pods"}, {At: second, User: operator, Resource: "machines"},
		{At: second, User: operator, Resource: "leases"}, {At: -second, User: operator, Resource: "pods"}, {At: second, User: "other", Resource: "pods"},
	}
	if notes := strings.Join(Judge(w.Recording).Notes, "\n"); !strings.Contains(notes, "the operator wrote 3 times to the API server: 1 machines, 2 pods") {
		t.Errorf("the notes do not say it:\n%s", notes)
	}
}

func TestTwoChangesMayFallBetweenTwoSamples(t *testing.T) {
	learner := role("d", true)
	for _, c := range []struct {
		before, list, after []string
		want                bool
	}{
		{[]string{"a", "b", "c"}, []string{"a", "b"}, []string{"a", "b", learner}, true},
		{[]string{"a", "b", "c"}, []string{"a", "b"}, []string{"a", "b", "c"}, false},
		{[]string{"a", "b", learner}, []string{"a", "b"}, []string{"a", "b", "d"}, false},
		{[]string{"a", "b", "c"}, []string{"a", "z"}, []string{"a", "b", learner}, false},
		{[]string{"a", role("b", true)}, []string{"a", "b"}, []string{"a", "b", learner}, true},
		{[]string{"a", "b", learner}, []string{"a", "b", "d"}, []string{"a", "d"}, true},
		{[]string{"a", "b"}, []string{"a", role("b", true)}, []string{"a", role("b", true), learner}, false},
		{[]string{"a", "b"}, []string{"a", "b", learner}, []string{"a", "b"}, false},
		{[]string{"a", "b"}, []string{"a"}, []string{"a", "d"}, false},
		{[]string{"a", "b", learner}, []string{"a", "b", "d"}, []string{"a", "b"}, true},
	} {
		if onTheWay(c.before, c.list, c.after) != c.want {
			t.Errorf("%v between %v and %v: want %t", c.list, c.before, c.after, c.want)
		}
	}
}
