package start

import (
	"path/filepath"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/host/wal"
)

const memberFolder = "member"

// DatabaseIn returns the path of the database in an etcd data directory.
func DatabaseIn(directory string) string { return filepath.Join(directory, memberFolder, "snap", "db") }

// ReadData finds out whose data are in an etcd data directory. An error is one of the file system; what etcd could not read
// either is Damaged.
func ReadData(directory string) (Data, error) {
	logs, err := wal.Files(directory)
	if err != nil {
		return Data{}, err
	}
	if len(logs) == 0 {
		return Data{Condition: Empty}, nil
	}
	ids, err := wal.IDs(logs[0])
	if err != nil {
		return Data{}, err
	}
	if ids.ClusterID == 0 || ids.NodeID == 0 {
		return Data{Condition: Damaged}, nil
	}
	return Data{Condition: Readable, Cluster: ids.ClusterID, Member: facts.MemberID(ids.NodeID)}, nil
}
