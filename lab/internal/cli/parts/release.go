package parts

import (
	"context"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
)

// BuildRelease builds the operator and etcd-member of a commit in the repository's history, unless that was done before, and
// returns their directory.
func BuildRelease(ctx context.Context, folder, commit string, progress io.Writer) (string, error) {
	target := filepath.Join(folder, "release-"+commit)
	if _, err := os.Stat(target); err == nil {
		return target, nil
	}
	repository, err := Repository()
	if err != nil {
		return "", err
	}
	fmt.Fprintf(progress, "building the operator of commit %s\n", commit)
	scratch, err := os.MkdirTemp(folder, ".new-")
	if err != nil {
		return "", err
	}
	defer os.RemoveAll(scratch)
	for _, words := range [][]string{
		{"git", "-C", repository, "archive", "--output=" + filepath.Join(scratch, "source.tar"), commit},
		{"tar", "-xf", "source.tar"},
		{"go", "build", "-trimpath", "-buildvcs=false", CompilerFlags, "-ldflags=-s -w", "-o", "bin/", "./cmd/cluster-etcd-operator", "./cmd/etcd-member"},
	} {
		command := exec.CommandContext(ctx, words[0], words[1:]...)
		command.Dir = scratch
		if output, err := command.CombinedOutput(); err != nil {
			return "", fmt.Errorf("build commit %s (a shallow clone needs `git fetch --unshallow`): %s: %w\n%s", commit, words[0], err, output)
		}
	}
	return target, os.Rename(filepath.Join(scratch, "bin"), target)
}
