package live_test

import (
	"context"
	"fmt"
	"testing"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/host/serve"
)

func TestANewHostAnOlderOneAndOneThatHangs(t *testing.T) {
	inWorld(t, func(t *testing.T, w *world) {
		w.observer.AskHost = func(ctx context.Context, address string) (facts.HostStatus, error) {
			switch address {
			case "192.0.2.1":
				status := facts.NewHostStatus(facts.HostDiskFull, "why")
				status.FreeBytes, status.Syncs = new(int64(7)), facts.SyncTimes{Best: 1, Worst: 2}
				return status, nil
			case "192.0.2.2":
				return facts.HostStatus{}, fmt.Errorf("the host answers %w", serve.ErrNotFound)
			}
			<-ctx.Done()
			return facts.HostStatus{}, ctx.Err()
		}
		w.start()
		seen := w.observe()
		w.wantNoFault(seen)
		// The second look before a write must come to the same facts.
		again := w.observer.Reread(t.Context(), seen.Etcd, &seen.Snapshot)
		for _, s := range []*facts.Snapshot{&seen.Snapshot, &again.Snapshot} {
			view := facts.NewView(s)
			if len(view.SortedMembers) != 3 {
				t.Fatalf("got members %+v", s.Members)
			}
			for _, m := range view.SortedMembers {
				m.Disk.DatabaseUsedBytes = 0
				want := map[facts.NodeName]facts.Disk{"master-0": {Reported: true, FreeBytes: 7}, "master-2": {Unreadable: true}}[m.NodeName]
				if m.Syncs != map[facts.NodeName]facts.SyncTimes{"master-0": {Best: 1, Worst: 2}}[m.NodeName] {
					t.Errorf("%s: got sync times %+v", m.NodeName, m.Syncs)
				}
				if m.Disk != want || (m.Node.Etcd.Cause == facts.HostDiskFull) != want.Reported {
					t.Errorf("%s: got %+v and %+v", m.NodeName, m.Disk, m.Node.Etcd)
				}
			}
		}
	})
}
