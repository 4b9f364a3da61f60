package restore

import (
	"cmp"
	"context"
	"net/url"
	"path/filepath"
	"slices"
	"strconv"

	decide "github.com/openshift/cluster-etcd-operator/pkg/decide/restore"
	"github.com/openshift/cluster-etcd-operator/pkg/host/backup"
	"github.com/openshift/cluster-etcd-operator/pkg/host/start"
	"github.com/openshift/cluster-etcd-operator/pkg/internal/names"
)

// check refuses a backup that does not fit this host (rule R17.6).
func (r *restoring) check(ctx context.Context) error {
	host := r.identity(ctx)
	r.checkCluster(host)
	// Without the identities, so that overriding that refusal overrides no other.
	f := decide.Fit{Directory: cmp.Or(r.Origin, r.Backup)}
	f.Host.Release, f.Backup.Release = host.Release, r.contents.OpenShift
	f.Keys, f.ArchivedKeys = r.missingKeys()
	r.refuse(decide.Check(f)...)
	return nil
}

// checkCluster refuses a backup of another cluster.
func (r *restoring) checkCluster(host decide.Identity) {
	saved := decide.Identity{UID: r.contents.SystemUID}
	if m := r.backup.Manifest; m != nil && m.Cluster != "" {
		saved.Clusters = []string{m.Cluster}
	}
	for _, m := range r.contents.Members {
		saved.Addresses = append(saved.Addresses, hostsOf(m.PeerURLs)...)
	}
	r.refuse(decide.Check(decide.Fit{Host: host, Backup: saved})...)
}

// identity returns what this host knows of its cluster: from etcd if that serves, else from the database, else from the
// last hourly backup.
func (r *restoring) identity(ctx context.Context) decide.Identity {
	id := decide.Identity{Clusters: r.lineage(ctx), Addresses: hostsOf(slices.Concat(r.cluster.Endpoints, r.cluster.Former))}
	var present backup.Contents
	for _, key := range backup.IdentityKeys() {
		value, err := r.client.ReadKey(ctx, r.Endpoint, key)
		if err != nil {
			present = r.stored()
			break
		}
		if value != "" {
			present.Identify(key, []byte(value))
		}
	}
	if present.SystemUID == "" && present.OpenShift == "" {
		present = r.lastHourly(id.Clusters)
	}
	id.UID, id.Release = present.SystemUID, present.OpenShift
	return id
}

// lastHourly returns what the newest hourly backup of one of some clusters has.
func (r *restoring) lastHourly(clusters []string) backup.Contents {
	// Glob fails only for a malformed pattern.
	directories, _ := filepath.Glob(filepath.Join(r.hourlyBackups(), "[0-9]*"))
	for _, directory := range slices.Backward(directories) {
		if found, _ := backup.Find(directory); len(found) > 0 && found[0].Manifest != nil && slices.Contains(clusters, found[0].Manifest.Cluster) {
			return found[0].Manifest.Contents
		}
	}
	return backup.Contents{}
}

// lineage returns the ids of this host's cluster and of those that it has replaced, in hexadecimal.
func (r *restoring) lineage(ctx context.Context) (ids []string) {
	// If the old cluster does not answer, the operator later writes on the other hosts which cluster they belong to.
	known, _ := r.client.Replaced(ctx, []string{r.Endpoint})
	for _, a := range start.Archives(r.DataDirectory) {
		known = append(known, a.Cluster)
	}
	remembered, _ := names.ParseID(r.cluster.ID)
	known = append(known, remembered, r.data.Cluster, r.last.ClusterID)
	slices.Sort(known)
	for _, id := range slices.Compact(known) {
		if id != 0 {
			ids = append(ids, strconv.FormatUint(id, 16))
		}
	}
	return ids
}

func hostsOf(urls []string) (hosts []string) {
	for _, text := range urls {
		if u, err := url.Parse(text); err == nil {
			hosts = append(hosts, u.Hostname())
		}
	}
	return hosts
}
