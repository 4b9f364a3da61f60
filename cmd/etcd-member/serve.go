package main

import (
	"fmt"
	"log/slog"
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
	// aliveInterval is well below the period of the probes of showAlive.
	aliveInterval = 5 * time.Second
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
			weakness, stopped := status.MeasureMember(command.Context(), r.HostFolder)
			defer stopped()
			c.Weakness = weakness
			c.Handlers = map[string]http.Handler{
				serve.StatusPath: status, serve.LinksPath: serve.MeasuredLinks(command.Context(), c.TLS),
				serve.VotesPath: serve.VotesIn(r.DataDirectory),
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
	command.Flags().BoolVar(&c.PrivateFiles, "require-client-cert", false, "require a client certificate on all routes but /readyz, /healthz and /livez")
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
		RunE: func(command *cobra.Command, _ []string) error {
			go showAlive()
			return serve.Run(command.Context(), c)
		},
	})
}

// showAlive is for the containers that have no port which the kubelet may use (rule R12.4). Their liveness probe removes a
// file in memory, and fails unless that has been made again.
func showAlive() {
	for path := os.Getenv("ALIVE_FILE"); path != ""; time.Sleep(aliveInterval) {
		if err := os.WriteFile(path, nil, 0o600); err != nil {
			slog.Error("cannot answer the liveness probe, so the kubelet may restart this container", "error", err)
		}
	}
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
