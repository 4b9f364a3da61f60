package restore

import (
	"fmt"
	"path/filepath"
	"strings"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/host/start"
)

// printLoss says what the restored data lack. Each change raises the revision by one.
func (r *restoring) printLoss() {
	newest := max(r.newest, r.contents.Revision)
	// A restore counts its margin from a recorded revision, so the data that it set aside can be a little less than that behind.
	switch lost := newest - r.contents.Revision; {
	case lost >= margin/2:
		fmt.Fprint(r.Out, "All changes since this backup are lost. They cannot be counted, since an earlier restore has skipped revisions.")
	case len(r.silent) > 0:
		fmt.Fprintf(r.Out, "Up to %d changes are lost, and any later ones that only %s had, which did not answer. "+
			"The newest revision on a host that answered is %d.", lost, strings.Join(r.silent, " or "), newest)
	default:
		fmt.Fprintf(r.Out, "At most %d changes are lost: the newest revision that a host has recorded is %d.", lost, newest)
	}
	if m := r.backup.Manifest; r.backup.Replayed {
		fmt.Fprintf(r.Out, " That moment was %s ago.", r.Now().Sub(m.Time).Round(time.Second))
	} else if m != nil {
		fmt.Fprintf(r.Out, " The backup was made %s ago.", r.Now().Sub(m.Time).Round(time.Second))
	}
	fmt.Fprintln(r.Out)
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
