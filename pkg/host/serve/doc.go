// Package serve offers on the network what etcd serves only on its host: health for the probes of guard pods, and metrics for
// whoever has a certificate for them (rules R12.4, R14.4). Ask fetches what another host remembers.
package serve
