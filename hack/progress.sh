#!/usr/bin/env bash
# Reads the output of `go build -v`, and says every 15 seconds how far the build is. Errors pass through.
set -uo pipefail

interval=15
compiled=0 last=starting next=$interval partial=
while true; do
	IFS= read -r -t 1 text
	status=$?
	line=$partial$text partial=
	if ((status > 128)); then
		# A timeout can fall in the middle of a line.
		partial=$line
	elif [[ $line == 'go: downloading '* ]]; then
		last=${line#go: }
	elif [[ $line == *[[:space:]]* ]]; then
		printf '%s\n' "$line" >&2
	elif [[ -n $line ]]; then
		compiled=$((compiled + 1)) last=$line
	fi
	((status == 0 || status > 128)) || exit 0
	if ((SECONDS >= next)); then
		next=$((SECONDS + interval))
		printf '   after %dm%02ds: %d packages, last: %s\n' $((SECONDS / 60)) $((SECONDS % 60)) "$compiled" "$last"
	fi
done
