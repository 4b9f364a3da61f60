package objects

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/openshift/cluster-etcd-operator/internal/keyspace"
)

// Request says what to recover. Without a Namespace, the Targets must be cluster-scoped; without Targets, it is all of it.
type Request struct {
	Namespace string
	Targets   []Target
	// Secrets adds the Secrets to a whole namespace.
	Secrets bool
}

// Target is a type, spelled as for `oc get`, or one object of that type.
type Target struct{ Type, Name string }

func (r Request) byName() bool { return len(r.Targets) > 0 && r.Targets[0].Name != "" }

// ParseTargets reads the arguments of `oc get`: TYPE[,TYPE...] [NAME...], or TYPE/NAME...
func ParseTargets(arguments []string) (targets []Target, err error) {
	if len(arguments) > 0 && !strings.Contains(arguments[0], "/") {
		for resource := range strings.SplitSeq(arguments[0], ",") {
			if len(arguments) == 1 {
				targets = append(targets, Target{Type: resource})
			}
			for _, name := range arguments[1:] {
				targets = append(targets, Target{resource, name})
			}
		}
	} else {
		for _, argument := range arguments {
			resource, name, _ := strings.Cut(argument, "/")
			targets = append(targets, Target{resource, name})
		}
	}
	named := len(arguments) > 1 || strings.Contains(strings.Join(arguments, ""), "/")
	if slices.ContainsFunc(targets, func(t Target) bool { return t.Type == "" || named && t.Name == "" || strings.Contains(t.Name, "/") }) {
		return nil, fmt.Errorf("cannot read %q: name types as cm,secret, and objects as `cm a b` or `cm/a secret/b`", strings.Join(arguments, " "))
	}
	return targets, nil
}

// categoryAll has the built-in types that `oc get all` lists.
var categoryAll = []string{
	"pods", "replicationcontrollers", "services", "daemonsets", "deployments", "replicasets", "statefulsets", "cronjobs", "jobs",
	"horizontalpodautoscalers", "deploymentconfigs", "buildconfigs", "builds", "imagestreams", "routes",
}

var shortNames = map[string]string{
	"bc": "buildconfigs", "cj": "cronjobs", "cm": "configmaps", "crd": crds, "crds": crds, "dc": "deploymentconfigs",
	"deploy": "deployments", "ds": "daemonsets", "ep": "endpoints", "hpa": "horizontalpodautoscalers", "ing": "ingresses",
	"is": "imagestreams", "limits": "limitranges", "netpol": "networkpolicies", "no": "nodes", "ns": "namespaces",
	"pdb": "poddisruptionbudgets", "po": "pods", "pv": "persistentvolumes", "pvc": "persistentvolumeclaims",
	"quota": "resourcequotas", "rc": "replicationcontrollers", "rs": "replicasets", "sa": "serviceaccounts",
	"project": "namespaces", "projects": "namespaces", "sc": "storageclasses", "sts": "statefulsets", "svc": "services",
}

// choose returns the keys that the request names, or an error that says what the backup has instead.
func (r *recovery) choose() ([]keyspace.Key, error) {
	byType := map[string][]keyspace.Key{}
	var all []keyspace.Key
	var namespaces []string
	for k := range r.live {
		if k.Namespace == r.Namespace {
			all, byType[k.Type] = append(all, k), append(byType[k.Type], k)
		}
		if k.Type == "namespaces" {
			namespaces = append(namespaces, k.Name)
		}
	}
	where := fmt.Sprintf("in namespace %q", r.Namespace)
	switch {
	case r.Namespace == "":
		where = "outside namespaces (is --namespace missing?)"
	case len(all) > 0 || slices.Contains(namespaces, r.Namespace):
	case r.namespaceDeleted:
		return nil, fmt.Errorf("namespace %q was deleted before this backup was taken: use an earlier backup", r.Namespace)
	default:
		return nil, fmt.Errorf("the backup has no namespace %q; the closest names are: %s. If it was deleted before "+
			"this backup, use an earlier one", r.Namespace, closest(r.Namespace, namespaces))
	}
	if len(r.Targets) == 0 {
		return all, nil
	}
	var chosen []keyspace.Key
	for _, t := range r.Targets {
		keys, err := r.match(t, byType, where)
		if err != nil {
			return nil, err
		}
		chosen = append(chosen, keys...)
	}
	slices.SortFunc(chosen, compareKeys)
	return slices.Compact(chosen), nil
}

func (r *recovery) match(t Target, byType map[string][]keyspace.Key, where string) ([]keyspace.Key, error) {
	var keys []keyspace.Key
	if strings.EqualFold(t.Type, "all") && t.Name == "" {
		for resource := range byType {
			var categories []any
			if crd := r.definition(resource); crd != nil {
				categories, _ = crd.field("spec", "names", "categories").([]any)
			}
			if slices.Contains(categoryAll, resource) || slices.Contains(categories, "all") {
				keys = append(keys, byType[resource]...)
			}
		}
	}
	if len(keys) > 0 {
		return keys, nil
	}
	var matches []string
	for resource, keys := range byType {
		if slices.Contains(r.spellings(keys[0]), strings.ToLower(t.Type)) {
			matches = append(matches, resource)
		}
	}
	// As with oc, a built-in type wins over a custom resource of the same name.
	if i := slices.IndexFunc(matches, func(m string) bool { return !strings.Contains(m, ".") }); i >= 0 {
		matches = matches[i : i+1]
	}
	if slices.Sort(matches); len(matches) > 1 {
		return nil, fmt.Errorf("type %q is ambiguous: name one of %s", t.Type, strings.Join(matches, ", "))
	}
	if len(matches) == 0 {
		return nil, fmt.Errorf("the backup has no objects of type %q %s; the closest types are: %s",
			t.Type, where, closest(t.Type, slices.Collect(maps.Keys(byType))))
	}
	keys = byType[matches[0]]
	if t.Name == "" {
		return keys, nil
	}
	var names []string
	for _, k := range keys {
		if names = append(names, k.Name); k.Name == t.Name {
			return []keyspace.Key{k}, nil
		}
	}
	return nil, fmt.Errorf("the backup has no %s/%s %s; the closest names are: %s", matches[0], t.Name, where, closest(t.Name, names))
}

// spellings returns the names that `oc get` takes for the type of an object.
func (r *recovery) spellings(k keyspace.Key) []string {
	plural, group, _ := strings.Cut(k.Type, ".")
	names := []string{plural, strings.TrimSuffix(plural, "s")}
	for short, resource := range shortNames {
		if resource == k.Type {
			names = append(names, short)
		}
	}
	if crd := r.definition(k.Type); crd != nil {
		short, _ := crd.field("spec", "names", "shortNames").([]any)
		for _, name := range append(short, crd.field("spec", "names", "singular")) {
			names = append(names, fmt.Sprint(name))
		}
	}
	if o, err := r.get(k); err == nil {
		names, group = append(names, strings.ToLower(o.GetKind())), o.GroupVersionKind().Group
	}
	for _, name := range names {
		names = append(names, name+"."+group)
	}
	return names
}

// closest returns the five names that are most like a misspelled one.
func closest(wrong string, names []string) string {
	// The share of pairs of neighboring letters that two names have in common.
	likeness := func(name string) float64 {
		common, padded := 0, " "+strings.ToLower(wrong)+" "
		for i := range len(padded) - 1 {
			if strings.Contains(" "+name+" ", padded[i:i+2]) {
				common++
			}
		}
		return float64(common) / float64(len(padded)+len(name))
	}
	slices.SortFunc(names, func(a, b string) int { return cmp.Or(cmp.Compare(likeness(b), likeness(a)), cmp.Compare(a, b)) })
	return cmp.Or(keyspace.Printable(strings.Join(names[:min(5, len(names))], ", ")), "none")
}
