package membership

import (
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/openshift/cluster-etcd-operator/pkg/decide"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts/factstest"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/membership"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass"
)

// see publishes a pass about a world of the test, in which the decision must be to wait.
func (h *harness) see(edits ...factstest.Edit) {
	h.Helper()
	s := factstest.New(edits...)
	s.ObservedAt = time.Now()
	p := pass.Pass{Decisions: decide.About(s)}
	if p.Membership.Action != membership.Wait {
		h.Fatalf("the decision is %s", p.Membership.Action)
	}
	h.sync(p)
}

func TestAReplacementIsProgressingWithTheMachinesNameAndDegradedAfterItsDeadline(t *testing.T) {
	run(t, func(h *harness) {
		world := factstest.Deleting(factstest.A)
		h.see(world)
		h.wantCondition("Progressing", yes, reason.WaitingForReplacementVoter)
		h.wantCondition("Degraded", no, asExpected)
		want := "Machine machine-a is being replaced: removing node-a would leave 2 of 3 desired voters (to unblock: create a replacement control-plane Machine and wait until its member is a voter; to shrink the control plane instead, lower the desired number of replicas (docs/replace-machine.md#scale))"
		if got := h.condition("Progressing").Message; got != want {
			t.Errorf("got message %q, want %q", got, want)
		}
		<-time.After(time.Hour - time.Second)
		h.see(world)
		h.wantCondition("Degraded", no, asExpected)
		<-time.After(time.Second)
		h.see(world)
		h.wantCondition("Degraded", yes, reason.WaitingForReplacementVoter)
		h.wantCondition("Progressing", yes, reason.WaitingForReplacementVoter)
		h.see()
		h.wantCondition("Degraded", no, asExpected)
		h.wantCondition("Progressing", no, asExpected)
	})
}

func TestConditionsOfWaits(t *testing.T) {
	const never = -1
	for name, test := range map[string]struct {
		edits       []factstest.Edit
		progressing reason.Reason
		degraded    reason.Reason
		after       time.Duration
	}{
		"all is well": {nil, asExpected, asExpected, never},
		"a voter is down and nobody asked for its replacement": {
			[]factstest.Edit{factstest.HostDead(factstest.B, time.Minute)}, asExpected, reason.MachineNotDeleting, 30 * time.Minute,
		},
		"a voter is down whose Machine was force-deleted, and its Node is still there": {
			[]factstest.Edit{factstest.HostDead(factstest.B, time.Minute), factstest.MachineGone(factstest.B)},
			reason.NodeOfLostMemberRemains, reason.NodeOfLostMemberRemains, 5 * time.Minute,
		},
		"a voter is down that has neither Machine nor Node, for a moment": {
			[]factstest.Edit{factstest.Orphaned(factstest.B, time.Second), factstest.Unhealthy(factstest.B, time.Second)},
			reason.WaitingToConfirmMemberIsDead, asExpected, never,
		},
		"a voter that somebody added by hand has not started": {
			[]factstest.Edit{factstest.Voter(factstest.D), factstest.Orphaned(factstest.D, time.Hour), factstest.Member(factstest.D, func(m *facts.Member) {
				m.Name, m.Started, m.Health = "", false, facts.HealthUnknown
			})},
			reason.MemberHealthUnknown, reason.MemberHealthUnknown, 30 * time.Minute,
		},
		"a voter reboots where there are no Machines": {
			[]factstest.Edit{factstest.NoMachineAPI(), factstest.HostDead(factstest.B, time.Minute)}, asExpected, reason.NodeOfLostMemberRemains, 5 * time.Minute,
		},
		"the manifest of a voter was moved where there are no Machines": {
			[]factstest.Edit{factstest.NoMachineAPI(), factstest.Unhealthy(factstest.B, time.Minute),
				factstest.Node(factstest.B, func(n *facts.Node) { n.Etcd = facts.EtcdPod{Present: facts.False} })}, asExpected, asExpected, never,
		},
		"a voter with damaged data waits to be mended": {
			[]factstest.Edit{factstest.Unhealthy(factstest.B, time.Minute), func(w *factstest.World) {
				pod := &w.Node(factstest.B).Etcd
				pod.LostData, pod.DataDamaged = w.Member(factstest.B).ID, true
			}},
			reason.WaitingToMendMember, asExpected, never,
		},
		"a spare learner": {
			[]factstest.Edit{factstest.Voter(factstest.D), factstest.Learner(factstest.E)}, asExpected, asExpected, never,
		},
		"a learner that has not started": {
			[]factstest.Edit{factstest.Learner(factstest.D), factstest.Member(factstest.D, func(m *facts.Member) { m.Started = false })},
			reason.WaitingForLearnerToStart, reason.WaitingForLearnerToStart, 5 * time.Minute,
		},
		"a node whose pod is to come": {
			[]factstest.Edit{factstest.NewNode(factstest.D)}, reason.WaitingForEtcdPod, reason.WaitingForEtcdPod, 30 * time.Minute,
		},
		"a node that is to go": {
			[]factstest.Edit{factstest.Waiting(factstest.D), factstest.Released(factstest.D)}, asExpected, asExpected, never,
		},
		"a voter too few and no node to come": {
			[]factstest.Edit{factstest.Desired(4)}, reason.WaitingForNode, reason.WaitingForNode, 60 * time.Minute,
		},
		"an alarm": {
			[]factstest.Edit{factstest.Member(factstest.B, func(m *facts.Member) { m.NoSpace = facts.True })}, asExpected, reason.MemberOutOfSpace, 0,
		},
		"an unknown member list": {
			[]factstest.Edit{factstest.Facts(func(s *facts.Snapshot) { s.MemberList = facts.Unknown })}, asExpected, reason.MemberListUnknown, 10 * time.Minute,
		},
	} {
		t.Run(name, func(t *testing.T) {
			run(t, func(h *harness) {
				h.see(test.edits...)
				if test.progressing == asExpected {
					h.wantCondition("Progressing", no, asExpected)
				} else {
					h.wantCondition("Progressing", yes, test.progressing)
				}
				if test.after > 0 {
					h.wantCondition("Degraded", no, asExpected)
					<-time.After(test.after - time.Second)
					h.see(test.edits...)
					h.wantCondition("Degraded", no, asExpected)
					<-time.After(time.Second)
					h.see(test.edits...)
					// What waits too long is Degraded, and nothing moves any more.
					h.wantCondition("Progressing", no, asExpected)
				}
				if test.after == never {
					<-time.After(48 * time.Hour)
					h.see(test.edits...)
					h.wantCondition("Degraded", no, asExpected)
				} else {
					h.wantCondition("Degraded", yes, test.degraded)
				}
			})
		})
	}
}

func TestAPassWithoutAMemberListEndsNoWait(t *testing.T) {
	run(t, func(h *harness) {
		world := factstest.Deleting(factstest.A)
		blind := factstest.Facts(func(s *facts.Snapshot) { s.MemberList, s.Members = facts.Unknown, nil })
		h.see(world)
		<-time.After(30 * time.Minute)
		h.see(world, blind)
		h.wantCondition("Progressing", yes, reason.WaitingForReplacementVoter)
		<-time.After(30 * time.Minute)
		h.see(world)
		h.wantCondition("Degraded", yes, reason.WaitingForReplacementVoter)
		writes := h.operator.Writes()
		h.see(world, blind)
		h.wantCondition("Degraded", yes, reason.WaitingForReplacementVoter)
		if h.operator.Writes() != writes {
			t.Error("conditions were written although nothing was learned")
		}
	})
}

func TestTheSameWaitIsWrittenOnce(t *testing.T) {
	run(t, func(h *harness) {
		for range 10 {
			h.see(factstest.Deleting(factstest.A))
			<-time.After(15 * time.Second)
		}
		if h.operator.Writes() != 1 {
			t.Errorf("conditions were written %d times, want once", h.operator.Writes())
		}
		if got := h.eventsOnMachines(); !slices.Equal(got, []string{"machine-a: ScaleDown"}) {
			t.Errorf("events on Machines %q", got)
		}
		h.wantEvents(eventNotRemoved)
	})
}

func TestWhyAMemberIsNotRemovedIsReportedWhenTheReasonChangesAndAtMostEveryFiveMinutes(t *testing.T) {
	run(t, func(h *harness) {
		deleting := factstest.Deleting(factstest.A)
		another := []factstest.Edit{factstest.Voter(factstest.D), deleting, factstest.Facts(func(s *facts.Snapshot) { s.EndpointsKnown = facts.False })}
		h.see(deleting)
		<-time.After(time.Minute)
		h.see(another...)
		h.wantEvents(eventNotRemoved)
		<-time.After(4*time.Minute - time.Second)
		h.see(another...)
		h.wantEvents(eventNotRemoved)
		<-time.After(time.Second)
		h.see(another...)
		h.wantEvents(eventNotRemoved, eventNotRemoved)
		if got := h.recorder.Events()[1].Message; !strings.HasPrefix(got, "node-a cannot be removed until the etcd-endpoints ConfigMap lists exactly the 3 remaining voters") {
			t.Errorf("got %q", got)
		}
		<-time.After(time.Hour)
		h.see(another...)
		h.wantEvents(eventNotRemoved, eventNotRemoved)
	})
}

func TestAConditionThatCouldNotBeWrittenIsWrittenLaterAndNothingIsDoneTwice(t *testing.T) {
	run(t, func(h *harness) {
		h.settle()
		h.operator.Fail(errors.New("the API server is away"))
		h.source.Publish(h.observe(add(h.etcd.Place(t))))
		if err := h.act(h.Context(), h.context); err == nil {
			t.Error("got no error, so nobody tries again")
		}
		h.wantSent("add at 1")
		h.operator.Fail(nil)
		h.again()
		h.wantSent()
		h.wantCondition("Progressing", yes, reason.AddingLearner)
		h.wantEvents(eventAdd)
	})
}

func TestWhatKeepsAReplacementFromVotingIsReportedAndNotThatThereIsNone(t *testing.T) {
	a, b, d := factstest.A, factstest.B, factstest.D
	const missing = "Machine machine-a is being replaced: removing node-a would leave 2 of 3 desired voters; "
	const down = "Machine machine-a is being replaced: node-a cannot be removed while voter node-b is not healthy (to unblock: check the node and the etcd pod of node-b with `oc get pods -n openshift-etcd -o wide`; if the host is lost for good, run `oc delete machines.machine.openshift.io machine-b -n openshift-machine-api --wait=false`)"
	const create = "create a replacement control-plane Machine and wait until its member is a voter; to shrink the control plane instead, lower the desired number of replicas (docs/replace-machine.md#scale)"
	for name, test := range map[string]struct {
		edits []factstest.Edit
		why   reason.Reason
		// first is the first line of the message.
		first string
	}{
		"another voter is not healthy, beside which nobody joins": {
			[]factstest.Edit{factstest.Deleting(a), factstest.Waiting(d), factstest.Unhealthy(b, time.Minute)},
			reason.WaitingForRemainingVoters,
			down,
		},
		"another voter is not healthy, and there is no replacement either": {
			[]factstest.Edit{factstest.Deleting(a), factstest.Unhealthy(b, time.Minute)},
			reason.WaitingForRemainingVoters,
			down,
		},
		"another voter is not healthy and is being replaced itself, and nobody joins beside it": {
			[]factstest.Edit{factstest.Deleting(a, b), factstest.Waiting(d), factstest.HostDead(b, 50*time.Second)},
			reason.VoterNotHealthy,
			missing + "node-d cannot join while voter node-b is not healthy (to unblock: check the node and the etcd pod of node-b with `oc get pods -n openshift-etcd -o wide`)",
		},
		"another voter is not healthy, and is being replaced itself": {
			[]factstest.Edit{factstest.Deleting(a, b), factstest.HostDead(b, time.Minute)},
			reason.WaitingForReplacementVoter,
			"Machine machine-a is being replaced: removing node-a would leave 2 of 3 desired voters (to unblock: " + create + ")",
		},
		"its pod is to come": {
			[]factstest.Edit{factstest.Deleting(a), factstest.NewNode(d)},
			reason.WaitingForReplacementVoter,
			missing + "node node-d has no etcd pod yet (to unblock: check the installer pods on that node with `oc get pods -n openshift-etcd -o wide`)",
		},
		"it is a learner that has not started": {
			[]factstest.Edit{factstest.Deleting(a), factstest.Learner(d), factstest.Member(d, func(m *facts.Member) { m.Started = false })},
			reason.WaitingForReplacementVoter,
			missing + "learner node-d has not started (to unblock: check the etcd pod on its node with `oc get pods -n openshift-etcd -o wide`)",
		},
		"the one that is there is to go as well": {
			[]factstest.Edit{factstest.Deleting(a), factstest.Waiting(d), factstest.Released(d)},
			reason.WaitingForReplacementVoter,
			"Machine machine-a is being replaced: removing node-a would leave 2 of 3 desired voters (to unblock: " + create + ")",
		},
	} {
		t.Run(name, func(t *testing.T) {
			run(t, func(h *harness) {
				h.see(test.edits...)
				h.wantCondition("Progressing", yes, test.why)
				if lines := strings.Split(h.condition("Progressing").Message, "\n"); !slices.Contains(lines, test.first) {
					t.Errorf("no line is %q:\n%s", test.first, strings.Join(lines, "\n"))
				}
				recorded := h.recorder.Events()
				if want := strings.TrimPrefix(test.first, "Machine machine-a is being replaced: "); !slices.ContainsFunc(recorded, func(e *corev1.Event) bool { return e.Message == want }) {
					t.Errorf("no event says %q", want)
				}
				<-time.After(time.Hour)
				h.see(test.edits...)
				h.see(test.edits...)
				if degraded := h.condition("Degraded"); strings.HasPrefix(test.first, missing) && strings.Contains(degraded.Message, "(to unblock: create a replacement") {
					t.Errorf("Degraded asks for what exists: %q", degraded.Message)
				}
			})
		})
	}
}
