// Package ports reserves loopback ports for servers that run as child processes on Linux.
package ports
