package objects

import (
	"cmp"
	"errors"
	"fmt"
	"iter"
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
	// All leaves nothing out, not even Secrets and events. Raw prints objects as they are stored.
	All, Raw bool
}

// Target is a type, spelled as for `oc get`, or one object of that type.
type Target struct{ Type, Name string }

func (r Request) byName() bool { return len(r.Targets) > 0 && r.Targets[0].Name != "" }

// names reports whether an object is asked for by its name.
func (r Request) names(k keyspace.Key) bool {
	return k.Namespace == r.Namespace && slices.ContainsFunc(r.Targets, func(t Target) bool { return t.Name == k.Name })
}

// String describes what is asked for.
func (r Request) String() string {
	var names []string
	for _, t := range r.Targets {
		names = append(names, strings.TrimSuffix(t.Type+"/"+t.Name, "/"))
	}
	if r.Namespace == "" {
		return strings.Join(names, ", ")
	}
	return strings.TrimPrefix(fmt.Sprintf("%s in namespace %q", strings.Join(names, ", "), r.Namespace), " in ")
}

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

var errAmbiguous = errors.New("ambiguous")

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
	"ev": "events",
}

// choose returns the keys that the request names, or an error that says what the backup has instead.
func (r *recovery) choose() ([]keyspace.Key, error) {
	var types []string
	for g := range r.index {
		if g.Namespace == r.Namespace {
			types = append(types, g.Type)
		}
	}
	where := fmt.Sprintf("in namespace %q", r.Namespace)
	switch {
	case r.Namespace == "":
		where = "outside namespaces (is --namespace missing?)"
	case len(types) > 0:
	case r.find(r.namespaceKey()).deleted > 0:
		return nil, fmt.Errorf("namespace %q was deleted before this backup was taken: use an earlier backup", r.Namespace)
	case !r.has(r.namespaceKey()):
		return nil, fmt.Errorf("the backup has no namespace %q; the closest names are: %s. If it was deleted before "+
			"this backup, use an earlier one", r.Namespace, closest(r.Namespace, maps.Keys(r.index[group{Type: "namespaces"}])))
	}
	if len(r.Targets) == 0 {
		return r.keysOf(types...), nil
	}
	var chosen []keyspace.Key
	for _, t := range r.Targets {
		keys, err := r.match(t, types, where)
		if err != nil {
			return nil, err
		}
		chosen = append(chosen, keys...)
	}
	slices.SortFunc(chosen, compareKeys)
	return slices.Compact(chosen), nil
}

// keysOf returns the keys of some types in the namespace.
func (r *recovery) keysOf(types ...string) (keys []keyspace.Key) {
	for _, resource := range types {
		names := r.index[group{resource, r.Namespace}]
		// The spare one is for the Namespace, which would otherwise make a large list grow by a quarter.
		keys = slices.Grow(keys, len(names)+1)
		for name := range names {
			keys = append(keys, keyspace.Key{Type: resource, Namespace: r.Namespace, Name: name})
		}
	}
	return keys
}

func (r *recovery) match(t Target, types []string, where string) ([]keyspace.Key, error) {
	var matches []string
	if strings.EqualFold(t.Type, "all") && t.Name == "" {
		for _, resource := range types {
			var categories []any
			if crd := r.definition(resource); crd != nil {
				categories, _ = crd.field("spec", "names", "categories").([]any)
			}
			if slices.Contains(categoryAll, resource) || slices.Contains(categories, "all") {
				matches = append(matches, resource)
			}
		}
	}
	if len(matches) > 0 {
		return r.keysOf(matches...), nil
	}
	for _, resource := range types {
		for name := range r.index[group{resource, r.Namespace}] {
			sample := keyspace.Key{Type: resource, Namespace: r.Namespace, Name: name}
			if slices.Contains(r.spellings(sample), strings.ToLower(t.Type)) {
				matches = append(matches, resource)
			}
			break
		}
	}
	// As with oc, a built-in type wins over a custom resource of the same name.
	if i := slices.IndexFunc(matches, func(m string) bool { return !strings.Contains(m, ".") }); i >= 0 {
		matches = matches[i : i+1]
	}
	if slices.Sort(matches); len(matches) > 1 {
		return nil, fmt.Errorf("type %q is %w: name one of %s", t.Type, errAmbiguous, strings.Join(matches, ", "))
	}
	if len(matches) == 0 {
		return nil, fmt.Errorf("the backup has no objects of type %q %s; the closest types are: %s",
			t.Type, where, closest(t.Type, slices.Values(types)))
	}
	if t.Name == "" {
		return r.keysOf(matches[0]), nil
	}
	names := r.index[group{matches[0], r.Namespace}]
	if _, ok := names[t.Name]; ok {
		return []keyspace.Key{{Type: matches[0], Namespace: r.Namespace, Name: t.Name}}, nil
	}
	return nil, fmt.Errorf("the backup has no %s/%s %s; the closest names are: %s",
		matches[0], t.Name, where, closest(t.Name, maps.Keys(names)))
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
func closest(wrong string, names iter.Seq[string]) string {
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
	compare := func(a, b string) int { return cmp.Or(cmp.Compare(likeness(b), likeness(a)), cmp.Compare(a, b)) }
	var best []string
	for name := range names {
		i, _ := slices.BinarySearchFunc(best, name, compare)
		best = slices.Insert(best, i, name)[:min(5, len(best)+1)]
	}
	return cmp.Or(keyspace.Printable(strings.Join(best, ", ")), "none")
}
