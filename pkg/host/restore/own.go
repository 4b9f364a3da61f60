package restore

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"

	"github.com/openshift/cluster-etcd-operator/pkg/host/start"
	"github.com/openshift/cluster-etcd-operator/pkg/host/wal"
)

// askForOwn refuses before anything is copied. The copy, its backup and what is restored from that are on the disk together.
func (r *restoring) askForOwn(ctx context.Context) error {
	info, err := os.Stat(start.DatabaseIn(r.DataDirectory))
	if err != nil {
		// The refusal names a host that has some.
		return errors.Join(fmt.Errorf("find the data of this host: %w", err), r.ask(ctx))
	}
	r.need = 4*info.Size() + 2*logs
	return r.ask(ctx)
}

// saveOwn makes a backup of what this host has, although the others are missing (rule R17.5). etcd takes a copy for a cluster of one:
// the data themselves keep the id of the old cluster, in which the others could go on.
func (r *restoring) saveOwn(ctx context.Context) error {
	fmt.Fprintln(r.Out, "Copying the data of this host...")
	data := filepath.Join(r.Backup, "data")
	// Without quorum, etcd writes no more than who wants to lead.
	if err := os.CopyFS(filepath.Join(data, "member"), os.DirFS(filepath.Join(r.DataDirectory, "member"))); err != nil {
		return fmt.Errorf("copy the data of this host: %w", err)
	}
	err := wal.GoOnAlone(data)
	if err == nil {
		err = r.serve(ctx, data, func(ctx context.Context, endpoint string) error {
			file, err := os.OpenFile(filepath.Join(r.Backup, "snapshot_own.db"), os.O_CREATE|os.O_EXCL|os.O_WRONLY, 0o600)
			if err != nil {
				return err
			}
			return errors.Join(r.client.Snapshot(ctx, endpoint, file), file.Close())
		}, "--force-new-cluster")
	}
	if err != nil {
		return fmt.Errorf("read the data of this host (if only their log is damaged, cluster-backup.sh makes a backup of them that can be restored): %w", err)
	}
	return os.RemoveAll(data)
}
