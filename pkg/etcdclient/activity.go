package etcdclient

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"regexp"
	"strconv"
)

// Activity is what a member does with its whole database, whoever has asked for it.
type Activity struct {
	// Reading: it is copied for a backup, or hashed for a comparison.
	Reading bool
	// Defragmenting: it is written anew. The member answers nothing else meanwhile.
	Defragmenting bool
}

// Activity asks whoever answers at the client URLs. It takes at most ProbeTimeout, and is the zero Activity if nobody answers.
func (c *Client) Activity(ctx context.Context, urls ...string) (activity Activity) {
	ctx, cancel := context.WithTimeout(ctx, ProbeTimeout)
	defer cancel()
	_ = c.call(ctx, urls, func(ctx context.Context, conn Conn) error {
		// Metrics take a connection of their own, so an error says nothing of this one.
		activity, _ = conn.Activity(ctx)
		return nil
	})
	return activity
}

// Activity counts, in the member's metrics, the calls that have begun and not ended. etcd reports them nowhere else.
func (c *etcdConn) Activity(ctx context.Context) (Activity, error) {
	config, err := c.credentials()
	if err != nil {
		return Activity{}, err
	}
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, c.url+"/metrics", nil)
	if err != nil {
		return Activity{}, err
	}
	transport := &http.Transport{DialContext: func(ctx context.Context, _, address string) (net.Conn, error) { return connect(ctx, address) }, TLSClientConfig: config}
	defer transport.CloseIdleConnections()
	answer, err := transport.RoundTrip(request)
	if err != nil {
		return Activity{}, err
	}
	defer answer.Body.Close()
	if answer.StatusCode != http.StatusOK {
		return Activity{}, fmt.Errorf("read metrics: %s", answer.Status)
	}
	return readActivity(answer.Body)
}

var longCalls = regexp.MustCompile(`^grpc_server_(started|handled)_total\{.*grpc_method="(Snapshot|HashKV|Defragment)".*\} (\d+)$`)

// readActivity reads metrics as Prometheus does. Each of them begins with 0 when etcd starts.
func readActivity(metrics io.Reader) (Activity, error) {
	open := map[string]int{}
	lines := bufio.NewScanner(metrics)
	for lines.Scan() {
		line := longCalls.FindStringSubmatch(lines.Text())
		if line == nil {
			continue
		}
		calls, err := strconv.Atoi(line[3])
		if err != nil {
			return Activity{}, err
		}
		if line[1] == "handled" {
			calls = -calls
		}
		open[line[2]] += calls
	}
	if err := lines.Err(); err != nil || len(open) == 0 {
		return Activity{}, errors.Join(errors.New("the metrics do not report which calls are open"), err)
	}
	return Activity{Reading: open["Snapshot"] > 0 || open["HashKV"] > 0, Defragmenting: open["Defragment"] > 0}, nil
}
