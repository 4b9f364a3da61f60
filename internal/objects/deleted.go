package objects

import (
	"bufio"
	"cmp"
	"context"
	"fmt"
	"io"
	"strings"
	"time"

	"github.com/openshift/cluster-etcd-operator/internal/journal"
	"github.com/openshift/cluster-etcd-operator/internal/keyspace"
)

// fewNames is how many objects of a wave are named in a summary.
const fewNames = 12

// Deleted lists the deletions in a span of time.
type Deleted struct {
	Since, Until time.Time
	// Namespace, if set, leaves out the groups that have nothing of it. All names every object.
	Namespace string
	All       bool
}

// Print writes the list, from old to new.
func (d Deleted) Print(ctx context.Context, j Journal, to io.Writer) error {
	q := keyspace.Query{Deletions: true, Since: d.Since, Until: d.Until}
	return j.survey(ctx, q, func(t *timeline) error {
		out, listed := bufio.NewWriter(to), 0
		for _, w := range t.waves {
			if w.ended.IsZero() || !q.Covers(w.since, w.ended) {
				continue
			}
			for _, r := range w.removals {
				if r.routine {
					t.counted[r.Type]++
				}
			}
			if w.touches(d.Namespace) {
				listed++
				d.printWave(out, w, j.Flags)
			}
		}
		from, until := t.runs[0].From, t.runs[len(t.runs)-1].To
		if d.Since.After(from) {
			from = d.Since
		} else if !d.Since.IsZero() && d.Since.Before(from) || !d.Until.IsZero() && d.Until.Before(from) {
			fmt.Fprintf(out, "WARNING: the journal does not reach back beyond %s. For earlier deletions, compare two backups with `oc etcd diff`.\n", format(from))
		}
		if !d.Until.IsZero() && d.Until.Before(until) {
			until = d.Until
		}
		for i, run := range t.runs[1:] {
			if q.Covers(t.runs[i].To, run.From) {
				fmt.Fprintf(out, "WARNING: the journal has a gap or a restore from %s to %s. What went away then is not listed.\n", format(t.runs[i].To), format(run.From))
			}
		}
		fmt.Fprintf(out, "Groups of deletions from %s to %s: %d.\n", format(from), format(until), listed)
		fmt.Fprintf(out, "Routine deletions in all namespaces: %s.\n", cmp.Or(byType(t.counted), "none"))
		return out.Flush()
	})
}

func format(t time.Time) string { return t.UTC().Format(time.RFC3339) }

// survey calls use with all runs since q.Since. It begins again if a file turns out to be damaged, or a host to be silent.
func (j Journal) survey(ctx context.Context, q keyspace.Query, use func(*timeline) error) error {
	return j.Past.Retry(ctx, func() error {
		runs, err := j.Past.Runs(ctx, q.Since)
		if err != nil {
			return err
		}
		return j.withTimeline(runs, func(t *timeline) error {
			if err := t.load(ctx, q); err != nil {
				return err
			}
			return use(t)
		})
	})
}

func (d Deleted) printWave(out io.Writer, w *wave, flags string) {
	var roots, others []string
	types := map[string]int{}
	for _, r := range w.notable() {
		name := Request{}.name(r.Key)
		if r.recreated {
			name += " (exists again)"
		} else if !r.gone {
			name += " (Terminating)"
		}
		if types[r.Type]++; r.root == r.revision {
			roots = append(roots, name)
		} else {
			others = append(others, name)
		}
	}
	names := append(roots, others...)
	fmt.Fprintf(out, "%s  %s: %s\n", w.when(), countObjects(len(names)), byType(types))
	if !d.All && len(names) > fewNames {
		names = append(names[:fewNames], fmt.Sprintf("and %d more, which --all names", len(names)-fewNames))
	}
	fmt.Fprintf(out, "    %s\n", strings.Join(names, "\n    "))
	if w.time.IsZero() {
		fmt.Fprintln(out, "  WARNING: this began before the journal that was read, so objects may be missing. Try an earlier --since, or a backup.")
	} else if w.time.Sub(w.since) > journal.Tolerance {
		fmt.Fprintf(out, "  The journal was catching up, so these may have been deleted at any time after %s.\n", format(w.since))
	}
	fmt.Fprintf(out, "  %s\n\n", w.command(flags))
}
