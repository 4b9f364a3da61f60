package backup

import (
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"

	"filippo.io/age"

	"github.com/openshift/cluster-etcd-operator/internal/backupfile"
	"github.com/openshift/cluster-etcd-operator/internal/offsite"
	decide "github.com/openshift/cluster-etcd-operator/pkg/decide/backup"
	"github.com/openshift/cluster-etcd-operator/pkg/host/files"
)

// encrypted ends the name of a file that was encrypted for somebody's key.
const encrypted = ".age"

// scratch has the plain files until they are encrypted. Nothing that can be read comes to the place of the backup.
const scratch = "/var/tmp"

// checkEncryption refuses a backup that this process may not encrypt.
func (c Config) checkEncryption() error {
	if len(c.EncryptFor) == 0 {
		return nil
	}
	return offsite.CheckFIPS()
}

// hide has the plain files written without a name. So nobody finds them, and nothing is left when this program ends, however that happens.
func (t *taking) hide() error {
	s, err := t.situation(t.from, scratch, nil)
	if err != nil {
		return err
	}
	// It may be the disk that etcd writes to.
	need := (1 + decide.Free) * t.from.database
	if t.manifest.Scheduled {
		need = s.Needs(1)
	}
	if s.Disk.Free < need {
		return fmt.Errorf("%s has %d MiB free, and encrypting a backup needs %d MiB", scratch, s.Disk.Free>>20, need>>20+1)
	}
	for _, path := range []*string{&t.resources, &t.snapshot} {
		file, err := os.CreateTemp(scratch, "etcd-backup-")
		if err != nil {
			return err
		}
		t.hidden = append(t.hidden, file)
		if err := os.Remove(file.Name()); err != nil {
			return err
		}
		*path = fmt.Sprintf("/proc/self/fd/%d", file.Fd())
	}
	return nil
}

func (t *taking) forgetHidden() {
	for _, file := range t.hidden {
		_ = file.Close()
	}
}

// encrypt writes the files for whoever has one of the keys. The manifest stays as it is: it describes them as they are read again.
func (t *taking) encrypt() error {
	if len(t.EncryptFor) == 0 {
		return nil
	}
	for plain, name := range map[string]*string{t.resources: &t.result.Resources, t.snapshot: &t.result.Snapshot} {
		sum := sha256.New()
		*name += encrypted
		err := t.write(filepath.Join(t.work, *name), func(to io.Writer) error {
			file, err := os.Open(plain)
			if err != nil {
				return err
			}
			defer file.Close()
			sealed, err := age.Encrypt(io.MultiWriter(to, sum), t.EncryptFor...)
			if err != nil {
				return err
			}
			_, err = io.Copy(sealed, file)
			return errors.Join(err, sealed.Close())
		})
		if err != nil {
			return err
		}
		got, err := backupfile.DescribeFile(filepath.Join(t.work, *name))
		if err == nil && got.SHA256 != hex.EncodeToString(sum.Sum(nil)) {
			err = fmt.Errorf("%s differs from what was written", *name)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// has reports whether a folder has a file of a backup, encrypted or not.
func has(folder, name string) bool {
	return files.Exists(filepath.Join(folder, name)) || files.Exists(filepath.Join(folder, name+encrypted))
}
