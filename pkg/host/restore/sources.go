package restore

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"time"

	"github.com/openshift/cluster-etcd-operator/internal/backupfile"
	"github.com/openshift/cluster-etcd-operator/internal/journal"
	"github.com/openshift/cluster-etcd-operator/internal/offsite"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
	decide "github.com/openshift/cluster-etcd-operator/pkg/decide/restore"
	"github.com/openshift/cluster-etcd-operator/pkg/host/backup"
	"github.com/openshift/cluster-etcd-operator/pkg/host/serve"
	"github.com/openshift/cluster-etcd-operator/pkg/host/start"
)

// bucketTimeout limits the search for later data. The disaster may have taken the store too.
const bucketTimeout = time.Minute

// survey is what the journals and backups within reach have (rule R17.14).
type survey struct {
	sources []decide.Source
	// highest is the highest revision in any of them, and clusters are the IDs of those in the bucket.
	highest  int64
	clusters []string
	// ticked is when this host's journal last saw its member serve.
	ticked time.Time
}

// findSources fills the survey, and says what could not be asked.
func (r *restoring) findSources(ctx context.Context) error {
	if _, err := os.Stat(r.hourlyBackups()); !errors.Is(err, os.ErrNotExist) {
		local := backupfile.ReachOf(ctx, r.hourlyBackups(), r.Fetch)
		r.addSource(ctx, "the journal or a backup on this host", local)
		if local.Cluster == fmt.Sprintf("%x", r.data.Cluster) {
			r.ticked = local.Time
		}
	}
	bucket, err := r.Fetch.BucketFor(r.Backup)
	if bucket == "" && r.Flags["settings"] != "" {
		// A host may have no settings, but those that were named must exist.
		_, err = offsite.ReadSettings(r.Fetch.Settings)
	}
	// Nothing is later than a cluster that serves.
	serves := (bucket != "" || r.chooses) && r.list(ctx) != nil
	if err != nil {
		r.warnUnasked("the bucket", err.Error())
	} else if bucket != "" && (!serves || bucket == r.Backup) {
		fmt.Fprintln(r.Out, "Looking for the newest off-site data...")
		asking, cancel := context.WithTimeout(ctx, bucketTimeout)
		defer cancel()
		reach := backupfile.ReachOf(asking, bucket, r.Fetch)
		r.addSource(ctx, "the bucket", reach)
		r.clusters = reach.Clusters
	}
	if r.chooses && !serves && !r.empty {
		r.own = r.data.Condition == start.Readable && !start.Outvoted(filepath.Join(r.DataDirectory, "member"))
		if !r.own {
			r.warnUnasked("the member on this host", "it is damaged; `quorum-restore.sh --dry-run` shows whether it can be used")
		}
	}
	return nil
}

func (r *restoring) warnUnasked(name, cause string) {
	fmt.Fprintf(r.Out, "WARNING: it is not known whether %s has later data: %s.\n", name, cause)
}

func (r *restoring) addSource(ctx context.Context, name string, reach backupfile.Reach) {
	for _, problem := range reach.Problems {
		r.warnUnasked(name, problem)
	}
	for _, rival := range reach.Rivals {
		r.sources = append(r.sources, decide.Source{
			Name: "cluster " + rival.Cluster + " in " + name, Revision: rival.Revision, Time: rival.Time,
			Command: "`cluster-restore.sh --at latest " + reason.ShellWord(rival.Location) + "`, unless that is a drill's data",
		})
	}
	if r.highest = max(r.highest, reach.Highest); reach.Revision == 0 {
		return
	}
	s := decide.Source{
		Name: name, Location: reach.Location, Revision: reach.Revision, Time: reach.Time,
		Command: "`cluster-restore.sh --at latest " + reason.ShellWord(reach.Location) + "`",
	}
	if known := r.lineage(ctx); reach.Location != r.hourlyBackups() && len(known) > 0 && !slices.Contains(known, reach.Cluster) {
		s.Location = ""
		s.Command += ", unless that is a drill's data: this host was never a member of its cluster"
	}
	r.sources = append(r.sources, s)
}

// askForBackups adds the backups and journals of the other hosts that are up, and have no data to tell of.
func (r *restoring) askForBackups(ctx context.Context) {
	config, err := r.TLS.Load()
	if err != nil {
		// Then no host has answered.
		return
	}
	statuses, errs := make([]backup.Status, len(r.withoutData)), make([]error, len(r.withoutData))
	var asked sync.WaitGroup
	for i, address := range r.withoutData {
		asked.Go(func() { statuses[i], errs[i] = backup.StatusRoute.Ask(ctx, address, config) })
	}
	asked.Wait()
	for i, status := range statuses {
		name := r.nameOf(r.withoutData[i])
		if errs[i] != nil && !errors.Is(errs[i], serve.ErrNotFound) {
			r.warnUnasked("the journal on "+name, errs[i].Error())
		}
		r.sources = append(r.sources, decide.Source{Name: "the journal on " + name, Command: latestOn(name), Time: status.Journal.Recorded})
		if m := status.Newest; m != nil {
			r.sources = append(r.sources, decide.Source{Name: "a backup on " + name, Command: latestOn(name), Revision: m.Revision, Time: m.Time})
			r.highest = max(r.highest, m.Revision)
		}
	}
}

func latestOn(host string) string { return "`cluster-restore.sh --at latest` on " + host }

// readLatest takes the latest data that this host can restore. Its own comes first, because only a copy on which etcd has
// run shows what the WAL has beyond the database.
func (r *restoring) readLatest(ctx context.Context) error {
	if r.own {
		r.At = journal.Target{}
		err := r.saveOwn(ctx)
		if err == nil {
			err = r.readBackup(ctx)
		} else if !errors.Is(err, errUnreadable) {
			return err
		}
		if err != nil {
			r.warnUnasked("the member on this host", err.Error())
		}
	}
	later := decide.Later(decide.Source{Revision: r.contents.Revision}, r.sources)
	best := slices.IndexFunc(later, func(s decide.Source) bool { return s.Location != "" })
	switch {
	case best < 0 && r.contents.Revision > 0:
		return nil
	case best < 0:
		// The refusals name those that have some.
		return errors.Join(errors.New("neither this host nor the bucket has data to restore: name a backup, or run this on another host"),
			runSteps(ctx, r.ask, r.compareSources))
	}
	fmt.Fprintf(r.Out, "The latest data that this host can read is in %s.\n", later[best].Name)
	r.backup.Close()
	own := r.contents.Revision
	r.Backup, r.At, r.own, r.source, r.refused = later[best].Location, journal.Target{Latest: true}, false, "", nil
	if err := os.RemoveAll(filepath.Join(r.DataDirectory, ownData)); err != nil {
		return err
	}
	err := r.readBackup(ctx)
	if err == nil && r.contents.Revision < own {
		err = fmt.Errorf("it ends at revision %d, and the member on this host has %d", r.contents.Revision, own)
	}
	if err == nil || ctx.Err() != nil {
		return runSteps(ctx, r.check, r.ask)
	}
	// The source stays, so that compareSources refuses the next best.
	failed := &r.sources[slices.Index(r.sources, later[best])]
	failed.Location, failed.Command = "", fmt.Sprintf("this command again when all of it can be read (%v)", err)
	fmt.Fprintf(r.Out, "WARNING: %s cannot be restored up to revision %d: %v.\n", failed.Name, failed.Revision, err)
	r.backup.Close()
	r.backup, r.contents, r.predecessor = backupfile.Backup{}, backup.Contents{}, nil
	r.own, r.Origin, r.source, r.refused = own > 0, "", "", nil
	return r.readLatest(ctx)
}

// compareSources names later data. Whoever has asked for the newest is refused; whoever has named other data is warned.
func (r *restoring) compareSources(ctx context.Context) error {
	r.askForBackups(ctx)
	for _, h := range r.found.Others {
		// For this host's own data, Decide has compared them.
		if !r.own && !h.Outvoted {
			r.sources = append(r.sources, decide.Source{Name: "the member on " + h.Name, Command: latestOn(h.Name), Revision: h.Revision})
		}
	}
	if !r.own && !r.chooses && !r.found.Quorum.Holds() && r.data.Condition == start.Readable {
		r.sources = append(r.sources, decide.Source{
			Name: "the member on this host", Command: "`cluster-restore.sh --at latest`", Revision: max(r.found.Revision, r.found.Recorded),
		})
	}
	if !r.own && r.chooses && !r.found.Quorum.Holds() && !start.Outvoted(filepath.Join(r.DataDirectory, "member")) {
		// etcd may be unable to start on it, as without a WAL.
		r.sources = append(r.sources, decide.Source{
			Name: "the database on this host", Command: "`cluster-backup.sh DIRECTORY` here, and restore that backup", Revision: r.stored().Revision,
		})
	}
	_, at := r.dataTime()
	for _, s := range decide.Later(decide.Source{Revision: r.contents.Revision, Time: at}, r.sources) {
		r.newest = max(r.newest, s.Revision)
		f := reason.Finding{Reason: reason.LaterSourceExists, Subject: s.Name, Other: s.Command}
		if !s.Time.IsZero() {
			f.Subject += " (last written " + backupfile.Age(s.Time, r.Now()) + ")"
		}
		switch {
		// A journal can end with revisions that no tick dates. The replay has reported any other cause.
		case r.At.Latest && s.Location == r.Backup:
		case r.own || r.chooses:
			r.refuse(f)
		default:
			fmt.Fprintf(r.Out, "Note: %s: %s.\n", f.Message(), f.Unblock())
		}
	}
	return nil
}
