package leave

import (
	"cmp"
	"context"
	"strconv"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
	"github.com/openshift/cluster-etcd-operator/pkg/host/install"
)

// patience is how long a member that hangs may take. It needs the rest of the pod's grace period to end.
const patience = 10 * time.Second

// Config says who leaves, and why.
type Config struct {
	// Endpoint is a client URL of the member.
	Endpoint string
	// Revision is that of the member's pod. Manifest is the file from which the kubelet starts the next one.
	Revision, Manifest string
	// Serve is how long etcd goes on if another revision replaces the pod. The kubelet would take 10 s to start that one anyway.
	Serve time.Duration
	// Peers may be nil. It is a pointer so that Config stays comparable.
	Peers *Peers
}

// Run returns when etcd may be stopped.
func Run(ctx context.Context, client *etcdclient.Client, c Config) error {
	served := time.After(c.Serve)
	handing, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	_, err := cmp.Or(c.Peers, &Peers{}).HandOver(handing, client, c.Endpoint)
	own, unknown := strconv.Atoi(c.Revision)
	next, missing := install.ReadRevision(c.Manifest)
	if unknown != nil || missing != nil || next == own {
		// The host shuts down, or a person stops the member: nobody waits for the next pod.
		return err
	}
	select {
	case <-served:
	case <-ctx.Done():
	}
	return err
}
