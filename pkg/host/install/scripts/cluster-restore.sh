#!/usr/bin/env bash
### Created by cluster-etcd-operator. It is replaced when the operator is.
# cluster-restore.sh BACKUP lets etcd start again on this host with a backup.
exec /etc/kubernetes/static-pod-resources/etcd-host/bin/etcd-member restore "$@"
