#!/usr/bin/env bash
### Created by cluster-etcd-operator. It is replaced when the operator is.
# undo-restore.sh goes back to the data that this host had before the last restore.
exec /etc/kubernetes/static-pod-resources/etcd-host/bin/etcd-member undo-restore "$@"
