package serve

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"os"
	"strconv"
	"sync"
	"syscall"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
	"github.com/openshift/cluster-etcd-operator/pkg/host/files"
	"github.com/openshift/cluster-etcd-operator/pkg/internal/host/carry"
)

const (
	// StatusPath is answered with a facts.HostStatus: on port 9980, and on etcd's local port until etcd takes that over.
	StatusPath = "/v1/status"

	localTimeout = time.Second
)

// Status answers StatusPath with the reason why etcd does not run on this host, and the free space of its disk (rule R12.7).
type Status struct {
	// Local is the URL of etcd's local HTTP port. Before etcd runs, `etcd-member start` answers there.
	Local         string
	DataDirectory string
	// Disabled reports whether an administrator has disabled etcd. It is asked only while container etcd does not answer.
	Disabled func() bool
	// Data, if set, returns whose data the host has; zero if it has none.
	Data func() (cluster uint64, member facts.MemberID)

	// writing is held during a test write, so that a disk that hangs blocks only one thread.
	writing sync.Mutex
	syncs   syncWindow
	member  *carry.Member
}

// MeasureMember measures until ctx ends whether the member can carry the quorum, so that the status says it (rule R21.6).
// It needs Data. weakness is for Config, and stopped must be called before an orderly exit.
func (s *Status) MeasureMember(ctx context.Context, hostDirectory string) (weakness func() facts.Weakness, stopped func()) {
	s.member = &carry.Member{Etcd: carry.Etcd{
		Read: carry.ReadAt(s.Local), Syncs: carry.SyncsAt(s.Local), ID: s.Data,
		Free: func() (int64, error) { return files.Free(s.DataDirectory) },
	}}
	stopped = s.member.CountCrashes(hostDirectory)
	go s.member.Run(ctx)
	return s.member.Weakness, stopped
}

// ServeHTTP implements http.Handler.
func (s *Status) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	w.Header().Set("Content-Type", "application/json")
	// An error means that the client is gone.
	_ = json.NewEncoder(w).Encode(s.read(r.Context()))
}

func (s *Status) read(ctx context.Context) facts.HostStatus {
	var free *int64
	if bytes, err := files.Free(s.DataDirectory); err == nil {
		free = &bytes
	}
	status := s.cause(ctx, free)
	status.FreeBytes, status.Syncs = free, s.syncs.times()
	if s.member != nil {
		status.Measures, status.Weakness = true, s.member.Await(ctx)
	}
	// A member syncs no WAL while it waits for a snapshot.
	if status.Transfer = readTransfer(s.DataDirectory, time.Now()); status.Transfer.Receiving() && status.Weakness == facts.WeakHungDisk {
		status.Weakness = facts.WeakSilent
	}
	if s.Data != nil {
		if cluster, member := s.Data(); member != 0 {
			status.DataCluster, status.DataMember = strconv.FormatUint(cluster, 16), member.String()
		}
	}
	return status
}

func (s *Status) cause(ctx context.Context, free *int64) facts.HostStatus {
	ctx, cancel := context.WithTimeout(ctx, localTimeout)
	defer cancel()
	status := facts.NewHostStatus("", "")
	switch err := etcdclient.GetJSON(ctx, s.Local+StatusPath, nil, &status); {
	case errors.Is(err, ErrNotFound), errors.Is(err, context.DeadlineExceeded):
		// etcd has the port, and does not know the route. It exits if it cannot write.
		return facts.NewHostStatus("", "")
	case err == nil && status.Code != facts.HostStarting && status.Code != facts.HostWaitsToBeAdded:
		return status
	case err != nil && s.Disabled():
		// The kubelet may wait five minutes before it starts the container that would say so.
		return facts.NewHostStatus(facts.HostDisabled, "etcd is disabled on this host")
	}
	if free != nil && *free < facts.MinFreeBytes {
		return facts.NewHostStatus(facts.HostDiskFull,
			fmt.Sprintf("%s has less than %d MB free, which etcd needs for its WAL", s.DataDirectory, facts.MinFreeBytes/1_000_000))
	}
	// The error has the name of the test file, which changes each time.
	if errno, failed := errors.AsType[syscall.Errno](s.testWrite()); failed {
		return facts.NewHostStatus(cmp.Or(DiskCode(errno), facts.HostDiskNotWritable), "write to "+s.DataDirectory+": "+errno.Error())
	}
	return status
}

// testWrite finds what free space does not show: a read-only or failing file system, a quota, no inodes.
func (s *Status) testWrite() error {
	if !s.writing.TryLock() {
		return nil
	}
	defer s.writing.Unlock()
	file, err := os.CreateTemp(s.DataDirectory, ".write-test-*")
	if err != nil {
		return err
	}
	removed := os.Remove(file.Name())
	_, err = file.Write([]byte{0})
	return errors.Join(err, file.Sync(), file.Close(), removed)
}

// DiskCode returns the code for an error that shows a full or unwritable disk; empty for any other.
func DiskCode(err error) facts.HostCode {
	switch {
	case errors.Is(err, syscall.ENOSPC), errors.Is(err, syscall.EDQUOT):
		return facts.HostDiskFull
	case errors.Is(err, syscall.EROFS), errors.Is(err, syscall.EIO):
		return facts.HostDiskNotWritable
	}
	return ""
}
