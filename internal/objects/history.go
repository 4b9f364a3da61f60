package objects

import (
	"slices"
	"strings"

	"github.com/openshift/cluster-etcd-operator/internal/database"
	"github.com/openshift/cluster-etcd-operator/internal/keyspace"
)

// deletion is that of the requested namespace. Until etcd compacts its history, a snapshot has the values from before it.
type deletion struct {
	// began is the revision at which it began; 0 if the namespace is not being deleted.
	began int64
	// sawStart: the snapshot has the namespace from before that, and so all of its objects.
	sawStart bool
}

// needs reports whether the request may need a change.
func (r *recovery) needs(k keyspace.Key, c database.Change) bool {
	if k == r.namespaceKey() {
		r.followNamespace(c)
	}
	switch k.Type {
	case "namespaces", "persistentvolumes", snapshotContents, crds:
		return true
	case keyspace.Other:
		return false
	}
	if k.Namespace != r.Namespace || k.Type == "events" && !r.wantsEvents() {
		return false
	}
	// The deletion makes pods fail, and operators tear down what they made. The value from before it is the one to keep.
	dying := r.began > 0 && c.Revision > r.began && r.has(k) && r.find(k).deleted == 0
	return c.Deleted || !dying
}

func (r Request) wantsEvents() bool {
	return r.All || slices.ContainsFunc(r.Targets, func(t Target) bool {
		plural, _, _ := strings.Cut(strings.ToLower(t.Type), ".")
		return plural == "ev" || plural == "event" || plural == "events"
	})
}

func (r *recovery) followNamespace(c database.Change) {
	switch o, err := r.keys.read(c.Key, c.Value); {
	case c.Deleted && r.began == 0:
		// The start is unknown, so every deletion counts as a part of it.
		r.began = 1
	case err != nil:
	case o.field("metadata", "deletionTimestamp") == nil:
		r.deletion = deletion{sawStart: true}
	case r.began == 0:
		r.began = c.Revision
	}
}

// wasDeleted reports whether an object was deleted by itself, and not with its namespace.
func (r *recovery) wasDeleted(k keyspace.Key) bool {
	at := r.find(k).deleted
	return at > 0 && (r.began == 0 || at < r.began)
}
