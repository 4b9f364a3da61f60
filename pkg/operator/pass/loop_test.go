package pass_test

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/netip"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"
	"k8s.io/utils/clock"

	"github.com/openshift/cluster-etcd-operator/pkg/decide"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	world "github.com/openshift/cluster-etcd-operator/pkg/decide/facts/factstest"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/gate"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/hook"
	"github.com/openshift/cluster-etcd-operator/pkg/observe"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass"
)

// observer sees what a test sets.
type observer struct {
	mu         sync.Mutex
	sees       facts.Snapshot
	faults     []error
	takes      time.Duration
	observedAt []time.Time
	changed    func()
	// during runs in each observation.
	during func()
}

func (o *observer) OnChange(changed func()) { o.changed = changed }

func (o *observer) Observe(ctx context.Context) observe.Observation {
	o.mu.Lock()
	o.observedAt = append(o.observedAt, time.Now())
	sees, faults, takes, during := o.sees, o.faults, o.takes, o.during
	o.mu.Unlock()
	if during != nil {
		during()
	}
	if takes > 0 {
		select {
		case <-time.After(takes):
		case <-ctx.Done():
		}
	}
	sees.Machines = append([]facts.Machine(nil), sees.Machines...)
	return observe.Observation{Snapshot: sees, Faults: faults, Endpoints: []string{"https://192.0.2.10:2379"}}
}

func (o *observer) Reread(_ context.Context, etcd observe.Etcd, judged *facts.Snapshot) observe.Observation {
	o.mu.Lock()
	defer o.mu.Unlock()
	now := o.sees
	now.Machines, now.ObservedAt = append([]facts.Machine(nil), now.Machines...), judged.ObservedAt
	return observe.Observation{Snapshot: now, Etcd: etcd, Faults: o.faults}
}

func (o *observer) see(s facts.Snapshot) {
	o.mu.Lock()
	defer o.mu.Unlock()
	o.sees = s
}

// since returns the times of observations, and forgets them.
func (o *observer) since(t time.Time) []time.Duration {
	o.mu.Lock()
	defer o.mu.Unlock()
	var at []time.Duration
	for _, observed := range o.observedAt {
		at = append(at, observed.Sub(t))
	}
	o.observedAt = nil
	return at
}

// run runs a Loop in a bubble where time passes only while everybody waits.
func run(t *testing.T, config pass.LoopConfig, o *observer, test func(t *testing.T, loop *pass.Loop)) {
	t.Helper()
	synctest.Test(t, func(t *testing.T) {
		config.Observer, config.Clock = o, clock.RealClock{}
		loop := pass.NewLoop(config)
		ctx, cancel := context.WithCancel(t.Context())
		var running sync.WaitGroup
		running.Go(func() { loop.Run(ctx) })
		test(t, loop)
		cancel()
		running.Wait()
	})
}

func after(d time.Duration) {
	<-time.After(d)
	synctest.Wait()
}

const s = time.Second

func TestThePaceFollowsWhatIsInFlight(t *testing.T) {
	for name, test := range map[string]struct {
		sees facts.Snapshot
		pace time.Duration
	}{
		"at rest":                      {world.New(), pass.Idle},
		"a learner":                    {world.New(world.Learner(world.D)), pass.Busy},
		"an unstarted member":          {world.New(world.Learner(world.D), world.Member(world.D, func(m *facts.Member) { m.Started, m.Learner = false, false })), pass.Busy},
		"a member waits to be added":   {world.New(world.Waiting(world.D)), pass.Busy},
		"a machine deleting":           {world.New(world.Deleting(world.A)), pass.Busy},
		"a machine without its hook":   {world.New(world.Machine(world.A, func(m *facts.Machine) { m.Hook = facts.HookMissing })), pass.Busy},
		"an unhealthy member":          {world.New(world.Unhealthy(world.B, s)), pass.Busy},
		"a member of unknown health":   {world.New(world.Member(world.B, func(m *facts.Member) { m.Health = facts.HealthUnknown })), pass.Busy},
		"an install":                   {world.New(world.Status(world.A, func(n *facts.NodeStatus) { n.Target = 1 })), pass.Busy},
		"a new revision":               {world.New(world.Facts(func(s *facts.Snapshot) { s.LatestRevision = 2 })), pass.Busy},
		"a guard to make":              {world.New(world.GuardGone(world.C)), pass.Busy},
		"a budget to set":              {world.New(world.Facts(func(s *facts.Snapshot) { s.Budget.MinAvailable = 1 })), pass.Busy},
		"no member list":               {world.New(world.Facts(func(s *facts.Snapshot) { s.MemberList, s.Members = facts.Unknown, nil })), pass.Busy},
		"nodes are unknown":            {world.New(world.Facts(func(s *facts.Snapshot) { s.NodeList = facts.Unknown })), pass.Busy},
		"a Machine API that is absent": {world.New(world.NoMachineAPI()), pass.Idle},
	} {
		t.Run(name, func(t *testing.T) {
			o := &observer{sees: test.sees}
			run(t, pass.LoopConfig{}, o, func(t *testing.T, _ *pass.Loop) {
				began := time.Now()
				after(2*time.Minute + s)
				var want []time.Duration
				for at := time.Duration(0); at <= 2*time.Minute; at += test.pace {
					want = append(want, at)
				}
				if diff := cmp.Diff(want, o.since(began)); diff != "" {
					t.Errorf("unexpected passes (-want +got):\n%s", diff)
				}
			})
		})
	}
}

func TestASlowObservationDoesNotShiftThePace(t *testing.T) {
	o := &observer{sees: world.New(), takes: 5 * s}
	run(t, pass.LoopConfig{}, o, func(t *testing.T, _ *pass.Loop) {
		began := time.Now()
		after(2*time.Minute + s)
		if diff := cmp.Diff([]time.Duration{0, time.Minute, 2 * time.Minute}, o.since(began)); diff != "" {
			t.Errorf("unexpected passes (-want +got):\n%s", diff)
		}
	})
}

func TestChangesWakeTheLoopButNeverMoreThanOnceASecond(t *testing.T) {
	o := &observer{sees: world.New()}
	run(t, pass.LoopConfig{}, o, func(t *testing.T, loop *pass.Loop) {
		began := time.Now()
		after(10 * s)
		o.changed()
		o.changed()
		loop.AskForPass()
		after(5 * s)
		for range 30 {
			o.changed()
			after(100 * time.Millisecond)
		}
		after(5 * s)
		want := []time.Duration{0, 10 * s, 15 * s, 16 * s, 17 * s, 18 * s}
		if diff := cmp.Diff(want, o.since(began)); diff != "" {
			t.Errorf("unexpected passes (-want +got):\n%s", diff)
		}
	})
}

func TestControllersGetTheirPassAtOnceWhileMembersChangeButNotForEver(t *testing.T) {
	for name, sees := range map[string]facts.Snapshot{
		"a host boots":       world.New(world.NewMachine(world.D)),
		"its etcd starts":    world.New(world.NewNode(world.D)),
		"a learner":          world.New(world.Learner(world.D)),
		"the old one is due": world.New(world.Voter(world.D), world.Deleting(world.A)),
	} {
		o := &observer{sees: sees}
		o.during = func() { o.changed() }
		run(t, pass.LoopConfig{}, o, func(t *testing.T, loop *pass.Loop) {
			began := time.Now()
			if after(3 * s); len(o.since(began)) > 4 {
				t.Errorf("%s: changed objects cause more than a pass a second", name)
			}
			loop.Subscribe(loop.AskForPass)
			after(3 * s)
			first := len(o.since(began))
			after(time.Minute)
			o.since(began)
			after(time.Minute)
			if later := len(o.since(began)); first < 20 || later > 75 {
				t.Errorf("%s: %d passes in the first 3 seconds, and %d in a later minute", name, first, later)
			}
		})
	}
}

func TestWhatChangesDuringAPassCausesAnother(t *testing.T) {
	o := &observer{sees: world.New(), takes: 3 * s}
	run(t, pass.LoopConfig{}, o, func(t *testing.T, loop *pass.Loop) {
		began := time.Now()
		after(s)
		loop.AskForPass()
		after(30 * s)
		if diff := cmp.Diff([]time.Duration{0, 4 * s}, o.since(began)); diff != "" {
			t.Errorf("unexpected passes (-want +got):\n%s", diff)
		}
	})
}

func TestPassesArePublishedInOrder(t *testing.T) {
	fault := errors.New("something could not be read")
	o := &observer{sees: world.New(), faults: []error{fault}}
	run(t, pass.LoopConfig{}, o, func(t *testing.T, loop *pass.Loop) {
		var seen []uint64
		loop.Subscribe(func() { seen = append(seen, loop.Latest().Number) })
		after(s)
		o.see(world.New(world.Deleting(world.A)))
		loop.AskForPass()
		synctest.Wait()
		loop.Subscribe(func() { seen = append(seen, 100+loop.Latest().Number) })
		if diff := cmp.Diff([]uint64{1, 2, 102}, seen); diff != "" {
			t.Errorf("unexpected notices (-want +got):\n%s", diff)
		}
		p := loop.Latest()
		if len(p.Faults) != 1 || !errors.Is(p.Faults[0], fault) || len(p.Endpoints) != 1 {
			t.Errorf("faults %v, endpoints %v", p.Faults, p.Endpoints)
		}
		if diff := cmp.Diff(decide.About(world.New(world.Deleting(world.A))), p.Decisions, cmpopts.EquateComparable(netip.Addr{})); diff != "" {
			t.Errorf("unexpected decisions (-want +got):\n%s", diff)
		}
		if !loop.LastFinished().Equal(time.Now()) {
			t.Errorf("finished %s, want now", loop.LastFinished())
		}
	})
}

func TestAPassThatHangsShowsAndEnds(t *testing.T) {
	o := &observer{sees: world.New(), takes: time.Hour}
	run(t, pass.LoopConfig{}, o, func(t *testing.T, loop *pass.Loop) {
		after(pass.Limit - s)
		if loop.Latest() != nil || !loop.LastFinished().IsZero() {
			t.Errorf("finished %s", loop.LastFinished())
		}
		after(2 * s)
		if p := loop.Latest(); p == nil {
			t.Error("no pass was published after its limit")
		}
	})
}

func TestALoopThatIsStoppedPublishesNoHalfPass(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		o := &observer{sees: world.New(), takes: 10 * s}
		loop := pass.NewLoop(pass.LoopConfig{Observer: o, Clock: clock.RealClock{}})
		ctx, cancel := context.WithCancel(t.Context())
		var running sync.WaitGroup
		running.Go(func() { loop.Run(ctx) })
		after(s)
		stopped := time.Now()
		cancel()
		running.Wait()
		if loop.Latest() != nil || !time.Now().Equal(stopped) {
			t.Errorf("published %v, stopped after %s", loop.Latest(), time.Since(stopped))
		}
	})
}

// backingOff adds to each Snapshot that the hook of a host's Machine must wait.
func backingOff(host world.Host) pass.LoopConfig {
	return pass.LoopConfig{AddFacts: []func(*facts.Snapshot){func(s *facts.Snapshot) {
		for i := range s.Machines {
			s.Machines[i].HookBackOff = s.Machines[i].Name == host.Machine()
		}
	}}}
}

func TestTheBackOffOfHooksReachesTheDecision(t *testing.T) {
	o := &observer{sees: world.New(world.Machine(world.B, func(m *facts.Machine) { m.Hook = facts.HookMissing }))}
	run(t, backingOff(world.B), o, func(t *testing.T, loop *pass.Loop) {
		synctest.Wait()
		for _, m := range loop.Latest().Snapshot.Machines {
			if m.HookBackOff != (m.Name == "machine-b") {
				t.Errorf("machine %s: back-off %t", m.Name, m.HookBackOff)
			}
		}
	})
}

// decoded returns the passes of a record, and how many of its lines are not whole.
func decoded(record string) (passes []decide.Decisions, torn int) {
	for line := range strings.Lines(record) {
		var d decide.Decisions
		if json.Unmarshal([]byte(line), &d) != nil {
			torn++
			continue
		}
		passes = append(passes, d)
	}
	return passes, torn
}

func TestARecordShowsEachPassAsItWas(t *testing.T) {
	for name, sees := range map[string]facts.Snapshot{
		"nothing known":       {},
		"at rest":             world.New(),
		"a dead host":         world.New(world.Deleting(world.A), world.HostDead(world.A, time.Hour)),
		"a node that is gone": world.New(world.NodeGone(world.B), world.Deleting(world.B)),
		"an id that no float holds": world.New(world.Facts(func(s *facts.Snapshot) {
			s.ClusterID, s.Members[0].ID, s.Leader = 1<<64-1, 1<<64-3, 1<<64-3
		})),
		"hostile names": world.New(world.Facts(func(s *facts.Snapshot) { s.Members[0].Name = "a\nb\"\u2028<&" })),
	} {
		t.Run(name, func(t *testing.T) {
			var record bytes.Buffer
			o := &observer{sees: sees}
			run(t, pass.LoopConfig{Record: &record}, o, func(t *testing.T, loop *pass.Loop) {
				synctest.Wait()
				loop.AskForPass()
				after(2 * s)
				passes, torn := decoded(record.String())
				if torn > 0 || len(passes) != 2 {
					t.Fatalf("%d passes and %d torn lines, want 2 and none", len(passes), torn)
				}
				if rule := fmt.Sprintf(`"Rule":%q,"Reason":%q`, passes[1].Membership.Rule(), passes[1].Membership.Reason); !strings.Contains(record.String(), rule) {
					t.Errorf("the record does not have %s", rule)
				}
				if passes[1].Membership.Permit.Granted() {
					t.Error("a permit was read from the record; only the gate may make one")
				}
				alike := cmp.Options{cmpopts.EquateComparable(netip.Addr{}), cmpopts.EquateEmpty(), cmpopts.IgnoreTypes(gate.Permit{})}
				if diff := cmp.Diff(loop.Latest().Decisions, passes[1], alike); diff != "" {
					t.Errorf("it was recorded differently (-was +recorded):\n%s", diff)
				}
				if again := decide.About(passes[1].Snapshot); !cmp.Equal(again, passes[1], alike) {
					t.Error("what was recorded is not decided the same way")
				}
			})
		})
	}
}

// flaky fails its second write after half of it, and its third at once.
type flaky struct {
	bytes.Buffer
	writes int
}

func (f *flaky) Write(line []byte) (int, error) {
	f.writes++
	switch f.writes {
	case 2:
		n, _ := f.Buffer.Write(line[:len(line)/2])
		return n, io.ErrShortWrite
	case 3:
		return 0, io.ErrClosedPipe
	}
	return f.Buffer.Write(line)
}

func TestARecordThatCannotBeWrittenHoldsNothingUp(t *testing.T) {
	record := &flaky{}
	o := &observer{sees: world.New()}
	run(t, pass.LoopConfig{Record: record}, o, func(t *testing.T, loop *pass.Loop) {
		for number := range 4 {
			synctest.Wait()
			if got := loop.Latest().Number; got != uint64(number+1) {
				t.Fatalf("pass %d, want %d", got, number+1)
			}
			loop.AskForPass()
			after(pass.Rest)
		}
	})
	passes, torn := decoded(record.String())
	if torn != 1 || len(passes) != 3 {
		t.Errorf("%d passes and %d torn lines, want 3 and 1", len(passes), torn)
	}
}

func TestAPassIsJudgedAgainFromWhatIsReadLive(t *testing.T) {
	o := &observer{sees: world.New()}
	run(t, backingOff(world.A), o, func(t *testing.T, loop *pass.Loop) {
		after(0)
		first := loop.Latest()
		o.see(world.New(world.Machine(world.A, func(m *facts.Machine) { m.Hook = facts.HookMissing }), world.Machine(world.B, func(m *facts.Machine) { m.Hook = facts.HookMissing })))
		now := loop.JudgeAgain(t.Context(), first)
		var actions []hook.Action
		for _, v := range now.Hooks.Machines {
			actions = append(actions, v.Action)
		}
		if diff := cmp.Diff([]hook.Action{hook.None, hook.AddHook, hook.None}, actions); diff != "" {
			t.Errorf("verdicts (-want +got):\n%s", diff)
		}
		if now.Number != first.Number || !cmp.Equal(now.Endpoints, first.Endpoints) || !now.Snapshot.ObservedAt.Equal(first.Snapshot.ObservedAt) {
			t.Errorf("it is another pass: %+v", now)
		}
	})
}
