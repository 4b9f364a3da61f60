package operator

import (
	"context"
	"testing"
	"time"

	"github.com/openshift/library-go/pkg/controller/controllercmd"
	"github.com/openshift/library-go/pkg/controller/factory"
	"github.com/openshift/library-go/pkg/operator/events"
	"github.com/openshift/library-go/pkg/operator/status"
	clocktesting "k8s.io/utils/clock/testing"
)

// R15.5: no object changes with the version, so no informer wakes the controller.
func TestANewVersionWakesTheClusterOperator(t *testing.T) {
	clock, versions, synced := clocktesting.NewFakeClock(time.Unix(1, 0)), status.NewVersionGetter(), make(chan struct{}, 10)
	cc := &controllercmd.ControllerContext{Clock: clock, EventRecorder: events.NewInMemoryRecorder("test", clock)}
	inner := factory.New().ResyncEvery(time.Minute).WithSync(func(context.Context, factory.SyncContext) error {
		synced <- struct{}{}
		return nil
	}).ToController("inner", cc.EventRecorder)
	go paced(inner, cc, func() string { return "" }, versions.VersionChangedChannel()).Run(t.Context(), 1)
	<-synced
	clock.Step(messagePace)
	versions.SetVersion("operator", "new")
	select {
	case <-synced:
	case <-time.After(30 * time.Second):
		t.Error("the version waits for the resync, which takes a minute")
	}
}
