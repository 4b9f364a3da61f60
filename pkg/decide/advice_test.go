package decide_test

import (
	"net/netip"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/openshift/cluster-etcd-operator/pkg/decide"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	world "github.com/openshift/cluster-etcd-operator/pkg/decide/facts/factstest"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/guard"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/hook"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/membership"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason/reasontest"
)

func all(edits ...world.Edit) []world.Edit { return edits }

func lists(h world.Host, addresses ...netip.Addr) world.Edit {
	return world.Node(h, func(n *facts.Node) { n.Addresses = addresses })
}

func corrupt(h world.Host) world.Edit {
	return world.Member(h, func(m *facts.Member) { m.Corrupt = facts.True })
}

// movedVIP: the peer URL of c is a virtual IP, which has moved to the node of a.
func movedVIP(w *world.World) {
	vip := netip.MustParseAddr("192.0.2.99")
	w.Member(world.C).PeerAddresses = []netip.Addr{vip}
	lists(world.A, world.A.Address(), vip)(w)
}

func ofAnotherCluster(w *world.World) { w.Member(world.C).OtherCluster = 0xbad }

func strayAlarm(w *world.World) { w.StrayAlarms = []facts.StrayAlarm{{Member: 0x99, Kind: "NOSPACE"}} }

// destroyed returns what the decisions advise destroying, each once.
func destroyed(d *decide.Decisions) (targets []string) {
	for _, f := range findingsOf(d) {
		if target := f.Advice.Destroy; target.Kind != "" {
			targets = append(targets, strings.TrimSpace(string(target.Kind)+" "+target.Name+" "+target.Via))
		}
	}
	slices.Sort(targets)
	return slices.Compact(targets)
}

func TestWhatAnAdministratorIsAdvisedToDestroy(t *testing.T) {
	const a, b, c, d, e = world.A, world.B, world.C, world.D, world.E
	dead := world.HostDead(c, time.Hour)
	unstarted := world.Member(c, func(m *facts.Member) { m.Started, m.Name, m.Health = false, "", facts.HealthUnknown })
	failed := world.Machine(d, func(m *facts.Machine) { m.Phase = "Failed" })
	serves := world.Node(d, func(n *facts.Node) { n.Etcd.ContainerReady = facts.True })
	for name, test := range map[string]struct {
		world []world.Edit
		want  []string
	}{
		"a healthy cluster":                    {nil, nil},
		"a lost host":                          {all(dead), []string{"Machine machine-c"}},
		"a lost host without Machines":         {all(world.NoMachineAPI(), dead), []string{"Node node-c"}},
		"a lost host whose Machine is gone":    {all(dead, world.MachineGone(c)), []string{"Node node-c"}},
		"a lost host that is being replaced":   {all(dead, world.Deleting(c)), nil},
		"two lost hosts of three":              {all(dead, world.HostDead(b, time.Hour)), nil},
		"two lost hosts of five":               {all(world.Voter(d, e), world.Desired(5), dead, world.HostDead(b, time.Hour)), []string{"Machine machine-b", "Machine machine-c"}},
		"alarms that could not be read":        {all(world.Member(c, func(m *facts.Member) { m.Corrupt = facts.Unknown })), nil},
		"a report of the host was not read":    {all(world.Unhealthy(c, time.Hour), world.Node(c, func(n *facts.Node) { n.Etcd = facts.EtcdPod{} })), nil},
		"a healthy member on a NotReady node":  {all(newRevision, world.Node(c, func(n *facts.Node) { n.Ready = facts.False })), nil},
		"a healthy member without a Node":      {all(world.Orphaned(c, time.Hour)), nil},
		"a corrupt member":                     {all(corrupt(c)), []string{"Member c node-a"}},
		"a corrupt member beside a lost host":  {all(world.Voter(d, e), world.Desired(5), corrupt(a), dead), []string{"Machine machine-c"}},
		"all members are corrupt":              {all(corrupt(a), corrupt(b), corrupt(c)), nil},
		"a voter that never started":           {all(unstarted), []string{"Member c node-a"}},
		"a virtual IP has moved to the leader": {all(dead, movedVIP), nil},
		"a member of another cluster":          {all(world.Unhealthy(c, time.Hour), ofAnotherCluster), nil},
		"data of another cluster":              {all(world.Unhealthy(c, time.Hour), hostSays(c, facts.HostDataOfAnotherCluster)), []string{"Data node-c"}},
		"a spare Machine":                      {all(world.NewMachine(d)), []string{"Machine machine-d"}},
		"a spare Machine whose etcd serves":    {all(world.Waiting(d), serves), nil},
		"a spare Machine with a learner":       {all(world.Learner(d)), nil},
		"the Machine of a replacement":         {all(world.Deleting(a), world.NewMachine(d)), nil},
		"a replacement that failed":            {all(world.Deleting(a), world.NewNode(d), world.NodeGone(d), failed), []string{"Machine machine-d"}},
		"a new address, and the member is down": {all(world.NoMachineAPI(), world.Unhealthy(c, time.Hour), lists(c, e.Address())),
			[]string{"Member c node-a"}},
		"a new address, and the member serves": {all(world.NoMachineAPI(), lists(c, e.Address())), nil},
	} {
		s := world.New(test.world...)
		got := decide.About(s)
		if diff := cmp.Diff(test.want, destroyed(&got)); diff != "" {
			t.Errorf("%s (-want +got):\n%s", name, diff)
		}
		for _, f := range findingsOf(&got) {
			reasontest.Complete(t, f)
			if !strings.Contains(f.Unblock(), f.Advice.Destroy.Instruction()) {
				t.Errorf("%s: the remedy of %s lacks its last resort: %s", name, f.Reason, f.Unblock())
			}
			if s.MachineAPI.Fails() && strings.Contains(f.Unblock(), "Machine") {
				t.Errorf("%s: there are no Machines: %s", name, f.Unblock())
			}
		}
	}
}

func TestRemediesNameWhatHelps(t *testing.T) {
	for want, edits := range map[string][]world.Edit{
		"systemctl restart kubelet":            all(world.Orphaned(world.C, time.Hour)),
		"lower the desired number of replicas": all(world.Voter(world.D, world.E), world.Desired(5), world.Deleting(world.D, world.E)),
		"raise the desired number of replicas": all(world.Voter(world.D), world.Learner(world.E)),
		"check why Machine machine-d has no":   all(world.Deleting(world.C), world.NewMachine(world.D)),
		"add a control-plane node":             all(world.NoMachineAPI(), world.Desired(5)),
	} {
		if got := decide.About(world.New(edits...)).Membership.Unblock(); !strings.Contains(got, want) {
			t.Errorf("no %q in %q", want, got)
		}
	}
}

// Each world but for its last edit allows a change of the membership. With that edit the operator refuses, and reports why.
func TestStatesThatAreRefusedAndReported(t *testing.T) {
	const a, b, c, d, e = world.A, world.B, world.C, world.D, world.E
	dead := world.HostDead(c, time.Hour)
	sameName := world.Member(c, func(m *facts.Member) { m.Name = "node-b" })
	twice := world.Facts(func(s *facts.Snapshot) { s.Nodes = append(s.Nodes, s.Nodes[0]) })
	for name, test := range map[string]struct {
		world []world.Edit
		want  reason.Reason
		says  string
	}{
		"two members with one name": {all(dead, world.Deleting(c), sameName), reason.OwnerAmbiguous, "members b and c have the same name"},
		"two Nodes with one address": {all(world.Voter(d), world.Deleting(c), lists(b, b.Address(), c.Address())), reason.OwnerAmbiguous,
			"listed by both node node-b (Machine machine-b) and node node-c (Machine machine-c)"},
		"two Nodes with a learner's address, without Machines": {all(world.Learner(d), world.NoMachineAPI(), lists(b, b.Address(), d.Address())),
			reason.OwnerAmbiguous, "listed by both node node-b and node node-d"},
		"a virtual IP has moved": {all(dead, world.Deleting(c), movedVIP), reason.OwnerAmbiguous,
			"its name points to node node-c (Machine machine-c), but its address to node node-a (Machine machine-a), which has a member of its own"},
		"a virtual IP has moved, and the Node is gone": {all(dead, world.NodeGone(c), world.Deleting(c), movedVIP), reason.OwnerAmbiguous, "member of its own"},
		"a Node is listed twice":                       {all(dead, world.Deleting(c), twice), reason.FactsContradict, "node node-a is listed twice"},
		"another cluster answers":                      {all(dead, world.Deleting(c), ofAnotherCluster), reason.MemberOfAnotherCluster, "cluster bad, not for cluster c1"},
		"a stray alarm before an add":                  {all(world.Waiting(d), strayAlarm), reason.AlarmOfRemovedMember, "NOSPACE alarm of removed member 99"},
		"a stray alarm before a promotion":             {all(world.Learner(d), strayAlarm), reason.AlarmOfRemovedMember, "rejects writes"},
		"a stray alarm before a removal":               {all(world.Voter(d), world.Deleting(c), strayAlarm), reason.AlarmOfRemovedMember, "rejects writes"},
		"workers have the label, before an add": {all(world.Waiting(d), world.NoMachineAPI(), world.NewNode(e)), reason.TooManyControlPlaneNodes,
			"5 control-plane nodes, but 3 are desired"},
		"workers have the label, before a promotion": {all(world.Learner(d), world.NoMachineAPI(), world.NewNode(e)), reason.TooManyControlPlaneNodes, ""},
	} {
		if before := decide.About(world.New(test.world[:len(test.world)-1]...)).Membership; before.Action == membership.Wait {
			t.Errorf("%s: the operator waits anyway: %s", name, before.Message())
		}
		s := world.New(test.world...)
		for _, variant := range append(world.Reordered(s), world.Variant{Snapshot: s}) {
			got := decide.About(variant.Snapshot)
			reported := []reason.Finding{got.Membership.Finding}
			for _, w := range got.Membership.Warnings {
				reported = append(reported, w.Finding)
			}
			if got.Membership.Action != membership.Wait || !slices.ContainsFunc(reported, func(f reason.Finding) bool {
				return f.Reason == test.want && strings.Contains(f.Message(), test.says)
			}) {
				t.Errorf("%s: want a wait and %s, got %+v", name, test.want, got.Membership)
			}
			if slices.ContainsFunc(got.Hooks.Machines, func(v hook.Verdict) bool { return v.Action == hook.RemoveHook }) {
				t.Errorf("%s: a Machine is released: %+v", name, got.Hooks.Machines)
			}
			if targets := destroyed(&got); len(targets) > 0 && test.want != reason.AlarmOfRemovedMember {
				t.Errorf("%s: advises destroying %v", name, targets)
			}
		}
	}
}

func TestNormalWorkIsNeitherRefusedNorReported(t *testing.T) {
	const a, b, c, d, e, f = world.A, world.B, world.C, world.D, world.E, world.F
	for name, test := range map[string]struct {
		world []world.Edit
		want  membership.Action
	}{
		"a replacement without Machines":    {all(world.Waiting(d), world.NoMachineAPI()), membership.AddLearner},
		"a lost Node is still listed":       {all(world.Waiting(d, e), world.NoMachineAPI(), world.Node(e, func(n *facts.Node) { n.Ready = facts.False })), membership.AddLearner},
		"three Machines are made ahead":     {all(world.Waiting(d, e, f)), membership.AddLearner},
		"the first of three is replaced":    {all(world.Voter(d), world.Learner(e), world.Waiting(f), world.Deleting(a)), membership.RemoveMember},
		"the address of a lost host reused": {all(world.HostDead(c, time.Hour), world.Deleting(c), world.Waiting(d), lists(d, c.Address())), membership.RemoveMember},
		"a restored cluster grows back":     {all(world.NoMachineAPI(), world.MemberGone(b, c), world.GuardGone(b, c)), membership.AddLearner},
	} {
		if got := decide.About(world.New(test.world...)).Membership; got.Action != test.want || len(got.Warnings) > 0 {
			t.Errorf("%s: want %s and no warning, got %+v", name, test.want, got)
		}
	}
}

// The nodelink controller links a Machine with whichever Node has its address.
func TestAStaleNodeDoesNotTakeTheGuardOfAVoter(t *testing.T) {
	for _, ready := range []facts.Fact{facts.Unknown, facts.False, facts.True} {
		got := decide.About(world.New(func(w *world.World) {
			w.Nodes = append(w.Nodes, facts.Node{Name: "stale", Present: facts.True, Ready: ready, Addresses: []netip.Addr{world.B.Address()}})
			w.Machine(world.B).NodeRef = "stale"
		}))
		if got.Membership.Reason != reason.OwnerAmbiguous || slices.ContainsFunc(got.Guard.Pods, func(p guard.Pod) bool { return p.Action != guard.PodKeep }) {
			t.Errorf("Ready %s: got %s and %+v", ready, got.Membership.Reason, got.Guard.Pods)
		}
	}
}

// A dead voter blocks everything else, and its removal needs no write to the API.
func TestAStrayAlarmDoesNotKeepADeadMember(t *testing.T) {
	got := decide.About(world.New(world.HostDead(world.C, time.Hour), world.Deleting(world.C), strayAlarm)).Membership
	if got.Reason != reason.RemovingDeadMember || len(got.Warnings) != 1 {
		t.Errorf("got %+v", got)
	}
}
