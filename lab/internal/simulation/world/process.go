package world

import (
	"cmp"
	"context"
	"crypto/x509"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"math/rand/v2"
	"net/http"
	"slices"
	"time"

	"github.com/openshift/cluster-etcd-operator/lab/internal/cluster/apiserver"
	"github.com/openshift/cluster-etcd-operator/lab/internal/simulation/api"
	"github.com/openshift/cluster-etcd-operator/lab/internal/verdict/history"
)

var errReset = errors.New("connection reset by peer")

// process implements etcd.Caller and api.Client. Goroutines cannot be killed or paused, so its requests fail or wait instead.
type process struct {
	*world
	host           *host
	pid            int
	ctx            context.Context
	terminate      func()
	exited, paused bool
	// pod is set for an operator, and credentials for all that run on a host.
	pod         string
	credentials func() (*x509.Certificate, *bundle)
}

func (h *host) newProcess() *process {
	h.lastPID++
	p := &process{world: h.world, host: h, pid: h.lastPID}
	p.credentials = func() (*x509.Certificate, *bundle) { return h.certificates["etcd-peer"], h.trusted[serverBundle] }
	p.ctx, p.terminate = context.WithCancel(context.Background())
	h.processes = append(h.processes, p)
	return p
}

func (p *process) kill() {
	if p != nil {
		p.exited = true
		p.terminate()
	}
}

// Reaches implements etcd.Caller.
func (p *process) Reaches(address string) (bool, error) {
	to := p.hostAt(address)
	if to == nil || !to.on || to != p.host && (to.cutOff || p.host != nil && p.host.cutOff) {
		return false, nil
	}
	if p.host == nil || to == p.host && p.pod == "" || to.pod == nil {
		return true, nil
	}
	own, trusted := p.credentials()
	return true, errors.Join(to.pod.bundles[serverBundle].verify(own), trusted.verify(to.certificates["etcd-serving"]))
}

// unlucky draws whether an operator's request meets a rare fault.
func (p *process) unlucky() bool { return p.pod != "" && p.scenario.Unreliable && rand.N(100) == 0 }

// travel is one way of a message. A paused process does not even notice that its deadline has passed.
func (p *process) travel(ctx context.Context) error {
	if p.pod != "" {
		time.Sleep(about(time.Millisecond))
	}
	if p.unlucky() {
		_ = sleep(ctx, rand.N(time.Second)) // The error is returned below.
	}
	return p.Await(context.Background(), func() (bool, error) {
		if p.exited {
			return true, errReset
		}
		return !p.paused && !p.host.paused, ctx.Err()
	})
}

// Send implements etcd.Caller.
func (p *process) Send(ctx context.Context, what string, serve func(context.Context) (any, error)) (result any, err error) {
	if p.host == nil {
		// The load's operations must take some time, or the verdict could put them in any order.
		time.Sleep(time.Microsecond)
		return serve(ctx)
	}
	if err := p.travel(ctx); err != nil {
		return nil, err
	}
	if p.pod == "" {
		return serve(ctx)
	}
	defer func(began time.Time) {
		outcome := any(err)
		if response, is := result.(*http.Response); is && err == nil {
			outcome = response.StatusCode
		}
		read(p.world, func() any {
			p.log("operator", p.pid, what, "->", outcome, "after", time.Since(began).Round(time.Millisecond))
			return nil
		})
	}(time.Now())
	if caught := p.catch(what, false); caught != nil {
		result, err = caught.serveLate(ctx, serve)
	} else {
		result, err = serve(ctx)
	}
	if lost := cmp.Or(p.catch(what, true).wait(ctx), p.travel(ctx)); lost != nil {
		return nil, lost
	}
	if p.unlucky() {
		return nil, errReset
	}
	return result, err
}

// online waits while the host is cut off.
func (p *process) online(ctx context.Context) error {
	return p.Await(ctx, func() (bool, error) { return p.host == nil || !p.host.cutOff, nil })
}

// Ask implements api.Client.
func (p *process) Ask(ctx context.Context, q *api.Request, serve func() *http.Response) (*http.Response, error) {
	if p.host == nil && q.Cached() {
		// The observer holds a mutex meanwhile, and virtual time stands still while another goroutine waits for that.
		return read(p.world, serve), nil
	}
	result, err := p.Send(ctx, q.String(), func(ctx context.Context) (any, error) {
		if err := p.online(ctx); err != nil {
			return nil, err
		}
		if q.Cached() {
			return read(p.world, serve), nil
		}
		var response *http.Response
		received, version := time.Now(), read(p.world, q.Version)
		if err := p.throughEtcd(ctx, q.Writes(), func() {
			// A real API server has etcd compare the version that it read, and tries again only while its client waits.
			// The operator has to bear the worse case, that its late write lands on a newer object.
			if p.pod == "" && q.Writes() && ctx.Err() != nil && q.Version() != version {
				return
			}
			response = serve()
			p.record(q, received, response.StatusCode)
		}); err != nil {
			return nil, err
		}
		return response, p.online(ctx)
	})
	if err != nil {
		return nil, err
	}
	return result.(*http.Response), nil
}

// Receive implements api.Client.
func (p *process) Receive(ctx context.Context, q *api.Request, collect func() bool) error {
	if !read(p.world, collect) || p.host == nil {
		return ctx.Err()
	}
	if p.unlucky() {
		time.Sleep(rand.N(5 * time.Second))
	}
	return cmp.Or(p.catch(q.String(), true).wait(ctx), p.online(ctx), p.travel(ctx))
}

// record writes the audit log, as the lab's policy has it.
func (p *process) record(q *api.Request, received time.Time, code int) {
	user := "admin"
	if p.pod != "" {
		user = apiserver.OperatorUser
	}
	if q.Writes() && p.pod != "" || q.Subresource == "eviction" {
		const line = `{"stage":"ResponseComplete","verb":%q,"user":{"username":%q,"extra":{%q:[%q]}},"objectRef":%s,` +
			`"responseStatus":{"code":%d},"requestReceivedTimestamp":%q}` + "\n"
		fmt.Fprintf(p.audit, line, q.Verb, user, history.PodNameKey, p.pod, must(json.Marshal(q)), code, received.Format(time.RFC3339Nano))
	}
}

// throughEtcd calls serve, with the lock held, when a read or a write of the API server has passed a member. Like the
// lab's gateway, it also picks a member that runs and has no quorum. A write can land after the caller has given up.
func (w *world) throughEtcd(ctx context.Context, writes bool, serve func()) error {
	ctx, cancel := context.WithTimeout(ctx, 27*time.Second)
	defer cancel()
	for !w.scenario.PrivateEtcd {
		var address string
		var connection context.Context
		if err := w.Await(ctx, func() (bool, error) {
			// Each gets the same share, as with gRPC's round robin. The order of a small map favors one entry.
			voters := slices.Collect(maps.Values(w.voterAddresses()))
			for _, i := range rand.Perm(len(voters)) {
				address = voters[i]
				if h := w.hostAt(address); h != nil && h.gateway != nil && w.At(address) != nil {
					connection = h.gateway.ctx
					return true, nil
				}
			}
			return false, nil
		}); err != nil {
			return err
		}
		attempt, abort := context.WithCancel(ctx)
		defer context.AfterFunc(connection, abort)()
		if conn := w.Connect(w.outside, address); writes {
			if err := conn.Commit(attempt, serve); err != nil {
				return cmp.Or(ctx.Err(), errors.New("the API server failed: "+err.Error()))
			}
			return nil
		} else if conn.Await(attempt) == nil {
			break
		}
	}
	return w.Await(ctx, func() (bool, error) { serve(); return true, nil })
}
