package compare

import (
	"fmt"
	"slices"
	"sync"
	"time"

	operatorv1 "github.com/openshift/api/operator/v1"
	"github.com/openshift/library-go/pkg/operator/resource/resourceread"
	corev1 "k8s.io/api/core/v1"
	corelisters "k8s.io/client-go/listers/core/v1"
	"k8s.io/utils/clock"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/rollout"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass"
)

const (
	// lasts is how long a comparison counts, and pause the time until another one is tried after one that failed.
	lasts = time.Hour
	pause = time.Minute
	// routineEvery is the time between two comparisons that no rollout needs. Only they find data that differ between upgrades.
	routineEvery = 24 * time.Hour
)

// Memory is what this process knows of comparisons, and which image of etcd runs where. Several goroutines may use it.
type Memory struct {
	clock clock.PassiveClock
	// configMaps and pods are cached ones of openshift-etcd.
	configMaps corelisters.ConfigMapNamespaceLister
	pods       corelisters.PodNamespaceLister

	mu sync.Mutex
	// busy: voters are being compared. due: a rollout has asked for it, and its last member has to be compared yet.
	busy, due bool
	// comparedState is what the voters ran when those in compared were, at is when that was. deviation says whose copies were different.
	comparedState string
	compared      []facts.MemberID
	at            time.Time
	deviation     string
	// failure says why the last comparison told nothing. The next one may begin at retryAt.
	failure reason.Finding
	retryAt time.Time
	// routine: nothing waits for the comparison that runs. The next such one may begin at routineAt.
	routine   bool
	routineAt time.Time
}

// NewMemory returns what a process knows that has just started.
func NewMemory(c clock.PassiveClock, configMaps corelisters.ConfigMapNamespaceLister, pods corelisters.PodNamespaceLister) *Memory {
	return &Memory{clock: c, configMaps: configMaps, pods: pods, routineAt: c.Now().Add(lasts)}
}

// AddFacts adds to a Snapshot what is known.
func (m *Memory) AddFacts(s *facts.Snapshot) {
	latest := m.imageIn(s.LatestRevision)
	for i := range s.NodeStatuses {
		n := &s.NodeStatuses[i]
		// A lost manifest leaves no pod.
		runs := m.imageIn(n.Current)
		if pod, err := m.pods.Get("etcd-" + string(n.Node)); err == nil {
			runs = imageOf(pod)
		}
		if latest != "" && runs != "" {
			n.SameEtcd = facts.Known(runs == latest)
		}
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	// Voters that differ do so until another comparison says that they do not.
	if m.deviation != "" || m.stillCounts(s) {
		s.VotersAgree, s.Deviation = facts.Known(m.deviation == ""), m.deviation
	}
}

// stillCounts: since the last comparison nobody got another revision, and no voter came back that was away then.
func (m *Memory) stillCounts(s *facts.Snapshot) bool {
	return m.comparedState == runningIn(s) && m.clock.Since(m.at) < lasts &&
		!slices.ContainsFunc(healthyVoters(s), func(id facts.MemberID) bool { return !slices.Contains(m.compared, id) })
}

func healthyVoters(s *facts.Snapshot) (ids []facts.MemberID) {
	for i := range s.Members {
		if m := &s.Members[i]; !m.Learner && m.IsHealthy() {
			ids = append(ids, m.ID)
		}
	}
	return ids
}

// imageIn is that of etcd in a revision; empty if it is not known.
func (m *Memory) imageIn(revision int) string {
	source, err := m.configMaps.Get(fmt.Sprintf("etcd-pod-%d", revision))
	if err != nil {
		return ""
	}
	pod, err := resourceread.ReadPodV1([]byte(source.Data["pod.yaml"]))
	if err != nil {
		return ""
	}
	return imageOf(pod)
}

func imageOf(pod *corev1.Pod) string {
	i := slices.IndexFunc(pod.Spec.Containers, func(c corev1.Container) bool { return c.Name == "etcd" })
	if i < 0 {
		return ""
	}
	return pod.Spec.Containers[i].Image
}

// runningIn changes whenever a member comes, goes or gets another revision, or another one is to be installed.
func runningIn(s *facts.Snapshot) string {
	revisions := []string{}
	for i := range s.Nodes {
		revisions = append(revisions, fmt.Sprintf("%s %d", s.Nodes[i].Name, s.Nodes[i].Etcd.Revision))
	}
	slices.Sort(revisions)
	return fmt.Sprint(s.ClusterID, s.MemberDigest(), s.LatestRevision, revisions)
}

// begin reports whether the voters are to be compared now: a rollout waits for it, a rollout has just ended, or a day has
// passed (rule R19). An operator that was restarted learns the second from the old version of the ClusterOperator.
func (m *Memory) begin(p *pass.Pass) bool {
	m.mu.Lock()
	defer m.mu.Unlock()
	s := &p.Snapshot
	waits := p.Rollout.Reason == reason.WaitingForComparison || p.Rollout.Reason == reason.VotersDiffer
	m.due = m.due || m.at.IsZero() && !m.busy && differedBefore(p)
	upToDate := rollout.VotersUpToDate(facts.NewView(s))
	needed := waits || upToDate && (m.due || m.deviation != "" || p.Upgrading())
	idle := upToDate && len(healthyVoters(s)) > 1 && p.Membership.Busy().Reason == "" && p.Defrag.Hold == ""
	if (needed || !idle) && !m.busy && m.failure.Reason == reason.DailyComparisonFailed {
		// Nobody tries that one again now.
		m.failure = reason.Finding{}
	}
	wanted := (needed || idle && m.clock.Now().After(m.routineAt)) && !m.stillCounts(s)
	if m.busy || !wanted || s.Defragmenting != 0 || p.Defrag.Reason == reason.Defragmenting || m.clock.Now().Before(m.retryAt) {
		return false
	}
	m.busy, m.due, m.routine = true, waits, !needed
	return true
}

// differedBefore reports whether a former process has found a difference. Its alert must not end with it.
func differedBefore(p *pass.Pass) bool {
	etcd := p.Objects.Etcd
	return etcd.Exists.Holds() && slices.ContainsFunc(etcd.Value.Status.Conditions, func(c operatorv1.OperatorCondition) bool {
		return c.Reason == string(reason.VotersDiffer)
	})
}

// end takes what came of a comparison.
func (m *Memory) end(s *facts.Snapshot, deviation string, err error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.busy, m.failure = false, reason.Finding{}
	switch now := m.clock.Now(); {
	case err == nil:
		m.comparedState, m.compared, m.at, m.deviation = runningIn(s), healthyVoters(s), now, deviation
		m.routineAt = now.Add(routineEvery)
	case m.routine:
		// Each attempt holds up the clients of every member for a moment.
		m.routineAt = now.Add(lasts)
		m.failure = reason.Finding{Reason: reason.DailyComparisonFailed, Other: err.Error()}
	default:
		m.due, m.retryAt = true, now.Add(pause)
		m.failure = reason.Finding{Reason: reason.ComparisonFailed, Other: err.Error()}
	}
}

// findings is what people should know, and when the next pass must begin at the latest.
func (m *Memory) findings(step reason.Finding) (all []reason.Finding, next time.Time) {
	m.mu.Lock()
	defer m.mu.Unlock()
	// A comparison that fails does not take back a difference.
	if m.deviation != "" {
		all = append(all, reason.Finding{Reason: reason.VotersDiffer, Subject: m.deviation})
	}
	if m.failure.Reason != "" {
		all = append(all, m.failure)
	} else if step.Reason == reason.WaitingForComparison {
		all = append(all, step)
	}
	if m.clock.Now().Before(m.retryAt) {
		next = m.retryAt
	}
	return all, next
}
