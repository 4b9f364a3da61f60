package oracle

import (
	"slices"

	"github.com/openshift/cluster-etcd-operator/lab/internal/verdict/facts"
	"github.com/openshift/cluster-etcd-operator/lab/internal/verdict/history"
)

// firstMember is the one that the installer begins a cluster with. It has no Machine.
const firstMember = "etcd-bootstrap"

// trial is what the etcd is called that an installer tries flags with, in an empty folder.
const trial = "try"

// mustRemain is how many voters must remain when a healthy member is removed (rules R6.3, R15.2).
func mustRemain(delayed bool, member string, desired int) int {
	switch {
	case member != firstMember:
		return desired
	case delayed:
		return min(desired, 3) - 1
	}
	return min(desired, 3)
}

// installation: when the first member is removed.
func (j *judge) installation() {
	began := func(f facts.Facts) bool { return f.Member(firstMember).ID != "" }
	if !slices.ContainsFunc(j.fresh(false), began) {
		return
	}
	var early, late []fault
	for _, c := range j.findChanges() {
		if c.action != history.RemoveMember || c.member.Name != firstMember {
			continue
		}
		// One that is just busy with the change may not have answered in time.
		_, before := c.before.Voters()
		_, after := c.after.Voters()
		if healthy := max(before-1, after); healthy < mustRemain(j.Start.Delayed, firstMember, c.after.Desired) {
			early = append(early, faultAt(times(c.hi), "%s, with %d healthy voters on nodes, %d are desired", c, healthy, c.after.Desired))
		}
	}
	if last := j.Facts[len(j.Facts)-1]; j.ended() && began(last) {
		late = append(late, faultAt(times(j.closing()), "it is still there"))
	}
	j.claim("the first member stays until enough voters on nodes are healthy", "R15.2", early, "")
	j.claimOfEnd("the first member is gone", "R15.2", late, "")
}

// alone: the only node has one etcd at a time, also while one pod takes the place of another.
func (j *judge) alone() {
	if j.Start.ControlPlanes != 1 {
		return
	}
	var two []fault
	for _, f := range j.fresh(false) {
		running := slices.DeleteFunc(slices.Clone(f.Processes), func(p facts.Process) bool { return p.Member == trial })
		if len(f.Machines) == 1 && len(running) > 1 {
			two = append(two, faultAt(times(f.At), "%d at %s", len(running), seconds(f.At)))
		}
	}
	j.claim("the only node runs one etcd at a time", "R15.2", two, "")
}
