package carry

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"github.com/prometheus/common/expfmt"
	"github.com/prometheus/common/model"

	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
)

const (
	syncMetric   = "etcd_disk_wal_fsync_duration_seconds"
	leaderMetric = "etcd_server_has_leader"
	defragMetric = "etcd_disk_defrag_inflight"
)

// errMetricsBlocked: the metrics need a lock that etcd holds while it commits a deletion to the disk.
var errMetricsBlocked = errors.New("etcd runs, but its metrics time out")

// Syncs are etcd's WAL syncs since its start.
type Syncs struct {
	Count   uint64
	Seconds float64
	// HasLeader is what etcd's Raft loop said last. A member without a leader has nothing to sync.
	HasLeader bool
	// Defragmenting: it serves no reads meanwhile.
	Defragmenting bool
}

// MeanSince returns the mean duration of the syncs after an earlier reading, of which there must be some.
func (s Syncs) MeanSince(before Syncs) time.Duration {
	return time.Duration((s.Seconds - before.Seconds) / float64(s.Count-before.Count) * float64(time.Second))
}

// SyncsAt returns Etcd.Syncs for the URL of etcd's local HTTP port.
func SyncsAt(local string) func(context.Context) (Syncs, error) {
	return func(ctx context.Context) (Syncs, error) {
		if err := etcdclient.Get(ctx, local+"/livez?exclude=serializable_read", nil, nil); errors.Is(err, context.DeadlineExceeded) {
			return Syncs{}, err
		}
		syncs, err := etcdclient.GetAs(ctx, local+"/metrics", nil, parseSyncs)
		if errors.Is(err, context.DeadlineExceeded) {
			err = errMetricsBlocked
		}
		return syncs, err
	}
}

// parseSyncs parses only the lines that it needs, of some thousands.
func parseSyncs(metrics io.Reader) (Syncs, error) {
	names := []string{syncMetric + "_sum", syncMetric + "_count", leaderMetric, defragMetric}
	var wanted strings.Builder
	lines := bufio.NewScanner(metrics)
	for lines.Scan() {
		if name, _, _ := strings.Cut(lines.Text(), " "); slices.Contains(names, name) {
			wanted.WriteString(lines.Text() + "\n")
		}
	}
	parser := expfmt.NewTextParser(model.UTF8Validation)
	families, err := parser.TextToMetricFamilies(strings.NewReader(wanted.String()))
	if err = errors.Join(lines.Err(), err); err != nil {
		return Syncs{}, fmt.Errorf("parse metrics: %w", err)
	}
	values := map[string]float64{}
	for name, family := range families {
		values[name] = family.GetMetric()[0].GetUntyped().GetValue()
	}
	count, found := values[syncMetric+"_count"]
	if !found {
		return Syncs{}, errors.New("the metrics lack " + syncMetric)
	}
	return Syncs{uint64(count), values[syncMetric+"_sum"], values[leaderMetric] > 0, values[defragMetric] > 0}, nil
}
