package etcdclient

import (
	"bufio"
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"io"
	"strings"

	"github.com/prometheus/common/expfmt"
	"github.com/prometheus/common/model"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/internal/names"
)

// ReachPeer asks the peer port at host:port what etcd's own prober asks, on a new connection. The answer needs neither
// quorum nor the database. config needs a certificate for the address from which this host connects.
func ReachPeer(ctx context.Context, address string, config *tls.Config) error {
	return Get(ctx, "https://"+address+"/raft/probing", config, nil)
}

const (
	activePeers       = "etcd_network_active_peers"
	disconnectedPeers = "etcd_network_disconnected_peers_total"
	proberChecks      = "etcd_network_peer_round_trip_time_seconds_count"
)

// PeerCounts is what a member's metrics say about one peer. ReachPeer is the better source (rule R21.2).
type PeerCounts struct {
	// Active stays true for minutes after a link has begun to drop packets, and after the member has joined or received
	// a snapshot it can stay true for good. After one failed request it can stay false for good.
	Active bool
	// Disconnects counts how often the peer became inactive, Checks how often etcd looked at its probers for the peer.
	Disconnects, Checks uint64
}

// Peers reads the metrics of the member at a client URL.
func Peers(ctx context.Context, url string, config *tls.Config) (map[facts.MemberID]PeerCounts, error) {
	return GetAs(ctx, url+"/metrics", config, readPeers)
}

// readPeers parses only the lines that it needs, of some thousands. A peer that was never active may have none.
func readPeers(metrics io.Reader) (map[facts.MemberID]PeerCounts, error) {
	var wanted strings.Builder
	isEtcd := false
	lines := bufio.NewScanner(metrics)
	for lines.Scan() {
		isEtcd = isEtcd || strings.HasPrefix(lines.Text(), "etcd_server_has_leader")
		if name, _, _ := strings.Cut(lines.Text(), "{"); name == activePeers || name == disconnectedPeers || name == proberChecks {
			wanted.WriteString(lines.Text() + "\n")
		}
	}
	parser := expfmt.NewTextParser(model.UTF8Validation)
	families, err := parser.TextToMetricFamilies(strings.NewReader(wanted.String()))
	if err = errors.Join(lines.Err(), err); err != nil {
		return nil, fmt.Errorf("parse metrics: %w", err)
	}
	if !isEtcd {
		return nil, errors.New("the metrics are not those of etcd")
	}
	peers := map[facts.MemberID]PeerCounts{}
	for name, family := range families {
		for _, series := range family.GetMetric() {
			for _, label := range series.GetLabel() {
				id, err := names.ParseID(label.GetValue())
				if err != nil || label.GetName() != "Remote" && label.GetName() != "To" {
					continue
				}
				counts := peers[facts.MemberID(id)]
				switch value := series.GetUntyped().GetValue(); name {
				case activePeers:
					counts.Active = value > 0
				case disconnectedPeers:
					counts.Disconnects = uint64(value)
				case proberChecks:
					counts.Checks = uint64(value)
				}
				peers[facts.MemberID(id)] = counts
			}
		}
	}
	return peers, nil
}
