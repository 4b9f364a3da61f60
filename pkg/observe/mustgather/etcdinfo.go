package mustgather

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/diagnosis"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
	"github.com/openshift/cluster-etcd-operator/pkg/observe"
	"github.com/openshift/cluster-etcd-operator/pkg/observe/etcdctl"
)

// etcd copies the files of etcd_info into the evidence, and turns them into one reading. For the reading, only whole files
// count, and nothing counts without a member list.
func (g *gathering) etcd(e *diagnosis.Evidence) observe.Etcd {
	var alarmsOf uint64
	hasList := g.info(memberList, func(text []byte) (err error) {
		e.ClusterID, e.Members, err = etcdctl.MemberList(text)
		return err
	})
	hasStatus := g.info(endpointStatus, func(text []byte) (err error) {
		e.Statuses, err = etcdctl.Status(text)
		return err
	})
	hasHealth := g.info(endpointHealth, func(text []byte) (err error) {
		e.Health, err = etcdctl.Health(text)
		return err
	})
	hasAlarms := g.info(alarmList, func(text []byte) (err error) {
		if alarmsOf, e.Alarms, err = etcdctl.Alarms(text); err == nil && hasList && alarmsOf != e.ClusterID {
			err = errors.New("it is not the alarm list of this etcd cluster")
		}
		return err
	})
	if !hasList {
		return observe.Etcd{}
	}
	if why := g.whyListIsUseless(e); why != "" {
		g.useless[memberList] = why
		return observe.Etcd{}
	}
	reading := observe.Etcd{MemberList: facts.True, ClusterID: e.ClusterID}
	if hasAlarms {
		reading.Alarms = alarmsIn(e)
	}
	for _, m := range e.Members {
		member := etcdclient.Member{
			ID: facts.MemberID(m.ID), Name: m.Name, PeerURLs: m.PeerURLs, ClientURLs: m.ClientURLs, Learner: m.Learner,
		}
		probe := observe.Probe{Member: member.ID}
		if hasStatus {
			probe.Status = statusOf(e, m.ID)
		}
		if hasHealth {
			readHealth(&probe, &member, e.Health)
		}
		for _, s := range e.Statuses {
			// The health of this endpoint is then that of the other cluster.
			if s.ClusterID != e.ClusterID && slices.Contains(m.ClientURLs, s.Endpoint) {
				probe.Served, probe.CannotServe, probe.OtherCluster = facts.False, facts.Unknown, s.ClusterID
				probe.Error = fmt.Sprintf("its address answers for cluster %x, not for %x", s.ClusterID, e.ClusterID)
			}
		}
		if hasAlarms {
			probe.Corrupt, probe.NoSpace = etcdclient.AlarmsOf(member.ID, reading.Alarms)
		}
		reading.Members, reading.Probes = append(reading.Members, member), append(reading.Probes, probe)
	}
	return reading
}

// whyListIsUseless says why no decision may rest on a member list that is whole; it is empty if one may.
func (g *gathering) whyListIsUseless(e *diagnosis.Evidence) string {
	strangers := 0
	for _, s := range e.Statuses {
		if s.ClusterID != e.ClusterID {
			strangers++
		}
	}
	switch {
	case 2*strangers > len(e.Statuses):
		return "etcd_info/member_list.json is of another cluster than most endpoints"
	case g.masked:
		return "the addresses in etcd_info/member_list.json are masked"
	}
	return ""
}

func statusOf(e *diagnosis.Evidence, member uint64) *etcdclient.Status {
	for _, s := range e.Statuses {
		if s.MemberID == member && s.ClusterID == e.ClusterID {
			return &etcdclient.Status{
				Leader: facts.MemberID(s.Leader), Version: s.Version, AppliedIndex: s.AppliedIndex, Revision: s.Revision,
				DatabaseBytes: s.Size, DatabaseUsed: s.InUse, DatabaseLimit: s.Quota, Errors: strings.Join(s.Errors, "\n"),
			}
		}
	}
	return nil
}

// readHealth undoes what `etcdctl endpoint health` makes of learners, which refuse its read, and of alarms, with which it
// calls every endpoint unhealthy. It takes its endpoints from a pod's environment: a new member has no row, and is unknown.
func readHealth(probe *observe.Probe, m *etcdclient.Member, rows []diagnosis.Health) {
	row := slices.IndexFunc(rows, func(r diagnosis.Health) bool { return slices.Contains(m.ClientURLs, r.Endpoint) })
	if row < 0 {
		if m.Started() {
			probe.Error = fmt.Sprintf("etcd_info/%s has no row of %s", endpointHealth, cmp.Or(m.Name, m.ID.String()))
		}
		return
	}
	why := rows[row].Error
	refused := strings.Contains(why, "rpc not supported for learner")
	switch {
	case refused && !m.Learner:
		probe.Error = "it answers as a learner, and the member list has it as a voter"
	case rows[row].Healthy, refused, strings.HasPrefix(why, "Active Alarm(s)"), why == "Unable to fetch the alarm list":
		probe.Served, probe.CannotServe = facts.True, facts.False
		probe.AlarmText = why
	default:
		probe.Served, probe.Error = facts.False, why
		// Its status proves that it was the member that answered.
		if strings.HasPrefix(why, "etcdserver: ") && probe.Status != nil {
			probe.CannotServe = facts.True
		}
	}
}

func alarmsIn(e *diagnosis.Evidence) []etcdclient.Alarm {
	kinds := map[string]etcdclient.AlarmKind{"NOSPACE": etcdclient.AlarmNoSpace, "CORRUPT": etcdclient.AlarmCorrupt}
	var alarms []etcdclient.Alarm
	for _, a := range e.Alarms {
		alarms = append(alarms, etcdclient.Alarm{Member: facts.MemberID(a.MemberID), Kind: kinds[a.Kind]})
	}
	return alarms
}

// info parses a file of etcd_info, and reports whether it is there and whole.
func (g *gathering) info(part string, parse func([]byte) error) bool {
	if len(g.items[part]) == 0 {
		return false
	}
	file := g.items[part][0]
	err := parse(file.text)
	if err != nil {
		g.fail(part, file.file, err)
	}
	return err == nil
}
