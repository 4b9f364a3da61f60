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
)

var toInstall = regexp.MustCompile(`(?m)^Inst (\S+) `)

// collectRuntime unpacks the distribution's packages of the container runtime, and the libraries that this machine lacks. That
// needs no root, installs nothing and starts no service. Without apt the directory stays empty, and hosts use what is installed.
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
	apt := func(arguments ...string) (string, error) {
		private := []string{"-q", "-o", "Dir::State::lists=" + scratch + "/lists", "-o", "Dir::Cache=" + scratch, "-o", "Debug::NoLocking=1"}
		command := exec.CommandContext(ctx, "apt-get", append(private, arguments...)...)
		command.Dir = scratch
		output, err := command.CombinedOutput()
		if err != nil {
			return "", fmt.Errorf("download the container runtime: apt-get %s: %w\n%s", arguments[0], err, output)
		}
		return string(output), nil
	}
	if _, err := apt("update"); err != nil {
		return err
	}
	plan, err := apt(append([]string{"install", "--simulate", "--no-install-recommends"}, hostinit.RuntimePackages...)...)
	if err != nil {
		return err
	}
	packages := slices.Clone(hostinit.RuntimePackages)
	for _, match := range toInstall.FindAllStringSubmatch(plan, -1) {
		packages = append(packages, match[1])
	}
	if _, err := apt(append([]string{"download"}, packages...)...); err != nil {
		return err
	}
	// A valid pattern gives no error.
	archives, _ := filepath.Glob(filepath.Join(scratch, "*.deb"))
	for _, archive := range archives {
		if output, err := exec.CommandContext(ctx, "dpkg-deb", "-x", archive, target).CombinedOutput(); err != nil {
			return fmt.Errorf("unpack %s: %w\n%s", filepath.Base(archive), err, output)
		}
	}
	return nil
}
