package serve

import (
	"crypto/tls"
	"net"
	"net/http"
	"slices"
	"sync"
)

const (
	// maxConnections bounds the server's memory: a connection takes about 50 kB.
	maxConnections = 256
	// fairShare is more connections than the kubelet, the operator or another host has at a time.
	fairShare = 16
)

// connectionLimit keeps at most maxConnections open (rule R12.8). It always accepts a new connection, and closes an old
// one instead. If it stopped accepting, anybody could make every guard unready by holding connections open.
type connectionLimit struct {
	mu sync.Mutex
	// open are the connections, oldest first, and bySource is their number for each client address.
	open     []connection
	bySource map[string]int
}

type connection struct {
	net.Conn
	source string
	local  bool
}

// track is the ConnState hook of an http.Server.
func (l *connectionLimit) track(conn net.Conn, state http.ConnState) {
	if secured, is := conn.(*tls.Conn); is {
		// Closing a TLS connection writes to the client, which can block.
		conn = secured.NetConn()
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	switch state {
	case http.StateNew:
		if len(l.open) >= maxConnections {
			_ = l.remove(l.victim()).Close()
		}
		source := hostOf(conn.RemoteAddr().String())
		l.open = append(l.open, connection{conn, source, source == hostOf(conn.LocalAddr().String())})
		l.bySource[source]++
	case http.StateClosed, http.StateHijacked:
		if i := slices.IndexFunc(l.open, func(c connection) bool { return c.Conn == conn }); i >= 0 {
			l.remove(i)
		}
	}
}

// victim returns the oldest connection of a client that has more than its share, so that a client which reconnects at once
// displaces only itself. If many clients fill the server together, it spares this host's kubelet.
func (l *connectionLimit) victim() int {
	if i := slices.IndexFunc(l.open, func(c connection) bool { return l.bySource[c.source] > fairShare }); i >= 0 {
		return i
	}
	return max(slices.IndexFunc(l.open, func(c connection) bool { return !c.local }), 0)
}

func (l *connectionLimit) remove(i int) connection {
	c := l.open[i]
	l.open = slices.Delete(l.open, i, i+1)
	if l.bySource[c.source]--; l.bySource[c.source] == 0 {
		delete(l.bySource, c.source)
	}
	return c
}

func hostOf(address string) string {
	host, _, _ := net.SplitHostPort(address)
	return host
}
