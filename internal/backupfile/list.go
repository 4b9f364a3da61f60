package backupfile

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"
	"text/tabwriter"
	"time"

	"github.com/openshift/cluster-etcd-operator/internal/journal"
	"github.com/openshift/cluster-etcd-operator/internal/offsite"
)

// ListFormat is the version of a List in JSON.
const ListFormat = "etcd-backup-list/v1"

// The kinds of backups.
const (
	Hourly = "hourly"
	// BeforeUpgrade is the hourly backup that is kept until the next upgrade.
	BeforeUpgrade = "before-upgrade"
	Requested     = "requested"
	Offsite       = "off-site"
)

// List is what `etcd-member list-backups` prints for one host, and `oc etcd backups` merges for all.
type List struct {
	Format  string  `json:"format"`
	Backups []Entry `json:"backups"`
	// Time is the present by the hosts' clocks; zero for a copy, a bucket, and hosts of an earlier release.
	Time time.Time `json:"time,omitzero"`
	// Proved are the hourly backups that have passed a test restore, including those that were deleted since.
	Proved []ID `json:"proved,omitempty"`
	// Restorable are the times that the journal can go back to.
	Restorable []journal.Span `json:"restorable,omitempty"`
	// Segments are those of a host's journal. Merge leaves them out.
	Segments []journal.Segment `json:"segments,omitempty"`
	// Scans is the ScanFormat of a host that has send-changes. Merge leaves it out.
	Scans string `json:"scans,omitempty"`
	// Problems say what is missing from the list.
	Problems []string `json:"problems,omitempty"`
}

// ID is the same for an hourly backup and its off-site copy.
type ID struct {
	Node string    `json:"node"`
	Time time.Time `json:"time"`
}

// Entry is a backup on a host, or a copy in the bucket.
type Entry struct {
	ID
	Kind string `json:"kind"`
	// Location is a directory on the node, or an s3:// URL.
	Location string `json:"location"`
	Bytes    int64  `json:"bytes"`
	Proved   bool   `json:"proved"`
	// Cluster, etcd's ID, and Revision are set for a backup on a host that has a manifest.
	Cluster  string `json:"cluster,omitempty"`
	Revision int64  `json:"revision,omitempty"`
	// Stale means that the member was stopped, cut off, corrupt or outvoted.
	Stale bool `json:"stale,omitempty"`
	// LacksKeys and Deleted are as in offsite.Copy.
	LacksKeys bool `json:"lacksKeys,omitempty"`
	Deleted   bool `json:"deleted,omitempty"`
}

// ListOf returns the list of some off-site copies.
func ListOf(copies []offsite.Copy) (l List) {
	for _, c := range copies {
		l.Backups = append(l.Backups, Entry{
			ID: ID{c.Node, c.Time}, Kind: Offsite, Location: c.URL, Bytes: c.Bytes, LacksKeys: c.LacksKeys, Deleted: c.Deleted,
		})
	}
	return l
}

// Merge returns one list, from new to old, with each copy once and Proved set.
func Merge(lists ...List) List {
	all := List{Format: ListFormat, Backups: []Entry{}}
	for _, l := range lists {
		all.Time = slices.MaxFunc([]time.Time{all.Time, l.Time}, time.Time.Compare)
		all.Backups = append(all.Backups, l.Backups...)
		all.Proved = append(all.Proved, l.Proved...)
		all.Restorable = append(all.Restorable, l.Restorable...)
		all.Problems = append(all.Problems, l.Problems...)
	}
	for i := range all.Backups {
		b := &all.Backups[i]
		b.Proved = b.Kind != Requested && slices.ContainsFunc(all.Proved, func(id ID) bool { return id.Node == b.Node && id.Time.Equal(b.Time) })
	}
	order := func(a, b Entry) int {
		return cmp.Or(b.Time.Compare(a.Time), cmp.Compare(a.Node, b.Node), cmp.Compare(a.Location, b.Location))
	}
	slices.SortFunc(all.Backups, order)
	all.Backups = slices.CompactFunc(all.Backups, func(a, b Entry) bool { return order(a, b) == 0 })
	// Each host reports the bucket, and the one that has uploaded last knows most.
	slices.SortFunc(all.Restorable, func(a, b journal.Span) int {
		return cmp.Or(cmp.Compare(a.Location, b.Location), b.From.Compare(a.From), b.To.Compare(a.To))
	})
	all.Restorable = slices.CompactFunc(all.Restorable, func(a, b journal.Span) bool { return a.Location == b.Location && a.From.Equal(b.From) })
	return all
}

// Bases returns the backups that a replay may begin with.
func (l List) Bases() (all []journal.Base) {
	for _, e := range l.Backups {
		if !e.Stale {
			all = append(all, journal.Base{Cluster: e.Cluster, Revision: e.Revision, Time: e.Time})
		}
	}
	return all
}

// Print writes a table, followed by the problems.
func (l List) Print(to io.Writer, now time.Time) error {
	now = cmp.Or(l.Time, now)
	table := tabwriter.NewWriter(to, 0, 0, 2, ' ', 0)
	fmt.Fprintln(table, "AGE\tSIZE\tNODE\tKIND\tTEST RESTORE\tLOCATION")
	for _, b := range l.Backups {
		kind, proved := b.Kind, "-"
		if b.Stale {
			kind += ", may be stale"
		}
		if b.LacksKeys {
			kind += ", lacks keys"
		}
		if b.Deleted {
			kind += ", deleted"
		}
		if b.Proved {
			proved = "passed"
		}
		fmt.Fprintf(table, "%s\t%.1f MiB\t%s\t%s\t%s\t%s\n",
			ago(now.Sub(b.Time)), float64(b.Bytes)/(1<<20), escape(b.Node), escape(kind), proved, escape(b.Location))
	}
	if len(l.Restorable) > 0 {
		fmt.Fprintln(table, "\nThe journal can restore each second, with --at:\nFROM\tTO\tWHERE")
	}
	for _, span := range l.Restorable {
		from, to := span.Text()
		fmt.Fprintf(table, "%s\t%s\t%s\n", from, to, escape(span.Location))
	}
	if since := l.reach(now); since.Before(now) {
		fmt.Fprintf(table, "On the hosts, without a gap, it reaches back %s.\n", ago(now.Sub(since)))
	}
	for _, problem := range l.Problems {
		fmt.Fprintln(table, "WARNING:", escape(problem))
	}
	return table.Flush()
}

// reach returns the time since which the hosts' journals together have each second. It is now if none is current.
func (l List) reach(now time.Time) time.Time {
	since, slack := now, time.Minute
	for _, span := range slices.SortedFunc(slices.Values(l.Restorable), func(a, b journal.Span) int { return b.To.Compare(a.To) }) {
		if !strings.HasPrefix(span.Location, "s3://") && since.Sub(span.To) <= slack && span.From.Before(since) {
			since, slack = span.From, journal.Tolerance
		}
	}
	return since
}

func ago(d time.Duration) string {
	switch minutes := int(d / time.Minute); {
	case minutes < 0:
		return "future"
	case minutes < 60:
		return fmt.Sprintf("%dm", minutes)
	case minutes < 24*60:
		return fmt.Sprintf("%dh%dm", minutes/60, minutes%60)
	default:
		return fmt.Sprintf("%dd%dh", minutes/(24*60), minutes/60%24)
	}
}

// escape keeps the names of objects and directories from controlling the terminal.
func escape(text string) string {
	if strings.ContainsFunc(text, func(r rune) bool { return !strconv.IsPrint(r) }) {
		return strconv.Quote(text)
	}
	return text
}
