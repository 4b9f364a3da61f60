package membership

import (
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/membership"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass"
)

// The reasons of events, which others look for.
const (
	eventAdd          = "MemberAddAsLearner"
	eventAlreadyAdded = "MemberAlreadyAdded"
	eventPromote      = "MemberPromote"
	eventRemove       = "MemberRemove"
	eventUpdate       = "MemberUpdate"
	eventNotRemoved   = "ScaleDown"
)

var eventOf = map[membership.Action]string{
	membership.AddLearner: eventAdd, membership.PromoteLearner: eventPromote, membership.RemoveMember: eventRemove,
	membership.UpdatePeerURL: eventUpdate,
}

// recordEvent writes an event on the operator, where procedures expect it, and on the Machine that it is about, for whoever
// replaces that Machine (rule R9.5).
func (c *controller) recordEvent(p *pass.Pass, machine facts.MachineName, why, message string) {
	c.Recorder.Event(why, message)
	if m := machineOf(p, machine); m != nil {
		c.EventOn(m, corev1.EventTypeNormal, why, message)
	}
}

// recordRefusals writes, for each Machine that is deleting, why its member is not removed: when the Reason changes (rule R9.4).
func (c *controller) recordRefusals(p *pass.Pass) {
	reasons, lines := map[string]string{}, map[string]pass.Line{}
	for _, r := range p.Membership.Refused {
		machine := machineOf(p, r.Machine)
		if r.Action != membership.RemoveMember || machine == nil || !machine.Deleting || r.Reason == reason.WaitingForAnotherChange {
			continue
		}
		line := findingLine(p, r.Finding)
		reasons[string(r.Machine)], lines[string(r.Machine)] = line.Reason, line
	}
	for _, machine := range c.blockedRemovalEvents.dueSubjects(reasons, c.Clock.Now()) {
		c.recordEvent(p, facts.MachineName(machine), eventNotRemoved, lines[machine].Text)
	}
}

func machineOf(p *pass.Pass, name facts.MachineName) *facts.Machine {
	for i := range p.Snapshot.Machines {
		if machine := &p.Snapshot.Machines[i]; name != "" && machine.Name == name {
			return machine
		}
	}
	return nil
}

// eventInterval is how often at most an event says something new about the same subject.
const eventInterval = 5 * time.Minute

// eventThrottle remembers the last event about each subject, so that one is written when its text changes, and not in
// every pass.
type eventThrottle map[string]struct {
	what string
	at   time.Time
}

// dueSubjects takes what a pass has to say about each subject, and returns those about which it is new, in order.
func (n eventThrottle) dueSubjects(current map[string]string, now time.Time) []string {
	for subject, last := range n {
		if _, has := current[subject]; !has && now.Sub(last.at) >= eventInterval {
			delete(n, subject)
		}
	}
	var changed []string
	for subject, what := range current {
		last, known := n[subject]
		if known && (last.what == what || now.Sub(last.at) < eventInterval) {
			continue
		}
		last.what, last.at = what, now
		n[subject] = last
		changed = append(changed, subject)
	}
	slices.Sort(changed)
	return changed
}
