package faults

import "testing"

func TestEachEntryCanBeDoneAndDiffersFromTheOthers(t *testing.T) {
	seen := map[string]bool{}
	for _, f := range All {
		if f.Name == "" || f.Help == "" || f.Do == nil || seen[f.Name] {
			t.Errorf("%q lacks something, or is there twice", f.Name)
		}
		seen[f.Name] = true
		if found, undone := Named(f.Name); found == nil || found.Name != f.Name || undone {
			t.Errorf("%s is found as %v, undone %t", f.Name, found, undone)
		}
		if f.Undo.Name == "" {
			continue
		}
		// Whoever sees an undoing act asks what its fault did to the member.
		found, undone := Named(f.Undo.Name)
		if f.Undo.Do == nil || found == nil || !undone || (found.Effect >= Slow) != (f.Effect >= Slow) && f.Effect != None {
			t.Errorf("%s, which undoes %s, is found as %v, undone %t", f.Undo.Name, f.Name, found, undone)
		}
	}
	if found, _ := Named(""); found != nil {
		t.Errorf("nothing is found as %s", found.Name)
	}
}
