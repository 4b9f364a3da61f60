package objects

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"time"

	"github.com/openshift/cluster-etcd-operator/internal/database"
	"github.com/openshift/cluster-etcd-operator/internal/keyspace"
)

// version is one change of an object.
type version struct {
	extent
	revision int64
	// It was made between since and time. They are zero for the state in the backup.
	since, time time.Time
}

// trace has the versions of the named objects and of their namespace, in a backup and the journal that continues it.
type trace struct {
	*recovery
	versions map[keyspace.Key][]version
	// gone are the deletions of other objects in the namespace.
	gone []tombstone
}

type tombstone struct {
	keyspace.Key
	version
}

// follow reads a source. The caller closes the trace.
func follow(ctx context.Context, from Source, request Request) (*trace, error) {
	t := &trace{recovery: &recovery{Request: request, store: store{history: true}}, versions: map[keyspace.Key][]version{}}
	isWatched := func(k keyspace.Key) bool {
		return k == t.namespaceKey() ||
			k.Namespace == t.Namespace && slices.ContainsFunc(t.Targets, func(target Target) bool { return target.Name == k.Name })
	}
	t.stored = func(k keyspace.Key, c database.Change, at extent) {
		if !isWatched(k) {
			return
		}
		if c.Time.IsZero() {
			t.versions[k] = nil
		}
		if !c.Time.IsZero() || !c.Deleted {
			t.versions[k] = append(t.versions[k], version{at, c.Revision, c.Since, c.Time})
		}
	}
	return t, t.fill(ctx, from, func(k keyspace.Key, c database.Change) bool {
		if c.Deleted && !c.Time.IsZero() && t.Namespace != "" && k.Namespace == t.Namespace && cmp.Or(t.omitKey(k), unasked) == unasked && k.Type != "pods" {
			t.gone = append(t.gone, tombstone{k, version{revision: c.Revision, time: c.Time}})
		}
		return k.Type == crds || isWatched(k)
	})
}

// keyOf returns the key of a named object; the zero Key if the trace does not have it.
func (t *trace) keyOf(target Target) (keyspace.Key, error) {
	var types []string
	for k := range t.versions {
		if k.Namespace == t.Namespace && k.Name == target.Name {
			types = append(types, k.Type)
		}
	}
	keys, err := t.match(target, types, "")
	if errors.Is(err, errAmbiguous) {
		return keyspace.Key{}, err
	} else if err != nil {
		return keyspace.Key{}, nil
	}
	return keys[0], nil
}

// Deletion is what one part of the journal says about the deletion of a namespace or of some objects.
type Deletion struct {
	// It started with Revision, between Since and Time. They are zero if it did not start in this part.
	Revision    int64
	Since, Time time.Time
	// What names the object with which it started.
	What string
	// Earlier names the objects of the namespace that were deleted in the minute before.
	Earlier []string
	// AtStart and AtEnd: all objects existed, and were not being deleted.
	AtStart, AtEnd bool
}

// span is the revisions from the start of a deletion to the tombstone. start is the zero version if it began earlier.
type span struct {
	start version
	end   int64
}

// deletions returns those of an object, from old to new. A namespace goes only when it is empty, so a deletion begins
// with the deletionTimestamp, if the object gets one.
func (t *trace) deletions(k keyspace.Key) (all []span, atStart, atEnd bool) {
	dying := false
	for _, v := range t.versions[k] {
		o, _ := t.at(v.extent)
		switch marked := v.deleted > 0 || o != nil && o.field("metadata", "deletionTimestamp") != nil; {
		case !marked:
			atStart = atStart || v.time.IsZero()
		case dying:
		case v.time.IsZero():
			all = append(all, span{})
		default:
			all = append(all, span{start: v})
		}
		if dying = v.deleted == 0 && o != nil && o.field("metadata", "deletionTimestamp") != nil; v.deleted > 0 {
			all[len(all)-1].end = v.revision
		}
		atEnd = v.deleted == 0 && !dying
	}
	return all, atStart, atEnd
}

// FindDeletion finds the last deletion of the objects that a request names, or else of its namespace.
func FindDeletion(ctx context.Context, from Source, request Request) (d Deletion, err error) {
	t, err := follow(ctx, from, request)
	if err != nil {
		return d, err
	}
	defer t.close()
	ofNamespace, atStart, atEnd := t.deletions(t.namespaceKey())
	first, what := version{}, t.namespaceKey()
	if n := len(ofNamespace) - 1; n >= 0 && (!t.byName() || ofNamespace[n].end == 0) {
		first = ofNamespace[n].start
	}
	if d.AtStart, d.AtEnd = atStart, atEnd; t.byName() {
		d.AtStart, d.AtEnd = true, true
		for _, target := range t.Targets {
			k, err := t.keyOf(target)
			if err != nil {
				return d, err
			}
			own, atStart, atEnd := t.deletions(k)
			if d.AtStart, d.AtEnd = d.AtStart && atStart, d.AtEnd && atEnd; len(own) == 0 {
				continue
			}
			start, with := own[len(own)-1].start, k
			for _, s := range ofNamespace {
				if s.start.revision < start.revision && (s.end == 0 || s.end > start.revision) {
					start, with = s.start, t.namespaceKey()
				}
			}
			if start.revision == 0 {
				return d, nil
			}
			if first.revision == 0 || start.revision < first.revision {
				first, what = start, with
			}
		}
	}
	d.Revision, d.Since, d.Time, d.What = first.revision, first.since, first.time, what.String()
	for _, g := range t.gone {
		if !t.byName() && g.revision < first.revision && first.since.Sub(g.time) <= time.Minute {
			d.Earlier = append(d.Earlier, g.Key.String())
		}
	}
	return d, nil
}
