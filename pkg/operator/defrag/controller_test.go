package defrag

import (
	"context"
	"crypto/tls"
	"errors"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	operatorv1 "github.com/openshift/api/operator/v1"
	"github.com/openshift/library-go/pkg/controller/factory"
	"github.com/openshift/library-go/pkg/operator/events"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes/fake"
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

// scene has the controller and a fake of etcd. It lives in a bubble.
type scene struct {
	*testing.T
	etcd     *etcdclienttest.Cluster
	client   *etcdclient.Client
	kube     *fake.Clientset
	memory   *Memory
	source   passtest.Source
	resource *passtest.EtcdResource
	recorder events.InMemoryRecorder
	context  factory.SyncContext
	act      factory.SyncFunc
	lease    error
	// live changes what the second look sees.
	live func(*facts.Snapshot)
	// sent are the members that were defragmented; before runs before one is, and its error is etcd's.
	sent   []facts.MemberID
	before func() error
	// metrics is the error of reading those of a member.
	metrics error
	// handover is the error of a transfer of leadership, and handovers counts those.
	handover  error
	handovers int
}

type conn struct {
	etcdclient.Conn
	scene *scene
}

func (c conn) Defragment(ctx context.Context) error {
	header, _, err := c.Status(ctx)
	c.scene.sent = append(c.scene.sent, header.Member)
	if c.scene.before != nil {
		err = errors.Join(err, c.scene.before())
	}
	return errors.Join(err, c.Conn.Defragment(ctx))
}

func (c conn) MoveLeader(ctx context.Context, to facts.MemberID) error {
	if c.scene.handovers++; c.scene.handover != nil {
		return c.scene.handover
	}
	return c.Conn.MoveLeader(ctx, to)
}

func (c conn) Activity(ctx context.Context) (etcdclient.Activity, error) {
	activity, err := c.Conn.Activity(ctx)
	return activity, errors.Join(err, c.scene.metrics)
}

func (s *scene) switchOff() {
	off := &corev1.ConfigMap{ObjectMeta: metav1.ObjectMeta{Name: "etcd-disable-defrag"}}
	if _, err := s.kube.CoreV1().ConfigMaps("openshift-etcd-operator").Create(s.Context(), off, metav1.CreateOptions{}); err != nil {
		s.Fatal(err)
	}
}

func run(t *testing.T, name string, test func(*scene)) {
	t.Run(name, func(t *testing.T) {
		synctest.Test(t, func(t *testing.T) {
			s := &scene{
				T: t, etcd: etcdclienttest.New(t, etcdclienttest.Options{}), kube: fake.NewClientset(), memory: NewMemory(clock.RealClock{}),
				resource: passtest.NewEtcdResource(operatorv1.Managed), recorder: events.NewInMemoryRecorder("test", clock.RealClock{}),
			}
			s.client = etcdclient.New(etcdclient.Config{TLS: s.etcd.TLS(), Dial: func(urls []string, credentials func() (*tls.Config, error)) (etcdclient.Conn, error) {
				c, err := s.etcd.Dial(urls, credentials)
				return conn{c, s}, err
			}})
			s.context = factory.NewSyncContext("test", s.recorder)
			t.Cleanup(func() {
				s.client.Close()
				s.context.Queue().ShutDown()
			})
			s.source.Live = func(p *pass.Pass) *pass.Pass {
				now := *p
				if s.live != nil {
					s.live(&now.Snapshot)
				}
				s.memory.AddFacts(&now.Snapshot)
				now.Decisions = decide.About(now.Snapshot)
				return &now
			}
			o := &pass.Operator{Source: &s.source, Client: s.resource, Etcd: s.client, Recorder: s.recorder, Clock: clock.RealClock{}}
			s.act = pass.Sync(o, New(o, s.client, s.kube.CoreV1(), func(context.Context) error { return s.lease }, s.memory))
			s.etcd.Delete(t, 200<<20)
			test(s)
		})
	})
}

// pass looks at the cluster, where no drain can begin, and runs the controller.
func (s *scene) pass() {
	s.Helper()
	at := time.Now()
	list, err := s.client.MemberList(s.Context(), s.etcd.Endpoints())
	if err != nil {
		s.Fatal(err)
	}
	probes, err := s.client.Probe(s.Context(), list)
	if err != nil {
		s.Fatal(err)
	}
	seen := factstest.New()
	seen.ObservedAt, seen.ClusterID, seen.Leader = at, list.ClusterID, probes[0].Status.Leader
	seen.Budget.MinAvailable, seen.Budget.DisruptionsAllowed = 4, 0
	var etcd observe.Etcd
	for i, m := range probes {
		etcd.Members = append(etcd.Members, etcdclient.Member{ID: m.ID, ClientURLs: m.ClientURLs})
		of := &seen.Members[i]
		of.ID, of.PeerURLs, of.DatabaseBytes = m.ID, m.PeerURLs, m.Status.DatabaseBytes
		of.Name, seen.Nodes[i].Name, seen.Guards[i].Node, seen.NodeStatuses[i].Node = m.Name, facts.NodeName(m.Name), facts.NodeName(m.Name), facts.NodeName(m.Name)
		seen.Machines[i].NodeRef = facts.NodeName(m.Name)
		of.Fragmented = facts.Known(facts.IsFragmented(of.DatabaseBytes, m.Status.DatabaseUsed))
	}
	s.memory.AddFacts(&seen)
	s.source.Publish(pass.Pass{Decisions: decide.About(seen), Etcd: etcd, Endpoints: s.etcd.Endpoints()})
	if err := s.act(s.Context(), s.context); err != nil {
		s.Error(err)
	}
	// The next pass begins after this one.
	time.Sleep(time.Second)
	synctest.Wait()
}

func (s *scene) condition(suffix string, want operatorv1.ConditionStatus, why reason.Reason) {
	s.Helper()
	if got := s.resource.Condition("DefragController" + suffix); got.Status != want || why != "" && got.Reason != string(why) {
		s.Errorf("condition %s is %+v, want %s %s", suffix, got, want, why)
	}
}

func (s *scene) events(want ...string) {
	s.Helper()
	var got []string
	for _, e := range s.recorder.Events() {
		got = append(got, e.Reason)
	}
	if !slices.Equal(got, want) {
		s.Errorf("events %q, want %q", got, want)
	}
}

func TestDefragmentation(t *testing.T) {
	run(t, "one member after the other, and the leader when it leads no more", func(s *scene) {
		leader := s.leader()
		for range 5 {
			s.pass()
		}
		if len(s.sent) != 3 || s.sent[2] != leader || s.leader() == leader {
			s.Errorf("defragmented %v; %s led at first, and %s does now", s.sent, leader, s.leader())
		}
		s.events(eventAttempt, eventSuccess, eventAttempt, eventSuccess, eventAttempt, eventSuccess)
		s.pass()
		s.condition("Progressing", operatorv1.ConditionFalse, "")
		s.condition("Degraded", operatorv1.ConditionFalse, "")
	})
	run(t, "everybody else waits meanwhile, and until a pass that began after it", func(s *scene) {
		s.before = func() error {
			time.Sleep(time.Minute)
			return nil
		}
		s.pass()
		s.pass()
		s.condition("Progressing", operatorv1.ConditionTrue, reason.Defragmenting)
		s.pass()
		during := factstest.New(factstest.Facts(func(f *facts.Snapshot) { f.ObservedAt = time.Now() }))
		s.memory.AddFacts(&during)
		if len(s.sent) != 1 || during.Defragmenting != s.sent[0] {
			s.Errorf("defragmented %v, and others know of %s", s.sent, during.Defragmenting)
		}
		time.Sleep(time.Minute)
		if during.Defragmenting = 0; len(s.sent) != 1 {
			s.Fatalf("defragmented %v", s.sent)
		}
		if s.memory.AddFacts(&during); during.Defragmenting != s.sent[0] || s.memory.begin(1, during.ObservedAt) {
			s.Error("a pass that saw the member before it was away takes it for present")
		}
		during.ObservedAt, during.Defragmenting = time.Now(), 0
		if s.memory.AddFacts(&during); during.Defragmenting != 0 {
			s.Error("it is never over")
		}
	})
	run(t, "after a failure no other member is taken for an hour", func(s *scene) {
		s.before = func() error { return errors.New("no space left on device") }
		for range 3 {
			s.pass()
		}
		if len(s.sent) != 1 {
			s.Errorf("defragmented %v", s.sent)
		}
		s.condition("Degraded", operatorv1.ConditionTrue, reason.DefragmentationFailed)
		s.events(eventAttempt, eventFailed)
		s.before = nil
		time.Sleep(pause)
		s.pass()
		s.pass()
		if len(s.sent) < 2 {
			s.Error("it is never tried again")
		}
		s.condition("Degraded", operatorv1.ConditionFalse, "")
	})
	run(t, "a failed handover, which stops writes, is not repeated for an hour", func(s *scene) {
		s.handover = context.DeadlineExceeded
		for range 8 {
			s.pass()
		}
		s.condition("Degraded", operatorv1.ConditionTrue, reason.DefragmentationFailed)
		s.handover = nil
		time.Sleep(pause)
		s.pass()
		s.pass()
		if s.handovers != 2 || len(s.sent) != 3 {
			s.Errorf("%d handovers; defragmented %v", s.handovers, s.sent)
		}
	})
	run(t, "a new process keeps what a member says of its defragmentation", func(s *scene) {
		for _, observation := range []struct {
			name       string
			after      time.Duration
			health     facts.Health
			says, want facts.MemberID
		}{
			{"it says so", 0, facts.Unhealthy, 1, 1},
			{"its metrics come too late", reportLasts, facts.Unhealthy, 0, 1},
			{"it has died", time.Second, facts.Unhealthy, 0, 0},
			{"it says so again", 0, facts.Unhealthy, 1, 1},
			{"it is done", 0, facts.Healthy, 0, 0},
		} {
			time.Sleep(observation.after)
			seen := factstest.New()
			seen.Members = seen.Members[:1]
			seen.Members[0].ID, seen.Members[0].Health, seen.Defragmenting = 1, observation.health, observation.says
			if s.memory.AddFacts(&seen); seen.Defragmenting != observation.want {
				s.Errorf("%s: got %s", observation.name, seen.Defragmenting)
			}
		}
	})
	run(t, "a copy that hangs delays the others, and is a failure of its own member", func(s *scene) {
		defer s.etcd.Copy(s.T, s.leader())()
		for range 4 * mostWaits {
			s.pass()
			time.Sleep(shortPause)
		}
		s.events(eventAttempt, eventSuccess, eventAttempt, eventSuccess, eventAttempt, eventFailed)
		s.condition("Degraded", operatorv1.ConditionTrue, reason.DefragmentationFailed)
	})
	run(t, "after a copy that hung the next backup is waited for again", func(s *scene) {
		end := s.etcd.Copy(s.T, s.leader())
		for range 4 * mostWaits {
			s.pass()
			time.Sleep(shortPause)
		}
		end()
		time.Sleep(pause)
		defer s.etcd.Copy(s.T, s.leader())()
		s.pass()
		s.pass()
		s.condition("Progressing", operatorv1.ConditionTrue, reason.DefragmentationWaitsForBackup)
	})
	run(t, "D2 not beside the backup of another member", func(s *scene) {
		defer s.etcd.Copy(s.T, s.leader())()
		for range 3 {
			s.pass()
		}
		s.condition("Progressing", operatorv1.ConditionTrue, reason.DefragmentationWaitsForBackup)
		if len(s.sent) > 0 {
			s.Errorf("defragmented %v", s.sent)
		}
	})
	run(t, "metrics that cannot be read are a failure, not a backup", func(s *scene) {
		s.metrics = errors.New("403 Forbidden")
		for range 3 {
			s.pass()
		}
		s.condition("Degraded", operatorv1.ConditionTrue, reason.DefragmentationFailed)
	})
	run(t, "condition Disabled follows the ConfigMap, whether anything is due or not", func(s *scene) {
		for range 6 {
			s.pass()
			s.condition("Disabled", operatorv1.ConditionFalse, "")
		}
		s.switchOff()
		time.Sleep(askEvery)
		s.pass()
		s.pass()
		s.condition("Disabled", operatorv1.ConditionTrue, reason.DefragmentationOff)
	})
	for name, prepare := range map[string]func(*scene){
		"a drain begins at the last moment":    func(s *scene) { s.live = func(f *facts.Snapshot) { f.Nodes[1].Cordoned = true } },
		"an install begins at the last moment": func(s *scene) { s.live = func(f *facts.Snapshot) { f.NodeStatuses[1].Target = 2 } },
		"another process leads":                func(s *scene) { s.lease = errors.New("another one holds the lease") },
		"people have switched it off":          (*scene).switchOff,
	} {
		run(t, "nothing is sent if "+name, func(s *scene) {
			prepare(s)
			for range 3 {
				s.pass()
			}
			if len(s.sent) > 0 {
				s.Errorf("defragmented %v", s.sent)
			}
			var f facts.Snapshot
			if s.memory.AddFacts(&f); f.Defragmenting != 0 {
				s.Error("the member is not given back")
			}
			if name == "people have switched it off" {
				s.condition("Disabled", operatorv1.ConditionTrue, reason.DefragmentationOff)
			}
		})
	}
}

func (s *scene) leader() facts.MemberID {
	s.Helper()
	_, status, err := s.client.Status(s.Context(), s.etcd.Endpoints()[0])
	if err != nil {
		s.Fatal(err)
	}
	return status.Leader
}
