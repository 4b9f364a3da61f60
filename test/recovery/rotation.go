package recovery

import (
	"math/bits"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/restore"
)

var (
	caRotates    = define(move{text: "the CA is rotated twice, and reaches %s", spends: true})
	keyRotates   = define(move{text: "all objects are encrypted with a new key, and that reaches %s", spends: true})
	keysRollOut  = define(move{text: "the API servers get the keys that etcd on %s has as Secrets"})
	keysAreAdded = define(move{text: "restore-encryption-keys.sh is run on %s"})
)

// highest returns the set with only the highest member.
func (s set) highest() set { return set(uint(1) << bits.Len8(uint8(s)) >> 1) }

// rotationMoves change the CA and the encryption keys. Each takes a rollout, which does not fit between the last check
// of a restore and its commit.
func (m *mover) rotationMoves() {
	s, c := m.from, &m.from.clusters[m.from.newest]
	if m.serving == 0 || s.replacedKeys || m.past(restore.Recheck) != 0 {
		return
	}
	stale := m.where(s, func(_ int, h *host) bool { return h.file.id != s.newest }) &^ (c.voters | c.learners)
	m.spend(caRotations, caRotates, m.all()&^stale, func(s *state) {
		s.stale = stale
		s.rotated()
	})
	if s.apiKeys != c.keys {
		m.add(keysRollOut, m.serving, func(s *state) { s.setKeys(c.keys) })
		return
	}
	m.spend(keyRotations, keyRotates, m.serving, func(s *state) {
		// library-go keeps one older key.
		next := max(c.keys.highest()<<1, 1)
		s.clusters[s.newest].secrets = secrets{keys: c.keys.highest() | next, sealed: next}
		s.setKeys(c.keys.highest() | next)
	})
}

func (s *state) setKeys(keys set) {
	s.apiKeys = keys
	s.rotated()
}

// rotated lets the restores that are under way find other files on their hosts.
func (s *state) rotated() {
	for i := range s.commands {
		s.commands[i].rotated = s.commands[i].next > 0
	}
}

// carryKeys returns the key Secrets that data has after a restore.
func (m *mover) carryKeys(stored set) set {
	list := func(keys set) (all []restore.Key) {
		for i := range bits.Len8(uint8(keys)) {
			if keys.has(i) {
				all = append(all, restore.Key{ID: uint64(i + 1), Mode: "aescbc"})
			}
		}
		return all
	}
	live := m.from.apiKeys
	for _, k := range m.keys(restore.Keys{Live: list(live), Writes: uint64(bits.Len8(uint8(live))), Stored: list(stored)}).Add {
		stored |= only(int(k.ID - 1))
	}
	return stored
}
