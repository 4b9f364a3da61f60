// Package size writes two informational conditions about the number of voters: that it is even (rule R1.5), and that a single
// node has grown to three (rule R1.4). The observer reads the second one back, so it also survives a restart of the operator.
package size
