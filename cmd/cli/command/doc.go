// Package command is what all commands share: the flags that say which cluster is meant, and the code that turns what a
// subcommand returns into one line on standard error and an exit status. The subcommands are its sibling packages.
package command
