package facts

// BootstrapMember is the name of the member that the installer begins a cluster with. Its host goes away, or becomes a node.
const BootstrapMember = "etcd-bootstrap"

// enoughVoters is how many voters on nodes every cluster can go on with.
const enoughVoters = 3

// VotersOnNodes returns how many voters besides the bootstrap member are healthy, and how many it takes until that one may go
// (rule R15.2). need is 0 while the desired number of replicas is not known.
func (v *View) VotersOnNodes() (healthy, need int) {
	healthy = Count(v.SortedMembers, func(m *HostedMember) bool { return !m.Learner && m.Name != BootstrapMember && m.IsHealthy() })
	if !v.Desired.Known() {
		return healthy, 0
	}
	need = min(v.Desired.Replicas, enoughVoters)
	if v.BootstrapHostJoins {
		need--
	}
	if v.UnsafeNonHA {
		need = 1
	}
	return healthy, max(need, Quorum(v.nodeVoters()))
}
