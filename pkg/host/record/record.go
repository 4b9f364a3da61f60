package record

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log"
	"path/filepath"
	"slices"
	"strconv"
	"sync"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
	"github.com/openshift/cluster-etcd-operator/pkg/host/files"
	"github.com/openshift/cluster-etcd-operator/pkg/host/start"
)

const (
	// every is the time between two records of the revision.
	every = 10 * time.Second
	// membersEvery is short, because a restore without quorum asks the hosts on record, and refuses if one is gone.
	membersEvery = 2 * time.Second
	// worthWriting is how many entries etcd's log has to grow by. A cluster at rest takes minutes for them.
	worthWriting = 1000
)

// Config says whom to ask, and where to write.
type Config struct {
	// Endpoint is a client URL of the member on this host.
	Endpoint string
	// HostFolder has the list of members, and DataDirectory the revision: it belongs to the data.
	HostFolder, DataDirectory string
	// Log takes one line for each new reason why nothing is recorded.
	Log io.Writer
}

// Run records until ctx ends.
func Run(ctx context.Context, client *etcdclient.Client, c Config) {
	out := log.New(c.Log, "", 0)
	repeat := func(interval time.Duration, record func(context.Context, *etcdclient.Client) error) {
		again := time.NewTicker(interval)
		defer again.Stop()
		for said := ""; ctx.Err() == nil; {
			if err := record(ctx, client); err != nil && err.Error() != said {
				out.Println(err)
				said = err.Error()
			}
			select {
			case <-again.C:
			case <-ctx.Done():
			}
		}
	}
	var members sync.WaitGroup
	members.Go(func() { repeat(membersEvery, c.recordMembers) })
	repeat(every, c.recordRevision)
	members.Wait()
}

func (c Config) recordRevision(ctx context.Context, client *etcdclient.Client) error {
	// A restore holds the lock. What a member says before its end, or before etcd has taken the restored data, is of the old cluster.
	lock, err := files.Lock(c.DataDirectory)
	if err != nil {
		return err
	}
	defer lock.Close()
	if files.Exists(filepath.Join(c.DataDirectory, start.RestoredFolder)) {
		return nil
	}
	path := filepath.Join(c.DataDirectory, start.RevisionFile)
	header, status, err := client.Status(ctx, c.Endpoint)
	if err != nil {
		return err
	}
	// A file that is damaged is replaced.
	var last start.Revision
	_ = files.ReadJSON(path, &last)
	if last.ClusterID == header.ClusterID && status.AppliedIndex < last.MaxRaftIndex+worthWriting {
		return nil
	}
	content, err := json.Marshal(start.Revision{
		ClusterID: header.ClusterID, RaftIndex: map[string]uint64{c.Endpoint: status.AppliedIndex}, MaxRaftIndex: status.AppliedIndex,
		MaxRevision: max(last.MaxRevision, status.Revision), Created: time.Now().UTC(),
	})
	if err == nil {
		err = files.ReplaceLocked(ctx, path, content)
	}
	if err != nil {
		return fmt.Errorf("record the revision: %w", err)
	}
	return nil
}

// recordMembers changes the endpoints only, and only those of the cluster that the installer named. The id decides whose data
// may be set aside on this host, and a member that still runs in an old cluster must not change it (rule R12.2).
func (c Config) recordMembers(ctx context.Context, client *etcdclient.Client) error {
	path := filepath.Join(c.HostFolder, start.ClusterFile)
	list, err := client.MemberList(ctx, []string{c.Endpoint})
	if err != nil {
		return err
	}
	var known start.Cluster
	if err := files.ReadJSON(path, &known); err != nil {
		return err
	}
	if id := strconv.FormatUint(list.ClusterID, 16); known.ID != "" && known.ID != id {
		return fmt.Errorf("this host belongs to cluster %s, and its member to cluster %s", known.ID, id)
	}
	var endpoints []string
	for _, m := range list.Members {
		endpoints = append(endpoints, m.ClientURLs...)
	}
	if len(endpoints) == 0 {
		// The only member has started a moment ago.
		return nil
	}
	slices.Sort(endpoints)
	known.Endpoints, known.Listed = endpoints, true
	return errors.Join(files.WriteJSON(ctx, path, known), start.CommitAddresses(ctx, client, c.Endpoint, list, c.HostFolder))
}
