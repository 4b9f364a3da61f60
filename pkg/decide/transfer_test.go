package decide_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/decide"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	world "github.com/openshift/cluster-etcd-operator/pkg/decide/facts/factstest"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
)

// R5.3
func TestOnlyStandstillIsCalledStalled(t *testing.T) {
	for _, row := range []struct {
		transfer facts.Transfer
		still    time.Duration
		want     string
	}{
		{facts.Transfer{ReceivedBytes: 6e9, Seconds: 900}, 0, "6000 of 8000 MB received, about 5 minutes left"},
		{facts.Transfer{ReceivedBytes: 6e9, Seconds: 9}, 0, "about a minute or less left"},
		{facts.Transfer{ReceivedBytes: 9e9, Seconds: 9}, 0, "snapshot: 9000 MB received"},
		{facts.Transfer{StoredBytes: 8e9}, 10 * time.Minute, "has received the database, 8000 MB"},
		{facts.Transfer{StoredBytes: 8e9}, 15 * time.Minute, "is not healthy"},
		{facts.Transfer{}, 5 * time.Minute, "is not healthy"},
	} {
		d := decide.About(world.New(world.Learner(world.D), world.Member(world.D, func(m *facts.Member) {
			m.Health, m.AppliedIndex, m.Transfer, m.StalledFor = facts.Unhealthy, 0, row.transfer, row.still
		}), func(w *world.World) { w.Leader, w.Members[0].DatabaseBytes = w.Members[0].ID, 8e9 }))
		stalled := slices.ContainsFunc(findingsOf(&d), func(f reason.Finding) bool { return f.Reason == reason.LearnerStalled })
		if got := d.Membership.Message(); !strings.Contains(got, row.want) || stalled != (row.want == "is not healthy") {
			t.Errorf("%+v: got %q, and stalled is %t", row, got, stalled)
		}
	}
}

// R5.3
func TestAVoterThatReceivesASnapshotIsNotTakenForLost(t *testing.T) {
	s := world.New(world.Member(world.B, func(m *facts.Member) {
		m.Health, m.UnhealthyFor, m.Transfer = facts.Unhealthy, time.Hour, facts.Transfer{ReceivedBytes: 1e9}
	}))
	if got := decide.About(s).Membership.Reason; got != reason.ReceivingSnapshot || facts.NewView(&s).Member(s.Members[1].ID).IsDown() {
		t.Errorf("got %s, or the voter counts as down", got)
	}
}

// R5.1
func TestAHostThatWaitsToBeAddedNeedsNoReportOfItsKubelet(t *testing.T) {
	unreported := world.Node(world.D, func(n *facts.Node) { n.Etcd.ContainerRunning, n.Etcd.ContainerReady = facts.Unknown, facts.Unknown })
	for code, want := range map[facts.HostCode]reason.Reason{
		facts.HostWaitsToBeAdded: reason.AddingLearner, facts.HostStarting: reason.EtcdContainerNotRunning,
	} {
		if got := decide.About(world.New(world.Waiting(world.D), unreported, hostSays(world.D, code))).Membership.Reason; got != want {
			t.Errorf("%s: got %s, want %s", code, got, want)
		}
	}
}
