package diagnosis

import (
	"slices"
	"strings"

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
	{"MemberBehind", "a voter has not applied 5,000 committed entries"},
	{"LearnerJoining", "never"},
	{"LearnerStuck", "a learner is older than " + timeouts.Text(joinTimeout)},
	{"TooFewMembers", "there are fewer voters than desired"},
	{"PeerLinkBroken", "the operator reports that [one member cannot connect to another](troubleshooting.md#a-link-between-members-is-broken)"},
	{memberWeak, "the operator reports that [a member cannot carry the quorum](troubleshooting.md#a-member-cannot-carry-the-quorum)"},
	{"Crashed", "etcd is down after a fatal line or a termination message that no other code is for"},
	{"NotRestarted", "etcd's log ends with a shutdown, five minutes or more before the date of its sosreport; or without one " +
		timeouts.Text(restartTimeout) + " before, and the kubelet logs an error"},
	{"ContainerWaiting", "a container cannot start, or has been starting for 30 minutes"},
	{"OOMKilled", "in the last hour, or in the last day after 3 restarts"},
	{"CrashLoop", "a container keeps crashing"},
	{"Restarted", "in the last hour, from the third restart"},
	{"DatabaseNearlyFull", "at 80% of the quota"},
	{"DatabaseFragmented", "at 50% of the quota, if 45% of the file is free space"},
	{"CertificateExpired", "always"},
	{"CertificateExpiring", "from " + timeouts.Text(expiryWarning) + " before it expires"},
	{"KubeletCertificates", "a control-plane Node is NotReady, and its kubelet's CSR is pending"},
	{"DuplicateMemberName", "always"},
	{"DuplicateNodeAddress", "always"},
	{"AddressMoved", "a member's peer address is not one of its Node"},
	{"MemberWithoutNode", "always"},
	{"NodeNotReady", "unless the node is being updated or is joining"},
	{"NodePressure", "always"},
	{"TooManyControlPlaneNodes", "unless it looks like a replacement that began in the last day"},
	{slowDisk, "3 slow syncs in the last hour, one of 3 s, or the tenth in a day; or a 99th percentile of 100 ms for syncs, 250 ms for commits"},
	{"SlowCompaction", "one of 10 s in the last hour"},
	{"LargeReads", "lists of 10 MB in 5 minutes of the last hour, one of which takes 1 s"},
	{"SlowRequests", "in the last hour, 5 minutes with a delay of 1 s, or 300 slow applies (50 if one takes 5 s or the other members have a tenth)"},
	{"LateHeartbeats", "in the last hour, 5 minutes with a delay of 1 s, or 50 late heartbeats"},
	{"SlowHealthCheck", "a check takes 2 s, unless that member is in a planned restart or is being replaced"},
	{"FrequentElections", "5 in the last hour, or 10 during an upgrade"},
	{"LeaderLost", "in the last hour, a member loses its leader 5 times more often than there are elections"},
	{"ClockDrift", "the drift goes on"},
	{"SnapshotsFail", "2 failures in the last hour while a member waits for one, or else 10"},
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
	when := []string{atExit: "etcd exits because ", once: "etcd logs in the last hour that ", ongoing: "etcd keeps logging that ", ofPeer: "etcd keeps logging that "}
	more := map[string]string{peerNetwork: ", or the 99th percentile of round trips is 150 ms", noLeaderCode: ", or says so in its status"}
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
