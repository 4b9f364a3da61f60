package objects

import (
	"cmp"
	"context"
	"crypto/sha256"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/pmezard/go-difflib/difflib"

	"github.com/openshift/cluster-etcd-operator/internal/journal"
	"github.com/openshift/cluster-etcd-operator/internal/keyspace"
)

const historyRow = "%-20s  %-10v  %-9s  %-36s  %s\n"

// History prints the changes of the one object that a request names. With Secrets, it shows their values.
type History struct {
	Request
	// Diff adds what has changed. Changes before Since are not printed.
	Diff  bool
	Since time.Time
	Out   io.Writer

	// Printed counts the lines about the object.
	Printed int
	// Unreadable counts the versions that could not be decoded.
	Unreadable int

	before  *object
	text    string
	started bool
	// hidden numbers the values of a Secret.
	hidden map[[sha256.Size]byte]int
}

// Add prints the changes in a backup of some time and the journal that continues it.
func (h *History) Add(ctx context.Context, from Source, backup time.Time) error {
	t, err := follow(ctx, from, h.Request)
	if err != nil {
		return err
	}
	defer t.close()
	k, err := t.keyOf(h.Targets[0])
	if err != nil {
		return err
	}
	versions := t.versions[k]
	if h.before != nil && (len(versions) == 0 || !versions[0].time.IsZero()) {
		versions = slices.Insert(versions, 0, version{extent: extent{deleted: 1}})
	}
	for i, v := range versions {
		// Only the last state from before Since is of interest.
		if i+1 < len(versions) && versions[i+1].time.Before(h.Since) {
			continue
		}
		if err := cmp.Or(ctx.Err(), h.print(t, k, v, backup)); err != nil {
			return err
		}
	}
	return nil
}

// Gap says that changes may be missing.
func (h *History) Gap(from, to time.Time) error {
	_, err := fmt.Fprintf(h.out(), "-- The journal has a gap or a restore from %s to %s. --\n", from.UTC().Format(time.RFC3339), to.UTC().Format(time.RFC3339))
	return err
}

func (h *History) out() io.Writer {
	if !h.started {
		h.started = true
		fmt.Fprintf(h.Out, historyRow, "TIME", "REVISION", "CHANGE", "UID", "MANAGER")
	}
	return h.Out
}

func (h *History) print(t *trace, k keyspace.Key, v version, backup time.Time) error {
	var o *object
	var unread error
	if v.deleted == 0 {
		o, unread = t.at(v.extent)
	}
	change, uid, managers := "updated", "-", "-"
	switch isOld := v.time.IsZero() || v.time.Before(h.Since); {
	case unread != nil:
		change, managers = "unknown", keyspace.Printable(unread.Error())
		h.Unreadable++
	case o == nil && isOld:
		change = "absent"
	case o == nil:
		change = "deleted"
	case isOld:
		change = "existed"
	case h.before == nil:
		change = "created"
	case o.field("metadata", "deletionTimestamp") != nil && h.before.field("metadata", "deletionTimestamp") == nil:
		change = "deleting"
	}
	if known := cmp.Or(o, h.before); known != nil {
		uid = cmp.Or(keyspace.Printable(string(known.GetUID())), uid)
	}
	if change == "created" || change == "updated" {
		managers = cmp.Or(keyspace.Printable(managersOf(o, h.before, v.since)), managers)
	}
	if v.time.Sub(v.since) > journal.Tolerance {
		managers += " (at any time after " + v.since.Format(time.RFC3339) + ")"
	}
	h.Printed++
	_, err := fmt.Fprintf(h.out(), historyRow, cmp.Or(v.time, backup).UTC().Format(time.RFC3339), cmp.Or[any](nonZero(v.revision), "-"), change, uid, managers)
	if unread != nil || err != nil {
		return err
	}
	if h.before = o; !h.Diff {
		return nil
	}
	earlier := h.text
	if h.text, err = h.show(k, o); err != nil || o == nil || change == "existed" && earlier == "" {
		return err
	}
	diff, err := difflib.GetUnifiedDiffString(difflib.UnifiedDiff{A: slices.Collect(strings.Lines(earlier)), B: slices.Collect(strings.Lines(h.text)), Context: 3})
	for line := range strings.Lines(diff) {
		_, err = fmt.Fprint(h.Out, "    ", line)
	}
	return err
}

func nonZero(revision int64) any {
	if revision == 0 {
		return nil
	}
	return revision
}

// managersOf returns the field managers whose entries are new. etcd does not know the user.
// A second write within a second leaves the entry's time as it was, so then it takes the only one of that time.
func managersOf(o, before *object, since time.Time) string {
	var names, recent []string
	var known []map[string]any
	if before != nil {
		known = before.items("metadata", "managedFields")
	}
	for _, entry := range o.items("metadata", "managedFields") {
		// One that has only lost fields to another keeps its time.
		same := func(e map[string]any) bool {
			return !slices.ContainsFunc([]string{"manager", "operation", "subresource", "time"}, func(name string) bool {
				return wrap(e).text(name) != wrap(entry).text(name)
			})
		}
		name := wrap(entry).text("manager")
		if !slices.ContainsFunc(known, same) {
			names = append(names, name)
		} else if at, err := time.Parse(time.RFC3339, wrap(entry).text("time")); err == nil && since.Sub(at) < time.Second {
			recent = append(recent, name)
		}
	}
	if recent = slices.Compact(recent); len(names) == 0 && len(recent) == 1 {
		return recent[0]
	}
	return strings.Join(slices.Compact(names), ",")
}

// show returns the YAML that is compared.
func (h *History) show(k keyspace.Key, o *object) (string, error) {
	if o == nil {
		return "", nil
	}
	shown := wrap(o.DeepCopy().Object)
	delete(shown.section("metadata"), "managedFields")
	if k.Type == "secrets" && !h.Secrets {
		// Annotations can have the values too: that of a client-side apply, or a token.
		for _, section := range []map[string]any{shown.section("data"), shown.section("stringData"), shown.section("metadata", "annotations")} {
			for _, name := range slices.Sorted(maps.Keys(section)) {
				section[name] = h.hide(fmt.Sprint(name, "=", section[name]))
			}
		}
	}
	text, err := shown.toYAML()
	return string(text), err
}

// hide numbers a value, so that a diff shows when it changes and when it returns. A hash would let it be guessed.
func (h *History) hide(value string) string {
	if h.hidden == nil {
		h.hidden = map[[sha256.Size]byte]int{}
	}
	sum := sha256.Sum256([]byte(value))
	h.hidden[sum] = cmp.Or(h.hidden[sum], len(h.hidden)+1)
	return fmt.Sprintf("(hidden value %d)", h.hidden[sum])
}
