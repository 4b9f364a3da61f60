// Package fipstest runs a test in FIPS mode. Its own test, with the tag fips, checks the binaries of `make test-fips`.
package fipstest
