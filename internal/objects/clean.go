package objects

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/openshift/cluster-etcd-operator/internal/keyspace"
)

const lastApplied = "kubectl.kubernetes.io/last-applied-configuration"

// staleAnnotations describe the old object. A namespace's openshift.io/sa.scc annotations are not among them: the files
// on its volumes belong to those user IDs.
var staleAnnotations = []string{
	lastApplied, "deployment.kubernetes.io/revision",
	"deprecated.daemonset.template.generation", "kubernetes.io/service-account.uid",
	"pv.kubernetes.io/bind-completed", "pv.kubernetes.io/bound-by-controller", "volume.kubernetes.io/selected-node",
	"volume.kubernetes.io/storage-provisioner", "volume.beta.kubernetes.io/storage-provisioner",
	"openshift.io/internal-registry-pull-secret-ref", "k8s.ovn.org/pod-networks", "k8s.v1.cni.cncf.io/network-status",
	"service.alpha.openshift.io/serving-cert-signed-by", "service.beta.openshift.io/serving-cert-signed-by",
	"snapshot.storage.kubernetes.io/volumesnapshot-being-deleted",
}

// clean removes what the cluster gave to the old object, and would refuse or misread in a new one.
func (r *recovery) clean(k keyspace.Key, o *object) {
	if live := r.replaced(k, o); live != nil {
		r.cleanForReplace(k, o, live)
		return
	}
	r.noteLive(k, o)
	spec := o.section("spec")
	switch k.Type {
	case "namespaces":
		delete(o.Object, "spec")
		r.noteUserIDs(k, o)
	case "services":
		r.cleanService(k, o)
	case "serviceaccounts":
		cleanServiceAccount(o)
	case "secrets":
		if o.text("type") == "kubernetes.io/service-account-token" {
			delete(o.Object, "data")
			r.note("These Secrets get new tokens, which their users need", r.name(k))
		}
	case "configmaps":
		drop(o.section("data"), injectedKeys(o)...)
	case "jobs":
		if spec["manualSelector"] != true {
			delete(spec, "selector")
			for _, labels := range []map[string]any{o.section("metadata", "labels"), o.section("spec", "template", "metadata", "labels")} {
				drop(labels, "controller-uid", "batch.kubernetes.io/controller-uid")
			}
		}
	case "pods":
		delete(spec, "ephemeralContainers")
		if !wasChosen(o, "f:nodeName") {
			delete(spec, "nodeName")
		}
		dropGeneratedSecrets(spec, "imagePullSecrets", o.text("spec", "serviceAccountName"))
	case "statefulsets":
		for _, template := range o.items("spec", "volumeClaimTemplates") {
			delete(template, "status")
		}
	}
	if rule := special[k.Type].clean; rule != nil {
		rule(r, k, o)
	} else {
		r.warnOfRerun(k, o)
	}
	r.warnOfRollout(k, o)
	r.noteMetadata(k, o)
	r.checkVersion(k, o)
	r.dropStatus(k, o)
	r.convertBuiltIn(k, o)
	cleanMetadata(o)
	// If it is replaced all the same, the loss of a finalizer would end its protection.
	if live := r.live(k); live != nil && live.isTerminating() {
		o.copyFrom(live, "metadata", "finalizers")
	}
}

// injectedKeys returns those that OpenShift writes into a ConfigMap.
func injectedKeys(o *object) (keys []string) {
	if o.annotation("service.beta.openshift.io/inject-cabundle") == "true" {
		keys = append(keys, "service-ca.crt")
	}
	if o.label("config.openshift.io/inject-trusted-cabundle") == "true" {
		keys = append(keys, "ca-bundle.crt")
	}
	return keys
}

// noteMetadata says what follows from the loss of an object's owners and field managers.
func (r *recovery) noteMetadata(k keyspace.Key, o *object) {
	if len(o.items("metadata", "ownerReferences")) > 0 {
		r.note("These lost their owner references, with which the garbage collector would delete them", r.name(k))
	}
	if comesWithNamespace(k) {
		// Only a current journal knows what the cluster gives to the new ones.
		remedy := "print them by name, load them with `oc replace`"
		if r.end == nil || r.endIsOld {
			remedy = "copy your changes into them with `oc edit`"
		}
		r.note("WARNING: the cluster makes these with the namespace, so `oc create` may find that they exist. "+
			"Then "+remedy+", and delete the pods that use them", r.name(k))
	}
	var managers []string
	for _, entry := range o.items("metadata", "managedFields") {
		if entry := wrap(entry); entry.text("operation") == "Apply" && entry.text("subresource") == "" {
			managers = append(managers, entry.text("manager"))
		}
	}
	if len(managers) > 0 {
		r.noteWith("These were applied on the server side, and their fields get another manager. If `helm upgrade` or "+
			"`oc apply --server-side` then reports a conflict, add --force-conflicts", k, strings.Join(managers, ", "))
	}
}

func (r *recovery) dropStatus(k keyspace.Key, o *object) {
	switch {
	case r.statusIsData(k, o):
		return
	case isEmpty(o.field("status")):
	case isCustom(k):
		r.note("These custom resources lose their status. If an operator keeps an ID or a version there, "+
			"read it with --raw before you create them", r.name(k))
	default:
		r.note("These lose their status, which the cluster writes anew", r.name(k))
	}
	delete(o.Object, "status")
}

// isEmpty reports whether a value has only zeros, as the status has that protobuf gives to every object.
func isEmpty(value any) bool {
	switch value := value.(type) {
	case map[string]any:
		return isEmpty(slices.Collect(maps.Values(value)))
	case []any:
		return !slices.ContainsFunc(value, func(item any) bool { return !isEmpty(item) })
	}
	return value == nil || value == "" || value == int64(0)
}

func drop(section map[string]any, names ...string) {
	for _, name := range names {
		delete(section, name)
	}
}

func cleanMetadata(o *object) {
	metadata := o.section("metadata")
	drop(o.section("metadata", "annotations"), staleAnnotations...)
	// These finalizers belong to a deletion.
	o.SetFinalizers(slices.DeleteFunc(o.GetFinalizers(), func(f string) bool {
		return f == "foregroundDeletion" || f == "orphan" || f == "customresourcecleanup.apiextensions.k8s.io"
	}))
	maps.DeleteFunc(metadata, func(name string, _ any) bool {
		switch name {
		case "labels", "annotations":
			return len(o.section("metadata", name)) == 0
		case "finalizers":
			return len(o.GetFinalizers()) == 0
		}
		return name != "name" && name != "namespace"
	})
}

// statusIsData reports whether an object's status is written with the rest of it, as in a custom resource without the
// status subresource.
func (r *recovery) statusIsData(k keyspace.Key, o *object) bool {
	crd := r.definitionOf(k)
	return crd != nil && slices.ContainsFunc(crd.items("spec", "versions"), func(version map[string]any) bool {
		subresources, _ := version["subresources"].(map[string]any)
		return version["name"] == o.GroupVersionKind().Version && subresources["status"] == nil
	})
}

// definitionOf returns the CRD of an object; nil if there is none. Objects come sorted by type, and a CRD can take long to decode.
func (r *recovery) definitionOf(k keyspace.Key) *object {
	if r.lastType != k.Type {
		r.lastType, r.lastCRD = k.Type, r.live(containersOf(k)[1])
		// The object is loaded under the CRD that exists now, unless that must be created too.
		if r.lastCRD == nil || r.lastCRD.isTerminating() {
			r.lastCRD = r.definition(k.Type)
		}
	}
	return r.lastCRD
}

// checkVersion deals with a custom resource that is stored in a version which its CRD does not serve.
func (r *recovery) checkVersion(k keyspace.Key, o *object) {
	crd := r.definitionOf(k)
	if crd == nil {
		return
	}
	var served string
	for _, version := range crd.items("spec", "versions") {
		name, _ := version["name"].(string)
		switch {
		case version["served"] != true:
		case name == o.GroupVersionKind().Version:
			return
		case served == "" || version["storage"] == true:
			served = name
		}
	}
	if served == "" || crd.text("spec", "conversion", "strategy") == "Webhook" {
		r.note("WARNING: the API server refuses these until you convert them, since their CRD does not serve the stored version", r.name(k))
		return
	}
	// Without a webhook, the API server too changes nothing else.
	o.SetAPIVersion(o.GroupVersionKind().Group + "/" + served)
}

func cleanServiceAccount(o *object) {
	dropGeneratedSecrets(o.Object, "secrets", o.GetName())
	dropGeneratedSecrets(o.Object, "imagePullSecrets", o.GetName())
}

func dropGeneratedSecrets(section map[string]any, field, account string) {
	list, _ := section[field].([]any)
	list = slices.DeleteFunc(list, func(item any) bool {
		reference, _ := item.(map[string]any)
		name, _ := reference["name"].(string)
		return isGeneratedFor(account, name)
	})
	if delete(section, field); len(list) > 0 {
		section[field] = list
	}
}

// wasChosen reports whether a client set a field of the spec. What the cluster allocates has no field manager.
func wasChosen(o *object, path ...string) bool {
	return slices.ContainsFunc(o.items("metadata", "managedFields"), func(entry map[string]any) bool {
		return wrap(entry).field(append([]string{"fieldsV1", "f:spec"}, path...)...) != nil
	})
}

// cleanService drops allocated addresses and ports, which another Service may have by now.
func (r *recovery) cleanService(k keyspace.Key, o *object) {
	spec := o.section("spec")
	if spec["clusterIP"] != "None" && !wasChosen(o, "f:clusterIP") && !wasChosen(o, "f:clusterIPs") {
		drop(spec, "clusterIP", "clusterIPs")
	}
	if !wasChosen(o, "f:healthCheckNodePort") {
		delete(spec, "healthCheckNodePort")
	}
	for _, port := range o.items("spec", "ports") {
		id := fmt.Sprintf(`k:{"port":%v,"protocol":"%v"}`, port["port"], port["protocol"])
		if old, ok := port["nodePort"].(int64); ok && !wasChosen(o, "f:ports", id, "f:nodePort") {
			delete(port, "nodePort")
			r.note("These get new node ports", fmt.Sprintf("%s (was %d)", r.name(k), old))
		}
	}
	if spec["type"] == "LoadBalancer" {
		r.note("These get new load balancers, whose addresses may differ", r.name(k))
	}
}
