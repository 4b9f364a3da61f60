package certificates

import (
	"slices"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
)

// Restored is what the recovery host recorded when a backup with other CAs was restored (R14.9).
type Restored struct {
	// CAs are those that the host trusted. Members and API servers may present a certificate from any of them.
	CAs []CA
	// ServersTrust are the CAs that the running API servers trusted then.
	ServersTrust []CA
	// Revision is the bundle of etcd's latest revision; empty if it is not known.
	Revision []CA
}

// judgeRestored decides whether the restored certificates and bundles may reach the hosts. A member must go on trusting
// the certificates of the running API servers, and they must trust the certificate that the member gets.
func (p *draft) judgeRestored() {
	if p.Restored == nil {
		return
	}
	if late := p.firstBehindRestore(); late != "" {
		p.wait(reason.RestoreWaitsForTrust, p.Secret, late)
		return
	}
	p.RestoreIsTrusted = true
}

func (p *draft) firstBehindRestore() string {
	if !hasAll(p.Restored.Revision, p.Restored.CAs) {
		return "the latest revision of etcd"
	}
	issuers := []CA{p.InUse.CA}
	for i := range p.Leaves {
		if p.Leaves[i].Node != "" {
			issuers = append(issuers, p.Leaves[i].Issuer)
		}
	}
	issuers = slices.DeleteFunc(issuers, func(ca CA) bool { return ca == "" })
	if hasAll(p.Restored.ServersTrust, issuers) {
		return ""
	}
	p.NeedsProbe = !p.Probed
	if !p.APIServerList.Holds() {
		return "every API server"
	}
	// The restored status of API servers says that they trust the issuers, which was true at the time of the backup.
	// Only a bundle that also has the host's CAs is newer than the restore.
	both := append(issuers, p.Restored.CAs...)
	return facts.First(p.APIServers, func(server APIServer) bool { return !server.Lost && !hasAll(server.Trusts, both) }).Name
}
