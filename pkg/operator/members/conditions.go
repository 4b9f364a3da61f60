package members

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	operatorv1 "github.com/openshift/api/operator/v1"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/gate"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/membership"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass"
)

// Types and reasons of conditions, which others look for.
const (
	available   = "EtcdMembersAvailable"
	degraded    = "EtcdMembersDegraded"
	progressing = "EtcdMembersProgressing"

	quorate    = "EtcdQuorate"
	noQuorum   = "NoQuorum"
	unhealthy  = "UnhealthyMembers"
	notStarted = "MembersNotStarted"
)

var listIsUnknown = reason.Finding{Reason: reason.MemberListUnknown}

// unknown returns what the pass does not know: the list, or of which members it is not known whether they are healthy.
func unknown(s *facts.Snapshot) []reason.Finding {
	if !s.MemberList.Holds() {
		return []reason.Finding{listIsUnknown}
	}
	var found []reason.Finding
	for _, m := range facts.NewView(s).SortedMembers {
		if m.Started && m.CountsAs() == facts.HealthUnknown {
			found = append(found, reason.Finding{Reason: reason.MemberHealthUnknown, Subject: m.Label()})
		}
	}
	return found
}

// withoutNode returns the members whose Node is known not to exist although their Machine is not deleting. No guard can protect
// such a voter (rule R7.1). Without this report, whoever deleted the Node would not learn that the member is still there.
func withoutNode(s *facts.Snapshot) []reason.Finding {
	var found []reason.Finding
	for _, m := range facts.NewView(s).SortedMembers {
		if m.NodeGone() && !m.Leaves() && m.Name != facts.BootstrapMember {
			found = append(found, reason.Finding{Reason: reason.NodeMissing, Subject: m.Label()})
		}
	}
	return found
}

// memberConditions speak about the members. due are the findings that have lasted too long: it is not known whether a member
// is healthy, or its Node is gone.
func memberConditions(p *pass.Pass, due []reason.Finding) []operatorv1.OperatorCondition {
	s := &p.Snapshot
	view := facts.NewView(s)
	var sick, moving []pass.Line
	for _, m := range view.SortedMembers {
		switch {
		case isStarting(view, m):
			moving = append(moving, pass.Line{Reason: notStarted, Text: m.Label() + " is starting"})
		case m.CountsAs() == facts.Unhealthy:
			sick = append(sick, pass.Line{Reason: unhealthy, Text: phrase(m)})
		case !m.Started:
			moving = append(moving, pass.Line{Reason: notStarted, Text: phrase(m)})
		}
		// A host whose etcd is down has its own words, below.
		if fault := view.Fault(m); fault != "" && membership.Cause(view, m.Node).Reason == "" {
			sick = append(sick, pass.Say(gate.AboutWeakness(m.Label(), fault))...)
		}
	}
	for _, node := range view.SortedNodes {
		cause := membership.Cause(view, node)
		switch {
		case cause.Reason == "", p.Etcd.GrowsBack() && !reason.ShownDuringRestore(cause.Reason):
		case slices.ContainsFunc(view.SortedMembers, func(m *facts.HostedMember) bool { return m.Node == node && m.CountsAs() == facts.Unhealthy }):
			sick = append(sick, pass.Say(cause)...)
		default:
			moving = append(moving, pass.Say(cause)...)
		}
	}
	for _, f := range due {
		line := pass.Say(f)[0]
		if f.Reason != reason.NodeMissing {
			line.Reason = unhealthy
		}
		sick = append(sick, line)
	}
	for _, f := range withoutNode(s) {
		if !slices.Contains(due, f) {
			moving = append(moving, pass.Say(f)...)
		}
	}
	return []operatorv1.OperatorCondition{availability(view), pass.Condition(degraded, sick), pass.Condition(progressing, moving)}
}

// startLimit is how long a member may take to answer after it has joined or was restarted. A new learner alone sits out one
// request timeout, 27 s in OpenShift's etcd: the entry with which it announces itself comes back inside a snapshot, and etcd
// waits for that entry to be applied.
const startLimit = time.Minute

// isStarting: the member is expected not to answer yet, and nothing says that it will not (rule R9.3).
func isStarting(view *facts.View, m *facts.HostedMember) bool {
	if !m.Started || m.Health != facts.Unhealthy || m.Corrupt.Holds() || m.Node == nil || m.Node.Lost() ||
		membership.Cause(view, m.Node).Reason != "" {
		return false
	}
	limit := startLimit
	if m.Node.Etcd.ContainerRunning.Holds() {
		// It checks and opens its database.
		limit += facts.SlowReadTime(view.LargestDatabase())
	}
	if m.UnhealthyFor >= limit && membership.TransferProgress(view, m).Reason == "" {
		return false
	}
	return m.Learner || slices.ContainsFunc(view.NodeStatuses, func(s facts.NodeStatus) bool {
		return s.Node == m.Node.Name && s.Target != 0
	})
}

// unreadConditions returns the conditions of a pass without a member list. One failed list proves nothing about etcd (rule R10.1),
// so the last known conditions stay until the failure has lasted too long. An endpoint that answers that it cannot serve is
// evidence, though. One may be cut off from the others; if quorum is lost, a quorum of endpoints answers so.
func unreadConditions(p *pass.Pass, known []operatorv1.OperatorCondition, tooLong bool) []operatorv1.OperatorCondition {
	message := pass.Sentence(listIsUnknown)
	conditions := slices.Clone(known)
	unread := func(name string) operatorv1.OperatorCondition {
		return operatorv1.OperatorCondition{
			Type: name, Status: operatorv1.ConditionUnknown, Reason: string(reason.MemberListUnknown), Message: message,
		}
	}
	if len(conditions) == 0 || tooLong {
		conditions = []operatorv1.OperatorCondition{unread(available), unread(degraded), unread(progressing)}
	}
	switch said := etcdclient.CannotServe(errors.Join(p.Faults...)); {
	case said >= facts.Quorum(len(p.Endpoints)):
		conditions[0] = operatorv1.OperatorCondition{Type: available, Status: operatorv1.ConditionFalse, Reason: noQuorum, Message: message}
	case said > 0:
		conditions[0] = unread(available)
	}
	return conditions
}

// availability: names and shape of the message are documented. A member that answers is available although its alarms could
// not be read: that keeps decisions back, and is no loss of quorum.
func availability(view *facts.View) operatorv1.OperatorCondition {
	answering, voters := 0, 0
	var others []string
	for _, m := range view.SortedMembers {
		if !m.Started || m.Health != facts.Healthy || m.Corrupt.Holds() {
			others = append(others, phrase(m))
			continue
		}
		answering++
		if !m.Learner {
			voters++
		}
	}
	c := operatorv1.OperatorCondition{Type: available, Status: operatorv1.ConditionFalse, Reason: noQuorum}
	if voters >= facts.Quorum(view.Voters) {
		c.Status, c.Reason = operatorv1.ConditionTrue, quorate
	}
	c.Message = fmt.Sprintf("%d members are available", answering)
	if len(others) > 0 {
		slices.Sort(others)
		c.Message = fmt.Sprintf("%d of %d members are available, %s", answering, len(view.SortedMembers), strings.Join(others, ", "))
	}
	return c
}

func phrase(m *facts.HostedMember) string {
	switch {
	case !m.Started:
		return m.Label() + " has not started"
	case m.CountsAs() == facts.Unhealthy:
		return m.Label() + " is unhealthy"
	default:
		return m.Label() + " has unknown health"
	}
}
