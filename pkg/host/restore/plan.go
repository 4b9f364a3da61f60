package restore

import (
	"fmt"
	"strings"
	"time"
)

// printLoss says what the restored data lack. Each change raises the revision by one.
func (r *restoring) printLoss() {
	newest := max(r.newest, r.contents.Revision)
	if lost := newest - r.contents.Revision; lost < margin {
		fmt.Fprintf(r.Out, "At most %d changes are lost: the newest revision that a host remembers is %d.", lost, newest)
	} else {
		fmt.Fprint(r.Out, "All changes since this backup are lost. They cannot be counted, since an earlier restore has skipped revisions.")
	}
	if m := r.backup.Manifest; m != nil {
		fmt.Fprintf(r.Out, " The backup was made %s ago.", r.Now().Sub(m.Time).Round(time.Second))
	}
	if len(r.silent) > 0 {
		fmt.Fprintf(r.Out, " There may be later changes on %s.", strings.Join(r.silent, ", "))
	}
	fmt.Fprintln(r.Out)
}

// printPlan ends a dry run, which has done the same work on the same disk, and so knows how long it takes.
func (r *restoring) printPlan(took time.Duration) {
	roundUp := func(d time.Duration) time.Duration { return d.Truncate(time.Second) + time.Second }
	fmt.Fprintf(r.Out, `Nothing was changed. Without --dry-run:
1. The command does all of the above again, in about %s.
2. It ends etcd on this host. The present data move to %s/before-restore-TIME.
3. The kubelet starts etcd as the only member of a new cluster, at revision %d. It serves about %s later.
   If etcd has been crashing, the kubelet first waits up to five minutes.
4. The operator brings back the other members. Each sets its data aside and gets a copy of %d MiB.
`, roundUp(took), r.DataDirectory, r.first.MaxRevision, roundUp(r.startTook), r.size>>20+1)
}
