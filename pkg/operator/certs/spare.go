package certs

import (
	"cmp"
	gocrypto "crypto"
	"slices"
	"sync"

	"github.com/openshift/library-go/pkg/crypto"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
)

// keysOfNode is how many certificates a node has.
const keysOfNode = 3

type keyPair struct {
	public  gocrypto.PublicKey
	private gocrypto.PrivateKey
}

// spareKeys are made while a new host boots, since its install waits for them and an RSA key can take a second. Each is
// handed out once, and none is stored before. Not safe for use by several goroutines.
type spareKeys struct {
	// generator is nil for RSA.
	generator crypto.KeyPairGenerator
	ready     []func() (keyPair, error)
}

// prepare begins to make the keys of one node if a Machine has no Node yet.
func (s *spareKeys) prepare(seen *facts.Snapshot) {
	nodes := facts.Count(seen.Nodes, func(n facts.Node) bool { return n.ControlPlane && n.Present.Holds() })
	// A Node exists before its Machine names it.
	boots := len(seen.Machines) > nodes && slices.ContainsFunc(seen.Machines, func(m facts.Machine) bool { return m.NodeRef == "" })
	for generator := cmp.Or(s.generator, keys); boots && len(s.ready) < keysOfNode; {
		next := sync.OnceValues(func() (pair keyPair, err error) {
			pair.public, pair.private, err = generator.GenerateKeyPair()
			return pair, err
		})
		// Whoever takes the key gets the error.
		go func() { _, _ = next() }()
		s.ready = append(s.ready, next)
	}
}

// GenerateKeyPair implements crypto.KeyPairGenerator.
func (s *spareKeys) GenerateKeyPair() (gocrypto.PublicKey, gocrypto.PrivateKey, error) {
	if len(s.ready) == 0 {
		return cmp.Or(s.generator, keys).GenerateKeyPair()
	}
	pair, err := s.ready[0]()
	s.ready = slices.Delete(s.ready, 0, 1)
	return pair.public, pair.private, err
}
