package certificates

import (
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/internal/timeouts"
)

const (
	// Skew is how far a host's clock may be from the operator's.
	Skew = timeouts.ClockSkew
	// Spare is what signers and certificates always have left (rule R14.8), and RenewBefore is that with time for the change.
	Spare       = 365 * 24 * time.Hour
	RenewBefore = 400 * 24 * time.Hour
	// minGain is what a certificate must gain if it is renewed for its age. A signer that ends as early gives no more time.
	minGain = 30 * 24 * time.Hour
)

// CA identifies the certificate of a signer. Empty is none.
type CA string

// Facts are what is known of one signer, of those before it, and of everybody who has to do with their certificates. The zero
// value of each field says that nothing is known.
type Facts struct {
	Now time.Time
	// Installed says whether the installation has ended: until then it brings the signers.
	Installed facts.Fact

	// Secret is the name of the one with Newest. People delete it to have another signer.
	Secret string
	Newest Signer
	// InUse is the copy of the signer from which all certificates were when it was written.
	InUse Signer
	// Asked: somebody asks for another signer without deleting it.
	Asked bool
	// OtherChanges names the Secret of another signer that certificates change to; empty for none.
	OtherChanges string
	// Holds are the administrator's holds that are in force.
	Holds []facts.Hold
	// HoldsOverridden: the rotation of this or of the other signer is known to override them.
	HoldsOverridden bool

	// Bundle has the CAs that are to be trusted, as stored.
	Bundle []CA
	// Leaves are the certificates that there should be.
	Leaves []Leaf
	// Restored is nil unless a backup with other CAs was restored and the hosts still wait for its certificates.
	Restored *Restored

	// Probed: Members and APIServers were probed. MemberList is True if Members has everybody, and APIServerList likewise.
	Probed                    bool
	MemberList, APIServerList facts.Fact
	Members                   []Member
	APIServers                []APIServer
}

// Signer is what a Secret has.
type Signer struct {
	// Stored is False if there is no such Secret, and Unknown if it makes no sense.
	Stored facts.Fact
	CA     CA
	// From and Until it is valid.
	From, Until time.Time
}

// Leaf is the certificate of a member or a client.
type Leaf struct {
	// Secret has it.
	Secret string
	// Node is that of the member; empty for a client.
	Node facts.NodeName
	// Good: it is stored, and everybody who reads the bundle accepts it. Without that it is issued at once.
	Good bool
	// Issuer and Until are those of a good one.
	Issuer CA
	Until  time.Time
	// Asked: somebody asks for another one.
	Asked bool
	// LacksAddress: the node has gained an address, at which etcd may start the next time.
	LacksAddress bool
}

// Member is an etcd on a node.
type Member struct {
	Node facts.NodeName
	// Started: it is in the cluster. Else it waits to be added.
	Started bool
	// Lost: its node is not Ready or gone.
	Lost bool
	// Healthy: it answers, or does not vote.
	Healthy bool
	// Trusts are the CAs in the bundle of the revision that it runs.
	Trusts []CA
	// Answers: it has answered a request with a certificate of Newest.
	Answers facts.Fact
	// Serves are the issuers of all that it presents, to clients and to other members; empty for what was not seen. Current says
	// whether that is what is stored.
	Serves  []CA
	Current facts.Fact
}

// APIServer is a client of all members.
type APIServer struct {
	// Name is what people call it, such as "the API server on node a".
	Name string
	// Trusts are the CAs in the bundle that it started with; empty if it has a newer revision to take. So a server that trusts
	// anybody also has the present certificate.
	Trusts []CA
	// Lost: its node is not Ready or gone.
	Lost bool
}
