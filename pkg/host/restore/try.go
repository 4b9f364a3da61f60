package restore

import (
	"context"
	"fmt"
	"io"
	"os"
	"path/filepath"

	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
	"github.com/openshift/cluster-etcd-operator/pkg/host/backup"
)

// Try restores a backup into a folder that does not exist yet, with the programs that a restore takes, and has etcd serve it there to
// nobody else (rule R16.6). An error says what fails, or how that differs from what the backup should have. Of c it reads HostFolder
// and TLS.
func Try(ctx context.Context, c Config, b backup.Backup, folder string) error {
	r := restoring{Config: c, client: etcdclient.New(etcdclient.Config{TLS: c.TLS})}
	defer r.client.Close()
	if err := os.Mkdir(folder, 0o700); err != nil {
		return err
	}
	if err := r.unpack(ctx, filepath.Join(b.Folder, b.Snapshot), folder, io.Discard); err != nil {
		return fmt.Errorf("restore the snapshot: %w", err)
	}
	return r.serve(ctx, folder, func(ctx context.Context, endpoint string) error {
		// Leases that have expired take their keys with them, so it is asked how it was then.
		keys, err := r.client.Count(ctx, endpoint, b.Manifest.Revision)
		if err == nil && keys != int64(b.Manifest.Keys) {
			err = fmt.Errorf("etcd serves %d keys of revision %d, and the backup has %d", keys, b.Manifest.Revision, b.Manifest.Keys)
		}
		return err
	})
}
