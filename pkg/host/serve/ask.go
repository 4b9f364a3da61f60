package serve

import (
	"context"
	"crypto/tls"
	"fmt"
	"net"

	"github.com/openshift/cluster-etcd-operator/internal/database"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
)

// port is where a host reports on its member, also while etcd does not run.
const port = "9980"

// ErrNotFound means that the host does not have the route, or the file behind it.
var ErrNotFound = etcdclient.ErrNotFound

// Route is a path at which a host answers with a T in JSON. The package that defines T declares it, and both the server
// and its clients use that declaration.
type Route[T any] string

// Ask reads the route of another host. config must have a client certificate (rule R12.8).
func (r Route[T]) Ask(ctx context.Context, address string, config *tls.Config) (T, error) {
	var answer, none T
	if err := Ask(ctx, address, string(r), config, &answer); err != nil {
		return none, err
	}
	return answer, nil
}

// Ask reads any path of another host.
func Ask(ctx context.Context, address, path string, config *tls.Config, into any) error {
	return askAt(ctx, net.JoinHostPort(address, port), path, config, into)
}

func askAt(ctx context.Context, hostAndPort, path string, config *tls.Config, into any) error {
	ctx, cancel := context.WithTimeout(ctx, etcdclient.ProbeTimeout)
	defer cancel()
	if err := etcdclient.GetJSON(ctx, "https://"+hostAndPort+path, config, into); err != nil {
		return fmt.Errorf("ask %s: %w", hostAndPort, err)
	}
	return nil
}

// AskStatus returns the status of another host. config must have a client certificate. The error is ErrNotFound for a host of an
// older release.
func AskStatus(ctx context.Context, address string, config *tls.Config) (facts.HostStatus, error) {
	status, err := Route[facts.HostStatus](StatusPath).Ask(ctx, address, config)
	if err == nil && status.Format != facts.HostStatusFormat {
		return facts.HostStatus{}, fmt.Errorf("the status of %s has format %q, want %q", address, status.Format, facts.HostStatusFormat)
	}
	return status, err
}

// AskMembers returns the members that the etcd at a peer address knows. It tells its peers even without quorum.
func AskMembers(ctx context.Context, hostAndPort string, files etcdclient.TLSFiles) (members []database.Member, err error) {
	config, err := files.Load()
	if err == nil {
		err = askAt(ctx, hostAndPort, "/members", config, &members)
	}
	return members, err
}
