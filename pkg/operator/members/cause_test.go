package members

import (
	"strings"
	"testing"
	"time"

	operatorv1 "github.com/openshift/api/operator/v1"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts/factstest"
	"github.com/openshift/cluster-etcd-operator/pkg/observe"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass"
)

func says(h factstest.Host, code facts.HostCode) factstest.Edit {
	return factstest.Node(h, func(n *facts.Node) { n.Etcd.Cause, n.Etcd.CauseMessage = code, "the host's words" })
}

func TestConditionsSayAtOnceWhyAHostHasNoEtcd(t *testing.T) {
	h := newHarness(t, operatorv1.Managed)
	h.mustSee(factstest.Unhealthy(factstest.B, time.Second), says(factstest.B, facts.HostDisabled),
		factstest.Waiting(factstest.D), says(factstest.D, facts.HostWaitsForRoom))
	for name, want := range map[string][]string{
		"EtcdMembersDegraded":    {"node-b is unhealthy", "etcd is disabled on node node-b", "etcd-host/disabled.json"},
		"EtcdMembersProgressing": {"node-d is waiting for disk space", "the host's words", "to unblock: free space"},
	} {
		for _, text := range want {
			if c := h.condition(name); c.Status != operatorv1.ConditionTrue || !strings.Contains(c.Message, text) {
				t.Errorf("no %q in %+v", text, c)
			}
		}
	}
	if got := h.condition("EtcdMembersDegraded").Reason; got != "UnhealthyMembers" {
		t.Errorf("the reason is %s", got)
	}
}

// After a restore every other host is disabled or waits, and then rejoins by itself.
func TestWhileARestoredClusterGrowsBackOnlyHostsThatNeedHelpAreNamed(t *testing.T) {
	var p pass.Pass
	p.Snapshot = factstest.New(factstest.MemberGone(factstest.B, factstest.C),
		says(factstest.B, facts.HostDisabled), says(factstest.C, facts.HostWaitsForRoom))
	p.Etcd.Restore = observe.Found(&observe.Restore{Healthy: 1, Desired: 3})
	h := newHarness(t, operatorv1.Managed)
	if err := h.sync(p); err != nil {
		t.Fatal(err)
	}
	if got := h.condition("EtcdMembersProgressing"); got.Reason != "EtcdWaitsForRoom" || strings.Contains(got.Message, "disabled") {
		t.Errorf("got %+v", got)
	}
}

// R21.4
func TestAHalfBrokenMemberOrLinkIsNamedWithItsRemedy(t *testing.T) {
	weak := func(w facts.Weakness) factstest.Edit {
		return factstest.Member(b, func(m *facts.Member) { m.Weakness = w })
	}
	h := newHarness(t, operatorv1.Managed)
	h.mustSee(weak(facts.WeakRecovering))
	h.want("EtcdMembersDegraded", no, expected, "")
	h.mustSee(weak(facts.WeakFullDisk))
	if got := h.condition("EtcdMembersDegraded"); got.Reason != "MemberDiskFull" || !strings.Contains(got.Message, "node/node-b -- chroot /host df") ||
		!strings.Contains(h.table()["b"], `"weakness":"FullDisk"`) {
		t.Errorf("got %+v, and the ConfigMap has %v", got, h.table())
	}
	h.mustSee(factstest.CutOneWay(b, c))
	h.mustSee(factstest.CutOneWay(b, c), factstest.Link(b, c, func(l *facts.Link) { l.Weakness = facts.WeakLoss }))
	if got := h.condition(LinksDegraded); got.Reason != "PeerLinkLosesPackets" || !strings.Contains(got.Message, "from node-b to node-c") ||
		observe.LinksReportedIn(h.table())[0].Weakness != facts.WeakLoss {
		t.Errorf("got %+v, and the ConfigMap has %v", got, h.table())
	}
}
