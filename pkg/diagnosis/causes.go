package diagnosis

import (
	"cmp"
	"slices"
	"strings"

	"github.com/openshift/cluster-etcd-operator/pkg/internal/conditions"
)

// Codes that several checks use.
const (
	slowDisk        = "SlowDisk"
	peerUnreachable = "PeerUnreachable"
	peerNetwork     = "PeerNetwork"
	noLeaderCode    = "NoLeader"
)

// What a member that stops, that is cut off or that is slow leads to.
const (
	delays   = "SlowRequests SlowReads SlowHealthCheck LateHeartbeats FrequentElections LeaderLost Overloaded SnapshotsFail "
	slowness = delays + "MemberBehind "
	absence  = "MemberDown QuorumLost NoLeader LearnerStuck StoppedFromOutside "
	stop     = absence + "TooFewMembers CrashLoop Restarted LogWarnings"
)

// explains says which findings follow from which. A reason why etcd exits explains those of stop, whatever its code.
var explains = map[string]string{
	SplitBrain:            absence + "TooFewMembers ClusterIDMismatch StrayPeer",
	"ClusterIDMismatch":   absence + "PeerUnreachable PeerNetwork",
	AlarmRaised:           "DatabaseNearlyFull DatabaseFragmented HashesDiffer LogWarnings",
	"DatabaseNearlyFull":  "DatabaseFragmented",
	"CertificateExpired":  "CertificateRejected ClientCertificateRejected",
	"CertificateRejected": absence + slowness + "PeerUnreachable PeerNetwork ClientCertificateRejected",
	"TLSMismatch":         absence + slowness + "PeerUnreachable PeerNetwork",
	"StrayPeer":           absence + "PeerUnreachable PeerNetwork",
	"NodePressure":        slowness + "OOMKilled",
	"NameNotResolved":     absence + slowness + "PeerUnreachable PeerNetwork",
	"VersionMismatch":     stop,
	"AddressMoved":        stop + " AddressNotLocal CertificateRejected PeerUnreachable PeerLinkBroken",
	"FalseVoter":          "TooFewMembers",
	"KubeletCertificates": "NodeNotReady",
	"NotRestarted":        absence,
	"ContainerWaiting":    absence,
	"CrashLoop":           "LearnerStuck",
	"OOMKilled":           absence + slowness,
	"DiskFull":            stop,
	"DiskFault":           stop + " SlowDisk",
	memberWeak:            "MemberDown MemberBehind LearnerStuck",
	"PeerLinkBroken":      absence + slowness + "PeerNetwork",
	peerUnreachable:       absence + slowness + "PeerNetwork",
	slowDisk:              absence + slowness + "PeerNetwork SlowCompaction",
	peerNetwork:           slowness + "NoLeader LearnerStuck",
	"LargeReads":          slowness + "OOMKilled",
	"SlowCompaction":      "SlowRequests SlowHealthCheck",
	"LateHeartbeats":      "FrequentElections LeaderLost",
	"SnapshotsFail":       "LearnerStuck MemberBehind MemberDown",
	"MemberBehind":        "MemberDown QuorumLost Overloaded SlowReads",
	"Overloaded":          "MemberDown QuorumLost",
	QuorumLost:            delays + "NoLeader MemberDown",
}

// ofOneMember are the findings that follow only from a cause on the same member.
const ofOneMember = "MemberDown QuorumLost LearnerStuck CrashLoop Restarted LogWarnings MemberBehind OOMKilled NodeNotReady NodePressure " +
	"AddressNotLocal CertificateRejected PeerUnreachable PeerLinkBroken PeerNetwork SlowDisk SlowCompaction StoppedFromOutside DiskFull"

// standsFor says which finding an alert or a condition reports, by how its name begins.
var standsFor = map[string]string{
	slowDisk:             "etcdHighFsync etcdHighCommit NodeDiskIO " + strings.ReplaceAll(strings.Join(conditions.With(conditions.OfDisk), " "), "Degraded", ""),
	"SlowRequests":       "etcdGRPC etcdHighNumberOfFailed",
	"FrequentElections":  "etcdHighNumberOfLeaderChanges",
	MemberDown:           "etcdMembersDown etcdInsufficientMembers etcdNoLeader TargetDown KubePodCrashLooping KubePodNotReady PodDisruptionBudget",
	peerNetwork:          "etcdMemberCommunicationSlow NodeNetwork",
	"DatabaseNearlyFull": "etcdDatabaseQuotaLowSpace etcdBackendQuotaLowSpace etcdExcessiveDatabaseGrowth",
	"DatabaseFragmented": "etcdDatabaseHighFragmentation",
	"DiskFull":           "NodeFilesystemAlmostOutOf DiskPressure",
	"NodePressure":       "HighOverallControlPlane ExtremelyHighIndividualControlPlane NodeCPU NodeMemory NodeSystemSaturation",
	"ClockDrift":         "NodeClock",
	"NodeNotReady":       "KubeNodeNotReady KubeNodeUnreachable",
}

func among(list, code string) bool { return slices.Contains(strings.Fields(list), code) }

// topic is the code of a finding, or of the one that it stands for.
func (f *Finding) topic() string {
	for code, names := range standsFor {
		if slices.ContainsFunc(strings.Fields(names), func(name string) bool { return strings.HasPrefix(f.Subject, name) }) {
			return code
		}
	}
	return f.Code
}

// follows reports whether a finding is a symptom of another. The first of the findings that it may follow from wins.
func (c *cluster) follows(f, cause *Finding) bool {
	if f == cause || f.Severity == Info || cause.Severity == Info {
		return false
	}
	topic, leadsTo := f.topic(), explains[cause.topic()]
	exits := slices.ContainsFunc(cause.Members, func(node string) bool {
		return slices.ContainsFunc(c.exits, func(e exit) bool { return e.node == node && e.severity != Info && e.code() == cause.Code })
	})
	repeats := f.Subject != "" && cause.Subject == "" && cause.Code == topic
	switch k := f.from; {
	case k != nil && among("MemberDown NodeNotReady", cause.Code) && k.followsRestart() &&
		(len(f.Members) == 0 || slices.Contains(f.Members, cause.Members[0])):
		return true
	case k != nil && k.kind == "StaticPodsAvailable" && cause.from != nil:
		// It only counts the nodes that have a revision. A controller that fails says why none has.
		return cause.from.is(conditions.Stock) && strings.HasSuffix(cause.from.kind, "Degraded")
	case !repeats && !among(leadsTo, topic) && !(exits && among(stop, topic)):
		return false
	case len(f.Members) == 0 || cause.Code == "CertificateExpired" || cause.Code == QuorumLost || !among(ofOneMember, topic) ||
		f.Code == QuorumLost && !c.listed:
		return true
	}
	return slices.ContainsFunc(f.Members, func(node string) bool {
		// What a host logged before it died does not say why it died.
		return slices.Contains(cause.Members, node) && (exits || c.notReady(node) == nil || !among(absence, topic))
	})
}

// causesFirst puts each finding below its cause, and orders the causes by the worst that follows from them.
func (c *cluster) causesFirst(all []Finding) []Finding {
	causes := map[*Finding]*Finding{}
	for i := range all {
		for j := 0; j < len(all) && causes[&all[i]] == nil; j++ {
			above := &all[j]
			for above != nil && above != &all[i] {
				above = causes[above]
			}
			if above == nil && c.follows(&all[i], &all[j]) {
				causes[&all[i]] = &all[j]
			}
		}
	}
	var below func(cause *Finding) []Finding
	below = func(cause *Finding) []Finding {
		var trees [][]Finding
		for i := range all {
			if f := all[i]; causes[&all[i]] == cause {
				const usually = ", usually because of a slow disk or an overloaded host"
				switch {
				case cause != nil:
					f.CausedBy, f.Remedy = cause.Code, f.remedyBelow(cause)
				case f.Severity != Info && among("SlowRequests LateHeartbeats", f.Code):
					f.Message += usually
				case f.Severity != Info && f.Code == "FrequentElections" &&
					slices.ContainsFunc(c.tallies(c.Logs, SlowApply), func(t tally) bool { return t.recent.Count >= max(t.elections, 5) }):
					f.Message += ", with slow requests" + usually
				}
				trees = append(trees, append([]Finding{f}, below(&all[i])...))
			}
		}
		slices.SortStableFunc(trees, func(a, b []Finding) int { return cmp.Compare(rank(worst(a).Severity), rank(worst(b).Severity)) })
		return slices.Concat(trees...)
	}
	return append([]Finding{}, below(nil)...)
}

// endWithCause are the findings that leave nothing to repair once their cause is gone.
const endWithCause = delays + "NoLeader LearnerStuck StoppedFromOutside CrashLoop Restarted LogWarnings SlowCompaction"

// remedyBelow is the advice of a symptom. It keeps its own unless that of the cause cures it too.
func (f *Finding) remedyBelow(cause *Finding) string {
	defragmented := strings.HasPrefix(f.Code, "Database") && cause.defragments
	switch follows := "follows from " + cause.Code + " above"; {
	case f.Code == MemberDown:
		return drainNoOther + ". This " + follows
	case f.Code == QuorumLost:
		return keepMembers + ". This " + follows + ". Bring back any other host that is down"
	case among(endWithCause, f.Code), defragmented, f.Remedy == cause.Remedy:
		return "nothing more: this " + follows
	}
	return "resolve " + cause.Code + " above first. If this stays, " + f.Remedy
}

func rank(s Severity) int { return slices.Index(severities, s) }

func graver(a, b Severity) Severity { return severities[min(rank(a), rank(b))] }

// worst returns the first of the most severe findings.
func worst(all []Finding) Finding {
	if len(all) == 0 {
		return Finding{Severity: Info}
	}
	return slices.MinFunc(all, func(a, b Finding) int { return rank(a.Severity) - rank(b.Severity) })
}
