package restore

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
	decide "github.com/openshift/cluster-etcd-operator/pkg/decide/restore"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
	"github.com/openshift/cluster-etcd-operator/pkg/host/files"
	"github.com/openshift/cluster-etcd-operator/pkg/host/start"
	"github.com/openshift/cluster-etcd-operator/pkg/host/wal"
)

const (
	// elects is how long a cluster with quorum may take until it has a leader again, and hears how long a member may take to hear
	// that it was removed.
	elects = 10 * time.Second
	hears  = 5 * time.Second
)

// situation finds out who else could go on with the old cluster. list is nil if that has no quorum, or this host no vote.
func (r *restoring) situation(ctx context.Context) (s decide.Situation, list *etcdclient.MemberList, err error) {
	if s.Free, err = files.Free(r.DataDirectory); err != nil {
		return s, nil, err
	}
	s.Need, s.Own, s.OneMember, s.Force = r.need, r.own, r.OneMember, r.overrides(reason.LaterDataElsewhere)
	s.Strangers = slices.Contains(r.Override, string(reason.RestoreFindsStranger))
	if r.first.MaxRevision > 0 {
		s.Ceiling, s.Rotated = r.highest+margin/2, r.readSecrets() != r.secrets
	}
	list = r.list(ctx)
	s.Recorded = r.last.MaxRevision
	if _, status, err := r.client.Status(ctx, r.Endpoint); err == nil {
		s.Revision = status.Revision
	} else if r.own || r.DryRun || s.Recorded == 0 {
		// Not otherwise: the cluster is down meanwhile, and the data may be damaged.
		s.Revision = r.stored().Revision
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
		if err == nil && r.lacksVote(list.AnsweredBy) {
			// It can never lead, and Raft would panic at the removal of the last voter.
			return nil
		}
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

// lacksVote reports whether this host's WAL has its member as a learner, whatever the member list says (rule R17.13).
// A WAL that cannot be read must not prevent a restore.
func (r *restoring) lacksVote(self facts.MemberID) bool {
	votes, _, _ := wal.ReadVotes(r.DataDirectory)
	vote, known := votes[uint64(self)]
	return known && vote != wal.Voter
}

// ask refuses early what will not be possible.
func (r *restoring) ask(ctx context.Context) error {
	s, _, err := r.situation(ctx)
	if err == nil && r.awaitPods(ctx, s) {
		s, _, err = r.situation(ctx)
	}
	if err != nil {
		return err
	}
	for _, name := range r.Lost {
		if !s.Quorum.Holds() && r.addressOf(ctx, name) == "" {
			fmt.Fprintf(r.Out, "WARNING: --lost %s has no effect: this host knows no other member with that name or address.\n", name)
		}
	}
	r.found, r.lagging = s, !s.Quorum.Holds()
	r.refuse(decide.Refusals(s)...)
	if needless := (reason.Finding{Reason: reason.QuorumNotLost}); slices.Contains(r.refused, needless) {
		// The remedies of other refusals would stop members, or their repair.
		r.refused = []reason.Finding{needless}
		return errRefused
	}
	if r.isLoneArbiter() {
		r.refuse(reason.Finding{Reason: reason.OnlyArbiterLeft})
	}
	r.newest, r.silent = decide.Newest(s)
	r.newest = max(r.newest, r.recordedByFormer(ctx))
	if s.Revision == 0 {
		r.silent = append(r.silent, r.Node)
	}
	if len(r.refused) > 0 {
		return nil
	}
	for _, f := range decide.Ahead(s) {
		fmt.Fprintf(r.Out, "WARNING: %s. Those changes will be lost.\n", f.Message())
	}
	r.noteLatest(s)
	for _, h := range s.Others {
		if s.Quorum.Holds() {
			fmt.Fprintf(r.Out, "The old cluster is still serving. The member on %s will be removed from it.\n", h.Name)
		}
	}
	return nil
}

// isLoneArbiter reports whether no host that can run an API server is known to be left.
func (r *restoring) isLoneArbiter() bool {
	return slices.Contains(r.cluster.Arbiters, r.Node) && !r.found.Quorum.Holds() &&
		!slices.ContainsFunc(r.found.Others, func(h decide.Host) bool { return h.Answers || h.Runs != facts.Unknown })
}

// noteLatest remembers, for an undo, which other host has the latest data.
func (r *restoring) noteLatest(s decide.Situation) {
	for _, h := range s.Others {
		if revision := max(h.Revision, h.Recorded); revision > r.next.Latest.Revision && !h.Outvoted {
			r.next.Latest = start.Latest{Host: h.Name, Revision: revision}
		}
	}
}

// takeVotes leaves this host as the only one that could go on with the old cluster.
func (r *restoring) takeVotes(ctx context.Context) error {
	const attempts = 20
	var gone []etcdclient.Member
	refused, awaited := 0, false
	for {
		s, list, err := r.situation(ctx)
		if err != nil {
			return err
		}
		if list == nil && len(gone) > 0 {
			return errors.New("the old cluster has no leader since members were removed from it; run this command again")
		}
		d := decide.Decide(s)
		switch d.Step {
		case decide.Refuse:
			// The old cluster may have served until a moment ago.
			if awaited || list != nil || !r.awaitPods(ctx, s) {
				return refusal(d.Why)
			}
			awaited = true
			continue
		case decide.Restore:
			r.noteLatest(s)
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
			// A member that has applied its own removal panics when it is asked for its status.
			if _, err := r.client.Count(ctx, m.ClientURLs[0], 0); err != nil {
				break
			}
			time.Sleep(pause)
		}
	}
}
