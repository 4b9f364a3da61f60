package model

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/defrag"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/guard"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/hook"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/membership"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/rollout"
)

// TestTheWorldsOfFaultsAreSound: what finds a fault must not find one where there is none, so each world in which one is
// looked for is part of one that TestModel explores with the real cores.
func TestTheWorldsOfFaultsAreSound(t *testing.T) {
	for _, fault := range slices.Concat(earlierFaults, faultsBeforeTheGate, faultsOfTakeovers, faultsOfAPIServers, faultsOfSingleProbes) {
		small := fault.world()
		if !slices.ContainsFunc(defaultWorlds(), func(w *world) bool { return w.contains(small) }) {
			t.Errorf("no world of TestModel contains the one of %q: %s", fault.name, small.grants())
		}
	}
}

// contains: every move that is possible in the smaller world is possible in w.
func (w *world) contains(smaller *world) bool {
	for f := range faultKinds {
		if w.granted[f] < smaller.granted[f] {
			return false
		}
	}
	if w.most > 0 && smaller.granted.total() > w.most || smaller.oneWay && !w.oneWay || smaller.oneWayWorks != w.oneWayWorks {
		return false
	}
	alike := w.measures == smaller.measures && w.halfBrokenLinks == smaller.halfBrokenLinks &&
		w.apiServers == smaller.apiServers && w.voters == smaller.voters && w.desired == smaller.desired && w.topology == smaller.topology && w.machineAPI == smaller.machineAPI && w.unsafe == smaller.unsafe
	return alike && w.slots >= smaller.slots && (!w.prompt || smaller.prompt) && w.begins == smaller.begins
}

// TestFaultsAreFound puts faults of earlier wordings of the rules back, one at a time, and wants each to be found in a
// small world. One that is not found means that the model is too weak.
func TestFaultsAreFound(t *testing.T) {
	findEach(t, slices.Concat(earlierFaults, faultsBeforeTheGate, faultsOfTakeovers, faultsOfAPIServers, faultsOfSingleProbes))
}

// TestChecksCanFail breaks the decisions in ways that no wording of the rules ever had, one for each check that no earlier
// fault makes fail.
func TestChecksCanFail(t *testing.T) { findEach(t, slices.Concat(brokenDecisions, brokenGates)) }

func findEach(t *testing.T, faults []earlierFault) {
	for _, fault := range faults {
		t.Run(fault.name, func(t *testing.T) {
			t.Parallel()
			c := realCores()
			fault.putBack(&c)
			x := explore(fault.world(), c)
			if x.violation == nil {
				t.Fatalf("not found in %d states", x.states.count)
			}
			if !strings.HasPrefix(x.violation.what, fault.found) {
				t.Errorf("found by another check than %q:\n%s", fault.found, x.trace())
			}
			t.Logf("found in %d states: %s", x.states.count, x.violation.what)
		})
	}
}

type earlierFault struct {
	name    string
	granted faults
	// lags: the fault needs a world in which reported state lags behind.
	lags bool
	// differ changes the world besides.
	differ []func(*world)
	// found is how the violation begins that finds it.
	found   string
	putBack func(*cores)
}

// world is the smallest one that finds the fault: three voters, three desired, and room for as many replacements as the
// granted faults can make necessary.
func (f *earlierFault) world() *world {
	replaced := int(max(f.granted[deletion], f.granted[hostDeath], f.granted[kubeletStop], f.granted[brokenAPIServer]))
	w := of(3, 3, f.name, 3+int(f.granted[extraMachine])+replaced, f.granted, f.differ...)
	w.prompt = !f.lags
	return w
}

var earlierFaults = []earlierFault{
	{
		name: "a budget of one with two voters left", granted: faults{hostDeath: 1, upkeep: 1}, found: "I10",
		putBack: budget(func(s *facts.Snapshot, _ *guard.Decision) int {
			voters, machines := 0, 0
			for _, m := range s.Members {
				if !m.Learner {
					voters++
				}
			}
			for _, m := range s.Machines {
				if !m.Deleting {
					machines++
				}
			}
			return max(machines, voters) - 1
		}),
	},
	{
		name: "the ready guard of a learner stands in for a vote", granted: faults{hostDeath: 1, upkeep: 1}, found: "I10",
		putBack: budget(func(s *facts.Snapshot, d *guard.Decision) int {
			return d.MinAvailable - guardsOn(s, d, true, func(m *facts.Member) bool { return m != nil && m.Learner })
		}),
	},
	{
		name: "the ready guard of a removed voter stands in for a vote", granted: faults{upkeep: 2}, lags: true, differ: []func(*world){surplusLeaves}, found: "I10",
		putBack: budget(func(s *facts.Snapshot, d *guard.Decision) int {
			return d.MinAvailable - guardsOn(s, d, false, func(m *facts.Member) bool { return m == nil })
		}),
	},
	{
		name: "the ready guard of a voter that is cut off stands in for a vote", granted: faults{peerCut: 1, upkeep: 1}, found: "I10",
		putBack: budget(func(s *facts.Snapshot, d *guard.Decision) int {
			return d.MinAvailable - guardsOn(s, d, false, func(m *facts.Member) bool { return m != nil && !m.Learner && m.Health != facts.Healthy })
		}),
	},
	{
		name: "a guard is made anew on a cordoned node", granted: faults{upkeep: 2}, found: "I10",
		putBack: func(c *cores) {
			c.guard = func(s facts.Snapshot) guard.Decision {
				d := guard.DecideView(facts.NewView(&s))
				for i := range d.Pods {
					if p := &d.Pods[i]; p.Refused == guard.PodCreate && p.Reason == reason.GuardWaitsForUncordon {
						p.Action = guard.PodCreate
					}
				}
				return d
			}
		},
	},
	{
		name: "a learner is promoted before its guard runs", granted: faults{extraMachine: 1, upkeep: 2}, found: "I10",
		putBack: seeing(func(s *facts.Snapshot) {
			for i := range s.Members {
				if m := &s.Members[i]; m.Learner {
					s.Guards = append(withoutGuard(s.Guards, m.Name), facts.Guard{Node: facts.NodeName(m.Name), Phase: facts.PodRunning, Ready: true})
				}
			}
		}),
	},
	{
		name: "a learner is promoted as soon as its guard runs, ready or not", granted: faults{extraMachine: 1, upkeep: 2}, lags: true, found: "I10",
		putBack: seeing(func(s *facts.Snapshot) {
			s.Guards = slices.Clone(s.Guards)
			for i := range s.Guards {
				s.Guards[i].Ready = s.Guards[i].Phase == facts.PodRunning
			}
		}),
	},
	{
		name: "a dead learner is promoted", granted: faults{memberCrash: 1}, lags: true, differ: []func(*world){learnerWaits}, found: "I5: a learner that is down",
		putBack: seeing(func(s *facts.Snapshot) {
			for i := range s.Members {
				if m := &s.Members[i]; m.Learner && m.Started {
					m.Health, m.AppliedIndex = facts.Healthy, farIndex
				}
			}
		}),
	},
	{
		name: "a learner is promoted beside a dead voter whose machine is deleting anyway", granted: faults{deletion: 1, memberCrash: 1}, found: "I5: a promotion after which",
		putBack: seeing(func(s *facts.Snapshot) {
			for i := range s.Members {
				if m := &s.Members[i]; !m.Learner && machineOfMember(s, m).Deleting {
					m.Health, m.AppliedIndex = facts.Healthy, farIndex
				}
			}
		}),
	},
	{
		name: "a learner is promoted while its node is about to restart", granted: faults{deletion: 1, revisionWish: 1}, lags: true, found: "I5: after this change",
		putBack: seeing(func(s *facts.Snapshot) {
			s.NodeStatuses = slices.Clone(s.NodeStatuses)
			for i := range s.NodeStatuses {
				for j := range s.Members {
					if s.Members[j].Learner && s.Members[j].Name == string(s.NodeStatuses[i].Node) {
						s.NodeStatuses[i].Installing = facts.False
					}
				}
			}
		}),
	},
	{
		name: "a reboot is taken for a death", granted: faults{deletion: 1, upkeep: 1}, found: "I1: a voter is removed that is only restarting",
		putBack: seeing(func(s *facts.Snapshot) {
			for i := range s.Members {
				if m := &s.Members[i]; m.UnhealthyFor >= 30*time.Second {
					m.UnhealthyFor = time.Hour
				}
			}
		}),
	},
	{
		name: "an install starts while an eviction is under way", granted: faults{upkeep: 1, revisionWish: 1}, lags: true, found: "I10",
		putBack: rolling(func(_ *facts.Snapshot, d *rollout.Decision) {
			if d.Step == rollout.CloseBudget {
				d.Step = rollout.Install
			}
		}),
	},
	{
		name: "a voter that is free to go counts as a survivor", granted: faults{deletion: 1, drainExclusion: 1, revisionWish: 1}, found: "I11",
		putBack: seeingRollout(func(s *facts.Snapshot) {
			s.Machines = slices.Clone(s.Machines)
			for i := range s.Machines {
				s.Machines[i].ExcludedFromDrain, s.Machines[i].Hook = false, facts.HookPresent
			}
		}),
	},
	{
		name: "a voter whose guard is away counts as a survivor", granted: faults{upkeep: 2, revisionWish: 1}, lags: true, found: "I11",
		putBack: seeingRollout(func(s *facts.Snapshot) {
			s.Guards = nil
			for _, n := range s.Nodes {
				s.Guards = append(s.Guards, facts.Guard{Node: n.Name, Phase: facts.PodRunning, Ready: true})
			}
		}),
	},
	{
		name: "a voter that only the operator cannot reach counts as down", granted: faults{upkeep: 1, revisionWish: 1, operatorCut: 1}, lags: true, found: "I11",
		putBack: seeingRollout(func(s *facts.Snapshot) {
			s.Members = slices.Clone(s.Members)
			for i := range s.Members {
				s.Members[i].CannotServe = facts.True
			}
		}),
	},
	{
		name: "drains begin while a deleted installer pod may still do its work", granted: faults{upkeep: 1, revisionWish: 1}, lags: true, found: "I10",
		putBack: rolling(func(s *facts.Snapshot, d *rollout.Decision) {
			if d.Step == rollout.NoStep && !slices.ContainsFunc(s.NodeStatuses, func(n facts.NodeStatus) bool { return n.Target != 0 }) {
				d.Hold = ""
			}
		}),
	},
	{
		name: "an install that has begun is not judged again", granted: faults{memberCrash: 1, revisionWish: 1}, lags: true, found: "I11",
		putBack: rolling(func(s *facts.Snapshot, d *rollout.Decision) {
			for i := range d.Install {
				p := &d.Install[i]
				if slices.ContainsFunc(s.NodeStatuses, func(n facts.NodeStatus) bool { return n.Node == p.Node && n.Target != 0 }) {
					p.Answer = rollout.MayGoOn
				}
			}
		}),
	},
	{
		name: "nobody waits for a voter whose install was taken back too late", granted: faults{upkeep: 1}, lags: true, found: "I15",
		differ: []func(*world){func(w *world) { w.voters, w.desired, w.slots = 5, 5, 5 }, takenBackTooLate},
		putBack: seeingRollout(func(s *facts.Snapshot) {
			s.Nodes = slices.Clone(s.Nodes)
			for i := range s.Nodes {
				if s.Nodes[i].Etcd.Revision == s.LatestRevision {
					s.Nodes[i].Etcd.Ready = facts.True
				}
			}
		}),
	},
	{
		name: "a broken revision can never be superseded", granted: faults{revisionWish: 1, badRevision: 1}, found: "L3",
		putBack: func(c *cores) {
			c.rollout = func(s facts.Snapshot) rollout.Decision {
				d := rollout.DecideView(facts.NewView(&s))
				healthy, voters := 0, 0
				for _, m := range s.Members {
					if !m.Learner {
						voters++
						if m.Health == facts.Healthy {
							healthy++
						}
					}
				}
				if healthy-1 < majority(voters) {
					d.Create = rollout.Permission{Finding: reason.Finding{Reason: reason.WaitingForSpareVoter, Have: healthy, Need: majority(voters) + 1}}
				}
				return d
			}
		},
	},
	{
		name: "a removal waits for a rollout that waits for the removal", granted: faults{kubeletStop: 1, revisionWish: 1}, found: "L3",
		putBack: refusing(func(s *facts.Snapshot, d *membership.Decision) bool {
			return slices.ContainsFunc(s.NodeStatuses, func(n facts.NodeStatus) bool { return n.Current != s.LatestRevision })
		}),
	},
	{
		name: "a stripped hook with five machines that nobody could finish", granted: faults{deletion: 1, hookStrip: 1, extraMachine: 1}, found: "L3",
		putBack: func(c *cores) {
			refusing(hookIsGone)(c)
			budget(func(s *facts.Snapshot, d *guard.Decision) int {
				voters := 0
				for _, m := range s.Members {
					if !m.Learner {
						voters++
					}
				}
				return max(len(s.Machines), voters) - 1
			})(c)
		},
	},
	{
		name: "a replaced voter is kept because its hook is gone", granted: faults{deletion: 1, hookStrip: 1}, found: "L3",
		putBack: refusing(hookIsGone),
	},
	{
		name: "a machine without addresses keeps its hook for ever", granted: faults{hostDeath: 1, lostNode: 1, lostAddresses: 1}, found: "L3",
		putBack: func(c *cores) {
			c.hook = func(s facts.Snapshot) hook.Decision {
				d := hook.DecideView(facts.NewView(&s))
				for i := range d.Machines {
					v := &d.Machines[i]
					machine := s.Machines[slices.IndexFunc(s.Machines, func(m facts.Machine) bool { return m.Name == v.Machine })]
					if v.Action == hook.RemoveHook && len(machine.Addresses) == 0 {
						v.Action, v.Refused = hook.None, hook.RemoveHook
					}
				}
				return d
			}
		},
	},
	{
		name: "a replacement has the address of the dead member", granted: faults{hostDeath: 1, reusedAddress: 1}, found: "L3",
		putBack: refusing(func(s *facts.Snapshot, d *membership.Decision) bool {
			claims := 0
			for _, m := range s.Members {
				if m.ID != d.Member {
					continue
				}
				for _, machine := range s.Machines {
					if slices.Equal(machine.Addresses, m.PeerAddresses) {
						claims++
					}
				}
			}
			return claims > 1
		}),
	},
	{
		name: "a guard without a vote counts only once it is ready", granted: faults{hostDeath: 1, upkeep: 1}, lags: true, found: "I10",
		putBack: budget(func(s *facts.Snapshot, d *guard.Decision) int {
			return d.MinAvailable - guardsOn(s, d, true, func(m *facts.Member) bool { return m != nil && (m.Learner || m.Health != facts.Healthy) }) +
				readyGuardsOn(s, func(m *facts.Member) bool { return m != nil && (m.Learner || m.Health != facts.Healthy) })
		}),
	},
	{
		name: "a guard is made before the budget is raised", granted: faults{hostDeath: 1, upkeep: 1}, lags: true, found: "I10",
		putBack: func(c *cores) { c.guardsFirst = true },
	},
	{
		name: "the guard of a vote that only the operator misses is deleted beside a drained node", granted: faults{upkeep: 2, operatorCut: 1}, lags: true, found: "I10",
		putBack: pods(func(_ *facts.Snapshot, p *guard.Pod) bool { return p.Reason == reason.WaitingForOtherVoters }),
	},
	{
		name: "a guard is made anew while drains can begin", granted: faults{upkeep: 2, guardChange: 1}, lags: true, found: "I10",
		putBack: func(c *cores) {
			c.guard = func(s facts.Snapshot) guard.Decision {
				before := s
				s.Budget = facts.Budget{Present: facts.True, MinAvailable: len(s.Guards) + 1, Observed: true}
				d := guard.DecideView(facts.NewView(&s))
				without := before
				without.Guards = slices.Clone(before.Guards)
				for i := range without.Guards {
					without.Guards[i].Outdated = false
				}
				pods := d.Pods
				d = guard.DecideView(facts.NewView(&without))
				d.Pods = pods
				return d
			}
		},
	},
	{
		name: "a guard is made anew where only two voters are left", granted: faults{upkeep: 1, guardChange: 1}, differ: []func(*world){twoAreLeft}, found: "I10",
		putBack: func(c *cores) {
			c.guard = func(s facts.Snapshot) guard.Decision {
				s.UnsafeNonHA = true
				return guard.DecideView(facts.NewView(&s))
			}
		},
	},
	{
		name: "a guard is made anew during an install", granted: faults{upkeep: 1, revisionWish: 1, guardChange: 1}, lags: true, found: "I10",
		putBack: func(c *cores) {
			c.guard = func(s facts.Snapshot) guard.Decision {
				d := guard.DecideView(facts.NewView(&s))
				s.PlannedInstall = ""
				d.Pods = guard.DecideView(facts.NewView(&s)).Pods
				return d
			}
		},
	},
}

// budget replaces minAvailable, except where the budget is closed for an install or a guard that is made anew.
func budget(minAvailable func(*facts.Snapshot, *guard.Decision) int) func(*cores) {
	return func(c *cores) {
		c.guard = func(s facts.Snapshot) guard.Decision {
			d := guard.DecideView(facts.NewView(&s))
			if !s.MemberList.Holds() || s.PlannedInstall != "" {
				return d
			}
			d.MinAvailable, d.Budget = max(minAvailable(&s, &d), 0), guard.SetBudget
			if s.Budget.Present.Holds() && s.Budget.MinAvailable == d.MinAvailable {
				d.Budget = guard.KeepBudget
			}
			if len(d.Holds) == 0 {
				d.Holds = []reason.Finding{{Reason: reason.DrainsWaitForBudget}}
			}
			return d
		}
	}
}

// pods lets guards be deleted that the rules keep.
func pods(let func(*facts.Snapshot, *guard.Pod) bool) func(*cores) {
	return func(c *cores) {
		c.guard = func(s facts.Snapshot) guard.Decision {
			d := guard.DecideView(facts.NewView(&s))
			for i := range d.Pods {
				if let(&s, &d.Pods[i]) {
					d.Pods[i].Action = guard.PodDelete
				}
			}
			return d
		}
	}
}

// seeing shows the membership's core other facts than those that are so.
func seeing(change func(*facts.Snapshot)) func(*cores) {
	return func(c *cores) {
		c.membership = func(s facts.Snapshot) membership.Decision {
			digest := s.MemberDigest()
			s.Members = slices.Clone(s.Members)
			change(&s)
			d := membership.DecideView(facts.NewView(&s))
			d.MemberDigest = digest
			return d
		}
	}
}

// rolling changes what the rollout's core decided.
func rolling(change func(*facts.Snapshot, *rollout.Decision)) func(*cores) {
	return func(c *cores) {
		c.rollout = func(s facts.Snapshot) rollout.Decision {
			d := rollout.DecideView(facts.NewView(&s))
			change(&s, &d)
			return d
		}
	}
}

func seeingRollout(change func(*facts.Snapshot)) func(*cores) {
	return func(c *cores) {
		c.rollout = func(s facts.Snapshot) rollout.Decision {
			change(&s)
			return rollout.DecideView(facts.NewView(&s))
		}
	}
}

// refusing makes the membership's core wait instead of removing some members.
func refusing(refuse func(*facts.Snapshot, *membership.Decision) bool) func(*cores) {
	return func(c *cores) {
		c.membership = func(s facts.Snapshot) membership.Decision {
			d := membership.DecideView(facts.NewView(&s))
			if d.Action == membership.RemoveMember && refuse(&s, &d) {
				why := reason.Finding{Reason: reason.WaitingForInstall, Subject: d.Name, Other: string(d.Node)}
				d.Action, d.Finding = membership.Wait, why
				d.Refused = append(d.Refused, membership.Refusal{Action: membership.RemoveMember, Target: d.Target, Finding: why})
			}
			return d
		}
	}
}

// hookIsGone: the subject is healthy and its machine has no hook.
func hookIsGone(s *facts.Snapshot, d *membership.Decision) bool {
	for i := range s.Members {
		if m := &s.Members[i]; m.ID == d.Member {
			return m.Health == facts.Healthy && machineOfMember(s, m).Hook == facts.HookMissing
		}
	}
	return false
}

// machineOfMember goes by names, which suffices where no address is used twice; a machine of no name if there is none.
func machineOfMember(s *facts.Snapshot, m *facts.Member) facts.Machine {
	for _, machine := range s.Machines {
		if m.Name != "" && string(machine.NodeRef) == m.Name {
			return machine
		}
	}
	return facts.Machine{}
}

// guardsOn counts the guards that are there, or, if toCome, also those about to be made, on nodes whose member fits; nil
// stands for no member.
func guardsOn(s *facts.Snapshot, d *guard.Decision, toCome bool, fits func(*facts.Member) bool) int {
	count := 0
	for _, p := range d.Pods {
		there := slices.ContainsFunc(s.Guards, func(g facts.Guard) bool { return g.Node == p.Node && !g.Deleting && (toCome || g.Ready) })
		if (there || toCome && p.Action == guard.PodCreate) && fits(memberOn(s, p.Node)) && p.Action != guard.PodDelete || there && !toCome && fits(memberOn(s, p.Node)) {
			count++
		}
	}
	return count
}

func readyGuardsOn(s *facts.Snapshot, fits func(*facts.Member) bool) int {
	count := 0
	for _, g := range s.Guards {
		if g.Ready && !g.Deleting && fits(memberOn(s, g.Node)) {
			count++
		}
	}
	return count
}

func memberOn(s *facts.Snapshot, node facts.NodeName) *facts.Member {
	for i := range s.Members {
		if s.Members[i].Name == string(node) {
			return &s.Members[i]
		}
	}
	return nil
}

func withoutGuard(guards []facts.Guard, node string) []facts.Guard {
	return slices.DeleteFunc(slices.Clone(guards), func(g facts.Guard) bool { return string(g.Node) == node })
}

var brokenDecisions = []earlierFault{
	{
		name: "a healthy voter is removed before its replacement votes", granted: faults{deletion: 1}, found: "I1: a healthy voter",
		putBack: seeing(func(s *facts.Snapshot) { s.Desired.Replicas-- }),
	},
	{
		name: "a learner too many is promoted", granted: faults{extraMachine: 2}, found: "I3: a promotion",
		putBack: seeing(func(s *facts.Snapshot) { s.Desired.Replicas++ }),
	},
	{
		name: "a member is added where one is listed", found: "I3: a member is added",
		putBack: deciding(func(_ *facts.Snapshot, d *membership.Decision) {
			d.Action, d.Target, d.PeerURL = membership.AddLearner, membership.Target{Node: nodeNames[0]}, peerURLs[0][0]
		}),
	},
	{
		name: "a number that nobody knows is taken for one", granted: faults{deletion: 1, blinding: 1}, found: "I4: RemoveMember",
		differ: []func(*world){blind(blindToDesired)},
		putBack: seeing(func(s *facts.Snapshot) {
			if !s.Desired.Known() {
				s.Desired.Replicas = 1
			}
		}),
	},
	{
		name: "a decision does not name the member set that was judged", granted: faults{deletion: 1}, found: "I6",
		putBack: deciding(func(_ *facts.Snapshot, d *membership.Decision) { d.MemberDigest = 0 }),
	},
	{
		name: "a decision depends on the order of facts", granted: faults{upkeep: 2}, lags: true, found: "I7",
		putBack: deciding(func(s *facts.Snapshot, d *membership.Decision) {
			if len(s.Members) > 0 {
				d.Subject = s.Members[0].Name
			}
		}),
	},
	{
		name: "the hook is removed while the member is listed", granted: faults{deletion: 1}, found: "I8: a deleting machine loses",
		putBack: hooking(func(m *facts.Machine) hook.Action {
			return onlyIf(m.Deleting && m.Hook == facts.HookPresent, hook.RemoveHook)
		}),
	},
	{
		name: "the hook is removed from a machine that stays", granted: faults{deletion: 1}, found: "I8: a machine that stays",
		putBack: hooking(func(m *facts.Machine) hook.Action {
			return onlyIf(!m.Deleting && m.Hook == facts.HookPresent, hook.RemoveHook)
		}),
	},
	{
		name: "a stripped hook is added to a deleting machine", granted: faults{deletion: 1, hookStrip: 1}, found: "I8: a deleting machine gains",
		putBack: hooking(func(m *facts.Machine) hook.Action {
			return onlyIf(m.Deleting && m.Hook == facts.HookMissing, hook.AddHook)
		}),
	},
	{
		name: "a learner is promoted on a machine without the hook", granted: faults{extraMachine: 1, hookStrip: 1}, found: "I9",
		putBack: seeing(func(s *facts.Snapshot) {
			s.Machines = slices.Clone(s.Machines)
			for i := range s.Machines {
				s.Machines[i].Hook = facts.HookPresent
			}
		}),
	},
	{
		name: "a member is removed before bootstrap is complete", granted: faults{deletion: 1, blinding: 1}, found: "I12",
		differ:  []func(*world){blind(blindToBootstrap)},
		putBack: seeing(func(s *facts.Snapshot) { s.BootstrapComplete = facts.True }),
	},
	{
		name: "a decision has no reason", found: "L4",
		putBack: deciding(func(_ *facts.Snapshot, d *membership.Decision) { d.Reason = "" }),
	},
	{
		name: "members change without the lock", granted: faults{fragmentation: 1, deletion: 1}, found: "R18.2: the member list",
		putBack: seeing(func(s *facts.Snapshot) { s.Defragmenting = 0 }),
	},
	{
		name: "an install begins without the lock", granted: faults{fragmentation: 1, revisionWish: 1}, found: "R18.2: an install",
		putBack: func(c *cores) {
			c.rollout = func(s facts.Snapshot) rollout.Decision {
				s.Defragmenting = 0
				return rollout.DecideView(facts.NewView(&s))
			}
		},
	},
	{
		name: "the budget opens in spite of the lock", granted: faults{fragmentation: 1, upkeep: 1}, found: "R18.2: a drain",
		putBack: func(c *cores) {
			c.guard = func(s facts.Snapshot) guard.Decision {
				if s.Defragmenting != 0 {
					s.PlannedDefragmentation = ""
				}
				return guard.DecideView(facts.NewView(&s))
			}
		},
	},
	{
		name: "a defragmentation takes the lock beside an install", granted: faults{fragmentation: 1, revisionWish: 1}, found: "R18.2: a member",
		putBack: func(c *cores) {
			c.defrag = func(s facts.Snapshot) defrag.Decision {
				s.NodeStatuses = nil
				return defrag.DecideView(facts.NewView(&s), reason.Finding{})
			}
		},
	},
	{
		name: "what waits is not named", granted: faults{deletion: 1}, found: "L4: nothing says",
		putBack: deciding(func(_ *facts.Snapshot, d *membership.Decision) { d.Refused = nil }),
	},
	{
		name: "API servers are not asked", granted: faults{deletion: 1}, found: "R6.2",
		differ:  []func(*world){behind},
		putBack: seeing(func(s *facts.Snapshot) { s.APIServers, s.APIServerPods = facts.False, nil }),
	},
	{
		name: "leadership stays with the member that is removed", granted: faults{deletion: 1}, found: "R6.7",
		putBack: deciding(func(_ *facts.Snapshot, d *membership.Decision) { d.MoveLeaderTo = 0 }),
	},
	{
		name: "a guard is deleted while an upgrade is under way", granted: faults{deletion: 1, blinding: 1}, found: "R7.5",
		differ: []func(*world){blind(blindToVersion)},
		putBack: func(c *cores) {
			c.guard = func(s facts.Snapshot) guard.Decision {
				s.VersionCurrent = facts.True
				return guard.DecideView(facts.NewView(&s))
			}
		},
	},
}

// deciding changes what the membership's core decided.
func deciding(change func(*facts.Snapshot, *membership.Decision)) func(*cores) {
	return func(c *cores) {
		c.membership = func(s facts.Snapshot) membership.Decision {
			d := membership.DecideView(facts.NewView(&s))
			change(&s, &d)
			return d
		}
	}
}

// hooking replaces what happens to a machine's hook where the replacement does anything.
func hooking(action func(*facts.Machine) hook.Action) func(*cores) {
	return func(c *cores) {
		c.hook = func(s facts.Snapshot) hook.Decision {
			d := hook.DecideView(facts.NewView(&s))
			for i := range d.Machines {
				v := &d.Machines[i]
				machine := slices.IndexFunc(s.Machines, func(m facts.Machine) bool { return m.Name == v.Machine })
				if a := action(&s.Machines[machine]); a != hook.None {
					v.Action, v.Refused = a, hook.None
				}
			}
			return d
		}
	}
}

func onlyIf(holds bool, a hook.Action) hook.Action {
	if holds {
		return a
	}
	return hook.None
}
