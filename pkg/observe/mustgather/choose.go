package mustgather

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/openshift/cluster-etcd-operator/internal/keyspace"
)

// ErrNotGathering: there is nothing of a must-gather or of `oc adm inspect` in what was given.
var ErrNotGathering = errors.New("it holds no directory cluster-scoped-resources, namespaces or etcd_info, " +
	"and no log of etcd, so it is no must-gather, output of oc adm inspect, Insights archive, gather-extra of Prow or sosreport")

var errSeveral = errors.New("it holds several must-gathers")

// imageDirectory matches the names that `oc adm must-gather` makes of an image, such as quay-io-name-sha256-digest.
var imageDirectory = regexp.MustCompile(`sha256|^(quay|registry)-|-io-.*gather`)

func (g *candidate) has(parts ...string) bool {
	return slices.ContainsFunc(g.files, func(f file) bool { return slices.Contains(parts, f.part) })
}

// isGather is false for a directory that only has a common name, such as config/version.json.
func (g *candidate) isGather() bool {
	switch g.layout {
	case insights:
		return g.has("ClusterOperator", "Node")
	case hosts:
		return slices.ContainsFunc(g.files, func(f file) bool { return f.part != notRead })
	case prow:
		return g.has(logs) || g.has("ClusterOperator") && g.has("Node", "Pod")
	}
	return slices.ContainsFunc(g.files, func(f file) bool { return f.part != alerts && unreadName(f.name) == "" })
}

func (g *candidate) hasEtcd() bool {
	return g.layout != mustGather || g.has("Etcd", "Pod", logs, memberList, endpointHealth, endpointStatus, alarmList)
}

func (g *candidate) hasCluster() bool {
	return slices.ContainsFunc(g.files, func(f file) bool { return strings.HasPrefix(f.name, "cluster-scoped-resources/") })
}

// shadows reports whether g is preferred to whatever an archive holds, because it lies unpacked beside it.
func (g *candidate) shadows(archive string) bool {
	return g.layout == mustGather && archive != g.archive && under(archive, g.archive) && g.isGather()
}

// owns reports whether a file is part of g, as the Insights archive in insights-data is.
func (g *candidate) owns(name string) bool { return under(name, g.base) && path.Dir(name) != g.base }

// isIn reports whether an archive has files of g, or may have had.
func (g *candidate) isIn(archive string) bool { return g.layout == hosts || under(g.base+"/", archive) }

// choose returns the one gather that is read, and notes about what else there is. Files of two directories are never
// merged, not even those of two images of one must-gather: nothing proves that they are from the same time.
func (c *collector) choose() (*candidate, []string, error) {
	all := slices.DeleteFunc(c.candidates, func(g *candidate) bool { return !g.isGather() })
	damaged := slices.Sorted(maps.Keys(c.damaged))
	switch {
	case len(all) > 0:
	case len(damaged) == 0:
		return nil, nil, ErrNotGathering
	case damaged[0] == ".":
		return nil, nil, c.damaged["."]
	default:
		return nil, nil, fmt.Errorf("%s: %w", damaged[0], c.damaged[damaged[0]])
	}
	first := func(a, b bool) int { return map[[2]bool]int{{true, false}: -1, {false, true}: 1}[[2]bool{a, b}] }
	slices.SortFunc(all, func(a, b *candidate) int {
		return cmp.Or(cmp.Compare(a.layout, b.layout), first(under(b.archive, a.archive), under(a.archive, b.archive)),
			first(a.hasEtcd(), b.hasEtcd()), first(a.hasCluster(), b.hasCluster()), cmp.Compare(a.base, b.base))
	})
	chosen, unread := all[0], c.skipped
	for _, other := range all[1:] {
		// Some images, such as that of OpenShift Data Foundation, put their objects into a subdirectory.
		top := path.Dir(chosen.base)
		image, _, _ := strings.Cut(strings.TrimPrefix(other.base, top+"/"), "/")
		isImage := under(other.base, top) && imageDirectory.MatchString(image)
		switch {
		case other.layout == hosts:
			for _, f := range other.files {
				unread = append(unread, cmp.Or(hostRoot(f.name), f.name))
			}
		case chosen.shadows(other.archive), other.layout > chosen.layout && other.archive != chosen.archive:
			unread = append(unread, other.archive)
		case other.layout > chosen.layout:
			unread = append(unread, other.base)
		case other.hasEtcd() || other.hasCluster() && !isImage && !under(other.base, chosen.base):
			return nil, nil, fmt.Errorf("%w, such as %s and %s: choose one", errSeveral, chosen.base, other.base)
		}
	}
	for _, archive := range damaged {
		if !chosen.isIn(archive) {
			unread = append(unread, archive)
		}
	}
	slices.Sort(unread)
	if unread = slices.Compact(slices.DeleteFunc(unread, chosen.owns)); len(unread) == 0 {
		return chosen, nil, nil
	}
	return chosen, []string{"Not read, because only one gather is read at a time: " + keyspace.Some(unread, 3) + "."}, nil
}
