package installed

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"

	"go.etcd.io/bbolt"
	"golang.org/x/sync/errgroup"

	"github.com/openshift/cluster-etcd-operator/lab/internal/cluster/members"
	"github.com/openshift/cluster-etcd-operator/lab/internal/host/hosts"
	"github.com/openshift/cluster-etcd-operator/lab/internal/host/process"
	"github.com/openshift/cluster-etcd-operator/pkg/host/start"
)

const dataDir = "/var/lib/etcd"

// Restore gives the first hosts the data of members that know each other, by restoring
// an empty database on each: members never begin a cluster by themselves. program is
// etcdutl.
func (e *Etcd) Restore(ctx context.Context, reaper *process.Reaper, program string, first []*hosts.Host) error {
	snapshot := filepath.Join(e.folder, "empty.db")
	if err := makeSnapshot(snapshot); err != nil {
		return err
	}
	var cluster []string
	for _, host := range first {
		cluster = append(cluster, host.Name+"="+members.PeerURL(host.Address.String()))
		if host.Role == hosts.Arbiter {
			e.arbiters = append(e.arbiters, host.Name)
		}
	}
	group, _ := errgroup.WithContext(ctx)
	for _, host := range first {
		group.Go(func() error {
			log := filepath.Join(e.folder, host.Name+".log")
			output, err := os.Create(log)
			if err != nil {
				return fmt.Errorf("make the data of %s: %w", host.Name, err)
			}
			defer output.Close()
			command := exec.Command(program, "snapshot", "restore", snapshot, "--skip-hash-check",
				"--name="+host.Name, "--initial-advertise-peer-urls="+members.PeerURL(host.Address.String()),
				"--initial-cluster="+strings.Join(cluster, ","), "--data-dir="+filepath.Join(host.Root(), dataDir))
			command.Stdout, command.Stderr = output, output
			started, err := reaper.Start(command)
			if err != nil {
				return fmt.Errorf("make the data of %s: %w", host.Name, err)
			}
			if code := started.ExitCode(); code != 0 {
				return fmt.Errorf("make the data of %s: exit status %d: %s", host.Name, code, process.Tail(log, 5))
			}
			return nil
		})
	}
	if err := group.Wait(); err != nil {
		return err
	}
	data, err := start.ReadData(filepath.Join(first[0].Root(), dataDir))
	if err != nil {
		return fmt.Errorf("read the id of the cluster: %w", err)
	}
	e.cluster = strconv.FormatUint(data.Cluster, 16)
	return nil
}

// makeSnapshot makes a database without keys. It has the one bucket that etcdutl takes for granted, and a cluster version.
//
// Without that, members that start together may agree on version 3.0 first, which a cluster that begins with one member
// never does. etcd 3.6 takes that entry for a downgrade when it replays its WAL, and saves a snapshot with the present
// members but the Raft configuration of that time. After its next restart it counts on voters that were removed since.
func makeSnapshot(path string) error {
	database, err := bbolt.Open(path, 0o600, nil)
	if err != nil {
		return fmt.Errorf("make an empty database: %w", err)
	}
	err = database.Update(func(tx *bbolt.Tx) error {
		if _, err := tx.CreateBucket([]byte("meta")); err != nil {
			return err
		}
		cluster, err := tx.CreateBucket([]byte("cluster"))
		if err != nil {
			return err
		}
		return cluster.Put([]byte("clusterVersion"), []byte("3.6.0"))
	})
	if err := errors.Join(err, database.Close()); err != nil {
		return fmt.Errorf("make an empty database: %w", err)
	}
	return nil
}
