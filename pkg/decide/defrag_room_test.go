package decide_test

import (
	"testing"

	"github.com/openshift/cluster-etcd-operator/pkg/decide"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/defrag"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	world "github.com/openshift/cluster-etcd-operator/pkg/decide/facts/factstest"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
)

func TestNoDefragmentationBeginsWithoutRoomForTheCopy(t *testing.T) {
	const a, b, c, used = world.A, world.B, world.C, 1 << 30
	enough := facts.Disk{Reported: true, DatabaseUsedBytes: used, FreeBytes: defrag.DiskNeeded(used)}
	tight, silent, older := enough, facts.Disk{Unreadable: true}, facts.Disk{}
	tight.FreeBytes--
	for name, test := range map[string]struct {
		disks map[world.Host]facts.Disk
		want  reason.Reason
		about world.Host
	}{
		"just enough":                   {map[world.Host]facts.Disk{b: enough}, reason.Defragmenting, b},
		"a byte too few":                {map[world.Host]facts.Disk{b: tight}, reason.DefragmentationWaitsForRoom, b},
		"a host that does not answer":   {map[world.Host]facts.Disk{b: silent}, reason.DefragmentationWaitsForHost, b},
		"a host of an older release":    {map[world.Host]facts.Disk{b: older}, reason.Defragmenting, b},
		"the next one has room":         {map[world.Host]facts.Disk{b: tight, c: enough}, reason.Defragmenting, c},
		"only the leader has room":      {map[world.Host]facts.Disk{a: enough, b: tight, c: silent}, reason.LeaderHandsOver, a},
		"a leader without room remains": {map[world.Host]facts.Disk{a: tight}, reason.DefragmentationWaitsForRoom, a},
	} {
		edits := []world.Edit{ready}
		for h, disk := range test.disks {
			edits = append(edits, fragmented(h), world.Member(h, func(m *facts.Member) { m.Disk = disk }))
		}
		d := decide.About(world.New(edits...)).Defrag
		// Drains are held back only for a defragmentation that takes place.
		goes := test.want == reason.Defragmenting || test.want == reason.LeaderHandsOver
		if d.Reason != test.want || d.Subject != string(test.about.Node()) || takes(d) != goes || (d.Hold != "") != goes {
			t.Errorf("%s: got %+v, want %s of %s", name, d, test.want, test.about.Node())
		}
	}
}
