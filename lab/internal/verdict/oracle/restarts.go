package oracle

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/openshift/cluster-etcd-operator/lab/internal/host/faults"
	"github.com/openshift/cluster-etcd-operator/lab/internal/verdict/facts"
	"github.com/openshift/cluster-etcd-operator/lab/internal/verdict/history"
)

// restartExcuse is how long after the scenario did something to a host its etcd may
// be started again because of it.
const restartExcuse = 90 * time.Second

// restart is another etcd for a voter than the one before.
type restart struct {
	voter facts.Member
	// sample is the first one with it.
	sample facts.Facts
	// ran is when the process before was last seen.
	ran time.Duration
	// movedTo is the address that its Node had then, if the process had begun with another.
	movedTo string
}

func (r restart) String() string { return r.voter.Name + " at " + seconds(r.sample.At) }

// findRestarts counts the processes of etcd as well.
func (j *judge) findRestarts() (restarts []restart, processes int) {
	running, seen := map[string]facts.Process{}, map[facts.Process]bool{}
	ran, moved, began := map[string]time.Duration{}, map[string]string{}, origins{}
	for _, f := range j.fresh(false) {
		for _, m := range f.Members {
			now, before := f.Process(m.Name), running[m.Name]
			if now.PID == 0 {
				// It has ended without a vote, even if its successor is promoted before the next sample.
				if m.Learner {
					delete(running, m.Name)
				}
				continue
			}
			seen[now], running[m.Name] = true, now
			if before.PID != 0 && before != now && m.Voter {
				restarts = append(restarts, restart{m, f, ran[m.Name], moved[m.Name]})
			}
			ran[m.Name], moved[m.Name] = f.At, began.movedTo(f, m)
		}
	}
	return restarts, len(seen)
}

// restarts: no voter that stays is restarted by anybody but the scenario, or more than
// once for a revision or a new address.
func (j *judge) restarts() {
	const (
		text   = "no voter is restarted but by the scenario"
		leaves = "a restart for a new revision leaves a quorum"
		moves  = "a restart for a new address leaves a quorum on nodes that are not cordoned"
	)
	all, processes := j.findRestarts()
	if processes == 0 {
		j.unproven(text, "I11 R8.6", "no process of etcd was seen")
		return
	}
	var unasked, alone, exposed []fault
	moved := map[string]bool{}
	excused, rolled, done := 0, 0, map[string]int{}
	for _, r := range all {
		voters, healthy := r.sample.Voters()
		switch others := j.othersAlive(r); {
		case j.touched(r.voter.Name, r.sample.At), j.touched(r.voter.Name, r.ran+longestGap):
			excused++
		case r.movedTo != "" && !moved[r.voter.Name+" "+r.movedTo]:
			moved[r.voter.Name+" "+r.movedTo] = true
			if others -= j.cordonedBeside(r); voters > 2 && others < facts.Quorum(voters) {
				exposed = append(exposed, faultAt(times(r.sample.At), "%s, with %d others of %d voters", r, others, voters))
			}
		case done[r.voter.Name] >= r.sample.Revision-j.firstRevision():
			unasked = append(unasked, faultAt(times(r.sample.At), "%s, with %d healthy of %d voters", r, healthy, voters))
		default:
			done[r.voter.Name]++
			rolled++
			if voters > 1 && others < facts.Quorum(voters) {
				alone = append(alone, faultAt(times(r.sample.At), "%s, with %d others of %d voters", r, others, voters))
			}
		}
	}
	j.claim(text, "I11 R8.6", unasked, fmt.Sprintf("%d processes of etcd, %d started again by the scenario", processes, excused))
	if rolled > 0 {
		j.claim(leaves, "I11 R8.2", alone, fmt.Sprintf("%d restarts", rolled))
	}
	if len(moved) > 0 {
		j.claim(moves, "I11 R5.5", exposed, fmt.Sprintf("%d restarts", len(moved)))
	}
}

// cordonedBeside counts the other healthy voters whose nodes had been cordoned long enough before a restart for the
// operator to know.
func (j *judge) cordonedBeside(r restart) int {
	count := 0
	for _, other := range r.sample.Members {
		was := func(at time.Duration) bool { return j.sampleAt(at).NodeNamed(other.Name).Cordoned }
		if other.Voter && other.Healthy && other.ID != r.voter.ID && was(r.ran-faultNotice) && was(r.ran-faultNotice/2) && was(r.ran) {
			count++
		}
	}
	return count
}

// firstRevision is the one that the recording began with; 0 if it shows none.
func (j *judge) firstRevision() int {
	for _, f := range j.fresh(true) {
		if f.Revision > 0 {
			return f.Revision
		}
	}
	return 0
}

// othersAlive counts the other voters that are healthy, or would be without the scenario.
func (j *judge) othersAlive(r restart) int {
	// A fault of one host can leave the others without a leader.
	voters, healthy := r.sample.Voters()
	leaderless := healthy < facts.Quorum(voters) &&
		slices.ContainsFunc(r.sample.Members, func(m facts.Member) bool { return j.during(history.HostDown, m.Name, r.sample.At, lossGrace) })
	alive := 0
	for _, other := range r.sample.Members {
		serves := other.Healthy || j.servesClient(other, r.sample.At) || j.cutOffDuring(r, other) || leaderless && r.sample.Process(other.Name).PID != 0
		if other.Voter && other.ID != r.voter.ID && (serves && !j.endedWith(r, other.Name) || j.touched(other.Name, r.sample.At)) {
			alive++
		}
	}
	return alive
}

// cutOffDuring reports whether another member was healthy when a restart began, and the scenario has cut a link of it since.
func (j *judge) cutOffDuring(r restart, other facts.Member) bool {
	before := j.sampleAt(r.ran).Members
	return slices.ContainsFunc(before, func(m facts.Member) bool { return m.ID == other.ID && m.Healthy }) &&
		slices.ContainsFunc(before, func(peer facts.Member) bool {
			return j.linkCut(other.Name, peer.Name, r.sample.MembersAt) && !j.linkCut(other.Name, peer.Name, r.ran)
		})
}

// endedWith reports whether another voter had no process while the restarted one had none. Both may be back,
// and healthy, in the same sample.
func (j *judge) endedWith(r restart, other string) bool {
	return j.sampleAt(r.ran).Member(other).Voter && slices.ContainsFunc(j.Facts, func(f facts.Facts) bool {
		return r.ran < f.At && f.At < r.sample.At && f.Process(r.voter.Name).PID == 0 && f.Process(other).PID == 0
	})
}

// revisions: each costs every member a restart.
func (j *judge) revisions() {
	const text = "no revision is made but for what the scenario changed"
	if j.Start.ByHand {
		return
	}
	first := j.firstRevision()
	if first == 0 {
		j.unproven(text, "R13.1", "no revision was seen")
		return
	}
	var made []fault
	last, count := first, 0
	for _, f := range j.fresh(true) {
		if f.Revision <= last {
			continue
		}
		last, count = f.Revision, count+1
		changes := j.countSteps(f.At, settings...)
		if j.restored {
			// Numbers that hosts may have are skipped first.
			changes++
		}
		if j.Start.FormerOperator {
			// Its pod is replaced.
			changes += j.countSteps(f.At, "start the operator")
		}
		if count > changes && !j.mayBeDoing(f.At) {
			made = append(made, faultAt(times(f.At), "revision %d at %s, after %d changes", last, seconds(f.At), changes))
		}
	}
	j.claim(text, "R13.1", made, fmt.Sprintf("revisions %d to %d", first, last))
}

// wakes is in the name of a step that gives hosts new certificates after all expired. etcd
// restarts for them.
const wakes = "etcd-member wake"

// settings are in the names of steps that change what the etcd pods are made from.
var settings = append([]string{
	"edit Etcd ", "edit APIServer ", "oc patch etcd cluster", "etcd cluster etcd.openshift.io/",
	"delete Secret etcd-signer", "kubectl delete secret -n openshift-etcd etcd-signer", "kubectl delete secrets --all -n openshift-etcd",
	"etcd.openshift.io/new-signer=", wakes, "operator.environment", "former-operator come-back", "del(.spec.overrides", "tests-ext run-suite",
	"edit Deployment etcd-operator", "kubectl set env", "oc set env",
}, restores...)

// countSteps counts the steps so far that have one of the texts in their names.
func (j *judge) countSteps(until time.Duration, texts ...string) int {
	changes := 0
	for _, s := range j.Steps {
		if s.From <= until && slices.ContainsFunc(texts, func(name string) bool { return strings.Contains(s.Name, name) }) {
			changes++
		}
	}
	return changes
}

// touched reports whether the scenario did something to the host lately, or may have.
func (j *judge) touched(host string, at time.Duration) bool {
	return j.mayBeDoing(at) || j.during(history.HostDown, host, at, restartExcuse) || slices.ContainsFunc(j.Steps, func(s history.Step) bool {
		return s.From <= at && at <= s.To+restartExcuse && (s.Name == "reboot "+host || strings.Contains(s.Name, wakes) || strings.Contains(s.Name, "etcd-member readdress") || effectOn(host, s) >= faults.MayRestart)
	})
}

// effectOn is what a step did to a host's member, or undid.
func effectOn(host string, step history.Step) faults.Effect {
	act, on, _ := strings.Cut(step.Name, " ")
	if harm, _ := faults.Named(act); harm != nil && on == host {
		return harm.Effect
	}
	return faults.None
}
