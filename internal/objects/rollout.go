package objects

import (
	"reflect"

	"k8s.io/apimachinery/pkg/runtime"

	"github.com/openshift/cluster-etcd-operator/internal/keyspace"
)

// holdsRollout reports whether an object has a version that its workload was running, and would not start again.
// It is created first, and the workload then adopts it.
func (r *recovery) holdsRollout(k keyspace.Key, o *object, by keyspace.Key, owner *object) bool {
	var holds bool
	switch newest := owner.text("status", "updateRevision"); by.Type + " " + k.Type {
	case "deployments replicasets":
		template := wrap(runtime.DeepCopyJSON(o.section("spec", "template")))
		delete(template.section("metadata", "labels"), "pod-template-hash")
		holds = o.number("spec", "replicas") > 0 &&
			(owner.field("spec", "paused") == true || !reflect.DeepEqual(template.Object, owner.section("spec", "template")))
	case "statefulsets pods":
		revision := o.label("controller-revision-hash")
		holds = revision != "" && newest != "" && revision != newest
	case "statefulsets controllerrevisions":
		holds = k.Name == owner.text("status", "currentRevision") && k.Name != newest
	}
	if !holds || r.wasDeleted(by) {
		return false
	}
	// A workload that an operator made is left out, and the new one may not adopt anything.
	operator, _ := r.controllerOf(owner)
	return !isCustom(operator) && ownerName(owner, "ClusterServiceVersion") == ""
}

// warnOfRollout names a workload whose pods may not all have run its template.
func (r *recovery) warnOfRollout(k keyspace.Key, o *object) {
	held := o.field("spec", "paused") == true
	switch k.Type {
	case "deployments", "deploymentconfigs":
		held = held || o.number("status", "updatedReplicas") < o.number("status", "replicas")
	case "daemonsets":
		held = o.text("spec", "updateStrategy", "type") == "OnDelete" ||
			o.number("status", "updatedNumberScheduled") < o.number("status", "currentNumberScheduled")
	case "statefulsets":
		current := o.text("status", "currentRevision")
		unfinished := current != o.text("status", "updateRevision")
		partitioned := o.number("spec", "updateStrategy", "rollingUpdate", "partition") > 0
		held = unfinished || current == "" && (partitioned || o.text("spec", "updateStrategy", "type") == "OnDelete")
		if unfinished && partitioned {
			r.noteWith("WARNING: a pod below the partition keeps its old version only until it is deleted, unless you run\n"+
				`    oc patch statefulset NAME --subresource=status --type=merge -p '{"status":{"currentRevision":"REVISION"}}'`+
				"\n  for", k, current)
		}
	}
	if held {
		r.note("WARNING: these were paused or partly rolled out. They start only their newest version, or nothing while paused, "+
			"unless the output has their old ReplicaSets or pods", r.name(k))
	}
}
