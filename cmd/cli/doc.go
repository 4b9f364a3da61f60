// Package cli holds the commands that more than one binary offers, and those of the plugin, one directory each.
//
// A command parses flags, calls pkg or internal, and prints. No binary imports another binary's directory.
package cli
