// Package explain is the subcommand `explain`: it prints what the operator says about a running cluster or a must-gather,
// and judges a must-gather of a cluster where this operator does not write. It changes nothing.
package explain
