package membership

import (
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
)

// unknownOutcome tracks a change that was sent and not answered: etcd may have made it, or may still do so. It is settled
// when two linearizable member lists agree that were read after the call, listSettleTime apart (rule R10.2). The zero
// value is not settled, since a new process does not know what its predecessor had sent.
type unknownOutcome struct {
	settled bool
	// since is when the unanswered call returned.
	since time.Time
	// first is the list that the second must agree with; firstAt is when it was in hand, zero when there is none yet.
	first   etcdclient.Judged
	firstAt time.Time
}

func (d *unknownOutcome) begin(now time.Time) { *d = unknownOutcome{since: now} }

// observeList takes the list of one pass, which was read between ObservedAt and now.
func (d *unknownOutcome) observeList(s *facts.Snapshot, now time.Time) {
	if d.settled || !s.MemberList.Holds() || s.ObservedAt.Before(d.since) {
		return
	}
	list := etcdclient.JudgedFrom(s)
	switch {
	case d.firstAt.IsZero() || list != d.first:
		d.first, d.firstAt = list, now
	case s.ObservedAt.Sub(d.firstAt) >= listSettleTime:
		d.settled = true
	}
}

// secondListAt returns when the pass may begin whose list can settle the outcome; zero while there is no first list.
func (d *unknownOutcome) secondListAt() time.Time {
	if d.firstAt.IsZero() {
		return time.Time{}
	}
	return d.firstAt.Add(listSettleTime)
}
