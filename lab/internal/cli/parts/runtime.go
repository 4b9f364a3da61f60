package parts

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"

	"github.com/openshift/cluster-etcd-operator/lab/internal/host/hostinit"
	"github.com/openshift/cluster-etcd-operator/lab/internal/host/images"
)

var toInstall = regexp.MustCompile(`(?m)^Inst (\S+) `)

// BaseRoot returns the tree from which the base image is made. Only a machine without apt has to lend its own files.
func BaseRoot(folder string) string {
	root := filepath.Join(string(hostinit.RuntimeOf(folder)), "base")
	if _, err := os.Stat(root); err != nil {
		return "/"
	}
	return root
}

// collectRuntime unpacks the distribution's packages of the container runtime and of the base image. That needs no root,
// installs nothing and starts no service. Without apt the directory stays empty, and hosts use what is installed.
func collectRuntime(ctx context.Context, _, target string) error {
	if err := errors.Join(os.RemoveAll(target), os.MkdirAll(target, 0o755)); err != nil {
		return err
	}
	if _, err := exec.LookPath("apt-get"); err != nil {
		return nil
	}
	scratch, err := os.MkdirTemp("", "etcdlab-runtime-")
	if err != nil {
		return err
	}
	defer os.RemoveAll(scratch)
	if err := os.MkdirAll(filepath.Join(scratch, "lists", "partial"), 0o755); err != nil {
		return err
	}
	if _, err := apt(ctx, scratch, "update"); err != nil {
		return err
	}
	if err := unpack(ctx, scratch, target, hostinit.RuntimePackages); err != nil {
		return err
	}
	// With an empty status file, apt takes no library for installed.
	return unpack(ctx, scratch, filepath.Join(target, "base"), images.BasePackages, "-o", "Dir::State::status="+os.DevNull)
}

// apt runs apt-get with its lists and downloads in scratch.
func apt(ctx context.Context, scratch string, arguments ...string) (string, error) {
	private := []string{"-q", "-o", "Dir::State::lists=" + scratch + "/lists", "-o", "Dir::Cache=" + scratch, "-o", "Debug::NoLocking=1"}
	command := exec.CommandContext(ctx, "apt-get", append(private, arguments...)...)
	command.Dir = scratch
	output, err := command.CombinedOutput()
	if err != nil {
		return "", fmt.Errorf("download the hosts' packages: apt-get %s: %w\n%s", arguments[0], err, output)
	}
	return string(output), nil
}

// unpack extracts packages into target, with those of their dependencies that are not installed.
func unpack(ctx context.Context, scratch, target string, packages []string, options ...string) error {
	plan, err := apt(ctx, scratch, slices.Concat([]string{"install", "--simulate", "--no-install-recommends"}, options, packages)...)
	if err != nil {
		return err
	}
	download := slices.Concat([]string{"download"}, options, packages)
	for _, match := range toInstall.FindAllStringSubmatch(plan, -1) {
		download = append(download, match[1])
	}
	if _, err := apt(ctx, scratch, download...); err != nil {
		return err
	}
	// A valid pattern gives no error.
	archives, _ := filepath.Glob(filepath.Join(scratch, "*.deb"))
	for _, archive := range archives {
		if output, err := exec.CommandContext(ctx, "dpkg-deb", "-x", archive, target).CombinedOutput(); err != nil {
			return fmt.Errorf("unpack %s: %w\n%s", filepath.Base(archive), err, output)
		}
		if err := os.Remove(archive); err != nil {
			return err
		}
	}
	return nil
}
