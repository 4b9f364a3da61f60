package recovery

import (
	"flag"
	"slices"
	"strings"
	"testing"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/membership"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/restore"
	"github.com/openshift/cluster-etcd-operator/pkg/host/start"
)

var printTraces = flag.Bool("traces", false, "print the steps that lead to each expected violation")

// A seed changes a world so that a property no longer holds.
type seed struct {
	name   string
	budget budget
	// kind is what else the world has, such as tight disks.
	kind     func(*world)
	change   func(*world)
	violates string
}

// find wants each seed to be found in a world that is part of a default one, where TestRecovery finds nothing.
func find(t *testing.T, seeds []seed) {
	for _, s := range seeds {
		t.Run(s.name, func(t *testing.T) {
			if !slices.ContainsFunc(defaultWorlds(), s.isPartOf) {
				t.Errorf("no default world has the budget %v", s.budget)
			}
			w := s.world()
			s.change(w)
			x := explore(w)
			if !strings.HasPrefix(x.violation, s.violates) {
				t.Fatalf("got %q in %d states, want a violation of %q\n%s", x.violation, x.states, s.violates, x.trace)
			}
			t.Logf("found in %d states: %s", x.states, x.violation)
			if *printTraces {
				t.Log("\n" + x.trace)
			}
		})
	}
}

func (s seed) world() *world {
	w := of(3, s.name, s.budget)
	if s.kind != nil {
		s.kind(w)
	}
	return w
}

func (s seed) isPartOf(w *world) bool {
	for e := range events {
		if s.budget[e] > w.budget[e] {
			return false
		}
	}
	own := s.world()
	return w.hosts == 3 && w.tight == own.tight && w.apart == own.apart && w.late == own.late &&
		w.partial == own.partial && w.private == own.private && w.offsite == own.offsite
}

func fenceSees(change func(*start.Fence)) func(*world) {
	return func(w *world) {
		w.fence = func(f start.Fence) (later, silent string) {
			change(&f)
			return shipped().fence(f)
		}
	}
}

func restoreSees(change func(*restore.Situation)) func(*world) {
	return func(w *world) {
		w.restore = func(s restore.Situation) restore.Decision {
			s.Others = slices.Clone(s.Others)
			change(&s)
			return restore.Decide(s)
		}
	}
}

// TestReleasedFaultsAreFound puts back what an earlier release did.
func TestReleasedFaultsAreFound(t *testing.T) {
	find(t, []seed{
		{
			name: "one old member that serves lifts the fence", budget: budget{restores: 1, powerCuts: 1, cuts: 1}, violates: "one cluster",
			change: fenceSees(func(f *start.Fence) {
				if slices.ContainsFunc(f.Others, func(o start.Other) bool { return o.Serves }) {
					f.Others = nil
				}
			}),
		},
		{
			name: "a host that was down only briefly asks nobody", budget: budget{restores: 1, powerCuts: 1}, violates: "one cluster",
			change: fenceSees(func(f *start.Fence) {
				if !f.Away {
					f.Others = nil
				}
			}),
		},
		{
			name: "setting data aside deletes all earlier archives", budget: budget{writes: 1, restores: 1, damages: 1}, violates: "last copy",
			change: func(w *world) { w.superseded = func(a start.Archive, _ start.Situation) bool { return !a.Restore } },
		},
		{
			name: "a tight disk deletes the new archive", budget: budget{writes: 1, restores: 1, damages: 1}, kind: tight, violates: "last copy",
			change: func(w *world) { w.deletesForRoom = true },
		},
	})
}

// TestFaultsOfTheSecondReleaseAreFound puts back the rules of 7cec858d, one at a time.
func TestFaultsOfTheSecondReleaseAreFound(t *testing.T) {
	silence := fenceSees(func(f *start.Fence) {
		for i, o := range f.Others {
			if !o.Answers {
				f.Others[i] = start.Other{Name: o.Name, Heard: o.Heard}
			}
		}
	})
	twoDamaged := budget{writes: 1, damages: 2, crashes: 1}
	find(t, []seed{
		{
			name: "a restore drops the newer encryption key", budget: budget{backups: 1, restores: 1, keyRotations: 2}, violates: "readable",
			change: func(w *world) { w.keys = func(restore.Keys) restore.KeyPlan { return restore.KeyPlan{} } },
		},
		{
			name: "disable-etcd.sh leaves restored data", budget: budget{restores: 2, powerCuts: 1}, kind: late, violates: "one cluster",
			change: func(w *world) { w.keepsPending = true },
		},
		{
			name: "another CA counts as silence", budget: budget{restores: 1, powerCuts: 1, caRotations: 1}, violates: "one cluster",
			change: silence,
		},
		{
			name: "a refused certificate counts as silence", budget: budget{restores: 1, powerCuts: 1, caRotations: 1}, kind: private,
			violates: "one cluster", change: silence,
		},
		{
			name: "start-etcd-now.sh stays armed", budget: budget{restores: 1, powerCuts: 2, mistakes: 1}, violates: "one cluster",
			change: fenceSees(func(f *start.Fence) {
				for i := range f.Others {
					f.Others[i].Lost = f.Released
				}
			}),
		},
		{
			name: "a stale copy is committed", budget: budget{writes: 1, restores: 1, powerCuts: 1}, kind: apart,
			violates: "last copy: quorum-restore.sh gives up a write that its own host",
			change: func(w *world) {
				w.phases = slices.DeleteFunc(w.phases, func(p restore.Phase) bool { return p == restore.Compare })
			},
		},
		{
			name: "outvoted data has a veto", budget: twoDamaged, kind: partial, violates: "right advice: quorum-restore.sh names a host that was",
			change: restoreSees(func(s *restore.Situation) {
				for i := range s.Others {
					s.Others[i].Outvoted = false
				}
			}),
		},
		{
			name: "--force does not override later data", budget: twoDamaged, kind: partial, violates: "right advice: quorum-restore.sh insists",
			change: restoreSees(func(s *restore.Situation) { s.Force = false }),
		},
		{
			name: "a locked database has revision 0", budget: budget{restores: 1, powerCuts: 1},
			violates: "right advice: quorum-restore.sh names a host that has no", change: func(w *world) { w.skipsLocked = true },
		},
	})
}

// TestFaultsOfTheThirdReleaseAreFound puts back the rules of c3cae7c9, one at a time.
func TestFaultsOfTheThirdReleaseAreFound(t *testing.T) {
	ignoresBucket := func(w *world) { w.ignoresBucket = true }
	find(t, []seed{
		{
			name: "the clock sets no floor", budget: budget{disasters: 2}, violates: "rising revisions",
			change: func(w *world) { w.first = func(h restore.History) int64 { return h.Highest + restore.Margin } },
		},
		{name: "the bucket sets no floor", budget: budget{disasters: 2}, kind: offsite, violates: "rising revisions", change: ignoresBucket},
		{
			name: "a stale survivor ignores the bucket", budget: budget{writes: 1, crashes: 1, disasters: 1}, kind: offsite,
			violates: "last copy: quorum-restore.sh gives up a write that the bucket", change: ignoresBucket,
		},
		{
			name: "only the member on this host is asked for quorum", budget: budget{restores: 1, damages: 1},
			violates: "right advice: quorum-restore.sh asks to disable",
			change: restoreSees(func(s *restore.Situation) {
				for i := range s.Others {
					s.Others[i].Serves = false
				}
			}),
		},
		{
			name: "disabled.json outlives its cluster", budget: budget{restores: 2, crashes: 2},
			violates: "one cluster", change: func(w *world) { w.keepsMarker = true },
		},
		{
			name: "a rebuild knows only the members of the copy", budget: budget{restores: 1, disasters: 2}, kind: offsite,
			violates: "one cluster", change: func(w *world) { w.trustsMemberList = true },
		},
	})
}

// TestBrokenDecisionsAreFound breaks each decision in a way that no release had.
func TestBrokenDecisionsAreFound(t *testing.T) {
	find(t, []seed{
		{
			name: "nobody waits for silent hosts", budget: budget{restores: 1, powerCuts: 2}, violates: "one cluster",
			change: fenceSees(func(f *start.Fence) { f.Released = true }),
		},
		{
			name: "the WAL is compared before etcd stops", budget: budget{writes: 1, restores: 1, powerCuts: 1}, kind: apart, violates: "last copy",
			change: func(w *world) {
				stop, compare := slices.Index(w.phases, restore.Stop), slices.Index(w.phases, restore.Compare)
				w.phases[stop], w.phases[compare] = restore.Compare, restore.Stop
			},
		},
		{
			name: "a key that is made during the confirmation is missed", budget: budget{restores: 1, keyRotations: 1}, kind: apart,
			violates: "readable", change: restoreSees(func(s *restore.Situation) { s.Rotated = false }),
		},
		{
			name: "a restore removes no member", budget: budget{restores: 1}, violates: "one cluster",
			change: restoreSees(func(s *restore.Situation) { s.Others = nil }),
		},
		{
			name: "quorum-restore.sh compares no revisions", budget: budget{writes: 1, restores: 1, powerCuts: 1}, violates: "last copy",
			change: restoreSees(func(s *restore.Situation) { s.Force = true }),
		},
		{
			name: "a disabled host ignores the restored cluster", budget: budget{restores: 1, powerCuts: 1}, violates: "way back",
			change: func(w *world) {
				w.start = func(s start.Situation) start.Decision {
					if s.Disabled {
						s.List = nil
					}
					return start.Decide(s)
				}
			},
		},
		{
			name: "a voter without data joins under its old ID", budget: budget{damages: 1}, violates: "last copy",
			change: func(w *world) {
				w.start = func(s start.Situation) start.Decision {
					d := start.Decide(s)
					if d.Code == facts.HostDataLost {
						d.Step = start.Join
					}
					return d
				}
			},
		},
		{
			name: "the operator removes no damaged member", budget: budget{damages: 1}, violates: "way back",
			change: func(w *world) {
				w.membership = func(s facts.Snapshot) membership.Decision {
					for i := range s.Nodes {
						s.Nodes[i].Etcd.LostData = 0
					}
					return membership.DecideView(facts.NewView(&s))
				}
			},
		},
	})
}

// TestEachAssumptionIsNeeded shows the split brain that each assumption excludes. If a change of the code closes one, this
// test fails, and the assumption can go.
func TestEachAssumptionIsNeeded(t *testing.T) {
	without := func(name string, a assumption, b budget) seed {
		return seed{name: name, budget: b, change: func(w *world) { w.without = a }, violates: "one cluster"}
	}
	stayDown := without("stoppedHostsStayDown", stoppedHostsStayDown, budget{restores: 1, powerCuts: 1})
	stayDown.kind = apart
	earlier := without("earlierRestoreIsDisabled", earlierRestoreIsDisabled, budget{restores: 2, powerCuts: 1})
	earlier.kind = late
	find(t, []seed{
		stayDown, earlier,
		without("lostMinority", lostMinority, budget{restores: 1, cuts: 1}),
		without("restoredHostAnswers", restoredHostAnswers, budget{restores: 1, powerCuts: 2}),
		without("listsAreCurrent", listsAreCurrent, budget{backups: 1, restores: 2, cuts: 1}),
	})
}
