package mustgather

import (
	"bytes"
	"cmp"
	"errors"
	"io"
	"path"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/openshift/cluster-etcd-operator/internal/unpack"
	"github.com/openshift/cluster-etcd-operator/pkg/diagnosis"
)

var (
	// kubeletLog is where a host keeps the log of the etcd container, in any distribution.
	kubeletLog = regexp.MustCompile(`(?:^|/)[a-z-]+_etcd-([^/_]+)_[^/_]+/etcd/\d+\.log[^/]*$`)
	// sosRoot matches the directory of a sosreport, and the host in its name.
	sosRoot = regexp.MustCompile(`^(?:.*/)?sosreport-([^/]+?)(?:-\d+)?(?:-\d{4}-\d\d-\d\d[^/]*)?/|^(?:.*/)?sos_commands/`)
	// mayBeLog matches the names of the files that are tested for lines of etcd.
	mayBeLog   = regexp.MustCompile(`(?i)log|etcd|journal|messages|\.txt|\.out`)
	journalTag = regexp.MustCompile(` etcd(\d|-wrapper)?(\[\d+\])?: `)
	// logSuffix is what the files of one log differ by.
	logSuffix = regexp.MustCompile(`([._-]?(previous|current))?(\.(log|txt|out|gz|xz|zst|bz2|\d[\d-]*))*$`)
)

var sosCommands = map[string]string{
	"etcdctl_member_list": memberList, "etcdctl_endpoint_health": endpointHealth, "etcdctl_endpoint_status": endpointStatus,
	"etcdctl_alarm_list": alarmList,
}

// onHost locates the files that have a fixed place on a host or in its sosreport.
func onHost(name string) location {
	if directory, file := path.Split(name); strings.HasSuffix(directory, "sos_commands/etcd/") && sosCommands[file] != "" {
		return location{base: ".", name: name, part: sosCommands[file], layout: hosts}
	}
	if strings.Contains(name, "_etcd-") {
		if match := kubeletLog.FindStringSubmatch(name); match != nil {
			return location{base: ".", name: name, part: logs, layout: hosts, member: match[1]}
		}
	}
	return location{}
}

// hostRoot returns the sosreport that a file is in; empty if there is none.
func hostRoot(name string) string { return strings.TrimSuffix(sosRoot.FindString(name), "/") }

// hasPodLog reports whether a sosreport has the kubelet's files of etcd's log, of which its other logs are copies.
func (g *candidate) hasPodLog(root string) bool {
	return root != "" && slices.ContainsFunc(g.files, func(f file) bool { return hostRoot(f.name) == root && onHost(f.name).part == logs })
}

// ofServer are texts that etcd logs, and its clients do not.
var ofServer = []string{
	`"caller":"etcdserver/`, `"caller":"mvcc/`, `"caller":"rafthttp/`, `"caller":"etcdmain/etcd.go`, `\"caller\":\"etcdserver/`, "| etcdserver: ",
	"| etcdmain: ", "| rafthttp: ", "| mvcc: ", "| wal: ", "etcd-version", "remote-peer-id", "raft.node: ", "slow fdatasync",
	"scheduled compaction", "apply request took too long",
}

func looksLikeLog(head []byte) bool {
	return slices.ContainsFunc(ofServer, func(text string) bool { return bytes.Contains(head, []byte(text)) }) || journalTag.Match(head)
}

var (
	// hostFacts matches the files of a sosreport that have the host's date or the kubelet's log.
	hostFacts = regexp.MustCompile(`sos_commands/.*/(date(_--utc)?|timedatectl|journalctl[^/]*)$|sosreport-[^/]*/(date|var/log/messages)$`)
	ofKubelet = regexp.MustCompile(` (?:kubelet|kubenswrapper|hyperkube)\[\d+\]: (.*)| systemd\[\d+\]: (.*[Kk]ubelet.*)`)
	// withoutCause matches what systemd says after every failure.
	withoutCause = regexp.MustCompile(`Main process exited|[Ff]ailed with result|Failed to start Kubernetes`)
	belowHost    = regexp.MustCompile(`(sos_commands/.*|var/log/.*|date)$`)
)

// dateLayouts are those of date and timedatectl whose time zone is not ambiguous.
var dateLayouts = []string{
	"Mon Jan _2 15:04:05 UTC 2006", "Mon Jan _2 03:04:05 PM UTC 2006", "Mon 02 Jan 2006 03:04:05 PM UTC", "Mon _2 Jan 15:04:05 UTC 2006",
	"Mon Jan _2 15:04:05 -07 2006", "Universal time: Mon 2006-01-02 15:04:05 UTC",
}

// readHost takes a host's date, and the last error of its kubelet.
func (g *candidate) readHost(name string, in io.Reader) {
	root := belowHost.ReplaceAllString(name, "")
	host, wanted := g.hosts[root], ":"
	if strings.Contains(name, "journalctl") || strings.HasSuffix(name, "messages") {
		wanted = "ube" // kubelet, Kubelet, kubenswrapper and hyperkube
	}
	lines, err := lastLines(in, wanted)
	for _, line := range lines {
		for _, layout := range dateLayouts {
			if at, err := time.Parse(layout, line); err == nil {
				host.At = at
			}
		}
		if match := ofKubelet.FindStringSubmatch(line); match != nil && !withoutCause.MatchString(line) {
			if text := complaintIn(match[1] + match[2]); text != "" {
				host.Kubelet = diagnosis.Citation{File: name, Text: text}
			}
		}
	}
	if g.hosts[root] = host; err != nil {
		g.files = append(g.files, file{location: location{base: ".", name: name, part: notRead, layout: hosts}})
	}
}

// looseLog reads a file as etcd's log.
func (c *collector) looseLog(name string, in io.Reader) error {
	at := location{base: ".", name: name, part: logs, layout: hosts, member: looseMember(name)}
	g := c.candidate(at, ".")
	if g.isFull(at) {
		at.part = notRead
		g.files = append(g.files, file{location: at})
		return nil
	}
	read := cmp.Or(g.logs[at.member], &memberLogs{directory: name, loose: true})
	err := read.Read(name, io.TeeReader(in, &c.logBytes))
	if read.HasEntries() {
		g.logs[at.member], g.files = read, append(g.files, file{location: at, err: err})
	}
	if errors.Is(err, unpack.ErrLimit) {
		return err
	}
	return nil
}

// looseMember returns a path that is the same for the files of one member, and that ends in a name for it.
func looseMember(name string) string {
	if match := sosRoot.FindStringSubmatch(name); match != nil {
		return path.Join(match[0], cmp.Or(match[1], "this host"))
	}
	directory, file := path.Split(name)
	stem := logSuffix.ReplaceAllString(file, "")
	if directory != "" && (strings.Trim(stem, "0123456789") == "" || stem == "logs" || stem == "etcd") {
		return path.Clean(directory)
	}
	if strings.Trim(stem, "0123456789") == "" || slices.Contains([]string{"etcd", "-", "stdin"}, stem) {
		stem = "this host"
	}
	return directory + stem
}
