package diagnosis

import (
	"cmp"
	"maps"
	"slices"
	"time"
)

// EventKind is something that etcd logs.
type EventKind string

// The kinds of events, each with the message that etcd logs for it.
const (
	// SlowSync is "slow fdatasync".
	SlowSync EventKind = "SlowSync"
	// SlowApply is "apply request took too long".
	SlowApply EventKind = "SlowApply"
	// LateHeartbeat is "leader failed to send out heartbeat on time".
	LateHeartbeat EventKind = "LateHeartbeat"
	// Election is "elected leader" or "changed leader from", once for each term.
	Election EventKind = "Election"
	// ClockDrift is "prober found high clock drift".
	ClockDrift EventKind = "ClockDrift"
	// SnapshotFailed is "failed to send database snapshot" or "failed to send merged snapshot".
	SnapshotFailed EventKind = "SnapshotFailed"
	// Restart is "starting an etcd server".
	Restart EventKind = "Restart"
	// LeaderLost is "lost leader". A member that is cut off for a moment logs it, and the term stays.
	LeaderLost EventKind = "LeaderLost"
	// Defragmentation is "finished defragmenting". What is slow during one is not counted.
	Defragmentation EventKind = "Defragmentation"
	// SlowCompaction is "finished scheduled compaction" after a second or more.
	SlowCompaction EventKind = "SlowCompaction"
)

// The kinds of events that a Log notes, but that are on no timeline.
const (
	// LargeRead is a slow request whose answer has LargeReadBytes or more.
	LargeRead EventKind = "LargeRead"
	// Serving is "ready to serve client requests".
	Serving EventKind = "Serving"
	// Stopped is "received signal; shutting down".
	Stopped EventKind = "Stopped"
	// PeerActive is "peer became active" or "established TCP streaming connection".
	PeerActive EventKind = "PeerActive"
	// LeaderKnown is any line that names a new leader, also in a term that had one.
	LeaderKnown EventKind = "LeaderKnown"
)

// maxBuckets bounds the memory that one kind of event takes in a Log.
const maxBuckets = 2048

// Log summarizes the logs of one member, current and previous, in bounded memory. It is not safe for concurrent use.
type Log struct {
	// Member is the name of the member, which is that of its node.
	Member string
	// File is the log file, or the directory of several.
	File string
	// From and To are the times of the first and the last line, of any kind.
	From, To time.Time
	// ID is the member's ID, if the log gives it.
	ID uint64
	// Host is what else is known of the host that has the file.
	Host Host

	series   map[EventKind]*series
	messages map[Line]*message
}

// Bucket counts the events of one kind that lie close together in time.
type Bucket struct {
	Kind  EventKind `json:"kind"`
	First time.Time `json:"first"`
	Last  time.Time `json:"last"`
	Count int       `json:"count"`
	// Worst is the longest duration that the events report, in nanoseconds in JSON; 0 if they report none.
	Worst time.Duration `json:"worstNanoseconds"`
}

// series holds buckets by the interval that they fall in.
type series struct {
	width   time.Duration
	buckets map[int64]Bucket
}

// Add counts one event. Events may come in any order. took is the duration or drift that the line reports, or 0.
func (l *Log) Add(kind EventKind, at time.Time, took time.Duration) {
	if l.series == nil {
		l.series = map[EventKind]*series{}
	}
	s := l.series[kind]
	if s == nil {
		s = &series{width: time.Minute, buckets: map[int64]Bucket{}}
		l.series[kind] = s
	}
	at = at.UTC()
	s.add(Bucket{Kind: kind, First: at, Last: at, Count: 1, Worst: took.Abs()})
	for len(s.buckets) > maxBuckets {
		fine := s.buckets
		s.width, s.buckets = 2*s.width, map[int64]Bucket{}
		for _, b := range fine {
			s.add(b)
		}
	}
}

func (s *series) add(b Bucket) {
	key := b.First.Unix() / int64(s.width/time.Second)
	s.buckets[key] = s.buckets[key].merge(b)
}

func (b Bucket) merge(other Bucket) Bucket {
	if b.Count == 0 {
		return other
	}
	if other.First.Before(b.First) {
		b.First = other.First
	}
	b.Last = Later(b.Last, other.Last)
	b.Count, b.Worst = b.Count+other.Count, max(b.Worst, other.Worst)
	return b
}

// Buckets returns the events of all kinds, oldest first. A bucket spans a minute, or more in a long log.
func (l *Log) Buckets() []Bucket {
	all := []Bucket{}
	for _, s := range l.series {
		all = slices.AppendSeq(all, maps.Values(s.buckets))
	}
	slices.SortFunc(all, func(a, b Bucket) int { return cmp.Or(a.First.Compare(b.First), cmp.Compare(a.Kind, b.Kind)) })
	return all
}
