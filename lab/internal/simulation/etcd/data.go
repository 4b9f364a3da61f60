package etcd

import (
	"hash/crc32"

	"go.etcd.io/etcd/api/v3/mvccpb"
	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
)

// Data is a member's data directory.
type Data struct {
	ID      facts.MemberID
	log     *raft.MemoryStorage
	config  raftpb.ConfState
	applied uint64
	members []etcdclient.Member
	removed map[facts.MemberID]bool
	alarms  []etcdclient.Alarm
	keys    map[string]*mvccpb.KeyValue
	// hashes has one for each revision.
	hashes []uint32
	// fileBytes is the size of the database, and usedBytes the part that a defragmentation leaves.
	fileBytes, usedBytes int64
}

const emptyDatabase = 4 << 20

// NewData returns the empty directory of a member that joins.
func NewData(id facts.MemberID) *Data {
	return &Data{
		ID: id, log: raft.NewMemoryStorage(), removed: map[facts.MemberID]bool{}, keys: map[string]*mvccpb.KeyValue{},
		hashes: []uint32{0, 0}, fileBytes: emptyDatabase, usedBytes: emptyDatabase,
	}
}

// Votes returns Raft's configuration, and the index up to which that holds.
func (d *Data) Votes() (raftpb.ConfState, uint64) { return d.config, d.applied }

func (d *Data) member(id facts.MemberID) *etcdclient.Member {
	return (&etcdclient.MemberList{Members: d.members}).Find(id)
}

func (d *Data) revision() int64 { return int64(len(d.hashes) - 1) }

func (d *Data) put(key string, value []byte) {
	d.hashes = append(d.hashes, crc32.Update(d.hashes[d.revision()], crc32.IEEETable, append([]byte(key), value[:min(len(value), 64)]...)))
	d.keys[key] = &mvccpb.KeyValue{Key: []byte(key), Value: value, ModRevision: d.revision()}
	d.usedBytes += int64(len(value))
	d.fileBytes = max(d.fileBytes, d.usedBytes)
}

// storage gives Raft the configuration that was applied last, where etcd has a snapshot.
type storage struct {
	*raft.MemoryStorage
	config raftpb.ConfState
}

func (s storage) InitialState() (raftpb.HardState, raftpb.ConfState, error) {
	hard, _, err := s.MemoryStorage.InitialState()
	return hard, s.config, err
}
