package start

import (
	"context"
	"errors"
	"fmt"
	"math"
	"os"
	"path/filepath"
	"slices"
	"strconv"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
	"github.com/openshift/cluster-etcd-operator/pkg/host/files"
)

// thresholdName has etcd defragment its database before it serves, if that frees so many MiB. The member is away anyway, and a
// cluster of one has no better time.
const thresholdName = "ETCD_BOOTSTRAP_DEFRAG_THRESHOLD_MEGABYTES"

// mayDefragment reports whether a start may take the time for it. After a power cut the first quorum must not wait.
func mayDefragment(s Situation) bool { return s.List != nil || s.Alone }

// defragThreshold returns its value: the share of the database that rule R18.1 names, and at least 45 MiB. It is empty unless the disk has twice
// the size of the database free. etcd writes a copy to defragment, and does not start if that fails.
func (c Config) defragThreshold() string {
	if c.removeUnfinishedCopies() {
		return ""
	}
	database, err := os.Stat(DatabaseIn(c.DataDirectory))
	if free, _ := files.Free(c.DataDirectory); err != nil || free < 2*database.Size() {
		return ""
	}
	mebibytes := database.Size() >> 20
	return strconv.FormatInt(max(mebibytes*facts.FragmentedPercent/100, 45), 10)
}

// removeUnfinishedCopies reports whether etcd was killed while it defragmented. On a slow disk the kubelet does that, and would
// do it again at each start.
func (c Config) removeUnfinishedCopies() bool {
	copies, _ := filepath.Glob(DatabaseIn(c.DataDirectory) + ".tmp.*")
	for _, name := range copies {
		fmt.Fprintln(c.Log, "etcd did not finish its last defragmentation, so it starts without one")
		// One that stays costs only space.
		_ = os.Remove(name)
	}
	return len(copies) > 0
}

// newWAL is what etcd allocates for its WAL at the first start: the first file, and the next one.
const newWAL = 128 << 20

// roomToJoin returns the free space on the data disk, and what a new member takes.
func (c Config) roomToJoin(ctx context.Context, client *etcdclient.Client, list etcdclient.MemberList) (free, need int64) {
	free, err := files.Free(c.DataDirectory)
	if err != nil {
		// The start creates the directory, or reports why it cannot.
		free = math.MaxInt64
	}
	status, err := statusOfAnyVoter(ctx, client, list)
	if err != nil {
		c.logger().Warn("The size of the database is unknown, so only the room for the WAL is checked", "error", err)
	}
	return free, newWAL + status.DatabaseBytes
}

// statusOfAnyVoter begins with the member that gave the list, which may advertise an address that it no longer has.
func statusOfAnyVoter(ctx context.Context, client *etcdclient.Client, list etcdclient.MemberList) (status etcdclient.Status, err error) {
	voters := slices.DeleteFunc(votersOf(list), func(m etcdclient.Member) bool { return !m.Started() })
	first := max(slices.IndexFunc(voters, func(m etcdclient.Member) bool { return m.ID == list.AnsweredBy }), 0)
	for _, m := range slices.Concat(voters[first:], voters[:first]) {
		if _, status, err = client.Status(ctx, m.ClientURLs[0]); err == nil {
			return status, nil
		}
	}
	return etcdclient.Status{}, errors.Join(errors.New("no voter reports its status"), err)
}
