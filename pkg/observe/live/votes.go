package live

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"

	"k8s.io/klog/v2"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
	"github.com/openshift/cluster-etcd-operator/pkg/host/serve"
	"github.com/openshift/cluster-etcd-operator/pkg/host/wal"
	"github.com/openshift/cluster-etcd-operator/pkg/observe"
)

// AskVotes returns Raft's configuration on the host with an address. The error is serve.ErrNotFound for a host of an
// older release.
type AskVotes func(ctx context.Context, address string) (serve.Votes, error)

// AskVotesWith asks on port 9980 with a client certificate.
func AskVotesWith(files etcdclient.TLSFiles) AskVotes {
	return func(ctx context.Context, address string) (serve.Votes, error) {
		config, err := files.Load()
		if err != nil {
			return serve.Votes{}, err
		}
		return serve.AskVotes(ctx, address, config)
	}
}

// readVotes finds out which of the listed voters Raft counts (rule R17.13). Neither answer can change later, so hosts
// are asked only when the operator has started, and when the list has a new voter that it did not promote.
func (l *observation) readVotes(ctx context.Context) {
	if l.AskVotes == nil || !l.Etcd.MemberList.Holds() {
		return
	}
	votes := map[facts.MemberID]facts.Fact{}
	for _, m := range l.Etcd.Members {
		switch {
		case m.Learner:
		case m.ID == l.Config.Etcd.LastPromoted():
			// etcd confirms only a promotion that Raft has applied. Each host would read hundreds of MB to say the same.
			votes[m.ID] = facts.True
		default:
			votes[m.ID] = l.votes[m.ID]
		}
	}
	if !allKnown(votes) && !l.askVotes(ctx, votes) {
		// An upgrade must not wait for hosts that have no way to answer before it.
		maps.DeleteFunc(votes, func(_ facts.MemberID, vote facts.Fact) bool { return vote == facts.Unknown })
	}
	l.votes, l.Etcd.Votes = votes, votes
}

func allKnown(votes map[facts.MemberID]facts.Fact) bool {
	return !slices.Contains(slices.Collect(maps.Values(votes)), facts.Unknown)
}

// askVotes fills in the unknown votes. It reports whether hosts were asked, and all are of a release that has the route.
func (l *observation) askVotes(ctx context.Context, votes map[facts.MemberID]facts.Fact) (supported bool) {
	ctx, cancel := context.WithTimeout(ctx, hostTimeout)
	defer cancel()
	type answer struct {
		serve.Votes
		from facts.MemberID
		err  error
	}
	answers, asked := make(chan answer, len(l.Etcd.Hosts)), 0
	supported = len(l.Etcd.Hosts) > 0
	nodes, _ := l.cachedNodes()
	for _, node := range nodes {
		host, reached := l.Etcd.Hosts[node.Name]
		if reached && host == (observe.Host{}) {
			supported = false
		}
		if member := host.Status.DataOf(l.Etcd.ClusterID); member != 0 {
			asked++
			go func() {
				votes, err := l.AskVotes(ctx, node.PeerAddress.String())
				answers <- answer{votes, member, err}
			}()
		}
	}
	for ; asked > 0 && !allKnown(votes); asked-- {
		switch a := <-answers; {
		case errors.Is(a.err, serve.ErrNotFound):
			supported = false
		case a.err != nil:
			klog.FromContext(ctx).Info("A host does not report Raft's configuration", "member", a.from, "reason", a.err.Error())
		default:
			for id, vote := range votes {
				if vote == facts.Unknown {
					votes[id] = l.judgeVote(id, a.from, a.Votes)
				}
			}
		}
	}
	return supported
}

// judgeVote says whether a listed voter has a vote, by the WAL of one member.
func (l *observation) judgeVote(id, from facts.MemberID, reported serve.Votes) facts.Fact {
	switch reported.Members[id.String()] {
	case wal.Voter:
		return facts.True
	case wal.Learner:
		// Only a WAL that has every entry behind the member list proves that there was no promotion.
		if listed := l.statusOf(l.listedBy).AppliedIndex; listed > 0 && min(reported.Index, l.statusOf(from).AppliedIndex) >= listed {
			return facts.False
		}
	case wal.PromotedAfterUpdate:
		var major, minor, patch int
		if _, err := fmt.Sscanf(l.statusOf(from).Version, "%d.%d.%d", &major, &minor, &patch); err == nil {
			return facts.Known(slices.Compare([]int{major, minor, patch}, []int{3, 6, 12}) >= 0)
		}
	}
	return facts.Unknown
}

// statusOf returns the zero Status for a member that has not reported one.
func (l *observation) statusOf(id facts.MemberID) etcdclient.Status {
	if p := facts.First(l.Etcd.Probes, func(p observe.Probe) bool { return p.Member == id }); p.Status != nil {
		return *p.Status
	}
	return etcdclient.Status{}
}
