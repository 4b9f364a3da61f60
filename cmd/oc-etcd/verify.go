package main

import (
	"context"
	"fmt"
	"io"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/openshift/cluster-etcd-operator/cmd/cli/rebuild"
	"github.com/openshift/cluster-etcd-operator/internal/backupfile"
	"github.com/openshift/cluster-etcd-operator/internal/objects"
)

func verifyCommand() *cobra.Command {
	command := &cobra.Command{
		Use:   "verify BACKUP",
		Short: "Check that a copy of a backup is complete and intact",
		Long: `Check that a copy of a backup is complete and intact: its hashes, the structure of its database, and that it has
the keys for its encrypted objects. The exit status is 1 if it is not. A restore chooses and checks a backup in the
same way. It also says whether the backup is enough to restore a cluster on new hosts, and until when.
Only with --at or --revision does it read the journal: then it checks the backup of that moment.`,
		Args: cobra.ExactArgs(1),
	}
	return readingBackups(command, true, func(ctx context.Context, open opener, arguments []string) error {
		b, err := open(arguments[0])
		if err != nil {
			return err
		}
		defer b.Close()
		found, parts, err := verify(ctx, b, command.ErrOrStderr())
		if err != nil {
			return err
		}
		report := fmt.Sprintf("%s is intact: %d keys at revision %d.\n", b.Name(), found.Keys, found.Revision)
		if found.Encrypted > 0 {
			report += fmt.Sprintf("The backup has the keys for %d encrypted objects.\n", found.Encrypted)
		}
		if found.KMS > 0 {
			report += fmt.Sprintf("WARNING: a KMS encrypted %d objects. They are lost if its key is deleted.\n", found.KMS)
		}
		if b.Archive == "" {
			report += "Only the snapshot was checked: there is no static_kuberesources_*.tar.gz beside it.\n"
		}
		_, err = fmt.Fprint(command.OutOrStdout(), report+parts.Report(time.Now()))
		return err
	})
}

func verify(ctx context.Context, b *backupfile.Backup, log io.Writer) (objects.Summary, *rebuild.Parts, error) {
	found, parts, err := rebuild.Read(ctx, b, log)
	if err == nil && len(found.Locked) > 0 {
		err = fmt.Errorf("%s is intact, but the backup lacks the encryption keys for %s: "+
			"put its own static_kuberesources_*.tar.gz beside the snapshot", b.Name(), strings.Join(found.Locked, ", "))
	}
	return found, parts, err
}
