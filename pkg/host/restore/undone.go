package restore

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/openshift/cluster-etcd-operator/internal/keyspace"
	"github.com/openshift/cluster-etcd-operator/internal/progress"
)

// The cluster may be down while a restore lists what it undoes, so only a dry run waits long for the list.
const listTimeout, dryRunListTimeout = time.Minute, 30 * time.Minute

// printUndone lists the objects that the restore would change (rule R17.10). A failure does not stop the restore.
func (r *restoring) printUndone(ctx context.Context) {
	if r.own || r.predecessor != nil && r.empty {
		return
	}
	timeout := listTimeout
	if r.DryRun {
		timeout = dryRunListTimeout
	}
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	present, source, err := r.presentKeys(ctx)
	var restored keyspace.Revisions
	if err == nil {
		restored, err = keyspace.Read(ctx, r.backup.Database, r.Out)
	}
	if err != nil {
		if errors.Is(ctx.Err(), context.DeadlineExceeded) {
			err = fmt.Errorf("that takes more than %s (--dry-run waits for %s)", timeout, dryRunListTimeout)
		}
		fmt.Fprintf(r.Out, "The objects that would change are not listed: %v. `oc etcd diff` compares this backup with a later one.\n", err)
		return
	}
	// These stay as they are now (rule R17.8).
	for key := range r.hostChanges {
		delete(restored, key)
		delete(present, key)
	}
	fmt.Fprintf(r.Out, "Compared with %s:\n", source)
	_ = keyspace.Compare(restored, present).Print(r.Out, false)
}

// presentKeys returns the keys that this host has now, and says where they are from.
func (r *restoring) presentKeys(ctx context.Context) (keys keyspace.Revisions, source string, err error) {
	if _, _, err := r.client.Status(ctx, r.Endpoint); err == nil {
		step := progress.Count(r.Out, "listing the current keys")
		defer step.Stop()
		keys = keyspace.Revisions{}
		return keys, "what etcd on this host serves now", r.client.EachKey(ctx, r.Endpoint, func(key string, revision int64) {
			keys[key] = revision
			step.Add(1)
		})
	}
	err = r.readPresent(ctx, func(path string) (err error) {
		keys, err = keyspace.Read(ctx, path, r.Out)
		return err
	})
	return keys, "the database on this host, which may lack the latest changes", err
}
