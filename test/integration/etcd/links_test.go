//go:build integration

package etcd

import (
	"fmt"
	"net/http"
	"net/netip"
	"path/filepath"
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
