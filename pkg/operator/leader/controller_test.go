package leader

import (
	"context"
	"crypto/tls"
	"errors"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	operatorv1 "github.com/openshift/api/operator/v1"
	"github.com/openshift/library-go/pkg/controller/factory"
	"github.com/openshift/library-go/pkg/operator/events"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/kubernetes/fake"
	clienttesting "k8s.io/client-go/testing"
	"k8s.io/utils/clock"

	"github.com/openshift/cluster-etcd-operator/pkg/decide"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts/factstest"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient/etcdclienttest"
	"github.com/openshift/cluster-etcd-operator/pkg/observe"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass/passtest"
)

const fast, slow, unknown = time.Millisecond, 100 * time.Millisecond, 0

// scene has the fake etcd, in a synctest bubble.
type scene struct {
	*testing.T
	etcd     *etcdclienttest.Cluster
	client   *etcdclient.Client
	kube     *fake.Clientset
	resource *passtest.EtcdResource
	recorder events.InMemoryRecorder
	// members are as listed at the start, the leader first.
	members []etcdclient.Member

	lease, refusal error
	staleCache     bool
	// live changes what Confirm sees.
	live func(*facts.Snapshot)
}

type conn struct {
	etcdclient.Conn
	scene *scene
}

func (c conn) MoveLeader(ctx context.Context, to facts.MemberID) error {
	if c.scene.refusal != nil {
		return c.scene.refusal
	}
	return c.Conn.MoveLeader(ctx, to)
}

func run(t *testing.T, name string, test func(*scene)) {
	t.Run(name, func(t *testing.T) {
		synctest.Test(t, func(t *testing.T) {
			s := &scene{
				T: t, etcd: etcdclienttest.New(t, etcdclienttest.Options{}), kube: fake.NewClientset(), live: func(*facts.Snapshot) {},
				resource: passtest.NewEtcdResource(operatorv1.Managed), recorder: events.NewInMemoryRecorder("test", clock.RealClock{}),
			}
			dial := func(urls []string, credentials func() (*tls.Config, error)) (etcdclient.Conn, error) {
				c, err := s.etcd.Dial(urls, credentials)
				return conn{c, s}, err
			}
			s.client = etcdclient.New(etcdclient.Config{TLS: s.etcd.TLS(), Dial: dial})
			defer s.client.Close()
			list, err := s.client.MemberList(t.Context(), s.etcd.Endpoints())
			if err != nil {
				t.Fatal(err)
			}
			s.members = list.Members
			i := slices.IndexFunc(s.members, func(m etcdclient.Member) bool { return m.ID == s.leader() })
			s.members[0], s.members[i] = s.members[i], s.members[0]
			test(s)
		})
	})
}

func (s *scene) leader() facts.MemberID {
	_, status, err := s.client.Status(s.Context(), s.etcd.Endpoints()[0])
	if err != nil {
		s.Fatal(err)
	}
	return status.Leader
}

// pass starts a new controller, as after a restart of the operator, and gives it one pass with these sync times.
func (s *scene) pass(syncs ...time.Duration) {
	list, err := s.client.MemberList(s.Context(), s.etcd.Endpoints())
	if err != nil {
		s.Fatal(err)
	}
	seen := factstest.New()
	seen.ObservedAt, seen.ClusterID, seen.Leader = time.Now(), list.ClusterID, s.leader()
	for i, m := range s.members {
		of, node := &seen.Members[i], facts.NodeName(m.Name)
		of.ID, of.Name, of.PeerURLs, of.Syncs = m.ID, m.Name, m.PeerURLs, facts.SyncTimes{Best: syncs[i], Worst: syncs[i]}
		seen.Nodes[i].Name, seen.Guards[i].Node, seen.NodeStatuses[i].Node, seen.Machines[i].NodeRef = node, node, node, node
	}
	cache := passtest.Cache()
	if record, err := s.kube.CoreV1().ConfigMaps("openshift-etcd").Get(s.Context(), configMap, metav1.GetOptions{}); err == nil && !s.staleCache {
		cache = passtest.Cache(record)
	}
	AddFacts(&seen, cache)
	source := &passtest.Source{Live: func(p *pass.Pass) *pass.Pass {
		now := *p
		s.live(&now.Snapshot)
		now.Decisions = decide.About(now.Snapshot)
		return &now
	}}
	source.Publish(pass.Pass{Decisions: decide.About(seen), Etcd: observe.Etcd{Members: s.members}, Endpoints: s.etcd.Endpoints()})
	o := &pass.Operator{Source: source, Client: s.resource, Etcd: s.client, Recorder: s.recorder, Clock: clock.RealClock{}}
	syncing := factory.NewSyncContext("test", s.recorder)
	defer syncing.Queue().ShutDown()
	controller := New(o, s.client, s.kube.CoreV1(), func(context.Context) error { return s.lease })
	if err := pass.Sync(o, controller)(s.Context(), syncing); err != nil {
		s.Error(err)
	}
}

func (s *scene) want(leader int, wantEvents ...string) {
	s.Helper()
	var got []string
	for _, e := range s.recorder.Events() {
		got = append(got, e.Reason)
	}
	if s.leader() != s.members[leader].ID || !slices.Equal(got, wantEvents) {
		s.Errorf("%s leads after events %q, want %s after %q", s.leader(), got, s.members[leader].ID, wantEvents)
	}
}

// says checks the condition, and the disks that it names.
func (s *scene) says(status operatorv1.ConditionStatus, why reason.Reason, disks ...int) {
	s.Helper()
	got := s.resource.Condition(diskSlow)
	if got.Status != status || got.Reason != string(why) {
		s.Errorf("got %+v, want %s %s", got, status, why)
	}
	for i, m := range s.members {
		if strings.Contains(got.Message, "on "+m.Name+" is slow") != slices.Contains(disks, i) {
			s.Errorf("wrong about the disk of %s: %s", m.Name, got.Message)
		}
	}
}

func TestMoves(t *testing.T) {
	run(t, "once, and not back for a day, across restarts", func(s *scene) {
		s.pass(slow, fast, slow)
		s.want(1, eventMoved)
		time.Sleep(23 * time.Hour)
		s.pass(fast, slow, slow)
		s.want(1, eventMoved)
		s.says("True", reason.LeaderDoesNotMoveBack, 1, 2)
		time.Sleep(time.Hour)
		s.pass(fast, slow, slow)
		s.want(0, eventMoved, eventMoved)
	})
	run(t, "a second move keeps the record of the first", func(s *scene) {
		s.pass(slow, fast, slow)
		time.Sleep(time.Hour)
		s.pass(slow, slow, fast)
		time.Sleep(time.Hour)
		s.pass(fast, fast, slow)
		s.want(2, eventMoved, eventMoved)
	})
	run(t, "not back while the cache lacks the record", func(s *scene) {
		s.staleCache = true
		s.pass(slow, fast, slow)
		s.pass(fast, slow, slow)
		s.want(1, eventMoved)
	})
	run(t, "a failure is retried after 30 minutes", func(s *scene) {
		s.refusal = errors.New("no answer")
		s.pass(slow, fast, slow)
		s.refusal = nil
		s.pass(slow, fast, slow)
		s.want(0, eventFailed)
		s.says("True", reason.LeaderMoveTooEarly, 0, 2)
		time.Sleep(30 * time.Minute)
		s.pass(slow, fast, slow)
		s.want(1, eventFailed, eventMoved)
	})
	for name, prevent := range map[string]func(*scene) (undo func()){
		"without the lease": func(s *scene) func() {
			s.lease = errors.New("lost")
			return func() { s.lease = nil }
		},
		"if a hold has just begun": func(s *scene) func() {
			s.live = func(now *facts.Snapshot) { now.Hold.InForce = true }
			return func() { s.live = func(*facts.Snapshot) {} }
		},
		"during a backup": func(s *scene) func() { return s.etcd.Copy(s.T, s.members[2].ID) },
		"if it cannot be recorded": func(s *scene) func() {
			s.kube.PrependReactor("create", "configmaps", func(clienttesting.Action) (bool, runtime.Object, error) {
				return true, nil, errors.New("timeout")
			})
			return func() { s.kube.ReactionChain = s.kube.ReactionChain[1:] }
		},
	} {
		run(t, "not "+name, func(s *scene) {
			undo := prevent(s)
			s.pass(slow, fast, slow)
			s.want(0)
			undo()
			s.pass(slow, fast, slow)
			s.want(1, eventMoved)
		})
	}
	for name, data := range map[string]map[string]string{
		"no member": {"master-0": "1999-01-01T00:00:00Z"}, "no time": {"a": "yesterday"}, "the future": {"a": "2999-01-01T00:00:00Z"},
	} {
		run(t, "not with a record that names "+name, func(s *scene) {
			record := &corev1.ConfigMap{ObjectMeta: metav1.ObjectMeta{Namespace: "openshift-etcd", Name: configMap}, Data: data}
			if err := s.kube.Tracker().Add(record); err != nil {
				s.Fatal(err)
			}
			s.pass(slow, fast, slow)
			s.want(0)
			s.says("True", reason.LeaderMovesUnknown, 0, 2)
		})
	}
}

func TestTheConditionNamesEachSlowDisk(t *testing.T) {
	run(t, "without a move", func(s *scene) {
		s.pass(fast, fast, fast)
		s.says("False", "AsExpected")
		s.pass(fast, unknown, fast)
		s.says("Unknown", reason.SyncTimesUnknown)
		s.pass(fast, unknown, slow)
		s.says("True", reason.DiskSlow, 2)
		s.pass(slow, slow, slow)
		s.says("True", reason.NoFasterDisk, 0, 1, 2)
		s.want(0)
	})
}

func TestUnknownSyncTimesHaveNoRemedyWhileARestoredClusterGrowsBack(t *testing.T) {
	for _, stalled := range []bool{false, true} {
		p := pass.Pass{Decisions: decide.About(factstest.New())}
		p.Etcd.Restore = observe.Found(&observe.Restore{Healthy: 2, Desired: 3, Stalled: stalled})
		got := conditions(&p, nil, nil)[1]
		if got.Status != operatorv1.ConditionUnknown || strings.Contains(got.Message, "to unblock") != stalled {
			t.Errorf("stalled is %t: %+v", stalled, got)
		}
	}
}
