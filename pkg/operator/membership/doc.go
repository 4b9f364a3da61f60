// Package membership carries out what pkg/decide/membership decides: at most one change of the member list in each pass
// (invariant I2). It reports what it waits for.
//
// Nothing is sent unless live facts confirm the decision, the lease is fresh, and the members are those that were judged
// (invariant I6). After a change that timed out, nothing is sent until two member lists agree: outcome.go. A promotion or
// removal may land even later, so it stays recorded until that is ruled out: calls.go.
package membership
