// Package remedy words the remedies that both the diagnosis and the document of explain give. Those of decisions are in
// the table of Reasons.
package remedy
