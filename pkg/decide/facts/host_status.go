package facts

import (
	"encoding/json"
	"slices"
	"strconv"
	"strings"

	"github.com/openshift/cluster-etcd-operator/pkg/internal/names"
)

const (
	// HostStatusFormat names the format and its version. Fields and codes may be added; any other change needs a new version.
	HostStatusFormat = "etcd-host-status/v1"

	// maxHostMessage keeps a termination message whole. The kubelet divides 12 KiB among the containers of a pod.
	maxHostMessage = 1200
)

// HostStatus is what a host tells the operator, on port 9980 and in the termination message of container etcd (rule R12.7).
type HostStatus struct {
	// Format is HostStatusFormat. The zero HostStatus means that the host has said nothing.
	Format string `json:"format"`
	// Code is empty if the host knows of nothing that keeps etcd from running.
	Code HostCode `json:"code,omitempty"`
	// Member is the hexadecimal ID of the member whose data is lost or damaged.
	Member string `json:"member,omitempty"`
	// DataCluster and DataMember are the hexadecimal IDs in the WAL on this host; empty if there is none.
	DataCluster string `json:"dataCluster,omitempty"`
	DataMember  string `json:"dataMember,omitempty"`
	// Message is for people.
	Message string `json:"message,omitempty"`
	// FreeBytes is the free space on the file system of the data directory; nil if it is not known.
	FreeBytes *int64 `json:"freeBytes,omitempty"`
	// Syncs is how long etcd's WAL syncs have taken lately.
	Syncs SyncTimes `json:"walSyncs,omitzero"`
	// Measures is false on hosts of earlier releases. Weakness is why the member cannot carry the quorum; empty if it can.
	Measures bool     `json:"measures,omitempty"`
	Weakness Weakness `json:"weakness,omitempty"`
	Transfer Transfer `json:"transfer,omitzero"`
}

// NewHostStatus returns a status of the current format, with the message on one line of limited length.
func NewHostStatus(code HostCode, message string) HostStatus {
	return HostStatus{Format: HostStatusFormat, Code: code, Message: OneLine(message)}
}

// OneLine returns what a host has said on one line of limited length.
func OneLine(message string) string {
	message = strings.Join(strings.Fields(message), " ")
	if len(message) > maxHostMessage {
		return strings.ToValidUTF8(message[:maxHostMessage], "") + " ..."
	}
	return message
}

// LostData returns the member whose removal the host asks for; 0 for none.
func (s HostStatus) LostData() (m MemberID, damaged bool) {
	id, err := names.ParseID(s.Member)
	if err != nil || s.Code != HostDataLost && s.Code != HostDataDamaged {
		return 0, false
	}
	return MemberID(id), s.Code == HostDataDamaged
}

// DataOf returns the member of a cluster whose data the host has; 0 for none.
func (s HostStatus) DataOf(cluster uint64) MemberID {
	id, err := names.ParseID(s.DataMember)
	if err != nil || s.DataCluster != strconv.FormatUint(cluster, 16) {
		return 0
	}
	return MemberID(id)
}

// TerminationMessage has two lines: the message, which people and older operators read, and the other fields as JSON.
func (s HostStatus) TerminationMessage() string {
	message := s.Message
	s.Message = ""
	// Strings and numbers always encode.
	fields, _ := json.Marshal(s)
	return message + "\n" + string(fields)
}

// ReadTerminationMessage returns the status in the termination message of container etcd; the zero HostStatus if there is
// none. That message is the tail of the container log if etcd itself has crashed.
func ReadTerminationMessage(text string) HostStatus {
	lines := strings.Split(strings.TrimSpace(text), "\n")
	var s HostStatus
	if len(lines) == 2 && json.Unmarshal([]byte(lines[1]), &s) == nil && s.Format == HostStatusFormat {
		s.Message = OneLine(lines[0])
		return s
	}
	// An older host sends only the sentence of SayLostData. It does not count within etcd's own log lines, which can quote
	// clients, nor before them: etcd has been started since.
	for _, line := range slices.Backward(lines) {
		if strings.HasPrefix(line, `{"level"`) {
			break
		}
		if level, rest, found := strings.Cut(line, ": "); found && !strings.ContainsAny(level, ` "`) {
			line = rest
		}
		if m, damaged := ReadLostData(line); m != 0 && strings.HasPrefix(line, SayLostData(m, damaged)) {
			s = NewHostStatus(HostDataLost, line)
			if s.Member = m.String(); damaged {
				s.Code = HostDataDamaged
			}
			return s
		}
	}
	return HostStatus{}
}

// Disk is what the host of a member reports about the file system of its data directory (rule R18.1). The zero value is for a
// host of an older release, which has no way to report it.
type Disk struct {
	// Reported is true if the sizes are known. Unreadable is true if the host was asked and gave no usable answer.
	Reported, Unreadable bool
	// FreeBytes is the free space, and DatabaseUsedBytes the part of the database that a defragmentation copies.
	FreeBytes, DatabaseUsedBytes int64
}
