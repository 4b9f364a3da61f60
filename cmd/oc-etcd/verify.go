package main

import (
	"context"
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"github.com/openshift/cluster-etcd-operator/internal/objects"
)

func verifyCommand() *cobra.Command {
	command := &cobra.Command{
		Use:   "verify BACKUP",
		Short: "Check that a copy of a backup is complete and intact",
		Long: `Check that a copy of a backup is complete and intact: its hashes, the structure of its database, and that it has
the keys for its encrypted objects. The exit status is 1 if it is not. A restore chooses and checks a backup in the
same way.`,
		Args: cobra.ExactArgs(1),
	}
	return readingBackups(command, func(ctx context.Context, open opener, arguments []string) error {
		b, err := open(arguments[0])
		if err != nil {
			return err
		}
		defer b.Close()
		scratch, err := b.Scratch()
		if err != nil {
			return err
		}
		// Check reports a damaged archive, and Verify the keys that are missing.
		encryption, _ := b.Encryption()
		found, err := objects.Verify(ctx, objects.Source{Read: b.Check, Scratch: scratch, Keys: encryption.Keys(), Log: command.ErrOrStderr()})
		switch {
		case err != nil:
			return err
		case len(found.Locked) > 0:
			return fmt.Errorf("%s is intact, but the backup lacks the encryption keys for %s: "+
				"put its own static_kuberesources_*.tar.gz beside the snapshot", b.Name(), strings.Join(found.Locked, ", "))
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
		_, err = fmt.Fprint(command.OutOrStdout(), report)
		return err
	})
}
