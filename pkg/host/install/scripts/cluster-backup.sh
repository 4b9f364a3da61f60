#!/usr/bin/env bash
### Created by cluster-etcd-operator. It is replaced when the operator is.
# cluster-backup.sh DIRECTORY backs up etcd and the files of static pods.
exec /etc/kubernetes/static-pod-resources/etcd-host/bin/etcd-member backup "$@"
