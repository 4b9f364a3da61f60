package etcd

import (
	"context"
	"maps"
	"slices"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	clientv3 "go.etcd.io/etcd/client/v3"
	"google.golang.org/grpc"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
)

// Client returns etcd's own client on this connection. It has only the calls that the player makes.
func (c *Conn) Client() *clientv3.Client {
	client, calls := clientv3.NewCtxClient(context.Background()), rpc{conn: c}
	client.KV = clientv3.NewKVFromKVClient(calls, client)
	client.Cluster = clientv3.NewClusterFromClusterClient(calls, client)
	client.Maintenance = clientv3.NewMaintenanceFromMaintenanceClient(calls, client)
	return client
}

type rpc struct {
	pb.KVClient
	pb.ClusterClient
	pb.MaintenanceClient
	conn *Conn
}

func (s *Server) responseHeader() *pb.ResponseHeader {
	return &pb.ResponseHeader{ClusterId: ClusterID, MemberId: uint64(s.ID), Revision: s.revision()}
}

func (r rpc) Range(ctx context.Context, q *pb.RangeRequest, _ ...grpc.CallOption) (*pb.RangeResponse, error) {
	steps := []step{unblocked}
	if !q.Serializable {
		steps = []step{votes, current()}
	}
	return call(ctx, r.conn, "get", func(s *Server) *pb.RangeResponse {
		answer, keys := &pb.RangeResponse{Header: s.responseHeader()}, []string{string(q.Key)}
		if len(q.RangeEnd) > 0 {
			keys = slices.DeleteFunc(slices.Sorted(maps.Keys(s.keys)), func(k string) bool { return k < string(q.Key) || k >= string(q.RangeEnd) })
		}
		for _, key := range keys {
			if kv := s.keys[key]; kv != nil {
				answer.Kvs = append(answer.Kvs, kv)
			}
		}
		return answer
	}, steps...)
}

func (r rpc) Put(ctx context.Context, q *pb.PutRequest, _ ...grpc.CallOption) (*pb.PutResponse, error) {
	put := &command{apply: func(s *Server) error { s.put(string(q.Key), q.Value); return nil }}
	return call(ctx, r.conn, "put", func(*Server) *pb.PutResponse {
		return &pb.PutResponse{Header: &pb.ResponseHeader{Revision: put.revision}}
	}, votes, put.propose(nil))
}

func (r rpc) Compact(ctx context.Context, q *pb.CompactionRequest, _ ...grpc.CallOption) (*pb.CompactionResponse, error) {
	return &pb.CompactionResponse{}, r.conn.Compact(ctx, q.Revision)
}

func (r rpc) Status(ctx context.Context, _ *pb.StatusRequest, _ ...grpc.CallOption) (*pb.StatusResponse, error) {
	return call(ctx, r.conn, "status", func(s *Server) *pb.StatusResponse {
		return &pb.StatusResponse{
			Header: s.responseHeader(), Leader: uint64(s.Leader()), IsLearner: s.isLearner(), RaftAppliedIndex: s.applied, DbSize: s.fileBytes,
		}
	}, unblocked)
}

func (r rpc) MemberList(ctx context.Context, _ *pb.MemberListRequest, _ ...grpc.CallOption) (*pb.MemberListResponse, error) {
	list, err := r.conn.OwnList(ctx)
	answer := &pb.MemberListResponse{}
	for _, m := range list.Members {
		answer.Members = append(answer.Members, &pb.Member{ID: uint64(m.ID), Name: m.Name, PeerURLs: m.PeerURLs, IsLearner: m.Learner})
	}
	return answer, err
}

func (r rpc) HashKV(ctx context.Context, q *pb.HashKVRequest, _ ...grpc.CallOption) (*pb.HashKVResponse, error) {
	_, hash, err := r.conn.Hash(ctx, q.Revision)
	return &pb.HashKVResponse{Hash: hash.Sum}, err
}

func (r rpc) MoveLeader(ctx context.Context, q *pb.MoveLeaderRequest, _ ...grpc.CallOption) (*pb.MoveLeaderResponse, error) {
	return &pb.MoveLeaderResponse{}, r.conn.MoveLeader(ctx, facts.MemberID(q.TargetID))
}

func (r rpc) MemberRemove(ctx context.Context, q *pb.MemberRemoveRequest, _ ...grpc.CallOption) (*pb.MemberRemoveResponse, error) {
	return &pb.MemberRemoveResponse{}, r.conn.Remove(ctx, facts.MemberID(q.ID))
}
