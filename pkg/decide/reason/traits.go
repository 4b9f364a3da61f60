package reason

// Trait is a property that some Reasons have. Code asks for it, and keeps no list of Reasons.
type Trait uint16

// The traits.
const (
	// UnknownFact: a fact is unknown that every decision about members needs.
	UnknownFact Trait = 1 << iota
	// AtRest: nothing is under way behind this Reason. A spare learner may stay one, and a node that leaves gets no member.
	AtRest
	// RoutineWait: the removal of a member waits for this in any replacement.
	RoutineWait
	// BriefRefusal: the gate objects, but a replaced voter is still removed soon.
	BriefRefusal
	// AfterTimeout: it is decided only once a state has lasted, which a single reading cannot show.
	AfterTimeout
	// SubjectIsDown and OtherIsDown say which field of a Finding names a member that is down. Its host may say why.
	SubjectIsDown
	OtherIsDown
	// BlocksJoin: a host that reports this cannot start etcd without an administrator.
	BlocksJoin
	// BlocksSomeDrains: the gate refuses the drain of one node, and may permit that of another.
	BlocksSomeDrains
	// PastHook: the Machine is being deleted, and etcd's hook no longer holds it.
	PastHook
	// VolatileText: the details of a host's message change with each report.
	VolatileText
	// Overridable: --override and --force of a restore answer it. Refusals against a split brain or a full disk lack it.
	Overridable
	// ShownInRestore and HiddenInRestore are the exceptions of ShownDuringRestore.
	ShownInRestore
	HiddenInRestore
	// DelaysDeletion: it says why a deleting Machine is still there, and the members' conditions do not.
	DelaysDeletion
)

// Is reports whether a Reason has a trait.
func (r Reason) Is(t Trait) bool { return byReason[r].Traits&t != 0 }

// ShownDuringRestore reports whether a finding is reported while a restored cluster grows back (rule R17.9). Most
// findings then only say that members are missing, and their remedies would replace hosts that are about to join.
func ShownDuringRestore(r Reason) bool {
	return r.Is(ShownInRestore) || byReason[r].DegradedAfter == AtOnce && !r.Is(HiddenInRestore)
}
