package objects

import (
	"cmp"
	"context"
	"fmt"
	"io"

	"github.com/openshift/cluster-etcd-operator/internal/backupfile"
	"github.com/openshift/cluster-etcd-operator/internal/journal"
	"github.com/openshift/cluster-etcd-operator/internal/keyspace"
)

// RecoverAt is Recover for a moment in the journal.
func RecoverAt(ctx context.Context, j Journal, at journal.Target, request Request, out io.Writer) error {
	return j.Past.Retry(ctx, func() error {
		run, err := j.Past.RunTo(ctx, at)
		if err != nil {
			return err
		}
		runs := []backupfile.Run{run}
		end, unknown := j.Past.LastRun(ctx)
		if unknown != nil {
			fmt.Fprintf(j.Log, "WARNING: it is unknown which of the objects exist now: %s.\n", keyspace.Printable(unknown.Error()))
		} else if !at.Latest {
			runs = append(runs, end)
		}
		return j.withTimeline(runs, func(t *timeline) error {
			wanted := request.patterns()
			if request.Namespace == "" {
				// If it is a namespace, another one may have its user IDs.
				wanted = append(wanted, allOf("namespaces"))
			}
			if err := t.loadForRecovery(ctx, wanted); err != nil {
				return err
			}
			r := t.stateAt(request)
			keys, err := r.choose()
			if err != nil {
				return t.explainMiss(ctx, request, err)
			}
			if unknown == nil {
				r.setEnd(t)
			}
			return r.write(ctx, keys, out, j.Log)
		})
	})
}

// stateAt returns a recovery of the end of the first run. The volumes of its claims are as they were last seen.
func (t *timeline) stateAt(request Request) *recovery {
	r := t.recovery(request, func(k keyspace.Key) bool {
		return request.Namespace != "" && (k.Type == volumes || k.Type == snapshotContents)
	})
	for k, all := range t.versions[0] {
		if at := valueAt(all, latest); at.key > 0 && !r.has(k) {
			r.put(k, at)
		}
	}
	if namespace, err := r.get(r.namespaceKey()); err == nil && namespace.isTerminating() {
		r.began = 1
	}
	return r
}

// explainMiss fetches the other names, so that the error can list the closest ones.
func (t *timeline) explainMiss(ctx context.Context, request Request, miss error) error {
	names := append(Request{Namespace: request.Namespace}.patterns(), allOf("namespaces"))
	if t.runs = t.runs[:1]; !request.byName() || t.load(ctx, keyspace.Query{Values: names, NamesOnly: true}) != nil {
		return miss
	}
	_, err := t.stateAt(request).choose()
	return cmp.Or(err, miss)
}
