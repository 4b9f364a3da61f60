package leader_test

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/decide"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	world "github.com/openshift/cluster-etcd-operator/pkg/decide/facts/factstest"
)

var hosts = []world.Host{a, b, c, d, e}

// disk is a kind of disk. beats lists, by hand, the kinds from which leadership may move to it.
type disk struct {
	name        string
	best, worst time.Duration
	beats       []string
}

var disks = []disk{
	{"fast", ms, 2 * ms, []string{"slow", "very slow"}},
	{"slow", 100 * ms, 120 * ms, nil},
	{"unknown", 0, 0, nil},
	{"uneven", ms, 100 * ms, []string{"very slow"}},
	{"very slow", 400 * ms, 400 * ms, nil},
}

// choices returns every way to choose n times among the items.
func choices[T any](items []T, n int) [][]T {
	if n == 0 {
		return [][]T{nil}
	}
	var all [][]T
	for _, rest := range choices(items, n-1) {
		for _, item := range items {
			all = append(all, append(slices.Clone(rest), item))
		}
	}
	return all
}

// cluster has a voter for each disk. ago says when leadership was moved away from each; negative for never.
func cluster(of []disk, leader int, ago []time.Duration, more ...world.Edit) facts.Snapshot {
	all := edits{world.Desired(len(of))}
	if len(of) == 1 {
		all = append(all, world.MemberGone(b, c))
	}
	for i, disk := range of {
		if i >= 3 {
			all = append(all, world.Voter(hosts[i]))
		}
		if all = append(all, syncs(hosts[i], disk.best, disk.worst)); ago[i] >= 0 {
			all = append(all, left(hosts[i], ago[i]))
		}
	}
	all = append(all, func(w *world.World) { w.Leader = hosts[leader].ID() })
	return slowLeader(append(all, more...)...)
}

// Leadership moves exactly when rule R18.5 allows it, and then to a voter that the rule allows.
func TestEverySmallWorld(t *testing.T) {
	worlds, moves := 0, 0
	for size, ages := range map[int][]time.Duration{1: {-1, time.Minute}, 3: {-1, time.Minute, time.Hour, 2 * day}, 5: {-1}} {
		for _, of := range choices(disks, size) {
			for _, ago := range choices(ages, size) {
				for leader := range size {
					var allowed []facts.MemberID
					for i := range of {
						if slices.Contains(of[i].beats, of[leader].name) && ago[i] != time.Hour && !slices.Contains(ago, time.Minute) {
							allowed = append(allowed, hosts[i].ID())
						}
					}
					worlds++
					got := decide.About(cluster(of, leader, ago)).Leader
					if len(allowed) > 0 && !slices.Contains(allowed, got.To) || len(allowed) == 0 && got.To != 0 {
						t.Fatalf("disks %v, leader %d, left %v ago: got %+v, allowed are %v", of, leader, ago, got, allowed)
					}
					if got.To == 0 || size != 3 || slices.Max(ago) >= 0 {
						continue
					}
					moves++
					for name, o := range obstacles {
						if got := decide.About(cluster(of, leader, ago, o.edit)).Leader; got.To != 0 {
							t.Fatalf("disks %v, leader %d: it moves although %s: %+v", of, leader, name, got)
						}
					}
				}
			}
		}
	}
	if t.Logf("%d worlds; %d moves met each obstacle", worlds, moves); moves == 0 {
		t.Error("no world has a move")
	}
}

// state is all that outlives a pass. The operator's process keeps nothing, so it may restart between any two steps.
type state struct {
	leader int
	ago    [3]time.Duration
}

func (s state) after(wait time.Duration) state {
	for i, ago := range s.ago {
		if s.ago[i] = ago + wait; ago < 0 || ago+wait > 2*day {
			s.ago[i] = -1
		}
	}
	return s
}

// pass returns the index of the voter that takes over, or -1.
func (s state) pass(of []disk) int {
	to := decide.About(cluster(of, s.leader, s.ago[:])).Leader.To
	return slices.IndexFunc(hosts, func(h world.Host) bool { return h.ID() == to })
}

// Disks change at will, etcd holds elections, moves fail and time passes, in every order of up to eight steps.
func TestNoSequenceSwings(t *testing.T) {
	first := state{ago: [3]time.Duration{-1, -1, -1}}
	traces, level, returns := map[state]string{first: ""}, []state{first}, 0
	for range 8 {
		var next []state
		for _, s := range level {
			reach := func(n state, step string) {
				if _, seen := traces[n]; !seen {
					traces[n], next = traces[s]+step+"; ", append(next, n)
				}
			}
			reach(s.after(20*time.Minute), "20 minutes")
			reach(s.after(12*time.Hour), "12 hours")
			for i := range 3 {
				reach(state{i, s.ago}, fmt.Sprint("etcd elects ", i))
			}
			for _, of := range choices(disks[:2], 3) {
				to := s.pass(of)
				if to < 0 {
					continue
				}
				step := fmt.Sprintf("move from %d to %d", s.leader, to)
				for i, ago := range s.ago {
					if ago >= 0 && (ago < 30*time.Minute || i == to && ago < day) {
						t.Fatalf("%s%s, although %d was left %s ago", traces[s], step, i, ago)
					}
				}
				if s.ago[to] >= 0 {
					returns++
				}
				recorded := s
				recorded.ago[s.leader] = 0
				reach(recorded, step+" fails")
				reach(state{to, recorded.ago}, step)
			}
		}
		level = next
	}
	if t.Logf("%d states", len(traces)); returns == 0 {
		t.Error("no sequence is long enough for leadership to return to a disk")
	}
}

// The load of leading makes a disk slow, so each move makes the next one look worthwhile.
func TestSlownessThatFollowsTheLeaderCausesTwoMovesADay(t *testing.T) {
	s := state{ago: [3]time.Duration{-1, -1, -1}}
	var moves []time.Duration
	for now := time.Duration(0); now < 7*day; now, s = now+5*time.Minute, s.after(5*time.Minute) {
		of := []disk{disks[0], disks[0], disks[0]}
		of[s.leader] = disks[1]
		if to := s.pass(of); to >= 0 {
			s.ago[s.leader], s.leader, moves = 0, to, append(moves, now)
		}
	}
	if len(moves) != 14 {
		t.Fatalf("moves in a week: %v", moves)
	}
	for i := 2; i < len(moves); i++ {
		if moves[i]-moves[i-2] < day {
			t.Errorf("three moves within a day: %v", moves[i-2:i+1])
		}
	}
}
