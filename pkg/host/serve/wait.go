package serve

import (
	"context"
	"net"
	"net/http"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
)

// pollInterval is between two checks of etcd for a startup probe that waits.
const pollInterval = 200 * time.Millisecond

// waitForEtcd delays a request with the parameter "wait" until etcd answers its path with success. That is the startup
// probe of a guard: the kubelet reports each probe that fails as an event, and a learner can take minutes to catch up
// (rule R12.4). Only this host's own requests are delayed.
func (c Config) waitForEtcd(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		own, _ := r.Context().Value(http.LocalAddrContextKey).(net.Addr)
		if target := c.Paths[r.URL.Path]; target != "" && r.URL.Query().Has("wait") && hostOf(r.RemoteAddr) == hostOf(own.String()) {
			for c.weakness(r) != "" || !c.succeeds(r.Context(), target) {
				select {
				case <-r.Context().Done():
					return
				case <-time.After(pollInterval):
				}
			}
			// The server's own deadline counts from the request. This fails only on a closed connection.
			_ = http.NewResponseController(w).SetWriteDeadline(time.Now().Add(2 * c.Patience))
		}
		next.ServeHTTP(w, r)
	})
}

func (c Config) succeeds(ctx context.Context, url string) bool {
	ctx, cancel := context.WithTimeout(ctx, c.Patience)
	defer cancel()
	return etcdclient.Get(ctx, url, nil, nil) == nil
}
