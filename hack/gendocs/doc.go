// Command gendocs writes docs/reasons.md from the table of package reason. With --check it writes nothing and fails when the
// file is not what it would write.
//
// Both ways it fails when the code and the written documents disagree: a Reason whose rule docs/rules.md does not have, a
// comment that cites a rule or an invariant that is not written down, a function or test in docs/invariants.md that is not
// in the tree.
package main
