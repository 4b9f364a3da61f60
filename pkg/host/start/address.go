package start

import (
	"context"
	"crypto/x509"
	"errors"
	"fmt"
	"net/netip"
	"net/url"
	"os"
	"path/filepath"
	"slices"

	"github.com/openshift/cluster-etcd-operator/internal/database"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
	"github.com/openshift/cluster-etcd-operator/pkg/host/files"
	"github.com/openshift/cluster-etcd-operator/pkg/host/wal"
)

// AddressesFile, beside ClusterFile, has the Addresses that `etcd-member readdress` was given, until they are committed.
const AddressesFile = "addresses.json"

// Addresses are the new addresses of members that have lost quorum by moving (rule R5.8).
type Addresses struct {
	Cluster uint64                        `json:"cluster"`
	Members map[facts.MemberID]netip.Addr `json:"members"`
	// Reused: a member has taken an address that another one had.
	Reused bool `json:"reused,omitempty"`
}

// applyAddresses writes the voters' new addresses into this member's own copy of the member list, right before etcd reads it.
func (c Config) applyAddresses(ctx context.Context, data Data) error {
	var moved Addresses
	if err := files.ReadJSON(c.remembered(AddressesFile), &moved); err != nil || moved.Cluster != data.Cluster {
		return err
	}
	members, err := database.Members(ctx, DatabaseIn(c.DataDirectory))
	if err != nil {
		return err
	}
	urls := map[uint64]string{}
	for id, address := range moved.Members {
		// The address of a learner is never committed, so it would differ between hosts.
		if !slices.ContainsFunc(members, func(m database.Member) bool { return m.ID == uint64(id) && m.Learner }) {
			urls[uint64(id)] = facts.PeerURL(address)
		}
	}
	c.logger().Info("Setting the peer URLs that etcd-member readdress was given", "addresses", moved.Members)
	return errors.Join(wal.SetPeerURLs(c.DataDirectory, urls), database.SetPeerURLs(DatabaseIn(c.DataDirectory), urls))
}

// CommitAddresses sends the addresses of AddressesFile through Raft, and then deletes the file. Until then a host on
// which the command was not run has another member list than the others. list is that of the member at endpoint.
// Learners are left to the operator, which adds them again (rule R5.5).
func CommitAddresses(ctx context.Context, client *etcdclient.Client, endpoint string, list etcdclient.MemberList, hostFolder string) error {
	path := filepath.Join(hostFolder, AddressesFile)
	var moved Addresses
	if err := files.ReadJSON(path, &moved); err != nil || moved.Members == nil {
		return err
	}
	rounds := []func(netip.Addr) string{facts.PeerURL}
	if moved.Reused {
		// That host would refuse a URL which another member still has in its list.
		rounds = slices.Insert(rounds, 0, facts.ProvisionalPeerURL)
	}
	for _, urlOf := range rounds {
		for _, m := range list.Members {
			// Any other address in the list is the result of a later update.
			listed, _ := facts.PeerAddresses(m.Name, m.PeerURLs)
			if address := moved.Members[m.ID]; list.ClusterID == moved.Cluster && !m.Learner && slices.Contains(listed, address) {
				if err := client.UpdatePeerURLAt(ctx, endpoint, m.ID, urlOf(address)); err != nil {
					return err
				}
			}
		}
	}
	return os.Remove(path)
}

// staleCertificate returns this host's certificate if it is not for the address in peerURL: the host has moved since.
func (c Config) staleCertificate(peerURL string) *x509.Certificate {
	config, err := c.TLS.Load()
	if err != nil {
		return nil
	}
	if leaf := config.Certificates[0].Leaf; len(leaf.IPAddresses) > 0 && leaf.VerifyHostname(hostOf(peerURL)) != nil {
		return leaf
	}
	return nil
}

// otherHosts returns the addresses of the endpoints, without that of this host. If the endpoints lack its address
// because it has moved, they have the one in its certificate.
func (c Config) otherHosts(endpoints []string, peerURL string) []string {
	var hosts []string
	for _, endpoint := range endpoints {
		if host := hostOf(endpoint); host != "" {
			hosts = append(hosts, host)
		}
	}
	isOwn := func(host string) bool { return host == hostOf(peerURL) }
	if stale := c.staleCertificate(peerURL); stale != nil && !slices.ContainsFunc(hosts, isOwn) {
		isOwn = func(host string) bool { return stale.VerifyHostname(host) == nil }
	}
	return slices.DeleteFunc(hosts, isOwn)
}

// sayMoved returns what is added to a reason if this host has moved and finds no quorum: there may be no API server to
// say it.
func (c Config) sayMoved(s Situation) string {
	if s.List != nil || s.Data.Condition != Readable || c.staleCertificate(s.PeerURL) == nil {
		return ""
	}
	return fmt.Sprintf(". The address of this host has changed to %s; if several hosts have moved and etcd has no quorum, "+
		"run `etcd-member readdress` on each host (docs/replace-machine.md#new-address)", hostOf(s.PeerURL))
}

// hostOf returns the host of a URL; empty if it has none.
func hostOf(raw string) string {
	if u, err := url.Parse(raw); err == nil {
		return u.Hostname()
	}
	return ""
}
