package explain

import (
	"crypto/fips140"
	"fmt"
	"maps"
	"slices"
	"strings"

	configv1 "github.com/openshift/api/config/v1"
	corev1 "k8s.io/api/core/v1"

	"github.com/openshift/cluster-etcd-operator/pkg/decide"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/backup"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/hook"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/membership"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/rollout"
	"github.com/openshift/cluster-etcd-operator/pkg/diagnosis"
	"github.com/openshift/cluster-etcd-operator/pkg/observe"
)

// Preflight is what a takeover from the stock operator would meet.
type Preflight struct {
	// Against lists what prevents a takeover now, Well the checks that passed, and Changes what this operator would do.
	Against, Well, Changes []string
	// Notes say what was not looked at, and what does not prevent a takeover but is worth knowing.
	Notes []string
	// Restarts counts the members that restart.
	Restarts int
}

// NewPreflight asks the same decisions as the operator: what they say of the cluster as it is, and what they would say of a new
// revision. faults are what could not be read.
//
// Deprecated: use Inspection.Preflight, which also diagnoses etcd.
func NewPreflight(o *observe.Objects, s facts.Snapshot, faults []error) Preflight {
	var p Preflight
	p.check(o, s, faults, true)
	return p
}

// NewPreflightWithEvidence is Inspection.Preflight for a pass of the operator's own observer. unread says why parts were not read.
func NewPreflightWithEvidence(seen observe.Observation, evidence diagnosis.Evidence, unread map[string]string) Preflight {
	return (&Inspection{Observation: seen, unread: unread}).diagnose(evidence).Preflight()
}

// Preflight reports the diagnosis, and asks the same decisions as the operator: about the cluster as it is, and about a
// new revision.
func (i *Inspection) Preflight() Preflight {
	var p Preflight
	report := i.Diagnosis
	p.diagnosis(report)
	if i.fips != "" && !fips140.Enabled() {
		p.Against = append(p.Against, "the cluster is in FIPS mode ("+i.fips+"), and this is not a FIPS build; "+
			"run preflight in an image that is; see docs/install.md#fips")
	}
	unsound := report.Has(diagnosis.SplitBrain, diagnosis.QuorumLost, diagnosis.RevisionsDiffer, diagnosis.AlarmRaised, diagnosis.MemberRestarting)
	p.check(&i.Objects, i.Snapshot, i.Faults, !unsound)
	if i.Away != nil {
		p.Notes = append(p.Notes, i.Away.headline()+": "+i.Away.Why)
	}
	if report.Verdict != diagnosis.Healthy {
		// The rules count members that answer as healthy, which would contradict the findings.
		p.Well = nil
	}
	if len(p.Against) == 0 {
		return p
	}
	// A missing file matters only if something could not be proved.
	for _, part := range slices.Sorted(maps.Keys(i.unread)) {
		if why := i.unread[part]; !slices.Contains(p.Notes, why) && (part != "Machine" || !i.Snapshot.MachineAPI.Fails()) {
			p.Notes = append(p.Notes, why)
		}
	}
	return p
}

func (p *Preflight) diagnosis(r *diagnosis.Report) {
	switch r.Verdict {
	case diagnosis.Healthy:
		p.Well = append(p.Well, "etcd is healthy: "+r.Summary)
	case diagnosis.CannotTell:
		p.Against = append(p.Against, "etcd's health is not known: "+r.Summary)
	}
	for _, f := range r.Findings {
		var evidence []string
		for _, c := range f.Evidence {
			if !strings.Contains(f.Message, c.Text) {
				evidence = append(evidence, c.Text)
			}
		}
		text := f.Message
		if len(evidence) > 0 {
			text += " [" + strings.Join(evidence, "; ") + "]"
		}
		switch {
		case f.Code == diagnosis.ClusterOperatorCondition:
			// Method conditions is stricter about these.
		case f.Code == diagnosis.MemberRestarting:
			p.Against = append(p.Against, f.Message+"; run preflight again when it is back")
		case f.Severity == diagnosis.Info:
			p.Notes = append(p.Notes, text)
		default:
			p.Against = append(p.Against, text+"; what to do: "+f.Remedy)
		}
	}
	for _, w := range r.Waits {
		p.Notes = append(p.Notes, w.String())
	}
	if len(r.NotLookedAt) > 0 {
		p.Notes = append(p.Notes, "not looked at: "+strings.Join(r.NotLookedAt, ", "))
	}
	p.Notes = append(p.Notes, r.Notes...)
}

// check runs everything but the diagnosis. sound says that etcd is one working cluster at rest, without which the rules say nothing useful.
func (p *Preflight) check(o *observe.Objects, s facts.Snapshot, faults []error, sound bool) {
	for _, err := range faults {
		why := err.Error()
		if StockInCharge(o) && lacksObservedReplicas(err) {
			why = "the stock operator has not written controlPlane.replicas into spec.observedConfig of the etcd resource: " +
				"see its ConfigObservationDegraded condition; a release that never writes it must be upgraded first"
		}
		p.Against = append(p.Against, why)
	}
	p.conditions(o, sound)
	if s.Topology == facts.DualReplica {
		p.Against = append(p.Against, "two nodes with fencing (topology DualReplica) are not supported, because Pacemaker runs etcd there")
	}
	if StoppedIn(o) {
		p.Against = append(p.Against, fmt.Sprintf("spec.managementState of the etcd resource is %s, so this operator would write nothing", o.Etcd.Value.Spec.ManagementState))
	}
	if o.Upgrading() {
		p.Against = append(p.Against, "the cluster is being upgraded: wait until ClusterVersion version is no longer Progressing")
	}
	if sound && p.known(o, &s) {
		p.versions(&s)
		p.rules(s)
	}
	p.pods(o.Pods.Items)
	if p.Restarts > 0 {
		p.Changes = append(p.Changes,
			fmt.Sprintf("each control-plane node keeps hourly backups in /var/lib/etcd-auto-backup, on %d%% of its disk at most", 100/backup.JointShare),
			"missing or expiring certificates are reissued")
		if facts.NewView(&s).Single() {
			p.Changes = append(p.Changes, "the API is unavailable while the only member restarts")
			p.Notes = append(p.Notes, "image-based installs and upgrades (recert) do not work with this operator's etcd pod")
		}
	}
}

// known reports whether the rules have their basic facts. Without them they would take what is unknown for broken.
func (p *Preflight) known(o *observe.Objects, s *facts.Snapshot) bool {
	before := len(p.Against)
	if !o.Etcd.Exists.Holds() {
		p.Against = append(p.Against, "the etcd resource was not read")
	}
	if !s.MemberList.Holds() {
		p.Against = append(p.Against, "etcd's member list could not be read")
	}
	if slices.ContainsFunc(s.Members, func(m facts.Member) bool {
		return m.Health == facts.Healthy && !m.Learner && m.Corrupt == facts.Unknown
	}) {
		p.Against = append(p.Against, "the members answer, but their alarms are not known; check them with `etcdctl alarm list`")
	}
	return len(p.Against) == before
}

// rules asks the decisions about the cluster as it is, and about a new revision.
func (p *Preflight) rules(s facts.Snapshot) {
	s.VotersAgree = facts.True
	now := decide.About(s)
	m, r := now.Membership, now.Rollout
	p.require(m.Action == membership.Wait && m.Reason == reason.MembershipAsExpected, m.Finding)
	for _, w := range m.Warnings {
		p.require(w.Reason == reason.EvenNumberOfVoters || w.Reason == reason.QuorumInOneZone, w.Finding)
	}
	p.require(r.Reason == reason.RevisionsCurrent, r.Finding)
	p.require(r.Create.Allowed, r.Create.Finding)
	s.LatestRevision++
	for _, n := range decide.About(s).Rollout.Install {
		p.require(n.Answer != rollout.MustWait, n.Finding)
	}
	for _, machine := range now.Hooks.Machines {
		if machine.Action != hook.None {
			p.Changes = append(p.Changes, machine.Message())
		}
		if machine.Reason == reason.MachineMigrating {
			p.require(false, machine.Finding)
		}
	}
}

// require notes what a rule says, an objection only once. The stock operator is still in charge and may be the cause, so
// nothing is deleted for the sake of a takeover.
func (p *Preflight) require(met bool, f reason.Finding) {
	if met {
		p.Well = append(p.Well, f.Message())
		return
	}
	f.Advice.Destroy = reason.Target{}
	text := withRemedy(f.Message(), f.Unblock()) + " (as this operator would decide; it is not in charge yet)"
	if !slices.Contains(p.Against, text) {
		p.Against = append(p.Against, text)
	}
}

// conditions: a take-over begins while all is well.
func (p *Preflight) conditions(o *observe.Objects, sound bool) {
	if !o.ClusterOperator.Exists.Holds() {
		p.Against = append(p.Against, "ClusterOperator etcd was not read")
		return
	}
	for _, wanted := range []struct {
		is     configv1.ClusterStatusConditionType
		status configv1.ConditionStatus
	}{{configv1.OperatorAvailable, configv1.ConditionTrue}, {configv1.OperatorProgressing, configv1.ConditionFalse}, {configv1.OperatorDegraded, configv1.ConditionFalse}} {
		c := facts.Find(o.ClusterOperator.Value.Status.Conditions, func(c configv1.ClusterOperatorStatusCondition) bool {
			return c.Type == wanted.is
		})
		switch {
		case c == nil:
			p.Against = append(p.Against, fmt.Sprintf("ClusterOperator etcd does not say whether it is %s", wanted.is))
		case c.Status != wanted.status && c.Type == configv1.OperatorProgressing && !sound && !StockInCharge(o):
			// Its message has advice, which may be from before the fault.
			p.Against = append(p.Against, fmt.Sprintf("ClusterOperator etcd is %s=%s", c.Type, c.Status))
		case c.Status != wanted.status:
			p.Against = append(p.Against, fmt.Sprintf("ClusterOperator etcd is %s=%s: %s", c.Type, c.Status, c.Message))
		default:
			p.Well = append(p.Well, fmt.Sprintf("ClusterOperator etcd is %s=%s", c.Type, c.Status))
		}
	}
}

// versions: the new pod has flags that an old etcd does not know.
func (p *Preflight) versions(s *facts.Snapshot) {
	var versions []string
	for i := range s.Members {
		versions = append(versions, s.Members[i].Version)
	}
	switch runs := rollout.Oldest(versions); {
	case runs == "":
		p.Against = append(p.Against, "no member reports which etcd it runs")
	case !rollout.RunsPod(runs):
		p.Against = append(p.Against, fmt.Sprintf("a member runs etcd %s, and the operator needs %s: upgrade the cluster first", runs, rollout.OldestOfPod))
	default:
		p.Well = append(p.Well, "the members run etcd "+runs+" or later")
	}
}

// pods counts the etcd pods that this operator has not made.
func (p *Preflight) pods(pods []corev1.Pod) {
	var nodes []string
	for i := range pods {
		if node, is := strings.CutPrefix(pods[i].Name, "etcd-"); is && pods[i].Labels["app"] == "etcd" && !isOurPod(pods[i]) {
			nodes = append(nodes, node)
		}
	}
	slices.Sort(nodes)
	if p.Restarts = len(nodes); p.Restarts > 0 {
		p.Changes = append(p.Changes, "etcd restarts once on each of "+strings.Join(nodes, ", ")+", one after the other, for its new pod")
	}
}
