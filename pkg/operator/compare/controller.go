package compare

import (
	"context"
	"fmt"
	"slices"
	"strconv"
	"time"

	"k8s.io/klog/v2"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/gate"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/rollout"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass"
)

// Name is the controller's name and the prefix of its conditions.
const Name = "ComparisonController"

// permitTimeout is how long a hash waits for the gate. The voter that was hashed before is weak for half of that time.
const permitTimeout = facts.CarryWindow

type controller struct {
	*pass.Operator
	etcd   *etcdclient.Client
	memory *Memory
}

// New returns the controller. memory is what the loop adds to each pass.
func New(o *pass.Operator, etcd *etcdclient.Client, memory *Memory) pass.Controller {
	c := &controller{o, etcd, memory}
	return pass.Controller{Name: Name, Act: c.act}
}

func (c *controller) act(ctx context.Context, p *pass.Pass) (r pass.Result) {
	if r.Unread = !p.Snapshot.MemberList.Holds(); r.Unread {
		return r
	}
	if c.memory.begin(p) {
		// It may take minutes, and conditions are written meanwhile.
		go c.compare(ctx, p)
	}
	findings, next := c.memory.findings(p.Rollout.Finding)
	r.Findings, r.Next = pass.Say(findings...), next
	if p.Rollout.Stable.Fails() || p.Upgrading() {
		r.Progress = r.Findings
	}
	return r
}

// compare asks the voters that were healthy in a pass.
func (c *controller) compare(ctx context.Context, p *pass.Pass) {
	defer c.Source.AskForPass()
	limit, names := time.Duration(0), map[facts.MemberID]string{}
	for _, m := range rollout.VotersToCompare(&p.Snapshot) {
		limit += etcdclient.DatabaseTimeout(m.DatabaseBytes)
		names[m.ID] = m.Name
	}
	var voters []etcdclient.Member
	for _, m := range p.Etcd.Members {
		if names[m.ID] != "" {
			voters = append(voters, m)
		}
	}
	began := c.Clock.Now()
	held, err := c.readCopies(ctx, p, voters, limit)
	var copies []rollout.Copy
	for _, h := range held {
		copies = append(copies, rollout.Copy{Voter: names[h.Member], Data: strconv.FormatUint(h.Data, 16), Members: strconv.FormatUint(h.Members, 16)})
	}
	deviation := rollout.Compare(copies)
	klog.FromContext(ctx).Info("Compared the voters", "voters", len(voters), "took", c.Clock.Since(began), "deviation", deviation, "error", err)
	c.memory.end(&p.Snapshot, deviation, err)
}

// readCopies chooses between the present data, which stalls each voter, and hashes that are some minutes old (rule R18.6).
// An upgrade prefers the first, since a voter that has just restarted has no others.
func (c *controller) readCopies(ctx context.Context, p *pass.Pass, voters []etcdclient.Member, limit time.Duration) ([]etcdclient.Copy, error) {
	if len(voters) == 1 {
		// Its hash could be compared with nothing.
		return nil, nil
	}
	large := slices.ContainsFunc(p.Snapshot.Members, func(m facts.Member) bool { return m.DatabaseBytes > facts.LargeDatabaseBytes })
	stored := func() []etcdclient.Copy {
		// Older data cannot show that a difference is gone.
		if !large || p.Snapshot.VotersAgree.Fails() || differedBefore(p) {
			return nil
		}
		ctx, cancel := context.WithTimeout(ctx, time.Minute)
		defer cancel()
		copies, err := c.etcd.StoredCopies(ctx, p.Snapshot.ClusterID, voters)
		if err != nil {
			klog.FromContext(ctx).Info("The voters have no stored hashes to compare", "error", err)
		}
		return copies
	}
	if p.Rollout.Reason != reason.WaitingForComparison && !p.Upgrading() {
		if copies := stored(); copies != nil {
			return copies, nil
		}
	}
	if large {
		limit += time.Duration(len(voters)) * permitTimeout
	}
	limited, cancel := context.WithTimeout(ctx, limit)
	defer cancel()
	copies, err := c.etcd.PermittedCopies(limited, p.Snapshot.ClusterID, voters, func(id facts.MemberID) error { return c.awaitPermit(limited, id) })
	if err != nil {
		if copies := stored(); copies != nil {
			return copies, nil
		}
	}
	return copies, err
}

// awaitPermit returns once a pass that began after this call can spare a voter. It asks for a restart, which costs more
// than a hash: so an upgrade that could restart the voter can also compare it.
func (c *controller) awaitPermit(ctx context.Context, id facts.MemberID) error {
	began, why := c.Clock.Now(), reason.Finding{Reason: reason.MemberListUnknown}
	for ctx.Err() == nil && c.Clock.Since(began) < permitTimeout {
		c.Source.AskForPass()
		time.Sleep(2 * pass.Rest)
		view := facts.NewView(&c.Source.Latest().Snapshot)
		if m := view.Member(id); m != nil && m.NodeName != "" && !view.ObservedAt.Before(began) {
			var permit gate.Permit
			if permit, why = gate.AskNode(view, gate.Install, m.NodeName); permit.Granted() {
				return nil
			}
		}
	}
	return fmt.Errorf("etcd cannot spare member %s for a hash of its database, as for a restart: %s", id, why.Message())
}
