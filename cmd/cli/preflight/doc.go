// Package preflight is the subcommand `preflight`: it says whether this operator could take over a cluster from the one that
// OpenShift ships, and what would change. It changes nothing.
package preflight
