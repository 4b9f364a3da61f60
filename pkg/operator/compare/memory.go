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

// Memory is what this process knows of comparisons, and which image of etcd runs where. Several goroutines may use it.
type Memory struct {
	clock clock.PassiveClock
	// configMaps and pods are cached ones of openshift-etcd.
	configMaps corelisters.ConfigMapNamespaceLister
	pods       corelisters.PodNamespaceLister

	mu          sync.Mutex
	comparisons rollout.Comparisons
	// images has etcd's image by the text of a manifest, which would else be parsed several times in each pass.
	images map[string]string
}

// maxImages is more than the revisions that a cluster runs at a time.
const maxImages = 16

// NewMemory returns what a process knows that has just started.
func NewMemory(c clock.PassiveClock, configMaps corelisters.ConfigMapNamespaceLister, pods corelisters.PodNamespaceLister) *Memory {
	return &Memory{clock: c, configMaps: configMaps, pods: pods, comparisons: rollout.NewComparisons(c.Now())}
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
	s.VotersAgree, s.Deviation = m.comparisons.VotersAgree(s, m.clock.Now())
}

// imageIn is that of etcd in a revision; empty if it is not known.
func (m *Memory) imageIn(revision int) string {
	source, err := m.configMaps.Get(fmt.Sprintf("etcd-pod-%d", revision))
	if err != nil {
		return ""
	}
	manifest := source.Data["pod.yaml"]
	m.mu.Lock()
	defer m.mu.Unlock()
	if image, known := m.images[manifest]; known {
		return image
	}
	pod, err := resourceread.ReadPodV1([]byte(manifest))
	if err != nil {
		return ""
	}
	if m.images == nil || len(m.images) >= maxImages {
		m.images = map[string]string{}
	}
	m.images[manifest] = imageOf(pod)
	return m.images[manifest]
}

func imageOf(pod *corev1.Pod) string {
	return facts.First(pod.Spec.Containers, func(c corev1.Container) bool { return c.Name == "etcd" }).Image
}

// begin reports whether the voters are to be compared now. If so, end must follow.
func (m *Memory) begin(p *pass.Pass) (begins bool) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.comparisons, begins = m.comparisons.Begin(rollout.Situation{
		View: facts.NewView(&p.Snapshot), Now: m.clock.Now(), Rollout: p.Rollout.Reason, Defrag: p.Defrag.Reason,
		MembersChange: p.Membership.Busy().Reason != "", Upgrading: p.Upgrading(), DifferedBefore: differedBefore(p),
	})
	return begins
}

// differedBefore reports whether a condition says that the voters differ.
func differedBefore(p *pass.Pass) bool {
	etcd := p.Objects.Etcd
	return etcd.Exists.Holds() && slices.ContainsFunc(etcd.Value.Status.Conditions, func(c operatorv1.OperatorCondition) bool {
		return c.Reason == string(reason.VotersDiffer)
	})
}

func (m *Memory) end(s *facts.Snapshot, deviation string, err error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.comparisons = m.comparisons.End(s, m.clock.Now(), deviation, err)
}

func (m *Memory) findings(step reason.Finding) ([]reason.Finding, time.Time) {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.comparisons.Findings(step, m.clock.Now())
}
