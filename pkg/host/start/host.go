package start

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/host/files"
)

const (
	// ClusterFile is the name of the file with Cluster.
	ClusterFile = "cluster.json"
	startedFile = "started.json"

	// RevisionFile, in the data directory, has their Revision.
	RevisionFile = "revision.json"
)

// Cluster is what the operator leaves on a host for the member to start with.
type Cluster struct {
	// ID is the id of the cluster that this host belongs to, in hexadecimal; empty while it is unknown.
	ID string `json:"id,omitempty"`
	// Endpoints are client URLs of members.
	Endpoints []string `json:"endpoints"`
	// Listed: Endpoints came from this host's own member. The installer may know of members that it has missed.
	Listed bool `json:"listed,omitempty"`
	// Former are those from before a restore on this host. Another restored cluster may live there.
	Former []string `json:"former,omitempty"`
	// Arbiters are the names of the members that get leadership last.
	Arbiters []string `json:"arbiters,omitempty"`
}

// ToAsk returns the endpoints that a start asks. Until a restored cluster has three members, the hosts from before
// could have been restored again without it.
func (c Cluster) ToAsk() []string {
	all := slices.Clone(c.Endpoints)
	for _, endpoint := range c.Former {
		if len(c.Endpoints) > 0 && len(c.Endpoints) < 3 && !slices.Contains(all, endpoint) {
			all = append(all, endpoint)
		}
	}
	return all
}

// Revision says how far the data on a host are. Scripts of the operator that OpenShift ships today read it too, and have given the
// names; only maxRevision is new.
type Revision struct {
	ClusterID    uint64            `json:"clusterId"`
	RaftIndex    map[string]uint64 `json:"raftIndex"`
	MaxRaftIndex uint64            `json:"maxRaftIndex"`
	// MaxRevision never falls, also when older data were restored.
	MaxRevision int64     `json:"maxRevision"`
	Created     time.Time `json:"created"`
}

// started is what the member leaves for its next start, in started.json.
type started struct {
	// Address is the host's. It is used for a start when no API server provides it.
	Address string `json:"address"`
	// Mount: the data directory was a mount of its own.
	Mount bool `json:"mount"`
}

// LastAddress returns the address with which the member on a host started last.
func LastAddress(hostFolder string) (string, error) {
	var last started
	err := files.ReadJSON(filepath.Join(hostFolder, startedFile), &last)
	if err == nil && last.Address == "" {
		err = fmt.Errorf("%s in %s has no address: etcd's container writes it when it starts, "+
			"which the kubelet tries at least every five minutes; on a new host, use `oc etcd rebuild`", startedFile, hostFolder)
	}
	return last.Address, err
}

// errNotMounted keeps etcd from starting, and so a restore from beginning.
var errNotMounted = errors.New("the data directory was a mount point when etcd last ran here, but is not one now: " +
	"mount its disk; if the data was moved on purpose, delete " + startedFile + " on the host")

// CheckMount returns why etcd would not start in a data directory that has lost its disk.
func CheckMount(directory, hostFolder string) error {
	var last started
	if err := files.ReadJSON(filepath.Join(hostFolder, startedFile), &last); err != nil || !last.Mount {
		return err
	}
	directory, err := filepath.EvalSymlinks(directory)
	if err != nil {
		return err
	}
	if mount, err := isOwnMount("/proc/self/mountinfo", directory); err != nil || mount {
		return err
	}
	return fmt.Errorf("%w, in %s", errNotMounted, hostFolder)
}

// isOwnMount reports whether a folder is the root of a file system, by the lines of /proc/self/mountinfo (proc(5)). In a
// container every volume is a mount. Its root is / only if the host has a mount there too.
func isOwnMount(mountinfo, folder string) (bool, error) {
	mounts, err := os.ReadFile(mountinfo)
	if err != nil {
		return false, fmt.Errorf("read mounts: %w", err)
	}
	own := false
	for line := range strings.Lines(string(mounts)) {
		fields := strings.Fields(line)
		// The last mount at a place hides those before it.
		if len(fields) > 4 && unescape(fields[4]) == filepath.Clean(folder) {
			own = fields[3] == "/"
		}
	}
	return own, nil
}

// unescape reads the octal codes that encode blanks in the names of mounts.
func unescape(name string) string {
	if plain, err := strconv.Unquote(`"` + strings.ReplaceAll(name, `"`, `\"`) + `"`); err == nil {
		return plain
	}
	return name
}
