package restore

import (
	"cmp"
	"slices"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
)

// Host is another one that may have a vote in the old cluster.
type Host struct {
	// Name is what people call it.
	Name string
	// Member is known while the old cluster has quorum.
	Member facts.MemberID
	// Runs is True if etcd answers there, and False if the host itself shows that etcd was disabled or that its pod was
	// taken away. Silence proves nothing.
	Runs facts.Fact
	// Serves: the others have quorum without this host, in a cluster that no restore has replaced. It is not set for a
	// rollback, which may end a cluster that serves.
	Serves bool
	// Answers: the etcd pod runs there, with or without etcd.
	Answers bool
	// Lost: a person says that the host is switched off.
	Lost bool
	// UnknownCA: what listens on etcd's ports has only certificates of a CA that this host lacks, so it cannot be asked.
	// It is another cluster's host that got the address, or one of this cluster after a rotation of the CA.
	UnknownCA bool
	// Revision is that of its data; 0 if it reports none.
	Revision int64
	// Recorded is the highest revision that it has on record, of whichever cluster; 0 if it reports none.
	Recorded int64
	// Outvoted: its data differs from that of a majority of the voters, so its revision is no reason to prefer it.
	Outvoted bool
}

// Situation is what the decision rests on.
type Situation struct {
	// Quorum: the voter on this host has given a linearizable member list. Then Others are the other voters in it, else all that
	// this host remembers.
	Quorum facts.Fact
	Others []Host
	// Free is what the disk with the data has, and Need what the restore takes, in bytes.
	Free, Need int64
	// Own: the data of this host are restored, since the cluster has lost quorum and there is no good backup.
	Own bool
	// OneMember: the administrator means to restore this member only, as the stock script does with ETCD_ETCDCTL_RESTORE.
	OneMember bool
	// Revision and Recorded are those of this host.
	Revision, Recorded int64
	// Force: the administrator goes on with the data of this host although another one has later data.
	Force bool
	// Strangers: the administrator says that the hosts with an unknown CA belong to another cluster.
	Strangers bool
	// Ceiling is a revision that only another restore can have reached since the Copy phase; 0 during that phase.
	Ceiling int64
	// Rotated: this host's CAs or encryption keys have changed since the Copy phase.
	Rotated bool
}

// Step is what happens next.
type Step string

// The steps.
const (
	// Remove removes a member from the old cluster, and decides again.
	Remove Step = "Remove"
	// Restore lets etcd start with the restored data.
	Restore Step = "Restore"
	// Refuse changes nothing.
	Refuse Step = "Refuse"
)

// Decision is a step, and why. A refusal lists all that a person has to see to.
type Decision struct {
	Step   Step
	Member facts.MemberID
	Why    []reason.Finding
}

// Decide returns the next step.
//
// While the old cluster has quorum, it takes the vote from its other members, those that do not answer first: so it keeps quorum
// until this host is alone. Nobody has to vouch for a host without a vote: it cannot go on with the old cluster.
func Decide(s Situation) Decision {
	if s.OneMember && len(s.Others) > 0 {
		return Decision{Step: Refuse, Why: []reason.Finding{{Reason: reason.RestoreOfOneMember}}}
	}
	if s.Free < s.Need {
		return Decision{Step: Refuse, Why: []reason.Finding{{Reason: reason.RestoreWaitsForRoom, Have: mebibytes(s.Free), Need: mebibytes(s.Need) + 1}}}
	}
	if s.Own && s.Quorum.Holds() || slices.ContainsFunc(s.Others, func(h Host) bool { return h.Serves }) {
		return Decision{Step: Refuse, Why: []reason.Finding{{Reason: reason.QuorumNotLost}}}
	}
	if s.Rotated {
		return outdated("this host has got another CA or encryption key")
	}
	if newest, _ := Newest(s); s.Ceiling > 0 && newest >= s.Ceiling {
		return outdated("a host has reported another restore")
	}
	if s.Quorum.Holds() && len(s.Others) > 0 {
		next := max(0, slices.IndexFunc(s.Others, func(h Host) bool { return !h.Runs.Holds() }))
		return Decision{Step: Remove, Member: s.Others[next].Member, Why: []reason.Finding{{Reason: reason.RestoreRemovesMember, Subject: s.Others[next].Name}}}
	}
	if ahead := Ahead(s); len(ahead) > 0 && !s.Force {
		// What else is in the way matters only on that host.
		return Decision{Step: Refuse, Why: ahead[:1]}
	}
	var why []reason.Finding
	for _, h := range s.Others {
		switch {
		case h.UnknownCA:
			if !s.Strangers {
				why = append(why, reason.Finding{Reason: reason.RestoreFindsStranger, Subject: h.Name})
			}
		// A host that answers is not switched off, whatever the administrator says: its etcd can start at any moment.
		case h.Runs.Holds(), (h.Answers || h.Recorded > 0) && !h.Runs.Fails():
			why = append(why, reason.Finding{Reason: reason.RestoreWaitsForHost, Subject: h.Name})
		case !h.Runs.Fails() && !h.Lost:
			why = append(why, reason.Finding{Reason: reason.RestoreWaitsForSilent, Subject: h.Name})
		}
	}
	if len(why) > 0 {
		return Decision{Step: Refuse, Why: why}
	}
	return Decision{Step: Restore, Why: []reason.Finding{{Reason: reason.RestorePossible}}}
}

// Refusals returns all that Decide would refuse, one after the other, as the administrator sees to each.
func Refusals(s Situation) (why []reason.Finding) {
	for d := Decide(s); d.Step == Refuse; d = Decide(s) {
		switch why = append(why, d.Why...); d.Why[0].Reason {
		case reason.RestoreWaitsForRoom:
			s.Free = s.Need
		case reason.LaterDataElsewhere:
			s.Force = true
		default:
			return why
		}
	}
	return why
}

func outdated(cause string) Decision {
	return Decision{Step: Refuse, Why: []reason.Finding{{Reason: reason.RestoreOutdated, Other: cause}}}
}

// Ahead names the hosts with changes that a restore of this host's own data would lose, the latest first.
func Ahead(s Situation) (why []reason.Finding) {
	for _, h := range s.Others {
		if s.Own && h.Revision > s.Revision && !h.Outvoted {
			why = append(why, reason.Finding{
				Reason: reason.LaterDataElsewhere, Subject: h.Name, Have: int(h.Revision), Need: int(s.Revision),
			})
		}
	}
	slices.SortStableFunc(why, func(a, b reason.Finding) int { return cmp.Compare(b.Have, a.Have) })
	return why
}

// FormerCounts reports whether a host that was a member before an earlier restore is one of the Others, when there is no
// quorum. It may have been restored since. One that is silent, or waits to rejoin, needs no attention.
func FormerCounts(h Host) bool { return h.Recorded > 0 && h.Runs != facts.Unknown }

// Newest returns the highest revision that any host remembers, and the hosts that may know a higher one but are silent.
func Newest(s Situation) (revision int64, silent []string) {
	revision = max(s.Revision, s.Recorded)
	for _, h := range s.Others {
		revision = max(revision, h.Revision, h.Recorded)
		// A record lags behind the data. With quorum this host has all that was acknowledged.
		if h.Revision == 0 && !s.Quorum.Holds() {
			silent = append(silent, h.Name)
		}
	}
	return revision, silent
}

func mebibytes(bytes int64) int {
	const one = 1 << 20
	return int(bytes / one)
}
