package restore

import (
	"context"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strconv"
	"strings"

	"github.com/openshift/cluster-etcd-operator/pkg/host/backup"
	"github.com/openshift/cluster-etcd-operator/pkg/host/files"
	"github.com/openshift/cluster-etcd-operator/pkg/host/start"
)

// Disable ends etcd on this host, and keeps it from starting with the data of the same cluster. It joins a restored one by itself.
// A restore on which etcd has not started yet is abandoned.
func Disable(ctx context.Context, directory, hostFolder string, end func() error, out io.Writer) error {
	if err := os.MkdirAll(directory, 0o700); err != nil {
		return err
	}
	if files.Exists(filepath.Join(directory, unfinished)) || files.Exists(filepath.Join(directory, ownData)) {
		fmt.Fprintln(out, "If a restore still runs on this host, this command waits until you finish or cancel it.")
	}
	lock, err := files.Lock(directory)
	if err != nil {
		return fmt.Errorf("wait for a restore: %w", err)
	}
	defer lock.Close()
	abandoned, err := start.Abandon(ctx, directory, hostFolder)
	if err != nil {
		return fmt.Errorf("etcd is not disabled: abandon the restore on this host: %w", err)
	}
	if abandoned {
		fmt.Fprintln(out, "The restore on this host is abandoned: etcd had not started on it. The data from before is unchanged.")
	}
	data, err := start.ReadData(directory)
	if err != nil {
		return err
	}
	id, err := clusterOf(data, hostFolder)
	if err != nil {
		return err
	}
	path := filepath.Join(hostFolder, start.DisabledFile)
	if err := files.WriteJSON(ctx, path, start.Disabled{Cluster: id}); err != nil {
		return err
	}
	if err := end(); err != nil {
		return err
	}
	// A damaged file lists no members.
	var known start.Cluster
	_ = files.ReadJSON(filepath.Join(hostFolder, start.ClusterFile), &known)
	var record start.Revision
	_ = files.ReadJSON(filepath.Join(directory, start.RevisionFile), &record)
	// Another host must not go on with older data (rule R17.5).
	if err := files.WriteJSON(ctx, path, start.Disabled{
		Cluster: id, Recorded: record.ClusterID, Revision: backup.LastRevision(start.DatabaseIn(directory)),
		Outvoted: start.Outvoted(filepath.Join(directory, "member")), Endpoints: strings.Join(known.Endpoints, " "),
	}); err != nil {
		return err
	}
	fmt.Fprintf(out, "etcd has stopped, and will not start on this data again. It joins a restored cluster by itself. To undo this, delete %s.\n", path)
	return nil
}

// clusterOf returns the id of the cluster that a host takes part in, in hexadecimal. If its data are lost or damaged, it remembers it.
func clusterOf(data start.Data, hostFolder string) (string, error) {
	if data.Condition == start.Readable {
		return strconv.FormatUint(data.Cluster, 16), nil
	}
	var known start.Cluster
	err := files.ReadJSON(filepath.Join(hostFolder, start.ClusterFile), &known)
	return known.ID, err
}

// claim lets this host say, if it is disabled, whether it restores.
func (r *restoring) claim(ctx context.Context, restores bool) error {
	path := filepath.Join(r.HostFolder, start.DisabledFile)
	var disabled start.Disabled
	if err := files.ReadJSON(path, &disabled); err != nil || disabled.Cluster == "" {
		return err
	}
	disabled.Restores = restores
	return files.WriteJSON(ctx, path, disabled)
}
