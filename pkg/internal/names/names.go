package names

import "strconv"

// The namespaces of etcd, and of the Machine API.
const (
	EtcdNamespace    = "openshift-etcd"
	MachineNamespace = "openshift-machine-api"
)

// ParseID reads the ID of a member or a cluster, which etcd prints in hexadecimal.
func ParseID(text string) (uint64, error) { return strconv.ParseUint(text, 16, 64) }
