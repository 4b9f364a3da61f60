package guard

import (
	"context"
	"fmt"
	"strings"
	"time"

	"github.com/openshift/library-go/pkg/operator/events"
	policyv1 "k8s.io/api/policy/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	policyv1client "k8s.io/client-go/kubernetes/typed/policy/v1"
	"k8s.io/klog/v2"
	"k8s.io/utils/clock"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/guard"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
	"github.com/openshift/cluster-etcd-operator/pkg/observe"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass"
)

const (
	// notStoredPause is the longest pause between two writes of a budget that the API server does not store as written,
	// while it keeps enough guards all the same.
	notStoredPause = 5 * time.Minute
	// changedPause is the longest pause if it keeps too few, and if somebody changes a budget that was stored as written. If
	// such a change leaves too few guards, there is no pause: each write protects (invariant I10).
	changedPause = 15 * time.Second
	// forgetAfter is how long a budget must have stayed as written until it is no longer reported that it does not. It is
	// longer than the longest pause.
	forgetAfter = 10 * time.Minute
)

// budgetWriter writes the disruption budget. It remembers how often in a row it wrote the same one: more than once, when an
// admission webhook or somebody else makes another of it. In memory only: a restart begins with the shortest pause again.
type budgetWriter struct {
	clock    clock.PassiveClock
	recorder events.Recorder
	client   policyv1client.PodDisruptionBudgetInterface
	last     writtenBudget
}

// writtenBudget is the last write.
type writtenBudget struct {
	spec  *policyv1.PodDisruptionBudgetSpec
	times int
	at    time.Time
	// notStored: what the API server answered was not what was written.
	notStored bool
	// fields are those that did not stay.
	fields string
}

// read returns the budget, nil when there is none.
func (w *budgetWriter) read(ctx context.Context) (*policyv1.PodDisruptionBudget, error) {
	live, err := w.client.Get(ctx, budgetName, metav1.GetOptions{})
	if apierrors.IsNotFound(err) {
		return nil, nil
	}
	if err != nil {
		return nil, fmt.Errorf("read PodDisruptionBudget %s: %w", budgetName, err)
	}
	return live, nil
}

// raise makes sure that a budget exists which keeps at least as many guards as a decision wants. It never lowers one. enough is
// false when it could not, and when the budget that a decision keeps is gone.
func (w *budgetWriter) raise(ctx context.Context, live *policyv1.PodDisruptionBudget, d *guard.Decision, r *pass.Result) (after *policyv1.PodDisruptionBudget, enough bool) {
	switch {
	case live == nil && d.Budget != guard.SetBudget:
		r.Again = true
		return nil, false
	case live == nil:
		return w.write(ctx, nil, d.MinAvailable, r)
	}
	least := keeps(live)
	if d.Budget == guard.SetBudget {
		least = max(least, d.MinAvailable)
	}
	if least == keeps(live) && !observe.Misshapen(live) {
		return live, true
	}
	return w.write(ctx, live, least, r)
}

// lower is the last step: what both judgements let go, and no more.
func (w *budgetWriter) lower(ctx context.Context, live *policyv1.PodDisruptionBudget, first, second *guard.Decision, r *pass.Result) {
	switch {
	case live == nil:
	case first.Budget == guard.DeleteBudget && second.Budget == guard.DeleteBudget:
		w.delete(ctx, live, r)
	case first.Budget == guard.SetBudget && second.Budget == guard.SetBudget:
		if least := max(first.MinAvailable, second.MinAvailable); least < keeps(live) {
			w.write(ctx, live, least, r)
		}
	}
}

// write creates or replaces the budget; live is the one that was read, nil for none. enough is false when the budget is not
// known to keep as many guards as wanted.
func (w *budgetWriter) write(ctx context.Context, live *policyv1.PodDisruptionBudget, minAvailable int, r *pass.Result) (after *policyv1.PodDisruptionBudget, enough bool) {
	wanted := budget(minAvailable)
	enough = live != nil && protects(live, wanted)
	paused := w.paused(&wanted.Spec, enough)
	before := "none"
	var err error
	switch {
	case live == nil:
		after, err = w.client.Create(ctx, wanted, metav1.CreateOptions{FieldManager: Name})
	case paused && (enough || w.last.notStored):
		return live, enough
	default:
		before = fmt.Sprint(keeps(live))
		changed := live.DeepCopy()
		changed.Spec = wanted.Spec
		after, err = w.client.Update(ctx, changed, metav1.UpdateOptions{FieldManager: Name})
	}
	switch {
	case apierrors.IsConflict(err), apierrors.IsAlreadyExists(err), apierrors.IsNotFound(err) && live != nil:
		r.Again = true
		return live, false
	case err != nil:
		refuse(r, "PodDisruptionBudget "+budgetName, err)
		return live, false
	}
	w.wrote(wanted, live, after)
	r.Again = true
	if w.last.notStored {
		klog.FromContext(ctx).Info("the stored PodDisruptionBudget differs from what was written", "minAvailable", minAvailable, "fields", w.last.fields)
		w.recorder.Warning(eventBudget, notKept("PodDisruptionBudget "+budgetName, w.last.fields).Message())
		return after, protects(after, wanted)
	}
	klog.FromContext(ctx).Info("budget written", "minAvailable", minAvailable, "before", before)
	// Whoever lowers it again and again is named by a condition, and by no further event.
	if !paused {
		w.recorder.Event(eventBudget, fmt.Sprintf("PodDisruptionBudget %s: minAvailable is %d, was %s", budgetName, minAvailable, before))
	}
	return after, true
}

func (w *budgetWriter) delete(ctx context.Context, live *policyv1.PodDisruptionBudget, r *pass.Result) {
	err := w.client.Delete(ctx, budgetName, metav1.DeleteOptions{
		Preconditions: &metav1.Preconditions{UID: &live.UID, ResourceVersion: &live.ResourceVersion},
	})
	if err != nil && !apierrors.IsNotFound(err) && !apierrors.IsConflict(err) {
		refuse(r, "the deletion of PodDisruptionBudget "+budgetName, err)
		return
	}
	r.Again = true
	if err == nil {
		klog.FromContext(ctx).Info("budget deleted")
		w.recorder.Event(eventRemoved, "PodDisruptionBudget "+budgetName+": a single-node control plane has no guard pod and no PodDisruptionBudget")
	}
}

// repeats reports whether the last write was of the same budget, less than forgetAfter ago.
func (w *budgetWriter) repeats(spec *policyv1.PodDisruptionBudgetSpec) bool {
	return w.last.spec != nil && w.clock.Since(w.last.at) < forgetAfter && equality.Semantic.DeepEqual(w.last.spec, spec)
}

// paused reports whether the same was written a moment ago; enough says whether the budget keeps as many guards all the same.
// What somebody changed once may have been a slip, and is written at once.
func (w *budgetWriter) paused(spec *policyv1.PodDisruptionBudgetSpec, enough bool) bool {
	longest := changedPause
	switch {
	case w.last.notStored && enough:
		longest = notStoredPause
	case !w.last.notStored && w.last.times == 1:
		return false
	}
	return w.repeats(spec) && w.clock.Since(w.last.at) < min(time.Second<<min(w.last.times-1, 10), longest)
}

// wrote notes what was written in place of what, nil for no budget, and what the API server answered.
func (w *budgetWriter) wrote(wanted, before, after *policyv1.PodDisruptionBudget) {
	next := writtenBudget{spec: &wanted.Spec, times: 1, at: w.clock.Now(), fields: differing(&wanted.Spec, &after.Spec)}
	next.notStored = next.fields != ""
	if w.repeats(&wanted.Spec) {
		next.times += w.last.times
		if before != nil && !next.notStored {
			next.fields = differing(&wanted.Spec, &before.Spec)
		}
	}
	w.last = next
}

// findings name the budget and what of it does not stay as the operator writes it.
func (w *budgetWriter) findings() []reason.Finding {
	if w.last.fields == "" || w.clock.Since(w.last.at) >= forgetAfter {
		return nil
	}
	return []reason.Finding{notKept("PodDisruptionBudget "+budgetName, w.last.fields)}
}

// differing names the fields in which two specs differ.
func differing(a, b *policyv1.PodDisruptionBudgetSpec) string {
	var fields []string
	for _, field := range []struct {
		name string
		a, b any
	}{
		{"spec.minAvailable", a.MinAvailable, b.MinAvailable},
		{"spec.maxUnavailable", a.MaxUnavailable, b.MaxUnavailable},
		{"spec.selector", a.Selector, b.Selector},
		{"spec.unhealthyPodEvictionPolicy", a.UnhealthyPodEvictionPolicy, b.UnhealthyPodEvictionPolicy},
	} {
		if !equality.Semantic.DeepEqual(field.a, field.b) {
			fields = append(fields, field.name)
		}
	}
	return strings.Join(fields, ", ")
}

// protects reports whether a budget keeps as many of the same guards as the wanted one, whatever else it says: what rests on
// the number of guards that may go (invariant I10) asks no more.
func protects(live, wanted *policyv1.PodDisruptionBudget) bool {
	return keeps(live) >= keeps(wanted) && equality.Semantic.DeepEqual(live.Spec.Selector, wanted.Spec.Selector)
}

// keeps is how many guards a budget keeps; one that is not written as a number counts with what the disruption controller
// made of it, as the observer counts it.
func keeps(b *policyv1.PodDisruptionBudget) int {
	seen, _ := observe.Snapshot(observe.Pass{Objects: observe.Objects{Budget: observe.Found(b)}}, observe.ElapsedMemory())
	return seen.Budget.MinAvailable
}
