// Package defrag carries out what pkg/decide/defrag decides (rule R18): it has the leader hand over, and has one member after
// the other write its database anew.
//
//	controller.go  one step a pass
//	memory.go      what this process remembers of it, which is part of each pass: so everything else waits meanwhile
package defrag
