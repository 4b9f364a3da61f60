package objects

import (
	"bufio"
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/rogpeppe/go-internal/diff"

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

	// unreadable counts the versions that could not be decoded.
	unreadable int
	// before has the metadata of the last version, and text its YAML.
	before   *object
	text     []byte
	tooLarge bool
	started  bool
	hidden   hider
}

// Print writes the changes, from old to new.
func (h *History) Print(ctx context.Context, j Journal) error {
	h.hidden = hider{}
	return j.survey(ctx, keyspace.Query{Values: h.patterns(), Every: true, Since: h.Since}, func(t *timeline) error {
		keys, unmatched, err := t.resolve(ctx, h.Request)
		if err != nil {
			return err
		} else if unmatched != nil {
			return errors.Join(fmt.Errorf("there was no %s from %s to %s: check its type, name and --namespace, or find it with `oc etcd deleted`",
				h.Request, format(t.runs[0].From), format(t.runs[len(t.runs)-1].To)), t.explainMiss(ctx, h.Request, t.everSeen))
		}
		for i, run := range t.runs {
			if i > 0 {
				fmt.Fprintf(h.out(), "-- The journal has a gap or a restore from %s to %s. --\n", format(t.runs[i-1].To), format(run.From))
			}
			if err := h.printRun(ctx, t, keys[0], i); err != nil {
				return err
			}
		}
		if h.unreadable > 0 {
			return fmt.Errorf("%d versions cannot be read", h.unreadable)
		}
		return nil
	})
}

func (h *History) printRun(ctx context.Context, t *timeline, k keyspace.Key, run int) error {
	all := t.versions[run][k]
	if h.before != nil && (len(all) == 0 || all[0].time != 0) {
		all = slices.Insert(all, 0, version{})
	}
	for i, v := range all {
		// Only the last state from before Since is of interest.
		if i+1 < len(all) && time.UnixMicro(all[i+1].time).Before(h.Since) {
			continue
		}
		if err := cmp.Or(h.print(t, k, v, t.runs[run].From), ctx.Err()); err != nil {
			return err
		}
	}
	return nil
}

func (h *History) out() io.Writer {
	if !h.started {
		h.started = true
		fmt.Fprintf(h.Out, historyRow, "TIME", "REVISION", "CHANGE", "UID", "MANAGER")
	}
	return h.Out
}

func (h *History) print(t *timeline, k keyspace.Key, v version, backup time.Time) error {
	var o *object
	var unread error
	since, at := backup, backup
	if v.time != 0 {
		since, at = time.UnixMicro(v.since), time.UnixMicro(v.time)
	}
	if v.key > 0 {
		o, unread = t.at(v.extent)
	}
	change, uid, managers := "updated", "-", "-"
	switch isOld := v.time == 0 || at.Before(h.Since); {
	case unread != nil:
		change, managers = "unknown", keyspace.Printable(unread.Error())
		h.unreadable++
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
		managers = cmp.Or(keyspace.Printable(managersOf(o, h.before, since)), managers)
	}
	if at.Sub(since) > journal.Tolerance {
		managers += " (at any time after " + format(since) + ")"
	}
	_, err := fmt.Fprintf(h.out(), historyRow, format(at), cmp.Or[any](nonZero(v.revision), "-"), change, uid, managers)
	if unread != nil || err != nil {
		return err
	}
	if h.before = nil; o == nil {
		h.text, h.tooLarge = nil, false
		return nil
	}
	if h.before = wrap(map[string]any{"metadata": maps.Clone(o.section("metadata"))}); !h.Diff {
		return nil
	}
	return h.printDiff(k, o, change == "existed" && h.text == nil)
}

// maxDiffLines bounds the memory of a diff, whose time grows with n log n.
const maxDiffLines = 200_000

// printDiff compares an object, which it changes, with the version before. It only remembers the first.
func (h *History) printDiff(k keyspace.Key, o *object, isFirst bool) (err error) {
	earlier, wasTooLarge := h.text, h.tooLarge
	delete(o.section("metadata"), "managedFields")
	if !h.Secrets && !o.isTooLargeToIndent() {
		h.hidden.hideIn(k, o)
	}
	if h.tooLarge = o.isTooLargeToIndent(); !h.tooLarge {
		h.text, err = o.toYAML()
		h.tooLarge = bytes.Count(h.text, []byte("\n")) > maxDiffLines
	}
	if err != nil || isFirst {
		return err
	}
	out := bufio.NewWriter(h.Out)
	if h.tooLarge || wasTooLarge {
		fmt.Fprintln(out, "    (too large to compare: print the versions with `oc etcd recover --raw --revision`)")
	} else if text := diff.Diff("", earlier, "", h.text); text != nil {
		// The lines before the first hunk name files.
		for line := range bytes.Lines(text[bytes.Index(text, []byte("@@")):]) {
			fmt.Fprintf(out, "    %s", line)
		}
	}
	return out.Flush()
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
	// One that has only lost fields to another keeps its time.
	identify := func(entry *object) [4]string {
		return [4]string{entry.text("manager"), entry.text("operation"), entry.text("subresource"), entry.text("time")}
	}
	known := map[[4]string]bool{}
	for _, entry := range cmp.Or(before, &object{}).items("metadata", "managedFields") {
		known[identify(wrap(entry))] = true
	}
	for _, entry := range o.items("metadata", "managedFields") {
		name := wrap(entry).text("manager")
		if !known[identify(wrap(entry))] {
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
