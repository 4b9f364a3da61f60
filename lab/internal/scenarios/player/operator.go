package player

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"github.com/openshift/cluster-etcd-operator/lab/internal/cluster/control"
	"github.com/openshift/cluster-etcd-operator/lab/internal/host/faults"
	"github.com/openshift/cluster-etcd-operator/lab/internal/scenarios/scenario"
	"github.com/openshift/cluster-etcd-operator/lab/internal/verdict/facts"
	"github.com/openshift/cluster-etcd-operator/lab/internal/verdict/history"
)

var errNoOperator = errors.New("no operator is running")

const operatorNamespace = "openshift-etcd-operator"

// operatorDeadline is how long an operator may take to end or to be started.
const operatorDeadline = time.Minute

// operator does an act of package faults, and records while it keeps the operator down.
func (p *Player) operator(ctx, background context.Context, act string) error {
	harm, undone := faults.NamedOnOperator(act)
	signal := harm.Signal
	if undone {
		signal = harm.UndoSignal
	}
	if p.scenario.OperatorPod && signal != 0 {
		// Its pod may be moving to another node.
		if err := p.awaitOperator(ctx, true); err != nil {
			return err
		}
	}
	pid, err := p.target.FindOperator(0)
	if err != nil && signal != 0 {
		return err
	}
	if undone && p.signalled != 0 {
		// Another operator may have been started meanwhile.
		pid = p.signalled
	}
	p.signalled = pid
	if p.scenario.OperatorPod && harm.Undo == "" {
		// recordUsage records that it is down.
		return p.target.Signal(pid, signal)
	}
	if p.scenario.OperatorPod && harm.Holds {
		if err := p.target.Ask(control.Request{Operation: control.Operator, Action: act}); err != nil {
			return err
		}
		return p.awaitOperator(ctx, undone)
	}
	if !undone {
		p.writer.Interval(history.Interval{From: p.writer.Now(), What: history.OperatorDown})
	}
	// The lab hears of it before the signal, or it would start the operator again.
	if harm.Holds || harm.Cuts {
		if err := p.target.Ask(control.Request{Operation: control.Operator, Action: act}); err != nil {
			return err
		}
	}
	if signal != 0 {
		if err := p.target.Signal(pid, signal); err != nil {
			return fmt.Errorf("send %v to the operator: %w", signal, err)
		}
	}
	if harm.Holds {
		if err := p.awaitOperator(ctx, undone); err != nil {
			return err
		}
	}
	if undone {
		p.writer.Interval(history.Interval{To: p.writer.Now(), What: history.OperatorDown})
	} else if harm.Undo == "" {
		p.background.Go(func() { p.untilAnotherOperator(background, pid) })
	}
	return nil
}

// untilAnotherOperator waits for another operator than that one, and records that it runs.
func (p *Player) untilAnotherOperator(ctx context.Context, pid int) {
	for ctx.Err() == nil {
		if _, err := p.target.FindOperator(pid); err == nil {
			p.writer.Interval(history.Interval{To: p.writer.Now(), What: history.OperatorDown})
			p.say("the operator runs again")
			return
		}
		p.pass(ctx, 100*time.Millisecond)
	}
}

// awaitOperator waits until an operator runs or, if runs is false, until none does.
func (p *Player) awaitOperator(ctx context.Context, runs bool) error {
	failure := "did not end"
	if runs {
		failure = "was not started"
	}
	ctx, cancel := context.WithTimeoutCause(ctx, operatorDeadline, fmt.Errorf("the operator %s within %s", failure, operatorDeadline))
	defer cancel()
	for ctx.Err() == nil {
		if _, err := p.target.FindOperator(0); (err == nil) == runs {
			return nil
		}
		p.pass(ctx, 100*time.Millisecond)
	}
	return context.Cause(ctx)
}

// operatorRunsOn asks the API server's cache, which also answers without quorum.
func (p *Player) operatorRunsOn(ctx context.Context, node string) bool {
	if !p.scenario.OperatorPod {
		return false
	}
	ctx, cancel := context.WithTimeout(ctx, time.Second)
	defer cancel()
	pods, err := p.client.CoreV1().Pods(operatorNamespace).List(ctx, metav1.ListOptions{ResourceVersion: "0"})
	return err == nil && slices.ContainsFunc(pods.Items, func(pod corev1.Pod) bool {
		return pod.Spec.NodeName == node && pod.DeletionTimestamp == nil
	})
}

// moveOperator has the operator lead on a node. Cordons leave the scheduler no other one.
func (p *Player) moveOperator(ctx context.Context, node string) error {
	cordonOthers := func(f facts.Facts, cordoned bool) (err error) {
		for _, other := range f.Nodes {
			if other.Name != node && other.Cordoned != cordoned {
				err = errors.Join(err, p.cordon(ctx, other.Name, cordoned))
			}
		}
		return err
	}
	return p.await(ctx, "the operator leads on "+node, waitDeadline, func(f facts.Facts) (bool, error) {
		ctx, cancel := context.WithTimeout(ctx, attemptTimeout)
		defer cancel()
		pods, err := p.client.CoreV1().Pods(operatorNamespace).List(ctx, metav1.ListOptions{})
		leases, unread := p.client.CoordinationV1().Leases(operatorNamespace).List(ctx, metav1.ListOptions{})
		if err = errors.Join(err, unread); err != nil || len(leases.Items) == 0 {
			return false, err
		}
		for _, pod := range pods.Items {
			switch {
			case pod.DeletionTimestamp != nil || pod.Spec.NodeName == "":
			case pod.Spec.NodeName == node:
				leads := strings.HasPrefix(ptr.Deref(leases.Items[0].Spec.HolderIdentity, ""), pod.Name+"_")
				return leads, cordonOthers(f, false)
			default:
				return false, errors.Join(cordonOthers(f, true), p.client.CoreV1().Pods(operatorNamespace).Delete(ctx, pod.Name, metav1.DeleteOptions{}))
			}
		}
		return false, nil
	})
}

func (p *Player) intercept(ctx context.Context, action *scenario.Intercept) error {
	caught, deliver := p.target.Intercept(action)
	p.intercepted = append(p.intercepted, deliver)
	p.writer.Interval(history.Interval{From: p.writer.Now(), What: history.Intercepted})
	select {
	case <-caught:
	case <-ctx.Done():
	case <-time.After(action.Within.Or(waitDeadline)):
		if !action.IfAny {
			return errors.New("the operator sent no such request")
		}
	}
	return context.Cause(ctx)
}

func (p *Player) deliver(lose bool) {
	for _, deliver := range p.intercepted {
		deliver(lose)
	}
	p.intercepted = nil
	p.writer.Interval(history.Interval{To: p.writer.Now(), What: history.Intercepted})
}
