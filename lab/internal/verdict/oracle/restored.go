package oracle

import (
	"slices"
	"strings"
	"time"

	"github.com/openshift/cluster-etcd-operator/lab/internal/verdict/facts"
	"github.com/openshift/cluster-etcd-operator/lab/internal/verdict/history"
)

// One of these is in the name of a step that begins a new cluster.
var restores = []string{"etcd-member restore", "cluster-restore.sh", "etcd-member quorum-restore", "quorum-restore.sh", "undo-restore.sh", "rebuild.sh"}

// sinceRestore returns what was recorded since the last restore, and whether there was one: with it another cluster begins, from
// one member and with older data. Writes without an answer may still be done after it.
func sinceRestore(r history.Recording) (history.Recording, bool) {
	var from time.Duration
	for _, s := range r.Steps {
		for line := range strings.Lines(s.Name) {
			has := func(word string) bool { return strings.Contains(line, word) }
			if slices.ContainsFunc(restores, has) && !has("--dry-run") && s.Failed == "" {
				from = s.To
			}
		}
	}
	if from == 0 {
		return r, false
	}
	// The member takes a moment to serve.
	if i := slices.IndexFunc(r.Facts, func(f facts.Facts) bool {
		return f.ObjectsAt >= from && f.ObjectsProblem == "" && f.MembersProblem == ""
	}); i >= 0 {
		from = r.Facts[i].At
	}
	r.Facts = slices.DeleteFunc(slices.Clone(r.Facts), func(f facts.Facts) bool { return f.At < from })
	r.Passes = slices.DeleteFunc(slices.Clone(r.Passes), func(p history.Pass) bool { return p.At < from })
	r.Operations = slices.DeleteFunc(slices.Clone(r.Operations), func(o history.Operation) bool {
		return o.Return < from && (o.Outcome == history.Acknowledged || o.Kind == history.Get)
	})
	r.Load.From = max(r.Load.From, from)
	return r, true
}

// cachesFilled is how long after a restore the API server may take to find the new cluster and to read it.
const cachesFilled = 30 * time.Second

// fillsCaches: the API server answers from its old caches all through a restore. When it finds
// the new cluster it drops them, and lists nothing until they are filled again.
func (j *judge) fillsCaches(gap history.Gap) bool {
	return j.restored && gap.Of == "objects" && gap.To <= j.Facts[0].At+cachesFilled
}

// oneCluster: whatever is restored, two clusters never serve at the same time.
func (j *judge) oneCluster(samples []facts.Facts) {
	var both []fault
	clusters := map[string]bool{}
	for _, f := range samples {
		serving := map[string]string{}
		for _, list := range f.Lists {
			if list.Serves {
				serving[list.Cluster], clusters[list.Cluster] = list.From, true
			}
		}
		if len(serving) > 1 {
			both = append(both, faultAt(times(f.MembersAt), "at %s, by members of %d clusters: %v", seconds(f.MembersAt), len(serving), serving))
		}
	}
	if len(clusters) > 1 {
		j.claim("one cluster serves at a time", "I16 R17.1", both, "")
	}
}
