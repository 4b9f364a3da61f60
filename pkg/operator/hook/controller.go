package hook

import (
	"context"
	"slices"
	"time"

	machinev1beta1 "github.com/openshift/api/machine/v1beta1"
	machineclient "github.com/openshift/client-go/machine/clientset/versioned/typed/machine/v1beta1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/dynamic"
	"k8s.io/client-go/util/retry"
	"k8s.io/klog/v2"

	"github.com/openshift/cluster-etcd-operator/pkg/decide"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/hook"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
	"github.com/openshift/cluster-etcd-operator/pkg/internal/names"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass"
)

const (
	// Name is the controller's name, the prefix of its conditions and its name among the managers of a Machine's fields.
	Name = "MachineDeletionHooksController"

	machineNamespace = names.MachineNamespace
	event            = "MachineDeletionHook"

	// timeout bounds reading, judging and writing one Machine, all attempts together, so that none holds up the others.
	// That is four requests in a row, each of which takes seconds beside a half-broken member.
	timeout = 10 * time.Second
)

// attempts is how often a Machine that others keep changing is read and judged (rule R4.5): at once and after 0.1 and 0.4 s.
// One that was just made is written to by several controllers within a second.
var attempts = wait.Backoff{Steps: 3, Duration: 100 * time.Millisecond, Factor: 4, Jitter: 0.1}

type controller struct {
	*pass.Operator
	machines machineclient.MachineInterface
	dynamic  dynamic.Interface
	strips   *Strips
}

// New returns the controller for an observer that does not read Cluster API.
//
// Deprecated: use NewWithClusterAPI.
func New(o *pass.Operator, machines machineclient.MachinesGetter, strips *Strips) pass.Controller {
	return NewWithClusterAPI(o, machines, nil, strips)
}

// NewWithClusterAPI returns the controller. The loop must call strips.AddFacts.
func NewWithClusterAPI(o *pass.Operator, machines machineclient.MachinesGetter, clusterAPI dynamic.Interface,
	strips *Strips) pass.Controller {
	c := &controller{o, machines.Machines(machineNamespace), clusterAPI, strips}
	return pass.Controller{Name: Name, Act: c.act}
}

// act carries out the verdicts of a pass, each Machine on its own (rule R4.5), and says what holds Machines.
func (c *controller) act(ctx context.Context, p *pass.Pass) pass.Result {
	c.strips.forget(&p.Snapshot)
	r := pass.Result{Unread: p.Unread()}
	for _, v := range p.Hooks.Machines {
		if v.Action != hook.None {
			r.Fail(c.carryOut(ctx, p, v, &r))
		}
		if v.Cordon != "" && c.dynamic != nil {
			r.Fail(c.cordonLostNode(ctx, p, v))
		}
	}
	r.Next = c.strips.nextWrite(p.Snapshot.ObservedAt)
	if slices.ContainsFunc(p.Hooks.Machines, func(v hook.Verdict) bool { return v.Drain != "" }) {
		r.Next = c.Clock.Now().Add(drainInterval)
	}
	r.Findings = c.strips.lines()
	for _, v := range slices.Concat(p.Hooks.Warnings, p.Hooks.Machines) {
		if v.Reason != reason.HookStripped {
			r.Findings = append(r.Findings, pass.Say(v.Finding)...)
		}
	}
	r.Progress = pass.Say(progress(p)...)
	return r
}

// carryOut writes to one Machine what both judgements say. Taking a hook away rests on a young pass and on etcd's member list
// (rule R4.4); giving one only protects, and waits for neither.
func (c *controller) carryOut(ctx context.Context, p *pass.Pass, decided hook.Verdict, r *pass.Result) error {
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	confirm := c.ConfirmObjects
	if decided.Action == hook.RemoveHook {
		confirm = c.Confirm
	}
	return retryWhileOutdated(func() error {
		now, err := confirm(ctx, p)
		if err != nil {
			return err
		}
		machine := confirmed(now, decided)
		if machine == nil {
			return now.WhyNotConfirmed()
		}
		if decided.Action != hook.RemoveHook && c.mustWait(machine) {
			return nil
		}
		if decided.Drain != "" {
			if empty, err := c.drain(ctx, machine, decided.Drain); !empty {
				return err
			}
			decided.Reason = reason.RemovingHook
		}
		if err := c.write(ctx, machine, decided.Action, now.Objects.HasBothHooks(machine)); err != nil {
			return err
		}
		r.Again = true
		klog.FromContext(ctx).Info("hook written", "machine", decided.Machine, "uid", decided.UID, "action", decided.Action)
		if decided.Action != hook.RemoveHook {
			c.strips.wrote(decided.Machine, decided.UID)
		}
		eventType := corev1.EventTypeNormal
		if decided.Reason == reason.DrainTimedOut {
			eventType = corev1.EventTypeWarning
		}
		c.eventOn(machine, eventType, decided.Message())
		return nil
	})
}

// retryWhileOutdated returns the error of the last attempt. retry.OnError itself would report a timeout as success.
func retryWhileOutdated(attempt func() error) (err error) {
	_ = retry.OnError(attempts, outdated, func() error {
		err = attempt()
		return err
	})
	return err
}

// outdated reports whether the API server refused a write because the Machine is not the one that was read: 404, 409, and
// 422 for a test that failed.
func outdated(err error) bool {
	return apierrors.IsConflict(err) || apierrors.IsNotFound(err) || apierrors.IsInvalid(err)
}

// confirmed returns the Machine of a verdict as it was read live, or nil if the same is not to be done with it any more.
func confirmed(now *pass.Pass, decided hook.Verdict) *machinev1beta1.Machine {
	if !slices.ContainsFunc(now.Hooks.Machines, func(v hook.Verdict) bool {
		return v.Machine == decided.Machine && v.UID == decided.UID && v.Action == decided.Action &&
			v.Drain == decided.Drain && v.Cordon == decided.Cordon
	}) {
		return nil
	}
	for _, machine := range now.Objects.ControlPlaneMachines() {
		if string(machine.UID) == decided.UID {
			return &machine
		}
	}
	return nil
}

// mustWait notes a hook that is missing after it was written, and reports whether it is too early to write it again (rule R4.6).
func (c *controller) mustWait(machine *machinev1beta1.Machine) bool {
	uid := string(machine.UID)
	if line, first := c.strips.stripped(uid, candidates(machine)); first {
		c.eventOn(machine, corev1.EventTypeWarning, line.Text)
	}
	return c.strips.backsOff(uid)
}

func (c *controller) eventOn(machine *machinev1beta1.Machine, eventType, message string) {
	on := facts.Machine{Name: facts.MachineName(machine.Name), UID: string(machine.UID), ClusterAPI: ofClusterAPI(machine)}
	c.EventOn(&on, eventType, event, message)
}

// progress says why Machines that are deleting are still there, unless another controller does: what a member waits for is
// said with the members.
func progress(p *pass.Pass) []reason.Finding {
	var all []reason.Finding
	view := facts.NewView(&p.Snapshot)
	for _, v := range p.Hooks.Machines {
		f := decide.OfMachine(view, v)
		if f.Reason.Is(reason.DelaysDeletion) || f.Reason == reason.MachineMigrating && v.Refused != hook.None {
			all = append(all, f)
		}
	}
	return all
}
