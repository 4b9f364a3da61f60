package etcdclient

import (
	"context"
	"errors"
	"fmt"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/mvccpb"
	clientv3 "go.etcd.io/etcd/client/v3"
	"google.golang.org/grpc"
)

// maxWatchResponse is also the most that a frame of the journal holds.
const maxWatchResponse = 256 << 20

// Compacted is the error of a watch that asks for revisions before this one, which the member no longer has.
type Compacted int64

func (c Compacted) Error() string {
	return fmt.Sprintf("etcd has compacted its history up to revision %d", int64(c))
}

// Follower reads one voter for its journal. Only a real etcd can answer them.
type Follower struct{ conn *etcdConn }

// Follow calls use with a Follower, which is valid until that returns.
func (c *Client) Follow(ctx context.Context, endpoint string, use func(context.Context, Follower) error) error {
	return c.call(ctx, []string{endpoint}, func(ctx context.Context, conn Conn) error {
		member, ok := conn.(*etcdConn)
		if !ok {
			return errors.ErrUnsupported
		}
		return use(ctx, Follower{member})
	})
}

// Revision returns the cluster's ID, and its revision by a linearizable read.
func (f Follower) Revision(ctx context.Context) (cluster uint64, revision int64, err error) {
	ctx, cancel := context.WithTimeout(ctx, ProbeTimeout)
	defer cancel()
	answer, err := f.conn.client.Get(clientv3.WithRequireLeader(ctx), probeKey)
	if err != nil {
		return 0, 0, err
	}
	return answer.Header.ClusterId, answer.Header.Revision, nil
}

// Changes visits the events of each revision from one on, as long as the member serves that cluster. Its error is never nil.
func (f Follower) Changes(ctx context.Context, cluster uint64, from int64, visit func([]*mvccpb.Event) error) error {
	// The other calls must not wait for a pause. Fixed windows save the pings with which gRPC would measure the link.
	conn, err := dialEtcd([]string{f.conn.url}, f.conn.credentials, grpc.WithContextDialer(connectPaced),
		grpc.WithStaticStreamWindowSize(watchWindow), grpc.WithStaticConnWindowSize(watchWindow))
	if err != nil {
		return err
	}
	defer conn.Close()
	// It asks for no fragments: the time that etcd takes to cut them grows with the square of the number of events.
	request := &pb.WatchCreateRequest{Key: []byte{0}, RangeEnd: []byte{0}, StartRevision: from}
	return conn.watch(ctx, request, func(answer *pb.WatchResponse) error {
		if answer.Header.GetClusterId() != cluster {
			return errors.New("the member now belongs to another cluster")
		}
		first := 0
		for i, e := range answer.Events {
			if i+1 < len(answer.Events) && answer.Events[i+1].Kv.ModRevision == e.Kv.ModRevision {
				continue
			}
			if err := visit(answer.Events[first : i+1]); err != nil {
				return err
			}
			first = i + 1
		}
		return nil
	}, grpc.MaxCallRecvMsgSize(maxWatchResponse))
}

// LeaseTTL returns the seconds that a lease was granted; 0 if it is gone.
func (f Follower) LeaseTTL(ctx context.Context, id int64) (int64, error) {
	ctx, cancel := context.WithTimeout(ctx, ProbeTimeout)
	defer cancel()
	answer, err := f.conn.client.TimeToLive(ctx, clientv3.LeaseID(id))
	if err != nil {
		return 0, err
	}
	return max(answer.GrantedTTL, 0), nil
}

// ErrNotCompacted means that etcd may have to read its database for a hash.
var ErrNotCompacted = errors.New("no later revision has been compacted yet")

// Hash returns the hash of an earlier compaction. It asks only once a later one has begun, since etcd then answers from
// memory or fails. Before that it may read its whole database, and would apply no writes meanwhile.
func (f Follower) Hash(ctx context.Context, revision int64) (Hash, error) {
	ctx, cancel := context.WithTimeout(ctx, ProbeTimeout)
	defer cancel()
	_, hash, err := hashOf(ctx, f.conn, revision, false)
	return hash, err
}
