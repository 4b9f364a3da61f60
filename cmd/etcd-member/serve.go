package main

import (
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"time"

	"github.com/spf13/cobra"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
	"github.com/openshift/cluster-etcd-operator/pkg/host/backup"
	"github.com/openshift/cluster-etcd-operator/pkg/host/record"
	"github.com/openshift/cluster-etcd-operator/pkg/host/serve"
	"github.com/openshift/cluster-etcd-operator/pkg/host/start"
)

const (
	// local is where etcd serves clients on this host, and local http where it serves its health and metrics.
	local     = "https://127.0.0.1:2379"
	localHTTP = "http://127.0.0.1:9977"

	dataDirectory = "/var/lib/etcd"
)

func healthCommand() *cobra.Command {
	c := serve.Config{
		Address: ":9980", Paths: map[string]string{"/readyz": localHTTP + serve.Ready, "/healthz": localHTTP + serve.Ready},
		// The probe of a guard pod gives up after 5 s.
		Patience: 4 * time.Second,
		Files:    map[string]string{string(backup.StatusRoute): filepath.Join(statusFolder(), backup.StatusFile)},
	}
	r := record.Config{Endpoint: local, DataDirectory: dataDirectory, Log: os.Stderr}
	command := serveCommand(&c, &cobra.Command{
		Use:   "health",
		Short: "Report whether etcd is ready, and record its members and revision on the host",
		RunE: func(command *cobra.Command, _ []string) error {
			client := etcdclient.New(etcdclient.Config{TLS: c.TLS})
			defer client.Close()
			c.Files[string(start.RevisionRoute)] = filepath.Join(r.DataDirectory, start.RevisionFile)
			c.Files[string(start.DisabledRoute)] = filepath.Join(r.HostFolder, start.DisabledFile)
			status := &serve.Status{
				Local: localHTTP, DataDirectory: r.DataDirectory, Disabled: func() bool { return start.IsDisabled(r.HostFolder) },
				Data: func() (uint64, facts.MemberID) {
					// Data that cannot be read is nobody's.
					data, _ := start.ReadData(r.DataDirectory)
					return data.Cluster, data.Member
				},
			}
			c.Handlers = map[string]http.Handler{
				serve.StatusPath: status, serve.LinksPath: serve.Links{TLS: c.TLS}, serve.VotesPath: serve.VotesIn(r.DataDirectory),
			}
			go status.WatchSyncs(command.Context(), facts.SyncPeriod)
			go func() {
				if err := record.Programs(command.Context(), r.HostFolder); err != nil {
					fmt.Fprintln(r.Log, err)
				}
			}()
			go record.Run(command.Context(), client, r)
			return serve.Run(command.Context(), c)
		},
	})
	command.Flags().StringVar(&r.HostFolder, "host-dir", "", "directory for the host's state")
	command.Flags().BoolVar(&c.PrivateFiles, "require-client-cert", false, "require a client certificate on all routes but /readyz and /healthz")
	require(command, "host-dir")
	return command
}

func metricsCommand() *cobra.Command {
	c := serve.Config{
		Address: ":9979", Paths: map[string]string{"/metrics": localHTTP + "/metrics"}, Patience: 30 * time.Second, OnlyKnown: true,
		Add: func() string { return backup.Metrics(statusFolder()) },
	}
	return serveCommand(&c, &cobra.Command{
		Use:   "metrics",
		Short: "Serve the metrics of etcd and of its backups to clients with a valid certificate",
		RunE:  func(command *cobra.Command, _ []string) error { return serve.Run(command.Context(), c) },
	})
}

func serveCommand(c *serve.Config, command *cobra.Command) *cobra.Command {
	command.Args = cobra.NoArgs
	flags := command.Flags()
	addTLS(flags, &c.TLS)
	flags.StringVar(&c.MinVersion, "tls-min-version", "TLS1.2", "TLS1.2 or TLS1.3")
	flags.StringSliceVar(&c.CipherSuites, "cipher-suites", nil, "cipher suites for TLS 1.2, named as for etcd; if empty, Go's defaults")
	require(command, "cert", "key", "cacert")
	return command
}
