package decide_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/decide"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	world "github.com/openshift/cluster-etcd-operator/pkg/decide/facts/factstest"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/guard"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/membership"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/rollout"
)

// singleNode returns host a alone, with an install-config that says one, after the edits and sized as the observer does it.
func singleNode(edits ...world.Edit) facts.Snapshot {
	s := world.New(append([]world.Edit{func(w *world.World) {
		w.Topology, w.Desired.Replicas = facts.SingleReplica, 1
		w.Members, w.Machines, w.Nodes, w.Guards = w.Members[:1], w.Machines[:1], w.Nodes[:1], w.Guards[:1]
		w.NodeStatuses, w.APIServerNodes, w.Endpoints = w.NodeStatuses[:1], w.APIServerNodes[:1], w.Endpoints[:1]
	}}, edits...)...)
	s.Desired, s.Grown = facts.NewView(&s).Size()
	return s
}

func declared(topology facts.Topology) world.Edit {
	return func(w *world.World) { w.Topology = topology }
}

func hasGrown(w *world.World)     { w.Grown = true }
func overridden(w *world.World)   { w.Desired.Source = facts.DesiredFromOverrides }
func unlisted(w *world.World)     { w.MemberList, w.Members = facts.Unknown, nil }
func bootstrapped(w *world.World) { w.Member(world.A).Name = facts.BootstrapMember }

func TestSize(t *testing.T) {
	b, c, d, e := world.B, world.C, world.D, world.E
	worker := func(n *facts.Node) { n.ControlPlane = false }
	for name, row := range map[string]struct {
		edits   []world.Edit
		desired int
		grown   bool
	}{
		"alone":                          {nil, 1, false},
		"one more Node":                  {[]world.Edit{world.NewNode(b)}, 1, false},
		"two more Nodes":                 {[]world.Edit{world.NewNode(b, c)}, 3, false},
		"two more without Machine API":   {[]world.Edit{world.NewNode(b, c), world.NoMachineAPI()}, 3, false},
		"three more without Machine API": {[]world.Edit{world.NewNode(b, c, d), world.NoMachineAPI()}, 3, false},
		"many Nodes have the label":      {[]world.Edit{world.NewNode(b, c, d, e), world.NoMachineAPI()}, 1, false},
		"many Nodes, and two voters":     {[]world.Edit{world.Voter(b), world.NewNode(c, d, e), world.NoMachineAPI()}, 3, false},
		"many Machines":                  {[]world.Edit{world.NewNode(b, c, d, e)}, 3, false},
		"two workers":                    {[]world.Edit{world.NewNode(b, c), world.Node(b, worker), world.Node(c, worker)}, 1, false},
		"two Machines without Nodes":     {[]world.Edit{world.NewMachine(b, c)}, 1, false},
		"a Node has no Machine":          {[]world.Edit{world.NewNode(b, c), world.MachineGone(c)}, 1, false},
		"the voter has no Machine":       {[]world.Edit{world.NewNode(b, c), world.MachineGone(world.A)}, 3, false},
		"a Node is deleting":             {[]world.Edit{world.NewNode(b, c), world.Node(c, func(n *facts.Node) { n.Deleting = true })}, 1, false},
		"a replacement and a spare":      {[]world.Edit{world.NewNode(b, c), world.Deleting(world.A)}, 1, false},
		"the third dies at two voters":   {[]world.Edit{world.Voter(b), world.Learner(c), world.HostDead(c, time.Hour)}, 3, false},
		"three voters":                   {[]world.Edit{world.Voter(b, c)}, 3, true},
		"three voters, a Node is gone":   {[]world.Edit{world.Voter(b, c), world.NodeGone(c), world.Deleting(b)}, 3, true},
		"grown, and two are left":        {[]world.Edit{hasGrown, world.Voter(b), world.Deleting(b)}, 3, true},
		"grown, and restored":            {[]world.Edit{hasGrown}, 3, true},
		"grown, and the size unreadable": {[]world.Edit{hasGrown, world.Desired(0)}, 0, true},
		"grown, and told to be five":     {[]world.Edit{hasGrown, world.Desired(5)}, 5, false},
		"an override of one":             {[]world.Edit{hasGrown, world.Voter(b, c), overridden}, 1, false},
		"the topology has changed":       {[]world.Edit{declared(facts.HighlyAvailable)}, 3, false},
		"an old single node":             {[]world.Edit{declared(facts.HighlyAvailable), func(w *world.World) { w.UnsafeNonHA = true }}, 1, false},
		"during the installation":        {[]world.Edit{bootstrapped, world.NewNode(b, c)}, 1, false},
		"two nodes with fencing":         {[]world.Edit{declared(facts.DualReplica), world.Desired(2), world.Voter(b), world.NewNode(c)}, 2, false},
		"five Nodes where three are set": {[]world.Edit{world.Desired(3), world.Voter(b, c), world.NewNode(d, e)}, 3, false},
	} {
		if s := singleNode(row.edits...); s.Desired.Replicas != row.desired || s.Grown != row.grown {
			t.Errorf("%s: %d are desired and grown is %t, want %d and %t", name, s.Desired.Replicas, s.Grown, row.desired, row.grown)
		}
	}
}

func TestGrowthFromOneToThree(t *testing.T) {
	a, b, c, d := world.A, world.B, world.C, world.D
	both := world.Learner(b, c)
	installs := func(h world.Host) world.Edit { return world.Status(h, func(s *facts.NodeStatus) { s.Target = 2 }) }
	lags := world.Member(c, func(m *facts.Member) { m.AppliedIndex = 1 })
	for name, row := range map[string]struct {
		edits []world.Edit
		want  reason.Reason
		on    world.Host
	}{
		"one more node stays a learner":       {[]world.Edit{world.Learner(b)}, reason.SingleNodeKeepsOneVoter, b},
		"an override keeps one voter":         {[]world.Edit{world.Learner(b), world.Waiting(c), overridden}, reason.SingleNodeKeepsOneVoter, b},
		"it replaces the only voter":          {[]world.Edit{world.Learner(b), world.Deleting(a)}, reason.PromotingLearner, b},
		"two voters are desired":              {[]world.Edit{world.Learner(b), world.Desired(2)}, reason.PromotingLearner, b},
		"it joins the bootstrap member":       {[]world.Edit{world.Learner(b), bootstrapped}, reason.PromotingLearner, b},
		"three were restored to one":          {[]world.Edit{world.Learner(b), world.Desired(3), declared(facts.HighlyAvailable)}, reason.PromotingLearner, b},
		"three are set, and two are there":    {[]world.Edit{world.Learner(b), world.Desired(3)}, reason.WaitingForThirdMember, b},
		"the topology changed first":          {[]world.Edit{world.Learner(b), declared(facts.HighlyAvailable)}, reason.WaitingForThirdMember, b},
		"the third joins beside the second":   {[]world.Edit{world.Learner(b), world.Waiting(c)}, reason.AddingLearner, c},
		"but not beside one that is down":     {[]world.Edit{world.Learner(b), world.Waiting(c), world.Unhealthy(b, 0)}, reason.LearnerNotHealthy, b},
		"and no fourth joins beside them":     {[]world.Edit{both, lags, world.Waiting(d)}, reason.WaitingForThirdMember, b},
		"the third has no pod":                {[]world.Edit{world.Learner(b), world.NewNode(c)}, reason.WaitingForThirdMember, b},
		"the third migrates":                  {[]world.Edit{both, migrating(c)}, reason.WaitingForThirdMember, b},
		"the third is dead":                   {[]world.Edit{both, world.HostDead(c, 0)}, reason.WaitingForThirdMember, b},
		"the third has no guard":              {[]world.Edit{both, world.GuardGone(c)}, reason.WaitingForThirdMember, b},
		"the first has no guard":              {[]world.Edit{both, world.GuardGone(a)}, reason.WaitingForGuard, b},
		"the first is about to restart":       {[]world.Edit{both, installs(a)}, reason.WaitingForInstall, b},
		"the first has no Node":               {[]world.Edit{both, world.Desired(3), world.NodeGone(a)}, reason.VoterNodeUnknown, b},
		"both have caught up":                 {[]world.Edit{both}, reason.PromotingLearner, b},
		"the third follows":                   {[]world.Edit{world.Voter(b), world.Learner(c)}, reason.PromotingLearner, c},
		"the third dies between the two":      {[]world.Edit{world.Voter(b), world.Learner(c), world.HostDead(c, 0)}, reason.LearnerNotHealthy, c},
		"a grown cluster keeps a needed vote": {[]world.Edit{hasGrown, world.Voter(b), world.Deleting(b)}, reason.WaitingForReplacementVoter, b},
	} {
		if got := decide.About(singleNode(row.edits...)).Membership; got.Reason != row.want || got.Node != row.on.Node() {
			t.Errorf("%s: got %s on %s, want %s on %s", name, got.Reason, got.Node, row.want, row.on.Node())
		}
	}
}

func TestGuardsAndGateFollowTheVoters(t *testing.T) {
	a, b, c := world.A, world.B, world.C
	highlyAvailable := declared(facts.HighlyAvailable)
	oneEndpoint := func(w *world.World) { w.Endpoints = w.Endpoints[:1] }
	oneStatus := func(w *world.World) { w.NodeStatuses = w.NodeStatuses[:1] }
	for name, row := range map[string]struct {
		edits         []world.Edit
		guards, gated bool
	}{
		"one voter":                          {nil, false, false},
		"one voter that cannot be listed":    {[]world.Edit{unlisted}, false, false},
		"one voter by override":              {[]world.Edit{highlyAvailable, overridden}, false, false},
		"a spare learner":                    {[]world.Edit{world.Learner(b)}, false, false},
		"a learner, and the size unreadable": {[]world.Edit{world.Learner(b), world.Desired(0)}, true, false},
		"a learner, and Machines unreadable": {[]world.Edit{world.Learner(b), func(w *world.World) { w.MachineList = facts.Unknown }}, true, false},
		"three Nodes and no learner yet":     {[]world.Edit{world.Waiting(b, c)}, false, false},
		"a learner on the way to three":      {[]world.Edit{world.Learner(b), world.Waiting(c)}, true, false},
		"a learner that replaces the voter":  {[]world.Edit{world.Learner(b), world.Deleting(a)}, true, false},
		"the bootstrap member and one more":  {[]world.Edit{bootstrapped, world.Voter(b)}, false, false},
		"two voters":                         {[]world.Edit{world.Voter(b)}, true, true},
		"three voters":                       {[]world.Edit{world.Voter(b, c)}, true, true},
		"unlisted, but two node statuses":    {[]world.Edit{world.Voter(b), unlisted, oneEndpoint}, true, true},
		"unlisted, but two endpoints":        {[]world.Edit{world.Voter(b), unlisted, oneStatus}, true, true},
		"unlisted, but grown":                {[]world.Edit{hasGrown, unlisted}, true, true},
		"three were restored to one":         {[]world.Edit{highlyAvailable, world.Desired(3)}, true, true},
	} {
		d := decide.About(singleNode(append(row.edits, func(w *world.World) { w.LatestRevision++ })...))
		if guards := d.Guard.Budget != guard.DeleteBudget; guards != row.guards {
			t.Errorf("%s: the budget: %s", name, d.Guard.Budget)
		}
		onFirst := d.Rollout.Install[slices.IndexFunc(d.Rollout.Install, func(p rollout.NodePermission) bool { return p.Node == a.Node() })]
		if gated := onFirst.Reason != reason.SingleReplicaRollout; gated != row.gated {
			t.Errorf("%s: the install on the first node: %s", name, onFirst.Reason)
		}
	}
}

func TestAnEvenNumberOfVotersNamesTheSetting(t *testing.T) {
	b, c, d, e := world.B, world.C, world.D, world.E
	const config, override = "configmap cluster-config-v1", "spec.unsupportedConfigOverrides"
	for name, row := range map[string]struct {
		s       facts.Snapshot
		setting string
		rests   bool
	}{
		"three":                       {world.New(), "", false},
		"five":                        {world.New(world.Voter(d, e)), "", false},
		"four of three":               {world.New(world.Voter(d)), config, true},
		"four and a spare learner":    {world.New(world.Voter(d), world.Learner(e)), config, true},
		"four of four":                {world.New(world.Voter(d), world.Desired(4), overridden), override, true},
		"four of five":                {world.New(world.Voter(d), world.Desired(5)), config, true},
		"four during a replacement":   {world.New(world.Voter(d), world.Deleting(c)), config, false},
		"four with the bootstrap one": {world.New(world.Voter(d), bootstrapped), "", false},
		"two of one":                  {singleNode(world.Voter(b)), config, true},
		"two, and the third is dead":  {singleNode(world.Voter(b), world.Learner(c), world.HostDead(c, time.Hour)), override, false},
		"two nodes with fencing":      {singleNode(world.Voter(b), world.Desired(2), declared(facts.DualReplica)), "", false},
		"no member list":              {world.New(world.Voter(d), func(w *world.World) { w.MemberList = facts.Unknown }), "", false},
	} {
		f := membership.EvenVoters(facts.NewView(&row.s))
		names := strings.Contains(f.Unblock(), "controlPlane.replicas") && strings.Contains(f.Unblock(), row.setting)
		if names != (row.setting != "") {
			t.Errorf("%s: got %q (%s), want the setting %q", name, f.Message(), f.Unblock(), row.setting)
		}
		if warned := slices.ContainsFunc(decide.About(row.s).Membership.Warnings, func(w membership.Warning) bool {
			return w.Reason == reason.EvenNumberOfVoters
		}); warned != row.rests {
			t.Errorf("%s: warned is %t", name, warned)
		}
	}
}

func TestFiveShrinkToThreeOnceTheNumberIsLowered(t *testing.T) {
	leaving := []world.Edit{world.Voter(world.D, world.E), world.Deleting(world.D, world.E)}
	got := decide.About(world.New(append(leaving, world.Desired(5))...)).Membership
	if got.Action != membership.Wait || !strings.Contains(got.Unblock(), "lower the desired number") {
		t.Errorf("with five desired: %s (%s)", got.Action, got.Unblock())
	}
	if got := decide.About(world.New(leaving...)).Membership; got.Action != membership.RemoveMember {
		t.Errorf("with three desired: %s", got.Message())
	}
}
