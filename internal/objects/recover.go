package objects

import (
	"bufio"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"

	"github.com/openshift/cluster-etcd-operator/internal/keyspace"
	"github.com/openshift/cluster-etcd-operator/internal/progress"
)

// order is that of creation; "" stands for all other types. What pods need comes before the workloads, and so does what
// a workload is to adopt. Quotas come last, because a new one refuses everything until its controller has counted the usage.
// So does a webhook until its pods run.
var order = []string{
	"namespaces", crds, "persistentvolumes", snapshotContents, "serviceaccounts", "clusterroles", "clusterrolebindings",
	"roles", "rolebindings", "secrets",
	"configmaps", "controllerrevisions", snapshots, claims, "limitranges", "networkpolicies", "imagestreams", "services", "",
	"pods", "replicasets", "deployments", "deploymentconfigs", "statefulsets", "daemonsets", "replicationcontrollers",
	"cronjobs", "jobs", "horizontalpodautoscalers", "rolebindingrestrictions.authorization.openshift.io", "resourcequotas",
	"apiservices.apiregistration.k8s.io", "validatingadmissionpolicybindings", "mutatingwebhookconfigurations", "validatingwebhookconfigurations",
}

type recovery struct {
	Request
	store
	deletion
	// notes maps a sentence to the names of the objects that it is about.
	notes map[string][]byte
	// lost counts the objects that were asked for and cannot be read.
	lost int
	// hasData has the namespaces in which a volume outlives the deletion.
	hasData map[string]bool
	// needed has the cluster-scoped objects that are printed for others.
	needed map[keyspace.Key]bool
	// removed has the objects whose deletion is undone; nil if the request is for a moment or a backup.
	removed map[keyspace.Key]bool
	// end has the versions up to the journal's end; nil if it is unknown what exists now.
	end versions
	// endIsOld: the journal is a copy, or has stopped.
	endIsOld bool
	// blocks has the namespaces that have each range of user IDs and each SELinux label there.
	blocks map[string][]string
	// forReplace counts the objects that are printed for `oc replace`.
	forReplace int
	// Objects come sorted, so the next one often has the same CRD and the same controller.
	lastType     string
	lastCRD      *object
	lastOwnerKey keyspace.Key
	lastOwner    *object
}

func (r *recovery) note(sentence, name string) {
	r.notes[sentence] = append(append(r.notes[sentence], ", "...), name...)
}

// name adds an object's namespace, unless that is the one of the request.
func (r Request) name(k keyspace.Key) string {
	if k.Namespace == "" || k.Namespace == r.Namespace {
		return k.String()
	}
	return k.String() + " in " + keyspace.Printable(k.Namespace)
}

// noteWith adds a detail from the object to its name.
func (r *recovery) noteWith(sentence string, k keyspace.Key, detail string) {
	r.note(sentence, fmt.Sprintf("%s (%s)", r.name(k), keyspace.Printable(detail)))
}

func (r Request) namespaceKey() keyspace.Key {
	return keyspace.Key{Type: "namespaces", Name: r.Namespace}
}

// Recover writes the objects of a request as YAML. If some cannot be read, it writes the others and returns an error.
func Recover(ctx context.Context, from Source, request Request, out io.Writer) (err error) {
	r := &recovery{Request: request, store: store{history: true}, notes: map[string][]byte{}}
	if err := r.fill(ctx, from, r.needs); err != nil {
		return err
	}
	defer r.close()
	keys, err := r.choose()
	if err != nil {
		return err
	}
	return r.write(ctx, keys, out, from.Log)
}

// write prints the chosen objects and the notes.
func (r *recovery) write(ctx context.Context, keys []keyspace.Key, out, log io.Writer) (err error) {
	step := progress.Count(log, "decoding objects")
	keys = r.plan(ctx, keys, step)
	step.Stop()
	step = progress.Count(log, fmt.Sprintf("printing %d objects", len(keys)))
	err = r.print(ctx, keys, out, step)
	step.Stop()
	if err := cmp.Or(ctx.Err(), err); err != nil {
		return fmt.Errorf("the output is incomplete: %w", err)
	}
	r.report(log, len(keys))
	switch {
	case r.lost > 0:
		return fmt.Errorf("the output is incomplete: %d of the objects cannot be read", r.lost)
	case len(keys) == 0:
		return errors.New("all objects were left out: add --all, or name one as TYPE/NAME, to get it anyway")
	}
	return nil
}

// plan returns the keys to print, in order: those that are not left out, and the cluster-scoped objects that they need.
func (r *recovery) plan(ctx context.Context, chosen []keyspace.Key, step *progress.Step) (keys []keyspace.Key) {
	needed := map[keyspace.Key]bool{}
	r.needed, r.hasData = needed, map[string]bool{}
	for k := range r.all {
		if k.Type == claims && !r.hasData[k.Namespace] {
			r.hasData[k.Namespace] = r.isRetained(k) || r.removed != nil && !r.removed[k] && r.live(k) != nil
		}
	}
	if len(r.Targets) == 0 && r.removed == nil && r.has(r.namespaceKey()) {
		needed[r.namespaceKey()] = true
	}
	slices.SortFunc(chosen, compareKeys)
	keys = chosen[:0]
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
		if retained := special[k.Type].retained; retained != nil && r.replaced(k, o) == nil {
			if data, ok := retained(r, o); ok {
				needed[data] = true
			}
		}
		if crd := (keyspace.Key{Type: crds, Name: k.Type}); len(r.Targets) == 0 && r.has(crd) && (r.Namespace != "" || r.isGone(crd)) {
			needed[crd] = true
		}
	}
	for _, k := range slices.SortedFunc(maps.Keys(needed), compareKeys) {
		switch o := r.read(k); {
		case o == nil:
		case k.Type != crds:
			keys = append(keys, k)
		case isInstalled(o) && !r.All && !r.removed[k]:
			r.note(installed, r.name(k))
		default:
			keys = append(keys, k)
			r.note("These CRDs serve the whole cluster. `oc create` leaves one that exists as it is; "+
				"if one was missing, run the command twice", keyspace.Printable(k.Name))
		}
	}
	slices.SortFunc(keys, compareKeys)
	return slices.Compact(keys)
}

// admit returns an object that is to be printed, or notes why it is not. With All or by name, every object is printed.
func (r *recovery) admit(k keyspace.Key) *object {
	asked, why := r.All || r.names(k), r.omitKey(k)
	if why != "" && !asked {
		r.note(why, r.name(k))
		return nil
	}
	o := r.read(k)
	if o == nil {
		return nil
	}
	switch why = r.omit(k, o); {
	case why != "" && !asked:
		r.note(why, r.name(k))
		return nil
	case why == reclaimed:
		r.note("WARNING: the policy of these was Delete and their claims are gone, so their disks were deleted", r.name(k))
	case why == finished && r.replaced(k, o) == nil && !r.Raw:
		r.note("WARNING: these had finished, and will run again", r.name(k))
	}
	if r.find(k).deleted > 0 {
		r.note("These were already deleted, and come from the history that the backup still has", r.name(k))
	}
	return o
}

// read returns an object, or notes why it cannot be read.
func (r *recovery) read(k keyspace.Key) *object {
	o, err := r.get(k)
	if err != nil {
		r.lost++
		r.note("NOT RECOVERED ("+keyspace.Printable(err.Error())+")", r.name(k))
	}
	return o
}

func compareKeys(a, b keyspace.Key) int {
	if a.Type == b.Type {
		return cmp.Or(cmp.Compare(a.Namespace, b.Namespace), cmp.Compare(a.Name, b.Name))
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
		if !r.Raw {
			r.clean(k, o)
		} else if o.stored != nil {
			o.Object = o.stored
		}
		text, err := o.toYAML()
		if err != nil {
			return fmt.Errorf("print %s: %w", k, err)
		}
		if isConfidential(k, o) {
			r.note("These are confidential, and are printed unencrypted", r.name(k))
		}
		if o.bulky && !r.Raw {
			r.note("WARNING: the largest fields of these have too many parts to be checked, and are printed as they were stored", r.name(k))
		}
		if o.newer {
			r.note("WARNING: these have fields that this version of oc etcd does not know, and lost them", r.name(k))
		}
		if _, err := fmt.Fprintf(out, "---\n%s", text); err != nil {
			return err
		}
		step.Add(1)
	}
	return out.Flush()
}

func (r *recovery) report(log io.Writer, printed int) {
	missing := "Events and the content of volumes do"
	if r.wantsEvents() {
		missing = "The content of volumes does"
	}
	fmt.Fprintf(log, "Objects printed: %d. %s not come back.\n", printed, missing)
	// The alphabet puts the warnings last, where a long list does not push them off the screen.
	for _, sentence := range slices.Sorted(maps.Keys(r.notes)) {
		fmt.Fprintf(log, "- %s: ", sentence)
		_, _ = log.Write(append(r.notes[sentence][len(", "):], '\n'))
	}
	switch {
	case r.began == 0:
	case r.sawStart:
		fmt.Fprintln(log, "- The namespace was already being deleted. Its objects are printed as they were just before that.")
	default:
		fmt.Fprintln(log, "- WARNING: the namespace was already being deleted, and the backup's history does not reach back "+
			"to the start of that. Objects may be missing: prefer an earlier backup.")
	}
	switch {
	case r.Raw:
		fmt.Fprintln(log, "These objects are as etcd stored them. To load them into a cluster, print them without --raw.")
	case printed > r.forReplace:
		fmt.Fprintln(log, "Load the output with `oc create -f FILE`. After a client-side apply, your next deployment would "+
			"delete the fields that its manifests do not have.")
	}
}
