package live

import (
	"testing"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
)

func TestTheBackoffGrowsWithEachLossAndBeginsAnew(t *testing.T) {
	a := newMemberWatcher(&Observer{})
	m, other := &etcdclient.Member{ID: 1}, &etcdclient.Member{ID: 2}
	expect := func(when string, lasted time.Duration, want time.Duration) {
		t.Helper()
		if got := a.nextBackoff(m, lasted); got != want {
			t.Errorf("%s: backoff %s, want %s", when, got, want)
		}
	}
	for i, want := range []time.Duration{5 * time.Second, 10 * time.Second, 20 * time.Second, 40 * time.Second, time.Minute, time.Minute} {
		expect("a loss after another", time.Duration(i)*time.Second, want)
	}
	if got := a.nextBackoff(other, 0); got != minWatchBackoff {
		t.Errorf("another member has a backoff of %s", got)
	}
	expect("after a call as long as a regular pass is away", maxWatchBackoff, 0)
	expect("the next loss", 0, minWatchBackoff)
	a.watchVoters(etcdclient.MemberList{Members: []etcdclient.Member{*m}}, nil)
	expect("a list with the member", 0, 2*minWatchBackoff)
	a.watchVoters(etcdclient.MemberList{Members: []etcdclient.Member{*other}}, nil)
	if _, kept := a.backoff[watchKey(m)]; kept {
		t.Error("a member that is in no list any more is remembered")
	}
}
