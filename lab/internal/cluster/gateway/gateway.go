package gateway

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"slices"
	"sync"
	"time"

	"github.com/openshift/cluster-etcd-operator/lab/internal/cluster/members"
)

const (
	checkInterval = time.Second
	checkTimeout  = time.Second
	dialTimeout   = time.Second
	// failuresToTakeOut keeps one slow answer from cutting every connection.
	failuresToTakeOut = 2
	// acceptInterval spreads the handshakes when an endpoint's 70 connections move to another member. A real API server
	// makes them while it starts.
	acceptInterval = 20 * time.Millisecond
	// apiCheckTimeout is longer than the 2 s that an API server's /readyz waits for etcd.
	apiCheckTimeout = 4 * time.Second
)

var errNotReady = errors.New("not ready")

// Gateway forwards connections to etcd's members, or to API servers.
type Gateway struct {
	client *http.Client
	port   string
	check  func(ctx context.Context, address string) error
	// graceful keeps the connections of a server that says it is not ready: it closes them itself.
	graceful bool

	mu       sync.Mutex
	backends map[string]*backend
	next     int
	// endpoints has the member behind each listener of ServeEndpoint.
	endpoints map[net.Listener]string
	// moved says where the host of an address has gone.
	moved map[string]string
}

type backend struct {
	address string
	// failures counts checks that failed in a row; a new backend starts as taken
	// out, until its first check.
	failures    int
	connections map[net.Conn]struct{}
	cancel      context.CancelFunc
}

func (b *backend) ready() bool { return b.failures < failuresToTakeOut }

// New returns a gateway without members. The client certificate is only used to ask
// members for /readyz.
func New(config *tls.Config) *Gateway {
	if config != nil {
		// As the API server sees it: a host that has moved has no certificate for its new address at first.
		config = config.Clone()
		config.ServerName = "127.0.0.1"
	}
	g := &Gateway{
		port:      members.ClientPort,
		endpoints: map[net.Listener]string{},
		moved:     map[string]string{},
		client:    &http.Client{Transport: &http.Transport{TLSClientConfig: config}, Timeout: checkTimeout},
		backends:  map[string]*backend{},
	}
	g.check = g.checkMember
	return g
}

// NewForAPIServers returns a load balancer for API servers that listen on a port.
func NewForAPIServers(port string, config *tls.Config) *Gateway {
	g := New(config)
	g.port, g.graceful, g.client.Timeout = port, true, apiCheckTimeout
	g.check = func(ctx context.Context, address string) error {
		return g.ask(ctx, "https://"+net.JoinHostPort(address, port)+"/readyz")
	}
	return g
}

// Set makes addresses the members to forward to. An empty list is refused: it would
// cut off the API server for good.
func (g *Gateway) Set(ctx context.Context, addresses []string) error {
	if len(addresses) == 0 {
		return errors.New("refusing an empty list of members")
	}
	g.mu.Lock()
	defer g.mu.Unlock()
	for address, b := range g.backends {
		if !slices.Contains(addresses, address) {
			b.cancel()
			b.cut()
			delete(g.backends, address)
		}
	}
	for _, address := range addresses {
		if g.backends[address] != nil {
			continue
		}
		watch, cancel := context.WithCancel(ctx)
		b := &backend{address: address, failures: failuresToTakeOut, connections: map[net.Conn]struct{}{}, cancel: cancel}
		g.backends[address] = b
		go g.watch(watch, b)
	}
	return nil
}

// Follow is Set, but keeps the members that are ready as long as none of addresses is. A real API server also reaches
// the member on its own host, which is all that it has after a restore on a host that is newer than the backup.
func (g *Gateway) Follow(ctx context.Context, addresses []string) error {
	ready := g.Ready()
	if len(addresses) > 0 && !slices.ContainsFunc(addresses, func(a string) bool { return slices.Contains(ready, a) }) {
		addresses = slices.Concat(addresses, ready)
	}
	return g.Set(ctx, addresses)
}

// Move has connections to the member at one address go to another one.
func (g *Gateway) Move(from, to string) {
	g.mu.Lock()
	defer g.mu.Unlock()
	g.moved[from] = to
}

// follow returns where the host of an address is now.
func (g *Gateway) follow(address string) string {
	g.mu.Lock()
	defer g.mu.Unlock()
	for g.moved[address] != "" {
		address = g.moved[address]
	}
	return address
}

// Ready lists the members that connections go to now.
func (g *Gateway) Ready() []string {
	g.mu.Lock()
	defer g.mu.Unlock()
	return g.ready()
}

func (g *Gateway) ready() []string {
	var ready []string
	for address, b := range g.backends {
		if b.ready() {
			ready = append(ready, address)
		}
	}
	slices.Sort(ready)
	return ready
}

func (g *Gateway) watch(ctx context.Context, b *backend) {
	ticker := time.NewTicker(checkInterval)
	defer ticker.Stop()
	for {
		err := g.check(ctx, g.follow(b.address))
		if ctx.Err() != nil {
			return
		}
		g.mu.Lock()
		if err == nil {
			b.failures = 0
		} else if b.failures++; !b.ready() && (!g.graceful || !errors.Is(err, errNotReady)) {
			b.cut()
		}
		g.mu.Unlock()
		select {
		case <-ctx.Done():
			return
		case <-ticker.C:
		}
	}
}

// formerPort is where members of the operator that OpenShift ships today serve HTTP.
const formerPort = "2381"

func (g *Gateway) checkMember(ctx context.Context, address string) error {
	const path = "/readyz?exclude=linearizable_read&exclude=non_learner"
	err := g.ask(ctx, members.ClientURL(address)+path)
	if err != nil && g.ask(ctx, "https://"+net.JoinHostPort(address, formerPort)+path) == nil {
		return nil
	}
	return err
}

func (g *Gateway) ask(ctx context.Context, url string) error {
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, url, nil)
	if err != nil {
		return err
	}
	response, err := g.client.Do(request)
	if err != nil {
		return err
	}
	defer response.Body.Close()
	if _, err := io.Copy(io.Discard, io.LimitReader(response.Body, 1<<16)); err != nil {
		return err
	}
	if response.StatusCode != http.StatusOK {
		return errNotReady
	}
	return nil
}

// cut closes all connections to the member; the caller holds the gateway's lock.
func (b *backend) cut() {
	for connection := range b.connections {
		// Reset, so that neither side waits for the other to finish.
		if tcp, ok := connection.(*net.TCPConn); ok {
			_ = tcp.SetLinger(0)
		}
		connection.Close()
	}
	clear(b.connections)
}

// Serve forwards what listener accepts until ctx ends or listener fails.
func (g *Gateway) Serve(ctx context.Context, listener net.Listener) error {
	return g.serve(ctx, listener, g.pick)
}

// ServeEndpoint is Serve for one of the API server's etcd endpoints. Each leads to a member of its own while there are
// enough, so that gRPC spreads the requests of every resource as in a real cluster.
func (g *Gateway) ServeEndpoint(ctx context.Context, listener net.Listener) error {
	return g.serve(ctx, listener, func() *backend {
		b := g.memberBehind(listener)
		if b != nil {
			time.Sleep(acceptInterval)
		}
		return b
	})
}

// memberBehind keeps an endpoint's member unless another one has fewer endpoints. While that member is down, the endpoint
// refuses connections, as in a real cluster: their handshakes would stall a member that the quorum now needs.
func (g *Gateway) memberBehind(endpoint net.Listener) *backend {
	g.mu.Lock()
	defer g.mu.Unlock()
	others := map[string]int{}
	for other, address := range g.endpoints {
		if other != endpoint {
			others[address]++
		}
	}
	ready, best := g.ready(), g.endpoints[endpoint]
	if !slices.Contains(ready, best) {
		if g.backends[best] != nil && !slices.ContainsFunc(ready, func(address string) bool { return others[address] == 0 }) {
			return nil
		}
		best = ""
	}
	for _, address := range ready {
		if best == "" || others[address] < others[best] {
			best = address
		}
	}
	g.endpoints[endpoint] = best
	return g.backends[best]
}

func (g *Gateway) serve(ctx context.Context, listener net.Listener, pick func() *backend) error {
	defer context.AfterFunc(ctx, func() { listener.Close() })()
	for {
		connection, err := listener.Accept()
		if ctx.Err() != nil {
			return nil
		}
		if err != nil {
			return fmt.Errorf("accept a connection: %w", err)
		}
		go g.forward(ctx, connection, pick())
	}
}

func (g *Gateway) forward(ctx context.Context, client net.Conn, b *backend) {
	defer client.Close()
	if b == nil {
		return
	}
	dialer := net.Dialer{Timeout: dialTimeout}
	server, err := dialer.DialContext(ctx, "tcp", net.JoinHostPort(g.follow(b.address), g.port))
	if err != nil {
		return
	}
	defer server.Close()
	if !g.register(b, client, server) {
		return
	}
	defer g.unregister(b, client, server)
	ended := make(chan struct{}, 2)
	pass := func(to, from net.Conn) {
		// Errors mean that one side went away, which ends both.
		_, _ = io.Copy(to, from)
		ended <- struct{}{}
	}
	go pass(server, client)
	go pass(client, server)
	<-ended
}

func (g *Gateway) pick() *backend {
	g.mu.Lock()
	defer g.mu.Unlock()
	ready := g.ready()
	if len(ready) == 0 {
		return nil
	}
	g.next++
	return g.backends[ready[g.next%len(ready)]]
}

func (g *Gateway) register(b *backend, connections ...net.Conn) bool {
	g.mu.Lock()
	defer g.mu.Unlock()
	// It may have been taken out while it was dialled.
	if g.backends[b.address] != b || !b.ready() {
		return false
	}
	for _, connection := range connections {
		b.connections[connection] = struct{}{}
	}
	return true
}

func (g *Gateway) unregister(b *backend, connections ...net.Conn) {
	g.mu.Lock()
	defer g.mu.Unlock()
	for _, connection := range connections {
		delete(b.connections, connection)
	}
}
