package etcdclient

import (
	"context"
	"crypto/tls"
	"errors"
	"io"
	"net"
	"strings"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	clientv3 "go.etcd.io/etcd/client/v3"
	"go.uber.org/zap"
	"google.golang.org/grpc"
	"google.golang.org/grpc/backoff"
	"google.golang.org/grpc/connectivity"
	"google.golang.org/grpc/credentials"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
)

const (
	// probeKey is what etcdctl's own health check reads; it need not exist.
	probeKey = "health"
	// maxAnswerBytes bounds what an endpoint can make this process hold. A list of a hundred members is a few KiB.
	maxAnswerBytes = 4 << 20
	oneAttempt     = 1
)

// How a member that fell silent is noticed while nothing is asked of it. Both tests belong to the connection: etcd counts
// no call.
const (
	// PingEvery and PingTimeout are for HTTP/2 pings, which the member's process answers. gRPC sends none in shorter
	// intervals, and etcd would hang up if more than two came within its --grpc-keepalive-min-time (5 s), or while no
	// call is open.
	PingEvery   = 10 * time.Second
	PingTimeout = ProbeTimeout
	// A host that is gone or cut off does not acknowledge what TCP sends either. While nothing else is on its way the
	// kernel asks from the first of these times on, and gives up when several in a row were not answered.
	segmentAfter = time.Second
	segmentEvery = time.Second
	segments     = 2
)

// dialer makes the TCP connections to members.
var dialer = net.Dialer{KeepAliveConfig: net.KeepAliveConfig{
	Enable: true, Idle: segmentAfter, Interval: segmentEvery, Count: segments,
}}

// connection hides from gRPC that it is one of TCP, which would get PingTimeout as its TCP_USER_TIMEOUT: that overrides the
// number of segments, and would end calls that have a deadline of their own. It keeps the port of this end out of errors:
// they become messages of conditions, and would be written anew for each connection (rule R9.1).
type connection struct{ net.Conn }

func (c connection) Read(to []byte) (int, error) {
	n, err := c.Conn.Read(to)
	return n, withoutSource(err)
}

func (c connection) Write(from []byte) (int, error) {
	n, err := c.Conn.Write(from)
	return n, withoutSource(err)
}

func withoutSource(err error) error {
	var failed *net.OpError
	if !errors.As(err, &failed) {
		return err
	}
	here := *failed
	here.Source = nil
	return &here
}

func connect(ctx context.Context, address string) (net.Conn, error) {
	conn, err := dialer.DialContext(ctx, "tcp", address)
	if err != nil {
		return nil, err
	}
	return connection{conn}, nil
}

// DialEtcd is the Dialer to real members, through etcd's client.
//
// That client would retry a change when the member answers "cancelled", and reads for as long as the deadline allows;
// here each call is one attempt. It would also wait for a member that cannot be reached until the deadline; here a
// refused connection fails the call.
func DialEtcd(clientURLs []string, load func() (*tls.Config, error)) (Conn, error) {
	conn, err := dialEtcd(clientURLs, load)
	if err != nil {
		return nil, err
	}
	return conn, nil
}

func dialEtcd(clientURLs []string, load func() (*tls.Config, error), more ...grpc.DialOption) (*etcdConn, error) {
	client, err := clientv3.New(clientv3.Config{
		Endpoints:          clientURLs,
		Logger:             zap.NewNop(),
		MaxUnaryRetries:    oneAttempt,
		MaxCallRecvMsgSize: maxAnswerBytes,
		// Pings without an open call are off, as etcd wants it.
		DialKeepAliveTime:    PingEvery,
		DialKeepAliveTimeout: PingTimeout,
		DialOptions: append([]grpc.DialOption{
			grpc.WithContextDialer(connect),
			grpc.WithTransportCredentials(perHandshake{credentials.NewTLS(nil), load}),
			grpc.WithUnaryInterceptor(failFast),
			// Members are neighbours; a proxy that the environment names is for the world outside.
			grpc.WithNoProxy(),
			grpc.WithConnectParams(grpc.ConnectParams{Backoff: backoff.DefaultConfig, MinConnectTimeout: ProbeTimeout}),
		}, more...),
	})
	if err != nil {
		return nil, err
	}
	// The Maintenance that the client brings opens a connection of its own for each Status.
	maintenance := clientv3.NewMaintenanceFromMaintenanceClient(
		clientv3.RetryMaintenanceClient(client, client.ActiveConnection()), client)
	return &etcdConn{client: client, maintenance: maintenance, url: clientURLs[0], credentials: load}, nil
}

func failFast(ctx context.Context, method string, req, reply any, cc *grpc.ClientConn, invoke grpc.UnaryInvoker, opts ...grpc.CallOption) error {
	return invoke(ctx, method, req, reply, cc, append(opts, grpc.WaitForReady(false))...)
}

// perHandshake makes each TLS handshake with a configuration of its own.
type perHandshake struct {
	credentials.TransportCredentials
	load func() (*tls.Config, error)
}

func (p perHandshake) ClientHandshake(ctx context.Context, authority string, conn net.Conn) (net.Conn, credentials.AuthInfo, error) {
	config, err := p.load()
	if err != nil {
		return nil, nil, err
	}
	return credentials.NewTLS(config).ClientHandshake(ctx, authority, conn)
}

// Clone returns p. The embedded Clone would drop ClientHandshake.
func (p perHandshake) Clone() credentials.TransportCredentials { return p }

type etcdConn struct {
	client      *clientv3.Client
	maintenance clientv3.Maintenance
	url         string
	credentials func() (*tls.Config, error)
}

func (c *etcdConn) List(ctx context.Context) (MemberList, error) {
	return c.list(clientv3.WithRequireLeader(ctx))
}

func (c *etcdConn) OwnList(ctx context.Context) (MemberList, error) {
	return c.list(ctx, clientv3.WithSerializable())
}

func (c *etcdConn) list(ctx context.Context, options ...clientv3.OpOption) (MemberList, error) {
	answer, err := c.client.MemberList(ctx, options...)
	if err != nil {
		return MemberList{}, err
	}
	header := headerOf(answer.Header)
	list := MemberList{ClusterID: header.ClusterID, AnsweredBy: header.Member}
	for _, m := range answer.Members {
		list.Members = append(list.Members, Member{
			ID: facts.MemberID(m.ID), Name: m.Name, PeerURLs: m.PeerURLs, ClientURLs: m.ClientURLs, Learner: m.IsLearner,
		})
	}
	return list, nil
}

func (c *etcdConn) Hash(ctx context.Context, revision int64) (Header, Hash, error) {
	answer, err := c.maintenance.HashKV(ctx, "", revision)
	if err != nil {
		return Header{}, Hash{}, err
	}
	return headerOf(answer.Header), Hash{Sum: answer.Hash, Compacted: answer.CompactRevision}, nil
}

func (c *etcdConn) Read(ctx context.Context, linearizable bool) (Header, error) {
	var options []clientv3.OpOption
	if linearizable {
		ctx = clientv3.WithRequireLeader(ctx)
	} else {
		options = append(options, clientv3.WithSerializable())
	}
	answer, err := c.client.Get(ctx, probeKey, options...)
	if err != nil {
		return Header{}, err
	}
	return headerOf(answer.Header), nil
}

func (c *etcdConn) Get(ctx context.Context, key string) (string, error) {
	answer, err := c.client.Get(clientv3.WithRequireLeader(ctx), key)
	if err != nil || len(answer.Kvs) == 0 {
		return "", err
	}
	return string(answer.Kvs[0].Value), nil
}

func (c *etcdConn) Put(ctx context.Context, key, value string) error {
	_, err := c.client.Put(clientv3.WithRequireLeader(ctx), key, value)
	return err
}

func (c *etcdConn) Delete(ctx context.Context, key string) error {
	_, err := c.client.Delete(clientv3.WithRequireLeader(ctx), key)
	return err
}

func (c *etcdConn) Status(ctx context.Context) (Header, Status, error) {
	// This Maintenance has one connection and ignores the endpoint.
	answer, err := c.maintenance.Status(ctx, "")
	if err != nil {
		return Header{}, Status{}, err
	}
	return headerOf(answer.Header), Status{
		Leader:        facts.MemberID(answer.Leader),
		Version:       answer.Version,
		DatabaseBytes: answer.DbSize,
		DatabaseUsed:  answer.DbSizeInUse,
		DatabaseLimit: answer.DbSizeQuota,
		AppliedIndex:  answer.RaftAppliedIndex,
		Revision:      answer.Header.GetRevision(),
		Errors:        strings.Join(answer.Errors, "\n"),
	}, nil
}

func (c *etcdConn) Alarms(ctx context.Context) ([]Alarm, error) {
	answer, err := c.maintenance.AlarmList(clientv3.WithRequireLeader(ctx))
	if err != nil {
		return nil, err
	}
	var alarms []Alarm
	for _, a := range answer.Alarms {
		alarms = append(alarms, Alarm{Member: facts.MemberID(a.MemberID), Kind: AlarmKind(a.Alarm)})
	}
	return alarms, nil
}

func (c *etcdConn) Disarm(ctx context.Context, alarm Alarm) error {
	_, err := c.maintenance.AlarmDisarm(clientv3.WithRequireLeader(ctx), &clientv3.AlarmMember{MemberID: uint64(alarm.Member), Alarm: pb.AlarmType(alarm.Kind)})
	return err
}

func (c *etcdConn) Compact(ctx context.Context, revision int64) error {
	_, err := c.client.Compact(clientv3.WithRequireLeader(ctx), revision, clientv3.WithCompactPhysical())
	if errors.Is(err, rpctypes.ErrCompacted) {
		return nil
	}
	return err
}

func (c *etcdConn) Count(ctx context.Context, revision int64) (int64, error) {
	answer, err := c.client.Get(ctx, "\x00", clientv3.WithFromKey(), clientv3.WithCountOnly(), clientv3.WithRev(revision), clientv3.WithSerializable())
	if err != nil {
		return 0, err
	}
	return answer.Count, nil
}

func (c *etcdConn) Snapshot(ctx context.Context, to io.Writer) error {
	// It would go on receiving for as long as ctx.
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	// etcd's client would wait for a member that is down until the deadline, which is long for a snapshot.
	stream, err := pb.NewMaintenanceClient(c.client.ActiveConnection()).Snapshot(ctx, &pb.SnapshotRequest{})
	for err == nil {
		var part *pb.SnapshotResponse
		if part, err = stream.Recv(); errors.Is(err, io.EOF) {
			return nil
		}
		if err == nil {
			if _, err := to.Write(part.Blob); err != nil {
				return err
			}
		}
	}
	return clientv3.ContextError(ctx, err)
}

func (c *etcdConn) Defragment(ctx context.Context) error {
	_, err := pb.NewMaintenanceClient(c.client.ActiveConnection()).Defragment(ctx, &pb.DefragmentRequest{})
	return rpctypes.Error(err)
}

func (c *etcdConn) AddLearner(ctx context.Context, peerURLs []string) (facts.MemberID, error) {
	answer, err := c.client.MemberAddAsLearner(ctx, peerURLs)
	if err != nil {
		return 0, err
	}
	return facts.MemberID(answer.Member.ID), nil
}

func (c *etcdConn) Promote(ctx context.Context, id facts.MemberID) error {
	_, err := c.client.MemberPromote(ctx, uint64(id))
	return err
}

func (c *etcdConn) Remove(ctx context.Context, id facts.MemberID) error {
	_, err := c.client.MemberRemove(ctx, uint64(id))
	return err
}

func (c *etcdConn) MoveLeader(ctx context.Context, to facts.MemberID) error {
	_, err := c.maintenance.MoveLeader(ctx, uint64(to))
	return err
}

var errHangsUp = errors.New("the connection is ending")

// Attend watches a key with all of its events filtered out: an open call is what etcd ends by itself once the member has no
// leader, and what makes gRPC ping.
func (c *etcdConn) Attend(ctx context.Context, begun func(Header)) error {
	return c.watch(ctx, &pb.WatchCreateRequest{
		Key: []byte(probeKey), Filters: []pb.WatchCreateRequest_FilterType{pb.WatchCreateRequest_NOPUT, pb.WatchCreateRequest_NODELETE},
	}, func(answer *pb.WatchResponse) error {
		if answer.Created {
			begun(headerOf(answer.Header))
		}
		return nil
	})
}

// watch is not made through etcd's client, whose watches begin again by themselves. Its error is never nil.
func (c *etcdConn) watch(ctx context.Context, request *pb.WatchCreateRequest, take func(*pb.WatchResponse) error, options ...grpc.CallOption) error {
	ctx, leave := context.WithCancelCause(ctx)
	defer leave(nil)
	stream, err := pb.NewWatchClient(c.client.ActiveConnection()).Watch(clientv3.WithRequireLeader(ctx), options...)
	if err != nil {
		return rpctypes.Error(err)
	}
	// If sending fails, receiving returns the error.
	_ = stream.Send(&pb.WatchRequest{RequestUnion: &pb.WatchRequest_CreateRequest{CreateRequest: request}})
	for {
		answer, err := stream.Recv()
		switch {
		case err != nil && errors.Is(context.Cause(ctx), errHangsUp):
			return errHangsUp
		case err != nil:
			return rpctypes.Error(err)
		case answer.CompactRevision != 0:
			return Compacted(answer.CompactRevision)
		case answer.Canceled:
			return errors.New("the member closed the stream: " + answer.CancelReason)
		case answer.Created:
			// A stopping etcd sends GOAWAY, and then waits for open calls for up to its request timeout: 27 s on OpenShift.
			go func() {
				if c.client.ActiveConnection().WaitForStateChange(ctx, connectivity.Ready) {
					leave(errHangsUp)
				}
			}()
		}
		if err := take(answer); err != nil {
			return err
		}
	}
}

func (c *etcdConn) Broken() bool {
	state := c.client.ActiveConnection().GetState()
	return state == connectivity.TransientFailure || state == connectivity.Shutdown
}

func (c *etcdConn) Close() error { return c.client.Close() }

func headerOf(h *pb.ResponseHeader) Header {
	return Header{ClusterID: h.GetClusterId(), Member: facts.MemberID(h.GetMemberId())}
}
