// Package restored reports how far a restored cluster has grown back (rule R17.9). Its Observer adds that to each pass,
// and its controller writes the EtcdRestoreProgressing condition and the etcd-restore ConfigMap.
package restored
