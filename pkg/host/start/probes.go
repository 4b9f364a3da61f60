package start

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"sync/atomic"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/host/serve"
)

// probes answers for etcd until etcd runs: the container is alive, and not ready for a reason. Container etcd-readyz
// fetches the status from here, which works on a full disk and cannot go stale.
type probes struct {
	server *http.Server
	reason atomic.Pointer[string]
	status atomic.Pointer[facts.HostStatus]
	// release answers the startup probe.
	release context.CancelFunc
}

// answerTimeout is how long the start of etcd waits for answers to probes that are under way.
const answerTimeout = 100 * time.Millisecond

// answerProbes listens until close. If it cannot listen, the member starts all the same; but the probes fail meanwhile, and
// in the end the kubelet restarts the container.
func answerProbes(address string) *probes {
	released, release := context.WithCancel(context.Background())
	p := &probes{release: release}
	p.say("starting")
	p.report(facts.NewHostStatus(facts.HostStarting, "starting"))
	mux := http.NewServeMux()
	mux.HandleFunc("/livez", func(_ http.ResponseWriter, r *http.Request) {
		// The startup probe gets its answer when etcd starts. Until then the kubelet runs no other probe and keeps the container
		// unready, without an event for each failure: a host can wait here for days (rule R12.4).
		if r.URL.Query().Has("wait") {
			select {
			case <-released.Done():
			case <-r.Context().Done():
			}
		}
	})
	mux.HandleFunc("/readyz", func(w http.ResponseWriter, _ *http.Request) {
		w.WriteHeader(http.StatusServiceUnavailable)
		fmt.Fprintln(w, *p.reason.Load())
	})
	mux.HandleFunc(serve.StatusPath, func(w http.ResponseWriter, _ *http.Request) { _ = json.NewEncoder(w).Encode(p.status.Load()) })
	p.server = &http.Server{Addr: address, Handler: mux, ReadHeaderTimeout: time.Second}
	go func() { _ = p.server.ListenAndServe() }()
	return p
}

func (p *probes) say(reason string) { p.reason.Store(&reason) }

func (p *probes) report(status facts.HostStatus) { p.status.Store(&status) }

func (p *probes) close() {
	p.release()
	ctx, cancel := context.WithTimeout(context.Background(), answerTimeout)
	defer cancel()
	// A probe that misses its answer is repeated.
	_ = p.server.Shutdown(ctx)
	_ = p.server.Close()
}
