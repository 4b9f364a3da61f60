package main

import (
	"context"
	"errors"
	"fmt"
	"os"

	"github.com/spf13/cobra"
	"sigs.k8s.io/yaml"

	"github.com/openshift/cluster-etcd-operator/cmd/cli/command"
	"github.com/openshift/cluster-etcd-operator/internal/backupfile"
	"github.com/openshift/cluster-etcd-operator/internal/journal"
	"github.com/openshift/cluster-etcd-operator/internal/keyspace"
	"github.com/openshift/cluster-etcd-operator/internal/objects"
)

// recoverOptions are the flags and arguments of recover.
type recoverOptions struct {
	objects.Undo
	from, encryptionConfig string
	at                     journal.Target
	beforeDeletion         bool
}

func recoverCommand(connection *command.Connection) *cobra.Command {
	var o recoverOptions
	c := &cobra.Command{
		Use:   "recover (--deletion RANGE | --before-deletion | --at TIME | --from BACKUP) [--namespace NAME] [TYPE[,TYPE...] [NAME...] | TYPE/NAME...]",
		Short: "Print a namespace, a type or an object as it was, as YAML for oc create",
		Long: `Print a namespace, a type or an object as it was, as YAML. It never writes to the cluster.
With --deletion, --before-deletion, --at or --revision it reads the journal: that of the running cluster, for which it needs
permission to exec into pods in openshift-etcd, or that in the directory or bucket of --from. Otherwise it reads one backup.

Load the output with oc create -f. After a client-side apply, your next deployment would delete the fields that its
manifests do not have. An object that you name, and that exists at the end of the journal, is printed for oc replace -f.

What controllers make again and what had finished is left out, unless you name it as TYPE/NAME or add --all. The content
of volumes does not come back, nor do objects that a KMS encrypted. The notes on standard error name each object that
is left out or loses its status: read them first.` + backupHelp,
		Example: `  oc etcd recover --namespace shop --before-deletion --secrets > shop.yaml
  oc etcd recover --namespace shop --at 2026-03-01T14:03:07Z deployment/web
  oc etcd recover --from backup --namespace shop configmap/settings secret/login
  oc etcd recover --from backup --namespace shop --raw kafka/orders
  oc etcd recover --from backup clusterrole/auditor`,
		Args: o.parseArguments,
	}
	flags := c.Flags()
	flags.StringVar(&o.from, "from", "", "the backup, or the directory or s3:// address with backups and their journal")
	flags.BoolVar(&o.beforeDeletion, "before-deletion", false, "undo the last deletion of the named objects or types, or else of the namespace")
	flags.Func("deletion", "undo the group of deletions with this `RANGE` of revisions, as oc etcd deleted prints it", o.parseRange)
	timeFlag(flags, &o.Since, "since", "search for deletions from the last backup before this `TIME` (default: the whole journal)")
	o.at.AddFlags(flags)
	flags.StringVarP(&o.Namespace, "namespace", "n", "", "the namespace; leave it out for a cluster-scoped type")
	flags.BoolVar(&o.Secrets, "secrets", false, "also print Secrets, and Routes with a private key, unencrypted")
	flags.BoolVar(&o.All, "all", false, "leave nothing out: also print Secrets, events, and what is generated, finished or deleted")
	flags.BoolVar(&o.Raw, "raw", false, "print objects as stored, with their status and all metadata; for reading, not for loading")
	flags.StringVar(&o.encryptionConfig, "encryption-config", "", "file with the API server's EncryptionConfiguration, for a bare snapshot or database")
	return readingJournal(c, connection, func(ctx context.Context, options backupfile.Options, _ []string) error {
		return o.run(ctx, c, options)
	})
}

func (o *recoverOptions) parseRange(text string) error {
	_, _ = fmt.Sscanf(text, "%d-%d", &o.First, &o.Last)
	if o.First < 1 || o.Last < o.First || text != fmt.Sprintf("%d-%d", o.First, o.Last) {
		return errors.New("it must be two revisions, such as 5012-5040: copy the command that `oc etcd deleted` prints")
	}
	return nil
}

func (o *recoverOptions) parseArguments(c *cobra.Command, arguments []string) (err error) {
	o.Targets, err = objects.ParseTargets(arguments)
	switch hasMoment := o.at != (journal.Target{}); {
	case checkFrom(c, o.from) != nil:
		return checkFrom(c, o.from)
	case o.First > 0 && (o.beforeDeletion || hasMoment || len(arguments) > 0):
		return errors.New("--deletion names the objects and the time by itself: only --namespace can narrow it")
	case o.First > 0:
	case !o.Since.IsZero() && !o.beforeDeletion:
		return errors.New("--since limits the search of --before-deletion or --deletion; for a moment, use --at")
	case o.beforeDeletion && hasMoment:
		return errors.New("--before-deletion finds the time by itself: leave out --at or --revision")
	case o.from == "" && !o.beforeDeletion && !hasMoment:
		return errors.New("name the backup with --from, or the moment with --before-deletion or --at")
	case o.Namespace == "" && len(arguments) == 0:
		return errors.New("name a namespace with --namespace, or a cluster-scoped TYPE or TYPE/NAME; `oc etcd deleted` needs no name")
	}
	return err
}

func (o *recoverOptions) run(ctx context.Context, c *cobra.Command, options backupfile.Options) error {
	var given backupfile.Encryption
	if c.Flags().Changed("encryption-config") {
		text, err := os.ReadFile(o.encryptionConfig)
		if err != nil {
			return fmt.Errorf("read --encryption-config: %w", err)
		}
		// The parser's error could quote a key.
		if yaml.Unmarshal(text, &given) != nil || len(given.Keys()) == 0 {
			return fmt.Errorf("%s is not an EncryptionConfiguration with keys: on a control-plane host, that is "+
				"/etc/kubernetes/static-pod-resources/kube-apiserver-pod-REVISION/%s", o.encryptionConfig, backupfile.EncryptionFile)
		}
	}
	if hasMoment := o.at != (journal.Target{}); hasMoment || o.beforeDeletion || o.First > 0 {
		return withJournal(ctx, c, o.from, options, func(j objects.Journal) error {
			if j.Keys = given.Keys(); hasMoment {
				return objects.RecoverAt(ctx, j, o.at, o.Request, c.OutOrStdout())
			}
			return o.Recover(ctx, j, c.OutOrStdout())
		})
	}
	b, err := open(ctx, o.from, options)
	if err != nil {
		return err
	}
	defer b.Close()
	source := objects.Source{Read: b.Read, Log: c.ErrOrStderr()}
	if source.Scratch, err = b.Scratch(); err != nil {
		return err
	}
	// Most objects need no key, and those that do are reported.
	archived, err := b.Encryption()
	if err != nil {
		fmt.Fprintf(source.Log, "WARNING: %s.\n", keyspace.Printable(err.Error()))
	}
	source.Keys = append(archived.Keys(), given.Keys()...)
	return objects.Recover(ctx, source, o.Request, c.OutOrStdout())
}
