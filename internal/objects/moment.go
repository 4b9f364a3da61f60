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
				t.runs = t.runs[:1]
				return cmp.Or(t.explainMiss(ctx, request, t.stateAt), err)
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

// explainMiss fetches the other names, and returns an error that lists the closest ones in some state.
func (t *timeline) explainMiss(ctx context.Context, request Request, state func(Request) *recovery) error {
	if request.byName() {
		// If this fails, there are only fewer names to suggest.
		_ = t.load(ctx, keyspace.Query{Values: append(Request{Namespace: request.Namespace}.patterns(), allOf("namespaces")), NamesOnly: true})
	}
	_, err := state(request).choose()
	return err
}
