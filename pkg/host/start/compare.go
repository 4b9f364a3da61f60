package start

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"slices"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
)

// verdict is what the voters say about one member's data.
type verdict int

const (
	undecided verdict = iota
	agrees
	differs
)

// same is the vote of a voter that has the same data. Other votes are equal if their voters have equal data.
const same = "same"

// judge needs more than half of all voters, not of those that voted.
func judge(voters int, votes []string) verdict {
	count := map[string]int{}
	for _, vote := range votes {
		if count[vote]++; 2*count[vote] <= voters {
			continue
		}
		if vote == same {
			return agrees
		}
		return differs
	}
	return undecided
}

func votersOf(list etcdclient.MemberList) []etcdclient.Member {
	return slices.DeleteFunc(slices.Clone(list.Members), func(m etcdclient.Member) bool { return m.Learner })
}

// othersAreQuorum reports whether a cluster can have quorum without a member. The list itself does not prove it: the
// member's previous etcd may have answered.
func othersAreQuorum(list etcdclient.MemberList, self facts.MemberID) bool {
	m := list.Find(self)
	return m != nil && m.Learner || len(votersOf(list)) > 2
}

// hasher returns the hash of this member's data as a voter that has compacted up to a revision would compute it.
type hasher func(ctx context.Context, compacted int64) (uint32, error)

// compare polls the voters. If a majority has other data, it marks the data of this member and returns the error of mark.
func (c Config) compare(
	ctx context.Context, client *etcdclient.Client, list etcdclient.MemberList, self facts.MemberID, revision int64, own hasher,
) (verdict, error) {
	result, votes := c.poll(ctx, client, list, self, revision, own)
	if result == differs {
		return differs, c.mark(ctx, differsFile, fmt.Sprintf("at revision %d, the voters answered %q", revision, votes))
	}
	return result, nil
}

// poll asks one voter after the other for its hash at a revision, because each applies no writes while it hashes.
func (c Config) poll(
	ctx context.Context, client *etcdclient.Client, list etcdclient.MemberList, self facts.MemberID, revision int64, own hasher,
) (_ verdict, votes []string) {
	voters := votersOf(list)
	if slices.ContainsFunc(voters, func(m etcdclient.Member) bool { return m.ID == self }) {
		votes = append(votes, same)
	}
	for _, m := range voters {
		if m.ID == self || judge(len(voters), votes) != undecided {
			continue
		}
		theirs, err := c.hashOf(ctx, client, list.ClusterID, &m, revision)
		var ours uint32
		if err == nil {
			ours, err = own(ctx, theirs.Compacted)
		}
		switch {
		case errors.Is(err, etcdclient.ErrNoSuchRevision):
			votes = append(votes, "no such revision")
		case err != nil:
			c.logger().Info("Cannot compare the data with a voter", "voter", m.Name, "revision", revision, "error", err)
		case ours == theirs.Sum:
			votes = append(votes, same)
		default:
			votes = append(votes, fmt.Sprintf("hash %x from revision %d", theirs.Sum, theirs.Compacted))
		}
	}
	return judge(len(voters), votes), votes
}

func (c Config) hashOf(
	ctx context.Context, client *etcdclient.Client, cluster uint64, m *etcdclient.Member, revision int64,
) (etcdclient.Hash, error) {
	var size int64
	if info, err := os.Stat(DatabaseIn(c.DataDirectory)); err == nil {
		size = info.Size()
	}
	ctx, cancel := context.WithTimeout(ctx, etcdclient.DatabaseTimeout(size))
	defer cancel()
	return client.HashAt(ctx, cluster, m, revision)
}

// storedHashInterval is between two looks for the hash of a compaction.
const storedHashInterval = 10 * time.Second

// compactionTimeout is twice what the API servers need to compact past a revision twice.
const compactionTimeout = 30 * time.Minute

// CompareRunning compares the member at a client URL with the voters, once there is quorum and until a majority decides
// (R12.2). It reports whether the data differs. If so, the caller must stop etcd, and the next start asks for the
// member's removal. Of c it uses DataDirectory, TLS, Now and Log.
func CompareRunning(ctx context.Context, c Config, endpoint string) bool {
	client := etcdclient.New(etcdclient.Config{TLS: c.TLS})
	defer client.Close()
	var next time.Time
	// covers is the revision up to which the data may be from before this start.
	var covers int64
	backoff, asked := pause, 0
	overdue := c.Now().Add(compactionTimeout)
	for ; ctx.Err() == nil; rest(ctx) {
		list, err := client.MemberList(ctx, []string{endpoint})
		if err != nil {
			continue
		}
		// Hashes are expensive, so a retry comes early only if another voter has come up.
		running := countRunning(ctx, client, list)
		if running <= asked && c.Now().Before(next) {
			continue
		}
		_, status, err := client.Status(ctx, endpoint)
		if err != nil {
			continue
		}
		covers = cmp.Or(covers, status.Revision)
		result, revision, err := c.compareRunning(ctx, client, list, endpoint)
		switch {
		case result == agrees && (revision >= covers || len(list.Members) == 1):
			c.logger().Info("The data is the same as that of a majority of the voters")
			return false
		case result == differs:
			c.logger().Error("Stopping etcd", "error", err)
			return true
		case result == agrees || status.IsLarge() && revision == 0:
			if c.Now().After(overdue) {
				c.logger().Warn("The data has not been compared since the start: a large database needs the API servers' compactions "+
					"for that. The operator's daily comparison does not", "error", err)
				overdue = c.Now().Add(compactionTimeout)
			}
			// Later compactions will cover the rest, and asking for their hashes costs nothing.
			for range storedHashInterval / pause {
				rest(ctx)
			}
			continue
		}
		c.logger().Warn("No majority of the voters confirms the data yet", "retry", backoff, "error", err)
		next, backoff, asked = c.Now().Add(backoff), min(2*backoff, time.Hour), running
	}
	return false
}

func countRunning(ctx context.Context, client *etcdclient.Client, list etcdclient.MemberList) (running int) {
	for _, m := range votersOf(list) {
		if m.Started() {
			if _, _, err := client.Status(ctx, m.ClientURLs[0]); err == nil {
				running++
			}
		}
	}
	return running
}

// compareRunning also returns the revision that was compared; 0 for none.
func (c Config) compareRunning(
	ctx context.Context, client *etcdclient.Client, list etcdclient.MemberList, endpoint string,
) (verdict, int64, error) {
	if len(list.Members) == 1 {
		return agrees, 0, nil
	}
	revision, own, err := c.hashRunning(ctx, client, list, endpoint, 0)
	if err != nil {
		return undecided, 0, err
	}
	result, err := c.compare(ctx, client, list, list.AnsweredBy, revision, own)
	return result, revision, err
}

// Differs reports whether a majority of the voters has other data than the member at a client URL, which has given the
// list. It compares at a revision, or as hashRunning chooses for 0, and marks nothing. Of c it uses DataDirectory and Log.
func (c Config) Differs(ctx context.Context, client *etcdclient.Client, list etcdclient.MemberList, endpoint string, revision int64) bool {
	if !othersAreQuorum(list, list.AnsweredBy) {
		return false
	}
	revision, own, err := c.hashRunning(ctx, client, list, endpoint, revision)
	if err != nil {
		c.logger().Warn("Cannot compare the data with the voters", "error", err)
		return false
	}
	result, _ := c.poll(ctx, client, list, list.AnsweredBy, revision, own)
	return result == differs
}

// hashRunning hashes the data of the member at a client URL at a revision. For 0 that is the current one, or in a
// large database the latest whose hash is stored (R18.6).
func (c Config) hashRunning(
	ctx context.Context, client *etcdclient.Client, list etcdclient.MemberList, endpoint string, revision int64,
) (int64, hasher, error) {
	_, status, err := client.Status(ctx, endpoint)
	if err == nil && revision == 0 && status.IsLarge() {
		revision, err = client.PreviousCompaction(ctx, endpoint)
	}
	if err != nil {
		return 0, nil, err
	}
	revision = cmp.Or(revision, status.Revision)
	own, err := c.hashOf(ctx, client, list.ClusterID, list.Find(list.AnsweredBy), revision)
	return revision, func(_ context.Context, compacted int64) (uint32, error) {
		if compacted != own.Compacted {
			return 0, errors.New("etcd has compacted its history in the meantime")
		}
		return own.Sum, nil
	}, err
}
