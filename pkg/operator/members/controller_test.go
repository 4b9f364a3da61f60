package members

import (
	"errors"
	"fmt"
	"testing"
	"testing/synctest"
	"time"

	"github.com/google/go-cmp/cmp"
	operatorv1 "github.com/openshift/api/operator/v1"
	"github.com/openshift/library-go/pkg/controller/factory"
	"github.com/openshift/library-go/pkg/operator/events"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/kubernetes/fake"
	corelisters "k8s.io/client-go/listers/core/v1"
	clienttesting "k8s.io/client-go/testing"
	clocktesting "k8s.io/utils/clock/testing"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts/factstest"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient/etcdclienttest"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass/passtest"
)

const (
	yes      = operatorv1.ConditionTrue
	no       = operatorv1.ConditionFalse
	unsure   = operatorv1.ConditionUnknown
	expected = "AsExpected"
	a, b, c  = factstest.A, factstest.B, factstest.C
	d        = factstest.D
)

type harness struct {
	*testing.T
	kube     *fake.Clientset
	source   passtest.Source
	operator *passtest.EtcdResource
	clock    *clocktesting.FakePassiveClock
	act      factory.SyncFunc
	cached   corelisters.ConfigMapNamespaceLister
}

func newHarness(t *testing.T, state operatorv1.ManagementState) *harness {
	h := &harness{
		T: t, kube: fake.NewClientset(), clock: clocktesting.NewFakePassiveClock(factstest.Epoch),
		operator: passtest.NewEtcdResource(state), cached: passtest.Cache(),
	}
	h.restart()
	return h
}

// restart starts a new process on the same world.
func (h *harness) restart() {
	operator := &pass.Operator{Source: &h.source, Client: h.operator, Recorder: events.NewInMemoryRecorder("test", h.clock), Clock: h.clock, Cached: h.cached}
	h.act = pass.Sync(operator, New(operator, h.kube.CoreV1()))
}

// see publishes a pass about a world of the test.
func (h *harness) see(edits ...factstest.Edit) error {
	h.Helper()
	var p pass.Pass
	p.Snapshot = factstest.New(edits...)
	return h.sync(p)
}

func (h *harness) mustSee(edits ...factstest.Edit) {
	h.Helper()
	if err := h.see(edits...); err != nil {
		h.Error(err)
	}
}

func (h *harness) sync(p pass.Pass) error {
	h.source.Publish(p)
	return h.act(h.Context(), nil)
}

func (h *harness) condition(name string) operatorv1.OperatorCondition {
	return h.operator.Condition(name)
}

func (h *harness) want(name string, status operatorv1.ConditionStatus, why, message string) {
	h.Helper()
	want := operatorv1.OperatorCondition{Type: name, Status: status, Reason: why, Message: message}
	if diff := cmp.Diff(want, h.condition(name)); diff != "" {
		h.Errorf("unexpected condition (-want +got):\n%s", diff)
	}
}

// table is the data of ConfigMap etcd-members; nil when it does not exist.
func (h *harness) table() map[string]string {
	h.Helper()
	found, err := h.kube.CoreV1().ConfigMaps(namespace).Get(h.Context(), configMap, metav1.GetOptions{})
	if apierrors.IsNotFound(err) {
		return nil
	}
	if err != nil {
		h.Fatal(err)
	}
	return found.Data
}

// writes counts writes of ConfigMaps and of conditions.
func (h *harness) writes() int {
	n := h.operator.Writes()
	for _, a := range h.kube.Actions() {
		if a.GetVerb() != "get" {
			n++
		}
	}
	return n
}

func TestATableThatTheCacheHasIsNotRead(t *testing.T) {
	h := newHarness(t, operatorv1.Managed)
	h.mustSee()
	written, err := h.kube.CoreV1().ConfigMaps(namespace).Get(t.Context(), configMap, metav1.GetOptions{})
	if err != nil {
		t.Fatal(err)
	}
	h.cached = passtest.Cache(written)
	h.restart()
	h.kube.ClearActions()
	h.mustSee()
	if asked := h.kube.Actions(); len(asked) > 0 {
		t.Errorf("asked %v", asked)
	}
	h.mustSee(factstest.Unhealthy(a, time.Hour))
	if wrote := h.writes(); wrote == 0 {
		t.Error("a change was not written")
	}
}

func size(of factstest.Host, mib float64) factstest.Edit {
	return factstest.Member(of, func(m *facts.Member) { m.DatabaseBytes = int64(mib * mebibyte) })
}

func unstartedLearner(w *factstest.World) {
	factstest.Learner(d)(w)
	factstest.Member(d, func(m *facts.Member) {
		m.Name, m.Started, m.Version, m.DatabaseBytes, m.Health = "", false, "", 0, facts.Unhealthy
	})(w)
}

func silent(m *facts.Member) { m.Health = facts.HealthUnknown }

func alarmsUnread(m *facts.Member) { m.Corrupt, m.NoSpace = facts.Unknown, facts.Unknown }

func TestMemberConditions(t *testing.T) {
	type condition struct {
		status          operatorv1.ConditionStatus
		reason, message string
	}
	well := condition{no, expected, ""}
	for name, test := range map[string]struct {
		edits                            []factstest.Edit
		available, degraded, progressing condition
	}{
		"all members are healthy": {nil, condition{yes, quorate, "3 members are available"}, well, well},
		"a healthy learner counts as well": {
			[]factstest.Edit{factstest.Learner(d)}, condition{yes, quorate, "4 members are available"}, well, well,
		},
		"one is down": {
			[]factstest.Edit{factstest.HostDead(b, time.Minute)},
			condition{yes, quorate, "2 of 3 members are available, node-b is unhealthy"}, condition{yes, unhealthy, "node-b is unhealthy"}, well,
		},
		"two are down": {
			[]factstest.Edit{factstest.HostDead(b, time.Minute), factstest.HostDead(a, time.Minute)},
			condition{no, noQuorum, "1 of 3 members are available, node-a is unhealthy, node-b is unhealthy"},
			condition{yes, unhealthy, "node-a is unhealthy\nnode-b is unhealthy"}, well,
		},
		"one is down and one has not started": {
			[]factstest.Edit{factstest.HostDead(b, time.Minute), unstartedLearner},
			condition{yes, quorate, "2 of 4 members are available, NAME-PENDING-192.0.2.13 has not started, node-b is unhealthy"},
			condition{yes, unhealthy, "node-b is unhealthy"}, condition{yes, notStarted, "NAME-PENDING-192.0.2.13 has not started"},
		},
		"one is corrupt": {
			[]factstest.Edit{factstest.Member(c, func(m *facts.Member) { m.Corrupt = facts.True })},
			condition{yes, quorate, "2 of 3 members are available, node-c is unhealthy"}, condition{yes, unhealthy, "node-c is unhealthy"}, well,
		},
		"of one it is not known": {
			[]factstest.Edit{factstest.Member(c, silent)},
			condition{yes, quorate, "2 of 3 members are available, node-c has unknown health"}, well, well,
		},
		"the Node of one was deleted, and its member is still there": {
			[]factstest.Edit{factstest.NodeGone(b)}, condition{yes, quorate, "3 members are available"}, well,
			condition{yes, "NodeMissing", "the Node of node-b does not exist or could not be read (to unblock: if the Node was deleted, run `sudo systemctl restart kubelet` on its host so that it registers again)"},
		},
		"the Node of one is gone whose Machine is to go": {
			[]factstest.Edit{factstest.NodeGone(b), factstest.Deleting(b)}, condition{yes, quorate, "3 members are available"}, well, well,
		},
		"the alarms of one are not known": {
			[]factstest.Edit{factstest.Member(c, alarmsUnread)}, condition{yes, quorate, "3 members are available"}, well, well,
		},
		"the alarms of none are known, and all answer": {
			[]factstest.Edit{factstest.Member(a, alarmsUnread), factstest.Member(b, alarmsUnread), factstest.Member(c, alarmsUnread)},
			condition{yes, quorate, "3 members are available"}, well, well,
		},
		"the alarms of none are known, and one voter and a learner answer": {
			[]factstest.Edit{
				factstest.Member(a, alarmsUnread), factstest.Member(b, silent), factstest.Member(c, silent), factstest.Learner(d),
				factstest.Member(d, alarmsUnread),
			},
			condition{no, noQuorum, "2 of 4 members are available, node-b has unknown health, node-c has unknown health"}, well, well,
		},
	} {
		t.Run(name, func(t *testing.T) {
			h := newHarness(t, operatorv1.Managed)
			h.mustSee(test.edits...)
			for name, want := range map[string]condition{available: test.available, degraded: test.degraded, progressing: test.progressing} {
				h.want(name, want.status, want.reason, want.message)
			}
			h.want("EtcdMembersControllerDegraded", no, expected, "")
		})
	}
}

// U1, U3.
func TestTheInstallerLearnsWhenEtcdNeedsNoBootstrapHost(t *testing.T) {
	bootstrap := factstest.Facts(func(s *facts.Snapshot) {
		s.Nodes = append(s.Nodes, facts.Node{Name: facts.BootstrapMember, Present: facts.False})
		s.Members = append(s.Members, facts.Member{ID: 0xb00, Name: facts.BootstrapMember, Started: true, Health: facts.Healthy, Corrupt: facts.False, NoSpace: facts.False})
	})
	h := newHarness(t, operatorv1.Managed)
	h.mustSee(factstest.Facts(blind))
	if got := h.condition(running); got.Status != "" {
		t.Errorf("without a member list: %+v", got)
	}
	h.mustSee(bootstrap, factstest.Member(c, func(m *facts.Member) { m.Learner = true }))
	h.want("EtcdRunningInCluster", no, "NotEnoughEtcdMembers", "2 voters on nodes are healthy, and etcd needs 3 before the bootstrap host can be removed")
	h.want(progressing, no, expected, "")
	h.mustSee(bootstrap, factstest.Desired(0))
	h.want(running, no, notEnough, "the desired number of control-plane nodes is not known")
	h.mustSee(bootstrap)
	h.want(running, yes, "EnoughEtcdMembers", "3 voters on nodes are healthy")
	if got := h.condition(removed); got.Status != "" {
		t.Errorf("it is there: %+v", got)
	}
	h.mustSee()
	h.mustSee(factstest.Facts(blind))
	h.want(running, yes, "BootstrapAlreadyRemoved", "etcd-bootstrap member is already removed")
	h.want("EtcdBootstrapMemberRemoved", yes, "BootstrapMemberRemoved", "etcd-bootstrap member is already removed")
}

func TestAMemberWhoseHealthIsUnknownForTooLongIsDegraded(t *testing.T) {
	h := newHarness(t, operatorv1.Managed)
	h.mustSee(factstest.Member(c, silent))
	h.clock.SetTime(h.clock.Now().Add(30*time.Minute - time.Second))
	h.mustSee(factstest.Member(c, silent))
	h.want(degraded, no, expected, "")
	h.clock.SetTime(h.clock.Now().Add(time.Second))
	h.mustSee(factstest.Member(c, silent))
	h.want(degraded, yes, unhealthy, "the health of node-c is not known: its probe was inconclusive, or its alarms could not be read (to unblock: check that etcd has quorum, and that the operator pod can reach port 2379 of that member)")
	h.want("EtcdMembersControllerDegraded", no, expected, "")
}

func TestAMemberWithoutANodeForTooLongIsDegraded(t *testing.T) {
	h := newHarness(t, operatorv1.Managed)
	h.mustSee(factstest.NodeGone(b))
	h.clock.SetTime(h.clock.Now().Add(30 * time.Minute))
	h.mustSee(factstest.NodeGone(b))
	h.want(degraded, yes, "NodeMissing", "the Node of node-b does not exist or could not be read (to unblock: if the Node was deleted, run `sudo systemctl restart kubelet` on its host so that it registers again)")
	h.want(progressing, no, expected, "")
	h.mustSee()
	h.want(degraded, no, expected, "")
}

func blind(s *facts.Snapshot) { s.MemberList, s.Members = facts.Unknown, nil }

const unread = "the etcd member list could not be read (to unblock: restore quorum, or check that the operator pod can reach port 2379 on the control-plane nodes)"

func TestAListThatCannotBeReadLeavesWhatWasKnownUntilItLastsTooLong(t *testing.T) {
	h := newHarness(t, operatorv1.Managed)
	h.mustSee(factstest.HostDead(b, time.Minute))
	before, table := h.writes(), h.table()
	h.mustSee(factstest.Facts(blind))
	if h.writes() != before {
		t.Error("something was written")
	}
	h.clock.SetTime(h.clock.Now().Add(10 * time.Minute))
	h.mustSee(factstest.Facts(blind))
	for _, name := range []string{available, degraded, progressing} {
		h.want(name, unsure, string(reason.MemberListUnknown), unread)
	}
	h.want("EtcdMembersControllerDegraded", yes, string(reason.MemberListUnknown), unread)
	if diff := cmp.Diff(table, h.table()); diff != "" {
		t.Errorf("the table changed (-before +after):\n%s", diff)
	}
	h.mustSee()
	h.want(available, yes, quorate, "3 members are available")
	h.want("EtcdMembersControllerDegraded", no, expected, "")
}

func TestAProcessThatHasNeverSeenAListKnowsNothing(t *testing.T) {
	h := newHarness(t, operatorv1.Managed)
	h.mustSee(factstest.Facts(blind))
	h.want(available, unsure, string(reason.MemberListUnknown), unread)
	h.want(degraded, unsure, string(reason.MemberListUnknown), unread)
	h.want("EtcdMembersControllerDegraded", no, expected, "")
	if h.table() != nil {
		t.Error("a table was written")
	}
}

func TestAnElectionIsNoLossOfQuorum(t *testing.T) {
	election := []factstest.Edit{factstest.Member(a, silent), factstest.Member(b, silent), factstest.Member(c, silent)}
	h := newHarness(t, operatorv1.Managed)
	after := func(wait time.Duration, want operatorv1.ConditionStatus, edits ...factstest.Edit) {
		t.Helper()
		h.clock.SetTime(h.clock.Now().Add(wait))
		h.mustSee(edits...)
		if got := h.condition(available); got.Status != want {
			t.Errorf("got %+v, want %s", got, want)
		}
	}
	after(0, yes)
	after(time.Minute, yes, election...)
	after(time.Second, yes)
	after(time.Minute, yes, election...)
	h.restart()
	after(time.Minute, yes, election...)
	after(9*time.Second, yes, election...)
	after(time.Second, no, election...)
	h.restart()
	after(time.Second, no, election...)
	after(time.Second, yes)
}

// One that has no leader may be cut off from others whom only the operator does not reach.
func TestAQuorumOfEndpointsThatSayTheyCannotServeShowsThatThereIsNoQuorum(t *testing.T) {
	for name, test := range map[string]struct {
		// cut are the members that know no leader; silent are those that the operator does not reach.
		cut, silent []int
		status      operatorv1.ConditionStatus
		reason      string
	}{
		"all say so":                       {cut: []int{0, 1, 2}, status: no, reason: noQuorum},
		"two say so":                       {cut: []int{0, 1, 2}, silent: []int{2}, status: no, reason: noQuorum},
		"one says so, nobody else answers": {cut: []int{2}, silent: []int{0, 1}, status: unsure, reason: string(reason.MemberListUnknown)},
		"nobody answers":                   {silent: []int{0, 1, 2}, status: yes, reason: quorate},
		"no fault was met":                 {status: yes, reason: quorate},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				h := newHarness(t, operatorv1.Managed)
				h.mustSee()
				etcd := etcdclienttest.New(t, etcdclienttest.Options{})
				endpoints := etcd.Endpoints()
				list, err := etcd.Client(t).MemberList(t.Context(), endpoints)
				if err != nil {
					t.Fatal(err)
				}
				for _, i := range test.cut {
					etcd.CutOff(t, list.Members[i].ID)
				}
				// Until they have given up their leader.
				<-time.After(time.Minute)
				for _, i := range test.silent {
					etcd.Pause(t, list.Members[i].ID)
				}
				p := pass.Pass{Endpoints: endpoints}
				p.Snapshot = factstest.New(factstest.Facts(blind))
				if len(test.cut)+len(test.silent) > 0 {
					_, err := etcd.Client(t).MemberList(t.Context(), endpoints)
					p.Faults = []error{errors.New("of something else"), fmt.Errorf("observe: %w", err)}
				}
				if err := h.sync(p); err != nil {
					t.Error(err)
				}
				h.want(available, yes, quorate, "3 members are available")
				h.clock.SetTime(h.clock.Now().Add(electionLimit))
				if err := h.sync(p); err != nil {
					t.Error(err)
				}
				if got := h.condition(available); got.Status != test.status || got.Reason != test.reason {
					t.Errorf("got %+v", got)
				}
				if got := h.condition("EtcdMembersControllerDegraded"); (got.Status == yes) != (p.Faults != nil) {
					t.Errorf("got %+v", got)
				}
			})
		})
	}
}

func TestFaultsAreDegradedWithTheirWords(t *testing.T) {
	h := newHarness(t, operatorv1.Managed)
	p := pass.Pass{Faults: []error{errors.New("read y"), errors.New("read x"), errors.New("read y")}}
	p.Snapshot = factstest.New()
	if err := h.sync(p); err != nil {
		t.Error(err)
	}
	h.want("EtcdMembersControllerDegraded", yes, "SyncError", "read x\nread y")
}

func TestTheTableShowsRoleHealthVersionAndSize(t *testing.T) {
	h := newHarness(t, operatorv1.Managed)
	h.mustSee(unstartedLearner, factstest.Learner(factstest.E), factstest.HostDead(b, time.Minute), size(a, 120.2),
		factstest.Member(c, func(m *facts.Member) {
			m.Corrupt, m.NoSpace, m.Version, m.DatabaseBytes = facts.True, facts.True, "", 0
		}))
	want := map[string]string{
		"a": `{"name":"node-a","role":"leader","health":"healthy","version":"3.6.16","databaseMiB":121}`,
		"b": `{"name":"node-b","role":"voter","health":"unhealthy","version":"3.6.16","databaseMiB":1,"unhealthySince":"2026-01-01T00:59:00Z"}`,
		"c": `{"name":"node-c","role":"voter","health":"unhealthy","alarms":["CORRUPT","NOSPACE"]}`,
		"d": `{"name":"NAME-PENDING-192.0.2.13","role":"unstarted","health":"unknown"}`,
		"e": `{"name":"node-e","role":"learner","health":"healthy","version":"3.6.16","databaseMiB":1}`,
	}
	if diff := cmp.Diff(want, h.table()); diff != "" {
		t.Errorf("unexpected table (-want +got):\n%s", diff)
	}
	h.mustSee()
	if got := h.table(); len(got) != 3 {
		t.Errorf("members that are gone are still there: %v", got)
	}
}

func TestADatabaseThatGrowsALittleIsNotWrittenAgain(t *testing.T) {
	for name, test := range map[string]struct {
		first, then float64
		written     string
	}{
		"as before":                               {100, 100, "100"},
		"16 MiB more":                             {100, 116, "100"},
		"more than 16 MiB and a tenth more":       {100, 116.1, "117"},
		"16 MiB less":                             {100, 84, "100"},
		"more than 16 MiB and a tenth less":       {100, 83, "83"},
		"a tenth of a large one":                  {1000, 1100, "1000"},
		"more than a tenth of a large one":        {1000, 1101, "1101"},
		"a small one that doubles":                {2, 4, "2"},
		"the member does not report it this time": {1000, 0, "1000"},
	} {
		t.Run(name, func(t *testing.T) {
			h := newHarness(t, operatorv1.Managed)
			h.mustSee(size(a, test.first))
			before := h.writes()
			// What was published counts, not what a process remembers.
			h.restart()
			h.mustSee(size(a, test.then))
			want := `{"name":"node-a","role":"leader","health":"healthy","version":"3.6.16","databaseMiB":` + test.written + `}`
			if got := h.table()["a"]; got != want {
				t.Errorf("got %s, want %s", got, want)
			}
			if wrote := h.writes() != before; wrote != (test.written != fmt.Sprint(test.first)) {
				t.Errorf("wrote %t", wrote)
			}
		})
	}
}

func TestAClusterAtRestWritesNothing(t *testing.T) {
	h := newHarness(t, operatorv1.Managed)
	h.mustSee(size(a, 100))
	before := h.writes()
	for i := range 10 {
		h.clock.SetTime(h.clock.Now().Add(time.Minute))
		h.mustSee(size(a, 100+float64(i)/10), factstest.Member(b, func(m *facts.Member) { m.AppliedIndex += uint64(i) }))
	}
	if got := h.writes(); got != before {
		t.Errorf("wrote %d times", got-before)
	}
}

func TestATableThatSomebodyBrokeIsRepaired(t *testing.T) {
	h := newHarness(t, operatorv1.Managed)
	h.mustSee()
	good := h.table()
	broken, _ := h.kube.CoreV1().ConfigMaps(namespace).Get(t.Context(), configMap, metav1.GetOptions{})
	broken.Data = map[string]string{"a": "{", "zz": "garbage"}
	if _, err := h.kube.CoreV1().ConfigMaps(namespace).Update(t.Context(), broken, metav1.UpdateOptions{}); err != nil {
		t.Fatal(err)
	}
	h.mustSee()
	if diff := cmp.Diff(good, h.table()); diff != "" {
		t.Errorf("unexpected table (-want +got):\n%s", diff)
	}
}

func TestATableThatCannotBeWrittenDoesNotKeepTheConditionsBack(t *testing.T) {
	h := newHarness(t, operatorv1.Managed)
	fails := true
	h.kube.PrependReactor("create", "configmaps", func(clienttesting.Action) (bool, runtime.Object, error) {
		return fails, nil, apierrors.NewForbidden(schema.GroupResource{Resource: "configmaps"}, configMap, errors.New("no"))
	})
	h.mustSee()
	if h.source.Asked() != 1 {
		t.Errorf("asked for %d passes, want 1", h.source.Asked())
	}
	h.want(available, yes, quorate, "3 members are available")
	if got := h.condition("EtcdMembersControllerDegraded"); got.Status != yes {
		t.Errorf("got %+v", got)
	}
	fails = false
	h.mustSee()
	h.want("EtcdMembersControllerDegraded", no, expected, "")
	if len(h.table()) != 3 {
		t.Errorf("got table %v", h.table())
	}
	before := len(h.kube.Actions())
	if err := h.act(t.Context(), nil); err != nil || len(h.kube.Actions()) != before {
		t.Errorf("the same pass was reported again: %v", err)
	}
}

func TestNothingIsWrittenWhileUnmanaged(t *testing.T) {
	for _, state := range []operatorv1.ManagementState{operatorv1.Unmanaged, operatorv1.Removed} {
		t.Run(string(state), func(t *testing.T) {
			h := newHarness(t, state)
			h.mustSee()
			if h.writes() != 0 {
				t.Errorf("wrote %d times", h.writes())
			}
		})
	}
	t.Run("as only a live read shows", func(t *testing.T) {
		h := newHarness(t, operatorv1.Managed)
		h.operator.SetLive(operatorv1.Unmanaged)
		h.mustSee()
		if h.writes() != 0 {
			t.Errorf("wrote %d times", h.writes())
		}
	})
}
