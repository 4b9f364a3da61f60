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
	coordinationv1 "k8s.io/client-go/kubernetes/typed/coordination/v1"
	"k8s.io/client-go/rest"
	"k8s.io/klog/v2"
	"k8s.io/utils/ptr"

	"github.com/openshift/cluster-etcd-operator/pkg/operator/lease"
)

// ErrRestored is returned by Run when etcd was restored while the operator ran. The process must exit: its caches
// describe a cluster that no longer exists.
var ErrRestored = errors.New("etcd was restored, so the operator's caches are invalid")

// restoreJump is half of what a restore adds to etcd's revision (R17.2). A busy cluster takes days to get this far
// between two writes of the operator, and the only consequence is a restart.
const restoreJump = 500_000_000

// fence stops every write of this process once it has lost the lease (R10.8), or the API has been restored (R17.2).
// Informers relist one by one after a restore, so for a while a controller would combine both histories. The fence sits
// in the HTTP transport, where it also covers library-go's controllers, and it needs no connection to etcd.
type fence struct {
	lease lease.Reader
	// stop is called when either is detected.
	stop context.CancelCauseFunc

	mu       sync.Mutex
	revision int64
	restored bool
}

// fenced returns a copy of cc whose clients write only while this process holds the lease, and the API has the history
// that it has now. It retries until the API answers or ctx is cancelled.
func fenced(ctx context.Context, cc *controllercmd.ControllerContext, settings Settings, stop context.CancelCauseFunc) (
	*controllercmd.ControllerContext, error) {
	config := rest.CopyConfig(cc.ProtoKubeConfig)
	config.QPS, config.Burst = queriesPerSecond, burst
	leases, err := coordinationv1.NewForConfig(config)
	if err != nil {
		return nil, fmt.Errorf("make clients: %w", err)
	}
	f := &fence{lease: leaseReader(cc, leases, settings), stop: stop}
	err = wait.PollUntilContextCancel(ctx, time.Second, true, func(ctx context.Context) (done bool, err error) {
		if f.revision, _, err = f.read(ctx); err != nil {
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

// read returns etcd's current revision, which is the resourceVersion of any consistent list, and whether the Lease
// names this process.
func (f *fence) read(ctx context.Context) (revision int64, held bool, err error) {
	named := fields.OneTermEqualSelector(metav1.ObjectNameField, f.lease.Name).String()
	list, err := f.lease.Client.List(ctx, metav1.ListOptions{FieldSelector: named})
	if err == nil {
		revision, err = strconv.ParseInt(list.ResourceVersion, 10, 64)
	}
	if err != nil {
		return 0, false, fmt.Errorf("check the leader lease, and whether etcd was restored: %w", err)
	}
	return revision, len(list.Items) == 1 && ptr.Deref(list.Items[0].Spec.HolderIdentity, "") == f.lease.Identity, nil
}

// check returns ErrRestored if the revision has jumped, or has fallen, as it does after a restore without a bump.
// Otherwise it returns lease.ErrDeposed if that is so.
func (f *fence) check(ctx context.Context) error {
	// Checks run concurrently, so only a revision that was known before the request is a lower bound for its answer.
	f.mu.Lock()
	before := f.revision
	f.mu.Unlock()
	now, held, err := f.read(ctx)
	if err != nil {
		return err
	}
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.restored = f.restored || now < before || now-before >= restoreJump; f.restored {
		f.stop(ErrRestored)
		return ErrRestored
	}
	if !held {
		f.stop(lease.ErrDeposed)
		return lease.ErrDeposed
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
