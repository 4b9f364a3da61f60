package compare

import (
	"context"
	"strconv"
	"time"

	"k8s.io/klog/v2"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/rollout"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass"
)

// Name is the controller's name and the prefix of its conditions.
const Name = "ComparisonController"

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
	ctx, cancel := context.WithTimeout(ctx, limit)
	defer cancel()
	began := c.Clock.Now()
	held, err := c.etcd.Copies(ctx, p.Snapshot.ClusterID, voters)
	var copies []rollout.Copy
	for _, h := range held {
		copies = append(copies, rollout.Copy{Voter: names[h.Member], Data: strconv.FormatUint(h.Data, 16), Members: strconv.FormatUint(h.Members, 16)})
	}
	deviation := rollout.Compare(copies)
	klog.FromContext(ctx).Info("Compared the voters", "voters", len(voters), "took", c.Clock.Since(began), "deviation", deviation, "error", err)
	c.memory.end(&p.Snapshot, deviation, err)
}
