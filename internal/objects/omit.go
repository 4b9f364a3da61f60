package objects

import (
	"regexp"
	"slices"
	"strings"

	"github.com/openshift/cluster-etcd-operator/internal/keyspace"
)

// Why an object is left out.
const (
	remade      = "Left out, since controllers created them and will create them again"
	ownedSecret = "Left out, since their operators make these Secrets again, possibly with new passwords"
	finished    = "Left out, since they had finished and would run again"
	deleting    = "Left out, since they were being deleted"
	unasked     = "Left out, since --secrets was not given"
)

// remadeTypes are always written by a controller. The Subscription of an operator brings back the last three.
var remadeTypes = []string{
	"leases", "controllerrevisions", "csistoragecapacities",
	"clusterserviceversions.operators.coreos.com", "installplans.operators.coreos.com", "operatorconditions.operators.coreos.com",
}

// omitKey says why an object is left out, if its key alone tells. Such an object need not be readable.
func (r *recovery) omitKey(k keyspace.Key) string {
	switch {
	case slices.Contains(remadeTypes, k.Type),
		k.Type == "configmaps" && (k.Name == "kube-root-ca.crt" || k.Name == "openshift-service-ca.crt"):
		return remade
	case k.Type == "secrets" && !r.Secrets && len(r.Targets) == 0:
		return unasked
	}
	return ""
}

// omit says why an object is left out; empty if it is not.
func (r *recovery) omit(k keyspace.Key, o *object) string {
	switch {
	case r.madeByPlatform(k, o):
		return remade
	// A claim outlives its StatefulSet or operator, which would otherwise make a new and empty one.
	case r.hasController(o) && (k.Type != "persistentvolumeclaims" || ownedByPod(o)):
		if k.Type == "secrets" {
			return ownedSecret
		}
		return remade
	case o.field("metadata", "deletionTimestamp") != nil && !r.terminating:
		return deleting
	case hasFinished(k, o):
		return finished
	}
	return ""
}

// hasController reports whether an object's controller is in the namespace too, and so comes back with it.
func (r *recovery) hasController(o *object) bool {
	return slices.ContainsFunc(o.items("metadata", "ownerReferences"), func(owner map[string]any) bool {
		uid, _ := owner["uid"].(string)
		// OLM does not mark itself as the controller of an operator's objects.
		return owner["controller"] == true && r.uids[uid] || owner["kind"] == "ClusterServiceVersion"
	})
}

func ownedByPod(o *object) bool {
	return slices.ContainsFunc(o.items("metadata", "ownerReferences"), func(owner map[string]any) bool { return owner["kind"] == "Pod" })
}

func hasFinished(k keyspace.Key, o *object) bool {
	switch k.Type {
	case "jobs":
		return slices.ContainsFunc(o.items("status", "conditions"), func(c map[string]any) bool {
			return (c["type"] == "Complete" || c["type"] == "Failed") && c["status"] == "True"
		})
	case "pods", "builds":
		return slices.Contains([]string{"Succeeded", "Failed", "Complete", "Error", "Cancelled"}, o.text("status", "phase"))
	case "volumesnapshots.snapshot.storage.k8s.io":
		// It would be taken again, of the new volume, and pass for the old one.
		return o.text("spec", "source", "persistentVolumeClaimName") != ""
	}
	// These fields mark the end of a run of Tekton, of Velero and of Argo Workflows.
	isRun := strings.HasSuffix(k.Type, ".tekton.dev") || strings.HasSuffix(k.Type, ".velero.io") || k.Type == "workflows.argoproj.io"
	return isRun && o.text("status", "completionTime")+o.text("status", "completionTimestamp")+o.text("status", "finishedAt") != ""
}

// madeByPlatform recognizes what Kubernetes and OpenShift make without an owner reference.
func (r *recovery) madeByPlatform(k keyspace.Key, o *object) bool {
	switch k.Type {
	case "endpoints":
		service, err := r.get(keyspace.Key{Type: "services", Namespace: k.Namespace, Name: k.Name})
		return err == nil && len(service.section("spec", "selector")) > 0
	case "pods":
		return o.annotation("kubernetes.io/config.mirror") != ""
	case "secrets":
		return isGeneratedFor(o.annotation("kubernetes.io/service-account.name"), k.Name) ||
			o.annotation("openshift.io/internal-registry-auth-token.service-account") != "" ||
			o.annotation("service.beta.openshift.io/originating-service-name") != "" ||
			o.annotation("service.alpha.openshift.io/originating-service-name") != ""
	case "rolebindings":
		return slices.Contains([]string{"system:image-pullers", "system:image-builders", "system:deployers"}, k.Name) &&
			len(o.items("subjects")) == 1
	case "serviceaccounts":
		// One with a linked pull secret or a cloud role is worth keeping.
		bare := &object{Unstructured: *o.DeepCopy()}
		cleanMetadata(bare)
		cleanServiceAccount(bare)
		return slices.Contains([]string{"default", "builder", "deployer"}, k.Name) &&
			len(bare.Object) == 3 && len(bare.GetAnnotations())+len(bare.GetLabels()) == 0
	}
	return false
}

// generatedSecret ends with what the API server appends to a generateName.
var generatedSecret = regexp.MustCompile(`^(.+)-(token|dockercfg)-[bcdfghjklmnpqrstvwxz2456789]{5}$`)

// isGeneratedFor reports whether a Secret has the name of a service account's own token or pull secret.
func isGeneratedFor(account, secret string) bool {
	// A long name is cut to this length, and gets a hash.
	const kept = 38
	found := generatedSecret.FindStringSubmatch(secret)
	return found != nil && (found[1] == account || len(account) > kept && strings.HasPrefix(secret, account[:kept]))
}

// isInstalled reports whether a CRD belongs to OpenShift or to OLM, which keep it up to date.
func isInstalled(crd *object) bool {
	for name := range crd.section("metadata", "annotations") {
		if strings.HasPrefix(name, "include.release.openshift.io/") {
			return true
		}
	}
	for name := range crd.section("metadata", "labels") {
		if name == "olm.managed" || strings.HasPrefix(name, "operators.coreos.com/") {
			return true
		}
	}
	return strings.HasSuffix(crd.GetName(), ".openshift.io") || len(crd.items("metadata", "ownerReferences")) > 0
}
