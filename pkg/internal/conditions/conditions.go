package conditions

import (
	"slices"
	"strings"
	"unicode"
)

// Group is the conditions of one topic.
type Group struct {
	Title   string
	Entries []Entry
}

// Entry is one condition.
type Entry struct {
	Type string
	Expected
	Traits Trait
	// Meaning says in Markdown what True means. An entry without one shares that of the entry before.
	Meaning string
}

// Expected is the good status, and the severity of any other in a diagnosis. Both are empty if no status is a problem.
type Expected struct{ Good, Severity string }

var (
	neutral         = Expected{}
	noteIfTrue      = Expected{"False", "Info"}
	noteIfFalse     = Expected{"True", "Info"}
	warnIfTrue      = Expected{"False", "Warning"}
	criticalIfFalse = Expected{"True", "Critical"}

	// bySuffix has the conditions that library-go sums up in the ClusterOperator.
	bySuffix = map[string]Expected{"Available": criticalIfFalse, "Degraded": warnIfTrue, "Progressing": noteIfTrue, "Upgradeable": noteIfFalse}
)

// Trait is a property that some conditions have.
type Trait int

// The traits.
const (
	Stock          Trait = 1 << iota // The stock operator writes it too. Any other is stale after a rollback.
	Kept                             // Only the stock operator has its controller, and this one keeps it False.
	Routine                          // It does not make the ClusterOperator Progressing (rule R9.2).
	NoInertia                        // It makes the ClusterOperator Degraded at once.
	Urgent                           // The ClusterOperator shows its message at once, also beside another Degraded condition (rules R17.1, R21.4).
	UnknownPasses                    // Unknown does not reach the ClusterOperator, where it would block upgrades. The message does.
	Optional                         // Unknown is no problem: the feature is off, or has no data yet.
	FollowsRestart                   // It is True whenever a node or its member is away.
	Lasting                          // No planned work makes it True for a moment.
	OfDisk                           // It reports a slow disk.
	Published                        // The document of explain lists it while it is not good.
)

// Is reports whether the condition has a trait.
func (e Entry) Is(t Trait) bool { return e.Traits&t != 0 }

// Lookup returns the entry of a condition. One that is not declared is library-go's or the stock operator's, and means
// what its suffix says.
func Lookup(conditionType string) Entry {
	for _, g := range Groups {
		if i := slices.IndexFunc(g.Entries, func(e Entry) bool { return e.Type == conditionType }); i >= 0 {
			return g.Entries[i]
		}
	}
	suffix := conditionType[max(strings.LastIndexFunc(conditionType, unicode.IsUpper), 0):]
	return Entry{Type: conditionType, Expected: bySuffix[suffix], Traits: Stock}
}

// With returns the types of the declared conditions that have a trait.
func With(t Trait) (types []string) {
	for _, g := range Groups {
		for _, e := range g.Entries {
			if e.Is(t) {
				types = append(types, e.Type)
			}
		}
	}
	return types
}
