package backup

import (
	"cmp"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
)

// The promises of rule R16.6.
const (
	// TryEvery is the time between two trial restores of a host, unless a person sets another one.
	TryEvery = 24 * time.Hour
	// TryAtLeastEvery leaves a day until alert etcdTrialRestoreLate fires.
	TryAtLeastEvery = 2 * TryEvery
	// Memory is the part of the free memory that one may take: a half.
	Memory = 2
	// settles is how long a host makes backups before its first one. It is less than Every: with room for one backup, none gets that old.
	settles = Every / 2
	// besides is what etcd takes besides its database, of the disk and of memory.
	besides = 256 << 20
)

// Trial is what the decision about the next trial restore rests on.
type Trial struct {
	Situation
	// Every is the time between two; zero for TryEvery.
	Every time.Duration
	// Proved is when a backup was last restored in a trial, and Tried the name of the last one that was tried at all.
	Proved time.Time
	Tried  string
	// AllHealthy: every member is a healthy voter. So nobody joins, restarts or is away.
	AllHealthy facts.Fact
	// Memory is how many bytes are free.
	Memory int64
}

// Try returns the name of the backup that is to be restored in a trial; empty for none, and why.
func Try(t Trial) (string, reason.Finding) {
	var newest, oldest Backup
	for _, b := range t.Backups {
		if b.Time.After(t.Now) {
			// The clock went back. This one would pass for the newest until the clock is there again.
			continue
		}
		if b.Time.After(newest.Time) {
			newest = b
		}
		if oldest.Name == "" || b.Time.Before(oldest.Time) {
			oldest = b
		}
	}
	proved := !t.Proved.Before(t.turn(cmp.Or(t.Every, TryEvery))) && !t.Proved.After(t.Now)
	// Whoever began a moment ago has better things to do. A backup that failed does not get better.
	if newest.Name == "" || proved || newest.Name == t.Tried || t.Now.Sub(oldest.Time) < settles {
		return "", reason.Finding{Reason: reason.TrialsCurrent}
	}
	if !t.AllHealthy.Holds() {
		return "", reason.Finding{Reason: reason.TrialWaitsForMembers}
	}
	if need := t.Needs(1) + besides; t.Disk.Free < need {
		return "", reason.Finding{Reason: reason.TrialWaitsForRoom, Have: mebibytes(t.Disk.Free), Need: mebibytes(need) + 1}
	}
	if need := Memory * (t.Database + besides); t.Memory < need {
		return "", reason.Finding{Reason: reason.TrialWaitsForMemory, Have: mebibytes(t.Memory), Need: mebibytes(need) + 1}
	}
	return newest.Name, reason.Finding{Reason: reason.TrialDue, Subject: newest.Name}
}
