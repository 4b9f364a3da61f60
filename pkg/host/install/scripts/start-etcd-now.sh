#!/usr/bin/env bash
### Created by cluster-etcd-operator. It is replaced when the operator is.
# start-etcd-now.sh ends the wait of etcd on this host for hosts that do not answer.
exec /etc/kubernetes/static-pod-resources/etcd-host/bin/etcd-member start-now "$@"
