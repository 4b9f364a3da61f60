#!/usr/bin/env bash
# Restores the backup beside this script on a new host. It takes the flags of cluster-restore.sh, and can be repeated.
set -euo pipefail
umask 077

here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
manifests=/etc/kubernetes/manifests
resources=/etc/kubernetes/static-pod-resources
work=$resources/etcd-rebuild
# It names the snapshot with which this script began on this host.
marker=$resources/etcd-host/rebuilt-from
# It exists if that was for a drill.
drill=$resources/etcd-host/rebuilt-for-drill
# It exists while the files of static pods are only those that this script has unpacked.
unpacked=$resources/etcd-host/rebuild-unpacked
pods=(kube-apiserver kube-controller-manager kube-scheduler)

fail() {
	echo "Error: $*" >&2
	exit 1
}
any() { for file; do [[ ! -e $file ]] || return 0; done && false; }
has_data() { any /var/lib/etcd/member /var/lib/etcd/restored; }
await() {
	echo "Waiting for the kubelet to $1..."
	local end=$((SECONDS + 900))
	until any "${@:2}"; do
		((SECONDS < end)) || fail "the kubelet did not $1 in 15 minutes: see 'journalctl -u kubelet', and run this again"
		sleep 1
	done
}
# The kubelet ignores a name with a dot.
start() { cat >"$manifests/.$1" && mv "$manifests/.$1" "$manifests/$1"; }

# A dry run, or an attempt that fails, leaves no key of the cluster on this host. etcd's pod can outlive it
# into the next attempt, so the directories that the pod has mounted are only emptied.
clean_up() {
	rm -rf "$manifests/etcd-rebuild-pod.yaml" "$work"
	has_data || rm -rf "$manifests/etcd-pod.yaml" "$resources"/{kube-*,{etcd-certs,etcd-pod-*}/{*,.[!.]*},etcd-offsite} /var/lib/etcd/revision.json
	rm -f "$unpacked"
}

((EUID == 0)) || fail "run this as root"
snapshots=("$here"/snapshot_*.db) archives=("$here"/static_kuberesources_*.tar.gz)
[[ -e ${snapshots[0]} && ${#snapshots[@]} == 1 && -e ${archives[0]} && ${#archives[@]} == 1 ]] ||
	fail "$here must have one snapshot and one archive: delete it, and copy the directory again"
snapshot=${snapshots[0]##*/}
began=$(cat "$marker" 2>/dev/null || true)
if [[ $began != "$snapshot" ]] && has_data || { [[ -z $began ]] && any "$manifests/etcd-pod.yaml"; } ||
	{ ! has_data && any "$manifests/kube-apiserver-pod.yaml"; }; then
	fail "nothing was changed: this host already belongs to a cluster; use cluster-restore.sh here, or take a new host"
fi
if has_data && [[ -e $here/drill && ! -e $drill ]]; then
	fail "nothing was changed: this host was restored without --drill, and may upload to the bucket; power it off, and take a new host"
fi
if ! has_data && [[ ! -e $unpacked ]] && any "$resources"/{kube-apiserver-pod-*,etcd-pod-*/*}; then
	fail "nothing was changed: $resources has a cluster's files, and perhaps its last encryption keys; use cluster-restore.sh here, or move kube-* and etcd-pod-* away from there"
fi
address=$(tr -d '[:space:]' <"$here/address")
addresses=$(hostname -I)
[[ " $addresses " == *" $address "* ]] ||
	fail "nothing was changed: this directory is for the host at $address, and this one has ${addresses% }; run it there, or give this address to 'oc etcd rebuild'"
if grep -Eqs '"name": *"rendered-(worker|arbiter)-' /etc/machine-config-daemon/currentconfig; then
	fail "nothing was changed: this host does not have a master's configuration; install it with master.ign"
fi

if ! has_data; then
	# The restore outlives a lost connection, so its files must stay until it has exited.
	trap '' HUP
	trap 'exit 1' INT TERM
	trap clean_up EXIT
	clean_up
	mkdir -p "$manifests" "${marker%/*}"
	echo "$snapshot" >"$marker"
	rm -f "$drill"
	[[ ! -e $here/drill ]] || : >"$drill"
	: >"$unpacked"
	tar -C /etc/kubernetes -xzf "${archives[0]}"
	# An earlier attempt may have had another revision.
	find "$resources" -maxdepth 1 -name 'etcd-pod-*' -empty -delete
	# A kubelet does not run a pod again that has ended.
	sed "s/ATTEMPT/$(date +%s)/" "$work/pod.yaml" | start etcd-rebuild-pod.yaml
	await "pull the operator's image" "$work"/{installed,failed}
	[[ -e $work/installed ]] || fail "etcd was not installed; if this host has another address, give that to 'oc etcd rebuild': $(cat "$work/log")"
	rm -rf "$manifests/etcd-rebuild-pod.yaml" "$work"
	await "start etcd's pod" "$resources/etcd-host/bin/etcdutl"
	# That is where the restore of an earlier release looks for the revision to go above.
	mkdir -p /var/lib/etcd
	cp "$here/predecessor.json" /var/lib/etcd/revision.json
	/usr/local/bin/cluster-restore.sh "$@" "$here"
	has_data || exit 0
fi
rm -f "$unpacked"

for pod in "${pods[@]}"; do
	for manifest in "$resources/$pod"-pod-*/"$pod-pod.yaml"; do
		if [[ -e $manifest && ! -e $manifests/$pod-pod.yaml ]]; then
			start "$pod-pod.yaml" <"$manifest"
		fi
	done
done
sync
node=$(cd "$resources/etcd-certs/secrets/etcd-all-certs" && echo etcd-peer-*.crt)
node=${node#etcd-peer-}
echo "WARNING: unlike after other restores, the old masters must stay off for good. They do not know this host."
echo "The API server starts. Point the addresses of api and api-int at this host, and run this where you ran 'oc etcd rebuild':"
echo "  oc etcd rebuild --finish ${node%.crt} DIRECTORY"
