package explain

import (
	"slices"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
	"github.com/openshift/cluster-etcd-operator/pkg/diagnosis"
	"github.com/openshift/cluster-etcd-operator/pkg/internal/remedy"
)

// Restore says how far a restored cluster has grown back (rule R17.9).
type Restore struct {
	// Source names the restored data, and At is when they were restored.
	Source string     `json:"source"`
	At     *time.Time `json:"at"`
	// MembersBack counts healthy voters.
	MembersBack    int `json:"membersBack"`
	MembersDesired int `json:"membersDesired"`
	// GrowsBack is true while there is nothing to do but wait. The document then has no remedies, except for what is urgent.
	GrowsBack bool `json:"growsBack"`
	Finding
	Unblock string `json:"unblock"`
}

// waitForRestore replaces the remedies that do not apply while a restored cluster grows back.
const waitForRestore = reason.Nothing + ": " + remedy.MembersRejoin

func (b *builder) restore() *Restore {
	f := b.Etcd.RestoreFinding()
	if f.Reason == "" {
		return nil
	}
	return &Restore{
		Source: f.Subject, At: timeOrNull(b.Etcd.Restore.Value.Time), MembersBack: f.Have, MembersDesired: f.Need,
		GrowsBack: b.Etcd.GrowsBack(), Finding: b.finding(f), Unblock: f.Unblock(),
	}
}

// explainedByRestore reports whether a finding needs no attention because a restored cluster grows back.
func (b *builder) explainedByRestore(f reason.Finding) bool {
	return b.Etcd.GrowsBack() && !reason.ShownDuringRestore(f.Reason)
}

func (e *Explanation) growsBack() bool {
	return e.Restore != nil && e.Restore.GrowsBack
}

// waitsForMachine reports whether a chain ends at a node that has no Machine, and so does not join by itself.
func (e *Explanation) waitsForMachine() bool {
	return e.Diagnosis != nil && slices.ContainsFunc(e.Diagnosis.Waits, func(w diagnosis.Wait) bool { return w.Reason == reason.NodeHasNoMachine })
}

func (p *page) restore(e *Explanation) {
	if e.Restore == nil {
		return
	}
	p.say("RESTORE  ", e.Restore.Finding.String())
	if e.growsBack() && !e.waitsForMachine() {
		p.say("         ", remedyLine(waitForRestore))
	}
}
