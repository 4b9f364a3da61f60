package serve

import (
	"context"
	"crypto/tls"
	"encoding/json"
	"fmt"
	"net"
	"net/http"

	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
)

// port is where a host reports on its member, also while etcd does not run.
const port = "9980"

// Ask reads one of the Files that another host answers with.
func Ask(ctx context.Context, address, path string, config *tls.Config, into any) error {
	ctx, cancel := context.WithTimeout(ctx, etcdclient.ProbeTimeout)
	defer cancel()
	url := "https://" + net.JoinHostPort(address, port) + path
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
	if answer.StatusCode != http.StatusOK {
		return fmt.Errorf("ask for %s: the host answers %s", url, answer.Status)
	}
	if err := json.NewDecoder(answer.Body).Decode(into); err != nil {
		return fmt.Errorf("read the answer of %s: %w", url, err)
	}
	return nil
}
