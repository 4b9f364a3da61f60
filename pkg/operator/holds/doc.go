// Package holds reports the administrator's holds in conditions, and asks for a pass when one begins or ends (rule R20.4).
// It delays nothing itself: the cores do.
package holds
