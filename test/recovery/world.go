package recovery

import (
	"github.com/openshift/cluster-etcd-operator/pkg/decide"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/membership"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/restore"
	"github.com/openshift/cluster-etcd-operator/pkg/host/start"
)

// An event happens only as often as a world allows.
type event uint8

const (
	writes event = iota
	backups
	// restores are those that the administrator chooses to do. One that is needed is always possible.
	restores
	// disables are those that no refused restore has asked for.
	disables
	crashes
	// powerCuts hit one host, or all at once.
	powerCuts
	cuts
	// damages make the data unreadable, empty the data directory, or replace the whole host.
	damages
	// mistakes are commands of the manual that are run against its advice.
	mistakes
	caRotations
	// keyRotations make a new encryption key. The first one switches encryption on.
	keyRotations
	// disasters destroy one host, most or all of them, with their disks.
	disasters
	events
)

type budget [events]uint8

// A world is bounded by its budget alone, never by depth.
type world struct {
	name   string
	hosts  int
	budget budget
	// lags: the files that the sidecar and the operator keep on a host are written some time after a change.
	lags bool
	// races: the operator re-adds members while a restore is still removing them.
	races bool
	// tight: a disk with an archive has no room for a new member.
	tight bool
	// apart: anything can happen between the phases of a restore, also another restore. It takes three hosts.
	apart bool
	// late: anything can happen between the commit of a restore and its activation.
	late bool
	// undoes: a restore may also take a host's archive.
	undoes bool
	// partial: damage leaves the database readable, so that the host reports its revision.
	partial bool
	// private: hosts report their records only to clients that they trust.
	private bool
	// offsite: a bucket has the journal. wrongClock: the clocks are far behind.
	offsite, wrongClock bool
	// replacesKeys: the API servers may get only the backup's keys before it is restored.
	replacesKeys bool
	// without is an assumption that this world does not make.
	without assumption
	code
}

// code is what the model asks. Only the tests of seeded faults change it.
type code struct {
	start      func(start.Situation) start.Decision
	fence      func(start.Fence) (later, silent string)
	superseded func(start.Archive, start.Situation) bool
	restore    func(restore.Situation) restore.Decision
	membership func(facts.Snapshot) membership.Decision
	// deletesForRoom: a new archive is deleted on a tight disk.
	deletesForRoom bool
	// phases are those of a restore, in their order, and keys says which encryption keys it carries over.
	phases []restore.Phase
	keys   func(restore.Keys) restore.KeyPlan
	// keepsPending: disable-etcd.sh ignores restored data that waits. skipsLocked: a locked database is not read.
	keepsPending, skipsLocked bool
	first                     func(restore.History) int64
	// ignoresBucket: a restore does not compare it. trustsMemberList: a rebuild knows only the members of the copy.
	// keepsMarker: disabled.json stays when its host joins, and is believed.
	ignoresBucket, trustsMemberList, keepsMarker bool
}

func shipped() code {
	return code{
		start: start.Decide, superseded: start.Superseded, restore: restore.Decide,
		phases: restore.Phases(), keys: restore.PlanKeys, first: restore.FirstRevision,
		fence: func(f start.Fence) (later, silent string) {
			later, silent, _ = f.WaitsFor()
			return later, silent
		},
		membership: func(s facts.Snapshot) membership.Decision { return decide.About(s).Membership },
	}
}

func (w *world) all() set { return only(w.hosts) - 1 }

// initial is a healthy cluster with a backup from before any write.
func (w *world) initial() state {
	s := state{newest: 1, backup: backup{cluster: 1, revision: 1}, left: w.budget}
	s.clusters[1] = cluster{voters: w.all(), firstRevision: 1}
	for i := range w.hosts {
		s.hosts[i] = host{
			running: true, served: true, data: data{condition: start.Readable, cluster: 1},
			record: record{1, 1}, file: clusterFile{id: 1, endpoints: w.all()},
		}
	}
	if w.hasDisasters() {
		w.upload(&s)
	}
	return s
}

// atFullStrength: every host is a voter of the newest cluster, and serves.
func (w *world) atFullStrength(s *state) bool {
	return s.clusters[s.newest].voters == w.all() && w.serving(s, s.newest) == w.all()
}

// quorumLostForGood: too few voters have their data.
func (w *world) quorumLostForGood(s *state) bool {
	return !s.isQuorum(s.newest, w.where(s, func(_ int, h *host) bool { return h.holds(s.newest) }))
}
