package exhaustive

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/decide"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/defrag"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/rollout"
)

// TestHolds decides small worlds without a hold, with one on the etcd resource, and with one on each Node (rule R20).
func TestHolds(t *testing.T) {
	stride := 11
	if subset() {
		stride = 101
	}
	var b builder
	worlds, delayed, overridden := 0, 0, 0
	for _, f := range []family{revisions(), deaths(), membersWithoutData(), promotions()} {
		number := 0
		f.each(func(w *world) bool {
			// A prime stride reaches every value of every dimension.
			if number++; number%stride != 0 {
				return true
			}
			worlds++
			s := b.build(w)
			free := decide.About(*s)
			for i := -1; i < len(s.Nodes); i++ {
				held, hold := *s, facts.Hold{InForce: true, Changes: time.Unix(1, 0)}
				if held.Nodes = slices.Clone(s.Nodes); i < 0 {
					held.Hold = hold
				} else {
					hold.On = held.Nodes[i].Name
					held.Nodes[i].Hold = hold
				}
				d := decide.About(held)
				if fault := faultUnderHold(&free, &d, hold.On); fault != "" {
					t.Errorf("%s, world %d, hold on %q: %s\n%+v", f.name, number, hold.On, fault, held)
					return false
				}
				if free.Rollout.Next != d.Rollout.Next {
					delayed++
				} else if d.Rollout.Next != "" && hold.On == "" {
					overridden++
				}
			}
			return true
		})
	}
	t.Logf("%d worlds; a hold delayed the next install %d times, and was overridden %d times", worlds, delayed, overridden)
	if delayed == 0 || overridden == 0 {
		t.Error("the worlds do not reach both outcomes")
	}
}

func faultUnderHold(free, held *decide.Decisions, on facts.NodeName) string {
	v := facts.NewView(&held.Snapshot)
	covers := func(node facts.NodeName) bool { return on == "" || on == node }
	switch {
	case !sameMembership(&free.Membership, &held.Membership) || !sameHooks(&free.Hooks, &held.Hooks):
		return "members or hooks are decided differently"
	case free.Rollout.Create != held.Rollout.Create || len(free.Rollout.Install) != len(held.Rollout.Install):
		return "other revisions are wanted"
	case held.Defrag.Step != defrag.NoStep && covers(v.Member(held.Defrag.Member).NodeName):
		return "a held member is defragmented"
	}
	for i, now := range held.Rollout.Install {
		before := free.Rollout.Install[i]
		healthy := slices.ContainsFunc(v.SortedMembers, func(m *facts.HostedMember) bool {
			return m.NodeName == now.Node && m.Health == facts.Healthy
		})
		downForMinutes := slices.ContainsFunc(v.SortedMembers, func(m *facts.HostedMember) bool {
			return m.NodeName == now.Node && m.UnhealthyFor >= 3*time.Minute
		})
		repairs := before.Reason == reason.VoterIsDownAnyway && on == "" && downForMinutes
		switch {
		case now.Answer == rollout.MayBeNext && covers(now.Node) && healthy && !v.BootstrapComplete.Fails():
			return fmt.Sprintf("the healthy voter on %s may restart", now.Node)
		case now.Reason == reason.VoterIsDownAnyway && now.Answer == rollout.MayBeNext && covers(now.Node) && !downForMinutes &&
			!v.BootstrapComplete.Fails():
			return fmt.Sprintf("a fault of seconds lifts the hold on %s", now.Node)
		case now == before:
		case !covers(now.Node) || now.Reason != reason.InstallHeld || now.Answer != rollout.MustWait:
			return fmt.Sprintf("%+v became %+v", before, now)
		case before.Answer == rollout.MayStart || before.Answer == rollout.MayGoOn || repairs:
			return fmt.Sprintf("%+v is delayed", before)
		}
	}
	return ""
}
