package membership

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/klog/v2"

	"github.com/openshift/cluster-etcd-operator/pkg/decide"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/gate"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/membership"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
	"github.com/openshift/cluster-etcd-operator/pkg/internal/timeouts"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass"
)

const (
	// Name is the controller's name and the prefix of its conditions.
	Name = "ClusterMemberController"

	// listSettleTime is the least time between the two member lists that show what became of a change (rule R10.2).
	listSettleTime = timeouts.ListSettle
	// A new learner is probed every learnerInterval during its first learnerWindow. No object changes when it has started,
	// and the kubelet reports its pod as ready only seconds later.
	learnerInterval, learnerWindow = 500 * time.Millisecond, 30 * time.Second
	// snapshotPollInterval takes their place while the learner receives and opens the database.
	snapshotPollInterval = 5 * time.Second
	// leaderMoveRetry is the least time between two attempts to move leadership off a voter that is to be removed.
	leaderMoveRetry = 15 * time.Second
	// maxRefusalBackoff bounds the wait before a call that etcd refused is sent again.
	maxRefusalBackoff = 15 * time.Second
)

type controller struct {
	*pass.Operator
	calls          pass.Calls
	unknownOutcome unknownOutcome
	openCallTimers openCallTimers
	// failedLeaderMoveFrom is the last member that failed to transfer leadership before its removal, and failedAt when.
	failedLeaderMoveFrom facts.MemberID
	failedAt             time.Time
	// lastEtcdRefusal is that of a recorded call. Its record starts the next pass at once, so a call that is refused
	// again and again waits until retryAt.
	lastEtcdRefusal reason.Finding
	retryAt         time.Time
	backoff         time.Duration
	// changedAt is when the last change was answered: a pass that began before shows the member list from before.
	changedAt time.Time
	// snapshotSeenAt is when a learner was last seen busy with its snapshot.
	snapshotSeenAt time.Time

	blockedRemovalEvents, duplicatePeerEvents eventThrottle
}

// New returns the controller, which changes etcd's members through a client while lease returns nil.
func New(o *pass.Operator, etcd *etcdclient.Client, lease func(context.Context) error) pass.Controller {
	c := &controller{
		Operator: o, calls: pass.Calls{Operator: o, Etcd: etcd, Lease: lease},
		blockedRemovalEvents: eventThrottle{}, duplicatePeerEvents: eventThrottle{},
	}
	return pass.Controller{Name: Name, Act: c.act}
}

// act makes the change that a pass decided, and says what is under way and what is waited for.
func (c *controller) act(ctx context.Context, p *pass.Pass) pass.Result {
	c.unknownOutcome.observeList(&p.Snapshot, c.Clock.Now())
	r := pass.Result{Unread: p.Membership.Reason.Is(reason.UnknownFact)}
	wait := c.carryOut(ctx, p, &r)
	c.forgetExpiredCalls(ctx, p, &r)
	r.Next = cmp.Or(r.Next, c.nextProbeOfLearner(p), deathConfirmedAt(p))
	r.Findings = findingLines(p, wait)
	if !r.Unread {
		r.Progress = progressLines(p, wait)
	}
	if !slices.ContainsFunc(r.Errors, func(err error) bool { return errors.Is(err, pass.ErrUnmanaged) }) {
		c.recordRefusals(p)
	}
	return r
}

// carryOut makes the change unless something that it rests on does not hold any more. It returns what the change waits for;
// the zero value when it was made, or nothing was decided. It keeps invariant I2: one change a pass, and none from a pass that
// began before the last change was answered.
func (c *controller) carryOut(ctx context.Context, p *pass.Pass, r *pass.Result) (wait reason.Finding) {
	d := &p.Membership
	switch {
	case d.Action == membership.Wait && d.MoveLeaderTo == 0:
		return reason.Finding{}
	case p.Snapshot.ObservedAt.Before(c.changedAt):
		r.Again = true
		return reason.Finding{}
	case !c.unknownOutcome.settled:
		r.Next = c.unknownOutcome.secondListAt()
		return waitFor(d, reason.ChangeOutcomeUnknown)
	}
	view := facts.NewView(&p.Snapshot)
	change := etcdclient.Change{Endpoints: p.Endpoints, Judged: etcdclient.Judged{ClusterID: d.ClusterID, Digest: d.MemberDigest}}
	// After a transfer that failed, etcd elects a leader by itself, unless that could leave a voter out (rule R6.7).
	if d.MoveLeaderTo != 0 && (c.failedLeaderMoveFrom != d.Member || !gate.AnyCanLead(view, view.Member(d.Member))) {
		return c.moveLeader(ctx, p, change, r)
	}
	if d.Action == membership.Wait {
		return reason.Finding{}
	}
	if c.lastEtcdRefusal.Subject == d.Subject && c.Clock.Now().Before(c.retryAt) {
		r.Next = c.retryAt
		return c.lastEtcdRefusal
	}
	change.Through = voterToAsk(view, d)
	if change.Through == 0 && d.Action == membership.PromoteLearner {
		return waitFor(d, reason.LeaderUnknown)
	}
	if d.Action == membership.PromoteLearner || d.Reason == reason.RemovingReplacedMember {
		unlock, err := c.LockLearners()
		if err != nil {
			return postpone(d, err, r)
		}
		defer unlock()
	}
	confirmed, err := c.Confirm(ctx, p)
	if err == nil && !isSameChange(d, &confirmed.Membership) {
		err = confirmed.WhyNotConfirmed()
	}
	if err != nil {
		return postpone(d, err, r)
	}
	return c.handleAnswer(ctx, p, c.sendChange(ctx, p, change, &confirmed.Membership), r)
}

// deathConfirmedAt returns when the wait of rule R6.1 ends for a member; the zero time if none waits.
func deathConfirmedAt(p *pass.Pass) time.Time {
	for _, refused := range p.Membership.Refused {
		if m := facts.NewView(&p.Snapshot).Member(refused.Member); m != nil && refused.Reason == reason.WaitingToConfirmMemberIsDead {
			return p.Snapshot.ObservedAt.Add(time.Duration(refused.Need)*time.Second - m.UnhealthyFor)
		}
	}
	return time.Time{}
}

// nextProbeOfLearner returns when a learner or its host, which is starting, is probed again; the zero time if there is none.
func (c *controller) nextProbeOfLearner(p *pass.Pass) time.Time {
	since := c.changedAt
	switch joining := decide.Joining(&p.Membership); joining.Reason {
	case reason.ReceivingSnapshot, reason.LearnerOpensDatabase:
		c.snapshotSeenAt = c.Clock.Now()
		return c.snapshotSeenAt.Add(snapshotPollInterval)
	case reason.EtcdContainerNotRunning:
		since = facts.First(p.Objects.Pods.Items, func(pod corev1.Pod) bool { return pod.Name == "etcd-"+joining.Subject }).CreationTimestamp.Time
		fallthrough
	case reason.WaitingForLearnerToStart, reason.LearnerNotHealthy, reason.WaitingForLearnerToCatchUp, reason.LearnerCannotCarry:
		if min(c.Clock.Since(since).Abs(), c.Clock.Since(c.snapshotSeenAt)) < learnerWindow {
			return c.Clock.Now().Add(learnerInterval)
		}
	}
	return time.Time{}
}

// isSameChange reports whether two decisions are to make the same change.
func isSameChange(a, b *membership.Decision) bool {
	return a.Action == b.Action && a.Target == b.Target && a.PeerURL == b.PeerURL && a.MoveLeaderTo == b.MoveLeaderTo
}

func waitFor(d *membership.Decision, why reason.Reason) reason.Finding {
	return reason.Finding{Reason: why, Subject: d.Subject}
}

// postpone leaves a change to the next pass.
func postpone(d *membership.Decision, err error, r *pass.Result) (wait reason.Finding) {
	r.Fail(err)
	if outdated, ok := errors.AsType[pass.Outdated](err); ok {
		wait = waitFor(d, reason.DecidedAnew)
		wait.Other = outdated.Error()
	}
	return wait
}

// moveLeader asks the subject of a removal to transfer leadership. A later pass removes it: with another leader, other
// voters may be healthy (rule R21.3).
func (c *controller) moveLeader(ctx context.Context, p *pass.Pass, change etcdclient.Change, r *pass.Result) (wait reason.Finding) {
	d := &p.Membership
	wait = waitFor(d, reason.WaitingForLeaderMove)
	if c.failedLeaderMoveFrom == d.Member && c.Clock.Since(c.failedAt) < leaderMoveRetry {
		// Each attempt blocks writes for up to an election timeout.
		return wait
	}
	confirmed, err := c.Confirm(ctx, p)
	if err == nil && (confirmed.Membership.Member != d.Member || confirmed.Membership.MoveLeaderTo != d.MoveLeaderTo) {
		err = confirmed.WhyNotConfirmed()
	}
	if err != nil {
		return postpone(d, err, r)
	}
	change.Through = d.Member
	err = c.calls.Send(ctx, func(ctx context.Context) error { return c.calls.Etcd.MoveLeader(ctx, change, d.MoveLeaderTo) })
	switch {
	case errors.Is(err, pass.ErrLeaseNotFresh):
		return c.handleAnswer(ctx, p, err, r)
	case err != nil:
		klog.FromContext(ctx).Error(err, "leadership was not transferred", "from", d.Member, "to", d.MoveLeaderTo)
		c.failedLeaderMoveFrom, c.failedAt = d.Member, c.Clock.Now()
	default:
		klog.FromContext(ctx).Info("leadership moved", "from", d.Member, "to", d.MoveLeaderTo)
	}
	c.changedAt, r.Again = c.Clock.Now(), true
	return wait
}

// sendChange lists the members once more, compares and writes.
func (c *controller) sendChange(ctx context.Context, p *pass.Pass, change etcdclient.Change, d *membership.Decision) error {
	switch d.Action {
	case membership.AddLearner:
		return c.calls.Send(ctx, func(ctx context.Context) error {
			_, err := c.calls.Etcd.AddLearner(ctx, change, []string{d.PeerURL})
			return err
		})
	case membership.PromoteLearner:
		return c.calls.Promote(ctx, p, change, d.Member)
	case membership.RemoveMember:
		return c.calls.Remove(ctx, p, change, d.Permit)
	case membership.UpdatePeerURL:
		return c.calls.Send(ctx, func(ctx context.Context) error { return c.calls.Etcd.UpdatePeerURL(ctx, change, d.Member, d.PeerURL) })
	default:
		return fmt.Errorf("carry out decision: %q is not a known action", d.Action)
	}
}

// retryableErrors are errors of etcd that mean: nothing was changed, try again later.
var retryableErrors = []error{etcdclient.ErrNotInSync, etcdclient.ErrQuorumAtRisk, etcdclient.ErrTooManyLearners}

// handleAnswer says what the answer to a change means.
func (c *controller) handleAnswer(ctx context.Context, p *pass.Pass, err error, r *pass.Result) (wait reason.Finding) {
	d := &p.Membership
	log := klog.FromContext(ctx).WithValues("action", d.Action, "member", d.Member, "name", d.Name, "node", d.Node, "machine", d.Machine, "peerURL", d.PeerURL)
	switch {
	case err == nil:
		log.Info("member list changed")
		c.backoff = 0
		c.changedAt, r.Again = c.Clock.Now(), true
		c.recordEvent(p, d.Machine, eventOf[d.Action], d.Message())
		return reason.Finding{}
	case errors.Is(err, pass.ErrLeaseNotFresh):
		log.Error(err, "membership change not sent")
		return waitFor(d, reason.LeaseNotFresh)
	case errors.Is(err, etcdclient.ErrOutcomeUnknown):
		log.Error(err, "the outcome of the membership change is not known")
		c.changedAt, r.Again = c.Clock.Now(), true
		c.unknownOutcome.begin(c.changedAt)
		c.openCallTimers.Reset()
		c.recordEvent(p, d.Machine, eventOf[d.Action], d.Message()+"; the outcome is not known")
		return waitFor(d, reason.ChangeOutcomeUnknown)
	case errors.Is(err, etcdclient.ErrAlreadyExists):
		message := fmt.Sprintf("a member with peer URL %s exists", d.PeerURL)
		if len(c.duplicatePeerEvents.dueSubjects(map[string]string{d.PeerURL: message}, c.Clock.Now())) > 0 {
			c.recordEvent(p, d.Machine, eventAlreadyAdded, message)
		}
		return postpone(d, pass.Outdated(message), r)
	case errors.Is(err, etcdclient.ErrSetChanged), errors.Is(err, etcdclient.ErrMemberNotFound), errors.Is(err, etcdclient.ErrNotLearner):
		return postpone(d, pass.Outdated("the etcd member list has changed since the decision"), r)
	}
	for _, refusal := range retryableErrors {
		if errors.Is(err, refusal) {
			log.V(2).Info("etcd refused the change", "reason", err.Error())
			wait = waitFor(d, reason.RefusedByEtcd)
			wait.Other = refusal.Error()
			if d.Action == membership.PromoteLearner || d.Action == membership.RemoveMember {
				c.lastEtcdRefusal, c.retryAt, c.backoff = wait, c.Clock.Now().Add(c.backoff), min(2*c.backoff+time.Second, maxRefusalBackoff)
			}
			return wait
		}
	}
	return postpone(d, err, r)
}

// voterToAsk returns the member that a change is asked of: a healthy voter that is not its subject (rule R6), the leader if
// it is one. A promotion is asked of nobody else, since only the leader knows how far a learner is. 0 when there is none.
func voterToAsk(view *facts.View, d *membership.Decision) facts.MemberID {
	var best facts.MemberID
	bestRank := 0
	for _, m := range view.SortedMembers {
		if m.Learner || !m.IsHealthy() || m.ID == d.Member {
			continue
		}
		rank := 1
		switch {
		case m.OldAddress && d.Action != membership.PromoteLearner:
			// A change is sent to the client URL in the member list, which may lead nowhere.
		case m.ID == d.MoveLeaderTo:
			rank = 4
		case m.ID == view.Leader:
			rank = 3
		case !m.Leaves():
			rank = 2
		}
		if rank > bestRank {
			best, bestRank = m.ID, rank
		}
	}
	if d.Action == membership.PromoteLearner && best != view.Leader {
		return 0
	}
	if d.Action == membership.UpdatePeerURL && best == 0 {
		// Every voter that answers has moved, as on a single node.
		for _, m := range view.SortedMembers {
			if !m.Learner && m.Health == facts.Healthy {
				return m.ID
			}
		}
	}
	return best
}
