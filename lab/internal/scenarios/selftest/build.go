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

const operatorModule = "github.com/openshift/cluster-etcd-operator"

// Build builds the programs that a lab runs into the folder. The broken function may be part of any of them.
// All entries are compiled in and the linker picks the one of that index, so the next one needs no compiler.
func Build(ctx context.Context, entries []Entry, index int, repository, folder string) error {
	flags := "-s -w"
	for _, c := range entries[index].Changes {
		changed, _ := c.split()
		flags += fmt.Sprintf(" -X %s/%s.linkedEntry=%d", operatorModule, changed, index)
	}
	return build(ctx, entries, repository, ".", "-ldflags", flags, "-o", folder+"/", "./cmd/cluster-etcd-operator", "./cmd/etcd-member", "./cmd/oc-etcd")
}

// BuildSimulation builds one etcdsim for all entries. Its variable EntryVariable picks one by its index.
func BuildSimulation(ctx context.Context, entries []Entry, repository, target string) error {
	return build(ctx, entries, repository, "lab", "-ldflags", "-s -w", "-o", target, "./cmd/etcdsim")
}

// Compile compiles the packages that the entries change.
func Compile(ctx context.Context, entries []Entry, repository string) error {
	packages := map[string]bool{}
	for _, e := range entries {
		for _, c := range e.Changes {
			folder, _ := c.split()
			packages["./"+folder] = true
		}
	}
	return build(ctx, entries, repository, ".", slices.Sorted(maps.Keys(packages))...)
}

// build runs the go command in a module, with an overlay: it reads the broken texts in the place of those in the repository.
func build(ctx context.Context, entries []Entry, repository, module string, arguments ...string) error {
	broken, err := sources(repository, entries...)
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
	command.Dir = filepath.Join(repository, module)
	if output, err := command.CombinedOutput(); err != nil {
		return fmt.Errorf("build a broken operator: %w\n%s", err, output)
	}
	return nil
}
