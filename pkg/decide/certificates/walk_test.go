package certificates

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
)

// issued is one certificate: no two have the same number.
type issued struct {
	from   CA
	number int
}

// host is a control-plane node, as far as certificates matter. A bundle is read when a process begins, a certificate at once.
type host struct {
	// etcd: the CAs that it began with, and the certificate that is on the host.
	trusts []CA
	serves issued
	up     bool
	// API server: the CAs and the certificate that it began with.
	server struct {
		trusts   []CA
		presents issued
	}
}

// cluster is one whose certificates change while everything runs. The operator writes one object after the other.
type cluster struct {
	*testing.T
	random  *rand.Rand
	numbers int

	newest, inUse CA
	asked         bool
	bundle        []CA
	leaves        map[string]issued
	hosts         map[facts.NodeName]*host
	// revision is the bundle of the latest revision; copied are those that API servers begin with.
	revision, copiedBundle []CA
	copiedClient           issued
	log                    []string
}

func newCluster(t *testing.T, seed uint64) *cluster {
	c := &cluster{T: t, random: rand.New(rand.NewPCG(seed, 0)), leaves: map[string]issued{}, hosts: map[facts.NodeName]*host{}}
	c.newest = c.signer()
	c.inUse, c.bundle, c.revision = c.newest, []CA{c.newest}, []CA{c.newest}
	c.leaves["client"] = c.issue(c.newest)
	c.copy(true)
	for _, node := range []facts.NodeName{"a", "b", "c"} {
		c.join(node)
		c.hosts[node].serves, c.hosts[node].up = c.leaves[string(node)], true
	}
	return c
}

func (c *cluster) signer() CA {
	c.numbers++
	return CA(fmt.Sprintf("S%d", c.numbers))
}

func (c *cluster) issue(from CA) issued {
	c.numbers++
	return issued{from, c.numbers}
}

// copy gives API servers what they will begin with.
func (c *cluster) copy(bundle bool) {
	if leaf := c.leaves["client"]; leaf != (issued{}) && leaf != c.copiedClient {
		c.copiedClient = leaf
		c.log = append(c.log, "copy the certificate of API servers")
	}
	if bundle && !slices.Equal(c.bundle, c.copiedBundle) {
		c.copiedBundle = c.bundle
		c.log = append(c.log, "copy the bundle")
	}
}

// join adds a node, whose etcd begins once there is a certificate.
func (c *cluster) join(node facts.NodeName) {
	h := &host{trusts: c.revision}
	h.server.trusts, h.server.presents = c.copiedBundle, c.copiedClient
	c.hosts[node] = h
	if c.leaves[string(node)] == (issued{}) && len(c.hosts) <= 3 {
		c.leaves[string(node)] = c.issue(c.newest)
	}
}

func (c *cluster) nodes() []facts.NodeName { return slices.Sorted(maps.Keys(c.hosts)) }

func stored(ca CA) Signer {
	return Signer{Stored: facts.Known(ca != ""), CA: ca, From: now.AddDate(-1, 0, 0), Until: now.AddDate(4, 0, 0)}
}

func (c *cluster) facts() Facts {
	f := Facts{
		Now: now, Installed: facts.True, Secret: "signer", Newest: stored(c.newest), InUse: stored(c.inUse), Asked: c.asked,
		Bundle: c.bundle, Probed: true, MemberList: facts.True, APIServerList: facts.True,
	}
	for secret, leaf := range c.leaves {
		l := Leaf{Secret: secret, Good: leaf.from != "", Issuer: leaf.from, Until: now.AddDate(4, 0, 0)}
		if secret != "client" {
			l.Node = facts.NodeName(secret)
		}
		f.Leaves = append(f.Leaves, l)
	}
	for node, h := range c.hosts {
		f.Members = append(f.Members, Member{
			Node: node, Started: h.up, Healthy: h.up, Trusts: h.trusts, Answers: facts.Known(h.up && slices.Contains(h.trusts, c.newest)),
			Serves: []CA{h.serves.from}, Current: facts.Known(h.up && h.serves == c.leaves[string(node)]),
		})
		server := APIServer{Name: "the API server on node " + string(node)}
		if slices.Equal(h.server.trusts, c.copiedBundle) && h.server.presents == c.copiedClient {
			server.Trusts = h.server.trusts
		}
		f.APIServers = append(f.APIServers, server)
	}
	return f
}

// operate does what was decided, and is killed after some writes.
func (c *cluster) operate(writes int) {
	write := func(what string, do func()) bool {
		if writes == 0 {
			return false
		}
		writes--
		c.log = append(c.log, what)
		do()
		return true
	}
	d := Decide(c.facts())
	if d.Make {
		if !write("make a signer", func() { c.newest, c.asked = c.signer(), false }) {
			return
		}
		d = Decide(c.facts())
	}
	if d.MarkInUse && !write("keep "+string(c.newest), func() { c.inUse = c.newest }) {
		return
	}
	if !slices.Equal(d.Bundle, c.bundle) && !write(fmt.Sprintf("trust %s", d.Bundle), func() { c.bundle = d.Bundle }) {
		return
	}
	for _, secret := range slices.Sorted(maps.Keys(d.Issue)) {
		from := d.Issue[secret]
		if from != c.newest && from != c.inUse {
			c.fail("%s is issued from %q, which has no key", secret, from)
		}
		if !write(fmt.Sprintf("issue %s from %s", secret, from), func() { c.leaves[secret] = c.issue(from) }) {
			return
		}
	}
	if writes > 0 {
		c.copy(d.ServersGetBundle)
	}
}

// moves of everybody but the operator.
func (c *cluster) moves() map[string]func() {
	moves := map[string]func(){"a revision is made": func() { c.revision = c.bundle }}
	for _, node := range c.nodes() {
		h := c.hosts[node]
		moves["etcd restarts on "+string(node)] = func() { h.trusts = c.revision }
		moves["files reach "+string(node)] = func() {
			// The program on the host refuses what its etcd does not trust.
			if leaf := c.leaves[string(node)]; slices.Contains(h.trusts, leaf.from) {
				h.serves, h.up = leaf, true
			}
		}
		moves["the API server restarts on "+string(node)] = func() { h.server.trusts, h.server.presents = c.copiedBundle, c.copiedClient }
	}
	return moves
}

// faults are what people do to the Secrets.
func (c *cluster) faults() map[string]func() {
	faults := map[string]func(){
		"the signer is deleted":     func() { c.newest = "" },
		"its copy is deleted":       func() { c.inUse = "" },
		"somebody asks for another": func() { c.asked = c.newest != "" },
		"a node joins": func() {
			if c.hosts["d"] == nil {
				c.join("d")
				c.leaves["d"] = issued{}
			}
		},
		"a node is deleted": func() { delete(c.hosts, "d"); delete(c.leaves, "d") },
	}
	for secret := range c.leaves {
		faults["the certificate of "+secret+" is deleted"] = func() { c.leaves[secret] = issued{} }
	}
	return faults
}

func (c *cluster) pick(moves map[string]func()) {
	name := slices.Sorted(maps.Keys(moves))[c.random.IntN(len(moves))]
	c.log = append(c.log, name)
	moves[name]()
}

func (c *cluster) fail(format string, arguments ...any) {
	c.Helper()
	c.Fatalf("%s\nafter\n  %s", fmt.Sprintf(format, arguments...), strings.Join(c.log, "\n  "))
}

// check: invariant I13.
func (c *cluster) check() {
	c.Helper()
	if len(c.bundle) == 0 {
		c.fail("nobody is trusted")
	}
	for _, node := range c.nodes() {
		h := c.hosts[node]
		for _, other := range c.nodes() {
			if o := c.hosts[other]; h.up && !(slices.Contains(o.trusts, h.serves.from) && slices.Contains(o.server.trusts, h.serves.from)) {
				c.fail("%s serves a certificate of %s; etcd on %s trusts %s, the API server there %s", node, h.serves.from, other, o.trusts, o.server.trusts)
			}
			if o := c.hosts[other]; !slices.Contains(o.trusts, h.server.presents.from) {
				c.fail("the API server on %s presents a certificate of %s; etcd on %s trusts %s", node, h.server.presents.from, other, o.trusts)
			}
		}
	}
}

// settle lets everybody do his work until nothing is left to do.
func (c *cluster) settle() {
	c.Helper()
	for i := range 60 {
		before := len(c.log)
		c.operate(100)
		c.check()
		if i > 0 && len(c.log) == before && c.newest != "" && c.newest == c.inUse && slices.Equal(c.revision, c.bundle) {
			return
		}
		for _, move := range slices.Sorted(maps.Keys(c.moves())) {
			c.moves()[move]()
			c.check()
		}
	}
	c.fail("certificates never come to rest: %+v", Decide(c.facts()).Waits)
}

// Whatever people delete, in whatever order others follow, and whenever the operator is killed: everybody trusts whom he meets,
// and in the end all certificates are from the newest signer.
func TestEverybodyTrustsWhomHeMeets(t *testing.T) {
	for seed := range uint64(3000) {
		c := newCluster(t, seed)
		for range 60 {
			switch c.random.IntN(10) {
			case 0:
				c.pick(c.faults())
			case 1, 2, 3, 4:
				c.operate(c.random.IntN(4))
			default:
				c.pick(c.moves())
			}
			c.check()
		}
		c.settle()
		for secret, leaf := range c.leaves {
			if leaf.from != c.newest {
				c.fail("%s is from %s, the newest signer is %s: %+v", secret, leaf.from, c.newest, Decide(c.facts()))
			}
		}
	}
}

// C10.
func TestABundleStaysSmallWhenTheSignerIsDeletedFiftyTimes(t *testing.T) {
	c := newCluster(t, 1)
	for i := range 50 {
		before := c.newest
		c.newest = ""
		if i%3 == 0 {
			// Again, as soon as there is another one.
			c.operate(100)
			c.newest = ""
		}
		c.settle()
		if c.newest == before || len(c.bundle) > 3 {
			c.fail("signer %s after %s, bundle %s", c.newest, before, c.bundle)
		}
	}
}

var now = time.Date(2026, time.January, 1, 0, 0, 0, 0, time.UTC)
