// Package size writes three informational conditions about the voters: that their number is even (rule R1.5), that a
// single node has grown to three (rule R1.4), and that one zone holds a quorum (rule R1.6). The observer reads the last
// two back, so what they record survives a restart of the operator.
package size
