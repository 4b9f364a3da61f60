package backup

import (
	"fmt"
	"strings"
	"testing"

	"github.com/openshift/cluster-etcd-operator/internal/offsite"
	decide "github.com/openshift/cluster-etcd-operator/pkg/decide/backup"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
)

// The table of Reasons cannot import the code for backups, so a test ties their figures.
func TestRemediesQuoteTheFiguresThatApply(t *testing.T) {
	for r, want := range map[reason.Reason]string{
		reason.BackupWaitsForRoom:     fmt.Sprintf("leave %d%% of", 100/decide.Headroom),
		reason.JournalNotOffsite:      fmt.Sprintf("the last %g hours", offsite.Backlog.Hours()),
		reason.OffsiteDirectoryShared: fmt.Sprintf("within %d hours", offsite.RecentHours),
	} {
		if got := (reason.Finding{Reason: r}).Unblock(); !strings.Contains(got, want) {
			t.Errorf("the remedy for %s is %q, want %q in it", r, got, want)
		}
	}
}
