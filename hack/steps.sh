#!/usr/bin/env bash
# Makes the named targets one after the other, also after one has failed, and ends with a summary.
set -uo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.." || exit 1

# hack/testreport appends a line to this file for each run of `go test`.
outer=${TEST_TOTALS:-/dev/null}
TEST_TOTALS=$(mktemp) || exit 1
export TEST_TOTALS
trap 'rm -f "$TEST_TOTALS"' EXIT
trap 'exit 130' INT

rows=()
status=0
for target in "$@"; do
	echo "=== make $target"
	start=$SECONDS result=ok
	"${MAKE:-make}" --no-print-directory --keep-going "$target" || result=FAIL status=1
	took=$((SECONDS - start))
	rows+=("$(printf '%-18s %-4s %3d:%02d' "$target" "$result" $((took / 60)) $((took % 60)))")
done

printf '\n=== summary, after %d:%02d\n' $((SECONDS / 60)) $((SECONDS % 60))
printf '%s\n' "${rows[@]}"
awk '{ p += $1; f += $2; s += $3 } END { if (NR) printf "tests: %d passed, %d failed, %d skipped\n", p, f, s }' "$TEST_TOTALS"
cat "$TEST_TOTALS" >>"$outer"
exit $status
