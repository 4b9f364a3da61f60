package since

import (
	"maps"
	"time"
)

// Tracker remembers when each thing was first found. The zero value knows of nothing. It is for one goroutine at a time.
type Tracker[K comparable] struct{ entries map[K]entry }

type entry struct {
	first time.Time
	// found is false if nobody has found it since the last Sweep.
	found bool
}

// Found notes that something is so now, and returns since when it has been.
func (t *Tracker[K]) Found(key K, now time.Time) time.Time {
	if t.entries == nil {
		t.entries = map[K]entry{}
	}
	if e, known := t.entries[key]; known {
		now = e.first
	}
	t.entries[key] = entry{now, true}
	return now
}

// First returns when something was first found, unless it was forgotten.
func (t *Tracker[K]) First(key K) (at time.Time, known bool) {
	e, known := t.entries[key]
	return e.first, known
}

// Forget notes that something is no longer so.
func (t *Tracker[K]) Forget(key K) { delete(t.entries, key) }

// Reset forgets everything.
func (t *Tracker[K]) Reset() { clear(t.entries) }

// Sweep forgets all that was not found since the last Sweep. Called once in each pass, it leaves what was found without a break.
func (t *Tracker[K]) Sweep() {
	maps.DeleteFunc(t.entries, func(_ K, e entry) bool { return !e.found })
	for key, e := range t.entries {
		t.entries[key] = entry{first: e.first}
	}
}
