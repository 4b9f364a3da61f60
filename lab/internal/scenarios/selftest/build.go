package selftest

import (
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"slices"

	"github.com/openshift/cluster-etcd-operator/lab/internal/cli/parts"
)

// Build builds the operator that the entry breaks, as the file target.
func (e Entry) Build(ctx context.Context, repository, target string) error {
	return e.build(ctx, repository, "-ldflags", "-s -w", "-o", target, "./cmd/cluster-etcd-operator")
}

// Compile compiles the packages that the entry changes.
func (e Entry) Compile(ctx context.Context, repository string) error {
	packages := map[string]bool{}
	for _, c := range e.Changes {
		folder, _ := c.split()
		packages["./"+folder] = true
	}
	return e.build(ctx, repository, slices.Sorted(maps.Keys(packages))...)
}

// build runs the go command with an overlay: it reads the broken texts in the place of
// those in the repository.
func (e Entry) build(ctx context.Context, repository string, arguments ...string) error {
	broken, err := e.sources(repository)
	if err != nil {
		return err
	}
	scratch, err := os.MkdirTemp("", "etcdlab-selftest-")
	if err != nil {
		return err
	}
	defer os.RemoveAll(scratch)
	replace := map[string]string{}
	for file, text := range broken {
		own := filepath.Join(scratch, fmt.Sprintf("%d-%s", len(replace), path.Base(file)))
		if err := os.WriteFile(own, []byte(text), 0o600); err != nil {
			return err
		}
		replace[filepath.Join(repository, filepath.FromSlash(file))] = own
	}
	data, err := json.Marshal(map[string]any{"Replace": replace})
	if err != nil {
		return err
	}
	overlay := filepath.Join(scratch, "overlay.json")
	if err := os.WriteFile(overlay, data, 0o600); err != nil {
		return err
	}
	command := exec.CommandContext(ctx, "go", append([]string{"build", "-trimpath", parts.CompilerFlags, "-overlay", overlay}, arguments...)...)
	command.Dir = repository
	if output, err := command.CombinedOutput(); err != nil {
		return fmt.Errorf("build an operator that breaks %s: %w\n%s", e.Rule, err, output)
	}
	return nil
}
