package replacement

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
)

const (
	// SpareAge is the age up to which a Machine counts as made for a replacement. After that, an extra voter is part of
	// the cluster, even if nobody has raised the desired number.
	SpareAge = 24 * time.Hour
	// bootTimeout is how long a dead voter waits for its copy while a spare in another zone is ready.
	bootTimeout = 10 * time.Minute
)

// choice chooses the Machine that takes the place of old (rule R22.1).
type choice struct {
	*facts.View
	in *Input
	// copied is the Machine that the command has created for old; nil if there is none.
	old, copied *facts.Machine
	// dead: old has no healthy voter.
	dead bool
	// staying are the Machines that stay and have not failed, without copied; the newest is first.
	staying []*facts.Machine
}

func newChoice(v *facts.View, in *Input, old *facts.Machine) *choice {
	voter := voterOn(v, old)
	c := &choice{View: v, in: in, old: old, copied: machineNamed(v, successor(old)), dead: voter == nil || !voter.IsHealthy()}
	c.staying = slices.DeleteFunc(slices.Clone(v.SortedMachines), func(m *facts.Machine) bool {
		return m == old || m == c.copied || leaves(v, m) || hasFailed(v, m)
	})
	slices.SortStableFunc(c.staying, func(a, b *facts.Machine) int { return cmp.Compare(in.Age[a.Name], in.Age[b.Name]) })
	return c
}

// choose returns the copy or a spare, or nil if neither exists. The notes say which Machines are not used, and why.
func (c *choice) choose() (fresh *facts.Machine, notes []string) {
	var fit []*facts.Machine
	if c.copied != nil && !c.copied.Deleting && !hasFailed(c.View, c.copied) {
		fit = append(fit, c.copied)
	}
	for _, m := range c.extra() {
		if why := c.misfit(m); why != "" {
			notes = append(notes, fmt.Sprintf("Machine %s is not used: %s.", m.Name, why))
		} else {
			fit = append(fit, m)
		}
	}
	if len(fit) == 0 {
		return nil, notes
	}
	fresh = fit[max(0, slices.IndexFunc(fit, c.works))]
	if fresh != c.copied {
		notes = append(notes, fmt.Sprintf("Machine %s takes the place of %s.", fresh.Name, c.old.Name))
		if c.copied != nil && !c.copied.Deleting {
			notes = append(notes, unneeded(c.copied))
		}
	}
	if c.changesZone(fresh) {
		notes = append(notes, fmt.Sprintf("WARNING: the member moves from zone %s to zone %s, which then has %d of %d voters.",
			c.old.Zone, fresh.Zone, c.inZoneOf(fresh), max(c.Desired.Replicas, c.votersThatStay(fresh)+1)))
	}
	return fresh, notes
}

// extra returns the Machines that the cluster would have too many if old stayed: those that have not joined yet, and the
// newest voter if there is one more than desired.
func (c *choice) extra() (extra []*facts.Machine) {
	if len(c.staying) < c.Desired.Replicas {
		return nil
	}
	surplus := c.votersThatStay(nil) >= c.Desired.Replicas
	for _, m := range c.staying {
		votes := voterOn(c.View, m) != nil
		ofAnother := slices.ContainsFunc(c.SortedMachines, func(other *facts.Machine) bool { return successor(other) == m.Name })
		if (!votes || surplus) && !ofAnother {
			extra = append(extra, m)
		}
		surplus = surplus && !votes
	}
	return extra
}

// misfit says why an extra Machine cannot stand for old; it is empty if it can.
func (c *choice) misfit(m *facts.Machine) string {
	age := c.in.Age[m.Name]
	older := age >= c.in.Age[c.old.Name]
	switch {
	case m.Arbiter != c.old.Arbiter:
		return fmt.Sprintf("it is %s, and %s is %s", role(m), c.old.Name, role(c.old))
	case !c.enough():
		return "it is needed in the place of another Machine"
	case voterOn(c.View, m) != nil && (older || age > SpareAge), older && c.Node(m.NodeRef).Lost():
		return "it is not a new Machine"
	case c.old.Deleting:
		// The operator adds its member wherever it is.
		return ""
	case c.changesZone(m) && c.inZoneOf(m) > c.inZoneOf(c.old) && !c.zoneIsLost(m):
		return fmt.Sprintf("it would move a voter from zone %s to zone %s, which would then have %d",
			c.old.Zone, m.Zone, c.inZoneOf(m))
	}
	return ""
}

// zoneIsLost reports whether a spare may make the spread over zones worse, because no copy is to be had in the old zone.
// An administrator says so by creating the spare after the copy. A dead voter does not wait long for that.
func (c *choice) zoneIsLost(spare *facts.Machine) bool {
	if c.copied == nil {
		return c.dead && c.in.NoNewMachine != ""
	}
	age := c.in.Age[c.copied.Name]
	return c.in.Age[spare.Name] < age || c.dead && (age > bootTimeout || hasFailed(c.View, c.copied))
}

// enough reports whether the cluster has its size, and its number of Machines in the role of old, without old and its copy.
// A control plane has at most one arbiter.
func (c *choice) enough() bool {
	arbiters := facts.Count(c.staying, func(m *facts.Machine) bool { return m.Arbiter })
	if c.old.Arbiter {
		return arbiters > 0 && len(c.staying) >= c.Desired.Replicas
	}
	return len(c.staying)-arbiters+min(arbiters, 1) >= c.Desired.Replicas
}

// works reports whether a new Machine is ready to take over. No member can join beside a dead voter, so then a Ready Node
// is all that can be asked.
func (c *choice) works(fresh *facts.Machine) bool {
	if c.dead {
		return c.Node(fresh.NodeRef).IsReady()
	}
	working, itself := 0, false
	for _, m := range c.SortedMembers {
		if m.IsHealthy() && m.Machine != nil && m.Machine != c.old && !leaves(c.View, m.Machine) && !cutOff(c.View, c.old, m) {
			working, itself = working+1, itself || m.Machine == fresh
		}
	}
	return itself && working >= c.Desired.Replicas
}

// votersThatStay counts the voters on the Machines that stay, but one.
func (c *choice) votersThatStay(but *facts.Machine) int {
	return facts.Count(c.staying, func(m *facts.Machine) bool { return m != but && voterOn(c.View, m) != nil })
}

// inZoneOf counts a Machine and the voters that stay in its zone.
func (c *choice) inZoneOf(of *facts.Machine) int {
	return 1 + facts.Count(c.staying, func(m *facts.Machine) bool { return m != of && m.Zone == of.Zone && voterOn(c.View, m) != nil })
}

func (c *choice) changesZone(m *facts.Machine) bool {
	return m.Zone != c.old.Zone && m.Zone != "" && c.old.Zone != ""
}

func role(m *facts.Machine) string {
	if m.Arbiter {
		return "an arbiter"
	}
	return "a master"
}

func unneeded(m *facts.Machine) string {
	return fmt.Sprintf("Machine %s is not needed; unless you want an extra voter, run %s.", m.Name, deletion(m))
}
