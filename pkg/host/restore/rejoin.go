package restore

import (
	"context"
	"path/filepath"
	"slices"
	"strconv"

	"github.com/openshift/cluster-etcd-operator/pkg/host/files"
	"github.com/openshift/cluster-etcd-operator/pkg/host/start"
)

// rejoins reports whether this host has no data, and the other voters of its cluster have quorum without it. Then the operator
// re-adds its member (rule R17.6). The member may be listed: the operator can have re-added it before its data was deleted.
// In doubt the answer is false, and the checks of a restore say what is wrong.
func (r *restoring) rejoins(ctx context.Context) bool {
	if r.readHost(ctx) != nil || !r.empty {
		return false
	}
	var disabled start.Disabled
	err := files.ReadJSON(filepath.Join(r.HostFolder, start.DisabledFile), &disabled)
	if _, pending := start.Pending(r.DataDirectory); err != nil || pending || disabled.Cluster == r.cluster.ID {
		return false
	}
	list, err := r.client.MemberList(ctx, r.cluster.Endpoints)
	if err != nil || strconv.FormatUint(list.ClusterID, 16) != r.cluster.ID {
		return false
	}
	probes, err := r.client.Probe(ctx, list)
	voters, healthy := 0, 0
	for _, p := range probes {
		if p.Learner {
			continue
		}
		voters++
		// An etcd here may still serve from deleted files.
		if p.Err == nil && p.Name != r.Node && !slices.Contains(hostsOf(p.PeerURLs), r.address) {
			healthy++
		}
	}
	return err == nil && healthy > voters/2
}
