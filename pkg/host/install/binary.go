package install

import (
	"bytes"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/openshift/cluster-etcd-operator/internal/backupfile"
	"github.com/openshift/cluster-etcd-operator/pkg/host/files"
)

// Names in etcd-host and its bin directory. The command of container etcd in bindata/etcd/pod.yaml uses them too (rule R13.11).
const (
	binaryFile     = "etcd-member"
	previousSuffix = ".previous"
	// startedByFile has the SHA-256 of the last binary that has started etcd, in hexadecimal.
	startedByFile = "started-by"
	// pendingFile exists from the start of the container until etcd-member starts etcd, or decides not to.
	pendingFile = "start-pending"
)

// Binary brings a build of etcd-member to the host, and changes nothing else.
func Binary(ctx context.Context, resources, binary string) error {
	lock, err := files.Lock(resources)
	if err != nil {
		return fmt.Errorf("wait for other installers: %w", err)
	}
	defer lock.Close()
	return Config{Resources: resources, Program: binary}.installProgram(ctx)
}

// installProgram brings this binary to the host, also under the name of the command that it wraps.
func (c Config) installProgram(ctx context.Context) error {
	host := filepath.Join(c.Resources, hostFolder)
	path := filepath.Join(host, "bin", binaryFile)
	next, err := os.ReadFile(c.Program)
	if err == nil {
		err = files.Make(c.Resources, filepath.Dir(path))
	}
	if err == nil {
		err = keepPrevious(ctx, host, next)
	}
	if err == nil {
		err = files.Replace(ctx, path, next)
	}
	if err != nil {
		return fmt.Errorf("install etcd-member: %w", err)
	}
	if err := os.Symlink(binaryFile, filepath.Join(host, "bin", "etcdctl")); !errors.Is(err, fs.ErrExist) {
		return err
	}
	return nil
}

// keepPrevious saves the host's binary before another one replaces it, if it has started etcd. A build restarts no member, so
// several may come and go without ever running; the one that has worked outlasts them.
func keepPrevious(ctx context.Context, host string, next []byte) error {
	path := filepath.Join(host, "bin", binaryFile)
	current, err := os.ReadFile(path)
	if errors.Is(err, fs.ErrNotExist) {
		current = next
	} else if err != nil {
		return err
	}
	// Without the record no binary counts as having worked.
	startedBy, _ := os.ReadFile(filepath.Join(host, startedByFile))
	worked := string(startedBy) == fmt.Sprintf("%x\n", sha256.Sum256(current))
	if files.Exists(path+previousSuffix) && (!worked || bytes.Equal(current, next)) {
		return nil
	}
	return files.Replace(ctx, path+previousSuffix, current)
}

// NoteStarted records in etcd-host that a binary is about to become etcd.
func NoteStarted(ctx context.Context, host, binary string) error {
	sum, err := Checksum(binary)
	if err == nil {
		err = files.Replace(ctx, filepath.Join(host, startedByFile), []byte(sum+"\n"))
	}
	return errors.Join(err, NoteHeld(host))
}

// NoteHeld records in etcd-host that etcd-member has not failed, although it may not start etcd. The previous binary must not
// override such a decision.
func NoteHeld(host string) error {
	if err := os.Remove(filepath.Join(host, pendingFile)); !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	return nil
}

// Checksum returns the SHA-256 of a file, in hexadecimal.
func Checksum(path string) (string, error) {
	file, err := backupfile.DescribeFile(path)
	return file.SHA256, err
}
