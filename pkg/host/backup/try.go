package backup

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"

	decide "github.com/openshift/cluster-etcd-operator/pkg/decide/backup"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
	"github.com/openshift/cluster-etcd-operator/pkg/host/start"
)

const (
	// trialFolder, beside the backups, has the data of a trial restore.
	trialFolder = ".trial-restore"
	// testRestoreTimeout is how long a small one may take, and checkDuringTrial the time between two questions whether it may go on.
	testRestoreTimeout = 30 * time.Minute
	checkDuringTrial   = 10 * time.Second
	// mostEarlier is how many earlier test restores a host remembers.
	mostEarlier = 100
)

// Trial is what a host reports about its trial restores.
type Trial struct {
	// Proved is the name of the last backup that was restored, and At when that was.
	Proved string    `json:"proved,omitempty"`
	At     time.Time `json:"at,omitzero"`
	// Earlier are the names of those that were restored before it, from old to new. Their off-site copies outlive them.
	Earlier []string `json:"earlier,omitempty"`
	// Tried is the name of the last one that was tried.
	Tried string `json:"tried,omitempty"`
	Outcome
}

// errDisturbed ends a trial restore that may not go on.
var errDisturbed = errors.New("not all members are healthy voters any more")

// try restores the newest backup in a trial, if that is due (rule R16.6).
func (c Config) try(ctx context.Context, from source, folder string) error {
	last := readStatus(c.statusFolder(folder))
	all, s, err := c.survey(from, folder, last.Trial.Proved)
	if err != nil {
		return err
	}
	name, finding := decide.Try(decide.Trial{Situation: s, Every: c.TryEvery, Proved: last.Trial.At, Tried: last.Trial.Tried, AllHealthy: from.allHealthy(ctx), Memory: freeMemory()})
	if name == "" {
		if finding.Reason == reason.TrialsCurrent {
			return nil
		}
		return c.updateStatus(ctx, folder, func(s *Status) { s.Trial.Outcome = say(finding, nil) })
	}
	b := all[slices.IndexFunc(all, func(b Backup) bool { return b.Manifest.Name == name })]
	fmt.Fprintln(c.Log, finding.Message())
	began := c.Now()
	var checked Outcome
	restore := c.Restore
	c.Restore = func(ctx context.Context, b Backup, work string) error {
		checked = c.checkJournal(ctx, folder, all, b)
		return restore(ctx, b, work)
	}
	err = c.restoreAside(ctx, from, b, filepath.Join(folder, trialFolder))
	switch {
	case ctx.Err() != nil:
		return nil
	case errors.Is(err, errDisturbed):
		return c.updateStatus(ctx, folder, func(s *Status) { s.Trial.Outcome = say(reason.Finding{Reason: reason.TrialWaitsForMembers}, nil) })
	}
	return c.updateStatus(ctx, folder, func(s *Status) {
		// A check that had nothing to compare clears no difference.
		s.Trial.Tried, s.Journal.Checked = name, cmp.Or(checked, s.Journal.Checked)
		if err != nil {
			s.Trial.Outcome = say(reason.Finding{Reason: reason.TrialFailed, Subject: name, Other: err.Error()}, nil)
			return
		}
		if s.Trial.Proved != "" {
			s.Trial.Earlier = append(s.Trial.Earlier[max(len(s.Trial.Earlier)-mostEarlier+1, 0):], s.Trial.Proved)
		}
		s.Trial.Proved, s.Trial.At, s.Trial.Outcome = name, began.UTC().Truncate(time.Second), say(reason.Finding{Reason: reason.TrialsCurrent}, nil)
	})
}

// restoreAside restores a backup beside everything else, and leaves nothing of it. It gives up when the members need the host.
func (c Config) restoreAside(ctx context.Context, from source, b Backup, work string) error {
	defer os.RemoveAll(work)
	ctx, stop := context.WithCancelCause(ctx)
	defer stop(nil)
	// The backup is verified, copied, opened and hashed.
	timeout := testRestoreTimeout + 4*facts.SlowReadTime(from.database)
	ctx, cancel := context.WithTimeoutCause(ctx, timeout, fmt.Errorf("it timed out after %s", timeout))
	defer cancel()
	go func() {
		for ctx.Err() == nil {
			select {
			case <-time.After(checkDuringTrial):
				if !from.allHealthy(ctx).Holds() {
					stop(errDisturbed)
				}
			case <-ctx.Done():
			}
		}
	}()
	err := start.InBackground(func() error { return c.Restore(ctx, b, work) })
	if err != nil && ctx.Err() != nil {
		return context.Cause(ctx)
	}
	return err
}

// areAllHealthy reports whether every member is a healthy voter.
func (c Config) areAllHealthy(ctx context.Context, client *etcdclient.Client) facts.Fact {
	list, err := client.MemberList(ctx, []string{c.Endpoint})
	if err != nil {
		return facts.Unknown
	}
	probes, err := client.Probe(ctx, list)
	if err != nil {
		return facts.Unknown
	}
	return facts.Known(!slices.ContainsFunc(probes, func(p etcdclient.Probe) bool { return p.Learner || p.Err != nil }))
}

// freeMemory returns how many bytes the host can give away; 0 if it does not say.
func freeMemory() int64 {
	content, _ := os.ReadFile("/proc/meminfo")
	for line := range strings.Lines(string(content)) {
		if words := strings.Fields(line); len(words) > 1 && words[0] == "MemAvailable:" {
			kibibytes, _ := strconv.ParseInt(words[1], 10, 64)
			return kibibytes << 10
		}
	}
	return 0
}
