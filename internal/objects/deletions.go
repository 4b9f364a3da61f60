package objects

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/openshift/cluster-etcd-operator/internal/keyspace"
)

const (
	// maxPause is the longest time between two deletions of one command. etcd does not know who has asked for them.
	maxPause = 2500 * time.Millisecond
	// A wave spreads to further namespaces for maxSpread, and grows for maxWave. A busy cluster may never pause.
	maxSpread, maxWave = 10 * time.Second, 2 * time.Minute
	// maxCollectionDelay is how long after its owner the garbage collector is taken to delete an object.
	maxCollectionDelay = 10 * time.Minute
)

// removal is one deletion of one object.
type removal struct {
	keyspace.Key
	wave *wave
	// It began with revision, and root is that of the deletion which has caused it. before is the last revision at which
	// neither the object, nor its namespace or CRD, was being deleted.
	revision, root, before int64
	// routine: the cluster deletes and makes such objects by itself.
	routine, gone, recreated bool
}

// wave is the deletions that followed each other without a pause, and all that they took with them.
type wave struct {
	removals []*removal
	// run is the index of its run, and backup the time at which that begins.
	run    int
	backup time.Time
	// first and last are the roots of its removals.
	first, last int64
	// It began between since and time, which are zero if it was under way in the backup. It paused at paused, and had its
	// last step at ended.
	since, time, paused, ended time.Time
	// namespaces has those of its roots. The empty one stands for cluster-scoped objects.
	namespaces []string
}

// admits reports whether a deletion without a known cause may be of the same command.
func (w *wave) admits(k keyspace.Key, at time.Time) bool {
	age := at.Sub(w.time)
	return at.Sub(w.paused).Abs() <= maxPause && (age <= maxSpread || age <= maxWave && slices.Contains(w.namespaces, k.Namespace))
}

// deletions groups the steps that a scan reports.
type deletions struct {
	// waves are sorted from old to new.
	waves []*wave
	// counted has the number of routine deletions of each type that are in no wave.
	counted map[string]int

	run    int
	backup time.Time
	// open is the wave that the next deletion may join.
	open *wave
	// named has the last removal of each key, by namespace and name, since a reference to an owner has no type.
	named map[[2]string][]*removal
}

func (d *deletions) beginRun(run int, backup time.Time) {
	d.run, d.backup, d.open, d.named = run, backup, nil, map[[2]string][]*removal{}
}

func (d *deletions) lastOf(k keyspace.Key) *removal {
	for _, r := range d.named[[2]string{k.Namespace, k.Name}] {
		if r.Type == k.Type {
			return r
		}
	}
	return nil
}

// containersOf returns the objects whose deletion takes an object with it.
func containersOf(k keyspace.Key) [2]keyspace.Key {
	return [2]keyspace.Key{{Type: "namespaces", Name: k.Namespace}, {Type: crds, Name: k.Type}}
}

func (d *deletions) addStep(k keyspace.Key, step keyspace.Record) {
	r := d.lastOf(k)
	if step.Step == keyspace.Recreated {
		if r != nil {
			// A controller replaces a guard pod under its name, without owning it.
			r.recreated, r.routine = true, r.routine || k.Type == "pods"
		}
		return
	}
	if r == nil || r.gone {
		earlier, name := r, [2]string{k.Namespace, k.Name}
		if r = d.newRemoval(k, step); earlier != nil {
			earlier.recreated = false
		}
		d.named[name] = append(slices.DeleteFunc(d.named[name], func(other *removal) bool { return other == earlier }), r)
	}
	r.gone, r.wave.ended = step.Step == keyspace.Deleted, step.Time
}

func (d *deletions) newRemoval(k keyspace.Key, step keyspace.Record) *removal {
	r := &removal{Key: k, revision: step.Revision, root: step.Revision, before: step.Revision - 1}
	r.routine = isRemade(k) || k.Type == "events" || step.Owner.Kind == "Pod" || k.Type == "pods" && step.Owner.Name != "" ||
		step.Owner.Controller && slices.Contains(madeByWorkloads, k.Type)
	var cause *removal
	for _, container := range containersOf(k) {
		if c := d.lastOf(container); c != nil && !c.gone && c.before < r.before {
			cause, r.before = c, c.before
		}
	}
	switch cause = cmp.Or(cause, d.ownerOf(k, step)); {
	case cause != nil:
		r.wave, r.root = cause.wave, cause.root
	case !r.routine && d.open != nil && d.open.admits(k, step.Time):
		r.wave, d.open.last = d.open, r.root
	default:
		r.wave = &wave{run: d.run, backup: d.backup, first: r.root, last: r.root, since: step.Since, time: step.Time, paused: step.Time}
		if d.waves = append(d.waves, r.wave); !r.routine && !step.Time.IsZero() {
			d.open = r.wave
		}
	}
	if !r.routine && step.Time.Sub(r.wave.paused) <= maxPause {
		r.wave.paused = step.Time
	}
	if cause == nil && !slices.Contains(r.wave.namespaces, k.Namespace) {
		r.wave.namespaces = append(r.wave.namespaces, k.Namespace)
	}
	r.wave.removals = append(r.wave.removals, r)
	return r
}

// ownerOf returns the deletion of an object's owner; nil if that still exists.
func (d *deletions) ownerOf(k keyspace.Key, step keyspace.Record) *removal {
	stem := strings.TrimSuffix(strings.ToLower(step.Owner.Kind), "y")
	for _, namespace := range []string{k.Namespace, ""} {
		for _, r := range d.named[[2]string{namespace, step.Owner.Name}] {
			plural, _, _ := strings.Cut(r.Type, ".")
			isKind := strings.HasPrefix(plural, stem) && len(plural) <= len(stem+"ies")
			if isKind && !r.recreated && (!r.gone || step.Time.Sub(r.wave.ended) < maxCollectionDelay) {
				return r
			}
		}
	}
	return nil
}

// notable returns the removals that are not routine.
func (w *wave) notable() []*removal {
	return slices.DeleteFunc(slices.Clone(w.removals), func(r *removal) bool { return r.routine })
}

// touches reports whether a wave has deleted a namespace, or something notable in it.
func (w *wave) touches(namespace string) bool {
	return slices.ContainsFunc(w.removals, func(r *removal) bool { return !r.routine && isOf(r.Key, namespace) })
}

// isOf reports whether an object is a namespace or in it. The empty one has all objects.
func isOf(k keyspace.Key, namespace string) bool {
	return namespace == "" || k.Namespace == namespace || k == keyspace.Key{Type: "namespaces", Name: namespace}
}

func (w *wave) when() string {
	if w.time.IsZero() {
		return "before " + format(w.backup)
	}
	return format(w.time)
}

// command returns the one that prints all of a wave. --since spares it the rest of the journal.
func (w *wave) command(flags string) string {
	since := slices.MaxFunc([]time.Time{w.backup, w.since.Add(-time.Minute)}, time.Time.Compare)
	return fmt.Sprintf("oc etcd recover --deletion %d-%d --since %s --secrets%s", w.first, w.last, format(since), flags)
}

// byType words some counts, the largest first.
func byType(counts map[string]int) string {
	var parts []string
	for _, resource := range slices.SortedFunc(maps.Keys(counts), func(a, b string) int { return cmp.Or(counts[b]-counts[a], cmp.Compare(a, b)) }) {
		parts = append(parts, fmt.Sprint(counts[resource], " ", keyspace.Printable(resource)))
	}
	return strings.Join(parts, ", ")
}

func countObjects(n int) string {
	if n == 1 {
		return "1 object"
	}
	return fmt.Sprint(n, " objects")
}
