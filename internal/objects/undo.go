package objects

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"maps"
	"slices"
	"time"

	"github.com/openshift/cluster-etcd-operator/internal/backupfile"
	"github.com/openshift/cluster-etcd-operator/internal/keyspace"
)

// Undo says which deletion to undo.
type Undo struct {
	Request
	// Since is where the search begins.
	Since time.Time
	// First and Last are the revisions of a group that Deleted has listed. Without them, it is the last deletion of what
	// the Request names.
	First, Last int64
}

// Recover writes what the deletion has taken, each object with its own last value.
func (u Undo) Recover(ctx context.Context, j Journal, out io.Writer) error {
	q := keyspace.Query{Deletions: true, Since: u.Since}
	if len(u.Targets) > 0 {
		q.Values = u.patterns()
	} else if u.First == 0 {
		q.Values = keyspace.Patterns{u.namespaceKey()}
	}
	return j.survey(ctx, q, func(t *timeline) error {
		p, err := u.pick(ctx, t)
		if err != nil {
			return err
		}
		runs, place := p.runsIn(t.runs)
		return j.withTimeline(runs, func(values *timeline) error {
			if err := values.loadForRecovery(ctx, u.patternsOf(p)); err != nil {
				return err
			}
			r := u.stateBefore(p, values, place)
			u.describe(j, r, p, t.waves)
			return r.write(ctx, slices.Collect(maps.Keys(r.removed)), out, j.Log)
		})
	})
}

// runsIn returns the shortest runs that have the values and the journal's end. place has the new index of each old one.
func (p picked) runsIn(all []backupfile.Run) (runs []backupfile.Run, place map[int]int) {
	place = map[int]int{}
	for i, run := range all {
		first, last := int64(latest), int64(0)
		for _, r := range p.taken {
			if r.wave.run == i {
				first, last = min(first, r.before), max(last, r.before)
			}
		}
		if last > 0 || i == len(all)-1 {
			place[i], runs = len(runs), append(runs, run.Through(first, last))
		}
	}
	return runs, place
}

// contentOf selects what is printed with a namespace or a CRD. A namespace that is named as an object comes alone.
func (u Undo) contentOf(k keyspace.Key) keyspace.Patterns {
	if k.Type == crds {
		return keyspace.Patterns{{Type: k.Name, Namespace: keyspace.Any, Name: keyspace.Any}}
	} else if k.Type == "namespaces" && len(u.Targets) == 0 {
		return Request{Namespace: k.Name, All: u.All}.patterns()
	}
	return nil
}

func (u Undo) patternsOf(p picked) (wanted keyspace.Patterns) {
	for _, r := range p.taken {
		if wanted = append(wanted, u.contentOf(r.Key)...); r.Type == "namespaces" || r.Type == crds {
			wanted = append(wanted, allOf("namespaces"))
		}
	}
	namespaces := map[string]bool{"": true}
	for _, r := range p.taken {
		if wanted = append(wanted, r.Key); r.Type == dataVolumes {
			wanted = append(wanted, keyspace.Key{Type: claims, Namespace: r.Namespace, Name: r.Name})
		}
		if !namespaces[r.Namespace] {
			wanted = append(wanted, containersOf(r.Key)[0])
		}
		// The passwords that an operator has made are printed if its data has survived.
		if !namespaces[r.Namespace] && len(p.taken) > 1 {
			wanted = append(wanted, keyspace.Key{Type: claims, Namespace: r.Namespace, Name: keyspace.Any})
		}
		namespaces[r.Namespace] = true
	}
	return append(wanted, p.intact...)
}

// stateBefore returns a recovery that has each object as it was before its deletion.
func (u Undo) stateBefore(p picked, t *timeline, place map[int]int) *recovery {
	r := t.recovery(u.Request, func(k keyspace.Key) bool {
		return slices.Contains([]string{crds, volumes, snapshotContents, claims}, k.Type)
	})
	r.setEnd(t)
	r.removed = map[keyspace.Key]bool{}
	later := map[keyspace.Key]int64{}
	// Of an object that one wave has deleted twice, the first value is the one that was lost.
	for _, taken := range slices.Backward(p.taken) {
		if before := later[taken.Key]; before > 0 && !taken.routine {
			r.noteWith("WARNING: these were made and deleted again within the group, and have their first values",
				taken.Key, fmt.Sprint("a later one has --revision ", before))
		}
		later[taken.Key] = taken.before
		run := t.versions[place[taken.wave.run]]
		if content := u.contentOf(taken.Key); content != nil {
			for k, all := range run {
				if at := valueAt(all, taken.before); at.key > 0 && content.Match(k) {
					r.put(k, at)
					r.removed[k] = true
				}
			}
		}
		r.put(taken.Key, cmp.Or(valueAt(run[taken.Key], taken.before), valueAt(run[taken.Key], taken.revision-1)))
		r.removed[taken.Key] = true
	}
	for _, k := range p.intact {
		r.put(k, lastValue(r.end[k]))
		r.removed[k] = false
		r.note("WARNING: these were not deleted, and are printed as they are now", r.name(k))
	}
	for k := range r.removed {
		// A volume is judged by its last policy, which may have been set while it was Terminating.
		if at := lastValue(r.end[k]); k.Type == volumes && r.isGone(k) && at.key > 0 && !u.byName() {
			r.put(k, at)
		}
	}
	return r
}

// maxOtherWaves is how many other deletions the notes give a command for, and maxOtherNames how many objects of each.
const maxOtherWaves, maxOtherNames = 20, 100

// describe says which deletion was taken, what went with it and is not printed, and which others there were.
func (u Undo) describe(j Journal, r *recovery, p picked, waves []*wave) {
	taken, passed := map[*wave]bool{}, map[*wave][]string{}
	for _, own := range p.taken {
		w := own.wave
		if taken[w] {
			continue
		}
		taken[w] = true
		root := w.removals[slices.IndexFunc(w.removals, func(r *removal) bool { return r.revision == own.root })]
		if w.time.IsZero() {
			r.noteWith("WARNING: the deletion of these began before the journal that was read, so objects may be missing "+
				"or half torn down. Prefer an earlier --since, or a backup", root.Key, w.when())
		} else {
			fmt.Fprintf(j.Log, "The deletion of %s began between %s and %s, with revision %d.\n",
				u.name(root.Key), format(w.since), format(w.paused.Add(time.Second)), root.revision)
		}
	}
	for _, other := range p.passed {
		if r.removed[other.Key] {
			passed[other.wave] = append(passed[other.wave], fmt.Sprintf("%s (--revision %d)", u.name(other.Key), other.before))
		} else if other.routine {
			r.note("Left out, since they were deleted earlier, as a matter of routine. To get one, name it", u.name(other.Key))
		} else if passed[other.wave] == nil {
			passed[other.wave] = []string{}
		}
	}
	for _, target := range p.unmatched {
		r.note("WARNING: there were no objects of these types, or they are misspelled", keyspace.Printable(target.Type))
	}
	others := 0
	for _, w := range slices.Backward(waves) {
		if len(passed[w]) > 0 {
			r.note(fmt.Sprintf("WARNING: these were deleted more than once, and the last deletion is printed. Another, of %s, was at %s",
				countObjects(max(len(w.notable()), 1)), w.when()), keyspace.Some(passed[w], maxOtherNames))
		}
		if !taken[w] && passed[w] == nil && !u.isRelated(w, p.taken[0].wave, r.removed) {
			continue
		}
		var names []string
		for _, other := range w.notable() {
			if !r.removed[other.Key] && (!other.recreated || passed[w] != nil) {
				names = append(names, u.name(other.Key))
			}
		}
		switch advice := ". To get all of that deletion, run\n    " + w.command(j.Flags) + "\n  for"; {
		case len(names) == 0:
		case taken[w]:
			r.note("WARNING: more was deleted at the same time, and is not printed"+advice, keyspace.Some(names, len(names)))
		case others < maxOtherWaves:
			others++
			r.note("WARNING: more was deleted at "+w.when()+", and is not printed"+advice, keyspace.Some(names, maxOtherNames))
		default:
			r.note("WARNING: more was deleted before that, and is not printed. `oc etcd deleted` has the commands for", keyspace.Some(names, maxOtherNames))
		}
	}
}

// isRelated reports whether a wave may belong to the deletion of a namespace or a CRD: it has taken some of their content,
// or cluster-scoped objects within a minute of a whole namespace.
func (u Undo) isRelated(w, taken *wave, removed map[keyspace.Key]bool) bool {
	isNear := len(u.Targets) == 0 && taken.time.Sub(w.ended) < time.Minute && w.time.Sub(taken.ended) < time.Minute
	return u.First == 0 && slices.ContainsFunc(w.notable(), func(r *removal) bool {
		containers := containersOf(r.Key)
		return removed[containers[0]] || removed[containers[1]] || isNear && r.Namespace == ""
	})
}
