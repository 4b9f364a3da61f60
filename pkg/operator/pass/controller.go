package pass

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	operatorv1 "github.com/openshift/api/operator/v1"
	applyoperatorv1 "github.com/openshift/client-go/operator/applyconfigurations/operator/v1"
	"github.com/openshift/library-go/pkg/controller/factory"
	"github.com/openshift/library-go/pkg/operator/v1helpers"
	"k8s.io/klog/v2"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
)

// statusTimeout bounds a write of conditions (rule R9.2).
const statusTimeout = 10 * time.Second

// Controller is one function of a pass. New does the rest, which is the same for all controllers.
type Controller struct {
	// Name is also the controller's name among the managers of fields.
	Name string
	// Act does what a pass asks for. It is called at most once for each pass, and never while the operator is not managed.
	// If several passes come while it runs, it gets only the latest of them.
	Act func(context.Context, *Pass) Result
	// Conditions returns all conditions of the controller, or none to leave them as they are. Nil: <Name>Degraded and
	// <Name>Progressing.
	Conditions func(p *Pass, degraded, progress []Line) []operatorv1.OperatorCondition
	// MessagePace is the least time between two writes of conditions whose statuses stay the same. The operator's own
	// controllers leave that to Status.
	MessagePace time.Duration
}

// Result is what came of a pass. The zero value: there was nothing to do, and there is nothing to say.
type Result struct {
	// Errors are what could not be read or written. They are Degraded at once, and ask for another pass soon; if that fails
	// too, passes come at their own pace. ErrUnmanaged and Outdated are no failures: see there.
	Errors []error
	// Findings are Degraded once they have lasted as long as their Reason allows (rule R9.2).
	Findings []Line
	// Progress is what is under way. It is no longer said once it is Degraded.
	Progress []Line
	// Unread: the pass lacks a fact that findings and progress rest on. Then those of earlier passes are kept, since what was
	// not seen may go on.
	Unread bool
	// Again asks for another pass soon: something was written, or there is more to do.
	Again bool
	// Next is when a pass must begin at the latest. Zero: passes come at their own pace.
	Next time.Time
}

// Fail adds an error, unless it is nil.
func (r *Result) Fail(err error) {
	if err != nil {
		r.Errors = append(r.Errors, err)
	}
}

// runner runs one Controller.
type runner struct {
	*Operator
	Controller
	degradedTimers degradedTimers
	progress       []Line
	// acted is the number of the last pass that was acted on.
	acted uint64
	// conditions are those to be shown; nil for what is there. written are those that were written last.
	conditions, written []operatorv1.OperatorCondition
	writtenAt           time.Time
	// hadError: the last pass ended with an error.
	hadError bool
	next     time.Time
}

// New returns a library-go controller that runs c after each pass, and then rewrites any of its conditions that differ.
// It is to be run with one worker, as all controllers of this operator are.
func New(o *Operator, c Controller) factory.Controller {
	return factory.New().
		WithSync(Sync(o, c)).
		WithBareInformers(o.Client.Informer()).
		WithPostStartHooks(func(_ context.Context, syncContext factory.SyncContext) error {
			o.Source.Subscribe(func() { syncContext.Queue().Add(factory.DefaultQueueKey) })
			return nil
		}).
		ToController(c.Name, o.Recorder)
}

// Sync returns the function by which New runs c. Not safe for use by several goroutines.
func Sync(o *Operator, c Controller) factory.SyncFunc {
	if c.Conditions == nil {
		c.Conditions = func(_ *Pass, degraded, progress []Line) []operatorv1.OperatorCondition {
			return []operatorv1.OperatorCondition{Condition(c.Name+"Degraded", degraded), Condition(c.Name+"Progressing", progress)}
		}
	}
	return (&runner{Operator: o, Controller: c}).sync
}

// sync returns an error if spec.managementState could not be read, or the conditions could not be written. It is then called
// again. What a pass asked for is never done twice.
func (r *runner) sync(ctx context.Context, syncContext factory.SyncContext) error {
	p := r.Source.Latest()
	if p == nil {
		return nil
	}
	spec, status, _, err := r.Client.GetOperatorState()
	if err != nil {
		return fmt.Errorf("read the etcd resource: %w", err)
	}
	if !IsManaged(spec) {
		return nil
	}
	ctx = klog.NewContext(ctx, klog.FromContext(ctx).WithValues("controller", r.Name, "pass", p.Number))
	if p.Number != r.acted {
		r.acted, r.conditions = p.Number, nil
		r.handleResult(ctx, p, r.Act(ctx, p))
	}
	r.scheduleNextPass(syncContext)
	// ApplyOperatorStatus compares too, but that would take a quarter of the operator's processor time.
	if len(r.conditions) == 0 || slices.Equal(r.conditions, r.written) && Shows(status, r.written) {
		return nil
	}
	sameStatus := func(a, b operatorv1.OperatorCondition) bool { return a.Type == b.Type && a.Status == b.Status }
	wait := r.writtenAt.Add(r.MessagePace).Sub(r.Clock.Now())
	if r.MessagePace > 0 && wait > 0 && slices.EqualFunc(r.conditions, r.written, sameStatus) {
		syncContext.Queue().AddAfter(factory.DefaultQueueKey, wait)
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, statusTimeout)
	defer cancel()
	if err := r.Client.ApplyOperatorStatus(ctx, r.Name, applyConfiguration(r.conditions)); err != nil {
		return fmt.Errorf("write conditions of %s: %w", r.Name, err)
	}
	r.written, r.writtenAt = r.conditions, r.Clock.Now()
	return nil
}

// Shows reports whether a status has these conditions already.
func Shows(status *operatorv1.OperatorStatus, conditions []operatorv1.OperatorCondition) bool {
	return !slices.ContainsFunc(conditions, func(c operatorv1.OperatorCondition) bool {
		return !slices.ContainsFunc(status.Conditions, func(s operatorv1.OperatorCondition) bool {
			return s.Type == c.Type && s.Status == c.Status && s.Reason == c.Reason && s.Message == c.Message
		})
	})
}

// handleResult asks for the next pass and words the conditions.
func (r *runner) handleResult(ctx context.Context, p *Pass, result Result) {
	var failures []error
	unmanaged, hadError := false, false
	for _, err := range result.Errors {
		_, outdated := errors.AsType[Outdated](err)
		switch {
		case errors.Is(err, ErrUnmanaged):
			unmanaged = true
			continue
		case outdated:
			klog.FromContext(ctx).V(2).Info("retrying in the next pass", "reason", err.Error())
		default:
			klog.FromContext(ctx).Error(err, "sync failed")
			failures = append(failures, err)
		}
		hadError = true
	}
	if result.Again || hadError && !r.hadError {
		r.Source.AskForPass()
	}
	r.hadError, r.next = hadError, result.Next
	if unmanaged {
		return
	}
	degraded := r.degradedTimers.overdueLines(result.Findings, result.Unread, r.Clock.Now())
	if result.Unread {
		result.Progress = withEarlierLines(result.Progress, r.progress)
	}
	r.progress = result.Progress
	progress := slices.DeleteFunc(slices.Clone(r.progress), func(l Line) bool { return l.hasFinding() && slices.Contains(degraded, l) })
	if p.Etcd.GrowsBack() {
		// Deadlines go on counting, so that advice which is due shows as soon as the restore stalls (rule R17.9).
		degraded = slices.DeleteFunc(degraded, func(l Line) bool { return l.hasFinding() && !reason.ShownDuringRestore(l.About.Reason) })
		progress = slices.DeleteFunc(progress, func(l Line) bool { return !reason.ShownDuringRestore(l.About.Reason) })
	}
	r.conditions = r.Conditions(p, append(SayErrors(failures...), degraded...), progress)
	for i, c := range r.conditions {
		if before := v1helpers.FindOperatorCondition(r.written, c.Type); before != nil && SayTheSame(before.Message, c.Message) {
			r.conditions[i].Message = before.Message
		}
	}
}

// scheduleNextPass asks for a pass once its time has come.
func (r *runner) scheduleNextPass(syncContext factory.SyncContext) {
	switch wait := r.next.Sub(r.Clock.Now()); {
	case r.next.IsZero():
	case wait > 0:
		syncContext.Queue().AddAfter(factory.DefaultQueueKey, wait)
	default:
		r.next = time.Time{}
		r.Source.AskForPass()
	}
}

func applyConfiguration(conditions []operatorv1.OperatorCondition) *applyoperatorv1.OperatorStatusApplyConfiguration {
	status := applyoperatorv1.OperatorStatus()
	for _, c := range conditions {
		status.WithConditions(applyoperatorv1.OperatorCondition().
			WithType(c.Type).WithStatus(c.Status).WithReason(c.Reason).WithMessage(c.Message))
	}
	return status
}
