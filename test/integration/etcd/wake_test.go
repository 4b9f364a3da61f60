//go:build integration

package etcd

import (
	"fmt"
	"net"
	"strings"
	"testing"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient/etcdclienttest"
	"github.com/openshift/cluster-etcd-operator/pkg/host/wake/waketest"
)

// R14.8: members whose certificates expired refuse each other, until one command was run on each host.
func TestMembersServeAgainAfterTheirHostsWokeUp(t *testing.T) {
	c := start(t, etcdclienttest.Options{Voters: 3})
	authority := etcdclienttest.NewAuthorityAt(t, time.Now().Add(-etcdclienttest.Validity-24*time.Hour))
	client := authority.Issue(t, "etcd-client")
	var hosts []waketest.Host
	for _, h := range c.hosts {
		member := authority.Issue(t, h.name, h.address.AsSlice(), net.IPv4(127, 0, 0, 1))
		hosts = append(hosts, waketest.NewHost(t, authority.PEM(), map[string]etcdclienttest.Pair{
			waketest.Client: client, waketest.Peer: member, waketest.Serving: member,
		}))
		h.process.Kill()
	}
	begin := func() {
		for i, h := range c.hosts {
			peer, serving := hosts[i].TLS(waketest.Peer, waketest.MemberTrusts), hosts[i].TLS(waketest.Serving, waketest.MemberTrusts)
			c.run(t, h,
				"--peer-cert-file="+peer.Certificate, "--peer-key-file="+peer.Key, "--peer-trusted-ca-file="+peer.Authorities,
				"--cert-file="+serving.Certificate, "--key-file="+serving.Key, "--trusted-ca-file="+serving.Authorities)
		}
	}
	begin()
	c.files = hosts[0].TLS(waketest.Client, waketest.ClientTrusts)
	c.eventually(t, "members refuse each other", func(*etcdclient.Client) error {
		if said := c.hosts[0].process.Tail(); !strings.Contains(said, "certificate has expired") {
			return fmt.Errorf("it said: %s", said)
		}
		return nil
	})
	var file []byte
	for i, h := range c.hosts {
		hosts[i].Wake(time.Now(), file)
		file = hosts[0].Read(waketest.ForOthers)
		h.process.Kill()
	}
	begin()
	for _, h := range c.hosts {
		c.serves(t, h)
	}
}
