package recovery

import (
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/restore"
)

var (
	siteIsLost      = define(move{text: "a disaster destroys %s; blank hosts will take their place", spends: true, destroys: true})
	rebuildInstalls = define(move{text: "rebuild.sh installs etcd's pod on %s"})
	keysAreReplaced = define(move{text: "restore-encryption-keys.sh --replace is run on %s", spends: true})
)

// unit is how many of etcd's revisions one of the model stands for.
const unit = restore.Margin / margin

// hasDisasters reports whether the world follows what clients have seen, and has new hosts.
func (w *world) hasDisasters() bool { return w.budget[disasters] > 0 }

// now is the time on the administrator's clocks. A right one has passed the last recovery by its margin. In worlds without
// disasters it is wrong, so that nothing there depends on it.
func (m *mover) now() time.Time {
	if !m.hasDisasters() || m.wrongClock {
		return time.Time{}
	}
	return time.Date(2025, 1, 1, 0, 0, 0, 0, time.UTC).Add(time.Duration(m.from.served+margin) * unit * time.Microsecond)
}

// firstRevision is where a restored cluster begins. The lead of a blank host is left out: it only adds.
func (m *mover) firstRevision(highest uint8, quorum bool) uint8 {
	if !m.ignoresBucket {
		highest = max(highest, m.from.bucket.revision)
	}
	return uint8(m.first(restore.History{Highest: int64(highest) * unit, Complete: quorum, Now: m.now()}) / unit)
}

// bucketIsLater reports whether quorum-restore.sh refuses, and names the bucket.
func (m *mover) bucketIsLater(own backup) bool {
	bucket := []restore.Source{{Revision: int64(m.from.bucket.revision)}}
	return !m.ignoresBucket && len(restore.Later(restore.Source{Revision: int64(own.revision)}, bucket)) > 0
}

// upload is what clients and the bucket learn from a cluster that serves. The first copy follows a restore at once, and
// the journal does not have the members.
func (w *world) upload(s *state) {
	head := s.head()
	if s.served = max(s.served, head.revision); !w.offsite {
		return
	}
	if s.bucket.cluster != s.newest {
		s.copied = s.clusters[s.newest].voters
	}
	s.bucket = head
}

func (m *mover) disasterMoves() {
	s := m.from
	// The first hosts stand for any.
	for lost := set(1); lost <= m.all() && m.serving != 0 && s.restoring == 0; lost = lost<<1 | 1 {
		m.spend(disasters, siteIsLost, lost, func(s *state) {
			for i := range lost.size() {
				s.hosts[i] = host{off: true}
			}
		})
	}
	// The administrator may also take hosts for lost that still serve.
	if h := &s.hosts[0]; m.hasDisasters() && !h.hasPod() && (m.quorumLostForGood(s) || s.left[restores] > 0) {
		// The Nodes in the data name all hosts.
		old := m.all()
		if m.trustsMemberList {
			old = s.copied
		}
		m.add(rebuildInstalls, only(0), func(s *state) {
			s.hosts[0] = host{rebuilds: true, file: clusterFile{id: max(s.backup.cluster, s.bucket.cluster), endpoints: old}}
		})
	}
	if m.replacesKeys && s.left[restores] > 0 && s.restoring == 0 && s.apiKeys != s.backup.keys {
		m.add(keysAreReplaced, m.all(), func(s *state) {
			s.setKeys(s.backup.keys)
			s.replacedKeys = true
		})
	}
}
