package decide_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/decide"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	world "github.com/openshift/cluster-etcd-operator/pkg/decide/facts/factstest"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/membership"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason/reasontest"
)

func hostSays(h world.Host, code facts.HostCode) world.Edit {
	return world.Node(h, func(n *facts.Node) { n.Etcd.Cause, n.Etcd.CauseMessage = code, "the host's words" })
}

func findingsOf(d *decide.Decisions) []reason.Finding {
	all := append([]reason.Finding{d.Membership.Finding, d.Guard.Finding, d.Rollout.Finding}, d.Guard.Holds...)
	for _, n := range d.Rollout.Install {
		all = append(all, n.Finding)
	}
	for _, r := range d.Membership.Refused {
		all = append(all, r.Finding)
	}
	for _, w := range d.Membership.Warnings {
		all = append(all, w.Finding)
	}
	return all
}

func TestAHostThatSaysWhyItsEtcdIsDownIsNotTakenForLost(t *testing.T) {
	const b, d = world.B, world.D
	down := world.Unhealthy(b, time.Hour)
	stalled := world.Member(d, func(m *facts.Member) { m.Health, m.StalledFor = facts.Unhealthy, time.Hour })
	for code, want := range map[facts.HostCode]reason.Reason{
		facts.HostDisabled: reason.EtcdDisabled, facts.HostDiskFull: reason.EtcdDiskFull,
		facts.HostDiskNotWritable: reason.EtcdDiskNotWritable, facts.HostDataNotMounted: reason.EtcdDataNotMounted,
		facts.HostDataOfAnotherCluster: reason.EtcdDataOfAnotherCluster, facts.HostDataDamaged: reason.EtcdDataUnusable,
		facts.HostWaitsForSilentHosts: reason.EtcdWaitsForSilentHosts, facts.HostWaitsForLaterCluster: reason.EtcdWaitsForLaterCluster,
		facts.HostWaitsForQuorum: reason.EtcdWaitsForQuorum, facts.HostWaitsForRoom: reason.EtcdWaitsForRoom,
		facts.HostStartFailed: reason.EtcdDoesNotStart, "OfALaterRelease": reason.EtcdDoesNotStart,
	} {
		for name, edits := range map[string][]world.Edit{
			"a voter":                     {down, hostSays(b, code)},
			"a voter without Machine API": {world.NoMachineAPI(), down, hostSays(b, code)},
			"while a Machine is deleting": {down, hostSays(b, code), world.Deleting(world.A)},
			"while a node waits to join":  {down, hostSays(b, code), world.Waiting(d)},
			"while a learner waits":       {down, hostSays(b, code), world.Learner(d)},
			"while a revision is due":     {down, hostSays(b, code), newRevision, world.Runs(2, b)},
			"a learner":                   {world.Learner(d), stalled, hostSays(d, code)},
		} {
			got := decide.About(world.New(edits...))
			all := findingsOf(&got)
			if got.Membership.Action != membership.Wait || !slices.ContainsFunc(all, func(f reason.Finding) bool { return f.Reason == want }) {
				t.Errorf("%s, %s: want a wait and %s, got %+v", code, name, want, got.Membership)
			}
			for _, f := range all {
				reasontest.Complete(t, f)
				// The Machine of node-d is a spare one, and may go.
				if strings.Contains(f.Unblock(), "delete") && f.Reason != reason.DrainsWaitForMachine {
					t.Errorf("%s, %s: %s advises: %s", code, name, f.Reason, f.Unblock())
				}
			}
		}
	}
}

func TestWhenTheWordOfAHostDoesNotCount(t *testing.T) {
	const b = world.B
	disabled := hostSays(b, facts.HostDisabled)
	for name, test := range map[string]struct {
		world []world.Edit
		want  reason.Reason
	}{
		"its kubelet is silent":   {[]world.Edit{world.HostDead(b, time.Hour), disabled}, reason.MachineNotDeleting},
		"its member is healthy":   {[]world.Edit{disabled}, reason.MembershipAsExpected},
		"nothing is in the way":   {[]world.Edit{world.Unhealthy(b, time.Hour), hostSays(b, facts.HostStarting)}, reason.MachineNotDeleting},
		"its Machine is deleting": {[]world.Edit{world.HostDead(b, time.Hour), world.Node(b, nodeReady), world.Deleting(b), disabled}, reason.RemovingDeadMember},
	} {
		if d := decide.About(world.New(test.world...)).Membership; d.Reason != test.want || len(d.Warnings) > 0 {
			t.Errorf("%s: got %+v, want %s", name, d, test.want)
		}
	}
}

func nodeReady(n *facts.Node) {
	n.Ready, n.Etcd.ContainerRunning, n.Etcd.Ready = facts.True, facts.False, facts.False
}

func TestANodeThatCannotStartALearnerDoesNotHoldUpTheNext(t *testing.T) {
	for code, want := range map[facts.HostCode]world.Host{
		facts.HostWaitsForRoom: world.E, facts.HostDisabled: world.E, facts.HostDiskFull: world.E,
		facts.HostWaitsToBeAdded: world.D, facts.HostWaitsForQuorum: world.D, "OfALaterRelease": world.D,
	} {
		d := decide.About(world.New(world.Waiting(world.D, world.E), hostSays(world.D, code))).Membership
		if d.Action != membership.AddLearner || d.Node != want.Node() {
			t.Errorf("%s: got %s of %s, want to add %s", code, d.Action, d.Node, want.Node())
		}
	}
}
