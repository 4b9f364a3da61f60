package objects

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"math"
	"os"
	"slices"

	"github.com/openshift/cluster-etcd-operator/internal/backupfile"
	"github.com/openshift/cluster-etcd-operator/internal/keyspace"
)

// Journal is the backups and the journal of a cluster.
type Journal struct {
	Past *backupfile.Past
	// Keys are added to those that are found there.
	Keys []backupfile.Key
	// Flags make a command that is printed read the same journal. Each begins with a space.
	Flags string
	// Log takes progress and notes.
	Log io.Writer
}

// version is one change of an object. A deletion has the zero extent.
type version struct {
	extent
	revision int64
	// It was made between since and time, in microseconds since 1970. They are 0 for the state in the backup.
	since, time int64
}

// versions has those of one run, from old to new.
type versions map[keyspace.Key][]version

// latest is later than any revision.
const latest = math.MaxInt64

// valueAt returns the zero extent if the object did not exist. Before the backup, it returns the state in that.
func valueAt(all []version, revision int64) extent {
	for _, v := range slices.Backward(all) {
		if v.revision <= revision || v.time == 0 {
			return v.extent
		}
	}
	return extent{}
}

// lastValue also has a value for an object that was deleted.
func lastValue(all []version) extent {
	for _, v := range slices.Backward(all) {
		if v.key > 0 {
			return v.extent
		}
	}
	return extent{}
}

// timeline has the versions of some objects in some runs. Its store has their values, and no index.
type timeline struct {
	store
	past     *backupfile.Past
	runs     []backupfile.Run
	versions []versions
	loaded   keyspace.Patterns
	size     int64
	deletions
}

// withTimeline calls use with an empty timeline.
func (j Journal) withTimeline(runs []backupfile.Run, use func(*timeline) error) error {
	t := &timeline{past: j.Past, runs: runs, deletions: deletions{counted: map[string]int{}}}
	t.keys.Add(j.Keys)
	for range runs {
		t.versions = append(t.versions, versions{})
	}
	scratch, err := j.Past.Scratch()
	if err == nil {
		t.file, err = os.CreateTemp(scratch, "values-")
	}
	if err != nil {
		return err
	}
	defer os.RemoveAll(scratch)
	defer t.close()
	return use(t)
}

// load scans all runs, and adds the keys that no earlier call has selected.
func (t *timeline) load(ctx context.Context, q keyspace.Query) error {
	q.Values = widen(q.Values)
	var configs []extent
	for i, run := range t.runs {
		t.beginRun(i, run.From)
		found, err := t.past.Scan(ctx, run, q, func(r keyspace.Record) error {
			k := keyspace.Parse(string(r.Key))
			if r.Step != "" {
				t.addStep(k, r)
				return nil
			}
			v, err := t.save(r)
			if k.HasEncryptionConfig() {
				configs = append(configs, v.extent)
			}
			switch {
			case !q.Values.Match(k) || t.loaded.Match(k):
			case v.time != 0:
				t.versions[i][k] = append(t.versions[i][k], v)
			case r.Tombstone:
				delete(t.versions[i], k)
			default:
				t.versions[i][k] = []version{v}
			}
			return err
		})
		if err != nil {
			return err
		}
		t.runs[i] = run.Unproved()
		t.keys.Add(found.Keys)
		for resource, count := range found.Counted {
			t.counted[resource] += count
		}
	}
	for _, at := range configs {
		t.loadKeysAt(at)
	}
	t.loaded = append(t.loaded, q.Values...)
	return nil
}

func (t *timeline) save(r keyspace.Record) (v version, err error) {
	if v.revision = r.Revision; !r.Time.IsZero() {
		v.since, v.time = r.Since.UnixMicro(), r.Time.UnixMicro()
	}
	if r.Tombstone {
		return v, nil
	}
	v.extent = extent{offset: t.size, key: int32(len(r.Key)), value: int32(len(r.Value))}
	n, err := t.file.Write(slices.Concat(r.Key, r.Value))
	if t.size += int64(n); err != nil {
		err = fmt.Errorf("%w: set TMPDIR to a directory with more room", err)
	}
	return v, err
}

// maxPatterns keeps the URL of an exec short enough for proxies.
const maxPatterns = 30

// widen returns few patterns that select at least the same.
func widen(all keyspace.Patterns) keyspace.Patterns {
	const star = keyspace.Any
	for _, wild := range []keyspace.Key{{}, {Name: star}, {Type: star, Name: star}, {Namespace: star, Name: star}} {
		var wider keyspace.Patterns
		for _, p := range all {
			if p.Namespace != "" && p.Type != "events" {
				p.Type = cmp.Or(wild.Type, p.Type)
			}
			if p.Namespace, p.Name = cmp.Or(wild.Namespace, p.Namespace), cmp.Or(wild.Name, p.Name); len(wider) <= maxPatterns && !wider.Match(p) {
				wider = append(wider, p)
			}
		}
		if len(wider) <= maxPatterns {
			return wider
		}
	}
	return keyspace.Patterns{{Type: star, Namespace: star, Name: star}, {Type: "events", Namespace: star, Name: star}}
}

// patterns selects what a request may mean. What a type's name stands for is known only from its objects and its CRD.
func (r Request) patterns() keyspace.Patterns {
	all, targets := keyspace.Patterns{r.namespaceKey()}, r.Targets
	if !r.byName() {
		targets = []Target{{Name: keyspace.Any}}
	}
	for _, t := range targets {
		if all = append(all, keyspace.Key{Type: keyspace.Any, Namespace: r.Namespace, Name: t.Name}); r.wantsEvents() {
			all = append(all, keyspace.Key{Type: "events", Namespace: r.Namespace, Name: t.Name})
		}
	}
	return all
}

// loadMissing scans again only if some of the patterns are new.
func (t *timeline) loadMissing(ctx context.Context, wanted keyspace.Patterns) error {
	if wanted = slices.DeleteFunc(wanted, func(k keyspace.Key) bool { return k.Name == "" || t.loaded.Match(k) }); len(wanted) == 0 {
		return nil
	}
	return t.load(ctx, keyspace.Query{Values: wanted})
}

// definitions selects the CRDs of what was loaded.
func (t *timeline) definitions() (wanted keyspace.Patterns) {
	for _, run := range t.versions {
		for k := range run {
			if crd := (keyspace.Key{Type: crds, Name: k.Type}); isCustom(k) && !slices.Contains(wanted, crd) {
				wanted = append(wanted, crd)
			}
		}
	}
	return wanted
}

// recovery returns one that has the last value of each key for which keep is true.
func (t *timeline) recovery(request Request, keep func(keyspace.Key) bool) *recovery {
	r := &recovery{Request: request, store: t.store, notes: map[string][]byte{}}
	r.index = map[group]map[string]extent{}
	for _, run := range t.versions {
		for k, all := range run {
			if at := lastValue(all); at.key > 0 && keep(k) {
				r.put(k, at)
			}
		}
	}
	return r
}

// resolve returns the keys that the targets of a request have meant at any time, and the targets that have meant none.
func (t *timeline) resolve(ctx context.Context, request Request) (keys []keyspace.Key, unmatched []Target, err error) {
	err = t.loadMissing(ctx, t.definitions())
	r := t.everSeen(request)
	for _, target := range request.Targets {
		r.Targets = []Target{target}
		own, miss := r.choose()
		if keys = append(keys, own...); errors.Is(miss, errAmbiguous) {
			err = cmp.Or(err, miss)
		} else if miss != nil {
			unmatched = append(unmatched, target)
		}
	}
	slices.SortFunc(keys, compareKeys)
	return slices.Compact(keys), unmatched, err
}

func (t *timeline) everSeen(request Request) *recovery {
	return t.recovery(request, func(keyspace.Key) bool { return true })
}

func allOf(clusterScoped string) keyspace.Key {
	return keyspace.Key{Type: clusterScoped, Name: keyspace.Any}
}

// loadForRecovery loads some objects, and those that the rules look at for them.
func (t *timeline) loadForRecovery(ctx context.Context, wanted keyspace.Patterns) error {
	asked := widen(wanted)
	// For a whole namespace, these cost less than a second scan.
	if slices.ContainsFunc(wanted, func(p keyspace.Key) bool { return p.Type == keyspace.Any && p.Name == keyspace.Any }) {
		wanted = append(keyspace.Patterns{allOf("namespaces"), allOf(crds), allOf(volumes), allOf(snapshotContents)}, wanted...)
	}
	if err := t.loadMissing(ctx, wanted); err != nil {
		return err
	}
	more := t.definitions()
	for _, run := range t.versions {
		for k, all := range run {
			if asked.Match(k) {
				more = append(more, t.relatedTo(k, all)...)
			}
		}
	}
	return t.loadMissing(ctx, more)
}

func (t *timeline) relatedTo(k keyspace.Key, all []version) (related keyspace.Patterns) {
	if k.Type == snapshots {
		return keyspace.Patterns{allOf(snapshotContents)}
	}
	if k.Type != claims && k.Type != volumes {
		return nil
	}
	for _, v := range all {
		if o, err := t.at(v.extent); err == nil {
			related = append(related, keyspace.Key{Type: volumes, Name: o.text("spec", "volumeName")}, claimOf(o))
		}
	}
	return related
}
