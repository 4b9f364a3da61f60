package wake_test

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient/etcdclienttest"
	"github.com/openshift/cluster-etcd-operator/pkg/host/wake"
	"github.com/openshift/cluster-etcd-operator/pkg/host/wake/waketest"
)

// In memory, it costs nothing to bring a file to the disk.
func TestMain(m *testing.M) {
	if _, err := os.Stat("/dev/shm"); err == nil {
		_ = os.Setenv("TMPDIR", "/dev/shm")
	}
	os.Exit(m.Run())
}

// host is one of a cluster, and what its clock says.
type host struct {
	waketest.Host
	authority *etcdclienttest.Authority
	address   net.IP
	now       time.Time
}

// newCluster returns hosts on the day after their certificates expired.
func newCluster(t *testing.T, size int) []*host {
	authority := etcdclienttest.NewAuthority(t)
	client := authority.Issue(t, "etcd-client")
	var hosts []*host
	for i := range size {
		address := net.IPv4(192, 0, 2, byte(i+1))
		hosts = append(hosts, &host{authority: authority, address: address, now: time.Now().Add(etcdclienttest.Validity + 24*time.Hour), Host: waketest.NewHost(t, authority.PEM(), map[string]etcdclienttest.Pair{
			waketest.Client: client, waketest.Peer: authority.Issue(t, "peer", address), waketest.Serving: authority.Issue(t, "serving", address),
		})})
	}
	return hosts
}

// content returns every file of the host by its name.
func (h *host) content() map[string]string {
	h.Helper()
	content := map[string]string{}
	err := filepath.WalkDir(h.Folder, func(path string, entry fs.DirEntry, err error) error {
		if err == nil && !entry.IsDir() {
			name := strings.TrimPrefix(path, h.Folder+"/")
			content[name] = string(h.Read(name))
		}
		return err
	})
	if err != nil {
		h.Fatal(err)
	}
	return content
}

// connect reports why two sides refuse each other. Both must have a certificate, as with etcd.
func connect(from *host, certificate, trusts string, to *host, presents string) error {
	client, failed := from.TLS(certificate, trusts).Load()
	server, failedToo := to.TLS(presents, waketest.MemberTrusts).Load()
	if err := errors.Join(failed, failedToo); err != nil {
		return err
	}
	client.ServerName, client.Time = to.address.String(), func() time.Time { return from.now }
	server.ClientAuth, server.ClientCAs, server.Time = tls.RequireAndVerifyClientCert, server.RootCAs, func() time.Time { return to.now }
	listener, err := tls.Listen("tcp", "127.0.0.1:0", server)
	if err != nil {
		return err
	}
	defer listener.Close()
	answered := make(chan error, 1)
	go func() {
		accepted, err := listener.Accept()
		if err == nil {
			_, err = accepted.Write([]byte("x"))
			_ = accepted.Close()
		}
		answered <- err
	}()
	asking, err := tls.Dial("tcp", listener.Addr().String(), client)
	if err == nil {
		// With TLS 1.3, a client learns only from the first answer that it was refused.
		_, err = io.ReadFull(asking, make([]byte, 1))
		_ = asking.Close()
	}
	return errors.Join(err, <-answered)
}

// refusals say what keeps members from each other, and API servers from members.
func refusals(hosts ...*host) error {
	var all error
	for _, from := range hosts {
		for _, to := range hosts {
			for what, err := range map[string]error{
				"member":     connect(from, waketest.Peer, waketest.MemberTrusts, to, waketest.Peer),
				"API server": connect(from, waketest.Client, waketest.ClientTrusts, to, waketest.Serving),
			} {
				if err != nil {
					all = errors.Join(all, fmt.Errorf("%s of %s to %s: %w", what, from.address, to.address, err))
				}
			}
		}
	}
	return all
}

// wakeAll wakes up the first host, and the others with its file.
func wakeAll(first *host, others ...*host) {
	file := first.WakeFirst(first.now)
	for _, h := range others {
		h.Wake(h.now, file)
	}
}

// R14.8
func TestAClusterServesAfterOneCommandOnEachHost(t *testing.T) {
	hosts := newCluster(t, 3)
	if err := refusals(hosts...); err == nil || !strings.Contains(err.Error(), "expired") {
		t.Fatalf("before: %v", err)
	}
	var before []map[string]string
	for i, h := range hosts {
		h.now = h.now.Add(time.Duration(i) * 20 * time.Minute)
		before = append(before, h.content())
	}
	wakeAll(hosts[0], hosts[1:]...)
	if err := refusals(hosts...); err != nil {
		t.Error(err)
	}
	for i, h := range hosts {
		for name, content := range h.content() {
			if strings.HasSuffix(name, ".key") && content != before[i][name] {
				t.Errorf("%s is another key", name)
			}
		}
		h.now = time.Now()
	}
	if err := refusals(hosts...); err != nil {
		t.Errorf("the clocks were days ahead, and are set right: %v", err)
	}
}

func TestOnlyRootOfTheFirstHostCanReadTheFileForOthers(t *testing.T) {
	hosts := newCluster(t, 2)
	wakeAll(hosts[0], hosts[1:]...)
	info, err := os.Stat(hosts[0].Path(waketest.ForOthers))
	if err != nil || info.Mode() != 0o600 {
		t.Errorf("got %v, %v", info, err)
	}
	if _, err := os.Stat(hosts[1].Path(waketest.ForOthers)); !errors.Is(err, fs.ErrNotExist) {
		t.Errorf("the second host has one too: %v", err)
	}
}

// runEtcd answers as the member on the host, which trusts the CAs that are there now.
func (h *host) runEtcd() (address string) {
	h.Helper()
	config, err := h.TLS(waketest.Peer, waketest.MemberTrusts).Load()
	if err != nil {
		h.Fatal(err)
	}
	config.ClientAuth, config.ClientCAs, config.Time = tls.RequireAndVerifyClientCert, config.RootCAs, func() time.Time { return h.now }
	server := httptest.NewUnstartedServer(http.NotFoundHandler())
	server.TLS = config
	server.StartTLS()
	h.Cleanup(server.Close)
	return server.Listener.Addr().String()
}

func TestEtcdRestartsUnlessItTrustsTheSigner(t *testing.T) {
	h := newCluster(t, 1)[0]
	ended := 0
	c := h.Config(h.now, nil)
	c.End = func() error { ended++; return nil }
	run := func(want int) {
		t.Helper()
		if err := wake.Run(t.Context(), c); err != nil || ended != want {
			t.Errorf("%v, and etcd was ended %d times, want %d", err, ended, want)
		}
	}
	c.Member = h.runEtcd()
	run(1)
	before := h.content()
	// It was killed before it had ended etcd.
	run(2)
	c.Member = h.runEtcd()
	run(2)
	if diff := cmp.Diff(before, h.content()); diff != "" {
		t.Errorf("files changed again: %s", diff)
	}
	h.now = h.now.AddDate(2, 0, 0)
	if err := refusals(h); err == nil {
		t.Error("certificates live for two years")
	}
	c.Now = h.now
	run(3)
	if err := refusals(h); err != nil {
		t.Errorf("after another sleep: %v", err)
	}
}

// interrupted is a context that ends at the nth question whether it has ended: before a step, as a kill would.
type interrupted struct {
	context.Context
	after int
}

func (i *interrupted) Err() error {
	if i.after--; i.after < 0 {
		return context.Canceled
	}
	return nil
}

func TestItCanBeKilledAtAnyMomentAndBegunAgain(t *testing.T) {
	for killed, name := range []string{"the first host", "another host"} {
		for step := 0; ; step++ {
			hosts, file := newCluster(t, 2), []byte(nil)
			h := hosts[killed]
			if killed == 1 {
				file = hosts[0].WakeFirst(h.now)
			}
			c, ended := h.Config(h.now, file), false
			c.End = func() error { ended = true; return nil }
			err := wake.Run(&interrupted{t.Context(), step}, c)
			if !ended {
				h.Wake(h.now, file)
			}
			// Once etcd restarts, nothing is missing.
			if killed == 0 {
				hosts[1].Wake(h.now, h.Read(waketest.ForOthers))
			}
			if err := refusals(hosts...); err != nil {
				t.Errorf("%s, killed at step %d: %v", name, step, err)
			}
			if err == nil && !ended {
				t.Errorf("%s: etcd does not restart", name)
			}
			for file := range h.content() {
				if strings.Contains("/"+file, "/.") {
					t.Errorf("%s, killed at step %d: %s was left behind", name, step, file)
				}
			}
			if err == nil {
				if step < 15 {
					t.Errorf("%s: only %d steps", name, step)
				}
				break
			}
		}
	}
}

// serve answers at an address as a member would.
func (h *host) serve(presented etcdclienttest.Pair) {
	pair, err := tls.X509KeyPair(presented.Certificate, presented.Key)
	if err != nil {
		h.Fatal(err)
	}
	listener, err := tls.Listen("tcp", "127.0.0.1:0", &tls.Config{Certificates: []tls.Certificate{pair}, ClientAuth: tls.RequireAnyClientCert})
	if err != nil {
		h.Fatal(err)
	}
	h.Cleanup(func() { _ = listener.Close() })
	go func() {
		for {
			accepted, err := listener.Accept()
			if err != nil {
				return
			}
			_ = accepted.(*tls.Conn).Handshake()
			_ = accepted.Close()
		}
	}()
	h.Write(waketest.Members, fmt.Appendf(nil, `{"endpoints":["https://127.0.0.1:1","https://%s"]}`, listener.Addr()))
}

func TestWhatIsRefusedChangesNothing(t *testing.T) {
	for name, test := range map[string]struct {
		change func(*host, *wake.Config)
		want   string
	}{
		"nobody has said yes":    {func(_ *host, c *wake.Config) { c.Yes = false }, ""},
		"certificates are valid": {func(_ *host, c *wake.Config) { c.Now = time.Now() }, "nothing has expired"},
		"the battery was empty":  {func(_ *host, c *wake.Config) { c.Now = time.Unix(0, 0) }, "set the clock first"},
		"there is no etcd":       {func(h *host, _ *wake.Config) { h.Remove(waketest.EtcdManifest) }, "there is no etcd on this host"},
		"there is no API server": {func(h *host, _ *wake.Config) { h.Remove(waketest.APIServerManifest) }, "start on a host that has one"},
		"a manifest of something else": {func(h *host, _ *wake.Config) {
			h.Write(waketest.APIServerManifest, []byte("kind: Pod"))
		}, "names no directory kube-apiserver-pod-N"},
		"another member serves": {func(h *host, _ *wake.Config) {
			h.serve(etcdclienttest.NewAuthorityAt(h, h.now).Issue(h, "serving"))
		}, "the cluster is already running"},
		"the file of another cluster": {func(_ *host, c *wake.Config) {
			other := newCluster(t, 1)[0]
			c.File = other.WakeFirst(other.now)
		}, "another cluster"},
		"a certificate for a file": {func(h *host, c *wake.Config) { c.File = h.Read(waketest.Client + ".crt") }, "the first host's file"},
		"half a file":              {func(h *host, c *wake.Config) { c.File = h.Read(waketest.Client + ".key")[:100] }, "the first host's file"},
		"an empty file":            {func(_ *host, c *wake.Config) { c.File = []byte{} }, "the first host's file"},
		"no key":                   {func(h *host, _ *wake.Config) { h.Remove(waketest.Client + ".key") }, "tls.key"},
		"the key of another certificate": {func(h *host, _ *wake.Config) {
			h.Write(waketest.Client+".key", h.Read(waketest.Peer+".key"))
		}, "private key does not match"},
		"a damaged certificate": {func(h *host, _ *wake.Config) { h.Write(waketest.Peer+".crt", []byte("nonsense")) }, waketest.Peer},
		"an empty bundle":       {func(h *host, _ *wake.Config) { h.Write(waketest.MemberTrusts, nil) }, waketest.MemberTrusts},
	} {
		t.Run(name, func(t *testing.T) {
			h := newCluster(t, 1)[0]
			c := h.Config(h.now, nil)
			test.change(h, &c)
			before := h.content()
			err := wake.Run(t.Context(), c)
			if (err == nil) != (test.want == "") || err != nil && !strings.Contains(err.Error(), test.want) {
				t.Errorf("got %v, want %q", err, test.want)
			}
			if diff := cmp.Diff(before, h.content()); diff != "" {
				t.Error(diff)
			}
		})
	}
}

func TestAnotherHostNeedsNothingButTheFile(t *testing.T) {
	var first *host
	for name, change := range map[string]func(*host){
		"an arbiter has no API server":         func(h *host) { h.Remove(waketest.APIServerManifest) },
		"its certificates are not expired yet": func(h *host) { h.now = time.Now() },
		"it woke up with another key": func(h *host) {
			other := h.authority.Issue(h, "etcd-client")
			h.Write(waketest.Client+".crt", other.Certificate)
			h.Write(waketest.Client+".key", other.Key)
			h.Wake(h.now, nil)
		},
		"the first one serves": func(h *host) {
			h.serve(etcdclienttest.Pair{Certificate: first.Read(waketest.Serving + ".crt"), Key: first.Read(waketest.Serving + ".key")})
		},
	} {
		hosts := newCluster(t, 2)
		first = hosts[0]
		file := first.WakeFirst(first.now)
		change(hosts[1])
		hosts[1].Wake(hosts[1].now, file)
		hosts[0].now = hosts[1].now
		for i, from := range hosts {
			if err := connect(from, waketest.Peer, waketest.MemberTrusts, hosts[1-i], waketest.Peer); err != nil {
				t.Errorf("%s: %s is refused: %v", name, from.address, err)
			}
		}
	}
}
