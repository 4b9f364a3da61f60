package diagnosis

import (
	"fmt"
	"slices"
	"strings"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/internal/timeouts"
)

// Kind describes one code of findings, for the manual.
type Kind struct {
	Code string
	// When says when it puts etcd at risk.
	When string
	// Explains are the codes of the findings that may follow from it.
	Explains []string
}

var kinds = [][2]string{
	{SplitBrain, "there are two cluster IDs or two leaders, or the member list lacks two members that work"},
	{RevisionsDiffer, "the revisions do not match the applied index"},
	{AlarmRaised, "etcd has the NOSPACE or CORRUPT alarm"},
	{QuorumLost, "too few voters answer"},
	{"MemberNotListed", "an etcd works that the member list lacks"},
	{"FalseVoter", "the operator reports that [a listed voter has no vote](troubleshooting.md#a-voter-has-no-vote)"},
	{"VoterIsLearner", "a listed voter answers as a learner"},
	{MemberDown, "a voter fails its health check"},
	{"MembersNotReached", "most voters did not answer etcdctl, but a read proves quorum, and nothing else shows them to be down"},
	{MemberRestarting, "never: one member is away for up to " + timeouts.Text(restartTimeout) + " for a rollout or a node update, or is being defragmented"},
	{"MemberBehind", fmt.Sprintf("a voter has not applied %d committed entries", maxBacklog)},
	{"LearnerJoining", "never"},
	{"LearnerStuck", "a learner is older than " + timeouts.Text(joinTimeout)},
	{"TooFewMembers", "there are fewer voters than desired"},
	{"PeerLinkBroken", "the operator reports that [one member cannot connect to another](troubleshooting.md#a-link-between-members-is-broken)"},
	{memberWeak, "the operator reports that [a member cannot carry the quorum](troubleshooting.md#a-member-cannot-carry-the-quorum)"},
	{"Crashed", "etcd is down after a fatal line or a termination message that no other code is for"},
	{"NotRestarted", "etcd's log ends with a shutdown, " + timeouts.Text(leftStopped) + " or more before the date of its sosreport; or without one " +
		timeouts.Text(restartTimeout) + " before, and the kubelet logs an error"},
	{"ContainerWaiting", "a container cannot start, or has been starting for " + timeouts.Text(restartTimeout)},
	{"OOMKilled", fmt.Sprintf("%s, or in %s after %d restarts", recently, timeouts.Last(recurring), manyRestarts)},
	{"CrashLoop", "a container keeps crashing"},
	{"Restarted", fmt.Sprintf("%s, from %d restarts on", recently, manyRestarts)},
	{"DatabaseNearlyFull", fmt.Sprintf("at %d%% of the quota", fullWarning)},
	{"DatabaseFragmented", fmt.Sprintf("at %d%% of the quota, if %d%% of the file is free space", fragmentedWarning, facts.FragmentedPercent)},
	{"CertificateExpired", "always"},
	{"CertificateExpiring", "from " + timeouts.Text(expiryWarning) + " before it expires"},
	{"KubeletCertificates", "a control-plane Node is NotReady, and its kubelet's CSR is pending"},
	{"DuplicateMemberName", "always"},
	{"DuplicateNodeAddress", "always"},
	{"AddressMoved", "a member's peer address is not one of its Node"},
	{"MemberWithoutNode", "always"},
	{"NodeNotReady", "unless the node is being updated or is joining"},
	{"NodePressure", "always"},
	{"TooManyControlPlaneNodes", "unless it looks like a replacement that began in " + timeouts.Last(recurring)},
	{slowDisk, fmt.Sprintf("%s, %d slow syncs, one of %s, or one that makes %d in %s; or a 99th percentile of %s for syncs, %s for commits",
		recently, slowSyncs, timeouts.Text(stalledSync), slowSyncsToday, timeouts.Text(recurring), timeouts.Text(riskySyncs), timeouts.Text(riskyCommits))},
	{"SlowCompaction", fmt.Sprintf("one of %s %s", timeouts.Text(longCompaction), recently)},
	{"LargeReads", fmt.Sprintf("lists of %d MB in %d minutes of %s, one of which takes %s",
		LargeReadBytes/1_000_000, slowMinutes, timeouts.Last(recent), timeouts.Text(slowEvent))},
	{"SlowRequests", fmt.Sprintf("%s, %d minutes with a delay of %s, or %d slow applies "+
		"(%d if one takes %s, or if that is %d times as many as on any other member)",
		recently, slowMinutes, timeouts.Text(slowEvent), slowApplies, burstOfApplies, timeouts.Text(stalledApply), outlierFactor)},
	{"LateHeartbeats", fmt.Sprintf("%s, %d minutes with a delay of %s, or %d late heartbeats", recently, slowMinutes, timeouts.Text(slowEvent), lateHeartbeats)},
	{"SlowHealthCheck", fmt.Sprintf("a check takes %s, unless that member is in a planned restart or is being replaced", timeouts.Text(slowHealthCheck))},
	{"FrequentElections", fmt.Sprintf("%d %s, or %d during an upgrade", manyElections, recently, manyElectionsInUpgrade)},
	{"LeaderLost", fmt.Sprintf("%s, a member's losses of its leader outnumber the elections by %d", recently, extraLeaderLosses)},
	{"ClockDrift", "the drift goes on"},
	{"SnapshotsFail", fmt.Sprintf("%d failures %s while a member waits for one, or else %d", failedSnapshotsAwaited, recently, failedSnapshots)},
	{ClusterOperatorCondition, "a controller is Degraded or not Available, and the etcd resource does not say the same"},
	{"EtcdCondition", "a controller is Degraded or not Available"},
	{"AlertFiring", "a warning or critical alert about etcd; of a control-plane host, a critical one, or a warning about its disk, clock, network, CPU or memory"},
	{"LogWarnings", "errors go on that no other code is for, or warnings of a member that is not known to work"},
}

// Kinds returns all codes of findings.
func Kinds() []Kind {
	var all []Kind
	for _, k := range kinds {
		all = append(all, Kind{Code: k[0], When: k[1]})
	}
	when := []string{
		atExit: "etcd exits because ", once: "etcd logs " + recently + " that ",
		ongoing: "etcd keeps logging that ", ofPeer: "etcd keeps logging that ",
	}
	more := map[string]string{
		peerNetwork:  ", or the 99th percentile of round trips is " + timeouts.Text(riskyRoundTrips),
		noLeaderCode: ", or says so in its status",
	}
	for _, s := range signs {
		if s.code != "" {
			all = append(all, Kind{Code: s.code, When: when[s.counts] + s.what + more[s.code]})
		}
	}
	for i, k := range all {
		leadsTo := explains[k.Code]
		if k.Code == "Crashed" || slices.ContainsFunc(signs, func(s sign) bool { return s.code == k.Code && s.endsEtcd() }) {
			leadsTo += " " + stop
		}
		all[i].Explains = distinct(strings.Fields(leadsTo))
	}
	return all
}
