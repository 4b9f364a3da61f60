package start

import (
	"cmp"
	"errors"
	"path/filepath"
	"strconv"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/host/files"
	"github.com/openshift/cluster-etcd-operator/pkg/host/serve"
	"github.com/openshift/cluster-etcd-operator/pkg/internal/names"
)

// status is a decision as the operator gets it.
func (s Situation) status(d Decision) facts.HostStatus {
	status := facts.NewHostStatus(d.Code, d.Reason)
	if d.Step == Report {
		if i := s.listed(); i >= 0 {
			status.Member = s.List.Members[i].ID.String()
		}
	}
	return status
}

// exit is an error of Run that has a code for the operator.
type exit struct {
	error
	status facts.HostStatus
}

func (s Situation) exit(d Decision) error { return exit{errors.New(d.Reason), s.status(d)} }

func (e exit) Unwrap() error { return e.error }

// TerminationMessage is what the kubelet passes to the operator.
func (e exit) TerminationMessage() string { return e.status.TerminationMessage() }

// withCode gives a code to an error that has none.
func withCode(err error) error {
	if _, has := errors.AsType[exit](err); has || err == nil {
		return err
	}
	return exit{err, facts.NewHostStatus(cmp.Or(serve.DiskCode(err), facts.HostStartFailed), err.Error())}
}

// IsDisabled reports whether etcd is disabled for the cluster that a host belongs to. It does not read the data.
func IsDisabled(hostFolder string) bool {
	var cluster Cluster
	// A file that cannot be read names no cluster.
	_ = files.ReadJSON(filepath.Join(hostFolder, ClusterFile), &cluster)
	id, err := names.ParseID(cluster.ID)
	return err == nil && isDisabledIn(hostFolder, id)
}

func isDisabledIn(hostFolder string, cluster uint64) bool {
	var disabled Disabled
	_ = files.ReadJSON(filepath.Join(hostFolder, DisabledFile), &disabled)
	return disabled.Cluster == strconv.FormatUint(cluster, 16)
}
