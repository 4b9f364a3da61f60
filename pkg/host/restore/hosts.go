package restore

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net"
	"net/url"
	"slices"
	"strconv"
	"sync"
	"syscall"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	decide "github.com/openshift/cluster-etcd-operator/pkg/decide/restore"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
	"github.com/openshift/cluster-etcd-operator/pkg/host/backup"
	"github.com/openshift/cluster-etcd-operator/pkg/host/serve"
	"github.com/openshift/cluster-etcd-operator/pkg/host/start"
)

const (
	sidecarPort, kubeletPort = 9980, 10250
	// podRestart is longer than a kubelet takes to start or to replace a static pod.
	podRestart = 30 * time.Second
)

// otherAddresses returns the addresses of the other hosts that this one remembers.
func (r *restoring) otherAddresses() (addresses []string, err error) {
	if len(r.cluster.Endpoints) == 0 {
		return nil, fmt.Errorf("this host has no record of the other members: %s in %s lists none", start.ClusterFile, r.HostFolder)
	}
	for _, endpoint := range r.cluster.Endpoints {
		u, err := url.Parse(endpoint)
		if err != nil {
			return nil, fmt.Errorf("read %s in %s: %w", start.ClusterFile, r.HostFolder, err)
		}
		if u.Hostname() != r.address {
			addresses = append(addresses, u.Hostname())
		}
	}
	return addresses, nil
}

// remembered asks the other hosts, when the old cluster has no quorum.
func (r *restoring) remembered(ctx context.Context) ([]decide.Host, error) {
	addresses, err := r.otherAddresses()
	if err != nil {
		return nil, err
	}
	others := make([]decide.Host, len(addresses))
	var asked sync.WaitGroup
	for i, address := range addresses {
		h := &others[i]
		h.Name = r.nameOf(address)
		h.Lost = slices.ContainsFunc(r.Lost, func(name string) bool { return r.addressOf(ctx, name) == address })
		asked.Go(func() { h.Recorded = r.recorded(ctx, address) })
		asked.Go(func() {
			h.Runs, h.Answers, h.Revision = r.runs(ctx, address)
			if _, status, err := r.client.Status(ctx, start.URL(address, start.ClientPort)); err == nil {
				h.Revision = status.Revision
			}
		})
	}
	asked.Wait()
	return others, nil
}

// recorded asks a host for the highest revision that it has on record; 0 if it reports none.
func (r *restoring) recorded(ctx context.Context, address string) int64 {
	var record start.Revision
	if config, err := r.TLS.Load(); err == nil {
		record, _ = start.RevisionRoute.Ask(ctx, address, config)
	}
	return record.MaxRevision
}

// recordedByFormer returns the highest revision that the hosts from before an earlier restore have on record. The next
// start of etcd asks them too, and would wait for ever if one had a higher revision than the restored data.
func (r *restoring) recordedByFormer(ctx context.Context) int64 {
	current := hostsOf(r.cluster.Endpoints)
	revisions := make([]int64, len(r.cluster.Former)+1)
	var asked sync.WaitGroup
	for i, address := range hostsOf(r.cluster.Former) {
		if !slices.Contains(current, address) {
			asked.Go(func() { revisions[i] = r.recorded(ctx, address) })
		}
	}
	asked.Wait()
	return slices.Max(revisions)
}

// nameOf finds the name of a member in the backup. A later one has only its address.
func (r *restoring) nameOf(address string) string {
	return cmp.Or(facts.First(r.contents.Members, func(m backup.Member) bool {
		return m.Name != "" && slices.Contains(m.PeerURLs, start.URL(address, start.PeerPort))
	}).Name, address)
}

// addressOf returns the address of the other host that a value of --lost names; empty if there is none.
func (r *restoring) addressOf(ctx context.Context, name string) string {
	addresses, _ := r.otherAddresses()
	if ip := net.ParseIP(name); ip != nil {
		return facts.First(addresses, func(a string) bool { return ip.Equal(net.ParseIP(a)) })
	}
	// The present database comes last, since it takes long to read.
	for _, members := range []func() []backup.Member{
		func() []backup.Member { return r.contents.Members },
		func() []backup.Member {
			running, _ := serve.AskMembers(ctx, net.JoinHostPort(r.address, strconv.Itoa(start.PeerPort)), r.TLS)
			return running
		},
		func() []backup.Member { return r.stored().Members },
	} {
		for _, m := range members() {
			for _, address := range addresses {
				if m.Name == name && slices.Contains(m.PeerURLs, start.URL(address, start.PeerPort)) {
					return address
				}
			}
		}
	}
	return ""
}

// runs asks a host whether its etcd and its pod run, and if etcd is disabled, for the revision of its data. Without
// quorum a member that has started listens for other members only.
func (r *restoring) runs(ctx context.Context, address string) (etcd facts.Fact, pod bool, revision int64) {
	config, err := r.TLS.Load()
	if err != nil {
		return facts.Unknown, false, 0
	}
	var asked sync.WaitGroup
	var listens, refuses [3]bool
	for i, port := range []int{start.ClientPort, start.PeerPort, sidecarPort} {
		asked.Go(func() {
			presented, err := etcdclient.Meet(ctx, net.JoinHostPort(address, strconv.Itoa(port)), config.Certificates[0])
			// A sidecar with the certificate of another address is not that of the host which is looked for.
			listens[i] = presented != nil && (port != sidecarPort || presented.VerifyHostname(address) == nil)
			refuses[i] = errors.Is(err, syscall.ECONNREFUSED)
		})
	}
	var disabled start.Disabled
	if own, err := clusterOf(r.data, r.HostFolder); err == nil {
		disabled = start.AskDisabled(ctx, address, config, own)
	}
	asked.Wait()
	// OpenShift's restore procedure up to 4.17 moves the manifest away on the other hosts. A firewall that refuses
	// everything would refuse the kubelet's port too. Such a host cannot say whether it has later data than this one.
	if !r.own && !slices.Contains(refuses[:], false) && accepts(ctx, address, kubeletPort) {
		if since, _ := r.podGone.LoadOrStore(address, r.Now()); r.Now().Sub(since.(time.Time)) >= podRestart {
			return facts.False, false, 0
		}
		return facts.Unknown, false, 0
	}
	r.podGone.Delete(address)
	switch {
	case listens[0] || listens[1]:
		return facts.True, listens[2], 0
	case disabled.Cluster != "" && !disabled.Restores:
		// etcd does not start there with the data of the old cluster.
		return facts.False, true, disabled.Revision
	}
	return facts.Unknown, listens[2], 0
}

func accepts(ctx context.Context, address string, port int) bool {
	dialer := net.Dialer{Timeout: etcdclient.ProbeTimeout}
	conn, err := dialer.DialContext(ctx, "tcp", net.JoinHostPort(address, strconv.Itoa(port)))
	return err == nil && conn.Close() == nil
}

// awaitGonePods watches the hosts whose etcd pod is gone for podRestart, and reports whether there were any.
func (r *restoring) awaitGonePods(ctx context.Context) bool {
	var gone []string
	for address := range r.podGone.Range {
		gone = append(gone, address.(string))
	}
	if len(gone) == 0 {
		return false
	}
	fmt.Fprintf(r.Out, "Some hosts are up and have no etcd pod. Waiting %s to make sure that it does not come back...\n", podRestart)
	for began := r.Now(); r.Now().Sub(began).Abs() < podRestart && ctx.Err() == nil; time.Sleep(pause) {
		for _, address := range gone {
			r.runs(ctx, address)
		}
	}
	return true
}
