// Package serve offers on the network what etcd serves only on its host: health for the probes of guard pods, and metrics for
// whoever has a certificate for them (rules R12.4, R14.4). ask.go is the client for all that a host reports.
// Status tells the operator why etcd does not run (rules R12.7, R12.8), and Links which peers the host reaches (rule R21.2).
package serve
