package serve

import (
	"context"
	"crypto/tls"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"

	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
)

// port is where a host reports on its member, also while etcd does not run.
const port = "9980"

// maxAnswerBytes is far more than any route returns.
const maxAnswerBytes = 16 << 20

// ErrNotFound means that the host does not have the route, or the file behind it.
var ErrNotFound = errors.New("404 Not Found")

// Ask reads one of the Files or Handlers of another host. config must have a client certificate (rule R12.8).
func Ask(ctx context.Context, address, path string, config *tls.Config, into any) error {
	ctx, cancel := context.WithTimeout(ctx, etcdclient.ProbeTimeout)
	defer cancel()
	return get(ctx, "https://"+net.JoinHostPort(address, port)+path, config, into)
}

func get(ctx context.Context, url string, config *tls.Config, into any) error {
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, url, nil)
	if err != nil {
		return fmt.Errorf("ask for %s: %w", url, err)
	}
	asking := &http.Transport{TLSClientConfig: config}
	defer asking.CloseIdleConnections()
	answer, err := asking.RoundTrip(request)
	if err != nil {
		return fmt.Errorf("ask for %s: %w", url, err)
	}
	defer answer.Body.Close()
	if answer.StatusCode == http.StatusNotFound {
		return fmt.Errorf("ask for %s: the host answers %w", url, ErrNotFound)
	}
	if answer.StatusCode != http.StatusOK {
		return fmt.Errorf("ask for %s: the host answers %s", url, answer.Status)
	}
	if err := json.NewDecoder(io.LimitReader(answer.Body, maxAnswerBytes)).Decode(into); err != nil {
		return fmt.Errorf("read the answer of %s: %w", url, err)
	}
	return nil
}
