package view

import (
	"fmt"
	"io"
	"maps"
	"slices"

	"github.com/openshift/cluster-etcd-operator/lab/internal/cluster/plane"
)

// Story tells in a line each what happens to members and Machines, for somebody who sees a lab for the first time.
type Story struct {
	out io.Writer
	// last has the last sentence about each member and Machine, and about the lab.
	last map[subject]string
}

type subject struct{ kind, name string }

// NewStory returns a Story on out.
func NewStory(out io.Writer) *Story { return &Story{out: out, last: map[subject]string{}} }

// Show prints what is new in status. What could not be read says nothing.
func (s *Story) Show(status plane.Status) {
	say := func(about subject, sentence string) {
		if s.last[about] != sentence {
			s.last[about] = sentence
			fmt.Fprintf(s.out, "%4.0f s  %s\n", status.ElapsedSeconds, sentence)
		}
	}
	follow := func(kind string, now map[string]string, gone string) {
		for about := range s.last {
			if _, there := now[about.name]; about.kind == kind && !there {
				now[about.name] = fmt.Sprintf(gone, about.name)
			}
		}
		for _, name := range slices.Sorted(maps.Keys(now)) {
			say(subject{kind, name}, now[name])
		}
	}
	if status.Phase != plane.Ready {
		say(subject{}, "starting the hosts, etcd and the API server")
		return
	}
	say(subject{}, "the operator starts, and clients read and write from now on")
	if status.MembersProblem == "" {
		follow("member", memberSentences(status), "%s was removed from etcd")
	}
	if status.APIProblem == "" {
		now := map[string]string{}
		for _, machine := range status.Machines {
			now[machine.Name] = "Machine " + machine.Name + " is created"
			if machine.Deleting {
				now[machine.Name] = "Machine " + machine.Name + " is deleted; the operator holds it until etcd can spare it"
			}
		}
		follow("machine", now, "Machine %s is gone")
	}
}

func memberSentences(status plane.Status) map[string]string {
	sentences := map[string]string{}
	for _, m := range status.Members {
		switch {
		case m.Name == "":
		case m.Learner:
			sentences[m.Name] = m.Name + " joins etcd as a learner, and catches up"
		default:
			sentences[m.Name] = m.Name + " is a voting member"
		}
	}
	return sentences
}
