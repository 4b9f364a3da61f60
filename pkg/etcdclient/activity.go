package etcdclient

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"time"

	"github.com/prometheus/common/expfmt"
	"github.com/prometheus/common/model"
)

// Activity is what a member does with its whole database, whoever has asked for it.
type Activity struct {
	// Reading: it is copied for a backup, or hashed for a comparison.
	Reading bool
	// Defragmenting: it is written anew. The member answers nothing else meanwhile.
	Defragmenting bool
}

// Activity asks whoever answers at the client URLs. It takes at most ProbeTimeout, and is the zero Activity if nobody answers.
func (c *Client) Activity(ctx context.Context, urls ...string) (activity Activity) {
	ctx, cancel := context.WithTimeout(ctx, ProbeTimeout)
	defer cancel()
	_ = c.call(ctx, urls, func(ctx context.Context, conn Conn) error {
		// Metrics take a connection of their own, so an error says nothing of this one.
		activity, _ = conn.Activity(ctx)
		return nil
	})
	return activity
}

// Activity counts, in the member's metrics, the calls that have begun and not ended. etcd reports them nowhere else.
func (c *etcdConn) Activity(ctx context.Context) (Activity, error) {
	config, err := c.credentials()
	if err != nil {
		return Activity{}, err
	}
	return GetAs(ctx, c.url+"/metrics", config, readActivity)
}

var longCalls = []string{"Snapshot", "HashKV", "Defragment"}

// readActivity subtracts the handled calls from the started ones. Both counters begin at 0 when etcd starts.
func readActivity(metrics io.Reader) (Activity, error) {
	parser := expfmt.NewTextParser(model.UTF8Validation)
	families, err := parser.TextToMetricFamilies(metrics)
	if err != nil {
		return Activity{}, fmt.Errorf("parse metrics: %w", err)
	}
	open := map[string]float64{}
	for name, sign := range map[string]float64{"grpc_server_started_total": 1, "grpc_server_handled_total": -1} {
		for _, series := range families[name].GetMetric() {
			for _, label := range series.GetLabel() {
				if label.GetName() == "grpc_method" && slices.Contains(longCalls, label.GetValue()) {
					// A series without a TYPE line is untyped; the other value is 0.
					open[label.GetValue()] += sign * (series.GetCounter().GetValue() + series.GetUntyped().GetValue())
				}
			}
		}
	}
	if len(open) == 0 {
		return Activity{}, errors.New("the metrics do not report which calls are open")
	}
	return Activity{Reading: open["Snapshot"] > 0 || open["HashKV"] > 0, Defragmenting: open["Defragment"] > 0}, nil
}

// Uptime returns for how long the etcd at the client URLs has been running. It compares the clocks of two hosts.
func (c *Client) Uptime(ctx context.Context, urls []string) (time.Duration, error) {
	ctx, cancel := context.WithTimeout(ctx, ProbeTimeout)
	defer cancel()
	config, err := c.pool.credentials()
	if err = cmp.Or(err, checkURLs(urls)); err != nil {
		return 0, err
	}
	return GetAs(ctx, urls[0]+"/metrics", config, func(metrics io.Reader) (time.Duration, error) {
		parser := expfmt.NewTextParser(model.UTF8Validation)
		families, err := parser.TextToMetricFamilies(metrics)
		started := families["process_start_time_seconds"].GetMetric()
		if len(started) == 0 {
			return 0, cmp.Or(err, errors.New("the metrics do not report when etcd started"))
		}
		return time.Since(time.Unix(int64(started[0].GetGauge().GetValue()), 0)), nil
	})
}
