package start

import (
	"slices"
	"strings"
	"time"
)

// doubt is how long etcd must be away before a backup may have been restored elsewhere, and how long silent hosts are waited for.
const doubt = 5 * time.Minute

// Other is what a host without a member list knows of another one.
type Other struct {
	Name string
	// Record is the last one that it has reported. It counts until it reports another: one lost answer must not revive
	// an old cluster.
	Record Revision
	// Answers: it has reported in this round. Heard is when it did so last, or else when it was first asked.
	Answers bool
	Heard   time.Time
	// Serves: a member of this host's cluster serves there.
	Serves bool
	// Untrusted: the host was up, but it has another CA, and its record could not be read.
	Untrusted bool
	// Lost: the administrator has given up the cluster that was restored there.
	Lost bool
}

// Fence decides whether etcd may start on its data without a member list. Hosts that were lost when a backup was
// restored could otherwise come back together and form a quorum of the old cluster (rule R17.1).
type Fence struct {
	// Cluster is that of the data, and Record the host's own.
	Cluster uint64
	Record  Revision
	// Away: etcd has not run here for longer than doubt.
	Away bool
	// Released: the administrator has said that no backup was restored on the hosts that do not answer. That does not
	// count against a record of a restore.
	Released bool
	Others   []Other
	Now      time.Time
}

// Holds is WaitsFor.
//
// Deprecated: it reads like facts.Fact.Holds.
func (f Fence) Holds() (later, silent string, until time.Time) { return f.WaitsFor() }

// WaitsFor returns the hosts that have later data of another cluster, the silent ones that are waited for, and when the
// wait for those ends. The wait for an untrusted host has no end; while there is one, only those are named as silent.
func (f Fence) WaitsFor() (later, silent string, until time.Time) {
	// etcd serves only after it had quorum, so the cluster was alive while this host was away. That says nothing against
	// a host that reports a restore: the member may have hung meanwhile.
	served := slices.ContainsFunc(f.Others, func(o Other) bool { return o.Serves })
	var withLater, unheard, untrusted []string
	for _, o := range f.Others {
		switch end := o.Heard.Add(doubt); {
		case o.Serves, o.Lost && !o.Answers:
		case f.isLater(o.Record):
			withLater = append(withLater, o.Name)
		case !f.Away || served || o.Answers || f.Released:
		case o.Untrusted:
			untrusted = append(untrusted, o.Name)
		case f.Now.Before(end):
			unheard = append(unheard, o.Name)
			if end.After(until) {
				until = end
			}
		}
	}
	if len(untrusted) > 0 {
		unheard, until = untrusted, time.Time{}
	}
	slices.Sort(withLater)
	slices.Sort(unheard)
	return strings.Join(withLater, ", "), strings.Join(unheard, ", "), until
}

// isLater reports whether a record is that of a cluster which was restored after this host's.
func (f Fence) isLater(other Revision) bool {
	// A member that has joined a restored cluster seconds ago still has the record of the cluster that it left, or none.
	if f.Record.ClusterID != f.Cluster && (!f.Away || other.ClusterID == f.Record.ClusterID) {
		return false
	}
	return other.ClusterID != f.Cluster && other.MaxRevision > f.Record.MaxRevision
}
