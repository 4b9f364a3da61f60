#!/usr/bin/env bash
# Prints those of the named packages whose code or tests have goroutines, channels, locks, servers or parallel tests.
set -euo pipefail

pattern='^\s*go \S|\bchan\b|<-|"(sync|sync/atomic|testing/synctest|net/http/httptest)"|errgroup|\.Parallel\(\)|AfterFunc\('
"${GO:-go}" list -f '{{.ImportPath}} {{.Dir}}' "$@" | while read -r package directory; do
	if grep -qE "$pattern" "$directory"/*.go; then echo "$package"; fi
done
