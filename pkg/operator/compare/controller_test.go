package compare

import (
	"context"
	"crypto/tls"
	"fmt"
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
	corelisters "k8s.io/client-go/listers/core/v1"
	"k8s.io/client-go/tools/cache"
	"k8s.io/utils/clock"

	"github.com/openshift/cluster-etcd-operator/pkg/decide"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts/factstest"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/rollout"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient/etcdclienttest"
	"github.com/openshift/cluster-etcd-operator/pkg/observe"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass/passtest"
)

const oldRevision, newRevision = 1, 2

// scene is a cluster whose latest revision has another etcd, and the controller. It lives in a bubble.
type scene struct {
	*testing.T
	etcd     *etcdclienttest.Cluster
	client   *etcdclient.Client
	pods     cache.Indexer
	memory   *Memory
	source   passtest.Source
	resource *passtest.EtcdResource
	act      factory.SyncFunc
	// runs are the revisions of the members. hashes counts how often one read its database.
	runs   [3]int
	hashes int
	// away is the place of a member that does not answer, and lost that of one without a pod; -1 for none.
	away, lost    int
	defragmenting facts.MemberID
	upgrading     bool
	bytes         int64
}

// podOf is the ConfigMap with the pod of a revision.
func podOf(revision int, image string) *corev1.ConfigMap {
	return &corev1.ConfigMap{ObjectMeta: metav1.ObjectMeta{Namespace: "openshift-etcd", Name: fmt.Sprintf("etcd-pod-%d", revision)},
		Data: map[string]string{"pod.yaml": "apiVersion: v1\nkind: Pod\nspec: {containers: [{name: etcdctl}, {name: etcd, image: '" + image + "'}]}\n"}}
}

type conn struct {
	etcdclient.Conn
	scene *scene
}

func (c conn) Hash(ctx context.Context, revision int64) (etcdclient.Header, etcdclient.Hash, error) {
	c.scene.hashes++
	return c.Conn.Hash(ctx, revision)
}

func (c conn) Status(ctx context.Context) (etcdclient.Header, etcdclient.Status, error) {
	header, status, err := c.Conn.Status(ctx)
	status.DatabaseUsed = c.scene.bytes
	return header, status, err
}

func run(t *testing.T, name string, test func(*scene)) {
	t.Run(name, func(t *testing.T) {
		synctest.Test(t, func(t *testing.T) {
			s := &scene{
				T: t, etcd: etcdclienttest.New(t, etcdclienttest.Options{}), resource: passtest.NewEtcdResource(operatorv1.Managed),
				pods: cache.NewIndexer(cache.MetaNamespaceKeyFunc, cache.Indexers{}), runs: [3]int{oldRevision, oldRevision, oldRevision}, away: -1, lost: -1,
			}
			s.client = etcdclient.New(etcdclient.Config{TLS: s.etcd.TLS(), Dial: func(urls []string, credentials func() (*tls.Config, error)) (etcdclient.Conn, error) {
				c, err := s.etcd.Dial(urls, credentials)
				return conn{c, s}, err
			}})
			t.Cleanup(s.client.Close)
			s.memory = NewMemory(clock.RealClock{}, passtest.Cache(podOf(newRevision, "etcd:2")), corelisters.NewPodLister(s.pods).Pods("openshift-etcd"))
			o := &pass.Operator{Source: &s.source, Client: s.resource, Etcd: s.client, Clock: clock.RealClock{}}
			s.act = pass.Sync(o, New(o, s.client, s.memory))
			test(s)
		})
	})
}

// pass looks at the cluster, where no drain can begin, runs the controller, and returns what the rollout does.
func (s *scene) pass() reason.Reason {
	s.Helper()
	list, err := s.client.MemberList(s.Context(), s.etcd.Endpoints())
	if err != nil {
		s.Fatal(err)
	}
	seen := factstest.New()
	seen.ObservedAt, seen.ClusterID, seen.LatestRevision = time.Now(), list.ClusterID, newRevision
	seen.Budget.MinAvailable, seen.Budget.DisruptionsAllowed = 4, 0
	seen.VotersAgree, seen.Defragmenting = facts.Unknown, s.defragmenting
	etcd := observe.Etcd{}
	for i, m := range list.Members {
		seen.Members[i].ID, seen.Members[i].DatabaseBytes = m.ID, s.bytes
		etcd.Members = append(etcd.Members, etcdclient.Member{ID: m.ID, Name: m.Name, ClientURLs: m.ClientURLs})
		seen.NodeStatuses[i].Current, seen.Nodes[i].Etcd.Revision = s.runs[i], s.runs[i]
		if i == s.away {
			seen.Members[i].Health = facts.Unhealthy
		}
		if i == s.lost {
			seen.Nodes[i].Etcd = facts.EtcdPod{Present: facts.False}
			continue
		}
		pod := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: "openshift-etcd", Name: "etcd-" + string(seen.Nodes[i].Name)}}
		pod.Spec.Containers = []corev1.Container{{Name: "etcd", Image: fmt.Sprintf("etcd:%d", s.runs[i])}}
		if err := s.pods.Update(pod); err != nil {
			s.Fatal(err)
		}
	}
	seen.Leader = list.Members[0].ID
	s.memory.AddFacts(&seen)
	d := decide.About(seen)
	p := pass.Pass{Decisions: d, Etcd: etcd}
	p.Objects.Etcd = observe.Found(&operatorv1.Etcd{})
	p.Objects.Etcd.Value.Status.Conditions = []operatorv1.OperatorCondition{s.resource.Condition(Name + "Degraded")}
	if s.upgrading {
		passtest.ShowVersions(&p, "operator")
	}
	s.source.Publish(p)
	syncing := factory.NewSyncContext("test", events.NewInMemoryRecorder("test", clock.RealClock{}))
	defer syncing.Queue().ShutDown()
	if err := s.act(s.Context(), syncing); err != nil {
		s.Error(err)
	}
	time.Sleep(time.Second)
	synctest.Wait()
	return d.Rollout.Reason
}

func (s *scene) expect(want ...reason.Reason) {
	s.Helper()
	var got []reason.Reason
	for range want {
		got = append(got, s.pass())
	}
	if !slices.Equal(got, want) {
		s.Errorf("the rollout says %q, want %q", got, want)
	}
}

func (s *scene) degraded(why reason.Reason, names string) {
	s.Helper()
	if got := s.resource.Condition(Name + "Degraded"); got.Reason != string(why) || !strings.Contains(got.Message, names) {
		s.Errorf("got %+v, want %s about %s", got, why, names)
	}
}

func TestVotersAreComparedBeforeAndAfterEachThatGetsAnotherEtcd(t *testing.T) {
	run(t, "once before the first, after each, and not again", func(s *scene) {
		for i := range s.runs {
			s.expect(reason.WaitingForComparison, reason.InstallingRevision, reason.InstallingRevision)
			s.runs[(i+1)%3] = newRevision
		}
		s.expect(reason.RevisionsCurrent, reason.RevisionsCurrent, reason.RevisionsCurrent)
		time.Sleep(2 * time.Hour)
		s.expect(reason.RevisionsCurrent, reason.RevisionsCurrent)
		if s.hashes != 4*3 {
			s.Errorf("databases were read %d times", s.hashes)
		}
		s.degraded("AsExpected", "")
	})
	run(t, "U9 the data of one differ", func(s *scene) {
		s.etcd.Damage(s.T, s.member(1))
		s.expect(reason.WaitingForComparison, reason.VotersDiffer, reason.VotersDiffer)
		s.degraded(reason.VotersDiffer, "the data of node-b")
		time.Sleep(time.Hour)
		s.expect(reason.VotersDiffer, reason.VotersDiffer)
		if s.hashes != 2*3 {
			s.Errorf("databases were read %d times", s.hashes)
		}
	})
	run(t, "the data of the last one differ when it has another etcd", func(s *scene) {
		s.runs = [3]int{oldRevision, newRevision, newRevision}
		s.expect(reason.WaitingForComparison, reason.InstallingRevision)
		s.runs[0] = newRevision
		s.etcd.Damage(s.T, s.member(0))
		s.expect(reason.RevisionsCurrent, reason.RevisionsCurrent)
		s.degraded(reason.VotersDiffer, "the data of node-a")
		// Somebody may have mended it.
		time.Sleep(time.Hour)
		s.expect(reason.RevisionsCurrent)
		if s.hashes != 3*3 {
			s.Errorf("databases were read %d times", s.hashes)
		}
	})
	run(t, "the operator restarts after the last one got another etcd", func(s *scene) {
		s.runs, s.upgrading = [3]int{newRevision, newRevision, newRevision}, true
		s.etcd.Damage(s.T, s.member(0))
		s.expect(reason.RevisionsCurrent, reason.RevisionsCurrent)
		s.degraded(reason.VotersDiffer, "the data of node-a")
	})
	run(t, "not beside a defragmentation", func(s *scene) {
		s.runs = [3]int{oldRevision, newRevision, newRevision}
		s.expect(reason.WaitingForComparison, reason.InstallingRevision)
		s.runs[0], s.defragmenting = newRevision, s.member(0)
		s.expect(reason.RevisionsCurrent)
		if s.hashes != 3 {
			s.Errorf("databases were read %d times", s.hashes)
		}
	})
	run(t, "one does not answer, and does after a while", func(s *scene) {
		s.etcd.Pause(s.T, s.member(1))
		s.expect(reason.WaitingForComparison)
		time.Sleep(5 * time.Minute)
		s.expect(reason.WaitingForComparison)
		time.Sleep(11 * time.Minute)
		s.expect(reason.WaitingForComparison)
		s.degraded(reason.ComparisonFailed, "master-1")
		s.etcd.Resume(s.T, s.member(1))
		time.Sleep(5 * time.Minute)
		s.expect(reason.InstallingRevision)
	})
	run(t, "one that was away is compared when it comes back", func(s *scene) {
		s.away = 1
		s.expect(reason.WaitingForComparison, reason.InstallingRevision)
		s.away = -1
		s.etcd.Damage(s.T, s.member(1))
		s.expect(reason.WaitingForComparison, reason.VotersDiffer)
	})
	run(t, "a lost manifest comes back whatever the voters hold", func(s *scene) {
		s.memory.configMaps = passtest.Cache(podOf(oldRevision, "etcd:2"), podOf(newRevision, "etcd:2"))
		s.etcd.Damage(s.T, s.member(1))
		s.runs, s.lost = [3]int{oldRevision, newRevision, newRevision}, 0
		s.expect(reason.InstallingRevision)
	})
	run(t, "nothing is compared for a revision with the same etcd", func(s *scene) {
		s.memory.configMaps = passtest.Cache(podOf(newRevision, "etcd:1"))
		s.expect(reason.InstallingRevision)
		if s.hashes != 0 {
			s.Errorf("databases were read %d times", s.hashes)
		}
	})
}

// etcd compares its members only when one starts. So a damaged value would be served for months.
func TestVotersAreComparedOnceADay(t *testing.T) {
	after := func(s *scene, wait time.Duration, hashes int) {
		s.Helper()
		s.runs, s.hashes = [3]int{newRevision, newRevision, newRevision}, 0
		time.Sleep(wait)
		s.pass()
		s.pass()
		if s.hashes != hashes {
			s.Errorf("databases were read %d times, want %d", s.hashes, hashes)
		}
	}
	run(t, "a disk damages a value between two upgrades", func(s *scene) {
		after(s, 59*time.Minute, 0)
		after(s, time.Minute, 3)
		s.etcd.Damage(s.T, s.member(1))
		after(s, 23*time.Hour, 0)
		after(s, time.Hour, 3)
		s.degraded(reason.VotersDiffer, "the data of node-b")
		if got := s.resource.Condition(Name + "Progressing"); got.Status == operatorv1.ConditionTrue {
			s.Errorf("got %+v", got)
		}
	})
	run(t, "a difference outlasts a restart of the operator, and a lost pod", func(s *scene) {
		s.etcd.Damage(s.T, s.member(1))
		after(s, 2*time.Hour, 3)
		s.memory.comparisons = rollout.NewComparisons(time.Now())
		after(s, 0, 3)
		s.away, s.lost = 0, 0
		after(s, 0, 0)
		s.degraded(reason.VotersDiffer, "the data of node-b")
	})
	run(t, "not while a voter is away", func(s *scene) {
		s.away = 1
		after(s, 2*time.Hour, 0)
		s.away = -1
		after(s, 0, 3)
	})
	run(t, "one failure is tried again in an hour, and is not Degraded", func(s *scene) {
		s.etcd.Pause(s.T, s.member(1))
		after(s, 2*time.Hour, 0)
		after(s, 5*time.Minute, 0)
		s.etcd.Resume(s.T, s.member(1))
		after(s, 20*time.Minute, 0)
		s.degraded("AsExpected", "")
		after(s, time.Hour, 3)
	})
	run(t, "a day of failures is Degraded until a comparison works", func(s *scene) {
		s.etcd.Pause(s.T, s.member(1))
		for range 14 {
			after(s, 2*time.Hour, 0)
		}
		after(s, 5*time.Minute, 0)
		s.degraded(reason.DailyComparisonFailed, "master-1")
		s.etcd.Resume(s.T, s.member(1))
		after(s, time.Hour, 3)
		s.degraded("AsExpected", "")
	})
	run(t, "one failure and then a day without a voter is not Degraded", func(s *scene) {
		s.etcd.Pause(s.T, s.member(1))
		after(s, 2*time.Hour, 0)
		after(s, 5*time.Minute, 0)
		s.away = 1
		after(s, 25*time.Hour, 0)
		s.degraded("AsExpected", "")
	})
	run(t, "a difference outlasts a comparison that fails", func(s *scene) {
		s.etcd.Damage(s.T, s.member(1))
		after(s, 2*time.Hour, 3)
		s.etcd.Pause(s.T, s.member(1))
		after(s, 2*time.Hour, 0)
		after(s, 5*time.Minute, 0)
		s.degraded(reason.VotersDiffer, "the data of node-b")
	})
}

// R18.6
func TestALargeDatabaseIsHashedOnlyWithThePermit(t *testing.T) {
	for away, hashes := range map[int]int{-1: 3, 1: 0} {
		run(t, fmt.Sprint("away: ", away), func(s *scene) {
			s.bytes, s.away = 2<<30, away
			for range 70 {
				s.pass()
			}
			if got := s.pass(); s.hashes != hashes || (got == reason.InstallingRevision) != (hashes > 0) {
				s.Errorf("databases were read %d times, and the rollout says %s", s.hashes, got)
			}
		})
	}
}

func (s *scene) member(i int) facts.MemberID {
	s.Helper()
	list, err := s.client.MemberList(s.Context(), s.etcd.Endpoints())
	if err != nil {
		s.Fatal(err)
	}
	return list.Members[i].ID
}
