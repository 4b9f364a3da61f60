package metrics

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	operatorv1 "github.com/openshift/api/operator/v1"
	"github.com/openshift/library-go/pkg/controller/factory"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/kubernetes/fake"
	corev1client "k8s.io/client-go/kubernetes/typed/core/v1"
	corelisters "k8s.io/client-go/listers/core/v1"
	clienttesting "k8s.io/client-go/testing"
	"k8s.io/component-base/metrics"
	"k8s.io/utils/clock"

	"github.com/openshift/cluster-etcd-operator/pkg/decide"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	w "github.com/openshift/cluster-etcd-operator/pkg/decide/facts/factstest"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass/passtest"
)

var start = time.Unix(1_700_000_000, 0)

// scene publishes snapshots and reads the metrics about them.
type scene struct {
	t        *testing.T
	source   *passtest.Source
	registry metrics.KubeRegistry
	sync     factory.SyncFunc
	kube     *fake.Clientset
	stored   corev1client.ConfigMapInterface
	cached   corelisters.ConfigMapNamespaceLister
}

func newScene(t *testing.T) *scene {
	t.Helper()
	s := &scene{t: t, kube: fake.NewClientset(), cached: passtest.Cache()}
	s.stored = s.kube.CoreV1().ConfigMaps("openshift-etcd")
	s.startOperator()
	return s
}

// startOperator keeps nothing but what the API server has.
func (s *scene) startOperator() {
	s.source, s.registry = &passtest.Source{}, metrics.NewKubeRegistry()
	o := &pass.Operator{Source: s.source, Client: passtest.NewEtcdResource(operatorv1.Managed), Clock: clock.RealClock{}, Cached: s}
	s.sync = pass.Sync(o, NewHistory(o, s.stored))
	if err := s.registry.CustomRegister(New(s.source, s)); err != nil {
		s.t.Fatal(err)
	}
}

// Get and List make the scene a cache that is up to date after each pass.
func (s *scene) Get(name string) (*corev1.ConfigMap, error)          { return s.cached.Get(name) }
func (s *scene) List(l labels.Selector) ([]*corev1.ConfigMap, error) { return s.cached.List(l) }

func (s *scene) store(text string) {
	configMap := &corev1.ConfigMap{ObjectMeta: metav1.ObjectMeta{Namespace: "openshift-etcd", Name: historyConfigMap}, Data: map[string]string{historyKey: text}}
	if err := s.kube.Tracker().Add(configMap); err != nil {
		s.t.Fatal(err)
	}
	s.cached = passtest.Cache(configMap)
}

// saw publishes what was observed some seconds after the start.
func (s *scene) saw(after int, edits ...w.Edit) {
	seen := w.New(append(edits, w.Facts(func(s *facts.Snapshot) {
		s.ObservedAt = start.Add(time.Duration(after) * time.Second)
		for i := range s.Machines {
			s.Machines[i].UID = "uid-" + string(s.Machines[i].Name)
			if s.Machines[i].Deleting {
				s.Machines[i].DeletionTimestamp = start
			}
		}
	}))...)
	s.source.Publish(pass.Pass{Decisions: decide.About(seen)})
	if err := s.sync(s.t.Context(), nil); err != nil {
		s.t.Fatal(err)
	}
	stored, err := s.kube.Tracker().Get(corev1.SchemeGroupVersion.WithResource("configmaps"), "openshift-etcd", historyConfigMap)
	if err != nil {
		s.t.Fatal(err)
	}
	s.cached = passtest.Cache(stored.(*corev1.ConfigMap))
}

// series returns those of one metric that are not 0, without the common prefix, in order.
func (s *scene) series(name string) []string {
	s.t.Helper()
	families, err := s.registry.Gather()
	if err != nil {
		s.t.Fatal(err)
	}
	var found []string
	for _, family := range families {
		if family.GetName() != prefix+name {
			continue
		}
		for _, m := range family.GetMetric() {
			value := m.GetGauge().GetValue() + m.GetCounter().GetValue()
			if value == 0 {
				continue
			}
			var labels []string
			for _, label := range m.GetLabel() {
				labels = append(labels, label.GetName()+"="+label.GetValue())
			}
			found = append(found, strings.TrimSpace(fmt.Sprintf("%s %v", strings.Join(labels, " "), value)))
		}
	}
	slices.Sort(found)
	return found
}

func (s *scene) expect(name string, want ...string) {
	s.t.Helper()
	if diff := cmp.Diff(want, s.series(name)); diff != "" {
		s.t.Errorf("unexpected %s (-want +got):\n%s", name, diff)
	}
}

func TestNothingIsToldBeforeTheFirstPass(t *testing.T) {
	s := newScene(t)
	families, err := s.registry.Gather()
	if err != nil || len(families) != 0 {
		t.Errorf("%d metrics, error %v", len(families), err)
	}
}

func TestMembersAreCountedByRoleAndHealth(t *testing.T) {
	s := newScene(t)
	s.saw(0, w.NewMachine(w.D, w.E), w.NewNode(w.D, w.E), w.Learner(w.D), w.Unhealthy(w.B, time.Minute),
		w.Member(w.C, func(m *facts.Member) { m.Corrupt = facts.True }))
	s.expect("members", "health=healthy role=leader 1", "health=healthy role=learner 1", "health=unhealthy role=voter 2")
	s.expect("member",
		"health=healthy id=a member=node-a role=leader 1",
		"health=healthy id=d member=node-d role=learner 1",
		"health=unhealthy id=b member=node-b role=voter 1",
		"health=unhealthy id=c member=node-c role=voter 1")
}

func TestTheDesiredNumberIsAbsentWhileItIsUnknown(t *testing.T) {
	s := newScene(t)
	s.saw(0, w.Desired(5))
	s.expect("desired_voters", "5")
	s.saw(1, w.Desired(0))
	s.expect("desired_voters")
}

func TestAlarmsNameTheirMember(t *testing.T) {
	s := newScene(t)
	s.saw(0, w.Member(w.B, func(m *facts.Member) { m.NoSpace = facts.True }), w.Member(w.C, func(m *facts.Member) { m.Corrupt = facts.True }))
	s.expect("member_alarm", "alarm=CORRUPT id=c member=node-c 1", "alarm=NOSPACE id=b member=node-b 1")
	s.saw(1)
	s.expect("member_alarm")
}

func TestVotersThatDifferAreNamed(t *testing.T) {
	s := newScene(t)
	s.saw(0, w.Facts(func(s *facts.Snapshot) { s.VotersAgree, s.Deviation = facts.False, "the data of node-b" }))
	s.expect("voters_differ", "deviation=the data of node-b 1")
	s.saw(1, w.Facts(func(s *facts.Snapshot) { s.VotersAgree = facts.Unknown }))
	s.expect("voters_differ")
}

func TestPlannedWorkIsTold(t *testing.T) {
	s := newScene(t)
	for name, test := range map[string]struct {
		edits []w.Edit
		want  []string
	}{
		"nothing":                 {nil, nil},
		"a machine is replaced":   {[]w.Edit{w.Deleting(w.A)}, []string{"kind=replacement 1"}},
		"a member joins":          {[]w.Edit{w.NewMachine(w.D), w.NewNode(w.D), w.Learner(w.D)}, []string{"kind=replacement 1", "kind=rollout 1"}},
		"a revision is installed": {[]w.Edit{w.Facts(func(s *facts.Snapshot) { s.LatestRevision++ })}, []string{"kind=rollout 1"}},
		"a node reboots":          {[]w.Edit{w.Cordoned(w.A)}, []string{"kind=maintenance 1"}},
	} {
		t.Run(name, func(t *testing.T) {
			s.t = t
			s.saw(0, test.edits...)
			s.expect("planned_work", test.want...)
		})
	}
}

func TestASeriesVanishesWithItsMember(t *testing.T) {
	s := newScene(t)
	s.saw(0)
	if n := len(s.series("member")); n != 3 {
		t.Fatalf("%d members", n)
	}
	s.saw(1, w.MemberGone(w.C))
	s.expect("member", "health=healthy id=a member=node-a role=leader 1", "health=healthy id=b member=node-b role=voter 1")
	s.expect("members", "health=healthy role=leader 1", "health=healthy role=voter 1")
}

// A series that is collected twice is an error of the whole registry.
func TestAMemberThatIsListedTwiceIsToldOnce(t *testing.T) {
	s := newScene(t)
	s.saw(0, func(world *w.World) {
		again := world.Members[2]
		renamed := world.Members[1]
		renamed.Name = "another"
		world.Members = append(world.Members, again, renamed)
	})
	s.expect("member",
		"health=healthy id=a member=node-a role=leader 1", "health=healthy id=b member=another role=voter 1", "health=healthy id=c member=node-c role=voter 1")
	s.expect("members", "health=healthy role=leader 1", "health=healthy role=voter 2")
}

func TestMembersAreAbsentWhileTheListIsUnknown(t *testing.T) {
	s := newScene(t)
	s.saw(0, w.Facts(func(s *facts.Snapshot) { s.MemberList, s.Members = facts.Unknown, nil }))
	s.expect("members")
	s.expect("action", "action=Wait reason=MemberListUnknown 1")
}

func TestTheLatestRevisionIsAbsentWhileItIsUnknown(t *testing.T) {
	s := newScene(t)
	s.saw(0, w.Facts(func(s *facts.Snapshot) { s.LatestRevision, s.NodeStatuses = 0, nil }))
	families, err := s.registry.Gather()
	if err != nil {
		t.Fatal(err)
	}
	for _, family := range families {
		if family.GetName() == prefix+"node_revision" {
			t.Errorf("got %v", family)
		}
	}
}

func TestTheCurrentActionIsTheOnlyOne(t *testing.T) {
	s := newScene(t)
	s.saw(0)
	s.expect("action", "action=Wait reason=MembershipAsExpected 1")
	s.saw(1, w.Deleting(w.A))
	s.expect("action", "action=Wait reason=WaitingForReplacementVoter 1")
	s.expect("last_pass_timestamp_seconds", fmt.Sprint(float64(start.Unix()+1)))
}

func TestRefusalsAreCountedByRule(t *testing.T) {
	s := newScene(t)
	s.saw(0, w.Deleting(w.A, w.B))
	s.expect("refused_actions",
		"about=hook action=RemoveHook rule=R4.4 2",
		"about=membership action=RemoveMember rule=R6.3 2")
}

func TestPhasesOfAReplacementAreTimed(t *testing.T) {
	s := newScene(t)
	at := func(after int) string { return fmt.Sprint(float64(start.Unix() + int64(after))) }
	s.saw(5, w.Deleting(w.A))
	s.expect("replacement_phase_timestamp_seconds", "machine=machine-a phase=deleting "+at(0))
	s.saw(20, w.Deleting(w.A), w.Voter(w.D))
	s.saw(25, w.Deleting(w.A), w.Voter(w.D))
	s.expect("replacement_phase_timestamp_seconds", "machine=machine-a phase=deleting "+at(0), "machine=machine-a phase=joined "+at(20))
	replaced := []w.Edit{w.Deleting(w.A), w.Voter(w.D), w.MemberGone(w.A)}
	s.saw(30, replaced...)
	s.saw(31, append(replaced, w.Released(w.A))...)
	s.expect("replacement_phase_timestamp_seconds",
		"machine=machine-a phase=deleting "+at(0), "machine=machine-a phase=joined "+at(20),
		"machine=machine-a phase=released "+at(31), "machine=machine-a phase=removed "+at(30))
	s.expect("replacements_total")
	s.saw(90, append(replaced, w.MachineGone(w.A))...)
	s.expect("replacement_phase_timestamp_seconds")
	s.expect("replacements_total", "1")
	s.expect("last_replacement_timestamp_seconds", at(90))
	s.expect("last_replacement_phase_duration_seconds", "phase=gone 59", "phase=joined 20", "phase=released 1", "phase=removed 10")
}

func TestNoPhaseIsReachedByWhatIsNotKnown(t *testing.T) {
	s := newScene(t)
	s.saw(5, w.Deleting(w.A))
	for name, blind := range map[string]func(*facts.Snapshot){
		"the member list":   func(s *facts.Snapshot) { s.MemberList, s.Members = facts.Unknown, nil },
		"the list of nodes": func(s *facts.Snapshot) { s.NodeList, s.Nodes = facts.Unknown, nil },
		"the machines":      func(s *facts.Snapshot) { s.MachineList, s.Machines = facts.Unknown, nil },
	} {
		s.saw(10, w.Deleting(w.A), w.Facts(blind))
		if got := s.series("replacement_phase_timestamp_seconds"); len(got) != 1 {
			t.Errorf("without %s: %v", name, got)
		}
		s.expect("replacements_total")
	}
}

func TestAMachineWithoutAMemberIsNoReplacement(t *testing.T) {
	s := newScene(t)
	s.saw(5, w.NewMachine(w.D), w.Deleting(w.D))
	s.saw(6)
	s.expect("replacements_total")
}

func TestTheReplacementThatEvictsTheOperatorIsTimed(t *testing.T) {
	s := newScene(t)
	replaced := []w.Edit{w.Deleting(w.A), w.Voter(w.D)}
	s.saw(20, replaced...)
	replaced = append(replaced, w.MemberGone(w.A))
	s.saw(30, replaced...)
	s.startOperator()
	s.saw(40, append(replaced, w.Released(w.A))...)
	s.saw(90, append(replaced, w.MachineGone(w.A))...)
	s.startOperator()
	s.saw(95, append(replaced, w.MachineGone(w.A))...)
	s.expect("replacements_total", "1")
	s.expect("last_replacement_phase_duration_seconds", "phase=gone 50", "phase=joined 20", "phase=released 10", "phase=removed 10")
}

func TestAFailedWriteLosesNoReplacement(t *testing.T) {
	s := newScene(t)
	s.saw(0, w.Voter(w.D))
	s.kube.PrependReactor("update", "configmaps", func(clienttesting.Action) (bool, runtime.Object, error) {
		return s.source.Latest().Number == 2, nil, errors.New("leader changed")
	})
	s.saw(5, w.Voter(w.D), w.Deleting(w.A))
	s.saw(6, w.Voter(w.D), w.Deleting(w.A), w.MemberGone(w.A))
	s.saw(9, w.Voter(w.D), w.MemberGone(w.A), w.MachineGone(w.A))
	s.saw(10, w.Voter(w.D), w.MemberGone(w.A), w.MachineGone(w.A))
	s.expect("replacements_total", "1")
	s.expect("last_replacement_phase_duration_seconds", "phase=gone 3", "phase=joined 5", "phase=removed 1")
}

func TestAMachineOfTheSameNameEndsAReplacement(t *testing.T) {
	s := newScene(t)
	s.store(`{"underWay":{"machine-a":{"uid":"of the one before"}}}`)
	s.saw(5)
	s.expect("replacements_total", "1")
}

func TestAPassThatLearnsNothingAsksTheAPIServerNothing(t *testing.T) {
	s := newScene(t)
	s.saw(5, w.Deleting(w.A))
	s.kube.ClearActions()
	s.saw(6, w.Deleting(w.A))
	if calls := s.kube.Actions(); len(calls) > 0 {
		t.Errorf("calls: %v", calls)
	}
}

func TestASpoiledHistoryBeginsAnew(t *testing.T) {
	for _, text := range []string{"", "{", "null", `{"finished":-1}`, `{"finished":7,"underWay":3}`, `{"underWay":{"machine-a":{"uid":"uid-machine-a"}}}`} {
		s := newScene(t)
		s.store(text)
		s.saw(5, w.Deleting(w.A))
		s.expect("replacement_phase_timestamp_seconds", fmt.Sprint("machine=machine-a phase=deleting ", float64(start.Unix())))
		s.expect("replacements_total")
	}
}
