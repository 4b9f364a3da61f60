package backup

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"sync"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
	"github.com/openshift/cluster-etcd-operator/pkg/host/files"
	"github.com/openshift/cluster-etcd-operator/pkg/host/serve"
)

const (
	// StatusFile has the Status. It is in Config.StatusFolder.
	StatusFile = "status.json"

	// mostStored is how many types of objects have a series each.
	mostStored = 10
)

// StatusRoute is where a host answers with its StatusFile.
const StatusRoute serve.Route[Status] = "/backup"

// Status is what a host reports about its backups.
type Status struct {
	// Newest is the last that was read back.
	Newest *Manifest `json:"newest,omitempty"`
	Outcome
	Trial Trial `json:"trial"`
	// Space says when the database will be full; nothing if that was not in sight when the newest backup was made.
	Space Outcome `json:"space,omitzero"`
	// History says that the disk had room for too few backups when the newest was made; nothing if it had enough.
	History Outcome `json:"history,omitzero"`
	Offsite Offsite `json:"offsite,omitzero"`
	Journal Journal `json:"journal,omitzero"`
}

// Outcome says what became of the last attempt, and what a person can do.
type Outcome struct {
	Reason  reason.Reason `json:"reason"`
	Message string        `json:"message"`
	Remedy  string        `json:"remedy"`
}

// statusFolder returns where the status of the backups in a folder is.
func (c Config) statusFolder(folder string) string { return cmp.Or(c.StatusFolder, folder) }

// moveStatus takes over the status that an older pod manifest has kept beside the backups. After a rollback and a second
// upgrade there are two, and that one is newer.
func (c Config) moveStatus(ctx context.Context, folder string) error {
	old, current := filepath.Join(folder, StatusFile), filepath.Join(c.statusFolder(folder), StatusFile)
	content, err := os.ReadFile(old)
	if old == current || errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err == nil {
		err = files.Replace(ctx, current, content)
	}
	if err != nil {
		return fmt.Errorf("move %s to %s: %w", old, current, err)
	}
	return os.Remove(old)
}

// say words a finding. A member that does not answer has a cause.
func say(f reason.Finding, cause error) Outcome {
	outcome := Outcome{Reason: f.Reason, Message: f.Message(), Remedy: f.Unblock()}
	if cause != nil {
		outcome.Message += ": " + cause.Error()
	}
	return outcome
}

// readStatus returns nothing of a file that cannot be read, as of none.
func readStatus(folder string) (s Status) {
	_ = files.ReadJSON(filepath.Join(folder, StatusFile), &s)
	return s
}

// updating keeps the uploader and the hourly backups from overwriting each other's part of the status.
var updating sync.Mutex

// updateStatus changes the status, and writes a line to the log if it says something else than before.
func (c Config) updateStatus(ctx context.Context, folder string, change func(*Status)) error {
	updating.Lock()
	defer updating.Unlock()
	last := readStatus(c.statusFolder(folder))
	next := last
	change(&next)
	all, err := ours(folder)
	if err != nil {
		return err
	}
	next.Newest = nil
	for _, b := range all {
		// After the clock went back, one of the future would hide that later ones fail.
		if next.Newest == nil || !b.Manifest.Time.After(c.Now().Add(checkEvery)) {
			next.Newest = b.Manifest
		}
	}
	for _, outcome := range []struct{ last, next Outcome }{{last.Outcome, next.Outcome}, {last.Trial.Outcome, next.Trial.Outcome}} {
		if outcome.last.Message != outcome.next.Message {
			fmt.Fprintf(c.Log, "%s: %s (remedy: %s)\n", outcome.next.Reason, outcome.next.Message, outcome.next.Remedy)
		}
	}
	return files.WriteJSON(ctx, filepath.Join(c.statusFolder(folder), StatusFile), next)
}

// Metrics are lines for Prometheus: when the newest backup was made that counts, when one was last restored in a trial, 0 for none,
// and what is in the newest. The folder is the one with StatusFile.
func Metrics(folder string) string {
	s := readStatus(folder)
	var made, restored int64
	const stored = "openshift_etcd_stored_bytes"
	content := fmt.Sprintf("# HELP %[1]s Size of the largest object types in the database at the last backup.\n# TYPE %[1]s gauge\n", stored)
	if s.Newest != nil {
		made = s.Newest.Time.Unix()
		bytes := s.Newest.Stored
		types := slices.SortedFunc(maps.Keys(bytes), func(a, b string) int { return cmp.Or(cmp.Compare(bytes[b], bytes[a]), cmp.Compare(a, b)) })
		for _, name := range types[:min(len(types), mostStored)] {
			content += fmt.Sprintf("%s{resource=%q} %d\n", stored, name, bytes[name])
		}
	}
	if !s.Trial.At.IsZero() {
		restored = s.Trial.At.Unix()
	}
	const gauge = "# HELP %[1]s %[2]s, 0 for none.\n# TYPE %[1]s gauge\n%[1]s %[3]d\n"
	return fmt.Sprintf(gauge, "openshift_etcd_last_backup_timestamp_seconds", "When this host last made a successful backup", made) +
		fmt.Sprintf(gauge, "openshift_etcd_last_trial_restore_timestamp_seconds", "When this host last completed a test restore", restored) + content +
		s.Offsite.metrics() + s.Journal.metrics()
}
