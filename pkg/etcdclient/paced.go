package etcdclient

import (
	"bufio"
	"context"
	"net"
	"time"
)

const (
	// Waking up for each change costs more than recording it. So a read of less than fewBytes is followed by a pause.
	fewBytes, readPause = 32 << 10, 50 * time.Millisecond
	// watchWindow is how much a member may send ahead. It never waits for a pause below 80 MiB/s.
	watchWindow = 4 << 20
)

// paced is a connection that is read in batches.
type paced struct {
	net.Conn
	in   *bufio.Reader
	next time.Time
}

func connectPaced(ctx context.Context, address string) (net.Conn, error) {
	conn, err := connect(ctx, address)
	if err != nil {
		return nil, err
	}
	return &paced{Conn: conn, in: bufio.NewReaderSize(conn, 8*fewBytes)}, nil
}

func (p *paced) Read(to []byte) (int, error) {
	if p.in.Buffered() == 0 {
		time.Sleep(time.Until(p.next))
		if _, err := p.in.Peek(1); err != nil {
			return 0, err
		}
		if p.in.Buffered() < fewBytes {
			p.next = time.Now().Add(readPause)
		}
	}
	return p.in.Read(to)
}
