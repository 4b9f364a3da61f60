package start

import (
	"context"
	"crypto/x509"
	"errors"
	"maps"
	"os"
	"path/filepath"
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

	// rebootLimit is how long a host may be off in the middle of a wait. After that the wait begins anew.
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
}

// reported is a host's last answer and its time. If the host has never answered, At is when it was first asked.
type reported struct {
	Revision
	At time.Time `json:"at"`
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
	if off := f.Now.Sub(before.Written); len(heard) == 0 && before.LastEntry.Equal(last) && off >= 0 && off < rebootLimit {
		maps.Copy(heard, before.Hosts)
	}

	for _, host := range c.otherHosts(endpoints, s.PeerURL) {
		f.Others = append(f.Others, Other{Name: host})
	}
	c.ask(ctx, client, &f)
	for i := range f.Others {
		o := &f.Others[i]
		if _, asked := heard[o.Name]; o.Answers || !asked {
			heard[o.Name] = reported{o.Record, f.Now}
		}
		o.Record, o.Heard = heard[o.Name].Revision, heard[o.Name].At
	}
	s.Later, s.Silent, s.Until = f.Holds()
	s.Alone = len(f.Others) == 0 && !f.Away
	if s.Later != "" || s.Silent != "" {
		// Without the file, a reboot only makes the wait longer.
		_ = files.WriteJSON(ctx, c.remembered(waitFile), wait{LastEntry: last, Written: f.Now, Hosts: heard})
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
		asked.Go(func() {
			record, err := RevisionRoute.Ask(ctx, o.Name, config)
			if config != nil && errors.As(err, new(x509.HostnameError)) {
				// That host has moved, and has no new certificate yet. Every member's certificate is for localhost too.
				moved := config.Clone()
				moved.ServerName = "localhost"
				record, err = RevisionRoute.Ask(ctx, o.Name, moved)
			}
			o.Record, o.Answers = record, err == nil
		})
		asked.Go(func() {
			header, _, err := client.Status(ctx, URL(o.Name, ClientPort))
			o.Serves = err == nil && header.ClusterID == f.Cluster
		})
	}
	asked.Wait()
}

// StartNow ends the present wait of this host for hosts that do not answer. It has no effect on a later wait, nor on a
// wait for a host that reports a restore.
func StartNow(ctx context.Context, directory, hostFolder string) error {
	last := lastEntry(directory)
	var present wait
	if err := files.ReadJSON(filepath.Join(hostFolder, waitFile), &present); err == nil && !present.LastEntry.Equal(last) || last.IsZero() {
		return errors.New("etcd on this host is not waiting for other hosts; `crictl logs` of container etcd shows what it does")
	}
	return files.WriteJSON(ctx, filepath.Join(hostFolder, releaseFile), wait{LastEntry: last})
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
