package main

import (
	"errors"
	"fmt"
	"time"

	"github.com/spf13/cobra"

	"github.com/openshift/cluster-etcd-operator/lab/internal/cluster/monitoring"
	"github.com/openshift/cluster-etcd-operator/lab/internal/verdict/history"
)

func newSeries() *cobra.Command {
	return &cobra.Command{
		Use:   "series FOLDER INTERVAL",
		Short: "Print the series of a recording as a test for promtool, with scrapes INTERVAL apart",
		RunE: func(_ *cobra.Command, arguments []string) error {
			if len(arguments) != 2 {
				return usageError{errors.New("want the folder of one recording, and an interval such as 1m")}
			}
			interval, err := time.ParseDuration(arguments[1])
			if err != nil || interval <= 0 || interval%history.ScrapeInterval != 0 {
				return usageError{fmt.Errorf("the interval must be a multiple of %s", history.ScrapeInterval)}
			}
			recording, err := history.Read(arguments[0])
			if err != nil {
				return errors.Join(err, recordingsBelow(arguments[0]))
			}
			if len(recording.Monitoring.Metrics) == 0 {
				return errors.New("the recording has no series: its verdict says why")
			}
			fmt.Print(monitoring.Test(recording, interval))
			return nil
		},
	}
}
