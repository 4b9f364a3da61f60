#!/bin/bash
# Stands in for oc where the machine has none, so that the manual's commands run in the lab.
case "$1" in
etcd) exec oc-etcd "${@:2}" ;;
adm) exec kubectl "${@:2}" ;;
rsh)
	# As the manual calls it: oc rsh -n NAMESPACE -c CONTAINER POD COMMAND...
	exec kubectl exec "${@:2:5}" -- "${@:7}"
	;;
*) exec kubectl "$@" ;;
esac
