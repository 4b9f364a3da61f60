// Package servetest lets the simulation run a host's measurements (rule R21.6) on its own links and disks. The lab is
// another module, and cannot import them from pkg/internal.
package servetest
