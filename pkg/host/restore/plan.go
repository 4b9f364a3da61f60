package restore

import (
	"cmp"
	"context"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/openshift/cluster-etcd-operator/internal/backupfile"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
	"github.com/openshift/cluster-etcd-operator/pkg/host/files"
	"github.com/openshift/cluster-etcd-operator/pkg/host/start"
)

// printLoss says what the restored data lack. Each change raises the revision by one.
func (r *restoring) printLoss() {
	newest := max(r.newest, r.contents.Revision)
	// A restore counts its margin from a recorded revision, so the data that it set aside can be a little less than that behind.
	switch lost := newest - r.contents.Revision; {
	case r.predecessor != nil:
		fmt.Fprint(r.Out, "All changes since this backup are lost.")
	case lost >= margin/2:
		fmt.Fprint(r.Out, "All changes since this backup are lost. They cannot be counted, since an earlier restore has skipped revisions.")
	case len(r.silent) > 0:
		fmt.Fprintf(r.Out, "It is not known how many changes are lost: %d that a source has reported, and any later ones that only %s had.",
			lost, strings.Join(r.silent, " or "))
	case r.lagging:
		fmt.Fprintf(r.Out, "%d changes are known to be lost, and any last ones that only the WAL of a member has.", lost)
	default:
		fmt.Fprintf(r.Out, "At most %d changes are lost: the newest revision that a host has recorded is %d.", lost, newest)
	}
	if r.found.Quorum.Holds() {
		fmt.Fprint(r.Out, " What the cluster writes from now on is lost too.")
	}
	if event, at := r.dataTime(); at.IsZero() {
		fmt.Fprintln(r.Out, " The age of the data is unknown.")
	} else {
		fmt.Fprintf(r.Out, " %s %s.\n", event, backupfile.Age(at, r.Now()))
	}
	if len(r.silent) > 0 && r.predecessor == nil {
		fmt.Fprintf(r.Out, "WARNING: the data of %s could not be compared, and may be later.\n", strings.Join(r.silent, ", "))
	}
}

// dataTime returns the best evidence for the age of the data; the zero time if there is none.
func (r *restoring) dataTime() (event string, at time.Time) {
	switch m := r.backup.Manifest; {
	case r.backup.Replayed:
		return "That moment was", m.Time
	case m != nil:
		return "The backup was made", m.Time
	case r.predecessor != nil:
		return "The data was current", r.predecessor.Time
	case r.member == "":
		const layout = "snapshot_2006-01-02_150405"
		at, _ = time.Parse(layout, r.backup.Snapshot[:min(len(layout), len(r.backup.Snapshot))])
		return "If its name is in UTC, the backup was made", at
	}
	// A member without quorum may still write to its WAL, so records of its progress come first.
	if at = r.lastProgress(); r.own && !at.IsZero() {
		return "This host's member was last seen to make progress", at
	}
	if logs, _ := fs.Glob(os.DirFS(r.member), "wal/*.wal"); len(logs) > 0 {
		if info, err := os.Stat(filepath.Join(r.member, slices.Max(logs))); err == nil {
			return "The data was last written", info.ModTime()
		}
	}
	return "", time.Time{}
}

var quotaVariable = regexp.MustCompile(`ETCD_QUOTA_BACKEND_BYTES\W+value\W+(\d+)`)

// warnOfQuota takes the quota from the pod's manifest, or else from etcd.
func (r *restoring) warnOfQuota(ctx context.Context) {
	var quota int64
	manifest, _ := os.ReadFile(filepath.Join(r.resources(), "..", "manifests", "etcd-pod.yaml"))
	if found := quotaVariable.FindSubmatch(manifest); found != nil {
		quota, _ = strconv.ParseInt(string(found[1]), 10, 64)
	} else if _, status, err := r.client.Status(ctx, r.Endpoint); err == nil {
		quota = status.DatabaseLimit
	}
	if quota > 0 && r.size >= quota {
		fmt.Fprintf(r.Out, "WARNING: this data has %d MiB, and etcd's quota on this host is %d MiB. etcd refuses writes until the "+
			"database is smaller: see docs/troubleshooting.md#the-database-is-full.\n", r.size>>20, quota>>20)
	}
}

// printCommand prints what restores exactly the data of this dry run. A time, latest or a directory may mean other data later.
func (r *restoring) printCommand() {
	if r.predecessor != nil {
		return
	}
	script, arguments, omitted := "cluster-restore.sh", []string{cmp.Or(r.Origin, r.Backup)}, []string{"dry-run", "at", "revision"}
	switch snapshot := filepath.Join(r.backup.Directory, r.backup.Snapshot); {
	case r.own:
		script, arguments, omitted = "quorum-restore.sh", nil, append(omitted, "identity", "skip-signature")
	case r.Undo:
		script, arguments = "undo-restore.sh", []string{r.archive}
	case r.backup.Replayed:
		arguments = []string{"--revision", strconv.FormatInt(r.contents.Revision, 10), r.Backup}
	// What was fetched or unpacked is gone by now.
	case files.Exists(snapshot):
		arguments = []string{snapshot}
	}
	words := []string{"sudo", "/usr/local/bin/" + script}
	for _, name := range without(slices.Sorted(maps.Keys(r.Flags)), omitted) {
		words = append(words, "--"+name+"="+reason.ShellWord(r.Flags[name]))
	}
	for _, argument := range arguments {
		words = append(words, reason.ShellWord(argument))
	}
	fmt.Fprintf(r.Out, "To restore exactly this data, run:\n  %s\n", strings.Join(words, " "))
}

func roundUp(d time.Duration) time.Duration { return d.Truncate(time.Second) + time.Second }

// noUndo takes the place of the promise to keep the previous data.
const noUndo = "The data directory had no data, so nothing is kept for an undo."

// previous says where the data from before the restore is.
func (r *restoring) previous() string {
	if r.empty {
		return noUndo
	}
	return fmt.Sprintf("The previous data is in %s; undo-restore.sh rolls back to it.", filepath.Join(r.DataDirectory, r.next.Former))
}

// printPlan says what follows once the data is restored beside the present data.
func (r *restoring) printPlan() {
	if r.predecessor != nil {
		fmt.Fprintf(r.Out, "etcd starts on this host as the only member of a new cluster, at revision %d.\n"+
			"The old hosts must be off for good, or disabled: %s\n", r.first.MaxRevision, cmp.Or(strings.Join(r.Lost, ", "), "none was named"))
		return
	}
	current := fmt.Sprintf("The current data moves to %s/%sTIME.", r.DataDirectory, start.BeforeRestore)
	if r.empty {
		current = noUndo
	}
	fmt.Fprintf(r.Out, `1. etcd stops on this host. %s
2. The kubelet starts etcd as the only member of a new cluster, at revision %d. It serves about %s later.
   If etcd has been crashing, the kubelet first waits up to five minutes.
3. The operator re-adds the other members. Each sets its data aside and gets a copy of %d MiB.
   If a host is gone for good, replace it afterwards with "oc etcd replace NODE".
`, current, r.first.MaxRevision, roundUp(r.startTook), r.size>>20+1)
}
