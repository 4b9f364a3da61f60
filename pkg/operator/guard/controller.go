package guard

import (
	"context"
	"fmt"
	"slices"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/client-go/kubernetes"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/guard"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
	"github.com/openshift/cluster-etcd-operator/pkg/observe"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass"
)

const (
	// Name is the controller's name and the prefix of its conditions.
	Name = "GuardController"

	// timeout bounds all that is read and written in one pass.
	timeout = 10 * time.Second

	// The reasons of events, of which others look for eventRemoved.
	eventCreated = "QuorumGuardCreated"
	eventRemoved = "QuorumGuardRemoved"
	eventBudget  = "QuorumGuardBudgetChanged"
)

type controller struct {
	*pass.Operator
	kube   kubernetes.Interface
	guards *Guards
	budget budgetWriter
	// prepared is the node whose learner was coming in the last pass.
	prepared facts.NodeName
}

// New returns the controller. guards are those whose Outdated the observer asks.
func New(o *pass.Operator, kube kubernetes.Interface, guards *Guards) pass.Controller {
	c := &controller{
		Operator: o, kube: kube, guards: guards,
		budget: budgetWriter{clock: o.Clock, recorder: o.Recorder, client: kube.PolicyV1().PodDisruptionBudgets(namespace)},
	}
	return pass.Controller{Name: Name, Act: c.act}
}

// act carries out the decision of a pass and says what drains wait for (rule R7.7).
func (c *controller) act(ctx context.Context, p *pass.Pass) pass.Result {
	s, d := &p.Snapshot, &p.Guard
	r := pass.Result{
		Unread: p.Unread() || !s.GuardList.Holds() || !s.NodeList.Holds() || s.Budget.Present == facts.Unknown || d.Reason == reason.FactsContradict,
	}
	c.carryOut(ctx, p, &r)
	c.prepare(ctx, p)
	r.Findings = append(r.Findings, pass.Say(slices.Concat(c.budget.findings(), c.guards.findings(), []reason.Finding{d.Finding}, d.Holds)...)...)
	for _, pod := range d.Pods {
		r.Findings = append(r.Findings, pass.Say(pod.Finding)...)
		if changes(pod) {
			r.Progress = append(r.Progress, pass.Say(pod.Finding)...)
		}
	}
	r.Progress = append(r.Progress, pass.Say(withoutRestart(d.Holds)...)...)
	return r
}

// withoutRestart leaves out what follows from an install: the node's voter and guard are away for a moment. To report each
// step of that would cost four writes for each node. If it lasts, it is still Degraded.
func withoutRestart(holds []reason.Finding) []reason.Finding {
	i := slices.IndexFunc(holds, func(f reason.Finding) bool { return f.Reason == reason.DrainsWaitForInstall })
	return slices.DeleteFunc(slices.Clone(holds), func(f reason.Finding) bool {
		return i >= 0 && f.Subject == holds[i].Subject && (f.Reason == reason.DrainsWaitForVoter ||
			f.Reason == reason.DrainsWaitForGuard || f.Reason == reason.DrainsWaitForGuardWithoutVote)
	})
}

// carryOut keeps the order of invariant I10. First the budget is raised. Guards are made and deleted only if it then keeps
// enough of them. The budget is lowered last.
func (c *controller) carryOut(ctx context.Context, p *pass.Pass, r *pass.Result) {
	d, seen := &p.Guard, &p.Snapshot.Budget
	reshape := d.Budget == guard.KeepBudget && p.Objects.Budget.Exists.Holds() && observe.Misshapen(p.Objects.Budget.Value)
	lowers := d.Budget == guard.DeleteBudget || d.Budget == guard.SetBudget && seen.Present.Holds() && d.MinAvailable < seen.MinAvailable
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	if d.Budget == guard.SetBudget || reshape {
		if err := c.MayWrite(ctx); err != nil {
			r.Fail(err)
			return
		}
		live, err := c.budget.read(ctx)
		if err != nil {
			r.Fail(err)
			return
		}
		if _, enough := c.budget.raise(ctx, live, d, r); !enough {
			return
		}
	}
	if !lowers && !slices.ContainsFunc(d.Pods, changes) {
		return
	}
	now, err := c.Confirm(ctx, p)
	if err != nil {
		r.Fail(err)
		return
	}
	if now.Snapshot.Budget.Present == facts.Unknown || !now.Snapshot.GuardList.Holds() {
		r.Fail(now.WhyNotConfirmed())
		return
	}
	live := now.Objects.Budget.Value
	// A single replica has no budget, and its guards go all the same.
	unwanted := live == nil && now.Guard.Budget == guard.KeepBudget
	if d.Budget != guard.DeleteBudget && now.Guard.Budget != guard.DeleteBudget && !unwanted {
		var enough bool
		if live, enough = c.budget.raise(ctx, live, &now.Guard, r); !enough {
			return
		}
	}
	for _, pod := range d.Pods {
		if changes(pod) {
			c.changeGuard(ctx, pod, now, r)
		}
	}
	c.budget.lower(ctx, live, d, &now.Guard, r)
}

func changes(pod guard.Pod) bool {
	return pod.Action == guard.PodCreate || pod.Action == guard.PodDelete
}

// refuse notes that a write did not take. What the API server forbids or finds invalid is a matter of policies that somebody
// else set, and is reported as one.
func refuse(r *pass.Result, what string, err error) {
	if apierrors.IsForbidden(err) || apierrors.IsInvalid(err) {
		r.Findings = append(r.Findings, pass.Say(reason.Finding{Reason: reason.RefusedByAPIServer, Subject: what, Other: err.Error()})...)
		return
	}
	r.Fail(fmt.Errorf("write %s: %w", what, err))
}

// notKept says that an object does not stay as the operator writes it: the API server stores something else, or somebody
// changes it.
func notKept(object, fields string) reason.Finding {
	return reason.Finding{Reason: reason.RefusedByAPIServer, Subject: object, Other: fields + " is changed after each write"}
}
