package space

import (
	"context"
	"fmt"

	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
	"github.com/openshift/cluster-etcd-operator/pkg/host/files"
	"github.com/openshift/cluster-etcd-operator/pkg/host/serve"
	"github.com/openshift/cluster-etcd-operator/pkg/host/start"
)

// DiskFree returns how many bytes are free on the disk with the member's data. Older pod manifests do not mount the
// data directory in this container; then the etcd-readyz container on this host is asked.
func DiskFree(ctx context.Context, dataDirectory string, certificates etcdclient.TLSFiles) (int64, error) {
	if free, err := files.Free(start.DatabaseIn(dataDirectory)); err == nil {
		return free, nil
	}
	config, err := certificates.Load()
	if err != nil {
		return 0, err
	}
	status, err := serve.AskStatus(ctx, "127.0.0.1", config)
	if err != nil {
		return 0, err
	}
	if status.FreeBytes == nil {
		return 0, fmt.Errorf("the etcd-readyz container does not report the free space of %s", dataDirectory)
	}
	return *status.FreeBytes, nil
}
