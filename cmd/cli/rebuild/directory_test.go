package rebuild

import (
	"net"
	"testing"
	"time"

	"github.com/openshift/cluster-etcd-operator/internal/backupfile"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/restore"
)

// R17.2
func TestARebuildKeepsItsMarginAboveASourceJustBehindTheClock(t *testing.T) {
	now := time.Date(2027, 3, 1, 12, 0, 0, 0, time.UTC)
	p := Parts{backup: &backupfile.Backup{}, highest: restore.RebuildRevision(0, now) - 1, addLater: func(time.Time) {}}
	if r, err := p.nextRecord(t.TempDir(), net.ParseIP("192.0.2.1"), now); err != nil || r.Highest < p.highest+restore.Margin {
		t.Errorf("it begins at %d, after %d: %v", r.Highest, p.highest, err)
	}
}
