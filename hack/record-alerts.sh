#!/usr/bin/env bash
# Records the series of test/alerts/recorded anew in the lab: of the tests that are named, or of all (an hour).
# Each test keeps its interval and what it expects. Run `make build lab-parts` first.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."

(($# > 0)) || set -- test/alerts/recorded/*.yaml
for test in "$@"; do
	name=$(basename "$test" .yaml)
	test=test/alerts/recorded/$name.yaml
	fsync=false
	[[ $name != slow* ]] || fsync=true
	out=$(mktemp -d)
	bin/etcdlab run --seed 1 --fsync="$fsync" --out "$out" "test/alerts/scenarios/$name.yaml"
	# A scenario may have been played twice.
	plays=("$out"/1-*)
	bin/etcdlab series "${plays[-1]}" "$(sed -n 's/^- interval: //p' "$test")" >"$out/test"
	sed -n '/^    exp_samples:/,$p' "$test" >>"$out/test"
	cp "$out/test" "$test"
	rm -rf "$out"
done
