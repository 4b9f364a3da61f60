package membership

import (
	"errors"
	"maps"
	"slices"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	k8stesting "k8s.io/client-go/testing"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts/factstest"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/gate"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/membership"
	"github.com/openshift/cluster-etcd-operator/pkg/observe"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass"
)

// record returns the record of open calls as the API has it.
func (h *harness) record() *observe.Object[corev1.ConfigMap] {
	record, err := h.kube.CoreV1().ConfigMaps("").Get(h.Context(), observe.OpenCallsName, metav1.GetOptions{})
	if err != nil {
		return new(observe.Absent[corev1.ConfigMap]())
	}
	return new(observe.Found(record))
}

func (h *harness) wantRecorded(when string, want ...string) {
	h.Helper()
	var got []string
	if record := h.record(); record.Exists.Holds() {
		got = slices.Sorted(maps.Keys(record.Value.Data))
	}
	if !slices.Equal(got, want) {
		h.Errorf("%s: recorded are %q, want %q", when, got, want)
	}
}

// timeOut sends the removal of member 2 to a leader that is paused, and returns the call's key.
func (h *harness) timeOut() string {
	h.settle()
	key := "removal." + h.id(2).String()
	p := h.observe(remove(h, 2, 0))
	h.before = func() {
		h.wantRecorded("when it is sent", key)
		h.etcd.Pause(h, h.id(1))
	}
	h.sync(p)
	h.before = nil
	h.etcd.Resume(h, h.id(1))
	h.wantSent("remove 2 at 1")
	return key
}

// wait makes passes in which the member list is as it was before the call.
func (h *harness) wait(p pass.Pass, lasts time.Duration) {
	for end := time.Now().Add(lasts); time.Now().Before(end); {
		<-time.After(pass.Busy)
		p.Snapshot.ObservedAt, p.Objects.OpenCalls = time.Now(), h.record()
		h.sync(p)
	}
}

// R10.6
func TestACallThatTimedOutIsRuledOutOnlyAfterAllVotersWereHealthyForLong(t *testing.T) {
	run(t, func(h *harness) {
		healthy, oneDown := h.observe(nil), h.observe(nil)
		oneDown.Snapshot.Members[0].Health = facts.Unhealthy
		key := h.timeOut()
		h.wait(healthy, openCallExpiry-pass.Busy)
		h.wait(oneDown, time.Hour)
		h.wait(healthy, openCallExpiry)
		h.wantRecorded("too early", key)
		h.wait(healthy, pass.Busy)
		h.wantRecorded("in the end")
	})
}

func TestOnlyTheAnswerToItsOnlyAttemptClosesACall(t *testing.T) {
	for _, earlier := range []bool{false, true} {
		run(t, func(h *harness) {
			h.settle()
			p := h.observe(remove(h, 2, 0))
			var want []string
			if earlier {
				key, value := observe.OpenCallEntry(facts.OpenCall{Kind: facts.CallRemove, ClusterID: p.Snapshot.ClusterID, Member: h.id(2)})
				record := &corev1.ConfigMap{ObjectMeta: metav1.ObjectMeta{Name: observe.OpenCallsName}, Data: map[string]string{key: value}}
				if err := h.kube.Tracker().Add(record); err != nil {
					h.Fatal(err)
				}
				want = []string{key}
			}
			h.lease = errors.New("another process holds it")
			h.sync(p)
			h.wantSent()
			h.wantRecorded("after an attempt that was not sent", want...)
		})
	}
}

func TestACallWhoseEffectShowsIsCleared(t *testing.T) {
	run(t, func(h *harness) {
		h.settle()
		<-time.After(6 * time.Second)
		h.sync(h.observe(remove(h, 2, 0)))
		h.wantRecorded("until a pass has seen it", "removal."+h.id(2).String())
		h.wait(h.observe(nil), pass.Busy)
		h.wantRecorded("afterwards")
	})
}

func TestNothingIsRemovedWithoutARecordOrAPermit(t *testing.T) {
	for name, spoil := range map[string]func(*harness, *pass.Pass){
		"the record cannot be written": func(h *harness, _ *pass.Pass) {
			h.kube.PrependReactor("create", "configmaps", func(k8stesting.Action) (bool, runtime.Object, error) {
				return true, nil, errors.New("the API server is busy")
			})
		},
		"there is no Permit": func(_ *harness, p *pass.Pass) { p.Membership.Permit = gate.Permit{} },
	} {
		run(t, func(h *harness) {
			h.settle()
			p := h.observe(remove(h, 2, 0))
			spoil(h, &p)
			h.sync(p)
			if got := h.takeSent(); len(got) > 0 || h.condition("Degraded").Status != yes {
				h.Errorf("%s: sent %q, and Degraded is %+v", name, got, h.condition("Degraded"))
			}
		})
	}
}

// R10.2
func TestANewerPassOverrulesACallWhoseRecordIsBeingWritten(t *testing.T) {
	wait := func(p *pass.Pass) { p.Membership = membership.Decision{Action: membership.Wait} }
	for name, test := range map[string]struct {
		news func(*pass.Pass)
		sent []string
	}{
		"nothing new":        {func(*pass.Pass) {}, []string{"remove 2 at 1"}},
		"nothing is known":   {func(p *pass.Pass) { wait(p); p.Snapshot.MemberList = facts.Unknown }, []string{"remove 2 at 1"}},
		"another decision":   {wait, nil},
		"a voter has failed": {func(p *pass.Pass) { p.Snapshot.Members[2].Health = facts.Unhealthy }, nil},
	} {
		t.Run(name, func(t *testing.T) {
			run(t, func(h *harness) {
				h.settle()
				<-time.After(6 * time.Second)
				newer := h.observe(remove(h, 2, 0))
				test.news(&newer)
				h.kube.PrependReactor("create", "configmaps", func(k8stesting.Action) (bool, runtime.Object, error) {
					h.source.Publish(newer)
					return false, nil, nil
				})
				h.sync(h.observe(remove(h, 2, 0)))
				h.wantSent(test.sent...)
				if test.sent == nil {
					h.wantRecorded("after a call that was not sent")
				}
			})
		})
	}
}

// R6.7
func TestBesideABrokenLinkALeaderIsRemovedOnlyAfterItsTransfer(t *testing.T) {
	run(t, func(h *harness) {
		h.settle()
		attempt := func() {
			<-time.After(time.Second)
			p := h.observe(remove(h, 1, 2))
			p.Snapshot.Links = []facts.Link{{From: h.id(2), To: h.id(3), Reaches: facts.False}}
			// No such member can lead.
			p.Membership.MoveLeaderTo = 0x99
			h.sync(p)
		}
		attempt()
		h.wantSent("move leader to 0 at 1")
		attempt()
		h.wantSent()
		<-time.After(pass.Busy)
		attempt()
		h.wantSent("move leader to 0 at 1")
	})
}

func TestADefragmentationIsRuledOutWhileAnotherVoterIsDown(t *testing.T) {
	p := &pass.Pass{}
	p.Snapshot = factstest.New(factstest.HostDead(factstest.C, time.Hour))
	record := map[string]string{}
	for _, kind := range []facts.CallKind{facts.CallDefragment, facts.CallRemove} {
		key, value := observe.OpenCallEntry(facts.OpenCall{Kind: kind, ClusterID: p.Snapshot.ClusterID, Member: factstest.A.ID()})
		record[key] = value
	}
	since := openCallTimers{}
	since.expiredCalls(p, record)
	p.Snapshot.ObservedAt = p.Snapshot.ObservedAt.Add(openCallExpiry)
	if got := slices.Collect(maps.Keys(since.expiredCalls(p, record))); !slices.Equal(got, []string{"defragmentation.a"}) {
		t.Errorf("ruled out are %q", got)
	}
}

func TestACallThatEtcdKeepsRefusingIsSentEverLessOften(t *testing.T) {
	run(t, func(h *harness) {
		h.settle()
		<-time.After(6 * time.Second)
		h.sync(h.observe(add(h.etcd.Place(h))))
		h.takeSent()
		// The learner never starts.
		for range 60 {
			<-time.After(time.Second)
			h.sync(h.observe(promote(h, 4)))
		}
		if got := len(h.takeSent()); got != 8 {
			t.Errorf("%d promotions were sent in a minute, want 8", got)
		}
	})
}
