package etcdctl

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"

	"github.com/openshift/cluster-etcd-operator/pkg/internal/names"
)

// ErrEmpty is what a command leaves behind that failed with its standard error elsewhere.
var ErrEmpty = errors.New("it is empty, since etcdctl failed")

type header struct {
	ClusterID uint64 `json:"cluster_id"`
	MemberID  uint64 `json:"member_id"`
	Revision  int64
}

// MemberList parses `member list`.
func MemberList(output []byte) (clusterID uint64, members []Member, err error) {
	var list struct {
		Header  header
		Members []Member
	}
	if err := object(output, &list); err != nil {
		return 0, nil, err
	}
	if list.Header.ClusterID == 0 || len(list.Members) == 0 {
		return 0, nil, errors.New("it is not a member list of etcdctl")
	}
	return list.Header.ClusterID, list.Members, nil
}

var plainMember = regexp.MustCompile(`(?m)^([0-9a-f]{1,16}), (?:un)?started, (\S*), (\S+), ?(\S*?)(?:, (true|false))?$`)

// PlainMemberList parses `member list` without -w json, which has no cluster ID and does not show whether it is whole.
func PlainMemberList(output []byte) (members []Member) {
	urls := func(list string) []string { return strings.Fields(strings.ReplaceAll(list, ",", " ")) }
	for _, match := range plainMember.FindAllStringSubmatch(string(output), -1) {
		id, _ := names.ParseID(match[1])
		members = append(members, Member{ID: id, Name: match[2], PeerURLs: urls(match[3]), ClientURLs: urls(match[4]), Learner: match[5] == "true"})
	}
	for _, row := range tableRows(output, "PEER ADDRS") {
		members = append(members, Member{number(row["ID"], 16), row["NAME"], urls(row["PEER ADDRS"]), urls(row["CLIENT ADDRS"]), row["IS LEARNER"] == "true"})
	}
	return members
}

var plainHealth = regexp.MustCompile(`(?m)^(\S+) is (healthy|unhealthy): (?:[a-z ]+ proposal: )?(?:took = )?(.*?)\s*$`)

// noStatus is what `endpoint status` prints instead of a row.
var noStatus = regexp.MustCompile(`Failed to get the status of endpoint (\S+) \((.*)\)`)

// Health parses `endpoint health`, also without -w json. With an error, it returns the rows before the damage.
func Health(output []byte) ([]HealthRow, error) {
	all, err := rows[struct {
		Endpoint, Took, Error string
		Health                *bool
	}](output)
	var health []HealthRow
	for _, row := range all {
		if row.Health != nil {
			took, _ := time.ParseDuration(row.Took) // It is empty if etcdctl could not connect.
			health = append(health, HealthRow{Endpoint: row.Endpoint, Healthy: *row.Health, Took: took, Error: row.Error})
		}
	}
	if len(health) > 0 {
		return health, err
	}
	for _, row := range tableRows(output, "HEALTH") {
		took, _ := time.ParseDuration(row["TOOK"])
		health, err = append(health, HealthRow{row["ENDPOINT"], row["HEALTH"] == "true", took, row["ERROR"]}), nil
	}
	for _, match := range noStatus.FindAllStringSubmatch(string(output), -1) {
		health, err = append(health, HealthRow{Endpoint: match[1], Error: match[2]}), nil
	}
	for _, match := range plainHealth.FindAllStringSubmatch(string(output), -1) {
		row := HealthRow{Endpoint: match[1], Healthy: match[2] == "healthy"}
		if row.Healthy {
			row.Took, _ = time.ParseDuration(match[3])
		} else {
			row.Error = match[3]
		}
		health = slices.DeleteFunc(health, func(earlier HealthRow) bool { return earlier.Endpoint == row.Endpoint })
		health, err = append(health, row), nil
	}
	return health, err
}

// Status parses `endpoint status`, which has no row for an endpoint that did not answer. With an error, it returns the
// rows before the damage.
func Status(output []byte) ([]StatusRow, error) {
	if table := statusTable(output); len(table) > 0 {
		return table, nil
	}
	all, err := rows[struct {
		Endpoint string
		Status   *struct {
			Header                                        header
			Version                                       string
			DBSize, DBSizeInUse, DBSizeQuota              int64
			Leader, RaftTerm, RaftIndex, RaftAppliedIndex uint64
			IsLearner                                     bool
			Errors                                        []string
		}
	}](output)
	var statuses []StatusRow
	for _, row := range all {
		s := row.Status
		if s == nil {
			return statuses, errors.New("it is not an endpoint status of etcdctl")
		}
		statuses = append(statuses, StatusRow{
			Endpoint: row.Endpoint, ClusterID: s.Header.ClusterID, MemberID: s.Header.MemberID, Leader: s.Leader,
			Learner: s.IsLearner, Version: s.Version, Revision: s.Header.Revision,
			Term: s.RaftTerm, Index: s.RaftIndex, AppliedIndex: s.RaftAppliedIndex,
			Size: s.DBSize, InUse: s.DBSizeInUse, Quota: s.DBSizeQuota, Errors: s.Errors,
		})
	}
	return statuses, err
}

var plainAlarm = regexp.MustCompile(`memberID:(\d+) +alarm:([A-Z]+)`)

// Alarms parses `alarm list`; clusterID is 0 for etcd 3.4. With an error, it returns the alarms that the text names, as it does without -w json.
func Alarms(output []byte) (clusterID uint64, alarms []Alarm, err error) {
	var list struct {
		Header header
		Alarms []struct {
			MemberID uint64
			// Alarm is a number, or a name if it came through etcd's HTTP gateway.
			Alarm any
		}
	}
	if err := object(output, &list); err != nil {
		for _, match := range plainAlarm.FindAllSubmatch(output, -1) {
			id, _ := strconv.ParseUint(string(match[1]), 10, 64)
			alarms = append(alarms, Alarm{MemberID: id, Kind: string(match[2])})
		}
		return 0, alarms, err
	}
	for _, a := range list.Alarms {
		kind, _ := a.Alarm.(string)
		if number, is := a.Alarm.(float64); is {
			kind = pb.AlarmType(number).String()
		}
		if kind != "" && kind != pb.AlarmType_NONE.String() {
			alarms = append(alarms, Alarm{MemberID: a.MemberID, Kind: kind})
		}
	}
	// etcdctl 3.4 prints no header, and so {} without an alarm.
	var fields map[string]json.RawMessage
	_ = object(output, &fields) // It was parsed above.
	if delete(fields, "alarms"); list.Header.ClusterID == 0 && (fields == nil || len(fields) > 0) {
		err = errors.New("it is not an alarm list of etcdctl")
	}
	return list.Header.ClusterID, alarms, err
}

func object(output []byte, into any) error {
	in, err := answer(output)
	if err != nil {
		return err
	}
	return in.Decode(into)
}

func rows[T any](output []byte) ([]T, error) {
	in, err := answer(output)
	if err != nil {
		return nil, err
	}
	// Without any row, etcdctl prints null.
	if first, err := in.Token(); err != nil || first == nil {
		return nil, err
	} else if first != json.Delim('[') {
		return nil, errors.New("it is not a list of endpoints")
	}
	var all []T
	for in.More() {
		var row T
		if err := in.Decode(&row); err != nil {
			return all, err
		}
		all = append(all, row)
	}
	if _, err := in.Token(); err != nil {
		return all, errors.New("it ends in the middle")
	}
	return all, nil
}

// start is how a line begins that starts a JSON answer. A shell's prompt can also begin with a bracket.
var start = regexp.MustCompile(`^\s*(\{|\[\s*([\]{]|$)|null\s*$)`)

// answer returns a decoder at the JSON answer, without the log of etcdctl and the messages of oc and the shell before it.
func answer(output []byte) (*json.Decoder, error) {
	var text []byte
	said := ""
	for line := range bytes.Lines(output) {
		var entry struct{ Level, Msg, Error string }
		switch {
		case json.Unmarshal(line, &entry) == nil && entry.Level != "" && entry.Msg != "":
			said = cmp.Or(said, entry.Error)
		case text != nil || start.Match(line):
			text = append(text, line...)
		case len(bytes.TrimSpace(line)) > 0 && !strings.HasPrefix(said, "Error: "):
			said = string(bytes.TrimSpace(line))
		}
	}
	switch {
	case text != nil:
		return json.NewDecoder(bytes.NewReader(text)), nil
	case said != "":
		return nil, fmt.Errorf("expected the output of etcdctl -w json, got %.200q", said)
	}
	return nil, ErrEmpty
}
