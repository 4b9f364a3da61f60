// Package explain puts one pass into a document for people: what the operator does now, what it waits for, what a person
// can do about it, and which rule refuses each alternative. The operator publishes the document in a ConfigMap; the
// subcommand `explain` prints it, or makes one from a must-gather. docs/explain.md describes its fields.
//
// Inspect is the one way from what was gathered to facts and a diagnosis, for all commands.
//
// The decisions come from package decide; nothing is judged here. The package reads no cluster, file or clock.
package explain
