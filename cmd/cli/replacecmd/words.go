package replacecmd

import (
	"cmp"
	"fmt"
	"slices"

	machinev1beta1 "github.com/openshift/api/machine/v1beta1"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/gate"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/replacement"
)

const howToStop = "Ctrl-C stops this command without harm, and the same command continues."

// writes returns the writes that are still to come.
func (now *reading) writes() (actions []replacement.Action) {
	if now.Action == replacement.Create {
		actions = append(actions, replacement.Create)
	}
	if now.old != nil && now.old.DeletionTimestamp == nil {
		actions = append(actions, replacement.Delete)
	}
	return actions
}

// plan lists the steps that are left.
func (now *reading) plan(name string) []string {
	var steps []string
	add := func(applies bool, format string, args ...any) {
		if applies {
			steps = append(steps, fmt.Sprintf("  %d. ", len(steps)+1)+fmt.Sprintf(format, args...))
		}
	}
	if now.old == nil {
		return append([]string{"The Machine of " + name + " is gone, so there is nothing to create or delete."}, now.Notes...)
	}
	old, deletes := now.old.Name, slices.Contains(now.writes(), replacement.Delete)
	add(now.Action == replacement.Create, "Create Machine %s as a copy of %s.", now.New, old)
	add(deletes && now.New != "" && now.Dead, "Wait until Machine %s has a Ready node.", now.New)
	add(deletes && now.New != "" && !now.Dead, "Wait until Machine %s has a healthy etcd learner or voter.", now.New)
	add(deletes, "Delete Machine %s.", old)
	add(now.set && now.New == "", "The ControlPlaneMachineSet creates a Machine from its template.")
	add(now.Dead, "The old node has no healthy voter. The operator removes its member, if it has one, and then adds the new one.")
	add(!now.Dead, "The operator removes the old member once the new one votes.")
	clusterAPI := now.old.Status.AuthoritativeAPI == machinev1beta1.MachineAuthorityClusterAPI
	add(!clusterAPI, "The Machine API drains the old node and destroys its host.")
	add(clusterAPI && !now.Dead, "The operator drains the old node, unless Cluster API does.")
	add(clusterAPI, "Cluster API destroys the old host.")
	title := fmt.Sprintf("Plan for %s (%d of %d voters are healthy):", name, now.view.HealthyVoters, now.view.Voters)
	links := now.links()
	if len(links) > 0 {
		links = append(links, "The new member gets its vote only when it reaches all healthy voters that stay.")
	}
	return slices.Concat([]string{title}, steps, now.Notes, links)
}

func (now *reading) links() (lines []string) {
	for _, l := range now.view.BrokenLinks() {
		lines = append(lines, "Broken link: "+gate.AboutLink(now.view, l).Message())
	}
	return lines
}

// progress says how each Machine is, and what is waited for.
func (now *reading) progress() []string {
	lines := []string{howToStop}
	for _, m := range now.view.SortedMachines {
		member := "no member"
		for _, h := range now.view.SortedMembers {
			switch {
			case h.Machine != m:
			case h.Learner:
				member = "a learner"
			case h.IsHealthy():
				member = "a healthy voter"
			case h.CountsAs() == facts.HealthUnknown:
				member = "a voter whose health is unknown"
			default:
				member = "a voter that is not healthy"
			}
		}
		if now.view.MemberList.Holds() {
			lines = append(lines, fmt.Sprintf("Machine %s is %s and has %s", m.Name, cmp.Or(m.Phase, "new"), member))
		}
	}
	if now.Why != "" {
		lines = append(lines, "Waiting: "+now.Why)
	}
	if now.Action == replacement.Pending {
		for _, err := range now.Damage {
			lines = append(lines, "Retrying: "+firstLine(err))
		}
	}
	if now.away != "" && now.away != now.Why {
		lines = append(lines, "Note: "+now.away)
	}
	return slices.Concat(lines, now.Notes, now.links(), now.chains)
}
