package pass_test

import (
	"context"
	"errors"
	"fmt"
	"testing"
	"testing/synctest"
	"time"

	"github.com/google/go-cmp/cmp"
	operatorv1 "github.com/openshift/api/operator/v1"
	applyoperatorv1 "github.com/openshift/client-go/operator/applyconfigurations/operator/v1"
	"github.com/openshift/library-go/pkg/controller/factory"
	"github.com/openshift/library-go/pkg/operator/events"
	"github.com/openshift/library-go/pkg/operator/v1helpers"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	kubefake "k8s.io/client-go/kubernetes/fake"
	clienttesting "k8s.io/client-go/testing"
	"k8s.io/utils/clock"

	"github.com/openshift/cluster-etcd-operator/pkg/decide"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	world "github.com/openshift/cluster-etcd-operator/pkg/decide/facts/factstest"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
	"github.com/openshift/cluster-etcd-operator/pkg/observe"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass/passtest"
)

// bench has a controller whose results a test sets. It lives in a bubble.
type bench struct {
	*testing.T
	source  passtest.Source
	client  *passtest.EtcdResource
	members func() (etcdclient.MemberList, error)
	*pass.Operator
	sync    factory.SyncFunc
	context factory.SyncContext
	result  pass.Result
	// acted counts the passes that the controller was called for.
	acted int
}

func (b *bench) MemberList(context.Context, []string) (etcdclient.MemberList, error) {
	return b.members()
}

func inBench(t *testing.T, state operatorv1.ManagementState, test func(b *bench)) {
	synctest.Test(t, func(t *testing.T) {
		b := &bench{T: t, client: passtest.NewEtcdResource(state)}
		recorder := events.NewInMemoryRecorder("test", clock.RealClock{})
		b.Operator = &pass.Operator{Source: &b.source, Client: b.client, Etcd: b, Recorder: recorder, Clock: clock.RealClock{}}
		b.sync = pass.Sync(b.Operator, pass.Controller{Name: "X", Act: func(context.Context, *pass.Pass) pass.Result {
			b.acted++
			return b.result
		}})
		b.context = factory.NewSyncContext("X", recorder)
		defer b.context.Queue().ShutDown()
		test(b)
	})
}

// pass publishes a pass of which a result comes, and lets the controller run.
func (b *bench) pass(result pass.Result) {
	b.Helper()
	b.result = result
	b.source.Publish(pass.Pass{Decisions: decide.About(world.New())})
	b.again()
}

func (b *bench) again() {
	b.Helper()
	if err := b.sync(b.Context(), b.context); err != nil {
		b.Error(err)
	}
}

func (b *bench) want(kind string, status operatorv1.ConditionStatus, why string) {
	b.Helper()
	if c := b.client.Condition("X" + kind); c.Status != status || c.Reason != why {
		b.Errorf("X%s is %+v, want %s %s", kind, c, status, why)
	}
}

func (b *bench) wantAsked(times int) {
	b.Helper()
	if got := b.source.Asked(); got != times {
		b.Errorf("asked for %d passes, want %d", got, times)
	}
}

var waiting = reason.Finding{Reason: reason.WaitingForReplacementVoter, Subject: "node-a", Have: 2, Need: 3}

const (
	yes = operatorv1.ConditionTrue
	no  = operatorv1.ConditionFalse
)

func TestAPassIsActedOnOnceAndItsConditionsAreWrittenUntilThatSucceeds(t *testing.T) {
	inBench(t, operatorv1.Managed, func(b *bench) {
		b.again()
		b.client.Fail(errors.New("the API server is away"))
		b.source.Publish(pass.Pass{})
		b.result = pass.Result{Progress: pass.Say(waiting)}
		if err := b.sync(b.Context(), b.context); err == nil {
			t.Error("no error, so nobody tries again")
		}
		b.client.Fail(nil)
		b.again()
		b.again()
		b.want("Progressing", yes, string(reason.WaitingForReplacementVoter))
		b.want("Degraded", no, "AsExpected")
		if b.acted != 1 || b.client.Writes() != 1 {
			t.Errorf("acted %d times, wrote %d times, want 1 and 1", b.acted, b.client.Writes())
		}
	})
}

func TestAConditionThatSomebodyElseChangedIsWrittenAgain(t *testing.T) {
	inBench(t, operatorv1.Managed, func(b *bench) {
		b.pass(pass.Result{})
		other := applyoperatorv1.OperatorCondition().WithType("XDegraded").WithStatus(yes).WithReason("Other").WithMessage("")
		if err := b.client.ApplyOperatorStatus(b.Context(), "somebody", applyoperatorv1.OperatorStatus().WithConditions(other)); err != nil {
			t.Fatal(err)
		}
		b.again()
		b.want("Degraded", no, "AsExpected")
	})
}

func TestOnlyAManagedOperatorActs(t *testing.T) {
	for state, want := range map[operatorv1.ManagementState]int{
		operatorv1.Managed: 1, "": 1, operatorv1.Force: 1, operatorv1.Unmanaged: 0, operatorv1.Removed: 0,
	} {
		inBench(t, state, func(b *bench) {
			b.pass(pass.Result{Errors: []error{errors.New("broken")}})
			if b.acted != want || b.client.Writes() != want {
				t.Errorf("%q: acted %d times, wrote %d times, want %d", state, b.acted, b.client.Writes(), want)
			}
		})
	}
}

func TestAControllerThatIsNotManagedAnyMoreSaysNothing(t *testing.T) {
	inBench(t, operatorv1.Managed, func(b *bench) {
		b.pass(pass.Result{Errors: []error{fmt.Errorf("write: %w", pass.ErrUnmanaged)}, Findings: pass.Say(waiting)})
		if b.client.Writes() != 0 {
			t.Error("conditions were written")
		}
		b.wantAsked(0)
	})
}

func TestAnErrorAsksForOnePassSoonAndThenForNoneUntilAPassWithoutOne(t *testing.T) {
	for name, test := range map[string]struct {
		err    error
		status operatorv1.ConditionStatus
		reason string
	}{
		"what could not be done is Degraded": {errors.New("broken"), yes, "SyncError"},
		"what is outdated is not":            {pass.Outdated("the members are others"), no, "AsExpected"},
	} {
		t.Run(name, func(t *testing.T) {
			inBench(t, operatorv1.Managed, func(b *bench) {
				for range 3 {
					b.pass(pass.Result{Errors: []error{test.err}})
					b.want("Degraded", test.status, test.reason)
					b.wantAsked(1)
				}
				b.pass(pass.Result{})
				b.want("Degraded", no, "AsExpected")
				b.pass(pass.Result{Errors: []error{test.err}})
				b.wantAsked(2)
			})
		})
	}
}

func TestAWriteAsksForAPassEachTime(t *testing.T) {
	inBench(t, operatorv1.Managed, func(b *bench) {
		b.pass(pass.Result{Again: true})
		b.pass(pass.Result{Again: true})
		b.wantAsked(2)
	})
}

func TestAPassIsAskedForWhenItsTimeHasComeAndOnce(t *testing.T) {
	inBench(t, operatorv1.Managed, func(b *bench) {
		b.pass(pass.Result{Next: time.Now().Add(time.Minute)})
		<-time.After(time.Minute - time.Nanosecond)
		b.again()
		b.wantAsked(0)
		<-time.After(time.Nanosecond)
		b.again()
		b.again()
		b.wantAsked(1)
	})
}

func TestWhatIsUnderWayIsDegradedInTheEndAndAPassThatLacksFactsEndsNeither(t *testing.T) {
	inBench(t, operatorv1.Managed, func(b *bench) {
		lines := pass.Say(waiting)
		b.pass(pass.Result{Findings: lines, Progress: lines})
		b.pass(pass.Result{Unread: true})
		b.want("Progressing", yes, string(waiting.Reason))
		<-time.After(time.Hour)
		b.pass(pass.Result{Unread: true})
		b.want("Progressing", no, "AsExpected")
		b.want("Degraded", yes, string(waiting.Reason))
		b.pass(pass.Result{})
		b.want("Degraded", no, "AsExpected")
	})
}

func TestNothingThatMayHarmIsWrittenUnlessThePassStillHolds(t *testing.T) {
	list := func(s facts.Snapshot) etcdclient.MemberList {
		list := etcdclient.MemberList{ClusterID: s.ClusterID}
		for _, m := range s.Members {
			list.Members = append(list.Members, etcdclient.Member{ID: m.ID, Name: m.Name, PeerURLs: m.PeerURLs, ClientURLs: []string{"https://192.0.2.1:2379"}, Learner: m.Learner})
		}
		return list
	}
	for name, test := range map[string]struct {
		change func(b *bench, s *facts.Snapshot)
		// spec is the managementState of the etcd resource that was read with the other objects.
		spec operatorv1.ManagementState
		// harms and protects are the errors for a write that may do harm, and for one that only protects.
		harms, protects string
	}{
		"it does": {change: func(*bench, *facts.Snapshot) {}},
		"it is too old": {
			change: func(*bench, *facts.Snapshot) { <-time.After(15*time.Second + time.Nanosecond) },
			harms:  "reading the cluster took longer than 15s",
		},
		"it grows too old while objects are read": {
			change: func(b *bench, _ *facts.Snapshot) {
				b.source.Live = func(p *pass.Pass) *pass.Pass {
					<-time.After(16 * time.Second)
					return p
				}
			},
			harms: "reading the cluster took longer than 15s",
		},
		"a member is gone": {
			change: func(b *bench, s *facts.Snapshot) {
				now := list(*s)
				now.Members = now.Members[1:]
				b.members = func() (etcdclient.MemberList, error) { return now, nil }
			},
			harms: "the etcd member list has changed since the decision",
		},
		"it is another etcd cluster": {
			change: func(b *bench, s *facts.Snapshot) {
				now := list(*s)
				now.ClusterID++
				b.members = func() (etcdclient.MemberList, error) { return now, nil }
			},
			harms: "the etcd member list has changed since the decision",
		},
		"the members cannot be read": {
			change: func(b *bench, _ *facts.Snapshot) {
				b.members = func() (etcdclient.MemberList, error) { return etcdclient.MemberList{}, errors.New("no quorum") }
			},
			harms: "read the members again: no quorum",
		},
		"the etcd resource, which has the installs in flight, cannot be read": {
			change: func(b *bench, _ *facts.Snapshot) { b.source.ResourceUnread = true },
			harms:  "the current state in the API server no longer allows it",
		},
		"the operator is not managed any more": {
			change: func(b *bench, _ *facts.Snapshot) { b.client.SetLive(operatorv1.Unmanaged) },
			harms:  "the operator is not managed", protects: "the operator is not managed",
		},
		"the objects say that the operator is not managed": {
			spec: operatorv1.Unmanaged, harms: "the operator is not managed", protects: "the operator is not managed",
		},
		"the objects say that it is managed": {spec: operatorv1.Managed},
	} {
		t.Run(name, func(t *testing.T) {
			inBench(t, operatorv1.Managed, func(b *bench) {
				s := world.New()
				s.ObservedAt = time.Now()
				b.members = func() (etcdclient.MemberList, error) { return list(s), nil }
				if test.change != nil {
					test.change(b, &s)
				}
				p := &pass.Pass{Decisions: decide.About(s)}
				if test.spec != "" {
					var etcd operatorv1.Etcd
					etcd.Spec.ManagementState = test.spec
					p.Objects.Etcd = observe.Found(&etcd)
					// Nobody asks for it once more.
					b.client.SetLive(operatorv1.Removed)
				}
				_, harms := b.Confirm(b.Context(), p)
				_, protects := b.ConfirmObjects(b.Context(), p)
				if diff := cmp.Diff([]string{test.harms, test.protects}, []string{text(harms), text(protects)}); diff != "" {
					t.Errorf("errors (-want +got):\n%s", diff)
				}
			})
		})
	}
}

// hanging is a client whose live reads are never answered.
type hanging struct{ v1helpers.OperatorClient }

func (hanging) GetOperatorStateWithQuorum(ctx context.Context) (*operatorv1.OperatorSpec, *operatorv1.OperatorStatus, string, error) {
	<-ctx.Done()
	return nil, nil, "", ctx.Err()
}

func TestAnAPIServerThatHangsHoldsNoControllerUp(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		began := time.Now()
		ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
		defer cancel()
		if err := (&pass.Operator{Client: hanging{}}).MayWrite(ctx); err == nil {
			t.Error("no error")
		}
		if took := time.Since(began); took != 5*time.Second {
			t.Errorf("it took %s, want 5s", took)
		}
	})
}

// slowStatus does not answer a write of the status for a minute, the API server's own limit.
type slowStatus struct{ v1helpers.OperatorClient }

func (slowStatus) ApplyOperatorStatus(ctx context.Context, _ string, _ *applyoperatorv1.OperatorStatusApplyConfiguration) error {
	ctx, cancel := context.WithTimeout(ctx, time.Minute)
	defer cancel()
	<-ctx.Done()
	return ctx.Err()
}

func TestASlowWriteOfConditionsDelaysTheNextActionByTenSecondsAtMost(t *testing.T) {
	inBench(t, operatorv1.Managed, func(b *bench) {
		b.Client = slowStatus{b.client}
		b.source.Publish(pass.Pass{})
		b.result = pass.Result{Progress: pass.Say(waiting)}
		began := time.Now()
		if err := b.sync(b.Context(), b.context); err == nil || time.Since(began) != 10*time.Second {
			t.Errorf("after %s: %v", time.Since(began), err)
		}
		b.Client = b.client
		b.again()
		b.want("Progressing", yes, string(reason.WaitingForReplacementVoter))
	})
}

func text(err error) string {
	if err == nil {
		return ""
	}
	return err.Error()
}

// After a membership change the API server may have lost its own connection to etcd for a moment.
func TestAnEventThatTheAPIServerFailsToStoreIsWrittenLater(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		kube := kubefake.NewClientset()
		failures := 2
		kube.PrependReactor("create", "events", func(clienttesting.Action) (bool, runtime.Object, error) {
			failures--
			return failures >= 0, nil, apierrors.NewInternalError(errors.New("etcdserver: request timed out"))
		})
		ctx, cancel := context.WithCancel(t.Context())
		defer cancel()
		o := pass.Operator{MachineEvents: pass.NewMachineEvents(ctx, kube.CoreV1(), "etcd-operator")}
		o.MachineEvent("machine-a", "uid-a", "Normal", "MemberRemove", "node-a is removed")
		<-time.After(time.Minute)
		list, err := kube.CoreV1().Events("openshift-machine-api").List(t.Context(), metav1.ListOptions{})
		if err != nil || len(list.Items) != 1 {
			t.Fatalf("got %v, %v; want one event", list, err)
		}
		e := list.Items[0]
		if on := e.InvolvedObject; on.Kind != "Machine" || on.Name != "machine-a" || on.UID != "uid-a" || on.APIVersion != "machine.openshift.io/v1beta1" {
			t.Errorf("the event is on %+v", on)
		}
		if e.Message != "node-a is removed" || e.Reason != "MemberRemove" || e.Source.Component != "etcd-operator" {
			t.Errorf("got %+v", e)
		}
	})
}
