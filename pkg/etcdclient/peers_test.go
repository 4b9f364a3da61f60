package etcdclient

import (
	"maps"
	"strings"
	"testing"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
)

func TestReadActivePeers(t *testing.T) {
	const etcd = "etcd_server_has_leader 1\n"
	got, err := readActivePeers(strings.NewReader(etcd + `# TYPE etcd_network_active_peers gauge
etcd_network_active_peers{Local="a",Remote="b"} 1
etcd_network_active_peers{Local="a",Remote="c"} 0
etcd_network_active_peers{Local="a",Remote="ffffffffffffffff"} 2
`))
	if want := (map[facts.MemberID]bool{0xb: true, 0xc: false, 1<<64 - 1: true}); err != nil || !maps.Equal(got, want) {
		t.Errorf("got %v, %v, want %v", got, err, want)
	}
	if got, err := readActivePeers(strings.NewReader(etcd)); err != nil || len(got) > 0 {
		t.Errorf("a member that never had a peer: got %v, %v", got, err)
	}
	for _, page := range []string{"", "<html>", etcd + `etcd_network_active_peers{Local="a",Rem`} {
		if got, err := readActivePeers(strings.NewReader(page)); err == nil {
			t.Errorf("%q gives %v, and no error", page, got)
		}
	}
}
