package api

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"

	jsonpatch "gopkg.in/evanphx/json-patch.v4"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	utiljson "k8s.io/apimachinery/pkg/util/json"
	"k8s.io/apimachinery/pkg/util/strategicpatch"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/yaml"
)

// Finished reports whether a pod's containers have exited for good.
func Finished(pod *corev1.Pod) bool {
	return pod.Status.Phase == corev1.PodSucceeded || pod.Status.Phase == corev1.PodFailed
}

// Ready reports whether a pod is. The simulated kubelet writes no other condition.
func Ready(pod *corev1.Pod) bool {
	return len(pod.Status.Conditions) > 0 && pod.Status.Conditions[0].Status == corev1.ConditionTrue
}

// Selects reports whether a selector of an object in that namespace matches a pod.
func Selects(namespace string, selector *metav1.LabelSelector, pod *corev1.Pod) bool {
	return pod.Namespace == namespace && labels.ValidatedSetSelector(selector.MatchLabels).Matches(labels.Set(pod.Labels))
}

func (s *Store) delete(r *resource, old *stored, force bool) *stored {
	waits := len(old.GetFinalizers()) > 0
	if r.kind.Kind == "Pod" {
		pod := old.typed().(*corev1.Pod)
		waits = waits || !Finished(pod) && pod.Spec.NodeName != ""
	}
	switch {
	case force || !waits:
		return s.remove(r, old)
	case old.GetDeletionTimestamp() != nil:
		return old
	}
	o := old.DeepCopy()
	o.SetDeletionTimestamp(new(metav1.Now()))
	return s.save(r, o)
}

// Evict deletes a pod if its PodDisruptionBudget allows that, by the status that was computed last.
func (s *Store) Evict(pod *corev1.Pod) error {
	for _, b := range List[policyv1.PodDisruptionBudget](s) {
		healthy := b.Status.CurrentHealthy >= b.Status.DesiredHealthy && b.Status.DesiredHealthy > 0
		switch {
		case !Selects(b.Namespace, b.Spec.Selector, pod), pod.DeletionTimestamp != nil, pod.Status.Phase != corev1.PodRunning:
		case !Ready(pod) && (healthy || ptr.Deref(b.Spec.UnhealthyPodEvictionPolicy, "") == policyv1.AlwaysAllow):
		case b.Status.ObservedGeneration < b.Generation || b.Status.DisruptionsAllowed <= 0:
			return apierrors.NewTooManyRequests("Cannot evict pod as it would violate the pod's disruption budget.", 0)
		default:
			b = b.DeepCopy()
			b.Status.DisruptionsAllowed--
			s.Put(b)
		}
	}
	s.Delete(pod, false)
	return nil
}

func decode(data []byte, err error) (*object, error) {
	o := &object{}
	if err == nil {
		err = utiljson.Unmarshal(data, &o.Object)
	}
	return o, err
}

func (s *Store) create(q *Request) (*stored, error) {
	o, err := decode(q.body, nil)
	if err != nil {
		return nil, err
	}
	o.SetNamespace(q.Namespace)
	o.SetName(cmp.Or(o.GetName(), fmt.Sprint(o.GetGenerateName(), s.version)))
	if q.resource.items[keyOf(o)] != nil {
		return nil, apierrors.NewAlreadyExists(q.resource.name, o.GetName())
	}
	if q.Resource == "pods" {
		o.Object["status"] = map[string]any{"phase": string(corev1.PodPending)}
	}
	if q.query.Has("dryRun") {
		return s.freeze(o), nil
	}
	return s.save(q.resource, o), nil
}

// one answers a request about a single object.
func (s *Store) one(q *Request) (*stored, error) {
	r := q.resource
	old := r.items[q.Namespace+"/"+q.Name]
	conflicts := func(uid types.UID, version string) error {
		if uid != "" && uid != old.GetUID() || version != "" && version != old.GetResourceVersion() {
			return apierrors.NewConflict(r.name, q.Name, errors.New("the object has been modified"))
		}
		return nil
	}
	switch {
	case q.Verb == "create" && q.Subresource == "":
		return s.create(q)
	case old == nil:
		return nil, apierrors.NewNotFound(r.name, q.Name)
	case q.Verb == "get":
		return old, nil
	case q.Subresource == "eviction":
		return old, s.Evict(old.typed().(*corev1.Pod))
	case q.Verb == "delete":
		options := metav1.DeleteOptions{Preconditions: &metav1.Preconditions{}}
		if err := json.Unmarshal(q.body, &options); err != nil {
			return nil, err
		}
		if err := conflicts(ptr.Deref(options.Preconditions.UID, ""), ptr.Deref(options.Preconditions.ResourceVersion, "")); err != nil {
			return nil, err
		}
		return s.delete(r, old, q.Resource == "pods" && ptr.Deref(options.GracePeriodSeconds, 1) == 0), nil
	}
	o, err := q.edited(old)
	if err == nil {
		err = conflicts(o.GetUID(), o.GetResourceVersion())
	}
	if err != nil {
		return nil, err
	}
	if kept := map[string]string{"": "status", "status": "spec"}[q.Subresource]; old.Object[kept] != nil {
		o.Object[kept] = old.Object[kept]
	}
	if r.managers != nil && q.patch != types.ApplyYAMLPatchType {
		o = r.managers[q.Subresource].UpdateNoErrors(old.DeepCopy(), o, q.manager()).(*object)
	}
	if o.GetDeletionTimestamp() != nil && len(o.GetFinalizers()) == 0 && q.Resource != "pods" {
		return s.remove(r, old), nil
	}
	return s.save(r, o), nil
}

func (q *Request) manager() string { return cmp.Or(q.query.Get("fieldManager"), "unknown") }

// edited returns what an update or a patch makes of an object.
func (q *Request) edited(old *stored) (*object, error) {
	switch q.patch {
	case types.MergePatchType:
		return decode(jsonpatch.MergePatch(old.json(), q.body))
	case types.StrategicMergePatchType:
		return decode(strategicpatch.StrategicMergePatch(old.json(), q.body, old.typed()))
	case types.JSONPatchType:
		patch, unparsed := jsonpatch.DecodePatch(q.body)
		o, err := decode(patch.Apply(old.json()))
		if unparsed != nil || err != nil {
			return nil, apierrors.NewGenericServerResponse(http.StatusUnprocessableEntity, "", schema.GroupResource{}, "", "", 0, false)
		}
		return o, nil
	case types.ApplyYAMLPatchType:
		wanted, err := decode(yaml.YAMLToJSON(q.body))
		if err != nil || q.resource.managers == nil {
			return nil, cmp.Or(err, errors.New("the simulation has no server-side apply for "+q.Resource))
		}
		merged, err := q.resource.managers[q.Subresource].Apply(old.DeepCopy(), wanted, q.manager(), q.query.Get("force") == "true")
		o, _ := merged.(*object)
		return o, err
	}
	return decode(q.body, nil)
}
