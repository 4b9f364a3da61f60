package objects

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/openshift/cluster-etcd-operator/internal/keyspace"
)

// picked is what an Undo means.
type picked struct {
	// taken are undone, and passed are the other deletions of the targets.
	taken, passed []*removal
	// intact are named objects that were not deleted.
	intact []keyspace.Key
	// unmatched are the targets that match no object at any time.
	unmatched []Target
}

func (u Undo) pick(ctx context.Context, t *timeline) (p picked, err error) {
	keys := []keyspace.Key{u.namespaceKey()}
	if len(u.Targets) > 0 {
		if keys, p.unmatched, err = t.resolve(ctx, u.Request); err != nil {
			return p, err
		}
	}
	what := u.String()
	switch all := t.removalsOf(keys); {
	case u.First > 0:
		what, p.taken = fmt.Sprintf("revisions %d to %d", u.First, u.Last), u.inRange(t.waves)
	case len(u.Targets) > 0 && !u.byName():
		p.taken, p.passed = lastWaveOf(all)
	case p.unmatched != nil:
		what = Request{Namespace: u.Namespace, Targets: p.unmatched}.String()
	default:
		for _, k := range keys {
			own := slices.DeleteFunc(slices.Clone(all), func(r *removal) bool { return r.Key != k })
			if len(own) == 0 {
				p.intact = append(p.intact, k)
			} else {
				p.taken, p.passed = append(p.taken, own[len(own)-1]), append(p.passed, own[:len(own)-1]...)
			}
		}
	}
	if err := t.checkGaps(keys, p); err != nil || len(p.taken) > 0 {
		return p, err
	}
	var others []string
	for _, w := range slices.Backward(t.waves) {
		for _, r := range w.notable() {
			if isOf(r.Key, u.Namespace) {
				others = append(others, u.name(r.Key))
			}
		}
	}
	return p, fmt.Errorf("no deletion of %s began between %s and %s. `oc etcd deleted` lists what was deleted then: %s. "+
		"For an earlier deletion, name a backup with --from and leave out --before-deletion",
		what, format(t.runs[0].From), format(t.runs[len(t.runs)-1].To), cmp.Or(keyspace.Some(others, maxOtherNames), "nothing"))
}

// inRange returns the removals of the listed groups, also beyond a gap. If two histories have the same revisions, it is
// the first since u.Since.
func (u Undo) inRange(waves []*wave) (taken []*removal) {
	var previous *wave
	unfinished := map[keyspace.Key]bool{}
	for _, w := range waves {
		if len(w.notable()) == 0 || previous != nil && w.run != previous.run && w.first <= previous.last {
			continue
		}
		for _, r := range w.removals {
			// A deletion that outlasts a gap is found again in the next backup.
			if u.First <= r.root && r.root <= u.Last && isOf(r.Key, u.Namespace) && !(w.time.IsZero() && unfinished[r.Key]) {
				taken, previous, unfinished[r.Key] = append(taken, r), w, !r.gone
			}
		}
	}
	return taken
}

// lastWaveOf takes the last wave, and a routine one only if there is no other. Earlier ones may have been meant.
func lastWaveOf(all []*removal) (taken, passed []*removal) {
	last := &removal{routine: true}
	for _, r := range all {
		if !r.routine || last.routine {
			last = r
		}
	}
	for _, r := range all {
		if r.wave == last.wave {
			taken = append(taken, r)
		} else if !r.routine || last.routine {
			passed = append(passed, r)
		}
	}
	return taken, passed
}

// removalsOf returns those of some keys, from old to new. An object in a Terminating namespace or CRD has one already.
func (t *timeline) removalsOf(keys []keyspace.Key) (all []*removal) {
	byKey := map[keyspace.Key][]*removal{}
	for _, w := range t.waves {
		for _, r := range w.removals {
			// A deletion that outlasts a gap is found again in the next backup.
			if earlier := byKey[r.Key]; !w.time.IsZero() || len(earlier) == 0 || earlier[len(earlier)-1].gone {
				byKey[r.Key] = append(earlier, r)
			}
		}
	}
	for _, k := range keys {
		own := byKey[k]
		for _, container := range containersOf(k) {
			for _, c := range byKey[container] {
				hasOwn := slices.ContainsFunc(own, func(r *removal) bool { return r.wave == c.wave || !r.gone })
				if !c.gone && !hasOwn && valueAt(t.versions[c.wave.run][k], c.before).key > 0 {
					own = append(own, &removal{Key: k, wave: c.wave, revision: c.revision, root: c.root, before: c.before})
				}
			}
		}
		all = append(all, own...)
	}
	slices.SortStableFunc(all, func(a, b *removal) int { return cmp.Or(a.wave.run-b.wave.run, cmp.Compare(a.revision, b.revision)) })
	return all
}

// checkGaps refuses to go back to a deletion if a later one is hidden in a gap.
func (t *timeline) checkGaps(keys []keyspace.Key, p picked) error {
	exists := func(at extent) bool {
		o, err := t.at(at)
		return at.key > 0 && (err != nil || !o.isTerminating())
	}
	for i := len(t.runs) - 1; i > 0; i-- {
		later := map[keyspace.Key]bool{}
		for _, r := range p.taken {
			later[r.Key] = r.wave.run >= i && !r.wave.time.IsZero()
		}
		for _, k := range keys {
			after, isTaken := later[k]
			if matters := len(p.taken) == 0 || isTaken && !after || slices.Contains(p.intact, k); matters &&
				exists(valueAt(t.versions[i-1][k], latest)) && !exists(valueAt(t.versions[i][k], 0)) {
				return fmt.Errorf("%s went away in a gap of the journal or by a restore, between %s and %s: "+
					"--at %[2]s has the last state before", k, format(t.runs[i-1].To.Add(time.Second)), format(t.runs[i].From))
			}
		}
	}
	return nil
}
