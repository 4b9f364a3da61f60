package carry

import (
	"bufio"
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"strings"
	"syscall"
	"time"
)

const (
	// paddingBytes fill several jumbo frames. etcd's probing route ignores the header that holds them.
	paddingBytes = 32 << 10
	// stepTimeout bounds the set-up of a connection, and then the request.
	stepTimeout = 3 * time.Second
	// requestsPerConnection: like Raft's, a connection is kept. It is renewed, since it keeps the packet size that it began with.
	requestsPerConnection = 15
)

// connectResult says how the TCP handshake of a sample went.
type connectResult uint8

const (
	// notConnected: it failed, or the last connection was used again.
	notConnected connectResult = iota
	AtOnce
	AfterLoss
)

// Sample is one large request over a link.
type Sample struct {
	Err error
	// Refused: the peer's host answers that nothing listens.
	Refused bool
	Connect connectResult
	// Took is the time of the request alone, and Resent is what the kernel had to send again.
	Took   time.Duration
	Resent uint64
	// RoundTrip is the kernel's estimate.
	RoundTrip time.Duration
}

// tcpInfo is what the kernel knows of a connection.
type tcpInfo struct {
	resentPackets uint32
	resentBytes   uint64
	roundTrip     time.Duration
}

// OverTCP probes real peer ports. config returns a certificate that the peers accept from this host.
func OverTCP(config func() (*tls.Config, error)) NewProbe {
	return func(address string) (func(context.Context) Sample, func()) {
		p := &prober{address: address, config: config}
		return p.probe, p.close
	}
}

type prober struct {
	address string
	config  func() (*tls.Config, error)

	tcp      *net.TCPConn
	secured  *tls.Conn
	requests int
	resent   uint64
}

func (p *prober) probe(ctx context.Context) (s Sample) {
	if p.requests >= requestsPerConnection {
		p.close()
	}
	reused := p.tcp != nil
	if !reused {
		s.Connect, s.Err = p.connect(ctx)
		s.Refused = errors.Is(s.Err, syscall.ECONNREFUSED)
	}
	if began := time.Now(); s.Err == nil {
		s.Err = p.request()
		s.Took = time.Since(began)
	}
	if p.tcp != nil {
		info := readTCPInfo(p.tcp)
		s.Resent, s.RoundTrip, p.resent = info.resentBytes-min(p.resent, info.resentBytes), info.roundTrip, info.resentBytes
	}
	if s.Err != nil {
		p.close()
		if reused && !errors.Is(s.Err, os.ErrDeadlineExceeded) {
			// The peer has closed the connection, which says nothing about the link.
			return p.probe(ctx)
		}
	}
	return s
}

func (p *prober) connect(ctx context.Context) (connectResult, error) {
	config, err := p.config()
	if err != nil {
		return notConnected, err
	}
	deadline := time.Now().Add(stepTimeout)
	conn, err := (&net.Dialer{Deadline: deadline}).DialContext(ctx, "tcp", p.address)
	if err != nil {
		return notConnected, err
	}
	p.tcp = conn.(*net.TCPConn)
	result := AtOnce
	if readTCPInfo(p.tcp).resentPackets > 0 {
		result = AfterLoss
	}
	config = config.Clone()
	config.ServerName, _, _ = net.SplitHostPort(p.address)
	// Otherwise the first records, and so the first packets, are small.
	config.DynamicRecordSizingDisabled = true
	p.secured = tls.Client(conn, config)
	if err := conn.SetDeadline(deadline); err != nil {
		return result, err
	}
	return result, p.secured.HandshakeContext(ctx)
}

func (p *prober) request() error {
	p.requests++
	if err := p.tcp.SetDeadline(time.Now().Add(stepTimeout)); err != nil {
		return err
	}
	// One write, so that the records are full.
	request := "GET /raft/probing HTTP/1.1\r\nHost: " + p.address + "\r\nX-Padding: " + strings.Repeat("x", paddingBytes) + "\r\n\r\n"
	if _, err := io.WriteString(p.secured, request); err != nil {
		return err
	}
	answer, err := http.ReadResponse(bufio.NewReader(p.secured), nil)
	if err != nil {
		return err
	}
	defer answer.Body.Close()
	if answer.StatusCode != http.StatusOK {
		return fmt.Errorf("read /raft/probing: %s", answer.Status)
	}
	_, err = io.Copy(io.Discard, answer.Body)
	return err
}

func (p *prober) close() {
	if p.tcp != nil {
		// The kernel would go on retransmitting over a link that is broken.
		_ = p.tcp.SetLinger(0)
		_ = p.tcp.Close()
	}
	*p = prober{address: p.address, config: p.config}
}
