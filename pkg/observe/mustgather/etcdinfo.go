package mustgather

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
	"github.com/openshift/cluster-etcd-operator/pkg/observe"
)

// header begins what etcdctl writes with -w json. Ids are numbers of 64 bits.
type header struct {
	ClusterID uint64 `json:"cluster_id"`
	MemberID  uint64 `json:"member_id"`
}

// etcd turns the files of etcd_info into one reading. Without a member list nothing else counts.
func (g *gathering) etcd() observe.Etcd {
	var list struct {
		Header  header
		Members []struct {
			ID                   uint64
			Name                 string
			PeerURLs, ClientURLs []string
			IsLearner            bool
		}
	}
	if !g.info(memberList, &list) {
		return observe.Etcd{}
	}
	if list.Header.ClusterID == 0 || len(list.Members) == 0 {
		g.fail(memberList, "etcd_info/"+memberList, errors.New("it is not a member list of etcdctl"))
		return observe.Etcd{}
	}
	reading := observe.Etcd{MemberList: facts.True, ClusterID: list.Header.ClusterID}
	for _, m := range list.Members {
		id := facts.MemberID(m.ID)
		reading.Members = append(reading.Members, etcdclient.Member{ID: id, Name: m.Name, PeerURLs: m.PeerURLs, ClientURLs: m.ClientURLs, Learner: m.IsLearner})
		reading.Probes = append(reading.Probes, observe.Probe{Member: id})
	}
	g.readStatus(&reading)
	g.readHealth(&reading)
	g.readAlarms(&reading)
	return reading
}

func (g *gathering) readStatus(e *observe.Etcd) {
	var rows []struct {
		Status struct {
			Header           header
			Version          string
			DBSize           int64
			DBSizeInUse      int64
			Leader           uint64
			RaftAppliedIndex uint64
		}
	}
	g.info(endpointStatus, &rows)
	for _, row := range rows {
		s := row.Status
		for i := range e.Probes {
			if e.Probes[i].Member == facts.MemberID(s.Header.MemberID) && s.Header.ClusterID == e.ClusterID {
				e.Probes[i].Status = &etcdclient.Status{
					Leader: facts.MemberID(s.Leader), Version: s.Version, DatabaseBytes: s.DBSize, DatabaseUsed: s.DBSizeInUse, AppliedIndex: s.RaftAppliedIndex,
				}
			}
		}
	}
}

// readHealth undoes what `etcdctl endpoint health` makes of learners, which refuse its read, and of alarms, with which it
// calls every endpoint unhealthy. It takes its endpoints from a pod's environment: a new member has no row, and is unknown.
func (g *gathering) readHealth(e *observe.Etcd) {
	type answer struct {
		Endpoint, Error string
		Health          *bool
	}
	var rows []answer
	if !g.info(endpointHealth, &rows) {
		return
	}
	for i, m := range e.Members {
		probe := &e.Probes[i]
		row := slices.IndexFunc(rows, func(r answer) bool { return slices.Contains(m.ClientURLs, r.Endpoint) })
		if row < 0 || rows[row].Health == nil {
			if m.Started() {
				probe.Error = fmt.Sprintf("etcd_info/%s has no row of %s", endpointHealth, cmp.Or(m.Name, m.ID.String()))
			}
			continue
		}
		why := rows[row].Error
		refused := strings.Contains(why, "rpc not supported for learner")
		switch {
		case refused && !m.Learner:
			probe.Error = "it answers as a learner, and the member list has it as a voter"
		case *rows[row].Health, refused, strings.HasPrefix(why, "Active Alarm(s)"), why == "Unable to fetch the alarm list":
			probe.Served, probe.CannotServe = facts.True, facts.False
		default:
			probe.Served, probe.Error = facts.False, why
			// Its status proves that it was the member that answered.
			if strings.HasPrefix(why, "etcdserver: ") && probe.Status != nil {
				probe.CannotServe = facts.True
			}
		}
	}
}

func (g *gathering) readAlarms(e *observe.Etcd) {
	var list struct {
		Header header
		Alarms []struct {
			MemberID uint64
			Alarm    etcdclient.AlarmKind
		}
	}
	if !g.info(alarmList, &list) {
		return
	}
	if list.Header.ClusterID != e.ClusterID {
		g.fail(alarmList, "etcd_info/"+alarmList, errors.New("it is not the alarm list of this etcd cluster"))
		return
	}
	var alarms []etcdclient.Alarm
	for _, a := range list.Alarms {
		alarms = append(alarms, etcdclient.Alarm{Member: facts.MemberID(a.MemberID), Kind: a.Alarm})
	}
	for i := range e.Probes {
		p := &e.Probes[i]
		p.Corrupt, p.NoSpace = etcdclient.AlarmsOf(p.Member, alarms)
	}
}

// info decodes a file of etcd_info. Lines of etcdctl's log before the value are skipped, and what the shell says behind it.
func (g *gathering) info(part string, into any) bool {
	if len(g.items[part]) == 0 {
		return false
	}
	file := g.items[part][0]
	in := json.NewDecoder(bytes.NewReader(file.text))
	for {
		var value json.RawMessage
		if err := in.Decode(&value); err != nil {
			if errors.Is(err, io.EOF) {
				err = errors.New("it is empty, since etcdctl failed")
			}
			g.fail(part, file.file, err)
			return false
		}
		var line struct{ Level, Msg string }
		if json.Unmarshal(value, &line) == nil && line.Level != "" && line.Msg != "" {
			continue
		}
		if err := json.Unmarshal(value, into); err != nil {
			g.fail(part, file.file, err)
			return false
		}
		return true
	}
}
