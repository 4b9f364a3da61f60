// Package guard carries out what pkg/decide/guard decides (rule R7): it writes the disruption budget, creates and deletes
// guard pods, and reports what drains wait for.
//
// The order of writes matters. The budget is raised first and at once, since that only refuses more. Guards follow, once live facts
// confirm the decision. The budget is lowered last.
package guard
