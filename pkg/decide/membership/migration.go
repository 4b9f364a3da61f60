package membership

import (
	"slices"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
)

// waitForMigrations refuses the allowed changes while a Machine migrates between the Machine API and Cluster API (rule
// R4.10). A migration can get stuck, so a cluster that lacks a healthy voter is still repaired: only the Machine
// that migrates gets no member meanwhile.
func (p *draft) waitForMigrations() {
	if !p.MachineAPI.Holds() {
		return
	}
	fullStrength := p.HealthyVoters >= max(p.Voters, p.Desired.Replicas)
	for _, machine := range p.SortedMachines {
		if !machine.Migrating {
			continue
		}
		p.allowed = slices.DeleteFunc(p.allowed, func(c candidate) bool {
			leaves := c.Action == RemoveMember && machine.Deleting
			// A new peer URL changes no vote and needs no hook.
			waits := c.Action != UpdatePeerURL && (fullStrength || c.Machine == machine.Name && !leaves)
			if waits {
				p.refuse(c.Action, c.Target, reason.Finding{
					Reason: reason.WaitingForMigration, Subject: p.label(c.Target), Other: string(machine.Name),
				})
			}
			return waits
		})
	}
}
