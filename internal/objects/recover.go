package objects

import (
	"bufio"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"

	"github.com/openshift/cluster-etcd-operator/internal/database"
	"github.com/openshift/cluster-etcd-operator/internal/keyspace"
	"github.com/openshift/cluster-etcd-operator/internal/progress"
)

// order is that of creation; "" stands for all other types. What pods need comes before the workloads. Quotas come last,
// because a new one refuses everything until its controller has counted the usage.
var order = []string{
	"namespaces", crds, "persistentvolumes", "serviceaccounts", "roles", "rolebindings", "secrets", "configmaps",
	"persistentvolumeclaims", "limitranges", "networkpolicies", "imagestreams", "services", "",
	"deployments", "deploymentconfigs", "statefulsets", "daemonsets", "replicasets", "replicationcontrollers", "cronjobs",
	"jobs", "pods", "horizontalpodautoscalers", "rolebindingrestrictions.authorization.openshift.io", "resourcequotas",
}

// maxAnnotations is the API's limit. A client-side apply copies the whole object into an annotation.
const maxAnnotations = 256 << 10

type recovery struct {
	Request
	*store
	// namespaceDeleted: the snapshot still has the namespace's tombstone. terminating: it was being deleted.
	namespaceDeleted, terminating bool
	// uids are those of the objects in the namespace.
	uids map[string]bool
	// notes maps a sentence to the objects that it is about.
	notes map[string]*list
	// lost counts the objects that were asked for and cannot be read.
	lost     int
	lastType string
	lastCRD  *object
}

// list has the first names of a note, and counts all objects by type.
type list struct {
	names []string
	types map[string]int
	count int
}

const maxNames = 50

func (r *recovery) note(sentence, name string) {
	l := r.notes[sentence]
	if l == nil {
		l = &list{types: map[string]int{}}
		r.notes[sentence] = l
	}
	resource, _, _ := strings.Cut(name, "/")
	l.types[resource]++
	if l.count++; l.count <= maxNames {
		l.names = append(l.names, name)
	}
}

// Recover writes the objects of a request as YAML. If some cannot be read, it writes the others and returns an error.
func Recover(ctx context.Context, from Source, request Request, out io.Writer) (err error) {
	r := &recovery{Request: request, uids: map[string]bool{}, notes: map[string]*list{}}
	if r.store, err = load(ctx, from, r.needs); err != nil {
		return err
	}
	defer r.close()
	keys, err := r.choose()
	if err != nil {
		return err
	}
	if namespace, err := r.get(keyspace.Key{Type: "namespaces", Name: r.Namespace}); err == nil {
		r.terminating = namespace.field("metadata", "deletionTimestamp") != nil
	}
	step := progress.Count(from.Log, "decoding objects")
	keys = r.plan(ctx, keys, step)
	step.Stop()
	step = progress.Count(from.Log, fmt.Sprintf("printing %d objects", len(keys)))
	err = r.print(ctx, keys, out, step)
	step.Stop()
	if err := cmp.Or(ctx.Err(), err); err != nil {
		return fmt.Errorf("the output is incomplete: %w", err)
	}
	r.report(from.Log, len(keys))
	switch {
	case r.lost > 0:
		return fmt.Errorf("the output is incomplete: %d of the objects cannot be read", r.lost)
	case len(keys) == 0:
		return errors.New("all objects were left out: name one as TYPE/NAME to get it anyway")
	}
	return nil
}

// needs reports whether the request may need the value of a key.
func (r *recovery) needs(k keyspace.Key, c database.Change) bool {
	if k.Type == "namespaces" && k.Name == r.Namespace {
		r.namespaceDeleted = c.Deleted
	}
	switch k.Type {
	case "namespaces", "persistentvolumes", crds:
		return true
	case "events", keyspace.Other:
		return false
	}
	return k.Namespace == r.Namespace
}

// plan returns the keys to print, in order: those that are not left out, and the cluster-scoped objects that they need.
func (r *recovery) plan(ctx context.Context, chosen []keyspace.Key, step *progress.Step) (keys []keyspace.Key) {
	for k := range r.live {
		if !r.byName() && k.Namespace == r.Namespace && ctx.Err() == nil {
			if o, err := r.get(k); err == nil {
				r.uids[string(o.GetUID())] = true
			}
			step.Add(1)
		}
	}
	needed := map[keyspace.Key]bool{}
	if namespace := (keyspace.Key{Type: "namespaces", Name: r.Namespace}); len(r.Targets) == 0 && r.has(namespace) {
		chosen = append(chosen, namespace)
	}
	slices.SortFunc(chosen, compareKeys)
	for _, k := range chosen {
		if ctx.Err() != nil {
			return nil
		}
		step.Add(1)
		o := r.admit(k)
		if o == nil {
			continue
		}
		keys = append(keys, k)
		if k.Type == "persistentvolumeclaims" {
			if volume, retained := r.retainedVolume(o); retained {
				needed[volume] = true
			}
		}
		if crd := (keyspace.Key{Type: crds, Name: k.Type}); len(r.Targets) == 0 && r.has(crd) {
			needed[crd] = true
		}
	}
	for _, k := range slices.SortedFunc(maps.Keys(needed), compareKeys) {
		switch o := r.read(k); {
		case o == nil:
		case k.Type != crds:
			keys = append(keys, k)
		case isInstalled(o):
			r.note(remade, k.String())
		default:
			keys = append(keys, k)
			r.note("These CRDs serve the whole cluster. Delete one from the output if the cluster has a newer version; "+
				"if the cluster lacks one, apply the output twice", keyspace.Printable(k.Name))
		}
	}
	slices.SortFunc(keys, compareKeys)
	return keys
}

func (r *recovery) has(k keyspace.Key) bool {
	_, ok := r.live[k]
	return ok
}

// admit returns an object that is to be printed, or notes why it is not. One that was asked for by name always is.
func (r *recovery) admit(k keyspace.Key) *object {
	if r.byName() {
		return r.read(k)
	}
	var o *object
	why := r.omitKey(k)
	if why == "" {
		if o = r.read(k); o == nil {
			return nil
		}
		why = r.omit(k, o)
	}
	if why != "" {
		r.note(why, k.String())
		return nil
	}
	return o
}

// read returns an object, or notes why it cannot be read.
func (r *recovery) read(k keyspace.Key) *object {
	o, err := r.get(k)
	if err != nil {
		r.lost++
		r.note("NOT RECOVERED ("+keyspace.Printable(err.Error())+")", k.String())
	}
	return o
}

func compareKeys(a, b keyspace.Key) int {
	if a.Type == b.Type {
		return cmp.Compare(a.Name, b.Name)
	}
	rank := func(k keyspace.Key) int {
		if i := slices.Index(order, k.Type); i >= 0 {
			return i
		}
		return slices.Index(order, "")
	}
	return cmp.Or(rank(a)-rank(b), cmp.Compare(a.Type, b.Type))
}

func (r *recovery) print(ctx context.Context, keys []keyspace.Key, to io.Writer, step *progress.Step) error {
	out := bufio.NewWriter(to)
	for _, k := range keys {
		o, err := r.get(k)
		if err := cmp.Or(ctx.Err(), err); err != nil {
			return err
		}
		r.clean(k, o)
		text, err := o.toYAML()
		if err != nil {
			return fmt.Errorf("print %s: %w", k, err)
		}
		if o.newer {
			r.note("WARNING: these have fields that this version of oc etcd does not know, and lost them", k.String())
		}
		// JSON takes at most six bytes for a character.
		if len(text) > maxAnnotations/6 {
			if compact, _ := json.Marshal(o.Object); len(compact) > maxAnnotations-1024 {
				r.note("These are so large that they need `oc apply --server-side`", k.String())
			}
		}
		if _, err := fmt.Fprintf(out, "---\n%s", text); err != nil {
			return err
		}
		step.Add(1)
	}
	return out.Flush()
}

func (r *recovery) report(log io.Writer, printed int) {
	fmt.Fprintf(log, "Objects printed: %d. Events and the content of volumes do not come back.\n", printed)
	if r.terminating {
		fmt.Fprintln(log, "- WARNING: the namespace was already being deleted, so objects may be missing. Prefer an earlier backup.")
	}
	for _, sentence := range slices.Sorted(maps.Keys(r.notes)) {
		l := r.notes[sentence]
		names := l.names
		if sentence == remade || sentence == unasked || l.count > maxNames {
			names = nil
			for _, resource := range slices.Sorted(maps.Keys(l.types)) {
				names = append(names, fmt.Sprintf("%s (%d)", resource, l.types[resource]))
			}
			if sentence != remade && sentence != unasked {
				names = append(names, "beginning with "+strings.Join(l.names, ", "))
			}
		}
		fmt.Fprintf(log, "- %s: %s\n", sentence, strings.Join(names, ", "))
	}
}
