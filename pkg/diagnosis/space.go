package diagnosis

import (
	"cmp"
	"fmt"
	"strconv"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
)

const (
	// defaultQuota is OpenShift's.
	defaultQuota = 8 << 30
	// A database that has this percentage of its quota is a warning, and critical.
	fullWarning, fullCritical = 80, 95

	defragment = "run `etcdctl defrag` on one member at a time, the leader last"
	makeRoom   = "find what fills it (etcd_info/object_count.json, or the metric apiserver_storage_objects) and clean that up, then " + defragment
)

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
	for _, pod := range c.etcdPods() {
		for _, container := range pod.Spec.Containers {
			for _, env := range container.Env {
				if pod.Spec.NodeName != node || env.Name != "ETCD_QUOTA_BACKEND_BYTES" {
					continue
				}
				if quota, err := strconv.ParseInt(env.Value, 10, 64); err == nil && quota > 0 {
					return quota
				}
			}
		}
	}
	if c.Etcd != nil {
		return max(int64(c.Etcd.Spec.BackendQuotaGiB)<<30, defaultQuota)
	}
	return defaultQuota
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
	f, fullest := Finding{Code: "DatabaseNearlyFull", Severity: Warning, Remedy: defragment}, 0.0
	for _, d := range c.databases() {
		if d.Percent() >= fullWarning {
			f.Members, f.Evidence, fullest = append(f.Members, d.Member), append(f.Evidence, c.citeSize(d)), max(fullest, d.Percent())
			if d.InUse == 0 || !facts.IsFragmented(d.Size, d.InUse) {
				f.Remedy = makeRoom
			}
		}
	}
	f.Remedy += c.caution()
	if fullest >= fullCritical {
		f.Severity = Critical
	}
	f.Message = fmt.Sprintf("the database of %s has reached %.0f%% of its quota, at which etcd stops accepting writes", and(f.Members), fullest)
	return f.ifAnyMember()
}

// fragmentation is routine, and only a risk once the file has half its quota.
func fragmentation(c *cluster) []Finding {
	f := Finding{Code: "DatabaseFragmented", Severity: Info, Remedy: "if automatic defragmentation does not get to it, " + defragment}
	for _, d := range c.databases() {
		if d.InUse > 0 && facts.IsFragmented(d.Size, d.InUse) {
			f.Members, f.Evidence = append(f.Members, d.Member), append(f.Evidence, c.citeSize(d))
			if d.Percent() >= 50 {
				f.Severity = Warning
			}
		}
	}
	f.Remedy += c.caution()
	f.Message = fmt.Sprintf("the database of %s is fragmented: %d%% or more of it is free space", and(f.Members), facts.FragmentedPercent)
	return f.ifAnyMember()
}
