package pass

import (
	"context"
	"net/http"
	"strings"
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/util/wait"
)

// turnInterval is how often a write that waits looks for a new pass.
const turnInterval = 50 * time.Millisecond

// Turns lets the status of the etcd resource be written at most once a pass, by all writers together.
//
// Deprecated: the operator uses the rate limit of Status.
type Turns struct {
	// Source must be set before the first write.
	Source Source

	mu   sync.Mutex
	used uint64
}

type hasTurn struct{}

// Take returns the context for the one write of the latest pass. If another writer has taken that, it asks for the next
// pass and returns Outdated. A nil Turns limits nothing.
func (t *Turns) Take(ctx context.Context) (context.Context, error) {
	if t == nil {
		return ctx, nil
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	p := t.Source.Latest()
	if p == nil || p.Number == t.used {
		t.Source.AskForPass()
		return ctx, Outdated("the status of the etcd resource was already written in this pass")
	}
	t.used = p.Number
	return context.WithValue(ctx, hasTurn{}, true), nil
}

// Transport makes a write of the status wait for a turn, unless it has taken one. That covers library-go's controllers,
// which know nothing of passes. A write that rests on a decision must not wait, and calls Take.
func (t *Turns) Transport(next http.RoundTripper) http.RoundTripper { return turnTransport{t, next} }

type turnTransport struct {
	turns *Turns
	next  http.RoundTripper
}

// RoundTrip implements http.RoundTripper.
func (t turnTransport) RoundTrip(request *http.Request) (*http.Response, error) {
	ctx := request.Context()
	if request.Method != http.MethodGet && strings.HasSuffix(request.URL.Path, "/etcds/cluster/status") && ctx.Value(hasTurn{}) == nil {
		err := wait.PollUntilContextCancel(ctx, turnInterval, true, func(ctx context.Context) (bool, error) {
			_, err := t.turns.Take(ctx)
			return err == nil, nil
		})
		if err != nil {
			if request.Body != nil {
				_ = request.Body.Close()
			}
			return nil, err
		}
	}
	return t.next.RoundTrip(request)
}

// WrappedRoundTripper lets client-go reach the underlying transport.
func (t turnTransport) WrappedRoundTripper() http.RoundTripper { return t.next }
