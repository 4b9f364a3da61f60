package factstest

import (
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
)

// LinkError is the error of the links that Cut breaks.
const LinkError = "i/o timeout"

// Linked says that the observer has asked for the links between the members so far, and that those without an entry work.
func Linked() Edit {
	return func(w *World) {
		w.LinksAsked = true
		for _, from := range w.Members {
			for _, to := range w.Members {
				if from.ID != to.ID && w.link(from.ID, to.ID) == nil {
					w.Links = append(w.Links, facts.Link{From: from.ID, To: to.ID, Reaches: facts.True})
				}
			}
		}
	}
}

// Link changes the link from one member to another. It implies Linked.
func Link(from, to Host, change func(*facts.Link)) Edit {
	return func(w *World) {
		Linked()(w)
		change(w.link(from.ID(), to.ID()))
	}
}

// CutOneWay keeps one member from connecting to another, and has done so for a minute.
func CutOneWay(from, to Host) Edit {
	return Link(from, to, func(l *facts.Link) { l.Reaches, l.Error, l.FailedFor = facts.False, LinkError, time.Minute })
}

// Cut is CutOneWay in both directions.
func Cut(a, b Host) Edit {
	return func(w *World) {
		CutOneWay(a, b)(w)
		CutOneWay(b, a)(w)
	}
}

// OpenCall records a call about a member that got no answer.
func OpenCall(kind facts.CallKind, h Host) Edit {
	return func(w *World) {
		w.OpenCalls = append(w.OpenCalls, facts.OpenCall{Kind: kind, ClusterID: w.ClusterID, Member: h.ID()})
	}
}

func (w *World) link(from, to facts.MemberID) *facts.Link {
	for i := range w.Links {
		if l := &w.Links[i]; l.From == from && l.To == to {
			return l
		}
	}
	return nil
}
