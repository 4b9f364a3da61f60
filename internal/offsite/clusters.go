package offsite

import (
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/openshift/cluster-etcd-operator/internal/journal"
)

// Recent returns the copies of the last hours before the newest one, whichever clusters have made them.
func (j *Journal) Recent(ctx context.Context) ([]Base, error) {
	return j.near(ctx, j.Newest(), j.Newest())
}

// near returns the copies around some times that have a receipt, from old to new.
func (j *Journal) near(ctx context.Context, from, to time.Time) (all []Base, err error) {
	if from.After(j.Newest()) {
		from = j.Newest()
	}
	for _, c := range j.copies {
		if c.Time.After(from.Add(-RecentHours*time.Hour)) && c.Time.Before(to.Add(RecentHours*time.Hour)) {
			b, err := j.base(ctx, c)
			if err != nil {
				return nil, err
			}
			if b.Cluster != "" {
				all = append(all, b)
			}
		}
	}
	return all, nil
}

// checkNoClone returns errShared if two clusters ran side by side around some times. A restored cluster begins after the
// last one has stopped. A clone, as in a drill, makes its first copy while the original's journal goes on.
func (j *Journal) checkNoClone(ctx context.Context, from, to time.Time) error {
	bases, err := j.near(ctx, from, to)
	if err != nil {
		return err
	}
	var receipts []receipt
	for _, b := range bases {
		receipts = append(receipts, receipt{Copy: b.Copy})
	}
	if err := checkOneCluster(receipts); err != nil {
		return err
	}
	for i := 1; i < len(bases) && !bases[i].Time.After(to); i++ {
		earlier, later := bases[i-1], bases[i]
		if earlier.Cluster == later.Cluster {
			continue
		}
		began := later.Time.Add(journal.Tolerance)
		pieces, err := j.Pieces(ctx, earlier.Cluster, later.Time, began)
		if err != nil {
			return err
		}
		if slices.ContainsFunc(pieces, func(p Piece) bool { return p.End().To.After(began) }) {
			return fmt.Errorf("%w: the cluster of %s still served after another one, perhaps a drill, had made %s",
				errShared, earlier.URL, later.URL)
		}
	}
	return nil
}
