package monitoring

import (
	"context"
	"errors"
	"fmt"
	"math"
	"strings"
	"time"

	"github.com/prometheus/client_golang/api"
	prometheus "github.com/prometheus/client_golang/api/prometheus/v1"
	"github.com/prometheus/common/model"

	"github.com/openshift/cluster-etcd-operator/lab/internal/verdict/history"
)

// rateInterval is what the console would fill in. Members measure round trips twice a minute.
const rateInterval = "40s"

// Fetch asks Prometheus about the time since a recording began.
func Fetch(ctx context.Context, manifests string, began time.Time) (history.Monitoring, error) {
	found := history.Monitoring{Metrics: map[string][]history.Series{}}
	m, err := Read(manifests)
	if err != nil {
		return found, err
	}
	client, err := api.NewClient(api.Config{Address: "http://" + Address})
	if err != nil {
		return found, fmt.Errorf("make a client of Prometheus: %w", err)
	}
	s := server{prometheus.NewAPI(client), prometheus.Range{Start: began, End: time.Now(), Step: history.ScrapeInterval}}
	for _, name := range append(m.metrics(), "ALERTS", "scrape_samples_scraped") {
		query := name
		if strings.HasPrefix(name, "grpc_") {
			// etcd has thousands of series for requests that nobody ever made.
			query += " and ignoring (le) max_over_time(" + name + "[1d] @ end()) > 0"
		}
		if found.Metrics[name], err = s.ask(ctx, query); err != nil {
			return found, err
		}
	}
	if found.Rows, err = m.rows(); err != nil {
		return found, err
	}
	for _, row := range found.Rows {
		for _, panel := range row.Panels {
			for i, query := range panel.Targets {
				if panel.Targets[i].Answer, err = s.ask(ctx, strings.ReplaceAll(query.Expr, "$__rate_interval", rateInterval)); err != nil {
					return found, err
				}
			}
		}
	}
	return found, s.failedRules(ctx)
}

type server struct {
	prometheus.API
	span prometheus.Range
}

func (s server) ask(ctx context.Context, query string) ([]history.Series, error) {
	answer, _, _, err := s.QueryRange(ctx, query, s.span)
	if err != nil {
		return nil, fmt.Errorf("ask Prometheus for %s: %w", query, err)
	}
	matrix, _ := answer.(model.Matrix)
	var all []history.Series
	for _, stream := range matrix {
		series := history.Series{Labels: map[string]string{}}
		delete(stream.Metric, model.MetricNameLabel)
		for name, value := range stream.Metric {
			series.Labels[string(name)] = string(value)
		}
		for _, sample := range stream.Values {
			if value := float64(sample.Value); !math.IsNaN(value) && !math.IsInf(value, 0) {
				series.Points = append(series.Points, history.Point{At: sample.Timestamp.Time().Sub(s.span.Start).Round(s.span.Step), Value: value})
			}
		}
		if len(series.Points) > 0 {
			all = append(all, series)
		}
	}
	return all, nil
}

// failedRules names those whose last evaluation failed. They would be silent.
func (s server) failedRules(ctx context.Context) error {
	rules, err := s.Rules(ctx, nil)
	if err != nil {
		return fmt.Errorf("ask Prometheus for its rules: %w", err)
	}
	var failures []error
	for _, group := range rules.Groups {
		for _, rule := range group.Rules {
			alerting, _ := rule.(prometheus.AlertingRule)
			recording, _ := rule.(prometheus.RecordingRule)
			if problem := alerting.LastError + recording.LastError; problem != "" {
				failures = append(failures, fmt.Errorf("rule %s fails: %s", alerting.Name+recording.Name, problem))
			}
		}
	}
	return errors.Join(failures...)
}
