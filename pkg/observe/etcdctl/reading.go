package etcdctl

import (
	"cmp"
	"fmt"
	"net/netip"
	"net/url"
	"slices"
	"strings"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
	"github.com/openshift/cluster-etcd-operator/pkg/observe"
)

// Reading returns the output as one reading of etcd. Only whole files count, and nothing counts without a member list
// or with that of a minority.
func (o *Output) Reading() observe.Etcd {
	if len(o.Members) == 0 || o.ListOfMinority() {
		return observe.Etcd{}
	}
	reading := observe.Etcd{MemberList: facts.True, ClusterID: o.ClusterID}
	kinds := map[string]etcdclient.AlarmKind{"NOSPACE": etcdclient.AlarmNoSpace, "CORRUPT": etcdclient.AlarmCorrupt}
	for _, a := range o.Alarms {
		if o.Whole.Alarms {
			reading.Alarms = append(reading.Alarms, etcdclient.Alarm{Member: facts.MemberID(a.MemberID), Kind: kinds[a.Kind]})
		}
	}
	whole := *o
	if !o.Whole.Health {
		whole.Health = nil
	}
	for _, m := range o.Members {
		probe := whole.Probe(m)
		if !o.Whole.Statuses {
			probe.Status = nil
		}
		if o.Whole.Alarms {
			probe.Corrupt, probe.NoSpace = etcdclient.AlarmsOf(probe.Member, reading.Alarms)
		}
		reading.Probes = append(reading.Probes, probe)
		reading.Members = append(reading.Members, etcdclient.Member{
			ID: probe.Member, Name: m.Name, PeerURLs: m.PeerURLs, ClientURLs: m.ClientURLs, Learner: m.Learner,
		})
	}
	return reading
}

// ListOfMinority reports whether most endpoints answer for another cluster than that of the member list.
func (o *Output) ListOfMinority() bool {
	lead := 0
	for _, s := range o.Statuses {
		if s.ClusterID == o.ClusterID {
			lead++
		} else if s.ClusterID != 0 {
			lead--
		}
	}
	return lead < 0
}

// RowsOf returns the rows about a member, or nil. The status may be of another cluster, or of a member that is not listed.
func (o *Output) RowsOf(m Member) (*HealthRow, *StatusRow) {
	isOwn := func(s StatusRow) bool { return s.ClusterID == o.ClusterID && s.MemberID == m.ID }
	there := cmp.Or(
		facts.Find(o.Statuses, func(s StatusRow) bool { return m.Serves(s.Endpoint) && isOwn(s) }),
		facts.Find(o.Statuses, func(s StatusRow) bool { return m.Serves(s.Endpoint) && s.ClusterID|s.MemberID != 0 }))
	if there != nil && there.ClusterID == o.ClusterID && !isOwn(*there) &&
		slices.ContainsFunc(o.Members, func(other Member) bool { return other.ID == there.MemberID }) {
		// Another member answers at its address, as after a replacement that got the address of a lost host.
		return nil, facts.Find(o.Statuses, isOwn)
	}
	return facts.Find(o.Health, func(h HealthRow) bool { return m.Serves(h.Endpoint) }), cmp.Or(there, facts.Find(o.Statuses, isOwn))
}

// Probe undoes what `etcdctl endpoint health` makes of learners, which refuse its read, and of alarms, with which it calls
// every endpoint unhealthy. It takes its endpoints from a pod's environment: a new member has no row, and is unknown.
func (o *Output) Probe(m Member) observe.Probe {
	probe := observe.Probe{Member: facts.MemberID(m.ID)}
	health, s := o.RowsOf(m)
	if s != nil && s.ClusterID == o.ClusterID && s.MemberID == m.ID {
		probe.Status = &etcdclient.Status{
			Leader: facts.MemberID(s.Leader), Version: s.Version, AppliedIndex: s.AppliedIndex, Revision: s.Revision,
			DatabaseBytes: s.Size, DatabaseUsed: s.InUse, DatabaseLimit: s.Quota, Errors: strings.Join(s.Errors, "\n"),
		}
	}
	switch {
	case s != nil && s.ClusterID != o.ClusterID:
		// The health of this endpoint is then that of the other cluster.
		probe.Served, probe.OtherCluster = facts.False, s.ClusterID
		probe.Error = fmt.Sprintf("its address answers for cluster %x, not for %x", s.ClusterID, o.ClusterID)
	case health == nil:
		if o.Whole.Health && len(m.ClientURLs) > 0 {
			probe.Error = "etcd_info/endpoint_health.json has no row of " + cmp.Or(m.Name, probe.Member.String())
		}
	case health.OfLearner() && !m.Learner:
		probe.Error = "it answers as a learner, and the member list has it as a voter"
	case health.Healthy, health.OfLearner(), strings.HasPrefix(health.Error, "Active Alarm(s)"),
		health.Error == "Unable to fetch the alarm list":
		probe.Served, probe.CannotServe, probe.AlarmText = facts.True, facts.False, health.Error
	default:
		probe.Served, probe.Error = facts.False, health.Error
		// Its status proves that it was the member that answered.
		if strings.HasPrefix(health.Error, "etcdserver: ") && probe.Status != nil && o.Whole.Statuses {
			probe.CannotServe = facts.True
		}
	}
	return probe
}

// OfLearner reports whether the endpoint refused the read because it is a learner.
func (h *HealthRow) OfLearner() bool {
	return strings.Contains(h.Error, "rpc not supported for learner")
}

// Serves reports whether an endpoint is one of the member's client URLs, however it is spelled.
func (m Member) Serves(endpoint string) bool {
	return slices.ContainsFunc(m.ClientURLs, func(u string) bool {
		return Host(u) == Host(endpoint) && parse(u).Port() == parse(endpoint).Port()
	})
}

// Host returns the host of an endpoint; an IP address in its canonical form.
func Host(endpoint string) string {
	host := parse(endpoint).Hostname()
	if ip, err := netip.ParseAddr(host); err == nil {
		return ip.Unmap().String()
	}
	return host
}

// parse also takes an endpoint without a scheme, as etcdctl does.
func parse(endpoint string) *url.URL {
	for _, text := range []string{endpoint, "//" + endpoint} {
		if u, err := url.Parse(text); err == nil && u.Host != "" {
			return u
		}
	}
	return &url.URL{Host: endpoint}
}
