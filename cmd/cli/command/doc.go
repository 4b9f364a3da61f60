// Package command runs the command line: it turns what a subcommand returns into one line on standard error and an exit
// status. The subcommands are its sibling packages.
package command
