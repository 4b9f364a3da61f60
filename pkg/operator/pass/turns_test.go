package pass_test

import (
	"context"
	"errors"
	"net/http"
	"net/http/httptest"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass/passtest"
)

type countingTransport struct{ atomic.Int32 }

func (c *countingTransport) RoundTrip(*http.Request) (*http.Response, error) {
	c.Add(1)
	return &http.Response{}, nil
}

// R9.2
func TestAllWritersOfTheStatusShareOneTurnAPass(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const resource = "/apis/operator.openshift.io/v1/etcds/cluster"
		source, sent := &passtest.Source{}, &countingTransport{}
		turns := &pass.Turns{Source: source}
		send := func(ctx context.Context, method, path string) {
			_, _ = turns.Transport(sent).RoundTrip(httptest.NewRequestWithContext(ctx, method, path, nil))
		}
		want := func(when string, requests int32) {
			t.Helper()
			if after(time.Second); sent.Load() != requests {
				t.Fatalf("%s: %d requests were sent, want %d", when, sent.Load(), requests)
			}
		}
		source.Publish(pass.Pass{})
		turn, err := turns.Take(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		go send(turn, http.MethodPatch, resource+"/status")
		go send(t.Context(), http.MethodPatch, resource+"/status")
		go send(t.Context(), http.MethodPut, resource+"/status")
		want("one of three writers has the turn", 1)
		if _, err := turns.Take(t.Context()); !errors.As(err, new(pass.Outdated)) || source.Asked() == 0 {
			t.Errorf("a second turn: %v, and %d passes were asked for", err, source.Asked())
		}
		go send(t.Context(), http.MethodGet, resource+"/status")
		go send(t.Context(), http.MethodPatch, resource)
		want("a read and a write of the spec", 3)
		for _, requests := range []int32{4, 5, 5} {
			source.Publish(pass.Pass{})
			want("after another pass", requests)
		}
	})
}
