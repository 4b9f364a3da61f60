package rebuild

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"net"
	"net/url"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/runtime"

	"github.com/openshift/cluster-etcd-operator/internal/backupfile"
	"github.com/openshift/cluster-etcd-operator/internal/database"
	"github.com/openshift/cluster-etcd-operator/internal/journal"
	"github.com/openshift/cluster-etcd-operator/internal/keyspace"
)

// restoreKey is that of pkg/etcdclient, whose client the plugin does not link.
const restoreKey = "etcd.openshift.io/restore"

const etcdNamespace = "openshift-etcd"

var endpointsConfigMap = keyspace.Key{Type: "configmaps", Namespace: etcdNamespace, Name: "etcd-endpoints"}

// noteRestore takes the hosts from before the last restore. The backup that follows one lists a single member.
func (p *Parts) noteRestore(c database.Change) {
	if string(c.Key) != restoreKey || c.Deleted {
		return
	}
	var record struct{ Former string }
	if json.Unmarshal(c.Value, &record) != nil {
		p.LacksToo = append(p.LacksToo, "a readable list of the hosts from before its last restore")
	}
	p.addURLs(strings.Fields(record.Former))
}

func (p *Parts) addURLs(urls []string) {
	for _, text := range urls {
		if u, err := url.Parse(text); err == nil {
			p.hosts = append(p.hosts, u.Hostname())
		}
	}
}

// takeHosts collects the control plane. The member list alone will not do, since the journal does not follow it.
func (p *Parts) takeHosts(s snapshot, keys []keyspace.Key) {
	for _, m := range p.contents.Members {
		p.addURLs(m.PeerURLs)
	}
	for address := range maps.Values(s.data(endpointsConfigMap)) {
		if ip := net.ParseIP(string(address)); ip != nil {
			p.hosts = append(p.hosts, ip.String())
		}
	}
	for _, k := range keys {
		if k.Type != "nodes" {
			continue
		}
		var node corev1.Node
		if object := s.object(k); object == nil || runtime.DefaultUnstructuredConverter.FromUnstructured(object, &node) != nil {
			p.LacksToo = append(p.LacksToo, "a readable Node "+keyspace.Printable(k.Name))
		}
		has := func(role string) bool {
			_, has := node.Labels["node-role.kubernetes.io/"+role]
			return has
		}
		if has("arbiter") {
			p.arbiters = append(p.arbiters, k.Name)
		} else if !has("master") && !has("control-plane") {
			continue
		}
		p.nodes[k.Name] = node.UID
		p.addNode(node.Status.Addresses)
	}
}

// addNode adds the address that a member would have: the first one in the family of the others.
func (p *Parts) addNode(addresses []corev1.NodeAddress) {
	for _, a := range addresses {
		ip := net.ParseIP(a.Address)
		if ip != nil && a.Type == corev1.NodeInternalIP && (len(p.hosts) == 0 || strings.Contains(p.hosts[0], ":") == (ip.To4() == nil)) {
			p.hosts = append(p.hosts, ip.String())
			return
		}
	}
}

// findLater adds what is known of the time after the backup, from beside it and from the bucket (rules R17.2, R17.14).
func (p *Parts) findLater(ctx context.Context, now time.Time) {
	options := p.backup.Options()
	warn := func(location string, cause any) {
		fmt.Fprintf(options.Progress, "WARNING: later data and later hosts in %s may be missed: %v.\n", location, cause)
	}
	bucket, err := options.BucketFor(cmp.Or(p.backup.Origin, p.Location))
	if err != nil {
		warn("the bucket", err)
	}
	locations := []string{bucket}
	if p.backup.Origin == "" && p.Location != bucket {
		locations = append(locations, p.Location)
	}
	for _, location := range locations {
		if location == "" {
			continue
		}
		reach := backupfile.ReachOf(ctx, location, options.Options)
		for _, problem := range reach.Problems {
			warn(reach.Location, problem)
		}
		if p.highest, p.clusters = max(p.highest, reach.Highest), append(p.clusters, reach.Clusters...); reach.Revision <= p.contents.Revision {
			continue
		}
		if p.latestCluster = reach.Cluster; options.At.Latest && reach.Location == p.Location {
			continue
		}
		fmt.Fprintf(options.Progress, "WARNING: %s has later data, last written %s. To keep those writes, name it with --at latest.\n"+
			"Reading it for the hosts that have joined since...\n", reach.Location, backupfile.Age(reach.Time, now))
		if err := p.addLaterHosts(ctx, reach.Location, options); err != nil {
			warn(reach.Location, err)
		}
	}
}

func (p *Parts) addLaterHosts(ctx context.Context, location string, options backupfile.Options) error {
	// Its progress would read as if that data were restored.
	log := options.Progress
	options.At, options.Progress = journal.Target{Latest: true}, nil
	b, err := backupfile.Open(ctx, location, options)
	if err != nil {
		return err
	}
	defer b.Close()
	_, later, err := Read(ctx, b, log)
	if err == nil && later.contents.SystemUID == p.contents.SystemUID {
		p.hosts = append(p.hosts, later.hosts...)
	}
	return err
}

// Age says how old the data is.
func (p *Parts) Age(now time.Time) string {
	if m := p.backup.Manifest; m != nil && m.Doubt != "" {
		return fmt.Sprintf("It was made %s, and its data may be much older.\n", backupfile.Age(m.Time, now))
	} else if m != nil {
		return fmt.Sprintf("Its data has revision %d, and was current %s. All later writes are lost.\n", m.Revision, backupfile.Age(m.Time, now))
	}
	return "The age of its data is unknown, since it has no manifest.\n"
}

func sortedSet(lists ...[]string) []string {
	return slices.Compact(slices.Sorted(slices.Values(slices.Concat(lists...))))
}
