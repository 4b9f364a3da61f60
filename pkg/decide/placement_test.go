package decide_test

import (
	"slices"
	"testing"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/decide"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	w "github.com/openshift/cluster-etcd-operator/pkg/decide/facts/factstest"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/membership"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason/reasontest"
)

// inZones puts the hosts a, b, c and so on into the zones that the letters name.
func inZones(letters string) w.Edit {
	return func(world *w.World) {
		for i, zone := range letters {
			w.InZone(string(zone), []w.Host{w.A, w.B, w.C, w.D, w.E}[i])(world)
		}
	}
}

func wasSpread(world *w.World) { world.WasSpread = true }

// R6.3. Host c is an arbiter in every row.
func TestAVoterIsReplacedInItsRole(t *testing.T) {
	type edits = []w.Edit
	const removes, noMaster = reason.RemovingReplacedMember, reason.WaitingForReplacementMaster
	spareArbiter := func(world *w.World) { w.Voter(w.D)(world); w.Arbiter(w.D)(world) }
	for name, row := range map[string]struct {
		edits edits
		host  w.Host
		want  reason.Reason
	}{
		"a master for a master":     {edits{w.Voter(w.D), w.Deleting(w.A)}, w.A, removes},
		"an arbiter for an arbiter": {edits{spareArbiter, w.Deleting(w.C)}, w.C, removes},
		"no arbiter for a master":   {edits{spareArbiter, w.Deleting(w.A)}, w.A, noMaster},
		"the Machine alone has the role": {
			edits{spareArbiter, w.Node(w.D, func(n *facts.Node) { n.Arbiter = false }), w.Deleting(w.A)}, w.A, noMaster},
		"a master that is a learner does not count": {edits{spareArbiter, w.Learner(w.E), w.Deleting(w.A)}, w.A, noMaster},
		"the remedy: the spare arbiter leaves":      {edits{spareArbiter, w.Learner(w.E), w.Deleting(w.A, w.D)}, w.D, removes},
		"the remedy: then the new master votes":     {edits{w.Learner(w.E), w.Deleting(w.A)}, w.E, reason.PromotingLearner},
		"a dead master leaves": {
			edits{spareArbiter, w.HostDead(w.A, time.Hour), w.Deleting(w.A)}, w.A, reason.RemovingDeadMember},
		"one of three masters beside two arbiters": {
			edits{w.Desired(5), spareArbiter, w.Voter(w.E, w.F), w.Deleting(w.A)}, w.A, removes},
		"five shrink to three":      {edits{w.Voter(w.D, w.E), w.Deleting(w.A)}, w.A, removes},
		"three shrink to a master":  {edits{w.Desired(1), w.Deleting(w.A)}, w.A, removes},
		"the arbiter in the shrink": {edits{w.Desired(1), inZones("xxz"), wasSpread, w.Deleting(w.C)}, w.C, removes},

		"a master for an arbiter, without zones": {edits{w.Voter(w.D), wasSpread, w.Deleting(w.C)}, w.C, removes},
		"a master in the arbiter's zone":         {edits{w.Voter(w.D), inZones("xyzz"), wasSpread, w.Deleting(w.C)}, w.C, removes},
		"no master in another master's zone": {
			edits{w.Voter(w.D), inZones("xyzx"), wasSpread, w.Deleting(w.C)}, w.C, reason.WaitingForReplacementArbiter},
		"the remedy: that master leaves": {edits{w.Voter(w.D), inZones("xyzx"), wasSpread, w.Deleting(w.C, w.D)}, w.D, removes},
		"voters that were never spread":  {edits{w.Voter(w.D), inZones("xxzz"), w.Deleting(w.C)}, w.C, removes},
		"a zone has a quorum anyway":     {edits{w.Voter(w.D), inZones("xxzx"), wasSpread, w.Deleting(w.C)}, w.C, removes},
		"an arbiter in another zone":     {edits{spareArbiter, inZones("xyzx"), wasSpread, w.Deleting(w.C)}, w.C, removes},
	} {
		got := decide.About(w.New(append(edits{w.Arbiter(w.C)}, row.edits...)...)).Membership
		if got.Reason != row.want || got.Member != row.host.ID() {
			t.Errorf("%s: got %s: %s", name, got.Reason, got.Message())
		}
		reasontest.Complete(t, got.Finding)
	}
}

// R1.6, R6.3
func TestVotersInTheWrongZonesOrRolesAreReported(t *testing.T) {
	type edits = []w.Edit
	const crowded = reason.QuorumInOneZone
	ofNode := func(h w.Host, zone string) w.Edit { return w.Node(h, func(n *facts.Node) { n.Zone = zone }) }
	for name, row := range map[string]struct {
		edits  edits
		want   reason.Reason
		spread bool
	}{
		"three zones":                {edits{inZones("xyz")}, "", true},
		"no zones":                   {nil, "", false},
		"one voter has no zone":      {edits{inZones("xy")}, "", false},
		"always in one zone":         {edits{inZones("xxx")}, "", false},
		"two zones in a replacement": {edits{w.Voter(w.D), inZones("xxyy")}, "", false},
		"two of three":               {edits{inZones("xyx"), wasSpread}, crowded, true},
		"two of five":                {edits{w.Desired(5), w.Voter(w.D, w.E), inZones("xyzxy"), wasSpread}, "", true},
		"three of five":              {edits{w.Desired(5), w.Voter(w.D, w.E), inZones("xyzxx"), wasSpread}, crowded, true},
		"a learner has no vote":      {edits{w.Learner(w.D), inZones("xyxz"), wasSpread}, crowded, true},
		"a fourth voter":             {edits{w.Voter(w.D), inZones("xyzx"), wasSpread}, "", true},
		"a voter is leaving":         {edits{inZones("xyx"), wasSpread, w.Deleting(w.A)}, "", true},
		"a voter is missing":         {edits{inZones("xxy"), wasSpread, w.MemberGone(w.C)}, "", true},
		"one voter is desired":       {edits{inZones("xxx"), wasSpread, w.Desired(1)}, "", false},
		"without Machines":           {edits{inZones("xyx"), wasSpread, w.NoMachineAPI()}, crowded, true},
		"a Node lacks its label":     {edits{inZones("xyx"), wasSpread, ofNode(w.A, "r-x"), ofNode(w.C, "")}, crowded, true},

		"one arbiter":            {edits{w.Arbiter(w.C)}, "", false},
		"two arbiters of three":  {edits{w.Arbiter(w.B, w.C)}, reason.TooFewMasters, false},
		"a master is on its way": {edits{w.Arbiter(w.C), w.MemberGone(w.A)}, "", false},
	} {
		s := w.New(row.edits...)
		warnings := slices.DeleteFunc(decide.About(s).Membership.Warnings, func(warning membership.Warning) bool {
			return warning.Reason == reason.EvenNumberOfVoters
		})
		var got reason.Reason
		for _, warning := range warnings {
			got += warning.Reason
			reasontest.Complete(t, warning.Finding)
		}
		if spread := facts.NewView(&s).IsSpread(); got != row.want || spread != row.spread {
			t.Errorf("%s: got %q, and spread is %t", name, got, spread)
		}
	}
}

// R5.1, R5.7
func TestANodeBehindASpareLearnerIsNotToldToWait(t *testing.T) {
	for want, edits := range map[reason.Reason][]w.Edit{
		reason.SingleNodeKeepsOneVoter: {w.Desired(1), w.MemberGone(w.B), w.MemberGone(w.C)},
		reason.EnoughVoters:            {w.Voter(w.D)},
		reason.WaitingForOtherLearner:  {w.Voter(w.D), w.Deleting(w.A)},
	} {
		refused := decide.About(w.New(append(edits, w.Learner(w.E), w.Waiting(w.F))...)).Membership.Refused
		i := slices.IndexFunc(refused, func(r membership.Refusal) bool { return r.Node == w.F.Node() })
		if i < 0 || refused[i].Unblock() != (reason.Finding{Reason: want}).Unblock() {
			t.Errorf("want the remedy of %s: %+v", want, refused)
		}
	}
}
