package membership

import (
	"fmt"
	"slices"

	"github.com/openshift/cluster-etcd-operator/pkg/decide"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/membership"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass"
)

// findingLines returns all that a pass found, beginning with what the change waits for.
func findingLines(p *pass.Pass, wait reason.Finding) []pass.Line {
	var all []pass.Line
	if wait.Reason != "" {
		all = pass.Say(wait)
	}
	all = append(all, findingLine(p, p.Membership.Finding))
	for _, r := range p.Membership.Refused {
		all = append(all, findingLine(p, r.Finding))
	}
	for _, w := range p.Membership.Warnings {
		all = append(all, findingLine(p, w.Finding))
	}
	// The installer reports a missing manifest, and brings it back about when this would advise deleting the Node (rule R13.4).
	return slices.DeleteFunc(all, func(l pass.Line) bool {
		if l.About.Reason != reason.NodeOfLostMemberRemains {
			return false
		}
		node := facts.NewView(&p.Snapshot).Node(facts.NodeName(l.About.Other))
		return node.IsReady() && node.Etcd.Present.Fails()
	})
}

// progressLines says what is under way: the replacement of each Machine that is deleting and hosts a member, for as long as it
// takes, and what else is done or waited for until it is Degraded (rule R9.2).
func progressLines(p *pass.Pass, wait reason.Finding) []pass.Line {
	d := &p.Membership
	current := d.Finding
	if wait.Reason != "" {
		current = wait
	}
	var lines []pass.Line
	replaced := map[facts.MachineName]bool{}
	view := facts.NewView(&p.Snapshot)
	for _, machine := range view.SortedMachines {
		if !machine.Deleting || !slices.ContainsFunc(view.SortedMembers, func(m *facts.HostedMember) bool { return m.Machine == machine }) {
			continue
		}
		replaced[machine.Name] = true
		finding := current
		if i := slices.IndexFunc(d.Refused, func(r membership.Refusal) bool {
			return r.Action == membership.RemoveMember && r.Machine == machine.Name
		}); i >= 0 && d.Machine != machine.Name {
			finding = d.Refused[i].Finding
		}
		line := findingLine(p, finding).After(fmt.Sprintf("Machine %s is being replaced: ", machine.Name))
		// Without a finding, the line stays in progress even when the wait is Degraded.
		line.About = reason.Finding{}
		lines = append(lines, line)
	}
	if d.Action != membership.Wait && !replaced[d.Machine] {
		lines = append(pass.Say(current), lines...)
	}
	if d.Reason == reason.WaitingForNode {
		lines = append(lines, findingLine(p, d.Finding))
	}
	for _, w := range d.Warnings {
		if w.Reason == reason.TooFewMasters {
			lines = append(lines, findingLine(p, w.Finding))
		}
	}
	for _, r := range d.Refused {
		// The pending removal of a member without a Machine is progress. Without the Machine API it is not, since the
		// host may only be rebooting.
		lost := r.Action == membership.RemoveMember && r.Machine == "" && p.Snapshot.MachineAPI.Holds()
		if lost || r.Reason == reason.WaitingToMendMember || r.Action != membership.RemoveMember && !membership.Rests(r.Reason) {
			lines = append(lines, findingLine(p, r.Finding))
		}
	}
	return lines
}

// findingLine words a finding. If a removal waits for a replacement, it adds what the replacement waits for: nobody made one, or one
// is there and something keeps it from voting.
func findingLine(p *pass.Pass, f reason.Finding) pass.Line {
	line := pass.Say(f)[0]
	if f.Reason != reason.WaitingForReplacementVoter {
		return line
	}
	if joins := decide.Joining(&p.Membership); joins.Reason != "" {
		line = pass.Say(joins)[0].After(f.Message() + "; ")
		line.About = f
		if joins.Reason != reason.VoterNotHealthy {
			line.Reason = string(f.Reason)
		}
	}
	return line
}
