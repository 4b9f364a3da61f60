//go:build integration

package etcd

import (
	"crypto/tls"
	"fmt"
	"io"
	"log"
	"net/http"
	"net/http/httputil"
	"net/netip"
	"net/url"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient/etcdclienttest"
	"github.com/openshift/cluster-etcd-operator/pkg/host/serve"
)

// R21.2: only the host that is cut off tries its links. The other two are as the stock operator runs them, so a release
// of etcd that renames the metric or the route would block every rollout.
func TestLinksAreKnownFromHostsAndFromEtcd(t *testing.T) {
	t.Parallel()
	c := start(t, etcdclienttest.Options{Voters: 3})
	client := etcdclient.New(etcdclient.Config{TLS: c.TLS()})
	defer client.Close()
	list, err := client.MemberList(t.Context(), c.Endpoints())
	if err != nil {
		t.Fatal(err)
	}
	cut := list.Members[0].ID
	h := c.host(t, cut)
	files := etcdclient.TLSFiles{
		Certificate: filepath.Join(h.folder, "tls.crt"), Key: filepath.Join(h.folder, "tls.key"), Authorities: filepath.Join(h.folder, "ca-bundle.crt"),
	}
	go func() {
		_ = serve.Run(t.Context(), serve.Config{
			Address: netip.AddrPortFrom(h.address, 9980).String(), TLS: files, Patience: 4 * time.Second,
			Handlers: map[string]http.Handler{serve.LinksPath: serve.Links{TLS: files}},
		})
	}()
	const fromEtcd = "the peer is inactive; etcd's container log has the cause"
	expect := func(what string, broken bool) {
		c.eventually(t, what, func(*etcdclient.Client) error {
			links := serve.AskLinks(t.Context(), list.Members, c.TLS(), nil)
			for _, l := range links {
				works := !broken || l.From != cut && l.To != cut
				if len(links) != 6 || l.Reaches != facts.Known(works) || (l.Error == "") != works || (l.Error == fromEtcd) != (!works && l.To == cut) {
					return fmt.Errorf("%+v of %d links", l, len(links))
				}
			}
			return nil
		})
	}
	expect("all links work", false)
	c.CutOff(t, cut)
	expect("the links of one member are broken", true)
	c.Reconnect(t, cut)
	expect("they work again", false)

	dead := list.Members[1].ID
	c.Kill(t, dead)
	for _, l := range serve.AskLinks(t.Context(), list.Members, c.TLS(), nil) {
		if l.From == dead && l.Reaches != facts.Unknown {
			t.Errorf("nobody answers for %+v", l)
		}
	}
}

// holdMessages takes the place of a host's gate. It passes Raft's streams and probes on, and holds each message that comes
// outside of a stream. Sending to fail refuses one of those.
func (c *cluster) holdMessages(t *testing.T, h *host) (gate *http.Server, fail chan<- struct{}) {
	t.Helper()
	config, err := c.restoreOn(t, h, "").TLS.Load()
	must(t, err)
	must(t, c.gates.listeners[slices.Index(c.hosts, h)].Close())
	listener, err := tls.Listen("tcp", netip.AddrPortFrom(h.address, peerPort).String(), config)
	must(t, err)
	behind, err := url.Parse(h.url(behindPort))
	must(t, err)
	quiet, failures := log.New(io.Discard, "", 0), make(chan struct{})
	proxy := httputil.NewSingleHostReverseProxy(behind)
	proxy.Transport, proxy.FlushInterval, proxy.ErrorLog = &http.Transport{TLSClientConfig: config}, -1, quiet
	gate = &http.Server{ErrorLog: quiet, Handler: http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path != "/raft" {
			proxy.ServeHTTP(w, r)
			return
		}
		select {
		case <-failures:
		case <-t.Context().Done():
		}
		w.WriteHeader(http.StatusBadRequest)
	})}
	go func() { _ = gate.Serve(listener) }()
	t.Cleanup(func() { _ = gate.Close() })
	return gate, failures
}

// R21.2: a request from the time when the peer was away fails after the streams to it are open again.
func TestAPeerThatEtcdListsAsInactiveForGoodIsLinkedWhileItsProbeSucceeds(t *testing.T) {
	t.Parallel()
	c := start(t, etcdclienttest.Options{Voters: 3})
	client := etcdclient.New(etcdclient.Config{TLS: c.TLS()})
	defer client.Close()
	list, err := client.MemberList(t.Context(), c.Endpoints())
	must(t, err)
	h := c.follower(t)
	h.process.Kill()
	gate, fail := c.holdMessages(t, h)
	c.put(t, c.hosts[(slices.Index(c.hosts, h)+1)%3], 0, 10)
	c.run(t, h)
	c.serves(t, h)

	history := new(serve.ProberHistory)
	var stuck facts.Link
	judged := func() facts.Fact {
		return facts.First(serve.AskLinks(t.Context(), list.Members, c.TLS(), history), func(l facts.Link) bool {
			return l.From == stuck.From && l.To == stuck.To
		}).Reaches
	}
	c.poll(t, time.Second, 3*patience, "the probe of an inactive peer is believed", func(*etcdclient.Client) error {
		stuck = facts.First(serve.AskLinks(t.Context(), list.Members, c.TLS(), nil), func(l facts.Link) bool {
			return l.To == idOf(list, h) && l.Reaches.Fails()
		})
		if stuck.From == 0 {
			select {
			case fail <- struct{}{}:
			default:
			}
		}
		if !judged().Holds() {
			return fmt.Errorf("etcd's list has %+v", stuck)
		}
		return nil
	})
	c.put(t, h, 10, 20)

	must(t, gate.Close())
	c.poll(t, time.Second, patience, "a real break shows", func(*etcdclient.Client) error {
		if got := judged(); !got.Fails() {
			return fmt.Errorf("linked is %v", got)
		}
		return nil
	})
}
