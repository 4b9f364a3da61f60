package restore

import (
	"context"
	"crypto/rand"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"time"

	"github.com/openshift/cluster-etcd-operator/internal/keyspace"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	decide "github.com/openshift/cluster-etcd-operator/pkg/decide/restore"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
	"github.com/openshift/cluster-etcd-operator/pkg/host/start"
	"github.com/openshift/cluster-etcd-operator/pkg/host/try"
	"github.com/openshift/cluster-etcd-operator/pkg/internal/names"
)

const (
	margin = decide.Margin
	// serveTimeout is how long etcd may take for a small database.
	serveTimeout = 30 * time.Minute
	// maxLearners is as in the pod. etcd refuses data that have more learners.
	maxLearners = "8"
)

// prepare restores the backup beside the data, and sees that etcd serves it.
func (r *restoring) prepare(ctx context.Context) error {
	r.printLoss()
	r.printClock()
	r.warnOfQuota(ctx)
	r.printUndone(ctx)
	fmt.Fprintln(r.Out, "Restoring it beside the current data; nothing is stopped yet...")
	work := filepath.Join(r.DataDirectory, unfinished)
	history := r.history()
	if r.highest = history.Highest; r.predecessor != nil {
		r.clusters = append(r.clusters, r.predecessor.Clusters...)
	}
	highest := decide.FirstRevision(history)
	peer := start.URL(r.address, start.PeerPort)
	err := r.unpack(ctx, r.backup.Database, work, r.Out,
		"--name="+r.Node, "--initial-cluster="+r.Node+"="+peer, "--initial-advertise-peer-urls="+peer,
		// The id of the cluster comes from it.
		"--initial-cluster-token="+rand.Text(),
		// Whoever has read anything before reads everything anew.
		"--bump-revision="+strconv.FormatInt(highest-r.contents.Revision, 10), "--mark-compacted")
	if err != nil {
		return fmt.Errorf("restore the snapshot: %w", err)
	}
	data, err := start.ReadData(work)
	if err != nil {
		return err
	}
	r.first = start.Revision{ClusterID: data.Cluster, MaxRevision: highest}
	r.next.Cluster = start.Cluster{
		ID: strconv.FormatUint(data.Cluster, 16), Endpoints: []string{start.URL(r.address, start.ClientPort)}, Former: r.formerEndpoints(),
	}
	fmt.Fprintln(r.Out, "Checking that etcd serves it...")
	began := r.Now()
	err = r.try(ctx, work)
	r.startTook = r.Now().Sub(began)
	return err
}

// try lets etcd serve the restored data on ports of its own, and notes whose place this cluster takes.
func (r *restoring) try(ctx context.Context, work string) error {
	known := append(r.lineage(ctx), r.clusters...)
	if r.backup.Manifest != nil {
		known = append(known, r.backup.Manifest.Cluster)
	}
	var replaced []uint64
	for _, id := range known {
		if id, err := names.ParseID(id); err == nil && id != 0 {
			replaced = append(replaced, id)
		}
	}
	return r.serve(ctx, work, func(ctx context.Context, endpoint string) error {
		// With the data comes an alarm that the cluster had, and etcd refuses writes for it. CORRUPT means that members differ, and
		// here there is one.
		if err := r.client.Disarm(ctx, endpoint); err != nil {
			return err
		}
		record := etcdclient.Restore{Source: r.source, Time: r.Now(), Former: strings.Join(r.next.Cluster.Former, " ")}
		if err := r.client.RecordRestore(ctx, endpoint, record); err != nil {
			return err
		}
		if err := r.ensureCompactionKey(ctx, endpoint); err != nil {
			return err
		}
		if err := r.writeHostChanges(ctx, endpoint); err != nil {
			return err
		}
		if err := r.recordCAs(ctx, endpoint); err != nil {
			return err
		}
		if err := r.recordOffsite(ctx, endpoint); err != nil {
			return err
		}
		return r.client.AddReplaced(ctx, endpoint, replaced)
	})
}

// ensureCompactionKey adds the key to data from before the cluster's first compaction. An API server that has seen it
// panics if it is gone. The value is the one that API servers begin with.
func (r *restoring) ensureCompactionKey(ctx context.Context, endpoint string) error {
	if value, err := r.client.ReadKey(ctx, endpoint, keyspace.CompactionKey); err != nil || value != "" {
		return err
	}
	return r.client.WriteKey(ctx, endpoint, keyspace.CompactionKey, "0")
}

// serve lets etcd serve data on ports of its own, to nobody but this program.
func (r *restoring) serve(ctx context.Context, data string, while func(ctx context.Context, endpoint string) error, flags ...string) error {
	return try.Run(ctx, try.Config{
		Command: append([]string{
			r.program("etcd"), "--logger=zap", "--log-level=warn", "--quota-backend-bytes=" + strconv.Itoa(64<<30),
			"--max-learners=" + maxLearners,
			"--client-cert-auth", "--trusted-ca-file=" + r.TLS.Authorities, "--cert-file=" + r.TLS.Certificate, "--key-file=" + r.TLS.Key,
			"--peer-client-cert-auth", "--peer-trusted-ca-file=" + r.TLS.Authorities, "--peer-cert-file=" + r.TLS.Certificate, "--peer-key-file=" + r.TLS.Key,
		}, flags...),
		Data: data, Patience: serveTimeoutFor(data), Log: io.Discard, While: while,
	})
}

// serveTimeoutFor allows for several passes of a slow disk over the database. etcd reports one that cannot be read.
func serveTimeoutFor(data string) time.Duration {
	info, err := os.Stat(start.DatabaseIn(data))
	if err != nil {
		return serveTimeout
	}
	return serveTimeout + 4*facts.SlowReadTime(info.Size())
}

func (r *restoring) program(name string) string { return filepath.Join(r.HostFolder, "bin", name) }
