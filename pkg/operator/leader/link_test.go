package leader

import (
	"context"
	"testing"
	"time"

	operatorv1 "github.com/openshift/api/operator/v1"
	"k8s.io/utils/clock"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/lease"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass"
)

// linkMover returns a function that gives one controller a pass which moves leadership to a member, for a broken link.
func (s *scene) linkMover(fresh func(context.Context) error) func(to int) {
	o := &pass.Operator{Client: s.resource, Recorder: s.recorder, Clock: clock.RealClock{}}
	controller := New(o, s.client, s.kube.CoreV1(), fresh)
	return func(to int) {
		list, err := s.client.MemberList(s.Context(), s.etcd.Endpoints())
		if err != nil {
			s.Fatal(err)
		}
		p := &pass.Pass{Endpoints: s.etcd.Endpoints()}
		p.Snapshot = facts.Snapshot{ObservedAt: time.Now(), ClusterID: list.ClusterID, Leader: s.leader()}
		for _, m := range list.Members {
			p.Snapshot.Members = append(p.Snapshot.Members, facts.Member{ID: m.ID, Name: m.Name, PeerURLs: m.PeerURLs, Started: true})
		}
		p.Leader.To, p.Leader.Reason = s.members[to].ID, reason.LeaderLeavesBrokenLink
		controller.Act(s.Context(), p)
	}
}

// R21.3
func TestLeadershipLeavesABrokenLink(t *testing.T) {
	run(t, "while the API server hangs, and once a minute", func(s *scene) {
		move := s.linkMover(func(ctx context.Context) error {
			<-ctx.Done()
			return ctx.Err()
		})
		move(1)
		s.want(1, eventMoved)
		<-time.After(linkInterval - time.Second)
		move(2)
		s.want(1, eventMoved)
		<-time.After(time.Second)
		move(2)
		s.want(2, eventMoved, eventMoved)
	})
	run(t, "not by a deposed operator", func(s *scene) {
		s.linkMover(func(context.Context) error { return lease.ErrNotFresh })(1)
		s.want(0)
	})
	run(t, "not while unmanaged", func(s *scene) {
		s.resource.SetLive(operatorv1.Unmanaged)
		s.linkMover(func(context.Context) error { return nil })(1)
		s.want(0)
	})
}
