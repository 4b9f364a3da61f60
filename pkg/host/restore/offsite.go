package restore

import (
	"context"
	"path"
	"path/filepath"

	"github.com/openshift/cluster-etcd-operator/internal/offsite"
	"github.com/openshift/cluster-etcd-operator/pkg/internal/names"
)

// recordOffsite notes in the restored data, which the endpoint serves, where off-site copies went until now. The operator
// stops the copies if the restored Secret says otherwise (R16.7).
func (r *restoring) recordOffsite(ctx context.Context, endpoint string) error {
	const namespace = names.EtcdNamespace
	// Settings that cannot be read make no copies either.
	given, _ := offsite.ReadSettings(r.Fetch.Settings)
	own, _ := offsite.ReadSettings(filepath.Join(r.resources(), offsite.HostDirectory))
	destination, needed := own.Destination(), path.Join("namespaces", namespace)
	if other := given.Destination(); destination == offsite.Off {
		destination = other
	} else if other != offsite.Off && other != destination {
		destination = offsite.Unknown
	}
	if destination == offsite.Off {
		if r.data.Cluster == 0 {
			// The host may be new, and then does not know whether copies were off.
			return nil
		}
		needed = path.Join("secrets", namespace, offsite.Secret)
	}
	for _, prefix := range storagePrefixes {
		switch found, err := r.client.ReadKey(ctx, endpoint, path.Join(prefix, needed)); {
		case err != nil:
			return err
		case found != "":
			return r.writeConfigMap(ctx, endpoint, path.Join(prefix, "configmaps"), namespace, offsite.RestoreConfigMap,
				map[string]string{offsite.DestinationKey: destination})
		}
	}
	return nil
}
