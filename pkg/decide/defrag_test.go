package decide_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/decide"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/defrag"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	world "github.com/openshift/cluster-etcd-operator/pkg/decide/facts/factstest"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/guard"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/membership"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason/reasontest"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/rollout"
)

func fragmented(hosts ...world.Host) world.Edit {
	return func(w *world.World) {
		for _, h := range hosts {
			w.Member(h).Fragmented = facts.True
		}
	}
}

// ready is a world in which nothing but a fragmented member is missing.
func ready(w *world.World) {
	w.MayDefragment, w.Budget.MinAvailable, w.Budget.DisruptionsAllowed = facts.True, 4, 0
}

func defragmenting(h world.Host) world.Edit {
	return world.Facts(func(s *facts.Snapshot) { s.Defragmenting = h.ID() })
}

func newRevision(w *world.World) { w.LatestRevision++ }

func TestWhoIsDefragmented(t *testing.T) {
	for _, test := range []struct {
		name  string
		world []world.Edit
		step  defrag.Step
		about world.Host
		says  reason.Reason
	}{
		{"nobody, since there is little free space", nil, defrag.NoStep, "", reason.NothingToDefragment},
		{"the first by name", []world.Edit{fragmented(world.C, world.B)}, defrag.Defragment, world.B, reason.Defragmenting},
		{"the leader last", []world.Edit{fragmented(world.A, world.C)}, defrag.Defragment, world.C, reason.Defragmenting},
		{"the leader hands over first", []world.Edit{fragmented(world.A)}, defrag.MoveLeader, world.A, reason.LeaderHandsOver},
		{"nobody while a learner waits, and it is not called a voter", []world.Edit{fragmented(world.B), world.Learner(world.D), world.Cordoned(world.D)},
			defrag.NoStep, "", reason.DefragmentationWaits},
		{"nobody while the hosts make room", []world.Edit{world.Member(world.A, func(m *facts.Member) { m.NoSpace = facts.True })}, defrag.NoStep, "", reason.MemberOutOfSpace},
		{"nobody, and an unknown alarm is not called one", []world.Edit{world.Member(world.A, func(m *facts.Member) { m.NoSpace = facts.Unknown })}, defrag.NoStep, "", reason.NothingToDefragment},
		{"nobody while a member is listed twice, so the operator changes nothing", []world.Edit{world.Facts(func(s *facts.Snapshot) { s.Members = append(s.Members, s.Members[0]) })}, defrag.NoStep, "", reason.FactsContradict},
		{"no learner", []world.Edit{world.Learner(world.D), fragmented(world.D)}, defrag.NoStep, "", reason.NothingToDefragment},
		{"nobody twice in a short time", []world.Edit{fragmented(world.B), world.Member(world.B, func(m *facts.Member) { m.DefragmentedLately = true })},
			defrag.NoStep, "", reason.NothingToDefragment},
		{"nobody while a drain may begin", []world.Edit{fragmented(world.B), world.Facts(func(s *facts.Snapshot) { s.Budget.MinAvailable = 2 })},
			defrag.CloseBudget, world.B, reason.DefragmentationWaitsForBudget},
		{"nobody beside another", []world.Edit{fragmented(world.B, world.C), defragmenting(world.B)}, defrag.NoStep, "", reason.Defragmenting},
		{"nobody while one does not answer", []world.Edit{fragmented(world.B), world.Unhealthy(world.C, time.Second)},
			defrag.NoStep, "", reason.DefragmentationWaitsForVoter},
		{"nobody while a node is drained", []world.Edit{fragmented(world.B), world.Cordoned(world.C)}, defrag.NoStep, "", reason.DefragmentationWaitsForVoter},
		{"nobody while a guard is missing", []world.Edit{fragmented(world.B), world.GuardGone(world.C)},
			defrag.NoStep, "", reason.DefragmentationWaitsForVoter},
		{"nobody while a revision is installed", []world.Edit{fragmented(world.B), newRevision}, defrag.NoStep, "", reason.DefragmentationWaits},
		{"nobody while a machine is replaced", []world.Edit{fragmented(world.B), world.Deleting(world.C)}, defrag.NoStep, "", reason.DefragmentationWaits},
		{"nobody while a learner joins", []world.Edit{fragmented(world.B), world.Desired(4), world.Learner(world.D)}, defrag.NoStep, "", reason.DefragmentationWaits},
		{"nobody while a replacement cannot be judged", []world.Edit{fragmented(world.B), world.Facts(func(s *facts.Snapshot) { s.Topology = facts.TopologyUnknown })},
			defrag.NoStep, "", reason.DefragmentationWaits},
		{"nobody while a rollout could be out of sight", []world.Edit{fragmented(world.B), world.Facts(func(s *facts.Snapshot) { s.LatestRevision = 0 })},
			defrag.NoStep, "", reason.DefragmentationWaits},
		{"nobody while the voters have no leader", []world.Edit{fragmented(world.B), world.Facts(func(s *facts.Snapshot) { s.Leader = 0 })},
			defrag.NoStep, "", reason.DefragmentationWaitsForLeader},
		{"nobody where two voters cannot spare one", []world.Edit{fragmented(world.B), world.MemberGone(world.C)}, defrag.NoStep, "", reason.DefragmentedAtStart},
		{"nobody against the will of people", []world.Edit{fragmented(world.B), world.Facts(func(s *facts.Snapshot) { s.MayDefragment = facts.False })},
			defrag.NoStep, "", reason.DefragmentationOff},
		{"nobody while the members are not known", []world.Edit{world.Facts(func(s *facts.Snapshot) { s.MemberList, s.Members = facts.Unknown, nil })},
			defrag.NoStep, "", reason.MemberListUnknown},
	} {
		t.Run(test.name, func(t *testing.T) {
			s := world.New(append([]world.Edit{ready}, test.world...)...)
			d := decide.About(s).Defrag
			var about facts.MemberID
			if test.about != "" {
				about = test.about.ID()
			}
			if d.Step != test.step || d.Member != about || d.Reason != test.says {
				t.Errorf("got %+v", d)
			}
			reasontest.Complete(t, d.Finding)
			for _, other := range world.Reordered(s) {
				if got := decide.About(other.Snapshot).Defrag; got != d {
					t.Errorf("%s: got %+v, want %+v", other.Name, got, d)
				}
			}
			for what, less := range world.Forgotten(s) {
				if got := decide.About(less).Defrag; takes(got) && !takes(d) {
					t.Errorf("without %s it becomes possible: %+v", what, got)
				}
			}
		})
	}
}

func TestTheLeaderHandsOverToAnotherVoter(t *testing.T) {
	s := world.New(ready, fragmented(world.A), world.Voter(world.D), world.Member(world.B, func(m *facts.Member) { m.Learner = true }))
	s.Budget.MinAvailable = 5
	if d := defrag.DecideView(facts.NewView(&s), reason.Finding{}); d.MoveLeaderTo != world.C.ID() {
		t.Errorf("got %+v", d)
	}
}

func TestWhateverWaitsForADefragmentationSaysSo(t *testing.T) {
	d := decide.About(world.New(ready, defragmenting(world.B), newRevision))
	if d.Rollout.Reason != reason.WaitingForDefragmentation || d.Guard.Reason != reason.DrainsWaitForDefragmentation {
		t.Errorf("the rollout says %s, and drains say %s", d.Rollout.Reason, d.Guard.Reason)
	}
	renamed := world.Member(world.C, func(m *facts.Member) { m.Name = "third" })
	var waiting []string
	for _, r := range decide.About(world.New(defragmenting(world.B), world.Voter(world.D), world.Deleting(world.A, world.C), renamed)).Membership.Refused {
		if r.Reason == reason.WaitingForDefragmentation {
			waiting = append(waiting, r.Subject)
		}
	}
	if fmt.Sprint(waiting) != "[node-a third]" {
		t.Errorf("%v wait", waiting)
	}
}

func takes(d defrag.Decision) bool { return d.Step == defrag.Defragment || d.Step == defrag.MoveLeader }

// Rule R18.2 in every combination of a few facts: whatever takes a member away does so alone.
func TestOneThingAtATimeTakesAMemberAway(t *testing.T) {
	states := map[string]func(world.Host) world.Edit{
		"rests":      func(world.Host) world.Edit { return func(*world.World) {} },
		"fragmented": func(h world.Host) world.Edit { return fragmented(h) },
		"dead":       func(h world.Host) world.Edit { return world.HostDead(h, time.Hour) },
		"cordoned":   func(h world.Host) world.Edit { return world.Cordoned(h) },
		"guardless":  func(h world.Host) world.Edit { return world.GuardGone(h) },
		"deleting":   func(h world.Host) world.Edit { return world.Deleting(h) },
	}
	others := map[string]world.Edit{
		"nothing else": func(*world.World) {}, "a revision": newRevision, "a learner": world.Learner(world.D), "a new voter": world.Voter(world.D),
		"a node without a member": world.Waiting(world.D),
	}
	count, taken := 0, 0
	for a, editA := range states {
		for b, editB := range states {
			for c, editC := range states {
				for other, edit := range others {
					for _, closed := range []bool{false, true} {
						for _, leader := range []world.Host{world.A, ""} {
							for _, away := range []world.Host{"", world.B} {
								s := world.New(edit, ready, editA(world.A), editB(world.B), editC(world.C), func(w *world.World) {
									w.Leader = 0
									if leader != "" {
										w.Leader = leader.ID()
									}
									if w.Budget.MinAvailable = 2; closed {
										w.Budget.MinAvailable = 9
									}
									if away != "" {
										w.Defragmenting = away.ID()
									}
								})
								d := decide.About(s)
								count++
								if takes(d.Defrag) {
									taken++
								}
								name := fmt.Sprintf("a %s, b %s, c %s, %s, budget closed %t, leader %q, defragmenting %q", a, b, c, other, closed, leader, away)
								check(t, name, &d)
								rests := other == "nothing else" && away == "" && leader != ""
								for _, state := range []string{a, b, c} {
									rests = rests && (state == "rests" || state == "fragmented")
								}
								if due := a == "fragmented" || b == "fragmented" || c == "fragmented"; rests && due && d.Defrag.Step == defrag.NoStep {
									t.Errorf("%s: nothing happens: %s", name, d.Defrag.Message())
								}
							}
						}
					}
				}
			}
		}
	}
	if count < 8_000 || taken < 7 {
		t.Errorf("%d worlds, %d with a member that is taken away", count, taken)
	}
}

func check(t *testing.T, name string, d *decide.Decisions) {
	t.Helper()
	s := &d.Snapshot
	changes := d.Membership.Action != membership.Wait
	if d.Defrag.Step != defrag.NoStep && (changes || d.Rollout.Hold != "") {
		t.Errorf("%s: a member is defragmented beside %s %s", name, d.Membership.Action, d.Rollout.Step)
	}
	if s.Defragmenting != 0 && (changes || d.Rollout.Step != rollout.NoStep || d.Defrag.Step != defrag.NoStep) {
		t.Errorf("%s: beside it: %s, %s, %s", name, d.Membership.Action, d.Rollout.Step, d.Defrag.Step)
	}
	if (s.Defragmenting != 0 || d.Defrag.Step != defrag.NoStep) && (d.Guard.MinAvailable <= len(s.Guards) || d.Guard.Budget == guard.DeleteBudget) {
		t.Errorf("%s: %d guards, and the budget keeps %d", name, len(s.Guards), d.Guard.MinAvailable)
	}
	if !takes(d.Defrag) {
		return
	}
	if s.Budget.MinAvailable <= len(s.Guards) {
		t.Errorf("%s: a drain may begin", name)
	}
	if d.Defrag.Step == defrag.Defragment && d.Defrag.Member == s.Leader {
		t.Errorf("%s: it leads", name)
	}
	for _, m := range s.Members {
		if m.Health != facts.Healthy {
			t.Errorf("%s: %s does not answer", name, m.Name)
		}
	}
}
