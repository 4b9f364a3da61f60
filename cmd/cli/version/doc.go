// Package version is the subcommand that prints the build of the binary. It
// reads nothing but what the linker put into it, so it works in a container
// that has neither cluster nor configuration.
package version
