package etcdctl

import "time"

// Output is what the four commands printed, with all contradictions. A damaged file gives the rows before the damage.
type Output struct {
	// ClusterID and Members are from the member list.
	ClusterID uint64
	Members   []Member
	Health    []HealthRow
	Statuses  []StatusRow
	Alarms    []Alarm
	// Whole says which files were read to the end.
	Whole struct{ Health, Statuses, Alarms bool }
}

// Member is one entry of the member list.
type Member struct {
	ID uint64
	// Name is empty until the member has started.
	Name                 string
	PeerURLs, ClientURLs []string
	Learner              bool `json:"isLearner"`
}

// HealthRow is one row of `etcdctl endpoint health`, unchanged.
type HealthRow struct {
	Endpoint string
	Healthy  bool
	Took     time.Duration
	Error    string
}

// StatusRow is one row of `etcdctl endpoint status`, unchanged.
type StatusRow struct {
	Endpoint                    string
	ClusterID, MemberID, Leader uint64
	Learner                     bool
	Version                     string
	Revision                    int64
	Term, Index, AppliedIndex   uint64
	// Size, InUse and Quota are in bytes. etcd reports Quota since 3.6; without it, that of the pod is used.
	Size, InUse, Quota int64
	Errors             []string
}

// Alarm is one entry of the alarm list.
type Alarm struct {
	MemberID uint64
	// Kind is NOSPACE or CORRUPT.
	Kind string
}
