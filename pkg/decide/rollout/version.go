package rollout

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
)

// OldestOfPod is the first version of etcd that knows all flags of the pod.
const OldestOfPod = "3.6.0"

// repaired are patch releases that every member must have run before the next minor version, by minor version, as etcd's guides for
// upgrades have them. Before 3.5.26, removed members come back in 3.6. Before 3.6.11, members may not get on with those of 3.7.
var repaired = map[int]int{5: 26, 6: 11}

// First returns the version of etcd that all members must run before one of them may get next; empty if none is needed first. etcd
// steps from one minor version to the next, and never back (rule R15.7). An error names the argument that is not a version.
func First(runs, next string) (string, error) {
	var from, to version
	if err := from.read(runs); err != nil {
		return "", err
	}
	if err := to.read(next); err != nil {
		return "", err
	}
	patch := repaired[from.minor]
	switch {
	case to.major != from.major || to.minor < from.minor:
		return fmt.Sprintf("%d.%d", from.major, from.minor), nil
	case to.minor > from.minor && from.patch < patch:
		return fmt.Sprintf("%d.%d.%d", from.major, from.minor, patch), nil
	case to.minor > from.minor+1:
		return fmt.Sprintf("%d.%d", from.major, from.minor+1), nil
	}
	return "", nil
}

// Running is what is known of the etcd that voters run.
type Running struct {
	// Oldest is the oldest version that a voter reports; empty if none does.
	Oldest string
	// Behind names a voter that may run an older one.
	Behind string
}

// VotersRun says which etcd the voters run (rule R15.7). A silent voter has run nothing older than the others if its node has got as
// far with revisions as one of theirs.
func VotersRun(v *facts.View) (r Running) {
	reached := map[facts.NodeName]int{}
	for _, s := range v.NodeStatuses {
		reached[s.Node] = s.Current
	}
	var reporting, silent []*facts.HostedMember
	for _, m := range v.SortedMembers {
		switch {
		case m.Learner:
		case m.Version == "":
			silent = append(silent, m)
		default:
			reporting = append(reporting, m)
			r.Oldest = Oldest([]string{r.Oldest, m.Version})
		}
	}
	for _, m := range silent {
		if !slices.ContainsFunc(reporting, func(other *facts.HostedMember) bool { return reached[other.NodeName] <= reached[m.NodeName] }) {
			r.Behind = m.Label()
		}
	}
	return r
}

// Refuse returns why no member may get a version of etcd now; nil if one may (rule R15.7).
func (r Running) Refuse(next string) error {
	first, err := First(r.Oldest, next)
	switch {
	case err != nil:
		return fmt.Errorf("compare versions of etcd: %w", err)
	case first != "":
		return fmt.Errorf("cannot change to etcd %s while a member runs %s: etcd upgrades one minor version at a time, and never downgrades. "+
			"First install a release with the latest patch version of etcd %s", next, r.Oldest, first)
	}
	// Only a patch release can be taken back.
	if back, _ := First(next, r.Oldest); back != "" && r.Behind != "" {
		return fmt.Errorf("etcd %s must wait for voter %s: it does not answer, and has missed a revision, so its etcd may be too old. "+
			"Bring it back, or replace its machine", next, r.Behind)
	}
	return nil
}

// Oldest returns the oldest of some versions (rule R15.7). What is no version counts for nothing.
func Oldest(versions []string) string {
	var oldest version
	var text string
	for _, v := range versions {
		var read version
		if read.read(v) == nil && (text == "" || read.compare(oldest) < 0) {
			oldest, text = read, v
		}
	}
	return text
}

// RunsPod reports whether a version of etcd knows all flags of this operator's pod.
func RunsPod(etcd string) bool {
	return Oldest([]string{OldestOfPod, etcd}) == OldestOfPod
}

type version struct{ major, minor, patch int }

func (v *version) read(text string) error {
	if _, err := fmt.Sscanf(text, "%d.%d.%d", &v.major, &v.minor, &v.patch); err != nil {
		return fmt.Errorf("%q is not an etcd version", text)
	}
	return nil
}

func (v version) compare(o version) int {
	return cmp.Or(cmp.Compare(v.major, o.major), cmp.Compare(v.minor, o.minor), cmp.Compare(v.patch, o.patch))
}
