package operator

import (
	"context"
	"encoding/json"
	"io"
	"net/http"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	"github.com/openshift/library-go/pkg/controller/controllercmd"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/rest"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
)

const (
	// hedgeInterval is how long a request may go unanswered before it is sent once more, up to maxAttempts times.
	hedgeInterval = 400 * time.Millisecond
	maxAttempts   = 8
	// maxRepeats bounds the repeated requests in flight, so that an API server which is only slow is not swamped.
	maxRepeats = 16
	// usedAfterRemoval is how long API servers may go on using a removed member: until each has restarted without it.
	usedAfterRemoval = 30 * time.Minute
)

// lateReads are the weaknesses of a member that passes the operator's probe, but takes seconds for a read.
var lateReads = []facts.Weakness{facts.WeakSilent, facts.WeakUnsteady, facts.WeakSlowDisk, facts.WeakHungDisk}

// hedge repeats requests to the API server while a voter runs and cannot serve in time (rule R10.7). API servers go on
// sending it a share of their requests, which hang there. That is just when the budget must close.
type hedge struct {
	// on is what the last member list calls for. Until the first pass, starting stands for it: a voter may hang already.
	on, starting atomic.Bool
	repeats      atomic.Int32
	// hanging are the voters that hung in the last member list, and removedAt is when one of them was first missing.
	hanging   []facts.MemberID
	removedAt time.Time
}

// see switches the hedge on or off by the members of a pass. It is for one caller at a time.
func (h *hedge) see(s *facts.Snapshot) {
	defer h.starting.Store(false)
	if s.MemberList.Holds() {
		// A member with a version has answered with its status.
		hangs := func(m facts.Member) bool { return !m.Learner && m.Health == facts.Unhealthy && m.Version != "" }
		isLate := func(m facts.Member) bool {
			return !m.Learner && m.Version != "" && slices.Contains(lateReads, m.Weakness)
		}
		// If all voters are late, a repeat only adds load.
		isPrompt := func(m facts.Member) bool { return !m.Learner && m.IsHealthy() && !isLate(m) }
		for _, id := range h.hanging {
			if !slices.ContainsFunc(s.Members, func(m facts.Member) bool { return m.ID == id }) {
				h.removedAt = s.ObservedAt
			}
		}
		h.hanging = nil
		for _, m := range s.Members {
			if hangs(m) {
				h.hanging = append(h.hanging, m.ID)
			}
		}
		stillUsed := !h.removedAt.IsZero() && s.ObservedAt.Sub(h.removedAt) < usedAfterRemoval
		h.on.Store(len(h.hanging) > 0 || (stillUsed || slices.ContainsFunc(s.Members, isLate)) && slices.ContainsFunc(s.Members, isPrompt))
	}
}

func (h *hedge) isOn() bool { return h.on.Load() || h.starting.Load() }

// wrap returns a copy of cc whose clients use the hedge.
func (h *hedge) wrap(cc *controllercmd.ControllerContext) *controllercmd.ControllerContext {
	wrapped := *cc
	wrapped.KubeConfig, wrapped.ProtoKubeConfig = rest.CopyConfig(cc.KubeConfig), rest.CopyConfig(cc.ProtoKubeConfig)
	for _, config := range []*rest.Config{wrapped.KubeConfig, wrapped.ProtoKubeConfig} {
		config.Wrap(func(next http.RoundTripper) http.RoundTripper { return hedgedTransport{h, next} })
	}
	return &wrapped
}

type hedgedTransport struct {
	hedge *hedge
	next  http.RoundTripper
}

// mayBeRepeated is true for small reads, for server-side apply, and for writes that land at most once: updates and the merge
// patch of the conditions have a resourceVersion, and the patch that adds a hook tests the generation.
func mayBeRepeated(r *http.Request) bool {
	if r.Method == http.MethodGet {
		return !r.URL.Query().Has("watch") && !r.URL.Query().Has("limit")
	}
	applies := r.Method == http.MethodPatch && strings.HasPrefix(r.Header.Get("Content-Type"), "application/apply-patch")
	conditions := strings.HasSuffix(r.URL.Path, "/etcds/cluster/status") && r.Header.Get("Content-Type") == string(types.MergePatchType)
	return r.GetBody != nil && (applies || conditions || r.Method == http.MethodPut || testsGeneration(r))
}

func testsGeneration(r *http.Request) bool {
	if r.Header.Get("Content-Type") != string(types.JSONPatchType) {
		return false
	}
	body, err := r.GetBody()
	if err != nil {
		return false
	}
	defer body.Close()
	type step struct{ Op, Path string }
	var steps []step
	return json.NewDecoder(body).Decode(&steps) == nil && slices.Contains(steps, step{"test", "/metadata/generation"})
}

// RoundTrip returns the first answer. It gives up no attempt before that, since the API server may only be slow.
// Requests hang before a pass finds the cause, so those that were sent while the hedge was off are repeated too.
func (t hedgedTransport) RoundTrip(request *http.Request) (*http.Response, error) {
	if !mayBeRepeated(request) {
		return t.next.RoundTrip(request)
	}
	if request.Body != nil {
		defer request.Body.Close()
	}
	type answer struct {
		response *http.Response
		err      error
	}
	first := make(chan answer)
	answered, end := context.WithCancel(context.Background())
	defer end()
	repeats, on := int32(0), t.hedge.isOn()
	defer func() { t.hedge.repeats.Add(-repeats) }()
	for {
		ctx, cancel := context.WithCancel(request.Context())
		attempt := request.Clone(ctx)
		stop := context.AfterFunc(answered, cancel)
		go func() {
			var a answer
			if request.GetBody != nil {
				attempt.Body, a.err = request.GetBody()
			}
			if a.err == nil {
				a.response, a.err = t.next.RoundTrip(attempt)
			}
			// The winner's context must last until its body has been read.
			stop()
			if a.err != nil {
				cancel()
			} else {
				a.response.Body = cancelling{a.response.Body, cancel}
			}
			select {
			case first <- a:
			case <-answered.Done():
				if a.err == nil {
					_ = a.response.Body.Close()
				}
			}
		}()
		for repeat := false; !repeat; {
			select {
			case a := <-first:
				return a.response, a.err
			case <-time.After(hedgeInterval):
				on = on || t.hedge.isOn()
				repeat = on && repeats+1 < maxAttempts && t.hedge.repeats.Load() < maxRepeats
			}
		}
		repeats++
		t.hedge.repeats.Add(1)
	}
}

// WrappedRoundTripper lets client-go reach the underlying transport.
func (t hedgedTransport) WrappedRoundTripper() http.RoundTripper { return t.next }

// cancelling is a body that ends its request's context when it is closed.
type cancelling struct {
	io.ReadCloser
	cancel context.CancelFunc
}

func (c cancelling) Close() error {
	defer c.cancel()
	return c.ReadCloser.Close()
}
