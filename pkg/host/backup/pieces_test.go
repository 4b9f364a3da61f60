package backup

import (
	"slices"
	"testing"
	"time"

	"github.com/openshift/cluster-etcd-operator/internal/journal"
	"github.com/openshift/cluster-etcd-operator/internal/offsite"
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
