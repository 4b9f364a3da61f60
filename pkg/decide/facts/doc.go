// Package facts has what decisions are made from: the Snapshot of one pass, and who owns each member (rule R3).
//
// A Fact is true, false or unknown. Its zero value is unknown, so a field that an observer forgets to fill makes no action
// possible (invariant I4). A property of an object that was read is a plain value. Durations count the operator's own
// consecutive observations.
//
//	fact.go      true, false and unknown
//	snapshot.go  all facts
//	owner.go     which Machine and Node a member belongs to
//	view.go      the Snapshot in one order, with counts of voters
//	address.go   text that becomes an address; anything else is an InputError with object, field and remedy
//	search.go    finding and counting items of a list
//
// Each other file has the facts of the subject that it is named after.
//
// A decision reads the View and nothing else.
package facts
