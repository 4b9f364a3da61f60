package oracle

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/openshift/cluster-etcd-operator/lab/internal/host/faults"
	"github.com/openshift/cluster-etcd-operator/lab/internal/verdict/history"
)

// This file says when the scenario may have caused a new fault.

// span is a time in which a fault began, or may have.
type span struct {
	from, to time.Duration
	// hosts are those that it hit, if the lab knows them.
	hosts []string
}

var (
	// apiCommand is a step that only speaks to the API server.
	apiCommand = regexp.MustCompile(`^run (kubectl|oc|oc-etcd) `)
	// networkTool is in a command that can change what a host reaches.
	networkTool = regexp.MustCompile(`\b(nsenter|ip|nft|ip6?tables|tc)\b`)
	// inBackground is in a shell command that leaves a process behind.
	inBackground = regexp.MustCompile(`[^&>|]&(\s|\)|$)`)
)

// opaque reports whether a step runs a command of which the lab does not know what it does.
func opaque(s history.Step) bool {
	return strings.HasPrefix(s.Name, "run ") && (!apiCommand.MatchString(s.Name) || strings.Contains(s.Name, " exec ") || strings.Contains(s.Name, " rsh "))
}

// linksByHand reports whether a command has named the peer port and a network tool by then.
// Any later command may cut or heal a link.
func (j *judge) linksByHand(at time.Duration) bool {
	return slices.ContainsFunc(j.Steps, func(s history.Step) bool {
		return s.From <= at && opaque(s) && strings.Contains(s.Name, "2380") && networkTool.MatchString(s.Name)
	})
}

// newFaults are the lab's own faults, the commands that may be faults, and elections that nobody asked for.
func (j *judge) newFaults(actions []action, elections []time.Duration) []span {
	var found []span
	for _, at := range elections {
		found = append(found, span{from: at, to: at})
	}
	for _, s := range j.Steps {
		act, _, _ := strings.Cut(s.Name, " ")
		switch harm, _ := faults.Named(act); {
		case opaque(s) && inBackground.MatchString(s.Name) && j.linksByHand(s.From):
			found = append(found, span{from: s.From, to: j.closing()})
		case opaque(s), act == "remove-member", act == "fragment", harm != nil && harm.Effect == faults.MayRestart:
			found = append(found, span{from: s.From, to: s.To})
		}
	}
	for _, i := range j.Intervals {
		if i.What != history.OperatorDown && i.What != history.Intercepted && !j.switchedOffDrained(i, actions) {
			found = append(found, span{from: i.From, to: i.From, hosts: []string{i.Subject, i.Peer}})
		}
	}
	return found
}

// switchedOffDrained reports whether a host went down whose drain was granted. A grant does not cover a fault that
// came after it, or too shortly before it, and still lasts.
func (j *judge) switchedOffDrained(down history.Interval, actions []action) bool {
	grant, granted := j.grantFor(down.Subject, down.From, actions)
	if down.What != history.HostDown || !granted {
		return false
	}
	since := grant.at - faultNotice
	return !slices.ContainsFunc(j.Intervals, func(i history.Interval) bool {
		lasts := since <= i.From && i.From <= down.From && down.From <= cmp.Or(i.To, j.closing())+recent
		return lasts && (i.What == history.LinkCut || i.What == history.HostDown && i.Subject != down.Subject)
	}) && !slices.ContainsFunc(j.Steps, func(s history.Step) bool {
		return since <= s.To && s.From <= down.From && opaque(s) && j.linksByHand(s.From)
	})
}

// grantFor returns the action that allowed a node's drain, if the node has been cordoned from then until that time.
func (j *judge) grantFor(node string, at time.Duration, actions []action) (action, bool) {
	for _, a := range slices.Backward(actions) {
		if a.frees == node && a.at <= at {
			return a, at <= j.cordonedUntil(node, a.at)
		}
	}
	return action{}, false
}

// cordonedUntil returns when a node is first seen schedulable after that time, or the end.
func (j *judge) cordonedUntil(node string, from time.Duration) time.Duration {
	for _, f := range j.fresh(true) {
		if n := f.NodeNamed(node); f.ObjectsAt > from+stepGrace && n.Exists && !n.Cordoned {
			return f.At
		}
	}
	return j.closing()
}
