package backup

import (
	"strings"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
)

const (
	// Starts is how long the pod for a requested backup may take to start, and Takes how long that of a small database may take.
	Starts = 5 * time.Minute
	Takes  = 30 * time.Minute
	// blockedTimeout replaces Starts if the scheduler or the kubelet says why the pod cannot start, such as a missing volume. It
	// leaves time to create and provision a claim. OpenShift's tests wait five minutes for the failure.
	blockedTimeout = 2 * time.Minute
)

// PodState is what became of the pod that makes a requested backup.
type PodState uint8

// The values of PodState.
const (
	NoPod PodState = iota
	PodStarts
	PodRuns
	PodSucceeded
	PodFailed
)

// Request is a backup that somebody asks for with an EtcdBackup (rule R16.4).
type Request struct {
	Pod PodState
	// Age is that of the pod, and Said its last words, or why it does not start.
	Age  time.Duration
	Said string
	// Place is where the pod puts the backup.
	Place string
	// Before is another request that is carried out now; empty for none.
	Before string
	// Node is where the backup would be made; empty if no host has a member.
	Node facts.NodeName
	// Unknown are the fields of its spec that this operator does not implement.
	Unknown []string
	// Database is the size of the database.
	Database int64
}

// Step is what is done about a Request.
type Step uint8

// The values of Step.
const (
	Wait Step = iota
	// Make a pod that makes the backup.
	Make
	// Complete: the backup was made.
	Complete
	// Fail: it was not, and will not be.
	Fail
)

// Answer returns what to do about a request, and what to report.
func Answer(r Request) (Step, reason.Finding) {
	failed := func(why string) (Step, reason.Finding) {
		return Fail, reason.Finding{Reason: reason.RequestFailed, Other: why}
	}
	// The database is copied, synced and read back.
	takes := Takes + 3*facts.SlowReadTime(r.Database).Truncate(time.Minute)
	switch {
	case len(r.Unknown) > 0:
		return failed("this operator does not support " + strings.Join(r.Unknown, ", ") + "; it implements only spec.pvcName")
	case r.Pod == PodSucceeded:
		return Complete, reason.Finding{Reason: reason.RequestDone, Subject: r.Place, Other: r.Said}
	case r.Pod == PodFailed:
		return failed(r.Said)
	case r.Pod == PodStarts && r.Said != "" && r.Age > blockedTimeout:
		return failed("its pod has not started within " + blockedTimeout.String() + ": " + r.Said)
	case r.Pod == PodStarts && r.Age > Starts:
		return failed("its pod has not started within " + Starts.String() + "; see `oc get events -n openshift-etcd`")
	case r.Pod == PodRuns && r.Age > Starts+takes:
		return failed("its pod has not finished within " + takes.String())
	case r.Pod == PodStarts && r.Said != "":
		return Wait, reason.Finding{Reason: reason.RequestWaitsForPod, Other: r.Said}
	case r.Pod != NoPod:
		return Wait, reason.Finding{Reason: reason.RequestUnderWay}
	case r.Before != "":
		return Wait, reason.Finding{Reason: reason.RequestWaitsForAnother, Subject: r.Before}
	case r.Node == "":
		return Wait, reason.Finding{Reason: reason.RequestWaitsForMember}
	}
	return Make, reason.Finding{Reason: reason.RequestUnderWay}
}

// Host returns the node that makes a requested backup: one whose member is healthy, rather a follower than the leader, and an
// arbiter last, since it has no encryption keys. Without a healthy member, another makes it, and marks it (rule R16.3).
// Empty: none has a member.
func Host(view *facts.View) (best facts.NodeName) {
	most := 0
	for _, m := range view.SortedMembers {
		if !m.Started || !m.NodePresent() || m.Node.Lost() {
			continue
		}
		fit := 1
		switch {
		case m.Learner || !m.IsHealthy():
		case m.Node.Arbiter:
			fit = 2
		case m.ID == view.Leader:
			fit = 3
		default:
			fit = 4
		}
		if fit > most {
			best, most = m.NodeName, fit
		}
	}
	return best
}
