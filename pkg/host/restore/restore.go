package restore

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"golang.org/x/sys/unix"

	"github.com/openshift/cluster-etcd-operator/internal/backupfile"
	"github.com/openshift/cluster-etcd-operator/internal/journal"
	"github.com/openshift/cluster-etcd-operator/internal/offsite"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
	decide "github.com/openshift/cluster-etcd-operator/pkg/decide/restore"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
	"github.com/openshift/cluster-etcd-operator/pkg/host/backup"
	"github.com/openshift/cluster-etcd-operator/pkg/host/files"
	"github.com/openshift/cluster-etcd-operator/pkg/host/start"
	"github.com/openshift/cluster-etcd-operator/pkg/host/wal"
)

const (
	// unfinished, in the data directory, has data that are being restored.
	unfinished = ".restore"
	// ownData, in the data directory, has a copy of the data of this host, and a backup of it.
	ownData = ".restore-own"
	// starts is how long etcd may take to serve. A kubelet may wait for five minutes until it starts it.
	starts = 10 * time.Minute
	pause  = 500 * time.Millisecond
	// logs is more than the logs of etcd take.
	logs = 256 << 20
)

// Config says what is restored, and where.
type Config struct {
	// Backup is its directory, a file or an off-site copy. If it is empty, the data of this host are restored, as far as it has them.
	Backup string
	// At, if set, is the moment to restore, from the backups and the journal in Backup. Without Backup, those of
	// this host are taken, or for the latest moment whichever source has it.
	At journal.Target
	// Fetch has the private key of an encrypted backup, and the settings for an off-site copy.
	Fetch offsite.Options
	// Origin is the off-site copy that the backup was fetched from. Run sets it if it fetches one.
	Origin string
	// Undo takes the data that this host had before the last restore, or that in the directory Backup, in place of a backup.
	Undo bool
	// Lost are names or addresses of hosts that are switched off.
	Lost []string
	// DryRun does everything that changes nothing.
	DryRun bool
	// Force restores a backup that does not fit the host (rule R17.6), or this host's data although another has later data.
	Force bool
	// Override names the Reasons of single refusals that Force would all override.
	Override []string
	// Flags are the values of the command's flags, by name. A dry run repeats them in the command that it prints.
	Flags map[string]string
	// OneMember: the administrator expects the other members to keep their data.
	OneMember bool
	// Confirm, if set, is called after the plan was printed. An error ends the restore before anything has changed.
	Confirm func(context.Context) error

	// Node is the name of this host and its member, and Endpoint the member's client URL.
	Node, Endpoint string
	TLS            etcdclient.TLSFiles
	// DataDirectory is etcd's, and HostFolder has what the host remembers, and its programs.
	DataDirectory, HostFolder string
	// End ends etcd, which the kubelet starts again.
	End func() error
	Now func() time.Time
	Out io.Writer
}

// restoring is one restore.
type restoring struct {
	Config
	client   *etcdclient.Client
	backup   backupfile.Backup
	contents backup.Contents
	survey
	// chooses: the administrator wants the latest data, wherever it is.
	chooses bool
	// refused is what speaks against the restore so far.
	refused []reason.Finding
	// found is the situation before the copy, and withoutData are the addresses of hosts that answer with no revision.
	found       decide.Situation
	withoutData []string
	// unknownCA are the addresses of hosts whose certificates cannot be verified.
	unknownCA []string
	// predecessor is set on the first host of a rebuild.
	predecessor *backupfile.Predecessor
	// member is the directory that was copied in place of a backup, and archive the one that an undo has taken it from.
	member, archive string
	// bundles are the backup's ConfigMaps with CAs, by key, and configMaps is the prefix of those keys.
	bundles    map[string]string
	configMaps string
	// hostCAs are this host's CA bundles; nil unless the restored data must record them.
	hostCAs map[string]cas
	// backupCAs are the backup's CA bundles, by their file names.
	backupCAs map[string]cas
	// address is this host's, cluster what it remembers of the members, and data whose data it has.
	address string
	cluster start.Cluster
	data    start.Data
	// empty: this host has neither a WAL nor a database.
	empty bool
	// last is what the host recorded of revisions, and first where the restored data begin.
	last, first start.Revision
	// stored returns what the present database has, which takes long to read.
	stored func() backup.Contents
	// newest is the highest revision that any host remembers, and silent are those that reported none.
	newest int64
	silent []string
	// lagging: without quorum, revisions come from databases, which lack the last writes of their WALs.
	lagging bool
	// size is that of the snapshot, and need what the restore takes of the disk.
	size, need int64
	// startTook is how long etcd took to serve the restored data.
	startTook time.Duration
	// own: the data is the present data of this host. source names what is restored, for the operator's conditions.
	own    bool
	source string
	next   start.Restored
	// undone is what was known of other hosts at the restore that is undone.
	undone start.Latest
	// copied is where this host's WAL ended, and secrets what it had of CAs and encryption keys, when the copy began.
	copied  walEnd
	secrets string
	// learned are the addresses of other hosts that this one does not list as members.
	learned []string
	// hostChanges are written to the restored data, by key.
	hostChanges map[string]hostObject
	// podGone has, for each host whose etcd pod was taken away, when that was first seen.
	podGone sync.Map
}

// Run restores a backup. It may be ended at any moment and called again.
func Run(ctx context.Context, c Config) error {
	if err := c.checkOverrides(); err != nil {
		return err
	}
	// Published procedures delete the directory first.
	if err := os.MkdirAll(c.DataDirectory, 0o700); err != nil {
		return err
	}
	lock, err := files.Lock(c.DataDirectory)
	if err != nil {
		return fmt.Errorf("wait for another restore: %w", err)
	}
	defer lock.Close()
	r := c.begin()
	defer r.client.Close()
	defer r.backup.Close()
	work := filepath.Join(c.DataDirectory, unfinished)
	defer os.RemoveAll(work)
	own := filepath.Join(c.DataDirectory, ownData)
	defer os.RemoveAll(own)
	// It may take the room that this one needs.
	if err := errors.Join(os.RemoveAll(work), os.RemoveAll(own)); err != nil {
		return fmt.Errorf("nothing was changed: clean up after an earlier restore: %w", err)
	}
	if c.OneMember && r.rejoins(ctx) {
		fmt.Fprintln(c.Out, "Nothing was restored, and the backup was not read: this host has no data, and the other members have quorum.\n"+
			"The operator re-adds this member with their data, which is newer. To roll back the whole cluster, unset ETCD_ETCDCTL_RESTORE.")
		return nil
	}
	began, claimed := c.Now(), false
	phases := map[decide.Phase]func(context.Context) error{
		decide.Copy: r.copy, decide.Confirm: r.confirm, decide.Recheck: r.recheck,
		decide.Stop: r.stop, decide.Compare: r.compare, decide.Commit: r.commit,
	}
	for _, phase := range decide.Phases() {
		if phase == decide.Confirm && c.DryRun {
			fmt.Fprintf(c.Out, "Nothing was changed. A real run does all of the above again, in about %s. Then:\n", roundUp(c.Now().Sub(began)))
			r.printPlan()
			r.printCommand()
			return nil
		}
		claimed = claimed || phase == decide.Recheck
		// Once etcd has stopped, a cancellation no longer stops the restore.
		err := phases[phase](ctx)
		if err != nil && claimed {
			return fmt.Errorf("nothing was restored: %w", errors.Join(err, r.withdraw(context.WithoutCancel(ctx))))
		}
		if err != nil {
			return fmt.Errorf("nothing was changed: %w", err)
		}
	}
	// From here on nothing can be taken back, and a person who leaves does not stop it. etcd may have started just before the data were ready.
	if err := errors.Join(r.finish(), lock.Close(), c.End()); err != nil {
		return fmt.Errorf("the data is restored, and etcd will start on it; do not restore on another host, and stop etcd here if it still has the old data: %w", err)
	}
	fmt.Fprintf(c.Out, "The restored data is in place. %s\nWaiting for etcd to start...\n", r.previous())
	if err := r.wait(ctx); err != nil {
		return err
	}
	r.warnOfQuota(ctx)
	if len(c.Lost) > 0 && r.predecessor == nil {
		fmt.Fprintf(c.Out, "You can switch %s on again, as long as this host stays on and reachable until the members have rejoined.\n", strings.Join(c.Lost, ", "))
		fmt.Fprintln(c.Out, "If a host is gone for good, run `oc etcd replace NODE`.")
	}
	return nil
}

func (c Config) begin() *restoring {
	r := &restoring{Config: c, chooses: c.Backup == "" && c.At.Latest, client: etcdclient.New(etcdclient.Config{TLS: c.TLS})}
	if c.Backup == "" && c.At != (journal.Target{}) {
		r.Backup = c.hourlyBackups()
	}
	r.own, r.hostChanges = r.Backup == "" && !c.Undo, map[string]hostObject{}
	return r
}

type step = func(context.Context) error

func runSteps(ctx context.Context, steps ...step) error {
	for _, step := range steps {
		err := ctx.Err()
		if err == nil {
			err = step(ctx)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// errRefused ends the checks early. The refusals say why.
var errRefused = errors.New("the restore is refused")

// copy checks everything, and restores the data beside the present data.
func (r *restoring) copy(ctx context.Context) error {
	read := []step{r.readBackup, r.check, r.ask}
	switch {
	case r.Undo:
		read = []step{r.saveArchive, r.readBackup, r.checkUndo}
	case r.own:
		read = []step{r.saveOwn, r.readBackup}
	case r.chooses:
		read = []step{r.readLatest}
	}
	err := runSteps(ctx, slices.Concat([]step{r.readHost, r.findSources}, read, []step{r.compareSources, r.checkClock, r.keepKeys, r.compareCAs})...)
	if errors.Is(err, errRefused) {
		err = nil
	}
	if err := errors.Join(err, refusal(r.refused)); err != nil {
		return err
	}
	if err := runSteps(ctx, r.followHosts, r.prepare); err != nil {
		return err
	}
	// Its room is etcd's from now on.
	_ = os.RemoveAll(filepath.Join(r.DataDirectory, ownData))
	r.backup.Close()
	return nil
}

func (r *restoring) confirm(ctx context.Context) error {
	if r.Confirm == nil {
		return nil
	}
	fmt.Fprintln(r.Out, "Nothing has changed so far. If you continue:")
	r.printPlan()
	return r.Confirm(ctx)
}

func (r *restoring) recheck(ctx context.Context) error {
	// The restored data are on the disk by now, and members may be gone before the next question.
	r.need = 0
	// Members may have joined since. A damaged file lists none.
	var present start.Cluster
	_ = files.ReadJSON(filepath.Join(r.HostFolder, start.ClusterFile), &present)
	r.learn(present.Endpoints)
	// Two hosts that restore at the same time may both be disabled. Each says so before it asks the other: so one of them hears it.
	err := r.claim(ctx, true)
	if err == nil {
		err = r.takeVotes(ctx)
	}
	if err == nil {
		err = r.trustBackup(ctx)
	}
	return err
}

// open chooses the backup. What has to be fetched or unpacked goes beside the hourly backups.
func (c Config) open(ctx context.Context) (*backupfile.Backup, error) {
	o := backupfile.Options{Options: c.Fetch}
	if o.Progress = c.Out; c.DataDirectory != "" {
		o = backup.UnpackingIn(c.hourlyBackups(), o.Options)
	}
	o.At = c.At
	return backupfile.Open(ctx, c.Backup, o)
}

func (c Config) hourlyBackups() string { return filepath.Clean(c.DataDirectory) + "-auto-backup" }

func (r *restoring) readBackup(ctx context.Context) error {
	b, err := r.open(ctx)
	if err != nil {
		return err
	}
	r.backup, r.Origin = *b, cmp.Or(r.Origin, b.Origin)
	if b.Replayed {
		r.source = "the journal at " + b.Manifest.Time.UTC().Format(time.RFC3339)
	}
	r.source = cmp.Or(r.source, r.Origin, b.Snapshot)
	fmt.Fprintf(r.Out, "Reading %s...\n", filepath.Join(b.Directory, b.Name()))
	if err := files.ReadJSON(filepath.Join(b.Directory, backupfile.PredecessorFile), &r.predecessor); err != nil {
		return fmt.Errorf("%w; copy the directory again", err)
	}
	r.bundles = map[string]string{}
	verdict := "It is intact, and"
	switch r.contents, err = r.backup.Check(ctx, r.noteBundle); {
	case errors.Is(err, backupfile.ErrArchive):
		r.refuse(reason.Finding{Reason: reason.BackupArchiveDamaged, Other: err.Error()})
		if !r.overrides(reason.BackupArchiveDamaged) {
			verdict = "Its snapshot"
		}
	case err != nil:
		return err
	}
	info, err := os.Stat(r.backup.Database)
	if err != nil {
		return err
	}
	// A copy, and as much again for etcd to go on with.
	r.size, r.need = info.Size(), 2*info.Size()+logs
	fmt.Fprintf(r.Out, "%s has %d keys at revision %d", verdict, r.contents.Keys, r.contents.Revision)
	if r.contents.OpenShift != "" {
		fmt.Fprintf(r.Out, ", of OpenShift %s", r.contents.OpenShift)
	}
	if r.backup.Manifest != nil && r.backup.Manifest.Doubt != "" {
		fmt.Fprintf(r.Out, ".\nWARNING: this backup may be stale: %s", reason.Finding{Reason: reason.Reason(r.backup.Manifest.Doubt)}.Message())
	}
	fmt.Fprintln(r.Out, ".")
	if r.backup.Manifest != nil && reason.Reason(r.backup.Manifest.Doubt) == reason.BackupOfOutvotedMember {
		r.refuse(reason.Finding{
			Reason: reason.DataOutvoted, Subject: b.Name(),
			Remedy: "restore a backup of another host, or an earlier one; going on would copy the damage to every member",
		})
	}
	return nil
}

func (r *restoring) readHost(ctx context.Context) (err error) {
	if r.address, err = start.LastAddress(r.HostFolder); err != nil {
		return err
	}
	if err := start.CheckMount(r.DataDirectory, r.HostFolder); err != nil {
		return err
	}
	return r.readState(ctx)
}

// readState reads what the host remembers of its cluster.
func (r *restoring) readState(ctx context.Context) (err error) {
	if err := files.ReadJSON(filepath.Join(r.HostFolder, start.ClusterFile), &r.cluster); err != nil {
		return err
	}
	// One that is damaged counts as lost.
	_ = files.ReadJSON(filepath.Join(r.DataDirectory, start.RevisionFile), &r.last)
	r.next.Before, r.secrets = r.last, r.readSecrets()
	if earlier, waits := start.Pending(r.DataDirectory); waits {
		r.next.Before = earlier.Before
	}
	r.stored = sync.OnceValue(func() backup.Contents {
		// The data may be lost or damaged, and that is no reason to refuse a restore.
		var contents backup.Contents
		_ = r.readPresent(ctx, func(path string) (err error) {
			contents, err = backup.ReadDatabase(ctx, path)
			return err
		})
		return contents
	})
	r.data, err = start.ReadData(r.DataDirectory)
	r.empty = r.data.Condition == start.Empty && !files.Exists(start.DatabaseIn(r.DataDirectory))
	return err
}

// stop brings all of the restored data to the disk, and stops etcd. An etcd that ran on beside the restored data would
// let the old cluster grow back, and its next start would begin a second one.
func (r *restoring) stop(ctx context.Context) error {
	work := filepath.Join(r.DataDirectory, unfinished)
	// A clock that jumps back may give a name twice.
	for at := r.Now().UTC(); r.next.Former == "" || files.Exists(filepath.Join(r.DataDirectory, r.next.Former)); at = at.Add(time.Second) {
		r.next.Former = start.BeforeRestore + at.Format("2006-01-02_150405")
	}
	r.first.Created = r.Now().UTC()
	// The last check may have found more hosts.
	r.next.Cluster.Former = r.formerEndpoints()
	if !r.own && !r.Undo {
		r.next.Latest.Backup, r.next.Latest.Time = fmt.Sprintf("%s@%d", r.backup.Snapshot, r.contents.Revision), r.first.Created
	}
	for _, step := range []func() error{
		func() error { return files.WriteJSON(ctx, filepath.Join(work, start.RestoredFile), r.next) },
		func() error { return files.WriteJSON(ctx, filepath.Join(work, start.RevisionFile), r.first) },
		func() error { return touchWAL(work) },
		func() error { return syncAll(work) },
		r.holdStarts,
		r.End,
	} {
		err := ctx.Err()
		if err == nil {
			err = step()
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// commit lets the next start of etcd take the restored data.
func (r *restoring) commit(context.Context) error {
	return replace(filepath.Join(r.DataDirectory, unfinished), filepath.Join(r.DataDirectory, start.RestoredFolder))
}

// touchWAL dates restored data to now. The administrator may have taken minutes to confirm, and etcd's start would take
// that for a long absence, after which it waits for the lost hosts. It takes the wall clock and not Config.Now,
// because another process compares this time with those that the kernel gives to files.
func touchWAL(directory string) error {
	logs, err := wal.Files(directory)
	for _, log := range logs {
		err = errors.Join(err, os.Chtimes(log, time.Time{}, time.Now()))
	}
	return err
}

// finish brings published data to the disk. An error does not stop the restore.
func (r *restoring) finish() error {
	if err := files.Sync(r.DataDirectory); err != nil {
		return err
	}
	// Lost hosts may ask from now on. If it loses power before, the next start of etcd does this.
	_ = os.Rename(filepath.Join(r.DataDirectory, start.RestoredFolder, start.RevisionFile), filepath.Join(r.DataDirectory, start.RevisionFile))
	return nil
}

// replace renames a folder. If there is one already, which an earlier restore has filled, it comes in the place of the new one.
func replace(from, to string) error {
	// Unlike os.Rename, this replaces an empty directory.
	err := unix.Rename(from, to)
	if errors.Is(err, os.ErrExist) {
		err = unix.Renameat2(unix.AT_FDCWD, from, unix.AT_FDCWD, to, unix.RENAME_EXCHANGE)
	}
	if err != nil {
		return &os.LinkError{Op: "rename", Old: from, New: to, Err: err}
	}
	return nil
}

// syncAll brings everything to the disk that a folder is on.
func syncAll(folder string) error {
	file, err := os.Open(folder)
	if err != nil {
		return err
	}
	return errors.Join(unix.Syncfs(int(file.Fd())), file.Close())
}

// wait returns when etcd serves the restored data.
func (r *restoring) wait(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, starts)
	defer cancel()
	for {
		header, status, err := r.client.Status(ctx, r.Endpoint)
		if err == nil && strconv.FormatUint(header.ClusterID, 16) == r.next.Cluster.ID && status.Leader != 0 {
			next := " The operator re-adds the other members by itself, within about ten minutes."
			if r.predecessor != nil {
				next = ""
			} else if r.isLoneArbiter() {
				next = " There is no API server until a master returns."
			}
			fmt.Fprintln(r.Out, "Done: etcd serves the restored data."+next)
			return nil
		}
		select {
		case <-time.After(pause):
		case <-ctx.Done():
			return errors.New("the data is restored, but etcd is not serving it yet. No further command is needed: " +
				"the kubelet starts it, which may take five minutes. `crictl logs` of the etcd container shows what it is waiting for. " +
				"To abandon this restore, run disable-etcd.sh here")
		}
	}
}
