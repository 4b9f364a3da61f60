package start

import (
	"context"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
	"github.com/openshift/cluster-etcd-operator/pkg/host/files"
	"github.com/openshift/cluster-etcd-operator/pkg/host/serve"
	"github.com/openshift/cluster-etcd-operator/pkg/host/wal"
)

// doubt is how long etcd must be away before a backup may have been restored elsewhere, and how long silent hosts are waited for.
const doubt = 5 * time.Minute

// reported is a host's last answer and its time. If the host has never answered, at is when it was first asked.
type reported struct {
	Revision
	at time.Time
}

// askOthers finds out whether etcd may start on these data without a member list. Hosts that were lost when a backup was restored
// could otherwise come back together and form a quorum of the old cluster (rule R17.1). A host's last answer counts until it gives
// another: one lost answer must not revive that cluster.
func (c Config) askOthers(ctx context.Context, client *etcdclient.Client, heard map[string]reported, s *Situation, endpoints []string) {
	now := c.Now()
	// The last entry seems to be of the future if the clock went back. That proves nothing.
	if now.Sub(lastEntry(c.DataDirectory)).Abs() < doubt {
		return
	}
	var own Revision
	_ = files.ReadJSON(filepath.Join(c.DataDirectory, RevisionFile), &own)
	config, _ := c.TLS.Load()
	var silent, later []string
	served := false
	var mu sync.Mutex
	var asked sync.WaitGroup
	for _, endpoint := range endpoints {
		u, err := url.Parse(endpoint)
		if err != nil || URL(u.Hostname(), PeerPort) == s.PeerURL {
			continue
		}
		asked.Go(func() {
			host, answer := u.Hostname(), reported{at: now}
			header, _, unserved := client.Status(ctx, endpoint)
			unreported := serve.Ask(ctx, host, "/revision", config, &answer.Revision)
			mu.Lock()
			defer mu.Unlock()
			if _, asked := heard[host]; unreported == nil {
				heard[host] = answer
			} else if !asked {
				heard[host] = reported{at: now}
			}
			last := heard[host]
			switch {
			case unserved == nil && header.ClusterID == s.Data.Cluster:
				served = true
			case last.ClusterID != s.Data.Cluster && last.MaxRevision > own.MaxRevision:
				later = append(later, host)
			case unreported != nil && now.Sub(last.at) < doubt:
				silent = append(silent, host)
			}
		})
	}
	asked.Wait()
	// etcd serves only after it had quorum. A backup is not restored while a member of the old cluster runs.
	if !served {
		slices.Sort(silent)
		slices.Sort(later)
		s.Silent, s.Later = strings.Join(silent, ", "), strings.Join(later, ", ")
	}
}

// lastEntry returns when etcd has written to its log last.
func lastEntry(directory string) (last time.Time) {
	logs, _ := wal.Files(directory)
	for _, log := range logs {
		if at := modified(log); at.After(last) {
			last = at
		}
	}
	return last
}

// modified returns when a file was written last; zero if it is not there.
func modified(path string) (at time.Time) {
	if info, err := os.Stat(path); err == nil {
		at = info.ModTime()
	}
	return at
}
