#!/usr/bin/env bash
### Created by cluster-etcd-operator. It is replaced when the operator is.
# restore-encryption-keys.sh BACKUP lets this host's API server also read with the keys of a backup.
exec /etc/kubernetes/static-pod-resources/etcd-host/bin/etcd-member restore-encryption-keys "$@"
