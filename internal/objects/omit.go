package objects

import (
	"encoding/json"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/openshift/cluster-etcd-operator/internal/keyspace"
)

// Why an object is left out.
const (
	remade    = "Left out, since controllers created them and will create them again"
	installed = "Left out, since OpenShift or OLM installs them"
	finished  = "Left out, since they had finished and would run again"
	deleting  = "Left out, since they were being deleted"
	deleted   = "Left out, since they had been deleted. To get their last values, name them or add --all"
	unasked   = "Left out, since --secrets was not given"
	operated  = "WARNING: left out, since operators made them. If one holds what its operator cannot work out again, " +
		"such as a password or an address, name it or add --all"
)

// madeByWorkloads are the types that the controllers of Kubernetes and OpenShift make for an owner.
var madeByWorkloads = []string{
	"pods", "replicasets", "replicationcontrollers", "controllerrevisions", "jobs", "builds", "endpointslices",
}

// omitKey says why an object is left out, if its key alone tells. Such an object need not be readable.
func (r *recovery) omitKey(k keyspace.Key) string {
	switch {
	case isRemade(k):
		return remade
	case r.wasDeleted(k):
		return deleted
	case k.Type == "secrets" && !r.Secrets && len(r.Targets) == 0:
		return unasked
	}
	return ""
}

func isRemade(k keyspace.Key) bool {
	return special[k.Type].remade || k.Type == "configmaps" && (k.Name == "kube-root-ca.crt" || k.Name == "openshift-service-ca.crt")
}

// omit says why an object is left out; empty if it is not.
func (r *recovery) omit(k keyspace.Key, o *object) string {
	switch rule := special[k.Type].omit; {
	case r.madeByPlatform(k, o):
		return remade
	case o.isTerminating() && r.began == 0 && !r.removed[k]:
		return deleting
	case hasPrivateKey(k, o) && !r.Secrets && len(r.Targets) == 0:
		return unasked
	case rule != nil:
		return rule(r, o)
	case hasFinished(k, o):
		return finished
	}
	return r.omitOwned(k, o)
}

// omitOwned says why an object is left to its controller; empty if it is not.
func (r *recovery) omitOwned(k keyspace.Key, o *object) string {
	by, owner := r.controllerOf(o)
	switch {
	// OLM does not mark itself as the controller of an operator's objects.
	case ownerName(o, "ClusterServiceVersion") != "":
		return remade
	case owner == nil, r.holdsRollout(k, o, by, owner):
		return ""
	case slices.Contains([]string{"pods", "builds", "ingresses", "serviceaccounts"}, by.Type),
		!isCustom(by) && slices.Contains(madeByWorkloads, k.Type):
		return remade
	// No controller makes a Deployment's ConfigMap, and a revision records a past that no operator can work out.
	case !isCustom(by), k.Type == "controllerrevisions":
		return ""
	case k.Type != "secrets" && k.Type != "configmaps", special[by.Type].remakesData:
		return operated
	}
	// The data on a retained volume needs its old passwords and IDs. What the owner's spec names may be its input.
	if spec, _ := json.Marshal(owner.field("spec")); r.hasData[k.Namespace] || strings.Contains(string(spec), strconv.Quote(k.Name)) {
		return ""
	}
	return operated
}

// controllerOf returns an object's controller if that is in the namespace too, and so comes back with it; otherwise nil.
func (r *recovery) controllerOf(o *object) (keyspace.Key, *object) {
	for _, item := range o.items("metadata", "ownerReferences") {
		reference := wrap(item)
		is := func(owner *object) bool {
			return owner != nil && string(owner.GetUID()) == reference.text("uid") &&
				owner.GetKind() == reference.text("kind") && owner.GetName() == reference.text("name")
		}
		if item["controller"] != true {
			continue
		}
		if is(r.lastOwner) && r.lastOwnerKey.Namespace == o.namespace {
			return r.lastOwnerKey, r.lastOwner
		}
		// A reference has no plural, so each type is tried.
		for g := range r.index {
			if g.Namespace != o.namespace {
				continue
			}
			k := keyspace.Key{Type: g.Type, Namespace: g.Namespace, Name: reference.text("name")}
			if owner, _ := r.get(k); is(owner) {
				r.lastOwnerKey, r.lastOwner = k, owner
				return k, owner
			}
		}
	}
	return keyspace.Key{}, nil
}

// ownerName returns the name of an object's owner of some kind; empty if it has none.
func ownerName(o *object, kind string) string {
	for _, owner := range o.items("metadata", "ownerReferences") {
		if owner["kind"] == kind {
			return wrap(owner).text("name")
		}
	}
	return ""
}

func isCustom(k keyspace.Key) bool { return strings.Contains(k.Type, ".") && k.Type != crds }

// comesWithNamespace reports whether the cluster makes an object of this name in each new namespace.
func comesWithNamespace(k keyspace.Key) bool {
	return k.Type == "serviceaccounts" && slices.Contains([]string{"default", "builder", "deployer"}, k.Name) ||
		k.Type == "rolebindings" && slices.Contains([]string{"system:image-pullers", "system:image-builders", "system:deployers"}, k.Name)
}

// madeByPlatform recognizes what Kubernetes and OpenShift make without an owner reference.
func (r *recovery) madeByPlatform(k keyspace.Key, o *object) bool {
	switch k.Type {
	case "endpoints":
		service, err := r.get(keyspace.Key{Type: "services", Namespace: k.Namespace, Name: k.Name})
		return err == nil && len(service.section("spec", "selector")) > 0
	case "apiservices.apiregistration.k8s.io":
		return o.label("kube-aggregator.kubernetes.io/automanaged") != ""
	case "pods":
		return o.annotation("kubernetes.io/config.mirror") != ""
	case "secrets":
		return isGeneratedFor(o.annotation("kubernetes.io/service-account.name"), k.Name) ||
			o.annotation("openshift.io/internal-registry-auth-token.service-account") != "" ||
			o.annotation("service.beta.openshift.io/originating-service-name") != "" ||
			o.annotation("service.alpha.openshift.io/originating-service-name") != ""
	case "rolebindings":
		return comesWithNamespace(k) && len(o.items("subjects")) == 1
	case "serviceaccounts":
		if o.bulky {
			return false
		}
		// One with a linked pull secret or a cloud role is worth keeping.
		bare := &object{Unstructured: *o.DeepCopy()}
		cleanMetadata(bare)
		cleanServiceAccount(bare)
		return comesWithNamespace(k) && len(bare.Object) == 3 && len(bare.GetAnnotations())+len(bare.GetLabels()) == 0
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
