package restore

import (
	"cmp"
	"context"
	"crypto/x509"
	"errors"
	"fmt"
	"net"
	"net/url"
	"slices"
	"strconv"
	"strings"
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

// otherAddresses returns the addresses of the other hosts that this one remembers, or has learned of.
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
	return append(addresses, r.learned...), nil
}

// learn adds hosts to those that this one lists as members.
func (r *restoring) learn(endpoints []string) {
	known := slices.Concat(hostsOf(r.cluster.Endpoints), r.learned, []string{r.address})
	r.learned = append(r.learned, without(hostsOf(endpoints), known)...)
}

// formerEndpoints returns those of all hosts that may have data of an earlier cluster.
func (r *restoring) formerEndpoints() []string {
	all := slices.Concat(r.cluster.Endpoints, r.cluster.Former)
	for _, address := range r.learned {
		all = append(all, start.URL(address, start.ClientPort))
	}
	slices.Sort(all)
	return slices.Compact(all)
}

// remembered asks the other hosts, when the old cluster has no quorum: the members that this host lists, those from before
// an earlier restore, and those that a disabled host lists. This host may have been down while the members changed.
func (r *restoring) remembered(ctx context.Context) ([]decide.Host, error) {
	// The record lags behind the member, which answers its peers even without quorum. A stopped one lists nobody.
	own, _ := serve.AskMembers(ctx, net.JoinHostPort(r.address, strconv.Itoa(start.PeerPort)), r.TLS)
	for _, m := range own {
		if m.Name != "" && m.Name != r.Node {
			r.learn(m.PeerURLs)
		}
	}
	r.withoutData, r.unknownCA = nil, nil
	members, err := r.otherAddresses()
	if err != nil {
		return nil, err
	}
	var others []decide.Host
	former, done := without(hostsOf(r.cluster.Former), members), []string{r.address}
	for next := without(slices.Concat(members, former), done); len(next) > 0; next = without(r.learned, done) {
		hosts, listed := make([]decide.Host, len(next)), make([][]string, len(next))
		var asked sync.WaitGroup
		for i, address := range next {
			asked.Go(func() {
				if !slices.Contains(former, address) || r.recorded(ctx, address) > 0 {
					hosts[i], listed[i] = r.askHost(ctx, address)
				}
			})
		}
		asked.Wait()
		for i, address := range next {
			h := hosts[i]
			if slices.Contains(former, address) && !decide.FormerCounts(h) {
				continue
			}
			if done = append(done, address); h.UnknownCA {
				r.unknownCA = append(r.unknownCA, address)
			}
			h.Name, h.Lost = r.nameOf(address), slices.ContainsFunc(r.Lost, func(name string) bool { return r.addressOf(ctx, name) == address })
			h.Lost = h.Lost || !h.Answers && h.Runs == facts.Unknown && r.wasJustRemoved(address, own)
			if others = append(others, h); h.Answers && (h.Revision == 0 || h.Outvoted) {
				r.withoutData = append(r.withoutData, address)
			}
			r.learn(listed[i])
		}
		former = without(former, r.learned)
	}
	return others, nil
}

// wasJustRemoved reports whether this host's member lists all hosts that it has listed before, but one. With a record from
// elsewhere, it may instead have missed that one's joining, and that of others which make a quorum with it.
func (r *restoring) wasJustRemoved(address string, members []backup.Member) bool {
	if !r.cluster.Listed {
		return false
	}
	if len(members) == 0 {
		members = r.stored().Members
	}
	var listed []string
	for _, m := range members {
		listed = append(listed, hostsOf(m.PeerURLs)...)
	}
	recorded := hostsOf(r.cluster.Endpoints)
	return slices.Contains(listed, r.address) && len(without(listed, recorded)) == 0 &&
		slices.Equal(without(recorded, listed), []string{address}) &&
		(r.cluster.ID == "" || r.cluster.ID == strconv.FormatUint(r.data.Cluster, 16))
}

// askHost returns what a host says of itself, and the members that it lists if it is disabled.
func (r *restoring) askHost(ctx context.Context, address string) (h decide.Host, endpoints []string) {
	var asked sync.WaitGroup
	var recorded int64
	asked.Go(func() { recorded = r.recorded(ctx, address) })
	h, data := r.runs(ctx, address)
	h.Revision, h.Outvoted = data.Revision, data.Outvoted
	endpoint := start.URL(address, start.ClientPort)
	if _, status, err := r.client.Status(ctx, endpoint); err == nil {
		h.Revision = status.Revision
		if (r.own || r.chooses) && status.Leader != 0 {
			list, err := r.client.MemberList(ctx, []string{endpoint})
			h.Serves = err == nil && !r.hasLeft(list.ClusterID)
		}
	}
	asked.Wait()
	h.Recorded = recorded
	return h, strings.Fields(data.Endpoints)
}

// hasLeft reports whether this host has set a cluster's data aside, and takes part in another one. If the first still
// serves, that is a split brain.
func (r *restoring) hasLeft(cluster uint64) bool {
	present, err := clusterOf(r.data, r.HostFolder)
	return err == nil && present != strconv.FormatUint(cluster, 16) &&
		slices.ContainsFunc(start.Archives(r.DataDirectory), func(a start.Archive) bool { return a.Cluster == cluster })
}

// recorded asks a host for the highest revision that it has on record; 0 if it reports none.
func (r *restoring) recorded(ctx context.Context, address string) int64 {
	var record start.Revision
	if config, err := r.TLS.Load(); err == nil {
		record, _ = start.RevisionRoute.Ask(ctx, address, config)
	}
	return record.MaxRevision
}

// recordedByFormer returns the highest revision on record at the hosts from before an earlier restore, and at those with
// an unknown CA. The next start of etcd asks them too, and would wait for ever if one were above the restored data.
func (r *restoring) recordedByFormer(ctx context.Context) int64 {
	addresses := append(without(hostsOf(r.cluster.Former), hostsOf(r.cluster.Endpoints)), r.unknownCA...)
	config, _ := r.TLS.Load()
	revisions := make([]int64, len(addresses)+1)
	var asked sync.WaitGroup
	for i, address := range addresses {
		asked.Go(func() {
			record, _, _ := start.AskRevision(ctx, address, config)
			revisions[i] = record.MaxRevision
		})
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

// runs asks a host whether its etcd and its pod run, and if etcd is disabled, what it says of its data. Without
// quorum a member that has started listens for other members only.
func (r *restoring) runs(ctx context.Context, address string) (h decide.Host, data start.Disabled) {
	config, err := r.TLS.Load()
	if err != nil {
		return h, data
	}
	var asked sync.WaitGroup
	var listens, refuses, unknownCA [3]bool
	for i, port := range []int{start.ClientPort, start.PeerPort, sidecarPort} {
		asked.Go(func() {
			presented, err := etcdclient.Meet(ctx, net.JoinHostPort(address, strconv.Itoa(port)), config.Certificates[0])
			// A sidecar with the certificate of another address is not that of the host which is looked for.
			listens[i] = presented != nil && (port != sidecarPort || presented.VerifyHostname(address) == nil)
			if refuses[i] = errors.Is(err, syscall.ECONNREFUSED); listens[i] {
				_, err := presented.Verify(x509.VerifyOptions{Roots: config.RootCAs})
				unknownCA[i] = errors.As(err, new(x509.UnknownAuthorityError))
			}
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
			h.Runs = facts.False
		}
		return h, data
	}
	r.podGone.Delete(address)
	switch {
	case slices.Contains(listens[:], true) && listens == unknownCA:
		return decide.Host{UnknownCA: true}, data
	case listens[0] || listens[1]:
		return decide.Host{Runs: facts.True, Answers: listens[2]}, data
	case disabled.Cluster != "" && !disabled.Restores:
		// etcd does not start there with the data of the old cluster.
		return decide.Host{Runs: facts.False, Answers: true}, disabled
	}
	return decide.Host{Answers: listens[2]}, data
}

func accepts(ctx context.Context, address string, port int) bool {
	dialer := net.Dialer{Timeout: etcdclient.ProbeTimeout}
	conn, err := dialer.DialContext(ctx, "tcp", net.JoinHostPort(address, strconv.Itoa(port)))
	return err == nil && conn.Close() == nil
}

// awaitPods waits for the etcd pods that may be on their way out, and reports whether it has waited.
func (r *restoring) awaitPods(ctx context.Context, s decide.Situation) bool {
	// OpenShift's recovery test deletes this host's data and the other manifests, and restores before a kubelet has noticed.
	stopping := r.empty && !r.own && !s.Quorum.Holds() && slices.ContainsFunc(s.Others, mayRun)
	if stopping {
		fmt.Fprintf(r.Out, "Other hosts have an etcd pod. Waiting up to %s in case it is being stopped...\n", podRestart)
		addresses, _ := r.otherAddresses()
		for began := r.Now(); len(addresses) > 0 && r.Now().Sub(began).Abs() < podRestart && ctx.Err() == nil; time.Sleep(pause) {
			addresses = slices.DeleteFunc(addresses, func(address string) bool {
				h, _ := r.runs(ctx, address)
				return !mayRun(h)
			})
		}
	}
	return r.awaitGonePods(ctx) || stopping
}

// mayRun reports whether a host has a pod in which etcd runs or can start.
func mayRun(h decide.Host) bool { return h.Runs == facts.True || h.Answers && h.Runs != facts.False }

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
