package etcdclient

import (
	"bufio"
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"io"
	"strconv"
	"strings"

	"github.com/prometheus/common/expfmt"
	"github.com/prometheus/common/model"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
)

// ReachPeer asks the peer port at host:port what etcd's own prober asks, on a new connection. The answer needs neither
// quorum nor the database. config needs a certificate for the address from which this host connects.
func ReachPeer(ctx context.Context, address string, config *tls.Config) error {
	return get(ctx, "https://"+address+"/raft/probing", config, func(io.Reader) error { return nil })
}

const activePeers = "etcd_network_active_peers"

// ActivePeers returns the peers to which the member at a client URL counts a working connection. etcd notices a link
// that drops packets within 5 s. It can miscount after it has joined or received a snapshot, so ReachPeer is the better
// source (rule R21.2).
func ActivePeers(ctx context.Context, url string, config *tls.Config) (active map[facts.MemberID]bool, err error) {
	err = get(ctx, url+"/metrics", config, func(metrics io.Reader) (err error) {
		active, err = readActivePeers(metrics)
		return err
	})
	return active, err
}

// readActivePeers parses only the lines that it needs, of some thousands. A peer that was never active has none.
func readActivePeers(metrics io.Reader) (map[facts.MemberID]bool, error) {
	var wanted strings.Builder
	isEtcd := false
	lines := bufio.NewScanner(metrics)
	for lines.Scan() {
		isEtcd = isEtcd || strings.HasPrefix(lines.Text(), "etcd_server_has_leader")
		if strings.HasPrefix(lines.Text(), activePeers+"{") {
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
	active := map[facts.MemberID]bool{}
	for _, series := range families[activePeers].GetMetric() {
		for _, label := range series.GetLabel() {
			if id, err := strconv.ParseUint(label.GetValue(), 16, 64); err == nil && label.GetName() == "Remote" {
				active[facts.MemberID(id)] = series.GetUntyped().GetValue() > 0
			}
		}
	}
	return active, nil
}
