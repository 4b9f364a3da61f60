package operator

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"strconv"
	"sync"
	"time"

	"github.com/openshift/library-go/pkg/controller/controllercmd"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/fields"
	"k8s.io/apimachinery/pkg/util/wait"
	corev1client "k8s.io/client-go/kubernetes/typed/core/v1"
	"k8s.io/client-go/rest"
	"k8s.io/klog/v2"
)

// ErrRestored is returned by Run when etcd was restored while the operator ran. The process must exit: its caches
// describe a cluster that no longer exists.
var ErrRestored = errors.New("etcd was restored, so the operator's caches are invalid")

// restoreJump is half of what a restore adds to etcd's revision (R17.2). A busy cluster takes days to get this far
// between two writes of the operator, and the only consequence is a restart.
const restoreJump = 500_000_000

// fence stops every write of this process once the API has been restored (R17.2). Informers relist one by one after a
// restore, so for a while a controller would combine both histories. The fence sits in the HTTP transport, where it
// also covers library-go's controllers, and it needs no connection to etcd.
type fence struct {
	configMaps corev1client.ConfigMapInterface
	// stop is called when a restore is detected.
	stop context.CancelCauseFunc

	mu       sync.Mutex
	revision int64
	restored bool
}

// fenced returns a copy of cc whose clients write only while the API has the history that it has now. It retries until
// the API answers or ctx is cancelled.
func fenced(ctx context.Context, cc *controllercmd.ControllerContext, stop context.CancelCauseFunc) (
	*controllercmd.ControllerContext, error) {
	config := rest.CopyConfig(cc.ProtoKubeConfig)
	config.QPS, config.Burst = queriesPerSecond, burst
	core, err := corev1client.NewForConfig(config)
	if err != nil {
		return nil, fmt.Errorf("make clients: %w", err)
	}
	f := &fence{configMaps: core.ConfigMaps(operandNamespace), stop: stop}
	err = wait.PollUntilContextCancel(ctx, time.Second, true, func(ctx context.Context) (done bool, err error) {
		if f.revision, err = f.readRevision(ctx); err != nil {
			klog.FromContext(ctx).Error(err, "Waiting for the API server")
		}
		return err == nil, nil
	})
	wrapped := *cc
	wrapped.KubeConfig, wrapped.ProtoKubeConfig = rest.CopyConfig(cc.KubeConfig), rest.CopyConfig(cc.ProtoKubeConfig)
	for _, config := range []*rest.Config{wrapped.KubeConfig, wrapped.ProtoKubeConfig} {
		config.Wrap(func(next http.RoundTripper) http.RoundTripper { return fencedTransport{f, next} })
	}
	return &wrapped, err
}

// readRevision returns etcd's current revision, which is the resourceVersion of any consistent list.
func (f *fence) readRevision(ctx context.Context) (int64, error) {
	nothing := fields.OneTermEqualSelector(metav1.ObjectNameField, "no-such-name").String()
	list, err := f.configMaps.List(ctx, metav1.ListOptions{FieldSelector: nothing})
	if err != nil {
		return 0, fmt.Errorf("check whether etcd was restored: %w", err)
	}
	revision, err := strconv.ParseInt(list.ResourceVersion, 10, 64)
	if err != nil {
		return 0, fmt.Errorf("check whether etcd was restored: read the resourceVersion of a list: %w", err)
	}
	return revision, nil
}

// check returns ErrRestored if the revision has jumped, or has fallen, as it does after a restore without a bump.
func (f *fence) check(ctx context.Context) error {
	// Checks run concurrently, so only a revision that was known before the request is a lower bound for its answer.
	f.mu.Lock()
	before := f.revision
	f.mu.Unlock()
	now, err := f.readRevision(ctx)
	if err != nil {
		return err
	}
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.restored = f.restored || now < before || now-before >= restoreJump; f.restored {
		f.stop(ErrRestored)
		return ErrRestored
	}
	f.revision = max(f.revision, now)
	return nil
}

type fencedTransport struct {
	fence *fence
	next  http.RoundTripper
}

// RoundTrip implements http.RoundTripper.
func (t fencedTransport) RoundTrip(request *http.Request) (*http.Response, error) {
	if request.Method != http.MethodGet {
		if err := t.fence.check(request.Context()); err != nil {
			if request.Body != nil {
				_ = request.Body.Close()
			}
			return nil, err
		}
	} else if query := request.URL.Query(); query.Get("resourceVersion") == "0" && !query.Has("watch") {
		// "0" accepts an API server's watch cache, which may also be older than the restore.
		query.Del("resourceVersion")
		query.Del("resourceVersionMatch")
		request = request.Clone(request.Context())
		request.URL.RawQuery = query.Encode()
	}
	return t.next.RoundTrip(request)
}

// WrappedRoundTripper lets client-go reach the underlying transport, for example to close idle connections.
func (t fencedTransport) WrappedRoundTripper() http.RoundTripper { return t.next }
