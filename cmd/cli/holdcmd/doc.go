// Package holdcmd has the commands `oc etcd hold` and `oc etcd resume`. They write one annotation and nothing else.
package holdcmd
