package main

import (
	"encoding/json"
	"os"
	"os/signal"
	"path/filepath"
	"strings"
	"syscall"
	"time"

	"github.com/spf13/cobra"

	"github.com/openshift/cluster-etcd-operator/internal/backupfile"
	"github.com/openshift/cluster-etcd-operator/internal/offsite"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
	"github.com/openshift/cluster-etcd-operator/pkg/host/backup"
)

// originAnnotation has the location of the off-site copy while a command runs with its temporary directory.
const originAnnotation = "origin"

// acceptingCopies lets a command whose argument is a backup's directory take an off-site copy as well.
func acceptingCopies(command *cobra.Command) *cobra.Command {
	options := offsite.Options{Settings: filepath.Join(resources, offsite.HostDirectory), Progress: os.Stdout}
	options.AddFlags(command.Flags())
	command.Long = strings.TrimSpace(command.Long + `
In place of the directory, name an off-site copy: s3://BUCKET/PREFIX for the newest, the URL of an object, or a downloaded file.`)
	run := command.RunE
	command.RunE = func(command *cobra.Command, arguments []string) error {
		if !offsite.IsCopy(arguments[0]) {
			return run(command, arguments)
		}
		// As for the restore itself, a lost SSH connection does not stop it.
		signal.Ignore(syscall.SIGHUP, syscall.SIGPIPE)
		folder := backups
		if data, err := command.Flags().GetString("data-dir"); err == nil {
			folder = filepath.Clean(data) + "-auto-backup"
		}
		return backup.WithCopy(command.Context(), folder, arguments[0], options, func(directory, location string) error {
			command.Annotations = map[string]string{originAnnotation: location}
			return run(command, []string{directory})
		})
	}
	return command
}

// nodeOf returns the node's name, which is in the file name of its member's certificate.
func nodeOf(files etcdclient.TLSFiles) string {
	return strings.TrimSuffix(strings.TrimPrefix(filepath.Base(files.Certificate), "etcd-peer-"), ".crt")
}

func listBackupsCommand() *cobra.Command {
	var asJSON, bucket bool
	command := &cobra.Command{
		Use:   "list-backups",
		Short: "List the backups on this host, and the off-site copies",
		Args:  cobra.NoArgs,
		RunE: func(command *cobra.Command, _ []string) error {
			c := backup.Config{Kubernetes: filepath.Dir(resources), StatusFolder: statusFolder(), Now: time.Now}
			if err := findCertificate(&c.TLS); err != nil {
				return err
			}
			c.Node = nodeOf(c.TLS)
			var copies backupfile.List
			if bucket {
				var err error
				if copies, err = backup.ListOffsite(command.Context(), c); err != nil {
					copies.Problems = []string{c.Node + " cannot list the off-site copies: " + err.Error()}
				}
			}
			list := backupfile.Merge(backup.List(c, backups), copies)
			if asJSON {
				return json.NewEncoder(os.Stdout).Encode(list)
			}
			return list.Print(os.Stdout, c.Now())
		},
	}
	command.Flags().BoolVar(&asJSON, "json", false, "print JSON")
	command.Flags().BoolVar(&bucket, "offsite", true, "also list the bucket")
	return command
}
