package certificates

import (
	"maps"
	"slices"
	"testing"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
)

func TestWhatAHoldDelays(t *testing.T) {
	const day = 24 * time.Hour
	signerHas := func(left time.Duration) func(*Facts) {
		return func(f *Facts) { f.Newest.Until, f.InUse.Until = now.Add(left), now.Add(left) }
	}
	leavesOn := func(node facts.NodeName, change func(*Leaf)) func(*Facts) {
		return func(f *Facts) {
			for i := range f.Leaves {
				if f.Leaves[i].Node == node {
					change(&f.Leaves[i])
				}
			}
		}
	}
	has := func(left time.Duration) func(*Leaf) { return func(l *Leaf) { l.Until = now.Add(left) } }
	rotates := func(overridden bool) func(*Facts) {
		return func(f *Facts) {
			f.Newest, f.Bundle, f.HoldsOverridden = stored("S9"), []CA{"S1", "S9"}, overridden
			for i := range f.Members {
				f.Members[i].Trusts, f.Members[i].Answers = f.Bundle, facts.True
			}
		}
	}
	for name, test := range map[string]struct {
		on   facts.NodeName
		edit func(*Facts)
		// says is RotationHeld if nothing may happen. Otherwise the same must happen as without the hold.
		says reason.Reason
	}{
		"a requested rotation":             {"", func(f *Facts) { f.Asked = true }, reason.RotationHeld},
		"a rotation needs every node":      {"b", func(f *Facts) { f.Asked = true }, reason.RotationHeld},
		"a deleted signer with a copy":     {"", func(f *Facts) { f.Newest = stored("") }, reason.RotationHeld},
		"a signer with 380 days left":      {"", signerHas(380 * day), reason.RotationHeld},
		"a signer with less":               {"", signerHas(380*day - time.Second), reason.RotationOverridesHold},
		"no signer at all":                 {"", func(f *Facts) { f.Newest, f.InUse = stored(""), stored("") }, reason.RotationOverridesHold},
		"the next step of a rotation":      {"", rotates(false), reason.RotationHeld},
		"one that an urgent one waits for": {"", rotates(true), ""},
		"a client's renewal":               {"", leavesOn("", has(390*day)), reason.RotationHeld},
		"a renewal on the held node":       {"b", leavesOn("b", has(380*day)), reason.RotationHeld},
		"a renewal on another node":        {"a", leavesOn("b", has(390*day)), ""},
		"a certificate that expires":       {"b", leavesOn("b", has(380*day-time.Second)), ""},
		"a node has gained an address":     {"b", leavesOn("b", func(l *Leaf) { l.Asked, l.LacksAddress = true, true }), ""},
		"a missing certificate":            {"", leavesOn("b", func(l *Leaf) { l.Good, l.Issuer = false, "" }), ""},
	} {
		t.Run(name, func(t *testing.T) {
			f := newCluster(t, 0).facts()
			test.edit(&f)
			free := Decide(f)
			if !free.Make && len(free.Issue) == 0 {
				t.Fatalf("nothing happens without a hold either: %+v", free)
			}
			f.Holds = []facts.Hold{{On: test.on, InForce: true, Changes: now.Add(day)}}
			got := Decide(f)
			if test.says == reason.RotationHeld {
				free.Make, free.Issue = false, nil
			}
			if got.Make != free.Make || !maps.Equal(got.Issue, free.Issue) {
				t.Errorf("got %+v, want %+v", got, free)
			}
			for _, why := range []reason.Reason{reason.RotationHeld, reason.RotationOverridesHold} {
				if slices.ContainsFunc(got.Waits, func(w reason.Finding) bool { return w.Reason == why }) != (why == test.says) {
					t.Errorf("it says %+v, want %q", got.Waits, test.says)
				}
			}
		})
	}
}
