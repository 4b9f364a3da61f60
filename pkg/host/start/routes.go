package start

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"strconv"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
	"github.com/openshift/cluster-etcd-operator/pkg/host/serve"
)

// A host answers with its RevisionFile and its DisabledFile.
const (
	RevisionRoute serve.Route[Revision] = "/revision"
	DisabledRoute serve.Route[Disabled] = "/disabled"
)

// maxUnverified is more than any cluster reaches, and leaves a restore room to go higher.
const maxUnverified = 1 << 60

// AskRevision returns the record of another host; the zero value if there is none. After a restore, that host may have a
// CA which this one lacks, so the record is read even if the certificate cannot be verified. untrusted means that the
// CAs differ, and that no record could be read.
func AskRevision(ctx context.Context, address string, config *tls.Config) (record Revision, verified, untrusted bool) {
	if config == nil {
		return record, false, false
	}
	config = config.Clone()
	record, err := RevisionRoute.Ask(ctx, address, config)
	if errors.As(err, new(x509.HostnameError)) {
		// That host has moved, and has no new certificate yet. Every member's certificate is for localhost too.
		config.ServerName = "localhost"
		record, err = RevisionRoute.Ask(ctx, address, config)
	}
	if errors.As(err, new(*tls.CertificateVerificationError)) {
		config.InsecureSkipVerify = true
		if record, _ = RevisionRoute.Ask(ctx, address, config); record.MaxRevision > maxUnverified {
			record = Revision{}
		}
	}
	otherCA := errors.As(err, new(x509.UnknownAuthorityError)) || errors.Is(err, etcdclient.ErrForbidden)
	return record, err == nil, otherCA && record.ClusterID == 0
}

// AskDisabled returns the Disabled of another host if it keeps etcd from starting there; otherwise, or without an
// answer, the zero value. cluster is the id of the cluster that the caller takes part in.
func AskDisabled(ctx context.Context, address string, config *tls.Config, cluster string) Disabled {
	disabled, _ := DisabledRoute.Ask(ctx, address, config)
	if disabled.Cluster == "" {
		return disabled
	}
	// Earlier releases left the file when the host joined a restored cluster. A host without data has no record.
	record, _ := RevisionRoute.Ask(ctx, address, config)
	status, _ := serve.AskStatus(ctx, address, config)
	joinedAnother := record.ClusterID != 0 && record.ClusterID != disabled.Recorded &&
		strconv.FormatUint(record.ClusterID, 16) != disabled.Cluster ||
		status.DataCluster != "" && status.DataCluster != disabled.Cluster
	// After another restore, only the host knows whether the file is about its present data, or it has none.
	if (disabled.Cluster != cluster || joinedAnother) && status.Code != facts.HostDisabled && status.Code != facts.HostWaitsForQuorum {
		return Disabled{}
	}
	return disabled
}
