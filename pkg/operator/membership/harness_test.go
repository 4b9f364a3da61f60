package membership

import (
	"context"
	"crypto/tls"
	"flag"
	"fmt"
	"io"
	"net/netip"
	"os"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	operatorv1 "github.com/openshift/api/operator/v1"
	"github.com/openshift/library-go/pkg/controller/factory"
	"github.com/openshift/library-go/pkg/operator/events"
	"k8s.io/client-go/kubernetes/fake"
	"k8s.io/klog/v2"
	"k8s.io/utils/clock"

	"github.com/openshift/cluster-etcd-operator/pkg/decide"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts/factstest"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/gate"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/membership"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient/etcdclienttest"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass/passtest"
)

func TestMain(m *testing.M) {
	flags := flag.NewFlagSet("klog", flag.PanicOnError)
	klog.InitFlags(flags)
	_ = flags.Set("logtostderr", "false")
	_ = flags.Set("stderrthreshold", "FATAL")
	klog.SetOutput(io.Discard)
	os.Exit(m.Run())
}

// harness has the controller, the strict fake of etcd, and everything that the controller writes to. It lives in a bubble.
type harness struct {
	*testing.T
	etcd     *etcdclienttest.Cluster
	eyes     *etcdclient.Client
	source   passtest.Source
	operator *passtest.EtcdResource
	recorder events.InMemoryRecorder
	machines passtest.Events
	context  factory.SyncContext
	act      factory.SyncFunc
	shared   *pass.Operator
	lease    error
	kube     *fake.Clientset
	// confirm is what live reads make of a decision; nil for no news.
	confirm func(membership.Decision) (membership.Decision, error)
	ids     map[int]facts.MemberID

	mu   sync.Mutex
	sent []string
	// before runs before a change is sent.
	before func()
}

func newHarness(t *testing.T, managed operatorv1.ManagementState) *harness {
	h := &harness{
		T: t, etcd: etcdclienttest.New(t, etcdclienttest.Options{MaxLearners: 1}),
		ids: map[int]facts.MemberID{}, operator: passtest.NewEtcdResource(managed),
		recorder: events.NewInMemoryRecorder("test", clock.RealClock{}), kube: fake.NewClientset(),
	}
	h.eyes = h.etcd.Client(t)
	client := etcdclient.New(etcdclient.Config{TLS: h.etcd.TLS(), Dial: func(urls []string, credentials func() (*tls.Config, error)) (etcdclient.Conn, error) {
		c, err := h.etcd.Dial(urls, credentials)
		return conn{c, h, urls[0]}, err
	}})
	h.context = factory.NewSyncContext("test", h.recorder)
	t.Cleanup(func() {
		client.Close()
		h.context.Queue().ShutDown()
	})
	h.source.Live = func(p *pass.Pass) *pass.Pass {
		now := *p
		if h.confirm != nil {
			var err error
			if now.Membership, err = h.confirm(p.Membership); err != nil {
				now.Faults = []error{err}
			}
		}
		return &now
	}
	operator := &pass.Operator{
		Source: &h.source, Client: h.operator, Etcd: client, Recorder: h.recorder, MachineEvents: &h.machines, Clock: clock.RealClock{},
		CallRecord: h.kube.CoreV1().ConfigMaps(""),
	}
	h.shared = operator
	h.act = pass.Sync(operator, New(operator, client, func(context.Context) error { return h.lease }))
	return h
}

// conn records the changes that are sent, with whom they are sent to.
type conn struct {
	etcdclient.Conn
	h   *harness
	url string
}

func (c conn) record(format string, args ...any) {
	c.h.mu.Lock()
	c.h.sent = append(c.h.sent, fmt.Sprintf(format, args...)+" at "+strings.TrimPrefix(strings.TrimSuffix(c.url, ":2379"), "https://192.0.2."))
	before := c.h.before
	c.h.mu.Unlock()
	if before != nil {
		before()
	}
}

func (c conn) AddLearner(ctx context.Context, urls []string) (facts.MemberID, error) {
	c.record("add")
	return c.Conn.AddLearner(ctx, urls)
}

func (c conn) Promote(ctx context.Context, id facts.MemberID) error {
	c.record("promote")
	return c.Conn.Promote(ctx, id)
}

func (c conn) Remove(ctx context.Context, id facts.MemberID) error {
	c.record("remove %d", c.h.number(id))
	return c.Conn.Remove(ctx, id)
}

func (c conn) Update(ctx context.Context, id facts.MemberID, url string) error {
	return c.Conn.(etcdclient.Updater).Update(ctx, id, url)
}

func (c conn) MoveLeader(ctx context.Context, to facts.MemberID) error {
	c.record("move leader to %d", c.h.number(to))
	return c.Conn.MoveLeader(ctx, to)
}

func (h *harness) number(id facts.MemberID) int {
	for i := range 4 {
		if h.id(i+1) == id {
			return i + 1
		}
	}
	return 0
}

// list is etcd's member list; member n has peer address 192.0.2.n, and member 1 leads at first.
func (h *harness) list() etcdclient.MemberList {
	h.Helper()
	for range 10 {
		list, err := h.eyes.MemberList(h.Context(), h.etcd.Endpoints())
		if err == nil {
			slices.SortFunc(list.Members, func(a, b etcdclient.Member) int { return strings.Compare(a.PeerURLs[0], b.PeerURLs[0]) })
			return list
		}
		<-time.After(time.Second)
	}
	h.Fatal("there is no member list")
	return etcdclient.MemberList{}
}

// id returns the id of member n as it was last listed, or 0; it may be asked while etcd does not answer.
func (h *harness) id(n int) facts.MemberID { return h.ids[n] }

func (h *harness) remember(list etcdclient.MemberList) {
	for _, m := range list.Members {
		var n int
		if _, err := fmt.Sscanf(m.PeerURLs[0], "https://192.0.2.%d:2380", &n); err != nil {
			h.Fatal(err)
		}
		h.ids[n] = m.ID
	}
}

// observe makes a pass about the members as they are; edit changes the decision.
func (h *harness) observe(edit func(*pass.Pass)) pass.Pass {
	h.Helper()
	at := time.Now()
	list := h.list()
	h.remember(list)
	s := factstest.New()
	s.ObservedAt, s.ClusterID, s.Members, s.Leader = at, list.ClusterID, nil, 0
	for i, m := range list.Members {
		addresses, err := facts.PeerAddresses("of the test", m.PeerURLs)
		if err != nil {
			h.Fatal(err)
		}
		s.Members = append(s.Members, facts.Member{
			ID: m.ID, Name: m.Name, PeerURLs: m.PeerURLs, PeerAddresses: addresses, Started: m.Started(), Learner: m.Learner,
			Health: facts.Healthy, CannotServe: facts.False, Corrupt: facts.False, NoSpace: facts.False,
			AppliedIndex: 1, AddressClaimed: facts.True,
		})
		if i < len(s.Machines) {
			s.Machines[i].Addresses, s.Nodes[i].Addresses, s.Nodes[i].PeerAddress = addresses, addresses, addresses[0]
		}
	}
	s.Endpoints = []netip.Addr{}
	probes, err := h.eyes.Probe(h.Context(), list)
	if err != nil {
		h.Fatal(err)
	}
	for _, p := range probes {
		if p.Status.Leader != 0 {
			s.Leader = p.Status.Leader
		}
	}
	p := pass.Pass{Decisions: decide.About(s), Endpoints: h.etcd.Endpoints()}
	p.Membership = membership.Decision{
		Action: membership.Wait, Finding: reason.Finding{Reason: reason.MembershipAsExpected, Have: 3, Need: 3},
		ClusterID: p.Membership.ClusterID, MemberDigest: p.Membership.MemberDigest,
	}
	if edit != nil {
		edit(&p)
	}
	return p
}

// sync publishes a pass and runs the controller on it.
func (h *harness) sync(p pass.Pass) {
	h.Helper()
	h.source.Publish(p)
	h.again()
}

// again runs the controller on the pass that it has seen.
func (h *harness) again() {
	h.Helper()
	if err := h.act(h.Context(), h.context); err != nil {
		h.Errorf("sync: %v", err)
	}
}

// settle ends the doubt that a process starts with.
func (h *harness) settle() {
	h.Helper()
	h.sync(h.observe(nil))
	<-time.After(listSettleTime)
	h.sync(h.observe(nil))
}

func (h *harness) takeSent() []string {
	h.mu.Lock()
	defer h.mu.Unlock()
	sent := h.sent
	h.sent = nil
	return sent
}

// wantSent compares what was sent to etcd since it was asked last.
func (h *harness) wantSent(want ...string) {
	h.Helper()
	if got := h.takeSent(); !slices.Equal(got, want) {
		h.Errorf("sent %q, want %q", got, want)
	}
}

func (h *harness) condition(suffix string) operatorv1.OperatorCondition {
	return h.operator.Condition(Name + suffix)
}

// wantCondition compares status and reason.
func (h *harness) wantCondition(suffix string, status operatorv1.ConditionStatus, why reason.Reason) {
	h.Helper()
	if c := h.condition(suffix); c.Status != status || c.Reason != string(why) {
		h.Errorf("condition %s is %+v, want %s %s", suffix, c, status, why)
	}
}

// wantEvents compares the reasons of events on the operator.
func (h *harness) wantEvents(want ...string) {
	h.Helper()
	var got []string
	for _, e := range h.recorder.Events() {
		got = append(got, e.Reason)
	}
	if !slices.Equal(got, want) {
		h.Errorf("events %q, want %q", got, want)
	}
}

// eventsOnMachines returns the events on Machines as "<machine>: <reason>".
func (h *harness) eventsOnMachines() []string {
	var all []string
	for _, e := range h.machines.All() {
		all = append(all, e.Object.Name+": "+e.Reason)
	}
	return all
}

// The decisions that tests carry out.

func add(peerURL string) func(*pass.Pass) {
	return func(p *pass.Pass) {
		p.Membership.Action, p.Membership.PeerURL = membership.AddLearner, peerURL
		p.Membership.Target = membership.Target{Node: "node-d", Machine: "machine-b"}
		p.Membership.Finding = reason.Finding{Reason: reason.AddingLearner, Subject: "node-d"}
	}
}

func promote(h *harness, n int) func(*pass.Pass) {
	return func(p *pass.Pass) {
		p.Membership.Action, p.Membership.Target = membership.PromoteLearner, membership.Target{Member: h.id(n), Name: "node-d"}
		p.Membership.Finding = reason.Finding{Reason: reason.PromotingLearner, Subject: "node-d", Have: 4}
	}
}

// remove removes member n; moveTo is the member that leadership moves to first, or 0.
func remove(h *harness, n, moveTo int) func(*pass.Pass) {
	return func(p *pass.Pass) {
		p.Membership.Action = membership.RemoveMember
		p.Membership.Target = membership.Target{Member: h.id(n), Name: "node-a", Node: "node-a", Machine: "machine-a"}
		p.Membership.MoveLeaderTo, p.Membership.Permit = h.id(moveTo), permitToRemove(h.id(n))
		p.Membership.Finding = reason.Finding{Reason: reason.RemovingReplacedMember, Subject: "node-a", Other: "machine-a"}
	}
}

// permitToRemove is the gate's Permit from a cluster in which the member is a learner.
func permitToRemove(id facts.MemberID) gate.Permit {
	s := factstest.New(factstest.Learner(factstest.D), factstest.Member(factstest.D, func(m *facts.Member) { m.ID = id }))
	view := facts.NewView(&s)
	permit, _ := gate.Ask(view, gate.Removal, view.Member(id))
	return permit
}
