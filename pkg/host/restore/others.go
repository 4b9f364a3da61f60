package restore

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net"
	"net/url"
	"slices"
	"strconv"
	"sync"
	"time"

	"golang.org/x/sys/unix"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	decide "github.com/openshift/cluster-etcd-operator/pkg/decide/restore"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
	"github.com/openshift/cluster-etcd-operator/pkg/host/serve"
	"github.com/openshift/cluster-etcd-operator/pkg/host/start"
)

const (
	// elects is how long a cluster with quorum may take until it has a leader again, and hears how long a member may take to hear
	// that it was removed.
	elects = 10 * time.Second
	hears  = 5 * time.Second
)

// situation finds out who else could go on with the old cluster. list is nil if that has no quorum, or this host no vote.
func (r *restoring) situation(ctx context.Context) (s decide.Situation, list *etcdclient.MemberList, err error) {
	var disk unix.Statfs_t
	if err := unix.Statfs(r.DataDirectory, &disk); err != nil {
		return s, nil, fmt.Errorf("read free space: %w", err)
	}
	s.Free, s.Need, s.Own = int64(disk.Bavail)*disk.Bsize, r.need, r.own
	list = r.list(ctx)
	s.Recorded = r.last.MaxRevision
	if _, status, err := r.client.Status(ctx, r.Endpoint); err == nil {
		s.Revision = status.Revision
	} else if r.own || r.DryRun || s.Recorded == 0 {
		// Not otherwise: the cluster is down meanwhile, and the data may be damaged.
		s.Revision = r.stored()
	}
	if list == nil {
		s.Others, err = r.remembered(ctx)
		return s, nil, err
	}
	s.Quorum = facts.True
	probes, err := r.client.Probe(ctx, *list)
	if err != nil {
		return s, nil, err
	}
	for _, p := range probes {
		if p.ID != list.AnsweredBy && !p.Learner {
			s.Others = append(s.Others, decide.Host{Name: cmp.Or(p.Name, p.ID.String()), Member: p.ID, Runs: facts.Known(p.Err == nil)})
		}
	}
	return s, list, nil
}

// list returns the member list of the old cluster, if the voter on this host can serve one.
func (r *restoring) list(ctx context.Context) *etcdclient.MemberList {
	ctx, cancel := context.WithTimeout(ctx, elects)
	defer cancel()
	for {
		list, err := r.client.MemberList(ctx, []string{r.Endpoint})
		if err == nil {
			return &list
		}
		if !errors.Is(err, etcdclient.ErrCannotServe) {
			return nil
		}
		select {
		case <-time.After(pause):
		case <-ctx.Done():
			return nil
		}
	}
}

// remembered returns the other hosts that this one remembers.
func (r *restoring) remembered(ctx context.Context) ([]decide.Host, error) {
	if len(r.cluster.Endpoints) == 0 {
		return nil, fmt.Errorf("this host does not remember who else is a member: %s in %s names nobody", start.ClusterFile, r.HostFolder)
	}
	var others []decide.Host
	var addresses []string
	for _, endpoint := range r.cluster.Endpoints {
		u, err := url.Parse(endpoint)
		if err != nil {
			return nil, fmt.Errorf("read %s in %s: %w", start.ClusterFile, r.HostFolder, err)
		}
		if address := u.Hostname(); address != r.address {
			name := r.nameOf(endpoint, address)
			lost := slices.Contains(r.Lost, name) || slices.Contains(r.Lost, address)
			others, addresses = append(others, decide.Host{Name: name, Lost: lost}), append(addresses, address)
		}
	}
	var asked sync.WaitGroup
	for i := range others {
		asked.Go(func() { others[i].Recorded = r.recorded(ctx, addresses[i]) })
		asked.Go(func() {
			others[i].Runs, others[i].Revision = r.runs(ctx, addresses[i])
			if _, status, err := r.client.Status(ctx, start.URL(addresses[i], start.ClientPort)); err == nil {
				others[i].Revision = status.Revision
			}
		})
	}
	asked.Wait()
	return others, nil
}

// recorded asks a host for the highest revision that it has on record; 0 if it reports none.
func (r *restoring) recorded(ctx context.Context, address string) int64 {
	var record start.Revision
	if config, err := r.TLS.Load(); err == nil {
		_ = serve.Ask(ctx, address, "/revision", config, &record)
	}
	return record.MaxRevision
}

// nameOf finds the name of a member in the backup. A later one has only its address.
func (r *restoring) nameOf(endpoint, address string) string {
	for _, m := range r.contents.Members {
		if m.Name != "" && slices.Contains(m.ClientURLs, endpoint) {
			return m.Name
		}
	}
	return address
}

// runs asks a host for its etcd, and if that is disabled, for the revision of its data. Without quorum a member that has started
// listens for other members only.
func (r *restoring) runs(ctx context.Context, address string) (facts.Fact, int64) {
	config, err := r.TLS.Load()
	if err != nil {
		return facts.Unknown, 0
	}
	var asked sync.WaitGroup
	var listens [2]bool
	for i, port := range []int{start.ClientPort, start.PeerPort} {
		asked.Go(func() {
			presented, _ := etcdclient.Meet(ctx, net.JoinHostPort(address, strconv.Itoa(port)), config.Certificates[0])
			listens[i] = presented != nil
		})
	}
	var disabled start.Disabled
	own, err := clusterOf(r.data, r.HostFolder)
	if err == nil {
		err = serve.Ask(ctx, address, "/disabled", config, &disabled)
	}
	asked.Wait()
	switch {
	case listens[0] || listens[1]:
		return facts.True, 0
	case err == nil && disabled.Cluster != "" && disabled.Cluster == own && !disabled.Restores:
		// etcd does not start there with the data of the old cluster.
		return facts.False, disabled.Revision
	}
	return facts.Unknown, 0
}

// ask refuses early what will not be possible.
func (r *restoring) ask(ctx context.Context) error {
	s, _, err := r.situation(ctx)
	if err != nil {
		return err
	}
	d := decide.Decide(s)
	if d.Step == decide.Refuse {
		return refusal(d.Why)
	}
	r.newest, r.silent = decide.Newest(s)
	if s.Revision == 0 {
		r.silent = append(r.silent, r.Node)
	}
	for _, h := range s.Others {
		if s.Quorum.Holds() {
			fmt.Fprintf(r.Out, "The old cluster still serves. The member on %s will be removed from it.\n", h.Name)
		}
	}
	return nil
}

// takeVotes leaves this host as the only one that could go on with the old cluster.
func (r *restoring) takeVotes(ctx context.Context) error {
	const attempts = 20
	var gone []etcdclient.Member
	refused := 0
	for {
		s, list, err := r.situation(ctx)
		if err != nil {
			return err
		}
		if list == nil && len(gone) > 0 {
			return errors.New("the old cluster has no leader since members were removed from it; call this command again")
		}
		d := decide.Decide(s)
		switch d.Step {
		case decide.Refuse:
			return refusal(d.Why)
		case decide.Restore:
			r.hear(ctx, gone)
			return nil
		}
		if refused < attempts/2 {
			// Later it does without: only a power cut in the wrong moment would do harm then.
			err = r.lead(ctx, *list)
		}
		if err == nil {
			err = r.client.Remove(ctx, etcdclient.Change{Endpoints: []string{r.Endpoint}, Judged: list.Judged(), Through: list.AnsweredBy}, d.Member)
		}
		if err == nil {
			fmt.Fprintf(r.Out, "The member on %s was removed from the old cluster.\n", d.Why[0].Subject)
			gone = append(gone, *list.Find(d.Member))
			continue
		}
		// The list may have changed, or a connection be too new for etcd.
		if refused++; refused == attempts || ctx.Err() != nil {
			return err
		}
		time.Sleep(pause)
	}
}

// lead makes the member on this host the leader. etcd brings to the disk that a member was removed with the next entry of its log, and
// when the leader itself is removed, there is none for a second or two. If this host lost power then, its member would wait for the vote
// of one that is gone.
func (r *restoring) lead(ctx context.Context, list etcdclient.MemberList) error {
	_, status, err := r.client.Status(ctx, r.Endpoint)
	if err != nil || status.Leader == 0 || status.Leader == list.AnsweredBy {
		return err
	}
	return r.client.MoveLeader(ctx, etcdclient.Change{Endpoints: []string{r.Endpoint}, Judged: list.Judged(), Through: status.Leader}, list.AnsweredBy)
}

// hear gives members time to hear that they were removed: they end, and their hosts set the data aside. One that does not hear of it
// cannot go on alone.
func (r *restoring) hear(ctx context.Context, gone []etcdclient.Member) {
	ctx, cancel := context.WithTimeout(ctx, hears)
	defer cancel()
	for _, m := range gone {
		for ctx.Err() == nil && len(m.ClientURLs) > 0 {
			if _, _, err := r.client.Status(ctx, m.ClientURLs[0]); err != nil {
				break
			}
			time.Sleep(pause)
		}
	}
}
