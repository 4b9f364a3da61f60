package backup

import (
	"path/filepath"
	"slices"
	"testing"
	"time"

	"github.com/openshift/cluster-etcd-operator/internal/journal"
	"github.com/openshift/cluster-etcd-operator/internal/offsite"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
)

func TestAHostLeavesOneSlotToOthersBeforeItMakesAGapInTheBucket(t *testing.T) {
	slot := time.Date(2026, 3, 1, 12, 0, 0, 0, time.UTC)
	u := &journalUploader{last: offsite.Piece{Slot: slot, Segments: []journal.Segment{{First: 1, Last: 10}}}}
	continuing, later := journal.Segment{First: 10, Last: 20}, journal.Segment{First: 30, Last: 40}
	for i, step := range []struct{ has, want []journal.Segment }{
		{[]journal.Segment{continuing, later}, []journal.Segment{continuing}},
		{[]journal.Segment{later}, nil},
		{[]journal.Segment{later}, []journal.Segment{later}},
	} {
		if slot = slot.Add(offsite.Slot); !slices.Equal(u.next(step.has, slot), step.want) {
			t.Errorf("slot %d does not get %+v", i, step.want)
		}
	}
}

// R16.8. The settings have no endpoint, so an attempt fails.
func TestAMemberWithWrongDataLeavesTheBucketsJournalToTheOthers(t *testing.T) {
	j := newJournaled(t)
	write(t, filepath.Join(j.keeper.Kubernetes, resourcesFolder, offsite.HostDirectory, offsite.Bucket), "backups")
	u := &journalUploader{Config: j.keeper.Config, folder: j.Directory}
	for i, last := range []reason.Reason{reason.BackupFailed, reason.BackupOfOutvotedMember, reason.BackupFailed, reason.BackupsCurrent} {
		if j.Pass(1); last == reason.BackupsCurrent {
			j.BackUp()
		}
		if err := u.updateStatus(t.Context(), u.folder, func(s *Status) { s.Reason = last }); err != nil {
			t.Fatal(err)
		}
		if _, err := u.upload(t.Context(), j.Now); (err == nil) != (i == 1 || i == 2) {
			t.Errorf("step %d, after %s: %v", i, last, err)
		}
	}
}
