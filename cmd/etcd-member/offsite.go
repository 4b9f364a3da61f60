package main

import (
	"encoding/json"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/openshift/cluster-etcd-operator/internal/backupfile"
	"github.com/openshift/cluster-etcd-operator/internal/journal"
	"github.com/openshift/cluster-etcd-operator/internal/offsite"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
	"github.com/openshift/cluster-etcd-operator/pkg/host/backup"
	"github.com/openshift/cluster-etcd-operator/pkg/host/restore"
	"github.com/openshift/cluster-etcd-operator/pkg/host/start"
)

const offsiteSettings = resources + "/" + offsite.HostDirectory

// takingBackup completes a command whose argument is a backup.
func takingBackup(command *cobra.Command, c *restore.Config) *cobra.Command {
	c.Fetch.Settings = offsiteSettings
	c.Fetch.AddFlags(command.Flags())
	c.At.AddFlags(command.Flags())
	command.Args = func(command *cobra.Command, arguments []string) error {
		if c.At != (journal.Target{}) && len(arguments) == 0 {
			return nil
		}
		// A script may pass a variable that is not set.
		if slices.Contains(arguments, "") {
			return errNoBackup
		}
		return cobra.ExactArgs(1)(command, arguments)
	}
	command.Long += `

BACKUP is a directory, whose newest backup is taken, or a snapshot file. It may be packed with tar, zip, gzip, bzip2, zstd
or xz, or encrypted with age. It can also be an off-site copy: s3://BUCKET/PREFIX for the newest, the URL of an object, or
a downloaded file.

With --at or --revision, the journal is replayed onto the last backup before. BACKUP is then a directory with both, or
the bucket. Without it, those of this host are taken.`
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
			own := backup.List(c, backups)
			list := backupfile.Merge(own, copies)
			if asJSON {
				list.Segments, list.Scans, list.Time = own.Segments, backupfile.ScanFormat, c.Now().UTC()
				return json.NewEncoder(os.Stdout).Encode(list)
			}
			return list.Print(os.Stdout, c.Now())
		},
	}
	command.Flags().BoolVar(&asJSON, "json", false, "print JSON")
	command.Flags().BoolVar(&bucket, "offsite", true, "also list the bucket")
	return command
}

func sendBackupsCommand() *cobra.Command {
	return &cobra.Command{
		Use:   "send-backups PATH...",
		Short: "Write backups and segments of the journal to standard output, for oc etcd",
		Args:  cobra.MinimumNArgs(1),
		RunE: func(_ *cobra.Command, paths []string) error {
			return start.InBackground(func() error { return backupfile.Send(os.Stdout, backups, paths) })
		},
	}
}

func sendChangesCommand() *cobra.Command {
	return &cobra.Command{
		Use:   "send-changes REQUEST",
		Short: "Write some keys and the deletions in the journal to standard output, for oc etcd",
		Args:  cobra.ExactArgs(1),
		RunE: func(command *cobra.Command, arguments []string) error {
			return start.InBackground(func() error { return backupfile.SendChanges(command.Context(), os.Stdout, backups, arguments[0]) })
		},
	}
}
