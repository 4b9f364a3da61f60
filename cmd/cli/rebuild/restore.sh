#!/usr/bin/env bash
# Copies the directory host to the first host, runs rebuild.sh there with these arguments, and deletes the copy.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")"

target=core@$(cat host/address)
# The remote shell expands this. If the connection is lost, it still cleans up.
# shellcheck disable=SC2016
copy=$(tar -cf - host | ssh "$target" 'd=$(mktemp -d -p /var/tmp) && { tar -C "$d" -xmf - && echo "$d" || ! rm -rf "$d"; }' | tail -n 1)
printf -v run '%q ' sudo bash "$copy/host/rebuild.sh" "--lost=$(cat lost)" "$@"
printf -v remove '%q ' rm -rf "$copy"
ssh -t "$target" "trap '' HUP; trap : INT; $run; status=\$?; $remove; exit \$status"
