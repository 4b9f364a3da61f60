package live

import (
	"cmp"
	"context"
	"net/netip"
	"slices"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
)

// atNewAddresses returns the members whose Node no longer has the address in their client URL, each with a client URL at
// the Node's address. etcd listens there too, and may serve on although the old address is gone (rule R5.5).
func (o *Observer) atNewAddresses(members []etcdclient.Member) (moved []etcdclient.Member) {
	nodes, _ := o.cachedNodes()
	for _, node := range nodes {
		for _, m := range members {
			serves, err := facts.PeerAddresses(m.Name, m.ClientURLs)
			if m.Name == string(node.Name) && err == nil && node.PeerAddress.IsValid() && !facts.Share(serves, node.Addresses) {
				m.ClientURLs = clientURLs([]string{node.PeerAddress.String()})
				moved = append(moved, m)
			}
		}
	}
	return moved
}

// probe probes all members, and asks for their links. A member that answers only at its Node's new address is taken as it
// answers there; servedAt has that address.
func (l *observation) probe(ctx context.Context, listed etcdclient.MemberList) (
	probes []etcdclient.Probe, servedAt map[facts.MemberID]netip.Addr, err error) {
	members, moved := listed.Members, l.atNewAddresses(listed.Members)
	if len(moved) == 0 {
		defer l.askLinks(ctx, members)()
		probes, err = l.Config.Etcd.Probe(ctx, listed)
		return probes, nil, err
	}
	// Only the probes show where to ask for links. Asking after them would make each pass too old for an install, if a
	// host is silent. So they are asked where they were last time, and again if that was wrong.
	guessed := l.asLastAsked(members)
	waitForLinks := l.askLinks(ctx, guessed)
	listed.Members = slices.Concat(members, moved)
	both, err := l.Config.Etcd.Probe(ctx, listed)
	waitForLinks()
	if err != nil {
		return nil, nil, err
	}
	probes, servedAt, members = both[:len(members)], map[facts.MemberID]netip.Addr{}, slices.Clone(members)
	for _, second := range both[len(members):] {
		i := slices.IndexFunc(probes, func(p etcdclient.Probe) bool { return p.ID == second.ID })
		// A status proves that it is this member, and no other host that has taken its name.
		if at, _ := facts.PeerAddresses(second.Name, second.ClientURLs); !probes[i].StatusKnown && second.StatusKnown {
			probes[i], members[i], servedAt[second.ID] = second, second.Member, at[0]
		}
	}
	if !slices.EqualFunc(guessed, members, func(a, b etcdclient.Member) bool { return slices.Equal(a.ClientURLs, b.ClientURLs) }) {
		l.askLinks(ctx, members)()
	}
	return probes, servedAt, nil
}

// asLastAsked returns the members with the client URLs at which they were last asked for their links.
func (o *Observer) asLastAsked(members []etcdclient.Member) []etcdclient.Member {
	members = slices.Clone(members)
	for _, last := range cmp.Or(o.lastLinks.Load(), &lastLinks{}).members {
		if i := slices.IndexFunc(members, func(m etcdclient.Member) bool { return m.ID == last.ID }); i >= 0 {
			members[i].ClientURLs = last.ClientURLs
		}
	}
	return members
}
