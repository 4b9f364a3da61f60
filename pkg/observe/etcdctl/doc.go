// Package etcdctl parses what etcdctl prints as JSON or tables, also with its standard error mixed in, and turns it into the
// probes that the operator would have made. Nothing else interprets these rows as a member's health.
package etcdctl
