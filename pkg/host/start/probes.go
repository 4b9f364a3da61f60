package start

import (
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
}

// answerProbes listens until close. If it cannot listen, the member starts all the same; but the probes fail meanwhile, and
// in the end the kubelet restarts the container.
func answerProbes(address string) *probes {
	p := &probes{}
	p.say("starting")
	p.report(facts.NewHostStatus(facts.HostStarting, "starting"))
	mux := http.NewServeMux()
	mux.HandleFunc("/livez", func(http.ResponseWriter, *http.Request) {})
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

func (p *probes) close() { _ = p.server.Close() }
