package servetest

import "github.com/openshift/cluster-etcd-operator/pkg/internal/host/carry"

// The types of package carry.
type (
	Member = carry.Member
	Etcd   = carry.Etcd
	Syncs  = carry.Syncs
	Links  = carry.Links
	Sample = carry.Sample
)

// How the TCP handshake of a Sample went.
const AtOnce, AfterLoss = carry.AtOnce, carry.AfterLoss

// The functions of package carry.
var NewLinks, JudgeLink = carry.NewLinks, carry.JudgeLink
