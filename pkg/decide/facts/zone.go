package facts

// QuorumZone returns the zone that holds a quorum of the voters, or "" if none does (rule R1.6). It leaves out the
// member without, which may be nil. known is false if a voter has no zone.
func (v *View) QuorumZone(without *HostedMember) (zone string, known bool) {
	// Nodes and Machines may name one zone differently, so they are never mixed.
	var ofNodes, ofMachines []string
	voters := 0
	for _, m := range v.SortedMembers {
		if m.Learner || m == without {
			continue
		}
		voters++
		if m.NodePresent() && m.Node.Zone != "" {
			ofNodes = append(ofNodes, m.Node.Zone)
		}
		if m.Machine != nil && m.Machine.Zone != "" {
			ofMachines = append(ofMachines, m.Machine.Zone)
		}
	}
	zones := ofNodes
	if len(zones) < voters {
		zones = ofMachines
	}
	if len(zones) < voters {
		return "", false
	}
	votes := map[string]int{}
	for _, zone := range zones {
		if votes[zone]++; votes[zone] >= Quorum(voters) {
			return zone, true
		}
	}
	return "", true
}

// IsSpread reports whether the voters are spread over zones, or have been (rule R1.6). Only the desired number of voters
// counts: a cluster in two zones is evenly split for a moment in each replacement.
func (v *View) IsSpread() bool {
	if v.Desired.Known() && v.Desired.Replicas < GrownSize {
		return false
	}
	zone, known := v.QuorumZone(nil)
	return v.WasSpread || known && zone == "" && v.Desired.Known() && v.Voters == v.Desired.Replicas
}

// Settled reports whether etcd has at least the desired voters, and none of them is about to leave.
func (v *View) Settled() bool {
	return v.Desired.Known() && v.Voters >= v.Desired.Replicas && !v.voterLeaves()
}
