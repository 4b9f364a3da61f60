package restore

import (
	"slices"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
)

// Rebuild is what the API of a cluster on new hosts shows (rule R17.11).
type Rebuild struct {
	// First is the name that the administrator gives for the first host.
	First string
	// Restored: the cluster's revision is as far above the backup's as a restore puts it.
	Restored bool
	// Foreign: it is not the cluster of the backup.
	Foreign bool
	// Arbiters may outlive the masters, and cannot serve alone.
	Arbiters []string
	// Old are the control-plane Nodes of the backup that still exist, and were not created again.
	Old []string
	// Members are those that the operator has reported since the restore. It may not run yet.
	Members []string
	// Renewed are the Nodes whose kubelet has renewed its lease since the backup.
	Renewed []string
	// Requests are those since the backup.
	Requests []Request
}

// Request is a certificate signing request for a kubelet's name. The signers refuse other groups and usages than a kubelet's.
type Request struct {
	// Name is the object's, and Node the one that the certificate is for.
	Name, Node string
	// Client and Serving say which signer is asked; it may be neither.
	Client, Serving bool
	// ByBootstrapper and ByNode say who asks: the account of new hosts, or the kubelet of Node. It may be neither.
	ByBootstrapper, ByNode bool
	// Pending: it is neither approved nor denied.
	Pending bool
}

// ofKubelet reports whether a new host would make this request.
func (r Request) ofKubelet() bool { return r.Client && r.ByBootstrapper || r.Serving && r.ByNode }

// Finishing says how a rebuild is finished. With a Refusal or a Wait, nothing else is set.
type Finishing struct {
	// Refusal needs the administrator, and Wait passes by itself.
	Refusal, Wait []reason.Finding
	// Delete are Nodes, and Approve are Requests.
	Delete, Approve []string
}

// Finish returns the Nodes that are lost, and the requests that let the first host in.
//
// It never deletes a Node that a kubelet uses. One that reaches the API renews its lease or asks for a certificate.
// Nothing is deleted until the first host has shown up: a mistyped name would otherwise cost a host its Node.
func Finish(r Rebuild) (f Finishing) {
	if r.Foreign {
		return Finishing{Refusal: []reason.Finding{{Reason: reason.RebuildOfAnotherCluster}}}
	}
	if !r.Restored {
		return Finishing{Refusal: []reason.Finding{{Reason: reason.RebuildNotRestored}}}
	}
	asks := func(node string) bool {
		return slices.ContainsFunc(r.Requests, func(q Request) bool { return q.Node == node && q.ofKubelet() })
	}
	if !asks(r.First) && !slices.Contains(r.Renewed, r.First) {
		return Finishing{Wait: []reason.Finding{{Reason: reason.RebuildWaitsForKubelet, Subject: r.First}}}
	}
	for _, node := range r.Old {
		renewed := slices.Contains(r.Renewed, node)
		hasCertificate := renewed || slices.ContainsFunc(r.Requests, func(q Request) bool {
			return q.Node == node && q.ofKubelet() && (q.Serving || !q.Pending)
		})
		switch {
		case slices.Contains(r.Members, node), renewed && slices.Contains(r.Arbiters, node):
		// A new host with an old name must register anew: the Node's provider ID and OVN chassis ID cannot be changed.
		case !hasCertificate:
			f.Delete = append(f.Delete, node)
		case node == r.First, asks(node):
		default:
			f.Refusal = append(f.Refusal, reason.Finding{Reason: reason.RebuildLostKubeletRuns, Subject: node})
		}
	}
	if len(f.Refusal) > 0 {
		return Finishing{Refusal: f.Refusal}
	}
	for _, q := range r.Requests {
		if q.Pending && q.Node == r.First && q.ofKubelet() {
			f.Approve = append(f.Approve, q.Name)
		}
	}
	return f
}
