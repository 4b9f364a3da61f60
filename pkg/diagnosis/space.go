package diagnosis

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
)

const (
	// defaultQuota is OpenShift's.
	defaultQuota = 8 << 30
	// A database that has this percentage of its quota is a warning, and critical.
	fullWarning, fullCritical = 80, 95

	// compact drops all history. The API server's own compaction begins with a write, which the NOSPACE alarm refuses.
	compact = "sh -c 'etcdctl compact --physical --command-timeout=10m $(etcdctl get / -w fields | grep -m1 Revision | tr -dc 0-9)'"
	disarm  = "etcdctl alarm disarm"
)

// defragment has a command for each member. etcdctl would go through all of its endpoints, and move on after 5 seconds.
func (c *cluster) defragment() string {
	if away := c.voters(fails); len(away) > 0 {
		return "wait until " + and(names(away)) + " can serve again before you defragment: a member serves nothing while it is defragmented"
	}
	leads := func(m *member) bool { return m.status != nil && m.status.Leader == m.ID }
	var followers, leader []string
	for _, m := range c.voters() {
		if command := c.against(m, "etcdctl defrag --command-timeout=10m"); leads(m) {
			leader = append(leader, command)
		} else {
			followers = append(followers, command)
		}
	}
	commands := cmp.Or(strings.Join(append(followers, leader...), ", then "), c.against(nil, "etcdctl defrag --command-timeout=10m"))
	switch {
	case len(c.voters()) == 1:
		return "defragment the only member, during which the API is unavailable: " + commands
	case len(c.bridges()) > 0:
		return "defragment once the link works"
	}
	return "defragment one member at a time, the leader last, and each only while all are healthy: " + commands
}

func (c *cluster) cleanUp() string {
	if len(c.ObjectCounts) > 0 {
		return "clean up the objects that nobody needs, beginning with " + argument(c.ObjectCounts[0].Name)
	}
	return "find what fills it (the API server's metric apiserver_storage_objects) and clean that up"
}

func (c *cluster) endNoSpace() string {
	steps := "compact, without which nothing is freed: " + c.against(nil, compact) + ". Then " + c.defragment() + ". Last, run " + c.against(nil, disarm)
	first := c.cleanUp()
	if m := c.maybeLostVoter(); m != nil {
		// Replacing its Machine takes writes, and nothing is defragmented while a voter is away.
		first += ". If the host of " + m.name + " is lost for good, remove its member with " +
			c.against(nil, "etcdctl member remove "+hex(m.ID)) + ", and run `explain` again"
	}
	if c.Stock {
		return first + ". Then " + steps
	}
	return first + ". The hosts then recover by themselves: see docs/alerts.md#etcddatabasequotalowspace. If they do not, " + steps
}

// maybeLostVoter returns the only voter that fails, if it gives no sign of life, no planned work explains that, and the others
// have quorum. Its Node does not tell: a full etcd cannot record that it is NotReady.
func (c *cluster) maybeLostVoter() *member {
	away := c.voters(fails)
	if !c.listed || len(away) != 1 || len(c.voters(answers)) < max(2, facts.Quorum(len(c.voters()))) {
		return nil
	}
	if slices.ContainsFunc(c.voters(answers), func(m *member) bool { return m.status == nil }) {
		// A missing status says nothing unless those of the others were read.
		return nil
	}
	if _, deleting := c.machineOf(away[0].node); away[0].status != nil || !deleting && c.plannedWork(away[0].node) != "" {
		return nil
	}
	return away[0]
}

// mostObjects is a clause that names the largest kind of objects; empty if that is not known.
func (c *cluster) mostObjects() string {
	if len(c.ObjectCounts) == 0 {
		return ""
	}
	o := c.ObjectCounts[0]
	if o.Bytes > 0 {
		return fmt.Sprintf("the largest part is %s (%d objects, %s)", o.Name, o.Count, Bytes(o.Bytes))
	}
	return fmt.Sprintf("the most numerous objects are %s (%d)", o.Name, o.Count)
}

func (c *cluster) citeObjects() (all []Citation) {
	for _, o := range c.ObjectCounts[:min(3, len(c.ObjectCounts))] {
		all = append(all, Citation{o.File, fmt.Sprintf("%s: %d objects", o.Name, o.Count)})
	}
	return all
}

func (c *cluster) databases() []Database {
	all := []Database{}
	for _, m := range c.members {
		if s := m.status; s != nil && s.Size > 0 {
			all = append(all, Database{Member: m.name, Size: s.Size, InUse: s.InUse, Quota: cmp.Or(max(s.Quota, 0), c.quota(m.node))})
		}
	}
	return all
}

// quota returns the configured quota of a member that does not report one.
func (c *cluster) quota(node string) int64 {
	for _, container := range c.podOn(node).Spec.Containers {
		for _, env := range container.Env {
			if quota, err := strconv.ParseInt(env.Value, 10, 64); env.Name == "ETCD_QUOTA_BACKEND_BYTES" && err == nil && quota > 0 {
				return quota
			}
		}
	}
	return max(int64(c.Etcd.Spec.BackendQuotaGiB)<<30, defaultQuota)
}

// Percent returns how much of its quota the database has.
func (d Database) Percent() float64 { return 100 * float64(d.Size) / float64(d.Quota) }

// Bytes formats a size.
func Bytes(n int64) string {
	switch {
	case n >= 1<<30:
		return fmt.Sprintf("%.2f GiB", float64(n)/(1<<30))
	case n >= 1<<20:
		return fmt.Sprintf("%.1f MiB", float64(n)/(1<<20))
	}
	return fmt.Sprintf("%d KiB", n>>10)
}

func (c *cluster) citeSize(d Database) Citation {
	return c.cite(SourceStatus, "%s: size %s, in use %s, quota %s", d.Member, Bytes(d.Size), Bytes(d.InUse), Bytes(d.Quota))
}

func databaseSize(c *cluster) []Finding {
	f, fullest := Finding{Code: "DatabaseNearlyFull", Severity: Warning, Remedy: c.defragment(), defragments: true}, 0.0
	why, filled := "much of it is free space that a defragmentation returns", false
	for _, d := range c.databases() {
		if d.Percent() >= fullWarning {
			f.Members, f.Evidence, fullest = append(f.Members, d.Member), append(f.Evidence, c.citeSize(d)), max(fullest, d.Percent())
			filled = filled || d.InUse == 0 || !facts.IsFragmented(d.Size, d.InUse)
		}
	}
	if filled {
		why, f.Evidence = c.mostObjects(), append(f.Evidence, c.citeObjects()...)
		f.Remedy = c.cleanUp() + ". The API server compacts within ten minutes. Then " + f.Remedy
	}
	f.Remedy += c.caution()
	if fullest >= fullCritical {
		f.Severity = Critical
	}
	f.Message = words("; ", fmt.Sprintf("the database of %s has reached %.0f%% of its quota, and writes will stop at 100%%", and(f.Members), fullest), why)
	return f.ifAnyMember()
}

// fragmentation is routine, and only a risk once the file has half its quota.
func fragmentation(c *cluster) []Finding {
	f := Finding{Code: "DatabaseFragmented", Severity: Info, Remedy: "if automatic defragmentation does not get to it, " + c.defragment()}
	for _, d := range c.databases() {
		if d.InUse > 0 && facts.IsFragmented(d.Size, d.InUse) {
			f.Members, f.Evidence = append(f.Members, d.Member), append(f.Evidence, c.citeSize(d))
			if d.Percent() >= fragmentedWarning {
				f.Severity = Warning
			}
		}
	}
	f.Remedy += c.caution()
	f.Message = fmt.Sprintf("the database of %s is fragmented: %d%% or more of it is free space", and(f.Members), facts.FragmentedPercent)
	return f.ifAnyMember()
}
