package start

import (
	"path/filepath"
	"slices"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/host/wal"
)

const memberFolder = "member"

// DatabaseIn returns the path of the database in an etcd data directory.
func DatabaseIn(directory string) string { return filepath.Join(directory, memberFolder, "snap", "db") }

// ReadData finds out whose data is in an etcd data directory, from the newest WAL file that says so. etcd does not need
// the older files. An error is one of the file system.
func ReadData(directory string) (Data, error) {
	logs, err := wal.Files(directory)
	if err != nil || len(logs) == 0 {
		return Data{Condition: Empty}, err
	}
	for _, log := range slices.Backward(logs) {
		ids, err := wal.IDs(log)
		if err != nil {
			return Data{}, err
		}
		if ids.ClusterID != 0 && ids.NodeID != 0 {
			return Data{Condition: Readable, Cluster: ids.ClusterID, Member: facts.MemberID(ids.NodeID)}, nil
		}
	}
	return Data{Condition: Damaged}, nil
}
