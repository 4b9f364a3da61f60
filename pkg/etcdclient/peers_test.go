package etcdclient

import (
	"maps"
	"strings"
	"testing"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
)

func TestReadPeers(t *testing.T) {
	const etcd = "etcd_server_has_leader 1\n"
	got, err := readPeers(strings.NewReader(etcd + `# TYPE etcd_network_active_peers gauge
etcd_network_active_peers{Local="a",Remote="b"} 1
etcd_network_active_peers{Local="a",Remote="c"} 0
etcd_network_active_peers{Local="a",Remote="ffffffffffffffff"} 2
etcd_network_disconnected_peers_total{Local="a",Remote="c"} 3
# TYPE etcd_network_peer_round_trip_time_seconds histogram
etcd_network_peer_round_trip_time_seconds_bucket{To="b",le="0.0001"} 2
etcd_network_peer_round_trip_time_seconds_count{To="b"} 1.2e+06
`))
	want := map[facts.MemberID]PeerCounts{0xb: {Active: true, Checks: 1200000}, 0xc: {Disconnects: 3}, 1<<64 - 1: {Active: true}}
	if err != nil || !maps.Equal(got, want) {
		t.Errorf("got %v, %v, want %v", got, err, want)
	}
	if got, err := readPeers(strings.NewReader(etcd)); err != nil || len(got) > 0 {
		t.Errorf("a member that never had a peer: got %v, %v", got, err)
	}
	for _, page := range []string{"", "<html>", etcd + `etcd_network_active_peers{Local="a",Rem`} {
		if got, err := readPeers(strings.NewReader(page)); err == nil {
			t.Errorf("%q gives %v, and no error", page, got)
		}
	}
}
