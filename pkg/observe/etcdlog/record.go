package etcdlog

import (
	"bytes"
	"cmp"
	"fmt"
	"regexp"
	"strconv"
	"strings"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/diagnosis"
	"github.com/openshift/cluster-etcd-operator/pkg/internal/names"
)

// maxText bounds what is kept of a message.
const maxText = 1000

// record is a line that etcd wrote.
type record struct {
	line []byte
	// message is the line from its message on. Fields are looked for in the whole line: `jq -S` puts some before it.
	message []byte
	// plain says that it is not JSON, but in the format of etcd 3.4 and earlier, or from Go's runtime.
	plain bool
	// letter is the first one of a plain line's level. The journal does not show it.
	letter byte
}

// fatal are the beginnings of what a Go program prints last.
var fatal = []string{"panic: ", "fatal error: ", "unexpected fault address ", "flag provided but not defined"}

// systemd begins what that says of etcd.
const systemd = "etcd.service: "

// handshakeFailed begins gRPC's reason why etcd's gateway cannot connect to etcd. etcd itself only logs "bad certificate".
const handshakeFailed = "handshake failed: "

// witnesses are lines in which systemd, the kernel, gRPC and the stock pod's script say why etcd does not work.
var witnesses = []struct {
	begin, later string
	letter       byte
}{
	{systemd, "ain process exited, code=exited", 'f'}, {"Killed process ", "(etcd)", 'f'},
	{`member "`, "dataDir has been destroyed", 'f'}, {`member "`, "not found in member list", 'w'},
	{handshakeFailed, "x509: ", 'w'},
}

var (
	// ofJournal matches the month and the rest of the time, of etcd's lines in the journal and in syslog.
	ofJournal = regexp.MustCompile(`^(\S+) +(\d\d? \d\d:\d\d:\d\d)\S* \S+ etcd(?:\d|-wrapper)?(?:\[\d+\])?: `)
	// complains matches the lines without a level that are taken for warnings.
	complains = regexp.MustCompile(`(?i)\b(error|failed|invalid|cannot|could not|not allowed|unable|critical)\b`)
)

// recordIn returns the record that a line has. Its message is nil if there is none.
func recordIn(line []byte) record {
	if message := after(line, `msg":`); message != nil {
		return record{line: line, message: message}
	}
	// "2020-01-02 15:04:05.000000 W | wal: MESSAGE", or "raft2020/01/02 15:04:05 INFO: MESSAGE".
	if i := plainLevelAt(line); i >= 0 {
		_, message, _ := bytes.Cut(line[i:], []byte(": "))
		return record{line, message, true, line[i]}
	}
	if _, rest, is := bytes.Cut(line, []byte("raft20")); is {
		_, message, _ := bytes.Cut(rest, []byte(": "))
		return record{line, message, true, 'i'}
	}
	// k3s and RKE2 report on their etcd as `time="TIME" level=warning msg="MESSAGE"`.
	if _, rest, _ := bytes.Cut(line, []byte(`" level=`)); bytes.Contains(rest, []byte("etcd")) {
		e := record{line, []byte(unquoted(after(rest, "msg="))), true, rest[0]}
		if e.letter == 'i' && begins(e.message, "Failed to ") {
			e.letter = 'w'
		}
		return e
	}
	for _, begin := range fatal {
		// Only a time, a stream or the name of a unit may come before it.
		if i := bytes.Index(line, []byte(begin)); i == 0 || i > 1 && line[i-1] == ' ' && strings.IndexByte("0ZF:", line[i-2]) >= 0 {
			return record{line, line[i:], true, 'f'}
		}
	}
	for _, w := range witnesses {
		if i := bytes.Index(line, []byte(w.begin)); i >= 0 && bytes.Contains(line[i:], []byte(w.later)) {
			return record{line, line[i:], true, w.letter}
		}
	}
	if _, rest, is := bytes.Cut(line, []byte(" etcd")); is && (begins(rest, "[") || ofJournal.Match(line)) {
		_, message, _ := bytes.Cut(rest, []byte(": "))
		return record{line, message, true, unknownLevel}
	}
	// A termination message can begin within the fatal line.
	if rest := after(line, `"error":`); bytes.Contains(rest, []byte(`"stacktrace":`)) {
		return record{nil, []byte(unquoted(rest)), true, 'f'}
	}
	return record{}
}

const (
	plainTime    = "2006-01-02 15:04:05.000000"
	unknownLevel = '?'
	// journalYear stands in for the year, which the journal does not show. It has a February 29.
	journalYear = 2000
)

// plainLevelAt returns the index of the level in a plain line, or -1. Docker Compose puts a bar of its own before it.
func plainLevelAt(line []byte) int {
	at := -1
	for part := range bytes.SplitSeq(line, []byte(" | ")) {
		n := len(part)
		if at += n; n > len(plainTime)+1 && part[n-2] == ' ' && part[n-9] == '.' && at+1 < len(line) {
			return at
		}
		at += len(" | ")
	}
	return -1
}

// plainTimeOf returns the time of a plain line, which has no zone; zero for any other.
func plainTimeOf(line []byte) (at time.Time) {
	if i := plainLevelAt(line) - 1; i >= 0 {
		at, _ = time.Parse(plainTime, string(line[i-len(plainTime):i]))
	} else if _, rest, _ := bytes.Cut(line, []byte("raft20")); len(rest) > len(time.DateTime) {
		at, _ = time.Parse("06/01/02 15:04:05", string(rest[:len(time.DateTime)-2]))
	} else if stamp := value(after(line, `time="`)); len(stamp) > 0 {
		at, _ = time.Parse(time.RFC3339, string(stamp))
	} else if match := ofJournal.FindSubmatch(line); match != nil {
		// A month in another language is taken for January.
		month, _ := time.Parse("Jan", string(match[1]))
		at, _ = time.Parse("2006 1 2 15:04:05", fmt.Sprintf("%d %d %s", journalYear, month.Month(), match[2]))
	}
	return at.Truncate(time.Second)
}

func (e record) level() diagnosis.Level {
	letter := e.letter
	if level := after(e.line, `level":`); len(level) > 0 && !e.plain {
		letter = level[0]
	}
	if letter == unknownLevel && complains.Match(e.message) {
		return diagnosis.LevelWarning
	}
	switch letter | 0x20 {
	case 'w':
		return diagnosis.LevelWarning
	case 'e':
		return diagnosis.LevelError
	case 'f', 'p', 'c':
		return diagnosis.LevelFatal
	}
	return diagnosis.LevelInfo
}

// process returns the ID that the journal gives for the process; empty for none.
func (e record) process() string {
	id, _, _ := bytes.Cut(after(e.line, " etcd["), []byte("]"))
	return string(id)
}

// mayMeanTrouble reports whether a line is worth keeping although it is no warning.
func (e record) mayMeanTrouble() bool {
	_, rest, _ := bytes.Cut(e.message, []byte(" "))
	return e.letter == unknownLevel || begins(rest, "is starting a new election") || begins(e.message, "rejected connection")
}

// text returns the message with its error.
func (e record) text() string {
	if e.plain {
		return string(bytes.TrimSpace(e.message[:min(len(e.message), maxText)]))
	}
	text := unquoted(e.message)
	for _, key := range []string{`"error":`, `"alarm":`, `"reason":`, `"output":`} {
		if why := unquoted(after(e.line, key)); why != "" {
			text += ": " + why
			break
		}
	}
	if client := unquoted(after(e.line, `"remote-addr":`)); client != "" {
		text += " (from " + client + ")"
	}
	return text
}

var plainPeer = regexp.MustCompile(`(?:peer|member|with|to|dial) ([0-9a-f]{12,16})\b`)

// peer returns the other member that the record is about, or 0.
func (e record) peer() uint64 {
	if !e.plain {
		return cmp.Or(idOf(after(e.line, `peer-id":`)), idOf(after(e.line, `"remote-member-id":`)))
	}
	if match := plainPeer.FindSubmatch(e.message); match != nil {
		return idOf(match[1])
	}
	return 0
}

// idOf reads the ID that text begins with, or returns 0.
func idOf(text []byte) uint64 {
	n := len(text) - len(bytes.TrimLeft(text, "0123456789abcdef"))
	if n == 0 {
		return 0
	}
	id, _ := names.ParseID(string(text[:n]))
	return id
}

var plainDuration = regexp.MustCompile(`\d[\d.hm]*[µmn]?s\b`)

// took returns the duration in a field, or in a plain line the first one after some words.
func (e record) took(field, words string) time.Duration {
	if e.plain {
		return durationOf(plainDuration.Find(after(e.message, words)))
	}
	return durationOf(value(after(e.line, field)))
}

// isProbe reports whether a slow request is a health check: a read of the key "health", or that of /readyz and /health,
// which has no key. It waits while a member has no leader or receives a snapshot, however fast the disk is.
func (e record) isProbe() bool {
	_, request, _ := bytes.Cut(e.message, []byte(`"request":"`))
	if e.plain {
		request = after(e.message, "range request")
	}
	request = bytes.TrimPrefix(request, []byte(`key:\"\\000\" `))
	return begins(request, `key:\"health\"`) || begins(request, "limit:1 ")
}

// largeRead describes a slow request whose answer has 10 MB or more. The line ends with that size.
func (e record) largeRead() string {
	i := bytes.LastIndexByte(e.message, ':')
	if i < 0 || len(e.message) < i+9 || e.message[i+8]-'0' > 9 || !bytes.HasSuffix(e.message[:i], []byte(" size")) {
		return ""
	}
	var objects, size int64
	if _, err := fmt.Sscanf(string(after(e.message, "range_response_count:")), "%d size:%d", &objects, &size); err != nil || size < diagnosis.LargeReadBytes {
		return ""
	}
	key := bytes.TrimLeft(after(e.message, "key:"), `\"`)
	key = key[:min(max(bytes.IndexAny(key, `\"`), 0), maxText)]
	return fmt.Sprintf("a read of %s returned %d objects, %s", key, objects, diagnosis.Bytes(size))
}

// unquoted returns the JSON string that text is within, up to its end or that of the line.
func unquoted(text []byte) string {
	// after has skipped both quotes of an empty string.
	if begins(text, ",") || begins(text, "}") {
		return ""
	}
	end := 0
	for end < min(len(text), maxText) && text[end] != '"' {
		if end++; text[end-1] == '\\' {
			end++
		}
	}
	raw := string(text[:min(end, len(text))])
	if strings.Contains(raw, `\`) {
		if plain, err := strconv.Unquote(`"` + raw + `"`); err == nil {
			return plain
		}
	}
	return strings.TrimSpace(raw)
}
