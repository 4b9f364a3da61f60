package pass

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"
	"sync"
	"time"

	operatorv1 "github.com/openshift/api/operator/v1"
	applyoperatorv1 "github.com/openshift/client-go/operator/applyconfigurations/operator/v1"
	"github.com/openshift/library-go/pkg/operator/v1helpers"
	"k8s.io/klog/v2"
	"k8s.io/utils/ptr"
)

const (
	// gather is how long Status waits for the other controllers once one has reported.
	gather = time.Second
	// messageInterval is the least time between two writes while no condition changes its status. The API server validates
	// the whole resource each time, and every controller reads it again.
	messageInterval = 5 * time.Second
)

// Status is a client of the etcd resource that collects the conditions of all controllers, and writes them together, at
// most once a pass (rule R9.2). It removes no condition.
type Status struct {
	v1helpers.OperatorClient
	// Turns can be replaced before Run, by those that other writers use.
	Turns  *Turns
	source Source
	patch  func(context.Context, []byte) error
	wake   chan struct{}

	mu      sync.Mutex
	pending map[string]operatorv1.OperatorCondition
}

// NewStatus returns a Status that Run starts. patch sends a JSON merge patch to the status of the etcd resource.
func NewStatus(client v1helpers.OperatorClient, source Source, patch func(context.Context, []byte) error) *Status {
	return &Status{
		OperatorClient: client, Turns: &Turns{Source: source}, source: source, patch: patch,
		wake: make(chan struct{}, 1), pending: map[string]operatorv1.OperatorCondition{},
	}
}

// ApplyOperatorStatus notes conditions for the next write.
func (s *Status) ApplyOperatorStatus(_ context.Context, _ string, status *applyoperatorv1.OperatorStatusApplyConfiguration) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, c := range status.Conditions {
		s.pending[*c.Type] = operatorv1.OperatorCondition{
			Type: *c.Type, Status: *c.Status, Reason: ptr.Deref(c.Reason, ""), Message: ptr.Deref(c.Message, ""),
		}
	}
	s.notify()
	return nil
}

func (s *Status) notify() { signal(s.wake) }

// Run writes conditions until ctx ends.
func (s *Status) Run(ctx context.Context) {
	s.source.Subscribe(s.notify)
	var writtenAt time.Time
	delay := gather
	for {
		select {
		case <-ctx.Done():
			return
		case <-s.wake:
		}
		select {
		case <-ctx.Done():
			return
		case <-time.After(delay):
			delay = gather
		}
		s.mu.Lock()
		conditions := maps.Clone(s.pending)
		s.mu.Unlock()
		switch {
		case len(conditions) == 0 || s.source.Latest() == nil:
		case time.Since(writtenAt) < messageInterval && s.keepStatuses(conditions):
			s.notify()
		default:
			wrote, err := s.write(ctx, conditions)
			if _, noTurn := errors.AsType[Outdated](err); noTurn {
				// It is the first in the next pass, or a writer that fails in every pass could keep its own failure from being shown.
				delay = 0
				continue
			}
			if err != nil {
				klog.FromContext(ctx).Error(err, "conditions were not written")
				s.notify()
				continue
			}
			if wrote {
				writtenAt = time.Now()
			}
			s.mu.Lock()
			maps.DeleteFunc(s.pending, func(name string, c operatorv1.OperatorCondition) bool { return conditions[name] == c })
			s.mu.Unlock()
		}
	}
}

// keepStatuses reports whether conditions differ from the cached ones in no more than their reasons and messages.
func (s *Status) keepStatuses(conditions map[string]operatorv1.OperatorCondition) bool {
	_, cached, _, err := s.GetOperatorState()
	return err == nil && !slices.ContainsFunc(slices.Collect(maps.Values(conditions)), func(c operatorv1.OperatorCondition) bool {
		return !v1helpers.IsOperatorConditionPresentAndEqual(cached.Conditions, c.Type, c.Status)
	})
}

// write replaces the list of conditions in the version that it has read, so that it undoes nobody's change.
func (s *Status) write(ctx context.Context, conditions map[string]operatorv1.OperatorCondition) (wrote bool, err error) {
	ctx, cancel := context.WithTimeout(ctx, statusTimeout)
	defer cancel()
	spec, status, version, err := s.GetOperatorStateWithQuorum(ctx)
	if err != nil {
		return false, fmt.Errorf("read the etcd resource: %w", err)
	}
	if !IsManaged(spec) || Shows(status, slices.Collect(maps.Values(conditions))) {
		return false, nil
	}
	if ctx, err = s.Turns.Take(ctx); err != nil {
		return false, err
	}
	all := slices.Clone(status.Conditions)
	for _, name := range slices.Sorted(maps.Keys(conditions)) {
		v1helpers.SetOperatorCondition(&all, conditions[name])
	}
	type object = map[string]any
	patch, err := json.Marshal(object{"metadata": object{"resourceVersion": version}, "status": object{"conditions": all}})
	if err == nil {
		err = s.patch(ctx, patch)
	}
	return err == nil, err
}
