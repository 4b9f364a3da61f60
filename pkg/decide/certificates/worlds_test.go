package certificates

import (
	"fmt"
	"slices"
	"testing"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
)

const older, newer = CA("older"), CA("newer")

var (
	signers = []CA{"", older, newer}
	bundles = [][]CA{{older}, {older, newer}, {newer}}
)

// peer is an etcd and its certificate: what is stored, and what it serves; the one that joins serves nothing.
type peer struct {
	trusts         []CA
	stored, serves CA
}

// world is a cluster with two signers, three members, one that joins, and an API server.
type world struct {
	newest, inUse, client CA
	peers                 []peer
	server                []CA
}

// keeps reports whether nobody meets a certificate that he does not trust (invariant I13), now and when what is stored reaches
// the hosts. Everybody trusts a signer that is in use.
func (w *world) keeps() bool {
	for _, p := range w.peers {
		for _, from := range []CA{p.stored, p.serves} {
			if from != "" && !(w.membersTrust(from) && slices.Contains(w.server, from)) {
				return false
			}
		}
	}
	return (w.client == "" || w.membersTrust(w.client)) && (w.inUse == "" || w.membersTrust(w.inUse) && slices.Contains(w.server, w.inUse))
}

func (w *world) membersTrust(ca CA) bool {
	return !slices.ContainsFunc(w.peers, func(p peer) bool { return !slices.Contains(p.trusts, ca) })
}

func (w *world) facts() Facts {
	f := Facts{
		Now: now, Installed: facts.True, Secret: "signer", Newest: stored(w.newest), InUse: stored(w.inUse), Bundle: []CA{older},
		Leaves: []Leaf{{Secret: "client", Good: w.client != "", Issuer: w.client, Until: now.AddDate(4, 0, 0)}},
		Probed: true, MemberList: facts.True, APIServerList: facts.True, APIServers: []APIServer{{Name: "the API server on node a", Trusts: w.server}},
	}
	for i, p := range w.peers {
		node := facts.NodeName('a' + rune(i))
		f.Leaves = append(f.Leaves, Leaf{Secret: "peer-" + string(node), Node: node, Good: p.stored != "", Issuer: p.stored, Until: now.AddDate(4, 0, 0)})
		f.Members = append(f.Members, Member{
			Node: node, Started: p.serves != "", Healthy: true, Trusts: p.trusts, Answers: facts.Known(p.serves != "" && slices.Contains(p.trusts, w.newest)),
			Serves: []CA{p.serves}, Current: facts.Known(p.serves != "" && p.serves == p.stored),
		})
		if slices.Contains(p.trusts, newer) {
			f.Bundle = []CA{older, newer}
		}
	}
	return f
}

// lost are things that the operator could not read, or has not looked at, or that somebody has emptied.
var lost = map[string]func(f *Facts){
	"nothing":           func(*Facts) {},
	"the newest signer": func(f *Facts) { f.Newest = Signer{} },
	"members and API servers": func(f *Facts) {
		f.Probed, f.MemberList, f.APIServerList, f.Members, f.APIServers = false, 0, 0, nil, nil
	},
	"the member list":            func(f *Facts) { f.MemberList, f.Members = 0, nil },
	"the API servers":            func(f *Facts) { f.APIServerList, f.APIServers = 0, nil },
	"what a member trusts":       func(f *Facts) { f.Members[0].Trusts = nil },
	"whether a member answers":   func(f *Facts) { f.Members[1].Answers = 0 },
	"what a member serves":       func(f *Facts) { f.Members[2].Serves, f.Members[2].Current = nil, 0 },
	"the stored bundle":          func(f *Facts) { f.Bundle = nil },
	"what the API server trusts": func(f *Facts) { f.APIServers[0].Trusts = nil },
}

func TestSmallWorlds(t *testing.T) {
	var members, joining []peer
	for _, trusts := range bundles {
		for _, stored := range signers {
			joining = append(joining, peer{trusts: trusts, stored: stored})
			for _, serves := range signers[1:] {
				members = append(members, peer{trusts, stored, serves})
			}
		}
	}
	worlds := 0
	try := func(w world) {
		if !w.keeps() {
			return
		}
		for what, forget := range lost {
			worlds++
			f := w.facts()
			forget(&f)
			d := Decide(f)
			if fault := w.fault(f, d); fault != "" {
				t.Fatalf("%s\nlost: %s\nworld: %+v\ndecision: %+v", fault, what, w, d)
			}
		}
	}
	for i, a := range members {
		for j, b := range members[i:] {
			for _, c := range members[i+j:] {
				for _, d := range joining {
					for _, server := range bundles {
						if !(&world{peers: []peer{a, b, c, d}, server: server}).keeps() {
							continue
						}
						for n := range 27 {
							try(world{signers[n%3], signers[n/3%3], signers[n/9], []peer{a, b, c, d}, server})
						}
					}
				}
			}
		}
	}
	if worlds < 50_000 {
		t.Errorf("tried %d worlds only", worlds)
	}
}

// fault says what a decision does that nobody may do.
func (w *world) fault(f Facts, d Decision) string {
	replaced := map[facts.NodeName]bool{}
	for i, leaf := range f.Leaves {
		from := d.Issue[leaf.Secret]
		switch {
		case from == "":
		case from != w.newest && from != w.inUse:
			return fmt.Sprintf("%s is issued from a signer that is not there", leaf.Secret)
		case !w.membersTrust(from) || leaf.Node != "" && !slices.Contains(w.server, from):
			return fmt.Sprintf("%s is issued from %s, which not everybody trusts", leaf.Secret, from)
		case leaf.Node != "" && leaf.Good:
			replaced[leaf.Node] = true
			for j, other := range w.peers {
				if j != i-1 && other.serves != "" && other.serves != other.stored {
					return fmt.Sprintf("%s is replaced while another node has not taken its certificate", leaf.Secret)
				}
			}
		}
	}
	if len(replaced) > 1 {
		return fmt.Sprintf("certificates are replaced on %d nodes at once", len(replaced))
	}
	for _, p := range w.peers {
		for _, ca := range []CA{p.stored, p.serves, w.client} {
			if ca != "" && !slices.Contains(d.Bundle, ca) {
				return fmt.Sprintf("%s is not in the bundle", ca)
			}
		}
	}
	if slices.Contains(f.Bundle, w.inUse) && !slices.Contains(d.Bundle, w.inUse) {
		return "the signer in use leaves the bundle"
	}
	switch {
	case d.Make && w.newest != "":
		return "a signer is replaced that nobody wanted to go"
	case d.Make && slices.ContainsFunc(w.peers, func(p peer) bool { return !hasAll(p.trusts, f.Bundle) }):
		return "a signer is made before everybody trusts the last one"
	case d.MarkInUse && w.inUse != "" && slices.ContainsFunc(w.peers, func(p peer) bool { return p.stored != w.newest || p.serves != "" && p.serves != w.newest }):
		return "a signer is forgotten from which somebody has a certificate"
	}
	return ""
}
