package etcdlog

import (
	"bufio"
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"regexp"
	"strconv"
	"strings"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/diagnosis"
)

// events lists how each message begins, the field that has its duration, and what its plain form contains before that. A
// closing quote makes the match exact.
var events = []struct {
	message, duration, plain string
	kind                     diagnosis.EventKind
}{
	{"apply request took too long", `took":`, "took too long (", diagnosis.SlowApply},
	{"slow fdatasync", `took":`, "sync duration of ", diagnosis.SlowSync},
	{"leader failed to send out heartbeat on time", `exceeded-duration":`, "s timeout for ", diagnosis.LateHeartbeat},
	{"prober found high clock drift", `clock-drift":`, "is too high [", diagnosis.ClockDrift},
	// The same failure is also logged as "failed to send database snapshot to writer".
	{`failed to send database snapshot"`, "", "] failed to be sent out", diagnosis.SnapshotFailed},
	{"failed to send merged snapshot", "", "failed to send merged snapshot", diagnosis.SnapshotFailed},
	{"starting an etcd server", "", "etcd Version: ", diagnosis.Restart},
	{"finished scheduled compaction", `took":`, "finished scheduled compaction", diagnosis.SlowCompaction},
	{`defragmenting"`, "", "starting to defragment", defragmenting},
	{"finished defragmenting", `took":`, "finished defragmenting", diagnosis.Defragmentation},
	{`defragmented"`, `took":`, "defragmented storage", diagnosis.Defragmentation},
	{"ready to serve client requests", "", "ready to serve client requests", diagnosis.Serving},
	{"received signal; shutting down", "", " signal, shutting down", diagnosis.Stopped},
	{"peer became active", "", " became active", diagnosis.PeerActive},
	{"established TCP streaming", "", "established a TCP streaming", diagnosis.PeerActive},
}

// defragmenting is the start of a defragmentation.
const defragmenting diagnosis.EventKind = "defragmenting"

const (
	// lineBytes is how much of a line is looked at. The fields that count come before those that can be long.
	lineBytes = 64 << 10
	// maxTerms bounds how many terms are remembered in order to count each once.
	maxTerms = 1 << 16
	// pauseTimeout is how long a defragmentation or an election whose end is not logged explains slow requests.
	pauseTimeout = 5 * time.Minute
)

// Member collects the log files of one member, in any order. The zero value is ready.
type Member struct {
	log diagnosis.Log
	// elected has the first line of each term. A member that restarts logs the election of the current term again.
	elected map[uint64]time.Time
	// spans has the times that were read of each file.
	spans map[string]span
	// entries counts the lines that etcd wrote, and others those with a time in another format. ofClient counts the
	// entries that any client of etcd may write too.
	entries, others, ofClient int
	// busy is the last defragmentation in the file that is being read, and leaderless the last wait for a leader.
	busy, leaderless span
	// identified is the time of the line that the ID is from, and newest that of etcd's last line.
	identified, newest time.Time
	// said is the line that was kept last, or a fatal one of the same second.
	said diagnosis.Line
	// process is the one that said it, and exited the last that systemd has reported.
	process, exited string
}

type span struct{ from, to time.Time }

func (s *span) add(at time.Time) {
	if s.from.IsZero() || at.Before(s.from) {
		s.from = at
	}
	s.to = diagnosis.Later(s.to, at)
}

// delays reports whether what a line reports as slow overlaps with the span.
func (s span) delays(l diagnosis.Line) bool {
	return !s.to.IsZero() && !l.At.Before(s.from) && !l.At.Add(-l.Took).After(s.to)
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
	var at time.Time
	m.busy, m.leaderless = span{}, span{}
	for in := bufio.NewReaderSize(lineEnds{from}, lineBytes); ; {
		line, err := in.ReadSlice('\n')
		line = unwrapped(line)
		own := times.timeOf(line)
		if own.Before(afterJournal) && at.After(afterJournal) {
			// Among lines that have a year, this is one of Go's runtime.
			own = time.Time{}
		}
		if !own.IsZero() {
			at = own
		} else if at.IsZero() && recordIn(line).letter == 'f' {
			// With an unknown flag, etcd exits before it has logged any time.
			at = afterJournal.AddDate(-1, 0, 0)
		}
		if at.After(earliest) && at.Before(latest) && (at.After(known.to) || at.Before(known.from)) {
			// Go's runtime prints no time.
			if e := recordIn(line); len(e.message) > 0 && (!own.IsZero() || e.plain) {
				m.count(e, at)
			} else if !own.IsZero() {
				m.others++
			}
			read.add(at)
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

// unwrapped returns the line of etcd that Docker, the journal, a log store or a supervisor such as k0s has quoted in one
// of its own. A damaged line is skipped.
func unwrapped(line []byte) []byte {
	if bytes.Contains(line[:min(len(line), 64)], []byte(`{"level"`)) && bytes.Contains(line[:min(len(line), 96)], []byte(`"ts":`)) {
		return line
	}
	if _, cell, inCSV := bytes.Cut(line, []byte(`"{""`)); inCSV {
		return append([]byte(`{"`), bytes.ReplaceAll(cell, []byte(`""`), []byte(`"`))...)
	}
	if bytes.Contains(line, []byte(`"__REALTIME_TIMESTAMP"`)) {
		var entry struct {
			Micros  int64  `json:"__REALTIME_TIMESTAMP,string"`
			Tag     string `json:"SYSLOG_IDENTIFIER"`
			PID     string `json:"_PID"`
			Message string
		}
		_ = json.Unmarshal(line, &entry)
		line = fmt.Appendf(nil, "%s %s[%s]: %s", time.UnixMicro(entry.Micros).UTC().Format(time.RFC3339), entry.Tag, entry.PID, entry.Message)
	}
	quoted, wrapped := bytes.CutPrefix(line, []byte(`{"log":`))
	if i := bytes.Index(line, []byte(`"{\"level`)); i >= 0 {
		quoted, wrapped = line[i:], true
	}
	if wrapped {
		var text string
		_ = json.NewDecoder(bytes.NewReader(quoted)).Decode(&text)
		line = []byte(text)
	}
	return fromConsole(line)
}

// consoleHead matches the time, the level, the logger and the caller. A terminal turns the tabs between them into spaces.
var consoleHead = regexp.MustCompile(`(20\d\d-\S+)\s+(debug|info|warn|error|panic|fatal)\s+(?:\S+\s+)?\S+\.go:\d+\s+`)

// fromConsole returns a line of --log-format console as JSON, and any other as it is.
func fromConsole(line []byte) []byte {
	if !bytes.Contains(line, []byte(".go:")) || bytes.Contains(line, []byte(`"msg":`)) {
		return line
	}
	at := consoleHead.FindSubmatchIndex(line)
	if at == nil {
		return line
	}
	message, fields, _ := bytes.Cut(line[at[1]:], []byte(`{"`))
	return fmt.Appendf(nil, `{"level":%q,"ts":%q,"msg":%q,"%s`, line[at[4]:at[5]], line[at[2]:at[3]],
		bytes.TrimSpace(message), bytes.ReplaceAll(fields, []byte(`": `), []byte(`":`)))
}

// lineEnds turns each carriage return into a line feed.
type lineEnds struct{ io.Reader }

func (r lineEnds) Read(p []byte) (int, error) {
	n, err := r.Reader.Read(p)
	for rest := p[:n]; ; {
		i := bytes.IndexByte(rest, '\r')
		if i < 0 {
			return n, err
		}
		rest[i], rest = '\n', rest[i+1:]
	}
}

// HasEntries reports whether any line was etcd's.
func (m *Member) HasEntries() bool { return m.entries > m.ofClient }

// Unparsed returns the number of lines that have a time but no known format, if those are most.
func (m *Member) Unparsed() int {
	if m.others <= m.entries {
		return 0
	}
	return m.others
}

// Log returns the summary after the last file, or nil if no line was etcd's. It names the member if the log does.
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
	if m.Unparsed() > 0 {
		// A journal goes on after etcd has exited.
		all.to = m.newest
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

func (m *Member) count(e record, at time.Time) {
	m.newest = diagnosis.Later(m.newest, at)
	// Traces are half of a slow member's log, and repeat its slow requests.
	if m.entries++; begins(e.message, "trace[") {
		return
	}
	if begins(e.message, "retrying of unary invoker") || begins(e.message, handshakeFailed) {
		m.ofClient++
	}
	for i := range events {
		if event := &events[i]; e.plain && bytes.Contains(e.message, []byte(event.plain)) || !e.plain && begins(e.message, event.message) {
			var took time.Duration
			if event.duration != "" {
				took = e.took(event.duration, event.plain)
			}
			m.event(e, diagnosis.Line{Kind: event.kind, At: at, Took: took})
			return
		}
	}
	_, rest, _ := bytes.Cut(e.message, []byte(" "))
	if begins(e.message, "raft.node: ") || begins(rest, "became leader at term ") {
		m.leader(e, at)
	} else if level := e.level(); level > diagnosis.LevelInfo || e.mayMeanTrouble() {
		// Messages to a peer that is known to be away are dropped too.
		if !bytes.Contains(e.message, []byte(`"remote-peer-active":false`)) {
			m.keep(e, diagnosis.Line{Level: level, Text: e.text(), Peer: e.peer(), At: at})
		}
		m.identify(idOf(after(e.line, `"local-member-id":`)), at)
	} else if begins(e.message, "published local member") {
		m.identify(idOf(after(e.line, `"local-member-id":`)), at)
	}
}

func (m *Member) keep(e record, l diagnosis.Line) {
	follows := l.At.Sub(m.said.At).Abs() <= time.Second
	switch {
	case strings.HasPrefix(l.Text, systemd) && follows:
		// The journal shows no level, so only systemd's line marks the one before it as fatal.
		l.Text, m.exited = m.said.Text, m.process
	case follows && e.letter == unknownLevel && m.exited != "" && e.process() == m.exited:
		// The journal can have the last lines of a process after its exit.
		l.Level = diagnosis.LevelFatal
	case strings.Contains(l.Text, "is starting a new election"):
		m.leaderless = span{l.At, l.At.Add(pauseTimeout)}
	}
	if m.log.Note(l); m.said.Level != diagnosis.LevelFatal || !follows {
		m.said, m.process = l, e.process()
	}
}

func (m *Member) identify(id uint64, at time.Time) {
	if id != 0 && !at.Before(m.identified) {
		m.log.ID, m.identified = id, at
	}
}

func (m *Member) event(e record, l diagnosis.Line) {
	switch l.Kind {
	case defragmenting:
		m.busy, l.Kind = span{l.At, l.At.Add(pauseTimeout)}, diagnosis.Defragmentation
		m.log.Note(l)
		return
	case diagnosis.Defragmentation:
		// What has queued up is logged in the moments after.
		m.busy = span{l.At.Add(-l.Took - time.Second), l.At.Add(2 * time.Second)}
		m.log.Note(l)
	case diagnosis.SlowApply, diagnosis.SlowSync, diagnosis.LateHeartbeat:
		if m.busy.delays(l) || l.Kind == diagnosis.SlowApply && (m.leaderless.delays(l) || e.isProbe()) {
			return
		}
		if text := e.largeRead(); text != "" {
			m.log.Note(diagnosis.Line{Kind: diagnosis.LargeRead, Text: text, At: l.At, Took: l.Took})
		}
	case diagnosis.SlowCompaction:
		if l.Took < time.Second || m.busy.delays(l) {
			return
		}
	case diagnosis.Restart:
		m.log.Member = cmp.Or(unquoted(after(e.line, `"name":`)), m.log.Member)
		m.log.Note(l)
	case diagnosis.ClockDrift, diagnosis.SnapshotFailed:
		l.Peer = e.peer()
		m.log.Note(l)
	case diagnosis.Serving, diagnosis.Stopped, diagnosis.PeerActive:
		l.Peer = e.peer()
		m.log.Note(l)
		return
	}
	m.log.Add(l.Kind, l.At, l.Took)
}

// leader takes "raft.node: A elected leader B at term N", "… changed leader from B to C at term N", "… lost leader B at
// term N", or "A became leader at term N".
func (m *Member) leader(e record, at time.Time) {
	what, number, _ := strings.Cut(strings.TrimPrefix(e.text(), "raft.node: "), " at term ")
	term, err := strconv.ParseUint(number, 10, 64)
	if err != nil {
		return
	}
	m.identify(idOf([]byte(what)), at)
	if strings.Contains(what, " lost leader ") {
		m.leaderless = span{at, at.Add(pauseTimeout)}
		m.log.Add(diagnosis.LeaderLost, at, 0)
		return
	}
	if m.leaderless.to.After(at) {
		m.leaderless.to = at.Add(time.Second)
	}
	m.log.Note(diagnosis.Line{Kind: diagnosis.LeaderKnown, At: at})
	if len(m.elected) == maxTerms {
		m.flush()
	}
	if first, ok := m.elected[term]; !ok || at.Before(first) {
		m.elected[term] = at
	}
}

// A line with a time outside this range is damaged.
var earliest, latest = time.Unix(0, 0), time.Unix(1<<35, 0)

var afterJournal = time.Date(journalYear+1, 1, 1, 0, 0, 0, 0, time.UTC)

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
	if len(stamp) == 0 {
		return plainTimeOf(line)
	}
	if at := c.parse(stamp); !at.IsZero() {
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
