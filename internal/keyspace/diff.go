package keyspace

import (
	"cmp"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"
	"text/tabwriter"

	"github.com/openshift/cluster-etcd-operator/internal/database"
)

// Effect is what a restore does to an object.
type Effect int

// An object vanishes if it was created after the backup, returns if it was deleted, and is reset if it was changed.
const (
	Vanish Effect = iota
	Return
	Reset
)

func (e Effect) String() string { return [...]string{"vanish", "return", "reset"}[e] }

// Group is the objects of one type and namespace on which a restore has the same effect.
type Group struct {
	Type, Namespace string
	Effect          Effect
}

// Difference has the sorted names of the objects in each group.
type Difference map[Group][]string

// physical are the types with a disk, host, address or release behind them, which a restore does not roll back.
var physical = []string{
	"persistentvolumes", "machines.machine.openshift.io", "machines.cluster.x-k8s.io", "nodes", "baremetalhosts.metal3.io",
	"persistentvolumeclaims", "volumeattachments", "volumesnapshotcontents.snapshot.storage.k8s.io", "services",
	"clusterversions.config.openshift.io",
}

// Compare returns what restoring a backup would do to the present data.
func Compare(backup, present Revisions) Difference {
	d := Difference{}
	for key, revision := range present {
		d.add(key, backup[key], revision)
	}
	for key, revision := range backup {
		if _, ok := present[key]; !ok {
			d.add(key, revision, 0)
		}
	}
	return d.sorted()
}

// Pair has the revisions of each key in a backup and in the present data, in half the memory of two Revisions.
type Pair map[string][2]int64

// Side returns the Visitor for the backup (0) or the present data (1).
func (p Pair) Side(i int) Visitor {
	return func(c database.Change) error {
		revisions := p[string(c.Key)]
		if revisions[i] = c.Revision; c.Deleted {
			revisions[i] = 0
		}
		if revisions == [2]int64{} {
			delete(p, string(c.Key))
		} else {
			p[string(c.Key)] = revisions
		}
		return nil
	}
}

// Compare returns what restoring the backup would do to the present data.
func (p Pair) Compare() Difference {
	d := Difference{}
	for key, revisions := range p {
		d.add(key, revisions[0], revisions[1])
	}
	return d.sorted()
}

// add takes the revisions of a key in the backup and now; 0 means that it is absent.
func (d Difference) add(key string, then, now int64) {
	effect := Reset
	switch {
	// The API server's compaction and the restore itself keep their records in these keys.
	case then == now, key == CompactionKey, strings.HasPrefix(key, "etcd.openshift.io/"):
		return
	case then == 0:
		effect = Vanish
	case now == 0:
		effect = Return
	}
	k := Parse(key)
	group := Group{k.Type, k.Namespace, effect}
	d[group] = append(d[group], k.Name)
}

func (d Difference) sorted() Difference {
	for _, names := range d {
		slices.Sort(names)
	}
	return d
}

// Print writes a table with a row for each group, physical types first. Unless all is set, a row has only its first few
// names, and events and leases, which change all the time in every namespace, are only counted.
func (d Difference) Print(out io.Writer, all bool) error {
	var total [3]int
	routine := 0
	for group, names := range d {
		total[group.Effect] += len(names)
	}
	table := tabwriter.NewWriter(out, 0, 0, 2, ' ', 0)
	fmt.Fprintf(table, "Objects that would vanish: %d, return: %d, be reset: %d.\n", total[Vanish], total[Return], total[Reset])
	heading := ""
	for _, group := range slices.SortedFunc(maps.Keys(d), compareGroups) {
		names, limit, section := slices.Clone(d[group]), 3, "Other objects:"
		if !all && (group.Type == "events" || group.Type == "leases") {
			routine += len(names)
			continue
		}
		isPhysical := slices.Contains(physical, group.Type)
		if isPhysical {
			section = "Check these first. The disks, hosts and addresses behind them are not rolled back:"
		}
		if all || isPhysical && group.Effect != Reset {
			limit = len(names)
		}
		if section != heading {
			heading = section
			fmt.Fprintf(table, "%s\n  EFFECT\tTYPE\tNAMESPACE\tCOUNT\tNAMES\n", heading)
		}
		for i, name := range names {
			names[i] = Printable(name)
		}
		fmt.Fprintf(table, "  %s\t%s\t%s\t%d\t%s\n",
			group.Effect, Printable(group.Type), Printable(cmp.Or(group.Namespace, "-")), len(names), Some(names, limit))
	}
	if routine > 0 {
		fmt.Fprintf(table, "Events and leases, which are not listed: %d.\n", routine)
	}
	return table.Flush()
}

func compareGroups(a, b Group) int {
	rank := func(g Group) int {
		if i := slices.Index(physical, g.Type); i >= 0 {
			return i
		}
		return len(physical)
	}
	return cmp.Or(rank(a)-rank(b), cmp.Compare(a.Type, b.Type), cmp.Compare(a.Namespace, b.Namespace), int(a.Effect-b.Effect))
}
