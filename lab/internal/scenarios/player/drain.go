package player

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes"
	"k8s.io/kubectl/pkg/drain"

	"github.com/openshift/cluster-etcd-operator/lab/internal/cluster/aggregated"
	"github.com/openshift/cluster-etcd-operator/lab/internal/scenarios/scenario"
	"github.com/openshift/cluster-etcd-operator/lab/internal/verdict/facts"
)

// evictionPause is between two tries, as kubectl drain makes it but shorter.
const evictionPause = 2 * time.Second

// drainer returns kubectl's drain with the settings of the machine config operator.
func drainer(ctx context.Context, client kubernetes.Interface, pause time.Duration) *drain.Helper {
	return &drain.Helper{
		Ctx: ctx, Client: client, Force: true, IgnoreAllDaemonSets: true, DeleteEmptyDirData: true, GracePeriodSeconds: -1,
		EvictErrorRetryDelay: pause, Out: io.Discard, ErrOut: io.Discard,
	}
}

func (p *Player) cordon(ctx context.Context, name string, cordoned bool) error {
	return p.api(ctx, func(ctx context.Context) error {
		node, err := p.client.CoreV1().Nodes().Get(ctx, name, metav1.GetOptions{})
		if err != nil {
			return err
		}
		return drain.RunCordonOrUncordon(drainer(ctx, p.client, 0), node, cordoned)
	})
}

// drain stands in for whoever drains a node for maintenance.
func (p *Player) drain(ctx context.Context, action *scenario.Drain) error {
	if err := p.cordon(ctx, action.Node, true); err != nil {
		return err
	}
	if action.Expect != scenario.Refused {
		return p.evictAll(ctx, action.Node, action.Within.Or(drainDeadline), action.Every.Or(evictionPause))
	}
	answers := p.newEvictions()
	// It runs out of time if all is well.
	_ = p.drainWith(ctx, answers, action.Node, action.Within.Or(refusedSpan), action.Every.Or(evictionPause))
	return errors.Join(context.Cause(ctx), answers.stillRefused())
}

// drainMeanwhile cordons, and evicts in the background for as long as the step
// says, or until the node is uncordoned; that it does not come to an end is no failure.
func (p *Player) drainMeanwhile(ctx, background context.Context, action *scenario.Drain) error {
	if err := p.cordon(ctx, action.Node, true); err != nil {
		return err
	}
	p.endDrain(action.Node)
	draining, stop := context.WithCancel(background)
	ended := make(chan struct{})
	p.mu.Lock()
	p.drains[action.Node] = func() { stop(); <-ended }
	p.mu.Unlock()
	p.background.Go(func() {
		defer close(ended)
		defer stop()
		if err := p.evictAll(draining, action.Node, action.Within.Or(drainDeadline), action.Every.Or(evictionPause)); err != nil && draining.Err() == nil {
			p.say("drain %s: %v", action.Node, err)
		}
	})
	return nil
}

// endDrain returns when nobody drains the node in the background any more.
func (p *Player) endDrain(node string) {
	p.mu.Lock()
	end := p.drains[node]
	delete(p.drains, node)
	p.mu.Unlock()
	if end != nil {
		end()
	}
}

// drained reports whether a Node is cordoned and has no running pod left to evict. Those of the aggregated API servers do not
// count: their budgets would keep a walk from switching off a node whose guard should not have gone.
func (p *Player) drained(ctx context.Context, node string) (bool, error) {
	var left bool
	err := p.api(ctx, func(ctx context.Context) error {
		list, failures := drainer(ctx, p.client, 0).GetPodsForDeletion(node)
		if len(failures) > 0 {
			return errors.Join(failures...)
		}
		left = slices.ContainsFunc(list.Pods(), func(pod corev1.Pod) bool {
			return pod.Status.Phase != corev1.PodSucceeded && pod.Status.Phase != corev1.PodFailed &&
				!slices.Contains(aggregated.Namespaces, pod.Namespace)
		})
		return nil
	})
	f, _, _ := p.now()
	return !left && f.NodeNamed(node).Cordoned, err
}

func (p *Player) evictAll(ctx context.Context, node string, within, pause time.Duration) error {
	return p.drainWith(ctx, p.newEvictions(), node, within, pause)
}

// drainWith begins again after an error, as the machine config operator does: the API server may be away for a while.
func (p *Player) drainWith(ctx context.Context, answers *evictions, node string, within, pause time.Duration) error {
	client, err := answers.client(p.typed)
	if err != nil {
		return err
	}
	ctx, cancel := context.WithTimeoutCause(ctx, within, fmt.Errorf("the drain was not done within %s", within))
	defer cancel()
	for {
		err := drain.RunNodeDrain(drainer(ctx, client, pause), node)
		if err == nil {
			return nil
		}
		if p.pass(ctx, pause); ctx.Err() != nil {
			return fmt.Errorf("%w: %w", context.Cause(ctx), err)
		}
	}
}

func (p *Player) evict(ctx context.Context, action *scenario.Evict) error {
	namespace, name := action.Namespace, action.Pod
	if action.Guard != "" {
		namespace, name = "openshift-etcd", "etcd-guard-"+action.Guard
	}
	if namespace == "" {
		namespace = "default"
	}
	pod, err := p.client.CoreV1().Pods(namespace).Get(ctx, name, metav1.GetOptions{})
	if err != nil {
		return fmt.Errorf("find pod %s: %w", name, err)
	}
	client, err := p.newEvictions().client(p.typed)
	if err != nil {
		return err
	}
	wantRefusal, span := action.Expect == scenario.Refused, action.Within.Or(expectDeadline)
	if wantRefusal {
		span = action.Within.Or(time.Second)
	}
	limited, cancel := context.WithTimeout(ctx, span)
	defer cancel()
	for limited.Err() == nil {
		refused := false
		err := p.api(ctx, func(ctx context.Context) error {
			err := drainer(ctx, client, 0).EvictPod(*pod, policyv1.SchemeGroupVersion)
			if refused = apierrors.IsTooManyRequests(err); refused || apierrors.IsNotFound(err) {
				return nil
			}
			return err
		})
		switch {
		case err == nil && !refused && wantRefusal:
			return fmt.Errorf("the eviction of %s was not refused", name)
		case err != nil || !refused:
			return err
		}
		p.pass(limited, evictionPause)
	}
	if wantRefusal || ctx.Err() != nil {
		return context.Cause(ctx)
	}
	return fmt.Errorf("the eviction was refused for %s", span)
}

// reboot stands in for the machine config operator.
func (p *Player) reboot(ctx, background context.Context, action *scenario.Reboot) error {
	within := action.Within.Or(rebootDeadline)
	ctx, cancel := context.WithTimeoutCause(ctx, within, fmt.Errorf("the reboot was not done within %s", within))
	defer cancel()
	if err := p.cordon(ctx, action.Node, true); err != nil {
		return err
	}
	if err := p.evictAll(ctx, action.Node, within, evictionPause); err != nil {
		return err
	}
	if err := p.host(background, "terminate", &scenario.Host{Host: action.Node}); err != nil {
		return err
	}
	p.pass(ctx, offSpan)
	if err := p.host(background, "start", &scenario.Host{Host: action.Node}); err != nil {
		return err
	}
	// A Node stays Ready for a while after its kubelet has gone; its member does
	// not.
	if err := p.await(ctx, "the member and the node are back", within, func(f facts.Facts) (bool, error) {
		m := f.Member(action.Node)
		return f.NodeNamed(action.Node).Ready && (m.ID == "" || m.Healthy), nil
	}); err != nil {
		return err
	}
	return p.cordon(ctx, action.Node, false)
}
