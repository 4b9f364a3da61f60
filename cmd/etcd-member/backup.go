package main

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"time"

	"filippo.io/age"
	"github.com/spf13/cobra"

	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
	"github.com/openshift/cluster-etcd-operator/pkg/host/backup"
	"github.com/openshift/cluster-etcd-operator/pkg/host/files"
	"github.com/openshift/cluster-etcd-operator/pkg/host/leave"
	"github.com/openshift/cluster-etcd-operator/pkg/host/record"
	"github.com/openshift/cluster-etcd-operator/pkg/host/restore"
	"github.com/openshift/cluster-etcd-operator/pkg/host/space"
)

const (
	// backups is where a host keeps those that it makes by itself, and backupStatus where it reports on them.
	backups      = "/var/lib/etcd-auto-backup"
	backupStatus = "/var/lib/etcd-backup-status"

	// sharedDiskVariable is for the lab and tests, whose hosts share a disk that may be full of other things.
	sharedDiskVariable = "SHARED_DISK_GIB"
)

// statusFolder returns where the status of the hourly backups is. Older pod manifests mount only the backups.
func statusFolder() string {
	if files.Exists(backupStatus) {
		return backupStatus
	}
	return backups
}

// sharedDiskBytes reads sharedDiskVariable; 0 if it is not set.
func sharedDiskBytes() (int64, error) {
	text := os.Getenv(sharedDiskVariable)
	if text == "" {
		return 0, nil
	}
	gib, err := strconv.ParseUint(text, 10, 32)
	if err != nil {
		return 0, fmt.Errorf("%s is %q: set it to a number of GiB, or unset it", sharedDiskVariable, text)
	}
	return int64(gib) << 30, nil
}

func backupCommand() *cobra.Command {
	// In the backup pod, /var/tmp is an emptyDir volume.
	c := backup.Config{KubeletDisk: "/var/tmp", Now: time.Now, Log: os.Stderr}
	var hourly bool
	var host, result, keys string
	var keep int
	var gib int64
	command := &cobra.Command{
		Use:   "backup DIRECTORY",
		Short: "Back up etcd and the files of static pods into a directory",
		Long: `Back up etcd and the files of static pods into a directory, which may hold other files.
It needs no API server and no quorum. If etcd does not run, its files are backed up.
The data of a member that is cut off may be old: then the names of the files say POSSIBLY_DIRTY.`,
		Example: `  etcd-member backup /var/backup/etcd
  etcd-member backup --encrypt-for "$(cat public-keys.txt)" /var/backup/etcd`,
		Args: cobra.ExactArgs(1),
		RunE: func(command *cobra.Command, arguments []string) (err error) {
			// A script may pass a variable that is not set. Nobody may get a backup that all can read for that.
			if command.Flags().Changed("encrypt-for") {
				//lint:ignore SA1019 users have X25519 keys, which must keep working
				if c.EncryptFor, err = age.ParseRecipients(strings.NewReader(keys)); err != nil {
					return fmt.Errorf("no backup was made: --encrypt-for takes the age public keys themselves (age1...), not a file name: %w", err)
				}
			}
			if err := findCertificate(&c.TLS); err != nil {
				return err
			}
			if c.DiskBytes, err = sharedDiskBytes(); err != nil {
				return err
			}
			folder := arguments[0]
			c.Node = nodeOf(c.TLS)
			if hourly {
				go showAlive()
				go space.Run(command.Context(), space.Config{
					Endpoint: c.Endpoint, TLS: c.TLS, Now: c.Now, Log: c.Log, Peers: leave.PeersOf(c.TLS, host),
					DiskFree: func(ctx context.Context) (int64, error) { return space.DiskFree(ctx, c.DataDirectory, c.TLS) },
				})
				c.Restore = func(ctx context.Context, b backup.Backup, to string) error {
					return restore.Try(ctx, restore.Config{HostFolder: host, TLS: c.TLS}, b, to)
				}
				if filepath.Clean(folder) == backups {
					c.StatusFolder = statusFolder()
					go func() {
						if err := record.Programs(command.Context(), host); err != nil {
							fmt.Fprintln(c.Log, err)
						}
					}()
				}
				backup.Keep(command.Context(), c, folder)
				return nil
			}
			var made backup.Backup
			if keep > 0 || gib > 0 {
				made, err = backup.TakeForSchedule(command.Context(), c, folder, keep, gib<<30)
			} else {
				made, err = backup.Take(command.Context(), c, folder)
			}
			if err != nil {
				return fmt.Errorf("no backup was made: %w", err)
			}
			about := fmt.Sprintf("revision %d with %d keys", made.Manifest.Revision, made.Manifest.Keys)
			fmt.Println(about)
			if result != "" {
				for _, warning := range made.Manifest.Warnings() {
					about += ". WARNING: " + warning
				}
				if err := os.WriteFile(result, []byte(about), 0o600); err != nil {
					return fmt.Errorf("the backup was made, but its result cannot be written: %w", err)
				}
			}
			// People's scripts look for these sentences.
			fmt.Printf("Snapshot saved at %s\n", filepath.Join(made.Folder, made.Snapshot))
			fmt.Printf("snapshot db and kube resources are successfully saved to %s\n", folder)
			return nil
		},
	}
	flags := command.Flags()
	addTLS(flags, &c.TLS)
	flags.StringVar(&c.Endpoint, "endpoint", local, "client URL of the member on this host")
	flags.StringVar(&c.DataDirectory, "data-dir", dataDirectory, "etcd's data directory, for a member that does not run")
	flags.StringVar(&host, "host-dir", hostFolder, "directory with the etcd binaries, for test restores")
	flags.StringVar(&c.Kubernetes, "kubernetes-dir", "/etc/kubernetes", "directory with manifests and static-pod-resources")
	flags.StringVar(&keys, "encrypt-for", "", "encrypt the files for these age public `KEYS` (age1..., one per line; not a file name)")
	flags.BoolVar(&hourly, "hourly", false, "for the pod only; keep running: take hourly backups, prune old ones, test a restore daily, and clear the NOSPACE alarm once objects were deleted")
	flags.BoolVar(&c.Journal, "journal", true, "with --hourly, record all changes; if false, delete the journal")
	flags.DurationVar(&c.TryEvery, "try-every", 0, "with --hourly, the interval between test restores (default: a day)")
	flags.StringVar(&result, "result", "", "file to write a summary of the backup to")
	flags.IntVar(&keep, "keep", 0, "create a subdirectory for the backup, and keep this many backups")
	flags.Int64Var(&gib, "keep-gib", 0, "create a subdirectory for the backup, and keep backups up to this total size in GiB")
	flags.Bool("force", false, "has no effect: a backup is always taken, and marked if it may be stale")
	return command
}

// findCertificate takes that of this host's member, unless one was named.
func findCertificate(files *etcdclient.TLSFiles) error {
	if files.Certificate != "" {
		return nil
	}
	certificates := filepath.Join(resources, "etcd-certs")
	keys, err := filepath.Glob(filepath.Join(certificates, "secrets/etcd-all-certs/etcd-peer-*.key"))
	if err != nil || len(keys) == 0 {
		return fmt.Errorf("there is no key of an etcd member in %s: run this on a control-plane host, as root", certificates)
	}
	files.Key, files.Certificate = keys[0], strings.TrimSuffix(keys[0], ".key")+".crt"
	files.Authorities = filepath.Join(certificates, "configmaps/etcd-all-bundles/server-ca-bundle.crt")
	return nil
}
