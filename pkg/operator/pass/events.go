package pass

import (
	"context"
	"errors"
	"fmt"
	"net/http"

	"github.com/openshift/library-go/pkg/operator/events"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/client-go/kubernetes/scheme"
	corev1client "k8s.io/client-go/kubernetes/typed/core/v1"
	"k8s.io/client-go/tools/record"

	"github.com/openshift/cluster-etcd-operator/pkg/internal/names"
)

const machineNamespace = names.MachineNamespace

// NewMachineEvents returns a recorder of events on Machines. Recording an event does not wait until it is written. Events are
// written until ctx ends.
func NewMachineEvents(ctx context.Context, client corev1client.EventsGetter, component string) record.EventRecorder {
	broadcaster := record.NewBroadcaster(record.WithContext(ctx), record.WithCorrelatorOptions(events.RecommendedClusterSingletonCorrelatorOptions()))
	broadcaster.StartRecordingToSink(retryingSink{&corev1client.EventSinkImpl{Interface: client.Events(corev1.NamespaceAll)}})
	return broadcaster.NewRecorder(scheme.Scheme, corev1.EventSource{Component: component})
}

// retryingSink lets an event be tried again that the API server failed to store. client-go would drop it, and after a
// membership change that is likely: the API server's own connection to etcd may have been to the member that just went.
type retryingSink struct{ record.EventSink }

// Create implements record.EventSink.
func (s retryingSink) Create(event *corev1.Event) (*corev1.Event, error) {
	created, err := s.EventSink.Create(event)
	if status := apierrors.APIStatus(nil); errors.As(err, &status) && status.Status().Code >= http.StatusInternalServerError {
		// An error of another type is tried again.
		return created, fmt.Errorf("create event: %w", err)
	}
	return created, err
}
