package pass

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"net/http"
	"slices"
	"sync"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/klog/v2"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/gate"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
	"github.com/openshift/cluster-etcd-operator/pkg/internal/timeouts"
	"github.com/openshift/cluster-etcd-operator/pkg/observe"
)

// callsManager is the field manager of the record of open calls.
const callsManager = "etcd-open-calls"

// ErrLeaseNotFresh says that a call was not sent, because this process is not known to hold the leader lease.
var ErrLeaseNotFresh = errors.New("the leader lease is not confirmed")

// Calls is the operator's only way to change who votes, or to stop a voter through etcd's API. It takes a voter away only
// with the gate's Permit (rule R21.1), and records a promotion, removal or defragmentation before it sends it (rule R10.6).
type Calls struct {
	Operator *Operator
	Etcd     *etcdclient.Client
	// Lease returns nil if a live read says that this process holds the leader lease.
	Lease func(context.Context) error
}

// Send makes one call that changes something, within 5 s and only with a fresh lease (rule R10.2). It records nothing.
func (c Calls) Send(ctx context.Context, call func(context.Context) error) error {
	ctx, cancel := context.WithTimeout(ctx, etcdclient.WriteTimeout)
	defer cancel()
	if err := c.Lease(ctx); err != nil {
		return fmt.Errorf("%w: %w", ErrLeaseNotFresh, err)
	}
	return call(ctx)
}

// Promote gives a learner its vote.
func (c Calls) Promote(ctx context.Context, p *Pass, change etcdclient.Change, learner facts.MemberID) error {
	return c.sendRecorded(ctx, p, facts.CallPromote, learner, func(ctx context.Context) error {
		return c.Etcd.Promote(ctx, change, learner)
	})
}

// Remove removes the member of a Permit.
func (c Calls) Remove(ctx context.Context, p *Pass, change etcdclient.Change, permit gate.Permit) error {
	if err := Permits(permit, gate.Removal, gate.Repair); err != nil {
		return err
	}
	return c.sendRecorded(ctx, p, facts.CallRemove, permit.Member(), func(ctx context.Context) error {
		return c.Etcd.Remove(ctx, change, permit.Member())
	})
}

// Defragment defragments the member of a Permit, which takes as long as ctx allows.
func (c Calls) Defragment(ctx context.Context, p *Pass, change etcdclient.Change, permit gate.Permit) error {
	if err := Permits(permit, gate.Defragmentation); err != nil {
		return err
	}
	change.Through = permit.Member()
	return c.sendRecorded(ctx, p, facts.CallDefragment, permit.Member(), func(context.Context) error {
		return c.Etcd.Defragment(ctx, change)
	})
}

// Restart makes the writes to the API that restart a voter. It records them as an open call, because a write that timed
// out may still be applied. For voter 0 it only writes. The operator's clients check the lease before each write.
func (o *Operator) Restart(ctx context.Context, p *Pass, voter facts.MemberID, write func(context.Context) error) error {
	if voter == 0 {
		return write(ctx)
	}
	c := Calls{Operator: o, Lease: func(context.Context) error { return nil }}
	return c.sendRecorded(ctx, p, facts.CallRestart, voter, func(ctx context.Context) error {
		err := write(ctx)
		var answer apierrors.APIStatus
		if refused := errors.As(err, &answer) && answer.Status().Code < http.StatusInternalServerError; err != nil && !refused {
			return fmt.Errorf("%w: %w", etcdclient.ErrOutcomeUnknown, err)
		}
		return err
	})
}

// Permits returns an error unless the gate has granted a Permit for one of some purposes.
func Permits(permit gate.Permit, purposes ...gate.Purpose) error {
	if !slices.Contains(purposes, permit.Purpose()) {
		return fmt.Errorf("the gate has not permitted %s, so nothing was done; this is a bug in the operator", purposes[0])
	}
	return nil
}

// sendRecorded writes the call into the record, checks the lease, and only then sends. So a deposed operator either sends
// nothing, or its successor knows what may still arrive.
func (c Calls) sendRecorded(ctx context.Context, p *Pass, kind facts.CallKind, m facts.MemberID, send func(context.Context) error) (err error) {
	key, value := observe.OpenCallEntry(facts.OpenCall{Kind: kind, ClusterID: p.Snapshot.ClusterID, Member: m})
	if kind.Stops() {
		// A repeat leaves the record as it is, so the controller that rules calls out would not notice it.
		before, _ := c.Operator.lastAttempts().Swap(key, c.Operator.Clock.Now())
		defer func() {
			if errors.Is(err, etcdclient.ErrOutcomeUnknown) {
				before = c.Operator.Clock.Now()
			}
			c.Operator.lastAttempts().Store(key, before)
		}()
	}
	wasOpen := false
	err = c.editCallRecord(ctx, func(data map[string]string) {
		wasOpen = data[key] == value
		data[key] = value
	})
	if err != nil {
		return err
	}
	if err = cmp.Or(c.Operator.CheckAge(p), c.checkStillDecided(p, kind)); err == nil {
		err = c.Send(ctx, send)
	}
	// A removal or promotion that was made shows in the member list. The entry of an earlier attempt stays, since
	// this answer does not tell whether that one will take effect.
	if wasOpen || errors.Is(err, etcdclient.ErrOutcomeUnknown) || err == nil && !kind.Stops() {
		return err
	}
	if cleanupErr := c.editCallRecord(ctx, func(data map[string]string) { delete(data, key) }); cleanupErr != nil {
		klog.FromContext(ctx).Error(cleanupErr, "a call that was answered stays recorded until it is ruled out", "call", key)
	}
	return err
}

// checkStillDecided returns Outdated if a promotion or removal was overruled while its record was written.
func (c Calls) checkStillDecided(p *Pass, kind facts.CallKind) error {
	newer := c.Operator.newerPass(p)
	if kind.Stops() || newer == nil || newer.Unread() ||
		newer.Membership.Action == p.Membership.Action && newer.Membership.Member == p.Membership.Member {
		return nil
	}
	return Outdated("a newer pass has decided otherwise")
}

// Forget deletes the entries of the record that can no longer land, by their keys and values. It keeps those whose
// last attempt is too recent for that.
func (c Calls) Forget(ctx context.Context, entries map[string]string) error {
	return c.editCallRecord(ctx, func(data map[string]string) {
		maps.DeleteFunc(data, func(key, value string) bool {
			old, isExpired := entries[key]
			return isExpired && old == value && !c.Operator.wasJustAttempted(key)
		})
	})
}

// lastAttempts has, by the key of a restart or defragmentation in the record, the time.Time at which its last attempt
// ended without an answer, or at which the current one began.
func (o *Operator) lastAttempts() *sync.Map {
	o.attempts.CompareAndSwap(nil, new(sync.Map))
	return o.attempts.Load()
}

func (o *Operator) wasJustAttempted(key string) bool {
	stored, _ := o.lastAttempts().Load(key)
	at, known := stored.(time.Time)
	return known && o.Clock.Since(at) < timeouts.OpenCall
}

func (c Calls) editCallRecord(ctx context.Context, change func(map[string]string)) error {
	if c.Operator.CallRecord == nil {
		return nil
	}
	_, err := c.Operator.WriteConfigMap(ctx, c.Operator.CallRecord, observe.OpenCallsName, callsManager,
		func(existing map[string]string) (map[string]string, error) {
			data := map[string]string{}
			maps.Copy(data, existing)
			change(data)
			return data, nil
		})
	return err
}
