package main

import (
	"encoding/json"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/openshift/cluster-etcd-operator/internal/backupfile"
	"github.com/openshift/cluster-etcd-operator/internal/offsite"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
	"github.com/openshift/cluster-etcd-operator/pkg/host/backup"
)

// takingBackup completes a command whose argument is a backup.
func takingBackup(command *cobra.Command, options *offsite.Options) *cobra.Command {
	options.Settings = filepath.Join(resources, offsite.HostDirectory)
	options.AddFlags(command.Flags())
	command.Args = cobra.ExactArgs(1)
	command.Long += `

BACKUP is a directory, whose newest backup is taken, or a snapshot file. It may be packed with tar, zip, gzip, bzip2, zstd
or xz, or encrypted with age. It can also be an off-site copy: s3://BUCKET/PREFIX for the newest, the URL of an object, or
a downloaded file.`
	return command
}

// nodeOf returns the node's name, which is in the file name of its member's certificate.
func nodeOf(files etcdclient.TLSFiles) string {
	return strings.TrimSuffix(strings.TrimPrefix(filepath.Base(files.Certificate), "etcd-peer-"), ".crt")
}

func listBackupsCommand() *cobra.Command {
	var asJSON, bucket bool
	command := &cobra.Command{
		Use:     "list-backups",
		Short:   "List the backups on this host, and the off-site copies",
		Example: "  etcd-member list-backups",
		Args:    cobra.NoArgs,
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
