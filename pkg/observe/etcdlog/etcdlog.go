package etcdlog

import (
	"bufio"
	"bytes"
	"errors"
	"io"
	"strconv"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/diagnosis"
)

// events lists how each message begins, and the field that has its duration. A closing quote makes the match exact.
var events = []struct {
	message, duration string
	kind              diagnosis.EventKind
}{
	{"apply request took too long", `took":`, diagnosis.SlowApply},
	{"slow fdatasync", `took":`, diagnosis.SlowSync},
	{"leader failed to send out heartbeat on time", `exceeded-duration":`, diagnosis.LateHeartbeat},
	{"prober found high clock drift", `clock-drift":`, diagnosis.ClockDrift},
	// The same failure is also logged as "failed to send database snapshot to writer".
	{`failed to send database snapshot"`, "", diagnosis.SnapshotFailed},
	{"failed to send merged snapshot", "", diagnosis.SnapshotFailed},
	{"starting an etcd server", "", diagnosis.Restart},
}

const (
	// lineBytes is how much of a line is looked at. The fields that count come before those that can be long.
	lineBytes = 64 << 10
	// maxTerms bounds how many terms are remembered in order to count each once.
	maxTerms = 1 << 16
)

// Member collects the log files of one member, in any order. The zero value is ready.
type Member struct {
	log diagnosis.Log
	// elected has the first line of each term. A member that restarts logs the election of the current term again.
	elected map[uint64]time.Time
	// spans has the times that were read of each file.
	spans map[string]span
	// entries counts the lines that etcd wrote.
	entries int
}

type span struct{ from, to time.Time }

func (s *span) add(at time.Time) {
	if s.from.IsZero() || at.Before(s.from) {
		s.from = at
	}
	s.to = diagnosis.Later(s.to, at)
}

// Read adds a file. Files with the same name are copies of one log, and the time that they share counts once. What was
// read before an error counts.
func (m *Member) Read(name string, from io.Reader) error {
	if m.spans == nil {
		m.spans, m.elected = map[string]span{}, map[uint64]time.Time{}
	}
	known := m.spans[name]
	read := known
	var times clock
	defer func() { m.spans[name] = read }()
	for in := bufio.NewReaderSize(from, lineBytes); ; {
		line, err := in.ReadSlice('\n')
		if at := times.timeOf(line); at.After(earliest) && at.Before(latest) && (at.After(known.to) || at.Before(known.from)) {
			read.add(at)
			m.count(line, at)
		}
		for errors.Is(err, bufio.ErrBufferFull) {
			_, err = in.ReadSlice('\n')
		}
		if errors.Is(err, io.EOF) {
			return nil
		}
		if err != nil {
			return err
		}
	}
}

// Log returns the summary after the last file, or nil if no line was etcd's.
func (m *Member) Log() *diagnosis.Log {
	if m.entries == 0 {
		return nil
	}
	m.flush()
	var all span
	for _, s := range m.spans {
		if !s.from.IsZero() {
			all.add(s.from)
			all.add(s.to)
		}
	}
	m.log.From, m.log.To = all.from.UTC(), all.to.UTC()
	return &m.log
}

func (m *Member) flush() {
	for _, at := range m.elected {
		m.log.Add(diagnosis.Election, at, 0)
	}
	clear(m.elected)
}

func (m *Member) count(line []byte, at time.Time) {
	message := after(line, `msg":`)
	if message == nil {
		return
	}
	m.entries++
	for _, e := range events {
		if begins(message, e.message) {
			var took time.Duration
			if e.duration != "" {
				took = durationOf(value(after(message, e.duration)))
			}
			m.log.Add(e.kind, at, took)
			return
		}
	}
	// "raft.node: A elected leader B at term N", "… changed leader from B to C at term N", "… lost leader B at term N",
	// or "A became leader at term N".
	if _, rest, _ := bytes.Cut(message, []byte(" ")); !begins(message, "raft.node: ") && !begins(rest, "became leader at term ") {
		return
	}
	what, number, _ := bytes.Cut(value(message), []byte(" at term "))
	term, err := strconv.ParseUint(string(number), 10, 64)
	if err != nil || bytes.Contains(what, []byte(" lost leader ")) {
		return
	}
	if len(m.elected) == maxTerms {
		m.flush()
	}
	if first, ok := m.elected[term]; !ok || at.Before(first) {
		m.elected[term] = at
	}
}

// A line with a time outside this range is damaged.
var earliest, latest = time.Unix(0, 0), time.Unix(1<<35, 0)

// clock reads the times of lines, to the second. It parses each minute only once.
type clock struct {
	minute [len("2006-01-02T15:04:")]byte
	start  time.Time
}

// timeOf takes the time before the line, or else etcd's own. It is zero without either.
func (c *clock) timeOf(line []byte) time.Time {
	if !begins(line, "{") {
		if at := c.parse(line); !at.IsZero() {
			return at
		}
	}
	stamp := value(after(line, `"ts":`))
	if at := c.parse(stamp); !at.IsZero() || len(stamp) == 0 {
		return at
	}
	if seconds, err := strconv.ParseFloat(string(stamp), 64); err == nil {
		return time.Unix(int64(seconds), 0)
	}
	return time.Time{}
}

// parse reads the time that text begins with.
func (c *clock) parse(text []byte) time.Time {
	const n = len(c.minute)
	if len(text) < n+2 || text[n-1] != ':' || text[n]-'0' > 5 || text[n+1]-'0' > 9 {
		return time.Time{}
	}
	if [n]byte(text) != c.minute {
		stamp, _, _ := bytes.Cut(text, []byte(" "))
		at, err := time.Parse(time.RFC3339, string(stamp))
		if err != nil {
			// etcd writes its time zone without a colon.
			if at, err = time.Parse("2006-01-02T15:04:05Z0700", string(stamp)); err != nil {
				return time.Time{}
			}
		}
		c.minute, c.start = [n]byte(text), at.Truncate(time.Minute)
	}
	return c.start.Add(time.Duration(10*(text[n]-'0')+text[n+1]-'0') * time.Second)
}

// durationOf reads "1.5s", or the plain seconds of zap's default encoder. Anything else is 0.
func durationOf(text []byte) time.Duration {
	// Most are like "212.345678ms", and ParseDuration is slow.
	if len(text) > 6 && text[3] == '.' && bytes.HasSuffix(text, []byte("ms")) {
		ms, _ := strconv.Atoi(string(text[:3]))
		return time.Duration(ms) * time.Millisecond
	}
	if !bytes.HasSuffix(text, []byte("s")) {
		text = append(bytes.Clone(text), 's')
	}
	took, _ := time.ParseDuration(string(text))
	return took
}

func begins(text []byte, prefix string) bool {
	return len(text) >= len(prefix) && string(text[:len(prefix)]) == prefix
}

// after returns the line from the value of a key on, or nil. Within JSON strings quotes are escaped, so no key matches there.
func after(line []byte, key string) []byte {
	_, rest, _ := bytes.Cut(line, []byte(key))
	for len(rest) > 0 && (rest[0] == ' ' || rest[0] == '"') {
		rest = rest[1:]
	}
	return rest
}

// value returns the string or number that text begins with, or nil if the line is cut within it.
func value(text []byte) []byte {
	for i, c := range text {
		if c == '"' || c == ',' || c == '}' {
			return text[:i]
		}
	}
	return nil
}
