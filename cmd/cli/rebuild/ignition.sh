#!/usr/bin/env bash
# Writes master.ign beside this script, with the release's own machine config server.
set -euo pipefail
umask 077
cd "$(dirname "${BASH_SOURCE[0]}")"

if [[ ! -e ignition/image ]]; then
	echo "Error: the backup lacks what boots a host, as 'oc etcd rebuild' has said: use another backup" >&2
	exit 1
fi
input=/etc/mcs/bootstrap
# The server hands out credentials, so only loopback reaches it.
container=$(podman run -d --authfile ignition/pull-secret.json -p 127.0.0.1:22624:22624 -v "$PWD/ignition:$input:z" \
	--entrypoint machine-config-server "$(cat ignition/image)" bootstrap \
	--bootstrap-kubeconfig=$input/kubeconfig --cert=$input/tls.crt --key=$input/tls.key)
trap 'podman rm -f "$container" >/dev/null' EXIT
for _ in {1..30}; do
	if curl -fs --noproxy '*' -H 'Accept: application/vnd.coreos.ignition+json; version=3.2.0' -o master.ign http://127.0.0.1:22624/config/master; then
		echo "Install the first host with $PWD/master.ign, and wait until it has rebooted once."
		exit
	fi
	sleep 1
done
podman logs "$container" >&2
echo "Error: the machine config server gave no configuration; its log is above" >&2
exit 1
