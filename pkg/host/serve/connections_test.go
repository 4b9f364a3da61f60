package serve

import (
	"bufio"
	"crypto/tls"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient/etcdclienttest"
)

// healthServer serves /readyz from a handler in etcd's place, and returns its address.
func healthServer(t *testing.T, patience time.Duration, etcd http.HandlerFunc) string {
	local, authority := httptest.NewServer(etcd), etcdclienttest.NewAuthority(t)
	t.Cleanup(local.Close)
	return strings.TrimPrefix(serveOn(t, Config{
		TLS:      etcdclienttest.WriteFiles(t, t.TempDir(), authority.Issue(t, "a", loopback), authority),
		Patience: patience, Paths: map[string]string{"/readyz": local.URL},
	}), "https://")
}

func alwaysReady(http.ResponseWriter, *http.Request) {}

// dialFrom connects from 127.0.0.source. Source 1 is the server's own host.
func dialFrom(t *testing.T, source int, address string) net.Conn {
	t.Helper()
	dialer := net.Dialer{LocalAddr: &net.TCPAddr{IP: net.IPv4(127, 0, 0, byte(source))}}
	conn, err := dialer.DialContext(t.Context(), "tcp", address)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = conn.Close() })
	// Only a test that fails waits for this.
	_ = conn.SetDeadline(time.Now().Add(30 * time.Second))
	return conn
}

// secure verifies nothing, like the kubelet.
func secure(conn net.Conn) net.Conn { return tls.Client(conn, &tls.Config{InsecureSkipVerify: true}) }

func wantStatus(t *testing.T, conn net.Conn, path string, want int) {
	t.Helper()
	fmt.Fprintf(conn, "GET %s HTTP/1.1\r\nHost: a\r\n\r\n", path)
	if answer, err := http.ReadResponse(bufio.NewReader(conn), nil); err != nil || answer.StatusCode != want {
		t.Fatalf("%s: got %+v, %v, want status %d", path, answer, err, want)
	}
}

func wantClosed(t *testing.T, conn net.Conn) {
	t.Helper()
	if _, err := io.Copy(io.Discard, conn); errors.Is(err, os.ErrDeadlineExceeded) {
		t.Fatal("the connection stays open")
	}
}

func TestIdleAndSlowConnectionsAreClosed(t *testing.T) {
	t.Parallel()
	address := healthServer(t, time.Second, alwaysReady)
	conns := map[string]net.Conn{"no handshake": dialFrom(t, 2, address)}
	for name, sent := range map[string]string{
		"idle after a request": "GET /readyz HTTP/1.1\r\nHost: a\r\n\r\n",
		"half a header":        "GET /readyz HTTP/1.1\r\n",
		"half a body":          "POST /none HTTP/1.1\r\nHost: a\r\nContent-Length: 9\r\n\r\nhalf",
	} {
		conns[name] = secure(dialFrom(t, 2, address))
		if _, err := io.WriteString(conns[name], sent); err != nil {
			t.Fatal(err)
		}
	}
	for name, conn := range conns {
		t.Run(name, func(t *testing.T) { wantClosed(t, conn) })
	}
}

func TestHeldConnectionsLockNobodyOut(t *testing.T) {
	for name, test := range map[string]struct {
		// holder is the source of the i-th held connection, and survivors are sources that connected before all of them.
		holder    func(i int) int
		survivors []int
	}{
		"one client":               {func(int) int { return 3 }, []int{1, 2}},
		"a client on this host":    {func(int) int { return 1 }, []int{2}},
		"many clients, a few each": {func(i int) int { return 3 + i%200 }, []int{1}},
	} {
		t.Run(name, func(t *testing.T) {
			address := healthServer(t, time.Hour, alwaysReady)
			var earlier, held []net.Conn
			for _, source := range test.survivors {
				earlier = append(earlier, dialFrom(t, source, address))
			}
			const excess = 20
			for i := range maxConnections + excess {
				held = append(held, dialFrom(t, test.holder(i), address))
			}
			// The kubelet and the operator. Connections are accepted in order, so all others have been by then.
			for _, conn := range append([]net.Conn{dialFrom(t, 1, address), dialFrom(t, 2, address)}, earlier...) {
				wantStatus(t, secure(conn), "/readyz", http.StatusOK)
			}
			for _, conn := range held[:excess] {
				wantClosed(t, conn)
			}
			wantStatus(t, secure(held[len(held)-1]), "/readyz", http.StatusOK)
		})
	}
}

func TestAStartupProbeWaitsUntilEtcdIsReady(t *testing.T) {
	t.Parallel()
	// etcd is asked for longer than the server may otherwise take to answer.
	const patience, notReady = 500 * time.Millisecond, 10
	var asked atomic.Int32
	address := healthServer(t, patience, func(w http.ResponseWriter, _ *http.Request) {
		if asked.Add(1) <= notReady {
			w.WriteHeader(http.StatusServiceUnavailable)
		}
	})
	wantStatus(t, secure(dialFrom(t, 1, address)), "/readyz", http.StatusServiceUnavailable)
	wantStatus(t, secure(dialFrom(t, 2, address)), "/readyz?wait=true", http.StatusServiceUnavailable)
	wantStatus(t, secure(dialFrom(t, 1, address)), "/readyz?wait=true", http.StatusOK)
}
