package etcdclient

import (
	"context"
	"crypto/tls"
	"io"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
)

// Conn is one connection to the client endpoint of one member. Its calls may run at the same time. They return etcd's
// own errors, the way etcd's client does; the Client gives them their meaning.
//
// It exists so that the fake in etcdclienttest replaces etcd and the network, and nothing of what the Client does.
type Conn interface {
	// List returns a linearizable member list.
	List(ctx context.Context) (MemberList, error)
	// OwnList returns the member list as this member has it.
	OwnList(ctx context.Context) (MemberList, error)
	// Hash returns the hash of all keys and values up to a revision. Meanwhile the member applies no change.
	Hash(ctx context.Context, revision int64) (Header, Hash, error)
	// Read reads a key that need not exist: linearizably, and then it fails at once if the member knows no leader, or
	// from the member's own store.
	Read(ctx context.Context, linearizable bool) (Header, error)
	// Get returns the value of a key, linearizably; empty if there is none. Put writes one.
	Get(ctx context.Context, key string) (string, error)
	Put(ctx context.Context, key, value string) error
	// Status returns what the member knows of itself.
	Status(ctx context.Context) (Header, Status, error)
	// Alarms returns the alarms of the whole cluster. etcd passes this read through its log, so it needs quorum.
	Alarms(ctx context.Context) ([]Alarm, error)
	// Disarm ends an alarm, or all for the zero Alarm. etcd raises one again if there is still a reason.
	Disarm(ctx context.Context, alarm Alarm) error
	// Compact forgets what was before a revision, also if that was done already.
	Compact(ctx context.Context, revision int64) error
	// Count returns how many keys the member had at a revision.
	Count(ctx context.Context, revision int64) (int64, error)
	// Snapshot writes the database of the member, and then its SHA-256.
	Snapshot(ctx context.Context, to io.Writer) error
	// Activity returns what the member does with its whole database.
	Activity(ctx context.Context) (Activity, error)
	// Defragment has the member write its database anew. It answers nothing else meanwhile, and goes on if the caller gives up.
	Defragment(ctx context.Context) error
	// AddLearner adds a member that does not vote.
	AddLearner(ctx context.Context, peerURLs []string) (facts.MemberID, error)
	Promote(ctx context.Context, id facts.MemberID) error
	Remove(ctx context.Context, id facts.MemberID) error
	// MoveLeader asks the member at the other end to hand over leadership.
	MoveLeader(ctx context.Context, to facts.MemberID) error
	// Attend is one call that stays open, for voters. It calls begun once, with who answered, when the member has agreed
	// to it, and returns when the member ceases to be there: the connection is lost, nothing has been heard for longer
	// than etcdclient allows, or the member has had no leader for three election timeouts. Its error is never nil.
	Attend(ctx context.Context, begun func(Header)) error
	// Broken reports whether the connection is known to be of no use any more.
	Broken() bool
	// Close ends the connection and whatever runs for it.
	Close() error
}

// Dialer makes a Conn to a member that has these client URLs. It returns at once: the connection is made by the first
// call on it, within that call's deadline. credentials is called for each TLS handshake.
type Dialer func(clientURLs []string, credentials func() (*tls.Config, error)) (Conn, error)

// Header names who answered.
type Header struct {
	ClusterID uint64
	Member    facts.MemberID
}

// Hash is that of a member's data.
type Hash struct {
	Sum uint32
	// Compacted is the revision before which the past is forgotten. Hashes can be compared if it is the same.
	Compacted int64
}

// Status is what a member says of itself.
type Status struct {
	// Leader is the leader that the member knows; 0 when it knows none.
	Leader  facts.MemberID
	Version string
	// DatabaseBytes is the size of the database file.
	DatabaseBytes int64
	// DatabaseUsed is how much of it is no free space.
	DatabaseUsed int64
	// DatabaseLimit is the size that the member may not exceed; 0 before etcd 3.6.
	DatabaseLimit int64
	// AppliedIndex is the raft index that the member has applied.
	AppliedIndex uint64
	// Revision is that of the member's store: how many changes clients have seen.
	Revision int64
	// Errors are the errors that the member lists in its status, one a line. They include the alarms that it knows of.
	Errors string
}

// AlarmKind is the kind of an alarm, by its number in etcd's API.
type AlarmKind int32

// The kinds of alarm that etcd has.
const (
	AlarmNoSpace = AlarmKind(pb.AlarmType_NOSPACE)
	AlarmCorrupt = AlarmKind(pb.AlarmType_CORRUPT)
)

// Alarm is one alarm of one member.
type Alarm struct {
	Member facts.MemberID
	Kind   AlarmKind
}
