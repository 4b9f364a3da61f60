package backup

import (
	"fmt"
	"strings"
	"testing"

	"github.com/openshift/cluster-etcd-operator/internal/offsite"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
)

// The table of Reasons cannot import the code for off-site copies, so a test ties their figures.
func TestRemediesQuoteTheHoursThatApply(t *testing.T) {
	for r, want := range map[reason.Reason]string{
		reason.JournalNotOffsite:      fmt.Sprintf("the last %g hours", offsite.Backlog.Hours()),
		reason.OffsiteDirectoryShared: fmt.Sprintf("within %d hours", offsite.RecentHours),
	} {
		if got := (reason.Finding{Reason: r}).Unblock(); !strings.Contains(got, want) {
			t.Errorf("the remedy for %s is %q, want %q in it", r, got, want)
		}
	}
}
