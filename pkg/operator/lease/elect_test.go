package lease

import (
	"context"
	"errors"
	"strconv"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/kubernetes/fake"
	kubetesting "k8s.io/client-go/testing"
	"k8s.io/client-go/tools/leaderelection"
	"k8s.io/client-go/tools/leaderelection/resourcelock"
)

const term = 137 * time.Second

// cluster has an API that refuses updates of an older Lease, and can be switched off.
type cluster struct {
	*testing.T
	kube *fake.Clientset
	down atomic.Bool
}

func inCluster(t *testing.T, pods []runtime.Object, test func(*cluster)) {
	synctest.Test(t, func(t *testing.T) {
		c := &cluster{T: t, kube: fake.NewSimpleClientset(pods...)}
		version := 0
		c.kube.PrependReactor("*", "*", func(action kubetesting.Action) (bool, runtime.Object, error) {
			if c.down.Load() {
				return true, nil, errors.New("connection refused")
			}
			if write, is := action.(kubetesting.UpdateAction); is {
				object := write.GetObject().(metav1.Object)
				if action.GetVerb() == "update" && object.GetResourceVersion() != strconv.Itoa(version) {
					return true, nil, apierrors.NewConflict(action.GetResource().GroupResource(), name, nil)
				}
				if _, is := object.(*coordinationv1.Lease); is {
					version++
					object.SetResourceVersion(strconv.Itoa(version))
				}
			}
			return false, nil, nil
		})
		test(c)
	})
}

// process is one candidate.
type process struct {
	leads, ended atomic.Bool
	stop         context.CancelFunc
}

func (c *cluster) start(identity string) *process {
	ctx, stop := context.WithCancel(c.Context())
	p := &process{stop: stop}
	election := leaderelection.LeaderElectionConfig{
		Lock: &resourcelock.LeaseLock{
			LeaseMeta: metav1.ObjectMeta{Namespace: namespace, Name: name}, Client: c.kube.CoordinationV1(),
			LockConfig: resourcelock.ResourceLockConfig{Identity: identity},
		},
		LeaseDuration: term, RenewDeadline: 107 * time.Second, RetryPeriod: 26 * time.Second, ReleaseOnCancel: true,
	}
	go func() {
		defer p.ended.Store(true)
		err := Lead(ctx, election, c.kube.CoreV1().Pods(namespace), func(ctx context.Context) error {
			p.leads.Store(true)
			<-ctx.Done()
			p.leads.Store(false)
			return nil
		})
		if err != nil {
			c.Error(err)
		}
	}()
	elapse(time.Second)
	return p
}

func elapse(d time.Duration) {
	<-time.After(d)
	synctest.Wait()
}

func (c *cluster) holder() string {
	l, err := c.kube.CoordinationV1().Leases(namespace).Get(c.Context(), name, metav1.GetOptions{})
	if err != nil {
		c.Fatal(err)
	}
	return *l.Spec.HolderIdentity
}

func pod(change func(*corev1.Pod)) []runtime.Object {
	p := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: "old"}}
	change(p)
	return []runtime.Object{p}
}

func running(*corev1.Pod)       {}
func terminating(p *corev1.Pod) { p.DeletionTimestamp = new(metav1.NewTime(now)) }

// R10.8
func TestOnlyAFencedHolderWhosePodHasEndedLosesTheLeaseEarly(t *testing.T) {
	for about, test := range map[string]struct {
		holder, candidate string
		pods              []runtime.Object
		early             bool
	}{
		"its pod runs":            {PodIdentity("old"), "new", pod(running), false},
		"its pod is terminating":  {PodIdentity("old"), "new", pod(terminating), true},
		"the kubelet evicted it":  {PodIdentity("old"), "new", pod(func(p *corev1.Pod) { p.Status.Phase = corev1.PodFailed }), true},
		"its pod is gone":         {PodIdentity("old"), "new", nil, true},
		"its container restarted": {PodIdentity("old"), "old", pod(running), true},
		"an earlier release":      {"old_1234", "new", pod(terminating), false},
		"the stock operator":      {"old_1234", "old", nil, false},
	} {
		t.Run(about, func(t *testing.T) {
			inCluster(t, test.pods, func(c *cluster) {
				held := lease(func(s *coordinationv1.LeaseSpec) {
					s.HolderIdentity, s.LeaseDurationSeconds = &test.holder, new(int32(137))
				})
				if _, err := c.kube.CoordinationV1().Leases(namespace).Create(c.Context(), held, metav1.CreateOptions{}); err != nil {
					c.Fatal(err)
				}
				p := c.start(PodIdentity(test.candidate))
				if p.leads.Load() != test.early {
					c.Errorf("leads at once: %t", p.leads.Load())
				}
				if elapse(term - 2*time.Second); p.leads.Load() != test.early {
					c.Errorf("leads before the lease has expired: %t", p.leads.Load())
				}
				if elapse(time.Minute); !p.leads.Load() {
					c.Error("does not lead after the lease has expired")
				}
			})
		})
	}
}

// R10.8
func TestALeaseExpiresAlthoughItsHoldersPodCannotBeRead(t *testing.T) {
	inCluster(t, pod(running), func(c *cluster) {
		c.kube.PrependReactor("get", "pods", func(kubetesting.Action) (bool, runtime.Object, error) {
			return true, nil, errors.New("forbidden")
		})
		held := lease(func(s *coordinationv1.LeaseSpec) {
			s.HolderIdentity, s.LeaseDurationSeconds = new(PodIdentity("old")), new(int32(137))
		})
		if _, err := c.kube.CoordinationV1().Leases(namespace).Create(c.Context(), held, metav1.CreateOptions{}); err != nil {
			c.Fatal(err)
		}
		p := c.start(PodIdentity("new"))
		if elapse(term - 2*time.Second); p.leads.Load() {
			c.Error("leads before the lease has expired")
		}
		if elapse(2 * time.Minute); !p.leads.Load() {
			c.Error("does not lead after the lease has expired")
		}
	})
}

// R10.8
func TestAnOutageOfTheAPIDeposesNobody(t *testing.T) {
	for after := range 26 {
		inCluster(t, pod(running), func(c *cluster) {
			first, second := c.start(PodIdentity("old")), c.start(PodIdentity("new"))
			elapse(time.Duration(after) * time.Second)
			c.down.Store(true)
			elapse(70 * time.Second)
			c.down.Store(false)
			if elapse(2 * term); !first.leads.Load() || second.leads.Load() {
				c.Errorf("outage %d s after a renewal: the first leads: %t, the second: %t", after, first.leads.Load(), second.leads.Load())
			}
		})
	}
}

// R10.8
func TestADeposedProcessExitsAndLeavesTheLeaseAlone(t *testing.T) {
	for about, then := range map[string]func(*process){
		"at its next renewal": func(*process) { elapse(26 * time.Second) },
		"on a signal":         func(p *process) { p.stop(); elapse(time.Second) },
	} {
		t.Run(about, func(t *testing.T) {
			inCluster(t, pod(terminating), func(c *cluster) {
				successor := PodIdentity("new")
				first, second := c.start(PodIdentity("old")), c.start(successor)
				if then(first); !first.ended.Load() || !second.leads.Load() || c.holder() != successor {
					c.Errorf("the first has ended: %t; the second leads: %t; the holder is %q", first.ended.Load(), second.leads.Load(), c.holder())
				}
				second.stop()
				if elapse(time.Second); c.holder() != "" {
					c.Errorf("a regular end leaves the holder %q", c.holder())
				}
			})
		})
	}
}

func TestACandidateRetriesAFailedReadAtOnce(t *testing.T) {
	inCluster(t, nil, func(c *cluster) {
		c.down.Store(true)
		p := c.start(PodIdentity("new"))
		c.down.Store(false)
		if elapse(2 * time.Second); !p.leads.Load() {
			c.Error("does not lead")
		}
	})
}

// failOnce fails the next write of the Lease. If it lands, only its answer is lost; meanwhile runs before the answer.
func (c *cluster) failOnce(verb string, lands bool, meanwhile func()) *atomic.Bool {
	failed := &atomic.Bool{}
	c.kube.PrependReactor(verb, "leases", func(action kubetesting.Action) (bool, runtime.Object, error) {
		if failed.Swap(true) {
			return false, nil, nil
		}
		for _, next := range c.kube.ReactionChain[1:] {
			if lands && next.Handles(action) {
				_, _, _ = next.React(action)
			}
		}
		meanwhile()
		return true, nil, errors.New("etcdserver: request timed out")
	})
	return failed
}

// R10.8
func TestAFailedWriteOfTheLeaseIsRetriedWithinSeconds(t *testing.T) {
	for _, verb := range []string{"create", "update"} {
		for _, lands := range []bool{false, true} {
			inCluster(t, nil, func(c *cluster) {
				if verb == "update" {
					c.start("old").stop()
					elapse(time.Second)
				}
				failed := c.failOnce(verb, lands, func() {})
				next := c.start("next")
				if elapse(2 * time.Second); !failed.Load() || !next.leads.Load() {
					c.Errorf("%s, lands %t: it does not lead after 3 s", verb, lands)
				}
			})
		}
	}
}

func TestARetriedWriteDoesNotTakeTheLeaseFromWhoeverWasFaster(t *testing.T) {
	inCluster(t, nil, func(c *cluster) {
		c.start("old").stop()
		elapse(time.Second)
		c.failOnce("update", false, func() {
			leases := coordinationv1.SchemeGroupVersion.WithResource("leases")
			stored, _ := c.kube.Tracker().Get(leases, namespace, name)
			spec := &stored.(*coordinationv1.Lease).Spec
			spec.HolderIdentity, spec.LeaseDurationSeconds = new("faster"), new(int32(term.Seconds()))
			_ = c.kube.Tracker().Update(leases, stored, namespace)
		})
		next := c.start("next")
		if elapse(time.Minute); next.leads.Load() || c.holder() != "faster" {
			c.Errorf("the holder is %s", c.holder())
		}
	})
}
