package serve

import (
	"context"
	"crypto/tls"
	"encoding/json"
	"fmt"
	"net"
	"net/http"
	"net/netip"
	"net/url"
	"slices"
	"sync"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
	"github.com/openshift/cluster-etcd-operator/pkg/internal/host/carry"
)

const (
	// LinksPath is asked with one parameter peer=IP for each peer port that the host is to try (rule R21.2).
	LinksPath   = "/v1/links"
	linksFormat = "etcd-host-links/v1"

	peerPort, metricsPort = "2380", "9978"
	// maxPeers is more than the largest cluster has, with all its learners.
	maxPeers = 32
	// peerTimeout lets a connection lose a packet. A host answers within hostTimeout, and the rest of a member's probe
	// is left for its metrics.
	peerTimeout = 3 * time.Second
	hostTimeout = 4 * time.Second
)

// linkReport is the answer at LinksPath.
type linkReport struct {
	Format string `json:"format"`
	// Errors has an entry for each address that was asked for. It is empty if the peer port answered.
	Errors map[string]string `json:"errors"`
	// Weaknesses has an entry for each address whose link has not carried Raft throughout the last window (rule R21.6).
	Weaknesses map[string]facts.Weakness `json:"weaknesses,omitempty"`
}

// Links answers LinksPath. It connects to peer ports as etcd on this host does, with a certificate of this host.
type Links struct {
	TLS etcdclient.TLSFiles
	// measured is nil where links are only tried.
	measured *carry.Links
}

// MeasuredLinks returns Links that go on measuring each link that was asked for, until ctx ends.
func MeasuredLinks(ctx context.Context, files etcdclient.TLSFiles) Links {
	return Links{TLS: files, measured: carry.NewLinks(ctx, carry.OverTCP(files.Load))}
}

// ServeHTTP implements http.Handler.
func (l Links) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	peers := r.URL.Query()["peer"]
	isNoAddress := func(peer string) bool {
		_, err := netip.ParseAddr(peer)
		return err != nil
	}
	if len(peers) > maxPeers || slices.ContainsFunc(peers, isNoAddress) {
		http.Error(w, fmt.Sprintf("give at most %d parameters peer, each with an IP address", maxPeers), http.StatusBadRequest)
		return
	}
	config, err := l.TLS.Load()
	if err != nil {
		http.Error(w, err.Error(), http.StatusServiceUnavailable)
		return
	}
	ctx, cancel := context.WithTimeout(r.Context(), peerTimeout)
	defer cancel()
	if l.measured != nil {
		l.measured.NoteMembers(peers)
	}
	texts, weaknesses := make([]string, len(peers)), make([]facts.Weakness, len(peers))
	var all sync.WaitGroup
	for i, peer := range peers {
		all.Go(func() {
			address := net.JoinHostPort(peer, peerPort)
			switch err := etcdclient.ReachPeer(ctx, address, config); {
			case err != nil && ctx.Err() != nil:
				texts[i] = fmt.Sprintf("no answer from %s within %s", peer, peerTimeout)
			case err != nil:
				texts[i] = err.Error()
			}
			if l.measured != nil {
				weaknesses[i] = l.measured.Weakness(ctx, address, texts[i] == "")
			}
		})
	}
	all.Wait()
	report := linkReport{Format: linksFormat, Errors: map[string]string{}, Weaknesses: map[string]facts.Weakness{}}
	for i, peer := range peers {
		if report.Errors[peer] = texts[i]; weaknesses[i] != "" {
			report.Weaknesses[peer] = weaknesses[i]
		}
	}
	w.Header().Set("Content-Type", "application/json")
	// An error means that the client is gone.
	_ = json.NewEncoder(w).Encode(report)
}

// AskLinks returns a Link from each member to each other one, within etcdclient.ProbeTimeout. It asks each member's
// host, and else the member itself: the stock operator's pods, and those of earlier releases, lack LinksPath.
func AskLinks(ctx context.Context, members []etcdclient.Member, files etcdclient.TLSFiles, history *ProberHistory) []facts.Link {
	ctx, cancel := context.WithTimeout(ctx, etcdclient.ProbeTimeout)
	defer cancel()
	config, unreadable := files.Load()
	links := make([][]facts.Link, len(members))
	var all sync.WaitGroup
	for i := range members {
		from := &members[i]
		peers := slices.Delete(slices.Clone(members), i, i+1)
		for _, to := range peers {
			links[i] = append(links[i], facts.Link{From: from.ID, To: to.ID})
		}
		if unreadable != nil {
			continue
		}
		all.Go(func() {
			if !askHost(ctx, from, peers, config, links[i]) {
				askMember(ctx, from, config, history, links[i])
			}
		})
	}
	all.Wait()
	return slices.Concat(links...)
}

// askHost fills in the links of a member to its peers, and reports whether its host answered.
func askHost(ctx context.Context, from *etcdclient.Member, peers []etcdclient.Member, config *tls.Config, links []facts.Link) bool {
	ctx, cancel := context.WithTimeout(ctx, hostTimeout)
	defer cancel()
	query := url.Values{}
	for i := range peers {
		if address := firstAddress(peers[i].PeerURLs); address != "" {
			query.Add("peer", address)
		}
	}
	// A member that has moved serves at its client URL. One that has not started has none.
	host := firstAddress(slices.Concat(from.ClientURLs, from.PeerURLs))
	var report linkReport
	if host == "" || Ask(ctx, host, LinksPath+"?"+query.Encode(), config, &report) != nil || report.Format != linksFormat {
		return false
	}
	for i := range peers {
		address := firstAddress(peers[i].PeerURLs)
		if text, tried := report.Errors[address]; tried {
			carry.JudgeLink(&links[i], text, report.Weaknesses[address])
		}
	}
	return true
}

// askMember fills in the links of a member from etcd's metrics, which have no error text.
func askMember(ctx context.Context, from *etcdclient.Member, config *tls.Config, history *ProberHistory, links []facts.Link) {
	host := firstAddress(from.ClientURLs)
	if host == "" {
		return
	}
	peers, err := etcdclient.Peers(ctx, from.ClientURLs[0], config)
	if err != nil {
		// The stock operator's etcd serves only gRPC on its client port.
		peers, err = etcdclient.Peers(ctx, "https://"+net.JoinHostPort(host, metricsPort), config)
	}
	if err == nil {
		history.judge(from.ID, reading{at: time.Now(), peers: peers}, links)
	}
}

// firstAddress returns the IP address in the first of some URLs; "" if there is none.
func firstAddress(urls []string) string {
	addresses, err := facts.PeerAddresses("", urls[:min(len(urls), 1)])
	if err != nil || len(addresses) == 0 {
		return ""
	}
	return addresses[0].String()
}
