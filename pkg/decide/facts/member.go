package facts

import "time"

// Role is what a member is to the others, in a word.
type Role string

// The roles, as ConfigMap etcd-members and metrics show them.
const (
	RoleLeader    Role = "leader"
	RoleVoter     Role = "voter"
	RoleLearner   Role = "learner"
	RoleUnstarted Role = "unstarted"
)

func (s *Snapshot) roleOf(m *Member) Role {
	if !m.Started {
		return RoleUnstarted
	}
	return StartedRole(m.Learner, m.ID == s.Leader)
}

// StartedRole returns the role that a member has once it has started.
func StartedRole(learner, leader bool) Role {
	switch {
	case learner:
		return RoleLearner
	case leader:
		return RoleLeader
	default:
		return RoleVoter
	}
}

// CountsAs returns the member's health as decisions count it and reports say it: an answer alone is not enough. A member with
// alarm CORRUPT is unhealthy, and one whose alarms are not known may be (rule R10.1). A member that has not started has no
// endpoint of its own to answer. One that its peers cannot reach is unhealthy (rule R5.5).
func (m *Member) CountsAs() Health {
	switch {
	case !m.Started:
		return HealthUnknown
	case m.Health == Unhealthy || m.Corrupt.Holds() || m.OtherCluster != 0 || m.Unreachable:
		return Unhealthy
	case m.Health == Healthy && m.Corrupt.Fails():
		return Healthy
	default:
		return HealthUnknown
	}
}

// IsHealthy reports whether the member counts as healthy.
func (m *Member) IsHealthy() bool { return m.CountsAs() == Healthy }

// failedReadsTimeout is how long a member that reports its status may fail every read before that is a witness against it.
const failedReadsTimeout = time.Minute

// DownBesidesProbe reports whether, besides the operator's own probe, something else says that the member is down: its
// endpoint itself, its node n, or the etcd container there (the second witness of rule R6.1). n is nil when the node is
// not known. A member that reports its status shows that the operator's way to it works, so its failing reads are its own.
func (m *Member) DownBesidesProbe(n *Node) bool {
	if m.CannotServe.Holds() || m.AppliedIndex != 0 && m.UnhealthyFor >= failedReadsTimeout && !m.Transfer.Receiving() {
		return true
	}
	if n == nil || !n.Present.Holds() {
		return n != nil && n.Present.Fails()
	}
	return n.Ready.Fails() || n.Etcd.Present.Fails() || n.Etcd.ContainerRunning.Fails() || n.Etcd.ContainerReady.Fails()
}

// Label names a member in a sentence: its name, or NAME-PENDING-<host> until it has started, with the id when there is
// no readable address either.
func (m *Member) Label() string {
	switch {
	case m.Name != "":
		return m.Name
	case len(m.PeerAddresses) > 0:
		return "NAME-PENDING-" + m.PeerAddresses[0].String()
	default:
		return "NAME-PENDING-" + m.ID.String()
	}
}
