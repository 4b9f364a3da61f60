package parts

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"time"
)

// part is one program, or a folder of files.
type part struct {
	// name is the file's or folder's name in the folder of parts.
	name string
	// program is the package that is built, as the go command takes it.
	program string
	// collect makes the part in another way, such as by copying files.
	collect func(ctx context.Context, repository, target string) error
	// version is that of the module which collect takes, if go.mod does not name it.
	version string
	// sources are the folders of this repository that the part is made from.
	sources []string
	// early says that collect needs no Go module, and runs while the programs are compiled.
	early bool
}

// all are the parts that every lab needs. Their programs come from one module:
// with one set of versions, each package is compiled once.
var all = []part{
	{name: "labhost", program: "./cmd/labhost", sources: []string{"lab"}},
	{name: "etcd", collect: collectEtcd, version: DefaultEtcd},
	{name: "etcd-member", program: "github.com/openshift/cluster-etcd-operator/cmd/etcd-member", sources: []string{"cmd/etcd-member", "cmd/cli/version", "internal", "pkg"}},
	{name: "kubernetes", program: "./cmd/kubernetes", sources: []string{"lab/cmd/kubernetes"}},
	{name: "labmachines", program: "./cmd/labmachines", sources: []string{"lab/cmd/labmachines", "lab/internal/cluster/control", "lab/internal/cluster/provider", "lab/internal/cluster/twins"}},
	{name: "crds", collect: collectDefaultAPI, version: apiVersions[DefaultAPI]},
	{name: "manifests", collect: collectManifests, sources: []string{"manifests"}},
	{name: "image", collect: collectImage, sources: []string{"Dockerfile", "manifests", "bindata"}},
	{name: "runtime", collect: collectRuntime, sources: []string{"lab/internal/host/images/base.go"}, early: true},
}

// machineSet needs older versions, so that nearly all of it is compiled again.
var machineSet = part{name: "machineset", program: "github.com/openshift/cluster-control-plane-machine-set-operator/cmd/control-plane-machine-set-operator"}

// tags has the tag that hides Kubernetes from `go vet ./...` and `go test ./...`,
// which would compile all of it.
const tags = "kubernetes"

// CompilerFlags leave inlining and debug information out of Kubernetes' modules.
// They are those of hack/go.mk, so that what make has compiled is used again.
const CompilerFlags = "-gcflags=k8s.io/...=-l -dwarf=false"

// The kubelet parses its own version and refuses the default.
const ldflags = "-s -w -X k8s.io/component-base/version.gitVersion=v1.36.8" +
	" -X k8s.io/component-base/version.gitMajor=1 -X k8s.io/component-base/version.gitMinor=36"

// versionVariable is VERSION_VARIABLE of hack/go.mk. Of the parts, only etcd-member has it.
const versionVariable = "github.com/openshift/cluster-etcd-operator/cmd/cli/version.version"

// describe returns the version of the checkout, as the Makefile does.
func describe(ctx context.Context, repository string) string {
	output, err := exec.CommandContext(ctx, "git", "-C", repository, "describe", "--tags", "--always", "--dirty").Output()
	if err != nil {
		return "unknown"
	}
	return strings.TrimSpace(string(output))
}

// Folder is where the parts of the repository are kept.
func Folder(repository string) string { return filepath.Join(repository, "bin", "lab") }

// ErrNoRepository is returned where there is nothing to build from.
var ErrNoRepository = errors.New("not inside a checkout of cluster-etcd-operator")

// Repository is the checkout that this process or its program is in.
func Repository() (string, error) {
	executable, err := os.Executable()
	if err != nil {
		return "", fmt.Errorf("find this program: %w", err)
	}
	repository, err := FindRepository(".")
	if err != nil {
		return FindRepository(filepath.Dir(executable))
	}
	return repository, nil
}

// FindRepository looks for the checkout that start, a folder, is in.
func FindRepository(start string) (string, error) {
	dir, err := filepath.Abs(start)
	if err != nil {
		return "", fmt.Errorf("find the repository: %w", err)
	}
	for {
		if _, err := os.Stat(filepath.Join(dir, "lab", "go.mod")); err == nil {
			return dir, nil
		}
		parent := filepath.Dir(dir)
		if parent == dir {
			return "", fmt.Errorf("%w: %s", ErrNoRepository, start)
		}
		dir = parent
	}
}

// Build brings the parts that every lab needs up to date and returns their
// folder. It says on progress what it builds and how far it is.
func Build(ctx context.Context, repository string, progress io.Writer) (string, error) {
	return Folder(repository), bring(ctx, repository, "lab", all, progress)
}

// BuildMachineSet brings the operator of ControlPlaneMachineSets up to date.
func BuildMachineSet(ctx context.Context, repository string, progress io.Writer) error {
	return bring(ctx, repository, "lab/cmd/machineset", []part{machineSet}, progress)
}

// bring makes those parts that are not up to date. module is the folder of the Go
// module that has their versions.
func bring(ctx context.Context, repository, module string, parts []part, progress io.Writer) error {
	folder := Folder(repository)
	if err := os.MkdirAll(folder, 0o755); err != nil {
		return fmt.Errorf("make folder of parts: %w", err)
	}
	version, err := exec.CommandContext(ctx, "go", "env", "GOVERSION", "GOFIPS140").Output()
	if err != nil {
		return fmt.Errorf("ask go for its version (is Go installed?): %w", err)
	}
	keys := map[string]string{}
	release := describe(ctx, repository)
	var programs, early, files []part
	for _, p := range parts {
		key, err := p.key(repository, module, string(version))
		if err != nil {
			return err
		}
		if p.name == "etcd-member" {
			key += " " + release
		}
		if upToDate(filepath.Join(folder, p.name), key) {
			continue
		}
		keys[p.name] = key
		switch {
		case p.collect == nil:
			programs = append(programs, p)
		case p.early:
			early = append(early, p)
		default:
			files = append(files, p)
		}
	}
	collected := make(chan error, 1)
	go func() { collected <- collect(ctx, repository, early) }()
	if len(programs) > 0 {
		err = build(ctx, filepath.Join(repository, module), folder, release, programs, progress)
	}
	if err := errors.Join(err, <-collected); err != nil {
		return err
	}
	// After the programs: modules that files are copied from are downloaded then.
	if err := collect(ctx, repository, files); err != nil {
		return err
	}
	for name, key := range keys {
		if err := os.WriteFile(keyFile(filepath.Join(folder, name)), []byte(key), 0o644); err != nil {
			return fmt.Errorf("note what %s was made from: %w", name, err)
		}
	}
	return nil
}

func collect(ctx context.Context, repository string, parts []part) error {
	for _, p := range parts {
		if err := p.collect(ctx, repository, filepath.Join(Folder(repository), p.name)); err != nil {
			return err
		}
	}
	return nil
}

func upToDate(target, key string) bool {
	if _, err := os.Stat(target); err != nil {
		return false
	}
	old, err := os.ReadFile(keyFile(target))
	return err == nil && string(old) == key
}

// keyFile holds the key that target was made with.
func keyFile(target string) string {
	return filepath.Join(filepath.Dir(target), "."+filepath.Base(target)+".key")
}

// build builds programs with one command, so that no core waits while one of them
// is linked.
func build(ctx context.Context, module, folder, release string, programs []part, progress io.Writer) error {
	// To a folder of its own: the old programs may be running.
	fresh, err := os.MkdirTemp(folder, ".new-")
	if err != nil {
		return fmt.Errorf("make folder for new programs: %w", err)
	}
	defer os.RemoveAll(fresh)
	arguments := []string{"build", "-v", "-trimpath", "-tags", tags, CompilerFlags, "-o", fresh,
		"-ldflags", ldflags + " -X " + versionVariable + "=" + release}
	var names []string
	for _, p := range programs {
		arguments = append(arguments, p.program)
		names = append(names, p.name)
	}
	began := time.Now()
	fmt.Fprintln(progress, "building "+strings.Join(names, ", "))
	command := exec.CommandContext(ctx, "go", arguments...)
	command.Dir = module
	// As in hack/go.mk.
	command.Env = append(os.Environ(), "GOGC=off", "GOMEMLIMIT=2GiB")
	output := &counter{last: "starting"}
	command.Stdout, command.Stderr = output, output
	stop := output.report(progress)
	err = command.Run()
	stop()
	if err != nil {
		return fmt.Errorf("build %s: %w\n%s", strings.Join(names, ", "), err, strings.Join(output.problems, "\n"))
	}
	for _, p := range programs {
		if err := os.Rename(filepath.Join(fresh, path.Base(p.program)), filepath.Join(folder, p.name)); err != nil {
			return fmt.Errorf("build %s: %w", p.name, err)
		}
	}
	fmt.Fprintf(progress, "built in %s\n", time.Since(began).Round(time.Second))
	return nil
}

// key changes whenever the part must be made again: with Go or its FIPS module, the versions
// of the module, and the part's own sources.
func (p part) key(repository, module, version string) (string, error) {
	hash := sha256.New()
	fmt.Fprintln(hash, version, runtime.GOARCH, p.name, p.program, p.version, tags, CompilerFlags, ldflags)
	for _, file := range []string{"go.mod", "go.sum"} {
		data, err := os.ReadFile(filepath.Join(repository, module, file))
		if err != nil {
			return "", fmt.Errorf("read the versions of %s: %w", p.name, err)
		}
		hash.Write(data)
	}
	for _, folder := range p.sources {
		if err := addSources(hash, filepath.Join(repository, folder)); err != nil {
			return "", fmt.Errorf("read the sources of %s: %w", p.name, err)
		}
	}
	return hex.EncodeToString(hash.Sum(nil)), nil
}

// addSources feeds hash with the names and texts of a folder's sources.
func addSources(hash io.Writer, module string) error {
	return filepath.WalkDir(module, func(path string, entry fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		if entry.IsDir() {
			return skipFolder(module, path, entry)
		}
		if !isSource(entry.Name()) {
			return nil
		}
		data, err := os.ReadFile(path)
		if err != nil {
			return err
		}
		fmt.Fprintf(hash, "%s %d\n", strings.TrimPrefix(path, module), len(data))
		_, err = hash.Write(data)
		return err
	})
}

func skipFolder(module, path string, entry fs.DirEntry) error {
	if path == module {
		return nil
	}
	// go.sum or vendor/modules.txt stand for what is vendored.
	if slices.Contains([]string{"vendor", "bin", ".git", "testdata", "docs", "test"}, entry.Name()) {
		return filepath.SkipDir
	}
	if _, err := os.Stat(filepath.Join(path, "go.mod")); err == nil {
		return filepath.SkipDir
	}
	return nil
}

func isSource(name string) bool {
	switch filepath.Ext(name) {
	case "":
		return name == "Dockerfile" || name == "image-references"
	case ".go":
		return !strings.HasSuffix(name, "_test.go")
	case ".mod", ".sum", ".yaml":
		return true
	}
	return false
}
