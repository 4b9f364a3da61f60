package facts_test

import (
	"net/netip"
	"testing"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	world "github.com/openshift/cluster-etcd-operator/pkg/decide/facts/factstest"
)

// Rule R10.1 and "healthy", "unhealthy" and "unknown" of docs/rules.md: the word is the same wherever a member is reported.
func TestHealthAndRoleOfAMemberInAWord(t *testing.T) {
	for name, tc := range map[string]struct {
		change func(*facts.Member)
		health facts.Health
		role   facts.Role
	}{
		"a voter that answers":                             {func(*facts.Member) {}, facts.Healthy, facts.RoleVoter},
		"a voter that does not answer":                     {func(m *facts.Member) { m.Health = facts.Unhealthy }, facts.Unhealthy, facts.RoleVoter},
		"a voter that was not asked":                       {func(m *facts.Member) { m.Health = facts.HealthUnknown }, facts.HealthUnknown, facts.RoleVoter},
		"a voter that answers with alarm CORRUPT":          {func(m *facts.Member) { m.Corrupt = facts.True }, facts.Unhealthy, facts.RoleVoter},
		"a voter that was not asked, with alarm CORRUPT":   {func(m *facts.Member) { m.Health, m.Corrupt = facts.HealthUnknown, facts.True }, facts.Unhealthy, facts.RoleVoter},
		"a voter that answers and whose alarms are unread": {func(m *facts.Member) { m.Corrupt = facts.Unknown }, facts.HealthUnknown, facts.RoleVoter},
		"a voter out of space":                             {func(m *facts.Member) { m.NoSpace = facts.True }, facts.Healthy, facts.RoleVoter},
		"a learner":                                        {func(m *facts.Member) { m.Learner = true }, facts.Healthy, facts.RoleLearner},
		"a learner that has not started":                   {func(m *facts.Member) { m.Learner, m.Started = true, false }, facts.HealthUnknown, facts.RoleUnstarted},
		"a voter that has not started":                     {func(m *facts.Member) { m.Started = false }, facts.HealthUnknown, facts.RoleUnstarted},
	} {
		s := world.New(world.Member(b, tc.change))
		m := facts.NewView(&s).Member(b.ID())
		if m.CountsAs() != tc.health || m.IsHealthy() != (tc.health == facts.Healthy) || m.Role != tc.role {
			t.Errorf("%s: %s, healthy %t, role %s; want %s, %s", name, m.CountsAs(), m.IsHealthy(), m.Role, tc.health, tc.role)
		}
	}
	s := world.New(fact(func(s *facts.Snapshot) { s.Leader = a.ID() }))
	if got := facts.NewView(&s).Member(a.ID()).Role; got != facts.RoleLeader {
		t.Errorf("the leader is a %s", got)
	}
}

// Rule R6.8.
func TestAHostIsLostForGoodOnlyIfItsMachineIsDeletingAndItsNodeIsLost(t *testing.T) {
	deleting, stays := &facts.Machine{Deleting: true}, &facts.Machine{}
	for name, tc := range map[string]struct {
		machine *facts.Machine
		node    *facts.Node
		want    bool
	}{
		"node gone":                        {deleting, &facts.Node{Present: facts.False}, true},
		"node not Ready":                   {deleting, &facts.Node{Present: facts.True, Ready: facts.False}, true},
		"node Ready":                       {deleting, &facts.Node{Present: facts.True, Ready: facts.True}, false},
		"readiness not known":              {deleting, &facts.Node{Present: facts.True}, false},
		"node not known":                   {deleting, nil, false},
		"node gone, and the machine stays": {stays, &facts.Node{Present: facts.False}, false},
		"node gone, and no machine":        {nil, &facts.Node{Present: facts.False}, false},
	} {
		if got := facts.LostForGood(tc.machine, tc.node); got != tc.want {
			t.Errorf("%s: got %t, want %t", name, got, tc.want)
		}
	}
}

// Rule R6.2.
func TestWhetherTheEndpointsNameTheVoters(t *testing.T) {
	endpoints := func(change func(*facts.Snapshot)) []world.Edit { return edits(world.Learner(d), fact(change)) }
	for name, tc := range map[string]struct {
		world []world.Edit
		// but is the voter that need not be named.
		but  facts.MemberID
		want facts.Fact
	}{
		"the voters without the learner": {endpoints(func(*facts.Snapshot) {}), 0, facts.True},
		"one too few":                    {endpoints(func(s *facts.Snapshot) { s.Endpoints = s.Endpoints[1:] }), 0, facts.False},
		"one too many":                   {endpoints(func(s *facts.Snapshot) { s.Endpoints = append(s.Endpoints, d.Address()) }), 0, facts.False},
		"another one":                    {endpoints(func(s *facts.Snapshot) { s.Endpoints = append([]netip.Addr{d.Address()}, s.Endpoints[1:]...) }), 0, facts.False},
		"a value that is no address":     {endpoints(func(s *facts.Snapshot) { s.EndpointsKnown = facts.False }), 0, facts.False},
		"endpoints that were not read":   {endpoints(func(s *facts.Snapshot) { s.EndpointsKnown = facts.Unknown }), 0, facts.Unknown},
		"members that were not read":     {endpoints(func(s *facts.Snapshot) { s.MemberList = facts.Unknown }), 0, facts.Unknown},
		"all but the one that leaves":    {endpoints(func(s *facts.Snapshot) { s.Endpoints = s.Endpoints[1:] }), a.ID(), facts.True},
		"all, also the one that leaves":  {endpoints(func(*facts.Snapshot) {}), a.ID(), facts.False},
		"all but the bootstrap member": {edits(world.Member(a, func(m *facts.Member) { m.Name = facts.BootstrapMember }),
			fact(func(s *facts.Snapshot) { s.Endpoints = s.Endpoints[1:] })), 0, facts.True},
		"all but another one": {endpoints(func(s *facts.Snapshot) { s.Endpoints = s.Endpoints[1:] }), b.ID(), facts.False},
	} {
		s := world.New(tc.world...)
		if got := facts.NewView(&s).EndpointsNameVoters(tc.but); got != tc.want {
			t.Errorf("%s: got %s, want %s", name, got, tc.want)
		}
	}
}
