// Command testreport reads `go test -json`, prints what plain `go test` would, and ends with the totals.
//
//	go test -json ./... | go run ./hack/testreport [-v]
//
// It names each skipped test that test/skips.txt does not list, and fails for it if STRICT_SKIPS is set. If TEST_TOTALS names
// a file, it appends its totals there, for hack/steps.sh.
package main
