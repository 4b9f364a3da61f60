package start

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
	"github.com/openshift/cluster-etcd-operator/pkg/host/files"
	"github.com/openshift/cluster-etcd-operator/pkg/host/wal"
)

const (
	// waitFile and releaseFile are beside ClusterFile, and each has a wait.
	waitFile    = "wait.json"
	releaseFile = "start-now.json"

	// rebootLimit is how long a host may be off in the middle of a wait. After that the five minutes begin anew.
	rebootLimit = 15 * time.Minute
	// restartTimeout is how long an ordinary restart waits for the other hosts' answers.
	restartTimeout = time.Second
)

// wait is the state of a wait for other hosts, kept on the disk so that it survives a reboot.
type wait struct {
	// LastEntry identifies the wait: as soon as etcd has written to its WAL again, the file is void.
	LastEntry time.Time           `json:"lastEntry"`
	Written   time.Time           `json:"written,omitzero"`
	Hosts     map[string]reported `json:"hosts,omitempty"`
	// Later are the hosts that have reported a restore, as Fence.Holds names them.
	Later string `json:"later,omitempty"`
}

// reported is a host's last answer and its time. If the host has never answered, At is when it was first asked.
type reported struct {
	Revision
	At        time.Time `json:"at"`
	Untrusted bool      `json:"untrusted,omitempty"`
}

// askOthers finds the facts of the Fence, and puts its answer into s. heard has the earlier answers of this process.
func (c Config) askOthers(ctx context.Context, client *etcdclient.Client, heard map[string]reported, s *Situation, endpoints []string) {
	last := lastEntry(c.DataDirectory)
	f := Fence{Cluster: s.Data.Cluster, Now: c.Now()}
	// The last entry seems to be of the future if the clock went back. That proves nothing.
	f.Away = f.Now.Sub(last).Abs() >= doubt
	// Each of these files only adds to what is known, so a damaged one counts as missing.
	var before, release wait
	_ = files.ReadJSON(filepath.Join(c.DataDirectory, RevisionFile), &f.Record)
	_ = files.ReadJSON(c.remembered(waitFile), &before)
	_ = files.ReadJSON(c.remembered(releaseFile), &release)
	f.Released = !last.IsZero() && release.LastEntry.Equal(last)
	if len(heard) == 0 && before.LastEntry.Equal(last) {
		for host, r := range before.Hosts {
			if off := f.Now.Sub(before.Written); off < 0 || off >= rebootLimit {
				r.At = f.Now
			}
			heard[host] = r
		}
	}

	for _, host := range c.otherHosts(endpoints, s.PeerURL) {
		f.Others = append(f.Others, Other{Name: host})
	}
	c.ask(ctx, client, &f)
	for i := range f.Others {
		o := &f.Others[i]
		r, asked := heard[o.Name]
		switch {
		// Anybody can send a record that is not verified, so it may hold etcd back, but never lets it start sooner.
		case o.Answers, o.Record.ClusterID != 0 && f.isLater(o.Record):
			r = reported{Revision: o.Record, At: f.Now}
		case !asked:
			r.At = f.Now
		}
		r.Untrusted = o.Untrusted || r.Untrusted && o.Record.ClusterID == 0
		heard[o.Name] = r
		o.Record, o.Heard, o.Untrusted = r.Revision, r.At, r.Untrusted
		// A host that has answered since it was named is not lost.
		o.Lost = f.Released && release.Hosts[o.Name].At.Equal(r.At)
	}
	s.Later, s.Silent, s.Until = f.WaitsFor()
	s.Alone = len(f.Others) == 0 && !f.Away
	if s.Later != "" || s.Silent != "" {
		// Without the file, a reboot only makes the wait longer.
		_ = files.WriteJSON(ctx, c.remembered(waitFile), wait{LastEntry: last, Written: f.Now, Hosts: heard, Later: s.Later})
	}
}

// ask asks all other hosts at once.
func (c Config) ask(ctx context.Context, client *etcdclient.Client, f *Fence) {
	if !f.Away {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(ctx, restartTimeout)
		defer cancel()
	}
	config, _ := c.TLS.Load()
	var asked sync.WaitGroup
	for i := range f.Others {
		o := &f.Others[i]
		asked.Go(func() { o.Record, o.Answers, o.Untrusted = AskRevision(ctx, o.Name, config) })
		asked.Go(func() {
			header, _, err := client.Status(ctx, URL(o.Name, ClientPort))
			o.Serves = err == nil && header.ClusterID == f.Cluster
		})
	}
	asked.Wait()
}

// StartNow ends the present wait of this host for hosts that do not answer. It has no effect on a later wait, and
// refuses if a host has reported a restore.
func StartNow(ctx context.Context, directory, hostFolder string) error {
	return StartWithout(ctx, directory, hostFolder, nil)
}

// StartWithout is StartNow, and also gives up the clusters that were restored on lost hosts, named by their addresses.
func StartWithout(ctx context.Context, directory, hostFolder string, lost []string) error {
	last := lastEntry(directory)
	var present wait
	if err := files.ReadJSON(filepath.Join(hostFolder, waitFile), &present); err == nil && !present.LastEntry.Equal(last) || last.IsZero() {
		return errors.New("etcd on this host is not waiting for other hosts; `crictl logs` of container etcd shows what it does")
	}
	release := wait{LastEntry: last, Hosts: map[string]reported{}}
	for host := range strings.FieldsSeq(strings.ReplaceAll(present.Later, ",", "")) {
		switch r := present.Hosts[host]; {
		case r.At.Equal(present.Written):
			return fmt.Errorf("%s has a restored cluster, and is up: the old cluster must not start beside it. "+
				"This host rejoins that cluster by itself; if it has lost quorum for good, run quorum-restore.sh on %[1]s", host)
		case !slices.Contains(lost, host):
			return fmt.Errorf("%s has reported a restored cluster, and no longer answers: bring it back. "+
				"If it is gone for good, add --lost %[1]s to start the old cluster, without the writes of the restored one", host)
		default:
			release.Hosts[host] = r
		}
	}
	return files.WriteJSON(ctx, filepath.Join(hostFolder, releaseFile), release)
}

// lastEntry returns when etcd has written to its log last.
func lastEntry(directory string) (last time.Time) {
	logs, _ := wal.Files(directory)
	for _, log := range logs {
		if info, err := os.Stat(log); err == nil && info.ModTime().After(last) {
			last = info.ModTime()
		}
	}
	return last
}
