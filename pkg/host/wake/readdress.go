package wake

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"net"
	"net/netip"
	"path/filepath"
	"slices"
	"strings"

	"github.com/openshift/cluster-etcd-operator/internal/database"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
	"github.com/openshift/cluster-etcd-operator/pkg/host/files"
	"github.com/openshift/cluster-etcd-operator/pkg/host/serve"
	"github.com/openshift/cluster-etcd-operator/pkg/host/start"
)

// Move is what Readdress needs besides a Config.
type Move struct {
	// Addresses are the arguments NAME=ADDRESS, one for each member that has moved.
	Addresses []string
	// DataDirectory is etcd's, and Endpoint a client URL of the member on this host.
	DataDirectory, Endpoint string
}

// Readdress lets this host's member find the others at their new addresses, and gives it a peer certificate for its own.
// It changes no vote and no key, so a wrong address is repaired by running it again.
func Readdress(ctx context.Context, c Config, move Move) error {
	lock, err := files.Lock(c.Resources)
	if err != nil {
		return fmt.Errorf("wait for installers: %w", err)
	}
	defer lock.Close()
	data, err := start.ReadData(move.DataDirectory)
	if err != nil {
		return err
	}
	revision, err := c.folderOf(etcdPod)
	peer, _ := filepath.Glob(filepath.Join(c.Resources, leavesFolder, "etcd-peer-*.crt"))
	if err != nil || len(peer) != 1 || data.Condition != start.Readable {
		return errors.Join(errors.New("this host has no etcd member with data and certificates: run the command on the others"), err)
	}
	own := etcdclient.TLSFiles{
		Certificate: peer[0], Key: strings.TrimSuffix(peer[0], ".crt") + ".key",
		Authorities: filepath.Join(revision, "configmaps/etcd-all-bundles/server-ca-bundle.crt"),
	}
	members, err := c.members(ctx, move.DataDirectory, own)
	if err != nil {
		return fmt.Errorf("read the member list on this host: %w", err)
	}
	// An earlier run may not have reached the data yet. A damaged file is replaced.
	var moved start.Addresses
	path := filepath.Join(c.Resources, hostFolder, start.AddressesFile)
	if _ = files.ReadJSON(path, &moved); moved.Cluster != data.Cluster || moved.Members == nil {
		moved = start.Addresses{Cluster: data.Cluster, Members: map[facts.MemberID]netip.Addr{}}
	}
	all, err := planAddresses(members, move.Addresses, &moved)
	if err != nil {
		return err
	}
	listener, err := net.Listen("tcp", netip.AddrPortFrom(all[data.Member], 0).String())
	if err != nil {
		return fmt.Errorf("this host's member would have the address %s, which the host does not have: "+
			"check the arguments against `ip address`", all[data.Member])
	}
	listener.Close()
	client := etcdclient.New(etcdclient.Config{TLS: own})
	defer client.Close()
	if _, err := client.MemberList(ctx, []string{move.Endpoint}); err == nil {
		fmt.Fprintln(c.Out, "etcd on this host has quorum, so the operator updates the addresses. Nothing was done.")
		return nil
	}
	for _, m := range members {
		if m.Learner {
			fmt.Fprintf(c.Out, "Member %s is a learner. If it has moved, the operator adds it again.\n", m.Name)
			continue
		}
		fmt.Fprintf(c.Out, "Member %s: %s -> %s\n", m.Name, strings.Join(m.PeerURLs, ","), facts.PeerURL(all[facts.MemberID(m.ID)]))
	}
	if !c.Yes {
		fmt.Fprintln(c.Out, "Nothing was done. Add --yes to set these addresses and restart etcd on this host.")
		return nil
	}
	if err := c.certify(ctx, own, all[data.Member]); err != nil {
		return fmt.Errorf("issue a peer certificate for the new address: %w", err)
	}
	// A start that waits for other hosts continues as soon as it finds them, so the endpoints come last.
	if err := files.WriteJSON(ctx, path, moved); err != nil {
		return err
	}
	if err := c.setEndpoints(ctx, all); err != nil {
		return err
	}
	if err := c.End(); err != nil {
		return fmt.Errorf("restart etcd: %w", err)
	}
	fmt.Fprintln(c.Out, "Done. etcd will serve after you have run this on a majority of the hosts.")
	return nil
}

// planAddresses adds the arguments to moved, and returns the address that each member has afterwards.
func planAddresses(members []database.Member, arguments []string, moved *start.Addresses) (map[facts.MemberID]netip.Addr, error) {
	all, ids := map[facts.MemberID]netip.Addr{}, map[string]facts.MemberID{}
	for _, m := range members {
		listed, err := facts.PeerAddresses(m.Name, m.PeerURLs)
		if err != nil {
			return nil, err
		}
		all[facts.MemberID(m.ID)] = listed[0]
		if m.Name != "" {
			ids[m.Name] = facts.MemberID(m.ID)
		}
	}
	given := map[facts.MemberID]netip.Addr{}
	for _, argument := range arguments {
		name, text, _ := strings.Cut(argument, "=")
		address, err := facts.ParseAddress(name, "address", strings.Trim(text, "[]"))
		switch id := ids[name]; {
		case err != nil:
			return nil, fmt.Errorf("%q is not NAME=ADDRESS, as in master-0=192.0.2.10 or master-0=2001:db8::10", argument)
		case id == 0:
			return nil, fmt.Errorf("no member is named %q; the members are %q", name, slices.Sorted(maps.Keys(ids)))
		case given[id].IsValid():
			return nil, fmt.Errorf("member %q is named twice", name)
		case address.Is4() != all[id].Is4():
			return nil, fmt.Errorf("member %q has %s, and its new address must be of the same IP family", name, all[id])
		default:
			given[id] = address
		}
	}
	maps.Copy(moved.Members, given)
	before := slices.Collect(maps.Values(all))
	for id, old := range all {
		if address, has := moved.Members[id]; has && address != old {
			all[id], moved.Reused = address, moved.Reused || slices.Contains(before, address)
		}
	}
	seen := map[netip.Addr]bool{}
	for _, address := range all {
		if seen[address] {
			return nil, fmt.Errorf("two members would have the address %s: name every member that has moved", address)
		}
		seen[address] = true
	}
	return all, nil
}

// members reads the member list from the database, or else from the etcd that has locked it.
func (c Config) members(ctx context.Context, directory string, own etcdclient.TLSFiles) ([]database.Member, error) {
	members, err := database.Members(ctx, start.DatabaseIn(directory))
	if !errors.Is(err, database.ErrInUse) {
		return members, err
	}
	if members, err = serve.AskMembers(ctx, c.Member, own); err != nil {
		return nil, fmt.Errorf("%w; if etcd is starting, try again; if a certificate has expired, run `etcd-member wake` first", err)
	}
	return members, nil
}

// certify makes etcd trust the signer, and adds an address to its peer certificate. The serving certificate stays: API
// servers reach their own host's member on localhost, and the operator then replaces both.
func (c Config) certify(ctx context.Context, own etcdclient.TLSFiles, address netip.Addr) error {
	apiServer, err := c.folderOf(apiServerPod)
	if errors.Is(err, fs.ErrNotExist) {
		fmt.Fprintln(c.Out, "This host has no API server. It gets its certificates from the operator once the others have quorum.")
		return nil
	}
	source := filepath.Join(apiServer, "secrets/etcd-client")
	key, unread := readPair(source)
	present, damaged := read(own.Certificate)
	if err := errors.Join(err, unread, damaged); err != nil {
		return err
	}
	h := &host{Config: c, bundles: []string{own.Authorities}}
	if err := h.makeSigner(source, key); err != nil {
		return err
	}
	if err := h.trust(ctx, own.Authorities); err != nil || present[0].VerifyHostname(address.String()) == nil {
		return err
	}
	return h.issue(ctx, own.Certificate, address.AsSlice())
}

// setEndpoints tells the next start where to ask for the member list, and for a restore.
func (c Config) setEndpoints(ctx context.Context, all map[facts.MemberID]netip.Addr) error {
	path := filepath.Join(c.Resources, hostFolder, start.ClusterFile)
	var cluster start.Cluster
	if err := files.ReadJSON(path, &cluster); err != nil {
		return err
	}
	cluster.Endpoints = nil
	for _, address := range slices.SortedFunc(maps.Values(all), netip.Addr.Compare) {
		cluster.Endpoints = append(cluster.Endpoints, start.URL(address.String(), start.ClientPort))
	}
	return files.WriteJSON(ctx, path, cluster)
}
