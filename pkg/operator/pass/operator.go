package pass

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"sync/atomic"
	"time"

	operatorv1 "github.com/openshift/api/operator/v1"
	"github.com/openshift/library-go/pkg/controller/factory"
	"github.com/openshift/library-go/pkg/operator/events"
	"github.com/openshift/library-go/pkg/operator/v1helpers"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	corev1client "k8s.io/client-go/kubernetes/typed/core/v1"
	corelisters "k8s.io/client-go/listers/core/v1"
	"k8s.io/client-go/tools/record"
	"k8s.io/utils/clock"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
	"github.com/openshift/cluster-etcd-operator/pkg/observe/clusterapi"
)

// maxPassAge is how old a pass may be when something is written that rests on it (rule R10.2).
const maxPassAge = 15 * time.Second

// managedTimeout bounds the live read of spec.managementState, so that an API server that hangs holds no controller up.
const managedTimeout = 5 * time.Second

// Operator is what all controllers share. The operator sets every field; a test needs those that its controller uses.
type Operator struct {
	Source Source
	// Client is that of the etcd resource, which has the conditions and says whether the operator is managed.
	Client v1helpers.OperatorClient
	// Deprecated: the rate limit of Status has replaced it, and it is ignored.
	Turns *Turns
	// Etcd gives linearizable member lists: *etcdclient.Client.
	Etcd interface {
		MemberList(ctx context.Context, endpoints []string) (etcdclient.MemberList, error)
	}
	// Cached has the ConfigMaps of openshift-etcd. It spares reading one live at each pass.
	Cached corelisters.ConfigMapNamespaceLister
	// CallRecord writes the ConfigMaps of openshift-etcd, for Calls. Without it no call is recorded.
	CallRecord corev1client.ConfigMapInterface
	// Recorder records events on the operator, MachineEvents those on Machines.
	Recorder      events.Recorder
	MachineEvents record.EventRecorder
	Clock         clock.PassiveClock

	voterChangeLocked atomic.Bool
	// attempts is behind a pointer, so that an Operator stays comparable. Use lastAttempts.
	attempts atomic.Pointer[sync.Map]
}

// LockLearners keeps an install apart from a promotion, and from the removal of a replaced voter (rule R10.2). One pass can
// allow both, but the gate has judged each without the other. So each holds the lock from its Confirm to its write, and the
// later one sees the earlier. It does not wait: the error is Outdated while the other has the lock.
func (o *Operator) LockLearners() (unlock func(), err error) {
	if !o.voterChangeLocked.CompareAndSwap(false, true) {
		return nil, Outdated("the voters are being changed, or an install is being started")
	}
	return func() { o.voterChangeLocked.Store(false) }, nil
}

// ErrUnmanaged says that spec.managementState lets the operator write nothing (rule R9.5). A controller that meets it says
// nothing either.
var ErrUnmanaged = errors.New("the operator is not managed")

// Outdated says why a pass no longer holds. The next pass decides anew.
type Outdated string

// Error implements error.
func (o Outdated) Error() string { return string(o) }

// Managed reports whether the etcd resource lets the operator write (rule R9.5), as the client's cache has it.
func Managed(client v1helpers.OperatorClient) (bool, error) {
	spec, _, _, err := client.GetOperatorState()
	if err != nil {
		return false, fmt.Errorf("read spec.managementState of the etcd resource: %w", err)
	}
	return IsManaged(spec), nil
}

// WhileManaged runs a controller of library-go while spec.managementState allows it (rule R9.5), which most of them do not
// ask.
func WhileManaged(client v1helpers.OperatorClient, every time.Duration, inner factory.Controller) *factory.Factory {
	return factory.New().ResyncEvery(every).WithSync(func(ctx context.Context, s factory.SyncContext) error {
		if managed, err := Managed(client); err != nil || !managed {
			return err
		}
		return inner.Sync(ctx, s)
	})
}

// IsManaged reports whether a spec lets the operator write at all (rule R9.5).
func IsManaged(spec *operatorv1.OperatorSpec) bool {
	return spec.ManagementState != operatorv1.Unmanaged && spec.ManagementState != operatorv1.Removed
}

// MayWrite reads live whether the operator is managed. Every writer asks right before it writes, here or through Confirm.
// Errors: ErrUnmanaged, or why it could not be read.
func (o *Operator) MayWrite(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, managedTimeout)
	defer cancel()
	spec, _, _, err := o.Client.GetOperatorStateWithQuorum(ctx)
	if err != nil {
		return fmt.Errorf("read spec.managementState of the etcd resource: %w", err)
	}
	if !IsManaged(spec) {
		return ErrUnmanaged
	}
	return nil
}

// Confirm decides again right before a write (rule R10.2). It reads the objects live, and returns the new
// decisions. The writer does only what both passes say. What could not be read is unknown, and among the Faults.
//
// Nothing may be written on an error: Outdated when the pass is too old or etcd's members are not those that were judged
// (invariant I6), ErrUnmanaged, or what could not be read.
func (o *Operator) Confirm(ctx context.Context, p *Pass) (*Pass, error) {
	if err := o.CheckAge(p); err != nil {
		return nil, err
	}
	now, err := o.ConfirmObjects(ctx, p)
	if err != nil {
		return nil, err
	}
	if now.Objects.Etcd.Exists == facts.Unknown {
		// Without it the pass knows of no install, and would take that for none in flight (invariant I4).
		return nil, now.WhyNotConfirmed()
	}
	if p.Snapshot.MemberList.Holds() {
		list, err := o.Etcd.MemberList(ctx, p.Endpoints)
		if err != nil {
			return nil, fmt.Errorf("read the members again: %w", err)
		}
		if list.Judged() != etcdclient.JudgedFrom(&p.Snapshot) {
			return nil, Outdated("the etcd member list has changed since the decision")
		}
	}
	return now, o.CheckAge(p)
}

// ConfirmObjects is Confirm for a write that only protects: the pass may be old, and etcd is not asked.
func (o *Operator) ConfirmObjects(ctx context.Context, p *Pass) (*Pass, error) {
	now := o.Source.JudgeAgain(ctx, p)
	etcd := now.Objects.Etcd
	switch {
	case !etcd.Exists.Holds():
		return now, o.MayWrite(ctx)
	case !IsManaged(&etcd.Value.Spec.OperatorSpec):
		return now, ErrUnmanaged
	}
	return now, nil
}

// CheckAge returns Outdated when a pass is too old for a write that rests on it, or a newer one has found that a voter
// failed. This is common, because the requests before a write hang when a voter fails.
func (o *Operator) CheckAge(p *Pass) error {
	if o.Clock.Since(p.Snapshot.ObservedAt) > maxPassAge {
		return Outdated("reading the cluster took longer than " + maxPassAge.String())
	}
	if newer := o.newerPass(p); newer != nil {
		for _, m := range newer.Snapshot.Members {
			was := facts.First(p.Snapshot.Members, func(old facts.Member) bool { return old.ID == m.ID })
			if !m.Learner && m.Health == facts.Unhealthy && was.Health == facts.Healthy {
				return Outdated("member " + m.Label() + " has failed since the decision")
			}
		}
	}
	return nil
}

// newerPass returns the latest pass if that is not p; nil otherwise. Passes go on while a controller waits for an answer.
func (o *Operator) newerPass(p *Pass) *Pass {
	if o.Source == nil {
		return nil
	}
	if latest := o.Source.Latest(); latest != nil && latest.Number > p.Number {
		return latest
	}
	return nil
}

// MachineEvent records an event where people look for what concerns a Machine: on that Machine (rule R9.5).
func (o *Operator) MachineEvent(machine facts.MachineName, uid, eventType, reason, message string) {
	o.MachineEvents.Event(&corev1.ObjectReference{
		APIVersion: "machine.openshift.io/v1beta1", Kind: "Machine",
		Namespace: machineNamespace, Name: string(machine), UID: types.UID(uid),
	}, eventType, reason, message)
}

// EventOn is MachineEvent for a Machine of either API. The event is on the authoritative object.
func (o *Operator) EventOn(machine *facts.Machine, eventType, reason, message string) {
	if !machine.ClusterAPI {
		o.MachineEvent(machine.Name, machine.UID, eventType, reason, message)
		return
	}
	// Clients find an object's events by kind, name and UID, whichever version is served.
	o.MachineEvents.Event(&corev1.ObjectReference{
		APIVersion: clusterapi.Group + "/v1beta2", Kind: "Machine",
		Namespace: clusterapi.Namespace, Name: string(machine.Name), UID: types.UID(machine.UID),
	}, eventType, reason, message)
}
