package objects

import (
	"maps"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/openshift/cluster-etcd-operator/internal/keyspace"
)

// userIDs are the annotations with which OpenShift keeps the pods and volumes of namespaces apart.
var userIDs = []string{"openshift.io/sa.scc.uid-range", "openshift.io/sa.scc.mcs", "openshift.io/sa.scc.supplemental-groups"}

// assigned has the fields of the spec that the cluster fills in, and that an update must not change.
var assigned = map[string][]string{
	"jobs":           {"selector"},
	"pods":           {"nodeName", "ephemeralContainers"},
	"nodes":          {"podCIDR", "podCIDRs", "providerID"},
	claims:           {"volumeName", "storageClassName"},
	snapshotContents: {"volumeSnapshotRef"},
}

// setEnd takes the last run of a timeline for what exists now.
func (r *recovery) setEnd(t *timeline) {
	last := len(t.runs) - 1
	r.end, r.endIsOld = t.versions[last], !t.runs[last].IsCurrent()
}

// live returns an object as it is at the journal's end; nil if it is gone, or that is unknown.
func (r *recovery) live(k keyspace.Key) *object {
	o, _ := r.at(valueAt(r.end[k], latest))
	return o
}

// isUnreadable reports whether an object exists at the journal's end, but cannot be decrypted or decoded.
func (r *recovery) isUnreadable(k keyspace.Key) bool {
	return r.end != nil && !r.isGone(k) && r.live(k) == nil
}

// isGone reports whether an object is known not to exist at the journal's end.
func (r *recovery) isGone(k keyspace.Key) bool {
	return r.end != nil && valueAt(r.end[k], latest).key == 0
}

// replaced returns the live object that an old one is to replace; nil if that is printed for `oc create`, as all of a
// namespace or of a deletion is.
func (r *recovery) replaced(k keyspace.Key, o *object) *object {
	if len(r.Targets) == 0 || r.needed[k] || k.Namespace != r.Namespace {
		return nil
	}
	// A deleted CRD comes with its resources, of which live ones must not be rolled back.
	if k.Type == crds && r.removed[k] || r.removed[containersOf(k)[1]] {
		return nil
	}
	live, namespace := r.live(k), r.live(r.namespaceKey())
	if live == nil || live.isTerminating() || namespace != nil && namespace.isTerminating() {
		return nil
	}
	// No update gives a new claim or snapshot the data of the old one.
	if special[k.Type].retained != nil && live.GetUID() != o.GetUID() {
		return nil
	}
	return live
}

// cleanForReplace gives an old object what the cluster has given to the live one.
func (r *recovery) cleanForReplace(k keyspace.Key, o, live *object) {
	r.forReplace++
	r.note("These exist, so they are printed for `oc replace -f FILE`, with their present bindings. "+
		"To create one anew, delete it first, and then run this command again", r.name(k))
	if r.endIsOld {
		r.note("WARNING: the journal is a copy or may not be current, so check that these still exist", r.name(k))
	}
	for _, name := range assigned[k.Type] {
		o.copyFrom(live, "spec", name)
	}
	switch k.Type {
	case volumes:
		r.cleanVolume(k, o)
	case "imagestreams":
		if live.GetUID() != o.GetUID() {
			r.cleanImageStream(k, o)
		}
	case "services":
		// The API server keeps those that an update leaves out.
		if o.text("spec", "clusterIP") != "None" {
			drop(o.section("spec"), "clusterIP", "clusterIPs", "healthCheckNodePort")
		}
	case "serviceaccounts":
		cleanServiceAccount(o)
		for _, field := range []string{"secrets", "imagePullSecrets"} {
			for _, secret := range live.items(field) {
				if list, _ := o.Object[field].([]any); isGeneratedFor(k.Name, wrap(secret).text("name")) {
					o.Object[field] = append(list, secret)
				}
			}
		}
	case "secrets":
		if o.text("type") == "kubernetes.io/service-account-token" {
			o.copyFrom(live, "data")
		}
	case "configmaps":
		for _, name := range injectedKeys(o) {
			o.copyFrom(live, "data", name)
		}
	}
	r.checkVersion(k, o)
	if !r.statusIsData(k, o) {
		delete(o.Object, "status")
	}
	r.convertBuiltIn(k, o)
	cleanMetadata(o)
	for _, name := range staleAnnotations {
		o.copyFrom(live, "metadata", "annotations", name)
	}
	for _, name := range userIDs {
		if live.annotation(name) != "" && (o.annotation(name) == "" || live.GetUID() != o.GetUID()) {
			o.copyFrom(live, "metadata", "annotations", name)
		}
	}
	r.noteUserIDs(k, o)
	// `oc replace` would fill it with the whole object, and the next apply would then delete what its manifest lacks.
	delete(o.section("metadata", "annotations"), lastApplied)
	o.copyFrom(live, "metadata", "finalizers")
	r.keepOwners(k, o, live)
}

// keepOwners copies the owners only if they are current. A lost reference can be put back, but an outdated one has the
// garbage collector delete the object, whether that is created or replaced.
func (r *recovery) keepOwners(k keyspace.Key, o, live *object) {
	if !r.endIsOld {
		o.copyFrom(live, "metadata", "ownerReferences")
		return
	}
	for _, owner := range live.items("metadata", "ownerReferences") {
		r.noteWith("WARNING: these are printed without their owners, which may be gone by now. "+
			"Before `oc replace`, copy metadata.ownerReferences from `oc get -o yaml`", k, keyspace.Printable(wrap(owner).text("kind")+"/"+wrap(owner).text("name")))
	}
}

// copyFrom gives a field the value that it has in another object, or removes it.
func (o *object) copyFrom(other *object, fields ...string) {
	value, last := other.field(fields...), len(fields)-1
	if value == nil {
		unstructured.RemoveNestedField(o.Object, fields...)
	} else if unstructured.SetNestedField(o.Object, nil, fields...) == nil {
		o.section(fields[:last]...)[fields[last]] = value
	}
}

// noteLive says what stands in the way of creating an object.
func (r *recovery) noteLive(k keyspace.Key, o *object) {
	namespace := keyspace.Key{Type: "namespaces", Name: k.Namespace}
	switch live := r.live(k); {
	case live == nil && r.isUnreadable(k):
		r.note("WARNING: these exist, but cannot be read. `oc replace` would drop their present owners, finalizers and bindings", r.name(k))
	case live != nil && live.isTerminating():
		r.note("WARNING: these are still Terminating, which no update can undo. Once they are gone, run this command again", r.name(k))
	case live != nil && special[k.Type].retained != nil && live.GetUID() != o.GetUID():
		r.note("WARNING: new ones have these names, so the old ones cannot be created. "+
			"Delete a new one only if the old data was retained, and it does not use that data already", r.name(k))
	case live != nil && r.removed[k]:
		r.note("WARNING: these exist, and `oc create` leaves them as they are. To replace one, recover it by its name", r.name(k))
	case k.Namespace != "" && r.isGone(namespace) && !r.removed[namespace] && !r.needed[namespace]:
		r.note("WARNING: the namespace of these no longer exists. Recover or create it first", r.name(k))
	}
}

// noteUserIDs warns that OpenShift hands out the block of a deleted namespace again, and does not check that of a new one.
func (r *recovery) noteUserIDs(k keyspace.Key, o *object) {
	shares := func(other *object) bool {
		return other != nil && slices.ContainsFunc(userIDs, func(name string) bool {
			return o.annotation(name) != "" && other.annotation(name) == o.annotation(name)
		})
	}
	if k.Type != "namespaces" || !shares(o) || shares(r.live(k)) && !r.removed[k] {
		return
	}
	if r.blocks == nil {
		r.blocks = map[string][]string{}
		for other := range r.end {
			if other.Type != "namespaces" {
				continue
			}
			for live, i := r.live(other), 0; live != nil && i < len(userIDs); i++ {
				block := live.annotation(userIDs[i])
				r.blocks[block] = append(r.blocks[block], other.Name)
			}
		}
		delete(r.blocks, "")
	}
	others := map[string]bool{}
	for _, name := range userIDs {
		for _, other := range r.blocks[o.annotation(name)] {
			others[other] = true
		}
	}
	const remedy = "delete the openshift.io/sa.scc annotations from the output; the files on old volumes then need new owners"
	if delete(others, k.Name); len(others) > 0 {
		r.noteWith("WARNING: other namespaces now have the user IDs or the SELinux label of these. To keep them apart, "+remedy,
			k, "shared with "+keyspace.Some(slices.Sorted(maps.Keys(others)), 5))
		return
	}
	r.noteWith("These keep their user IDs and SELinux label, which OpenShift may have given to another namespace. "+
		"If `oc get namespaces -o yaml` shows the same range, "+remedy, k, o.annotation(userIDs[0]))
}
