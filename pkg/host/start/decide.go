package start

import (
	"fmt"
	"slices"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
)

// Step is what happens next.
type Step string

// The steps.
const (
	// StartOnData starts etcd on the data that is there. etcd needs no list of members then.
	StartOnData Step = "StartOnData"
	// Join starts etcd without data, as the member that the cluster has added for this host.
	Join Step = "Join"
	// SetAside moves the data away, and decides again.
	SetAside Step = "SetAside"
	// Wait decides again in a moment. The operator, or the others' return, changes the facts.
	Wait Step = "Wait"
	// Report waits as well, and then ends the program, so that the kubelet passes the reason to the operator.
	Report Step = "Report"
	// Stop ends the program with its reason: only a person can change the facts.
	Stop Step = "Stop"
)

// Condition is what the data directory holds.
type Condition uint8

// The values of Condition.
const (
	// Empty: etcd has written no log there.
	Empty Condition = iota
	// Readable: the log says which member of which cluster wrote it.
	Readable
	// Damaged: no WAL file says whose it is, or etcd must not run on the data.
	Damaged
)

// Data is what was found in the data directory.
type Data struct {
	Condition Condition
	// Cluster and Member are known if the data are Readable.
	Cluster uint64
	Member  facts.MemberID
}

// Situation is everything that the decision rests on.
type Situation struct {
	Data Data
	// Damage says why data that etcd could start on is Damaged; empty for other data.
	Damage string
	// MountMissing: the data directory was a mount of its own when etcd ran here last, and is none now.
	MountMissing bool
	// List is a linearizable member list; nil when no endpoint gave one.
	List *etcdclient.MemberList
	// PeerURL is this host's.
	PeerURL string
	// Cluster is the id that the installer wrote on this host; 0 when it wrote none.
	Cluster uint64
	// Replaced: the cluster that answers has taken the place of the one that the data are of.
	Replaced bool
	// Later, Silent and Until are the answer of the Fence, if no endpoint gave a list: hosts that have later data of
	// another cluster, hosts that do not answer, and when the wait for those ends; zero for never.
	Later, Silent string
	Until         time.Time
	// Alone: this is the only member, and it ran a moment ago.
	Alone bool
	// Free is the space on the data disk, and Need what a new member takes. KeepsOldData: some is set aside there.
	Free, Need   int64
	KeepsOldData bool
	// Disabled: a person does not want etcd to start with these data.
	Disabled bool
	// ClusterDisabled: etcd is disabled for the cluster that answers. That is known even if the data is lost or unreadable.
	ClusterDisabled bool
}

// Decision is a step and its reason, one line for the log and the pod's termination message.
type Decision struct {
	Step Step
	// Code is the reason for programs: the operator turns it into a condition with a remedy.
	Code   facts.HostCode
	Reason string
}

// noQuorum is for whoever finds a host without data and no API server to ask.
const noQuorum = "; if quorum is lost for good, quorum-restore.sh shows which host to recover from"

var waitDisabled = Decision{Wait, facts.HostDisabled, "etcd is disabled on this host, and waits for a restored cluster; to start it on its old data, delete " + DisabledFile + " in /etc/kubernetes/static-pod-resources/etcd-host"}

// Decide returns how the member starts (rule R12.2, invariant I16). The order of the questions matters:
//
//  1. If the disk is not mounted, the directory in its place is empty or has old data. A voter that starts on it has
//     forgotten what it acknowledged.
//  2. With data that a person has disabled, etcd does not start again. They are set aside when another cluster takes their place.
//  3. With data and nobody to ask, etcd starts at once, unless a backup may have been restored on another host meanwhile. So hosts that
//     are switched on together need no person.
//  4. Data are set aside only if the cluster that this host belongs to says that their member is gone, or that it has taken the
//     place of theirs.
//  5. Without data a host joins as the member that was added for it, and waits until there is one.
func Decide(s Situation) Decision {
	switch {
	case s.MountMissing:
		return Decision{Stop, facts.HostDataNotMounted, errNotMounted.Error()}
	case s.Disabled && (s.List == nil || s.List.ClusterID == s.Data.Cluster):
		return waitDisabled
	case s.List == nil && s.Data.Condition == Readable && s.Later != "":
		return Decision{Wait, facts.HostWaitsForLaterCluster, fmt.Sprintf("%s has later data, of another cluster than %x, so a backup may have been restored there; etcd waits for a member of that cluster; if that one has lost quorum for good, run quorum-restore.sh on %[1]s", s.Later, s.Data.Cluster)}
	case s.List == nil && s.Data.Condition == Readable && s.Silent != "" && s.Until.IsZero():
		return Decision{Wait, facts.HostWaitsForSilentHosts, fmt.Sprintf("a backup may have been restored on %s, which has another CA and cannot be asked; "+
			"this wait does not expire. If nothing was restored there, `sudo /usr/local/bin/start-etcd-now.sh` on this host starts etcd at once", s.Silent)}
	case s.List == nil && s.Data.Condition == Readable && s.Silent != "":
		return Decision{Wait, facts.HostWaitsForSilentHosts, fmt.Sprintf("etcd was down for more than %.0f minutes, and a backup may have been restored on %s; "+
			"etcd waits for an answer until %s. If nothing was restored there, `sudo /usr/local/bin/start-etcd-now.sh` on this host starts etcd at once",
			doubt.Minutes(), s.Silent, s.Until.UTC().Format(time.RFC3339))}
	case s.List == nil && s.Data.Condition == Readable:
		return Decision{StartOnData, facts.HostStarting, "no endpoint returns a member list; etcd starts on its data"}
	case s.List == nil && s.Damage != "":
		return Decision{Wait, facts.HostWaitsForQuorum, s.Damage + ", so this member must not vote; it rejoins once the others have quorum" + noQuorum}
	case s.List == nil && s.Data.Condition == Damaged:
		return Decision{Wait, facts.HostWaitsForQuorum, "the data cannot be read, and no endpoint returns a member list that shows which member it belongs to" + noQuorum}
	case s.List == nil:
		return Decision{Wait, facts.HostWaitsForQuorum, "there is no data, and no endpoint returns a member list to join" + noQuorum}
	case s.Data.Condition == Readable:
		return s.withData()
	}
	return s.withoutData()
}

func (s Situation) withData() Decision {
	switch {
	case s.Data.Cluster == s.List.ClusterID && s.List.Find(s.Data.Member) != nil:
		return Decision{StartOnData, facts.HostStarting, fmt.Sprintf("member %s is listed; etcd starts on its data", s.Data.Member)}
	case s.Data.Cluster == s.List.ClusterID:
		return Decision{SetAside, facts.HostStarting, fmt.Sprintf("member %s was removed from the cluster; its data is set aside", s.Data.Member)}
	case s.Replaced:
		return Decision{SetAside, facts.HostStarting, fmt.Sprintf("cluster %x has replaced cluster %x; the old data is set aside", s.List.ClusterID, s.Data.Cluster)}
	case s.Cluster == s.List.ClusterID:
		return Decision{SetAside, facts.HostStarting, fmt.Sprintf("the data is from cluster %x, and this host belongs to cluster %x; the data is set aside", s.Data.Cluster, s.List.ClusterID)}
	default:
		return Decision{Stop, facts.HostDataOfAnotherCluster, fmt.Sprintf("the data is from cluster %x, and cluster %x answers: it is not known which one this host belongs to", s.Data.Cluster, s.List.ClusterID)}
	}
}

// listed returns the index of this host's member in the list; -1 if it has none.
func (s Situation) listed() int {
	// The host may have another address now. Damaged data can still name their member.
	return slices.IndexFunc(s.List.Members, func(m etcdclient.Member) bool { return m.ID == s.Data.Member || slices.Contains(m.PeerURLs, s.PeerURL) })
}

func (s Situation) withoutData() Decision {
	i := s.listed()
	switch {
	case s.ClusterDisabled:
		return waitDisabled
	case i >= 0 && s.List.Members[i].Started():
		code := facts.HostDataLost
		if s.Data.Condition == Damaged {
			code = facts.HostDataDamaged
		}
		return Decision{Report, code, facts.SayLostData(s.List.Members[i].ID, s.Data.Condition == Damaged) + "; the operator removes it, so that it can join again"}
	case s.Data.Condition == Damaged:
		return Decision{SetAside, facts.HostStarting, "the data cannot be read, and no member that has started is listed for this host; the data is set aside"}
	case s.Free < s.Need:
		return Decision{Wait, facts.HostWaitsForRoom, s.sayRoom()}
	case i >= 0:
		return Decision{Join, facts.HostStarting, fmt.Sprintf("etcd joins as member %s", s.List.Members[i].ID)}
	default:
		return Decision{Wait, facts.HostWaitsToBeAdded, "there is no data, and the operator has not added a member for " + s.PeerURL + " yet"}
	}
}

// sayRoom rounds the sizes, so that the message does not change with each write.
func (s Situation) sayRoom() string {
	const step = 10
	text := fmt.Sprintf("a new member needs %d MiB free on the data disk for the database and its WAL, and the disk has %d MiB",
		(s.Need>>20/step+1)*step, s.Free>>20/step*step)
	if s.KeepsOldData {
		text += fmt.Sprintf("; move the %s* and %s* directories to another disk (they may hold the only copy of some writes)", aside, BeforeRestore)
	}
	return text
}
