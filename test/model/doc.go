// Package model tries every sequence of moves of the operator, of Kubernetes, of machines and of people in a small cluster.
// The operator's moves are single writes, decided by its own decide.About; it can crash between any two of them. The world around
// them, and the arithmetic of the checks, are written here a second time.
//
// Every state must keep the invariants of docs/invariants.md, and from every state with quorum there must be a way to a
// healthy cluster. docs/dev/testing.md says what is assumed and how to read a trace.
package model
