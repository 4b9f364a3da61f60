//go:build integration

package etcd

import (
	"errors"
	"fmt"
	"net"
	"net/netip"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient/etcdclienttest"
	"github.com/openshift/cluster-etcd-operator/pkg/host/files"
	memberstart "github.com/openshift/cluster-etcd-operator/pkg/host/start"
	"github.com/openshift/cluster-etcd-operator/pkg/host/wake"
	"github.com/openshift/cluster-etcd-operator/pkg/host/wake/waketest"
	"github.com/openshift/cluster-etcd-operator/test/integration/process"
)

// movingHost has the files of a real host. Its address changes, and local stands for its localhost.
type movingHost struct {
	*host
	disk  waketest.Host
	local *host
}

// certify does what the operator does once it runs.
func (h movingHost) certify(t *testing.T, authority *etcdclienttest.Authority) {
	pair := authority.Issue(t, h.name, h.address.AsSlice(), h.local.address.AsSlice(), net.IPv4(127, 0, 0, 1))
	for _, name := range []string{waketest.Peer, waketest.Serving} {
		h.disk.Write(name+".crt", pair.Certificate)
		h.disk.Write(name+".key", pair.Key)
	}
}

func (h movingHost) run(t *testing.T, program string, arguments ...string) {
	t.Helper()
	peer, serving := h.disk.TLS(waketest.Peer, waketest.MemberTrusts), h.disk.TLS(waketest.Serving, waketest.MemberTrusts)
	started, err := process.Start(h.name, filepath.Join(h.folder, "log"), program, append(arguments,
		"--listen-client-urls="+h.url(clientPort)+","+h.local.url(clientPort),
		"--listen-peer-urls="+h.url(peerPort)+","+h.local.url(peerPort),
		"--peer-cert-file="+peer.Certificate, "--peer-key-file="+peer.Key, "--peer-trusted-ca-file="+peer.Authorities,
		"--cert-file="+serving.Certificate, "--key-file="+serving.Key, "--trusted-ca-file="+serving.Authorities,
		"--client-cert-auth", "--peer-client-cert-auth", "--unsafe-no-fsync", "--enable-grpc-gateway=false", "--log-level=warn")...)
	if err != nil {
		t.Fatal(err)
	}
	h.process = &member{Process: started}
}

// boot starts the member as its pod does.
func (h movingHost) boot(t *testing.T) {
	t.Helper()
	program, err := starter()
	if err != nil {
		t.Fatal(err)
	}
	peer := h.disk.TLS(waketest.Peer, waketest.MemberTrusts)
	h.run(t, program, "start", "--name="+h.name, "--address="+h.address.String(), "--data-dir="+h.data(),
		"--host-dir="+h.disk.Path("etcd-host"), "--cert="+peer.Certificate, "--key="+peer.Key, "--cacert="+peer.Authorities,
		"--probes="+netip.AddrPortFrom(h.address, probesPort).String(), "--listen="+netip.AddrPortFrom(h.address, peerPort).String(),
		"--termination-log=", "--", etcdBinary)
}

func (h movingHost) readdress(t *testing.T, yes bool, addresses ...string) error {
	c := h.disk.Config(time.Now(), nil)
	c.Yes, c.Member = yes, netip.AddrPortFrom(h.local.address, peerPort).String()
	c.End = func() error {
		h.process.Kill()
		h.boot(t)
		return nil
	}
	return wake.Readdress(t.Context(), c, wake.Move{Addresses: addresses, DataDirectory: h.data(), Endpoint: h.local.url(clientPort)})
}

// R5.8: all hosts move twice, and the third never gets the command. The second time they take each other's addresses, and
// their WALs still have the updates of the first.
func TestMembersKeepTheirDataWhenAllHostsMove(t *testing.T) {
	network, authority := freeNetwork(t), etcdclienttest.NewAuthority(t)
	apiServer := authority.Issue(t, "etcd-client")
	c := &cluster{files: etcdclienttest.WriteFiles(t, t.TempDir(), apiServer, authority)}
	var hosts []movingHost
	var initial []string
	for i := range 3 {
		h := movingHost{
			host:  &host{name: fmt.Sprintf("master-%d", i), address: addressIn(network, 1+i), folder: t.TempDir()},
			disk:  waketest.NewHost(t, authority.PEM(), map[string]etcdclienttest.Pair{waketest.Client: apiServer}),
			local: &host{address: addressIn(network, 100+i)},
		}
		h.certify(t, authority)
		hosts, c.hosts, initial = append(hosts, h), append(c.hosts, h.host), append(initial, h.name+"="+h.url(peerPort))
	}
	t.Cleanup(func() { c.stop(t) })
	for _, h := range hosts {
		h.run(t, etcdBinary, "--name="+h.name, "--data-dir="+h.data(), "--advertise-client-urls="+h.url(clientPort),
			"--initial-advertise-peer-urls="+h.url(peerPort), "--initial-cluster="+strings.Join(initial, ","))
	}
	first := hosts[0].local.url(clientPort)
	for _, numbers := range [][]int{{11, 12, 13}, {12, 13, 11}} {
		written := fmt.Sprint(numbers)
		c.eventually(t, "a key is written", func(client *etcdclient.Client) error {
			return client.WriteKey(t.Context(), first, "before the move", written)
		})
		var arguments, want []string
		for i, h := range hosts {
			c.eventually(t, "the database lists the members", func(*etcdclient.Client) error {
				if content, err := os.ReadFile(memberstart.DatabaseIn(h.data())); !strings.Contains(string(content), written) {
					return errors.Join(errors.New("the key is not in the file"), err)
				}
				return nil
			})
			h.address = addressIn(network, numbers[i])
			arguments, want = append(arguments, h.name+"="+h.address.String()), append(want, h.url(peerPort))
		}
		for _, h := range hosts {
			h.process.Kill()
		}
		// The command reads the members from the first host's database, and from the second host's etcd.
		hosts[1].boot(t)
		hosts[2].boot(t)
		c.eventually(t, "etcd runs without quorum", func(*etcdclient.Client) error {
			config, _ := c.files.Load()
			_, err := etcdclient.Meet(t.Context(), netip.AddrPortFrom(hosts[1].local.address, peerPort).String(), config.Certificates[0])
			return err
		})
		if said, _ := os.ReadFile(filepath.Join(hosts[1].folder, "log")); !strings.Contains(string(said), "has changed to "+hosts[1].address.String()) {
			t.Errorf("the host does not say that it has moved: %.2000s", said)
		}
		if err := hosts[0].readdress(t, true, "master-0=192.0.2.1"); err == nil || !strings.Contains(err.Error(), "does not have") {
			t.Fatalf("with an address of another host: %v", err)
		}
		if err := hosts[0].readdress(t, false, arguments...); err != nil || files.Exists(hosts[0].disk.Path("etcd-host/addresses.json")) {
			t.Fatalf("without --yes: %v, or something was done", err)
		}
		for _, h := range hosts[:2] {
			c.eventually(t, "the command succeeds", func(*etcdclient.Client) error { return h.readdress(t, true, arguments...) })
		}
		for _, h := range hosts[:2] {
			c.eventually(t, "two hosts have quorum, and commit the addresses", func(client *etcdclient.Client) error {
				list, err := client.MemberList(t.Context(), []string{h.local.url(clientPort)})
				if err != nil {
					return err
				}
				return memberstart.CommitAddresses(t.Context(), client, h.local.url(clientPort), list, h.disk.Path("etcd-host"))
			})
		}
		for _, h := range hosts {
			h.certify(t, authority)
		}
		slices.Sort(want)
		for _, h := range hosts {
			c.eventually(t, h.name+" has the key and the new addresses", func(client *etcdclient.Client) error {
				list, err := client.MemberList(t.Context(), []string{h.url(clientPort)})
				if err != nil {
					return err
				}
				var got []string
				for _, m := range list.Members {
					got = append(got, m.PeerURLs...)
				}
				value, err := client.ReadKey(t.Context(), h.url(clientPort), "before the move")
				if slices.Sort(got); err != nil || value != written || !slices.Equal(got, want) {
					return errors.Join(fmt.Errorf("it has %q and %v", value, got), err)
				}
				return nil
			})
		}
		if err := hosts[0].readdress(t, true, arguments...); err != nil || files.Exists(hosts[0].disk.Path("etcd-host/addresses.json")) {
			t.Fatalf("with quorum: %v, or something was done", err)
		}
	}
}
