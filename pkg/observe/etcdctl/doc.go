// Package etcdctl parses what `etcdctl -w json` prints, also with its standard error mixed in. It judges nothing.
package etcdctl
