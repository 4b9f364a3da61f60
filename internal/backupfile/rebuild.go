package backupfile

import "time"

// PredecessorFile is beside the snapshot that `oc etcd rebuild` writes for a new host.
const PredecessorFile = "predecessor.json"

// Predecessor is what a new host cannot remember of the cluster that it replaces. The first two fields are named as in a
// host's revision.json, so that the restore of an earlier release can read a copy of the file as that.
type Predecessor struct {
	ClusterID   uint64 `json:"clusterId"`
	MaxRevision int64  `json:"maxRevision"`
	// Clusters are all IDs that old hosts may have, in hexadecimal.
	Clusters []string `json:"clusters,omitempty"`
	// Time is that of the snapshot's data; zero if it is unknown.
	Time time.Time `json:"time,omitzero"`
}
