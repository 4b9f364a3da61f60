#!/bin/bash
# Runs a command, or a shell, as root on a host of the lab.
if (($# == 0)) || ! kubelet=$(pgrep -o -f "[h]ostname-override=$1 "); then
	echo "usage: lab-ssh HOST [COMMAND...], for a host whose kubelet runs" >&2
	exit 2
fi
shift
if [[ $1 == sudo ]]; then
	shift
fi
exec nsenter -m -n -p -u -t "$kubelet" env PATH=/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin "${@:-bash}"
