package pass

import (
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"sync"
	"time"

	operatorv1 "github.com/openshift/api/operator/v1"
	applyoperatorv1 "github.com/openshift/client-go/operator/applyconfigurations/operator/v1"
	"github.com/openshift/library-go/pkg/apiserver/jsonpatch"
	"github.com/openshift/library-go/pkg/operator/condition"
	"github.com/openshift/library-go/pkg/operator/v1helpers"
	"k8s.io/client-go/util/flowcontrol"
	"k8s.io/klog/v2"
	"k8s.io/utils/ptr"
)

// The API server validates the whole etcd resource at each write of its status, and every controller reads it again.
const (
	statusWritesPerSecond, statusBurst = 2, 4
	// batchDelay is how long Status waits for the other controllers once one has reported a condition.
	batchDelay = time.Second
	// messageInterval is the least time between two writes of conditions while none changes its status.
	messageInterval = 5 * time.Second
)

// Status is the client through which all controllers write the status of the etcd resource, within one rate limit (rule
// R9.2). It collects conditions and writes them together, so no controller waits for that. It removes no condition.
type Status struct {
	v1helpers.OperatorClient
	// Deprecated: the rate limit has replaced it, and it is ignored.
	Turns *Turns
	limit flowcontrol.RateLimiter
	patch func(context.Context, []byte) error
	wake  chan struct{}

	mu sync.Mutex
	// reported has the newest of each condition, and pending those that are still to be written.
	reported, pending map[string]operatorv1.OperatorCondition
}

// NewStatus returns a Status that Run starts. patch sends a JSON merge patch to the status of the etcd resource.
func NewStatus(client v1helpers.OperatorClient, _ Source, patch func(context.Context, []byte) error) *Status {
	return &Status{
		OperatorClient: client, patch: patch, wake: make(chan struct{}, 1),
		limit:    flowcontrol.NewTokenBucketRateLimiter(statusWritesPerSecond, statusBurst),
		reported: map[string]operatorv1.OperatorCondition{}, pending: map[string]operatorv1.OperatorCondition{},
	}
}

func (s *Status) withinLimit(ctx context.Context, write func() error) error {
	if err := s.limit.Wait(ctx); err != nil {
		return fmt.Errorf("wait to write the status of the etcd resource: %w", err)
	}
	return write()
}

// ApplyOperatorStatus notes conditions for the next write. A status with any other field is written before it returns.
func (s *Status) ApplyOperatorStatus(ctx context.Context, manager string, status *applyoperatorv1.OperatorStatusApplyConfiguration) error {
	if !reflect.DeepEqual(*status, applyoperatorv1.OperatorStatusApplyConfiguration{Conditions: status.Conditions}) {
		return s.withinLimit(ctx, func() error { return s.OperatorClient.ApplyOperatorStatus(ctx, manager, status) })
	}
	_, cached, _, unread := s.GetOperatorState()
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, one := range status.Conditions {
		c := operatorv1.OperatorCondition{Type: *one.Type, Status: *one.Status, Reason: ptr.Deref(one.Reason, ""), Message: ptr.Deref(one.Message, "")}
		// The cache alone does not tell: it may be from before the last write.
		if s.reported[c.Type] != c || unread != nil || !Shows(cached, []operatorv1.OperatorCondition{c}) {
			s.reported[c.Type], s.pending[c.Type] = c, c
			signal(s.wake)
		}
	}
	return nil
}

// ForStaticPods returns s as the client that the controllers of static pods need. client is the one that s was made from.
func (s *Status) ForStaticPods(client v1helpers.StaticPodOperatorClient) v1helpers.StaticPodOperatorClient {
	return staticPodStatus{client, s}
}

type staticPodStatus struct {
	v1helpers.StaticPodOperatorClient
	writer *Status
}

func (s staticPodStatus) ApplyOperatorStatus(ctx context.Context, manager string, status *applyoperatorv1.OperatorStatusApplyConfiguration) error {
	return s.writer.ApplyOperatorStatus(ctx, manager, status)
}

func (s staticPodStatus) PatchOperatorStatus(ctx context.Context, patch *jsonpatch.PatchSet) error {
	return s.writer.withinLimit(ctx, func() error { return s.StaticPodOperatorClient.PatchOperatorStatus(ctx, patch) })
}

func (s staticPodStatus) PatchStaticOperatorStatus(ctx context.Context, patch *jsonpatch.PatchSet) error {
	return s.PatchOperatorStatus(ctx, patch)
}

func (s staticPodStatus) ApplyStaticPodOperatorStatus(ctx context.Context, manager string,
	status *applyoperatorv1.StaticPodOperatorStatusApplyConfiguration) error {
	if len(status.NodeStatuses) == 0 && status.LatestAvailableRevisionReason == nil {
		return s.writer.ApplyOperatorStatus(ctx, manager, &status.OperatorStatusApplyConfiguration)
	}
	return s.writer.withinLimit(ctx, func() error { return s.StaticPodOperatorClient.ApplyStaticPodOperatorStatus(ctx, manager, status) })
}

// Run writes conditions until ctx ends.
func (s *Status) Run(ctx context.Context) {
	var writtenAt time.Time
	for {
		select {
		case <-ctx.Done():
			return
		case <-s.wake:
		}
		select {
		case <-ctx.Done():
			return
		case <-time.After(batchDelay):
		}
		s.mu.Lock()
		conditions := maps.Clone(s.pending)
		s.mu.Unlock()
		if len(conditions) == 0 {
			continue
		}
		if time.Since(writtenAt) < messageInterval && s.onlyMessagesChange(conditions) {
			signal(s.wake)
			continue
		}
		wrote, err := s.writeConditions(ctx, maps.Clone(conditions))
		if err != nil {
			klog.FromContext(ctx).Error(err, "conditions were not written")
			signal(s.wake)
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

// onlyMessagesChange reports whether conditions differ from the cached ones in no more than their reasons and messages.
func (s *Status) onlyMessagesChange(conditions map[string]operatorv1.OperatorCondition) bool {
	_, cached, _, err := s.GetOperatorState()
	return err == nil && !slices.ContainsFunc(slices.Collect(maps.Values(conditions)), func(c operatorv1.OperatorCondition) bool {
		return !v1helpers.IsOperatorConditionPresentAndEqual(cached.Conditions, c.Type, c.Status)
	})
}

// writeConditions replaces the list of conditions in the version that it has read, so that it undoes nobody's change.
func (s *Status) writeConditions(ctx context.Context, conditions map[string]operatorv1.OperatorCondition) (wrote bool, err error) {
	// Wait for the rate limit before reading, or the writes during that wait would cause a conflict.
	err = s.withinLimit(ctx, func() error {
		reading, cancel := context.WithTimeout(ctx, statusTimeout)
		defer cancel()
		spec, status, version, err := s.GetOperatorStateWithQuorum(reading)
		if err != nil {
			return fmt.Errorf("read the etcd resource: %w", err)
		}
		if !IsManaged(spec) {
			// Write only the condition which reports that "Removed" is not supported (rule R9.5).
			maps.DeleteFunc(conditions, func(name string, _ operatorv1.OperatorCondition) bool {
				return name != condition.ManagementStateDegradedConditionType
			})
		}
		if Shows(status, slices.Collect(maps.Values(conditions))) {
			return nil
		}
		all := slices.Clone(status.Conditions)
		for _, name := range slices.Sorted(maps.Keys(conditions)) {
			v1helpers.SetOperatorCondition(&all, conditions[name])
		}
		type object = map[string]any
		patch, err := json.Marshal(object{"metadata": object{"resourceVersion": version}, "status": object{"conditions": all}})
		if err != nil {
			return err
		}
		// With one timeout for both, a slow API server would never get to the end of the write.
		writing, cancel := context.WithTimeout(ctx, statusTimeout)
		defer cancel()
		wrote = true
		return s.patch(writing, patch)
	})
	return wrote, err
}
