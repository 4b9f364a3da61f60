package carry

import (
	"errors"
	"log/slog"
	"os"
	"path/filepath"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
)

const (
	// startsFile has a byte for each start since the last orderly stop.
	startsFile = "unfinished-starts"
	// crashesExpire is how long a host must have run for its earlier crashes to be forgotten.
	crashesExpire = 15 * time.Minute
)

// CountCrashes makes the member sit out an outage if its host has crashed twice in a row. A new process would otherwise
// take each of those starts for a planned one. Call stopped before an orderly exit.
func (m *Member) CountCrashes(hostDirectory string) (stopped func()) {
	path := filepath.Join(hostDirectory, startsFile)
	if info, err := os.Stat(path); err == nil && time.Since(info.ModTime()) >= crashesExpire {
		_ = os.Remove(path) // If it stays, the member sits out an outage that it need not.
	} else if err == nil && info.Size() >= 2 {
		m.mu.Lock()
		m.crashed = true
		m.mu.Unlock()
	}
	file, err := os.OpenFile(path, os.O_APPEND|os.O_CREATE|os.O_WRONLY, 0o600)
	if err == nil {
		_, err = file.WriteString("\n")
		err = errors.Join(err, file.Sync(), file.Close())
	}
	if err != nil {
		slog.Warn("cannot record this start, so repeated crashes of the host may go unnoticed", "error", err)
	}
	return func() { _ = os.Remove(path) }
}

// sitOutCrashes begins that wait with the first good read. The caller holds m.mu.
func (m *Member) sitOutCrashes(now time.Time) {
	if m.crashed && !m.record.last.IsZero() {
		m.crashed = false
		m.record.blame(facts.WeakRecovering, now)
	}
}
