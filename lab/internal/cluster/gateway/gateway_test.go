package gateway

import (
	"bufio"
	"context"
	"crypto/tls"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"github.com/openshift/cluster-etcd-operator/lab/internal/cluster/members"
)

// patience bounds waits for what other goroutines do.
const patience = 20 * time.Second

// fakeMember is an etcd that reports its own address, and has a /readyz that can be
// switched.
type fakeMember struct {
	address string
	ready   atomic.Bool
}

func newFakeMember(t *testing.T, address string) *fakeMember {
	t.Helper()
	m := &fakeMember{address: address}
	m.ready.Store(true)
	etcd := httptest.NewUnstartedServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path == "/readyz" && !m.ready.Load() {
			w.WriteHeader(http.StatusServiceUnavailable)
		}
		fmt.Fprint(w, address)
	}))
	etcd.Listener.Close()
	etcd.Listener = listen(t, net.JoinHostPort(address, members.ClientPort))
	etcd.StartTLS()
	t.Cleanup(etcd.Close)
	return m
}

func listen(t *testing.T, address string) net.Listener {
	t.Helper()
	listener, err := net.Listen("tcp", address)
	if err != nil {
		t.Fatal(err)
	}
	return listener
}

// reach returns what address the gateway connects to, and the connection.
func reach(front string) (string, net.Conn) {
	connection, err := tls.Dial("tcp", front, &tls.Config{InsecureSkipVerify: true})
	if err != nil {
		return "", nil
	}
	fmt.Fprint(connection, "GET / HTTP/1.1\r\nHost: etcd\r\n\r\n")
	response, err := http.ReadResponse(bufio.NewReader(connection), nil)
	if err != nil {
		connection.Close()
		return "", nil
	}
	defer response.Body.Close()
	said, _ := io.ReadAll(response.Body)
	return string(said), connection
}

func eventually(t *testing.T, what string, ask func() bool) {
	t.Helper()
	deadline := time.NewTimer(patience)
	defer deadline.Stop()
	ticker := time.NewTicker(20 * time.Millisecond)
	defer ticker.Stop()
	for !ask() {
		select {
		case <-deadline.C:
			t.Fatalf("not in %s: %s", patience, what)
		case <-ticker.C:
		}
	}
}

func TestGatewayFollowsMembersAndTheirReadiness(t *testing.T) {
	a, b := newFakeMember(t, "127.0.99.1"), newFakeMember(t, "127.0.99.2")
	g := New(&tls.Config{InsecureSkipVerify: true})
	front := listen(t, "127.0.99.9:0")
	go func() { _ = g.Serve(t.Context(), front) }()

	if err := g.Set(t.Context(), nil); err == nil {
		t.Error("an empty list of members was accepted")
	}
	if err := g.Set(t.Context(), []string{a.address, b.address}); err != nil {
		t.Fatal(err)
	}
	eventually(t, "both members are ready", func() bool { return len(g.Ready()) == 2 })
	seen := map[string]bool{}
	var toA net.Conn
	eventually(t, "connections go to both members", func() bool {
		address, connection := reach(front.Addr().String())
		if address == a.address && toA == nil {
			toA = connection
		}
		seen[address] = true
		return seen[a.address] && seen[b.address]
	})

	a.ready.Store(false)
	ended := make(chan error, 1)
	go func() {
		_, err := toA.Read(make([]byte, 1))
		ended <- err
	}()
	select {
	case err := <-ended:
		if err == nil {
			t.Error("the member that is not ready was heard of again")
		}
	case <-time.After(patience):
		t.Fatal("the connection to a member that is not ready was not cut")
	}
	if ready := g.Ready(); !slices.Equal(ready, []string{b.address}) {
		t.Errorf("ready members are %v", ready)
	}
	for range 5 {
		if address, _ := reach(front.Addr().String()); address != b.address {
			t.Errorf("a connection went to %q", address)
		}
	}

	a.ready.Store(true)
	eventually(t, "the member that is ready again is used", func() bool {
		address, _ := reach(front.Addr().String())
		return address == a.address
	})
	if err := g.Set(t.Context(), []string{a.address}); err != nil {
		t.Fatal(err)
	}
	if ready := g.Ready(); !slices.Equal(ready, []string{a.address}) {
		t.Errorf("ready members are %v after one was taken from the list", ready)
	}
}

func TestEachEndpointLeadsToAMemberOfItsOwn(t *testing.T) {
	a, b := newFakeMember(t, "127.0.99.3"), newFakeMember(t, "127.0.99.4")
	g := New(&tls.Config{InsecureSkipVerify: true})
	if err := g.Set(t.Context(), []string{a.address, b.address}); err != nil {
		t.Fatal(err)
	}
	first, second := listen(t, "127.0.99.9:0"), listen(t, "127.0.99.9:0")
	go func() { _ = g.ServeEndpoint(t.Context(), first) }()
	go func() { _ = g.ServeEndpoint(t.Context(), second) }()
	expect := func(ready int, want ...string) {
		t.Helper()
		eventually(t, "the members are checked", func() bool { return len(g.Ready()) == ready })
		for i, front := range []net.Listener{first, first, second, second} {
			if got, _ := reach(front.Addr().String()); got != want[i/2] {
				t.Errorf("connection %d went to %q, want %s", i, got, want[i/2])
			}
		}
	}
	expect(2, a.address, b.address)
	a.ready.Store(false)
	expect(1, "", b.address)
	a.ready.Store(true)
	expect(2, a.address, b.address)
	if err := g.Set(t.Context(), []string{b.address}); err != nil {
		t.Fatal(err)
	}
	expect(1, b.address, b.address)
}

func TestGatewayWithoutReadyMembersRefuses(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	g := New(&tls.Config{InsecureSkipVerify: true})
	front := listen(t, "127.0.99.9:0")
	go func() { _ = g.Serve(ctx, front) }()
	if address, _ := reach(front.Addr().String()); address != "" {
		t.Errorf("connected to %q although nobody is ready", address)
	}
}

func TestGatewayKeepsAMemberUntilOneThatIsNamedIsReady(t *testing.T) {
	restored, named := newFakeMember(t, "127.0.99.5"), newFakeMember(t, "127.0.99.6")
	named.ready.Store(false)
	g := New(&tls.Config{InsecureSkipVerify: true})
	follow := func(m *fakeMember) bool {
		return g.Follow(t.Context(), []string{m.address}) == nil && slices.Equal(g.Ready(), []string{m.address})
	}
	eventually(t, "the first member is ready", func() bool { return follow(restored) })
	follow(named)
	if got := g.Ready(); !slices.Equal(got, []string{restored.address}) {
		t.Fatalf("connections go to %v", got)
	}
	named.ready.Store(true)
	eventually(t, "only the named member is left", func() bool { return follow(named) })
}

func TestTheLoadBalancerLetsAServerThatIsNotReadyFinish(t *testing.T) {
	server := newFakeMember(t, "127.0.99.7")
	g := NewForAPIServers(members.ClientPort, &tls.Config{InsecureSkipVerify: true})
	front := listen(t, "127.0.99.9:0")
	go func() { _ = g.Serve(t.Context(), front) }()
	if err := g.Set(t.Context(), []string{server.address}); err != nil {
		t.Fatal(err)
	}
	var open net.Conn
	eventually(t, "a connection is made", func() bool { _, open = reach(front.Addr().String()); return open != nil })
	server.ready.Store(false)
	eventually(t, "the server is taken out", func() bool { return len(g.Ready()) == 0 })
	if address, _ := reach(front.Addr().String()); address != "" {
		t.Error("a new connection went to a server that is not ready")
	}
	fmt.Fprint(open, "GET / HTTP/1.1\r\nHost: api\r\n\r\n")
	response, err := http.ReadResponse(bufio.NewReader(open), nil)
	if err != nil {
		t.Fatalf("the open connection was cut: %v", err)
	}
	response.Body.Close()
}
