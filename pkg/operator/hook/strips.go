package hook

import (
	"cmp"
	"slices"
	"strings"
	"sync"
	"time"

	machinev1beta1 "github.com/openshift/api/machine/v1beta1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/clock"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/hook"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
	"github.com/openshift/cluster-etcd-operator/pkg/internal/timeouts"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass"
)

const (
	// forgetAfter is how long the hook must have stayed in place until earlier strips are forgotten. It is longer than the
	// longest pause, so that a tool which comes by every few minutes is still met with a growing one.
	forgetAfter = 10 * time.Minute
	// repeated is the number of strips from which on somebody is said to keep doing it. One alone may be a slip.
	repeated = 2
	// settleTime is how long the hook must stay after repeated strips before the Machine may get a member or a vote. Each write
	// starts a pass, which is quicker than any tool. It is shorter than forgetAfter, so a tool that comes seldom blocks nothing.
	settleTime = timeouts.HookSettle

	// olderOperator is the manager as which older versions of this operator updated Machines.
	olderOperator = "cluster-etcd-operator"
	// maxCandidates is how many managers are named: the newest are the likeliest, and a message stays readable.
	maxCandidates = 5
)

// Strips remembers which Machines lost the hook after this process wrote it (rule R4.6). It lives in memory only: a restart
// begins with the shortest pause again. The pass loop asks it while the controller writes to it.
type Strips struct {
	clock clock.PassiveClock

	mu sync.Mutex
	by map[string]*history
}

// history is that of one Machine, by its UID.
type history struct {
	machine facts.MachineName
	// inPlace: the hook was written, and was not missing since.
	inPlace bool
	// changed is when the hook was last written, or found missing.
	changed time.Time
	// strips are those in a row; until is when the hook may be written again after the last.
	strips int
	until  time.Time
	// candidates are the managers that may have stripped it, newest first.
	candidates []string
}

// NewStrips returns Strips of nothing.
func NewStrips(clock clock.PassiveClock) *Strips {
	return &Strips{clock: clock, by: map[string]*history{}}
}

// AddFacts adds to a Snapshot for which Machines it is too early to write the hook again, or to count on it.
func (s *Strips) AddFacts(seen *facts.Snapshot) {
	for i := range seen.Machines {
		m := &seen.Machines[i]
		m.HookBackOff, m.HookContested = s.backsOff(m.UID), s.contested(m.UID)
	}
}

// contested reports whether a Machine keeps losing the hook, and the last write has not lasted for settleTime.
func (s *Strips) contested(uid string) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	h := s.by[uid]
	return h != nil && h.strips >= repeated && s.clock.Since(h.changed) < settleTime
}

// backsOff reports whether somebody strips the hook from a Machine, and the time to write it again has not come.
func (s *Strips) backsOff(uid string) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	h := s.by[uid]
	return h != nil && s.clock.Now().Before(h.until)
}

// wrote notes that the hook was written.
func (s *Strips) wrote(machine facts.MachineName, uid string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	h := s.by[uid]
	if h == nil {
		h = &history{machine: machine}
		s.by[uid] = h
	}
	h.inPlace, h.changed = true, s.clock.Now()
}

// stripped notes that a Machine which is not deleting lacks a correct hook. If we had written it, somebody removed it. first is
// true when it is time to say so, which is done once; line says it.
func (s *Strips) stripped(uid string, candidates []string) (line pass.Line, first bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	h := s.by[uid]
	if h == nil || !h.inPlace {
		return pass.Line{}, false
	}
	now := s.clock.Now()
	if now.Sub(h.changed) >= forgetAfter {
		h.strips = 0
	}
	h.strips++
	h.inPlace, h.changed, h.until, h.candidates = false, now, now.Add(hook.BackOff(h.strips)), candidates
	return h.line(), h.strips == repeated
}

// forget drops what is over: strips of a hook that stayed in place since, and Machines that are gone or deleting, which never
// gain the hook again.
func (s *Strips) forget(seen *facts.Snapshot) {
	s.mu.Lock()
	defer s.mu.Unlock()
	stays := map[string]bool{}
	for i := range seen.Machines {
		stays[seen.Machines[i].UID] = !seen.Machines[i].Deleting
	}
	for uid, h := range s.by {
		stays, known := stays[uid]
		switch {
		case known && !stays, !known && seen.MachineList.Holds():
			delete(s.by, uid)
		case h.inPlace && s.clock.Since(h.changed) >= forgetAfter:
			h.strips = 0
		}
	}
}

// nextWrite returns when the first pause ends that a pass which began at a time found; the zero time when there is none.
func (s *Strips) nextWrite(began time.Time) (at time.Time) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, h := range s.by {
		if !h.inPlace && h.until.After(began) && (at.IsZero() || h.until.Before(at)) {
			at = h.until
		}
	}
	return at
}

// lines name the Machines that lose the hook again and again, and who may do it.
func (s *Strips) lines() []pass.Line {
	s.mu.Lock()
	defer s.mu.Unlock()
	var lines []pass.Line
	for _, h := range s.by {
		if h.strips >= repeated {
			lines = append(lines, h.line())
		}
	}
	slices.SortFunc(lines, func(a, b pass.Line) int { return cmp.Compare(a.Text, b.Text) })
	return lines
}

func (h *history) line() pass.Line {
	line := pass.Say(reason.Finding{Reason: reason.HookStripped, Subject: string(h.machine)})[0]
	if len(h.candidates) == 0 {
		line.Text += "; it is not known which client does it"
		return line
	}
	// managedFields record who last set a field, never who removed one. So every manager is a candidate.
	line.Text += "; the API does not record which client does it; the Machine's field managers, latest first: " + strings.Join(h.candidates, ", ")
	return line
}

// candidates are the managers other than ours that have written to a Machine outside of its status, newest first.
func candidates(machine *machinev1beta1.Machine) []string {
	entries := slices.DeleteFunc(slices.Clone(machine.ManagedFields), func(e metav1.ManagedFieldsEntry) bool {
		return e.Subresource == "status" || e.Manager == Name || e.Manager == olderOperator || e.Manager == ""
	})
	written := func(e metav1.ManagedFieldsEntry) time.Time {
		if e.Time == nil {
			return time.Time{}
		}
		return e.Time.Time
	}
	slices.SortStableFunc(entries, func(a, b metav1.ManagedFieldsEntry) int {
		return cmp.Or(written(b).Compare(written(a)), cmp.Compare(a.Manager, b.Manager))
	})
	var names []string
	for _, e := range entries {
		if !slices.Contains(names, e.Manager) && len(names) < maxCandidates {
			names = append(names, e.Manager)
		}
	}
	return names
}
