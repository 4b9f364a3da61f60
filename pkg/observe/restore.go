package observe

import (
	"cmp"
	"encoding/json"
	"slices"
	"strconv"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
	"github.com/openshift/cluster-etcd-operator/pkg/internal/timeouts"
)

const (
	// RestoreConfigMap, in openshift-etcd, stores a Restore across operator restarts and for must-gather.
	RestoreConfigMap = "etcd-restore"
	// restoreKey carries the version of the format.
	restoreKey = "v1.json"
	// RestoreJoinTimeout is how long a restored cluster may go without a new voter before the usual advice returns.
	RestoreJoinTimeout = timeouts.RestoreJoin
)

// Restore is how far a restored cluster has grown back (rule R17.9). No decision depends on it, only reports do.
type Restore struct {
	// Cluster is the hexadecimal ID of the restored cluster.
	Cluster string    `json:"cluster"`
	Source  string    `json:"source"`
	Time    time.Time `json:"time"`
	// Healthy and Desired count voters, as last seen. Desired is 0 until it is known.
	Healthy int `json:"healthyVoters"`
	Desired int `json:"desiredVoters"`
	// MostVoters is the highest number of voters so far, and LastJoin when the operator first saw that many, or last saw a
	// learner receive its snapshot.
	MostVoters int       `json:"mostVoters"`
	LastJoin   time.Time `json:"lastJoin"`
	// Stalled is true while LastJoin is more than RestoreJoinTimeout away.
	Stalled bool `json:"stalled"`
	// Replacing is true while a control-plane Machine is deleting. What that waits for must always be reported (invariant L4).
	Replacing bool `json:"replacing"`
	// Completed is true once the cluster has had all its voters. Nothing changes after that.
	Completed bool `json:"completed"`
}

// NewRestore returns the state of a restore that the operator sees for the first time.
func NewRestore(cluster uint64, r etcdclient.Restore) Restore {
	return Restore{Cluster: strconv.FormatUint(cluster, 16), Source: r.Source, Time: r.Time}
}

// StoredRestore returns the state in RestoreConfigMap if it is about this cluster, or about any if cluster is 0. A restore
// brings back the ConfigMap of the backup's time, which describes another cluster.
func StoredRestore(configMap *corev1.ConfigMap, cluster uint64) (r Restore, ok bool) {
	if json.Unmarshal([]byte(configMap.Data[restoreKey]), &r) != nil || r.Cluster == "" {
		return Restore{}, false
	}
	if cluster != 0 && r.Cluster != strconv.FormatUint(cluster, 16) {
		return Restore{}, false
	}
	return r, true
}

// Data returns the data of RestoreConfigMap.
func (r Restore) Data() (map[string]string, error) {
	text, err := json.Marshal(r)
	return map[string]string{restoreKey: string(text)}, err
}

// After returns the state after one more observation of the cluster.
func (r Restore) After(s *facts.Snapshot) Restore {
	if r.Completed {
		return r
	}
	if s.Desired.Known() {
		r.Desired = s.Desired.Replicas
	}
	if s.MachineList != facts.Unknown {
		r.Replacing = slices.ContainsFunc(s.Machines, func(m facts.Machine) bool { return m.Deleting })
	}
	if s.MemberList.Holds() {
		view := facts.NewView(s)
		if view.Voters > r.MostVoters {
			r.MostVoters, r.LastJoin = view.Voters, s.ObservedAt.UTC().Truncate(time.Second)
		}
		// Each change is a write, so once a minute is enough.
		if s.ObservedAt.Sub(r.LastJoin) > time.Minute && slices.ContainsFunc(s.Members, func(m facts.Member) bool { return m.Transfer.Receiving() }) {
			r.LastJoin = s.ObservedAt.UTC().Truncate(time.Second)
		}
		r.Healthy, r.Completed = view.HealthyVoters, r.Desired > 0 && view.Voters >= r.Desired
	}
	// A must-gather may have no time. A clock that went back must not hide advice for longer.
	if !s.ObservedAt.IsZero() {
		r.Stalled = !r.Completed && s.ObservedAt.Sub(r.LastJoin).Abs() > RestoreJoinTimeout
	}
	return r
}

// RestoreFinding says how far the restored cluster is. It is zero if there is nothing to report.
func (e *Etcd) RestoreFinding() reason.Finding {
	r := e.Restore.Value
	if r == nil || r.Completed || r.Desired == 0 {
		return reason.Finding{}
	}
	f := reason.Finding{Reason: reason.RestoreInProgress, Subject: r.PrintableSource(), Have: r.Healthy, Need: r.Desired}
	if r.Stalled {
		f.Reason = reason.RestoreStalled
	}
	return f
}

// GrowsBack reports whether members are missing only because of a restore, so that no report should advise anything.
func (e *Etcd) GrowsBack() bool {
	return e.RestoreFinding().Reason == reason.RestoreInProgress && !e.Restore.Value.Replacing
}

// PrintableSource returns Source as one line of limited length without control characters: it is a user's file name.
func (r Restore) PrintableSource() string {
	source := Shortened(strings.Map(func(c rune) rune {
		if strconv.IsPrint(c) {
			return c
		}
		return '?'
	}, r.Source))
	return cmp.Or(source, "a backup")
}
