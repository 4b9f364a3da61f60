package observe

import (
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
)

// R21.4
func TestALinkIsBrokenOnlyIfItKeepsFailingWhileEtcdRunsAtItsEnd(t *testing.T) {
	now := time.Unix(1e9, 0)
	memory := NewMemory(func() time.Time { return now })
	for i, step := range []struct {
		reaches      facts.Fact
		runs, broken bool
	}{
		{facts.False, false, false}, {facts.False, false, false},
		{facts.False, true, false}, {facts.True, true, false},
		{facts.False, true, false}, {facts.False, true, true},
		{facts.Unknown, true, false}, {facts.False, true, false},
	} {
		now = now.Add(facts.LinkBrokenAfter)
		etcd := Etcd{
			MemberList: facts.True, Members: []etcdclient.Member{{ID: 1}, {ID: 2}}, Probes: []Probe{{Member: 2}},
			LinksAsked: true, Links: []facts.Link{{From: 1, To: 2, Reaches: step.reaches}, {From: 2, To: 1, Reaches: facts.True}},
		}
		if step.runs {
			etcd.Probes[0].Status = &etcdclient.Status{}
		}
		s, _ := Snapshot(Pass{Etcd: etcd}, memory)
		if got := facts.NewView(&s).BrokenLinks(); (len(got) == 1) != step.broken || s.Linked(2, 1) != step.reaches {
			t.Errorf("pass %d: broken are %+v, and linked is %s", i, got, s.Linked(2, 1))
		}
	}
}

// R21.4: a link also fails while the member at its end is paused.
func TestAnOutageThatIsOverOnlyKeepsAReport(t *testing.T) {
	for _, failedWhileItRan := range []int{0, 1, 2} {
		now := time.Unix(1e9, 0)
		memory := NewMemory(func() time.Time { return now })
		var s facts.Snapshot
		for pass := range failedWhileItRan + 3 {
			now = now.Add(facts.LinkBrokenAfter)
			link := facts.Link{From: 1, To: 2, Reaches: facts.False, Weakness: facts.WeakRecovering}
			if pass < failedWhileItRan {
				link.Weakness = facts.WeakSilent
			}
			s, _ = Snapshot(Pass{Etcd: Etcd{
				MemberList: facts.True, Members: []etcdclient.Member{{ID: 1}, {ID: 2}}, Probes: []Probe{{Member: 2, Status: &etcdclient.Status{}}},
				LinksAsked: true, Links: []facts.Link{link},
			}}, memory)
		}
		if got := facts.NewView(&s).BrokenLinks(); (len(got) == 1) != (failedWhileItRan == 2) || !s.Linked(1, 2).Fails() {
			t.Errorf("after %d passes with a failure: broken are %+v", failedWhileItRan, got)
		}
	}
}

// R10.6: a later release must read these entries.
func TestTheRecordOfOpenCalls(t *testing.T) {
	read := func(record Object[corev1.ConfigMap]) facts.Snapshot {
		s, _ := Snapshot(Pass{Objects: Objects{OpenCalls: &record}}, ElapsedMemory())
		return s
	}
	with := func(key, value string) facts.Snapshot {
		return read(Found(&corev1.ConfigMap{Data: map[string]string{key: value}}))
	}
	for key, kind := range map[string]facts.CallKind{
		"removal.1f": facts.CallRemove, "promotion.1f": facts.CallPromote, "defragmentation.1f": facts.CallDefragment,
	} {
		want := facts.OpenCall{Kind: kind, Member: 0x1f, ClusterID: 0xc1}
		if s := with(key, "c1"); s.OpenCallsUnknown || len(s.OpenCalls) != 1 || s.OpenCalls[0] != want {
			t.Errorf("%s gives %+v", key, s.OpenCalls)
		}
		if k, v := OpenCallEntry(want); k != key || v != "c1" {
			t.Errorf("%+v is written as %s: %s", want, k, v)
		}
	}
	for name, s := range map[string]facts.Snapshot{
		"not read": read(Object[corev1.ConfigMap]{}), "another kind": with("update.1f", "c1"),
		"no member": with("removal", "c1"), "no cluster": with("removal.1f", ""),
	} {
		if !s.OpenCallsUnknown {
			t.Errorf("%s: it is taken for known", name)
		}
	}
	if read(Absent[corev1.ConfigMap]()).OpenCallsUnknown {
		t.Error("a cluster without the ConfigMap has unknown calls")
	}
}
