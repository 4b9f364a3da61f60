package parts

import (
	"encoding/json"
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"
)

func write(t *testing.T, root, name, text string) {
	t.Helper()
	path := filepath.Join(root, name)
	if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
}

func TestAPartIsBuiltAgainWhenItsOwnSourcesOrVersionsChange(t *testing.T) {
	root := t.TempDir()
	p := part{name: "x", program: "./x", sources: []string{"module/x", "module/used"}}
	write(t, root, "module/used/used.go", "package used\n")
	write(t, root, "module/go.mod", "module x\n")
	write(t, root, "module/go.sum", "one\n")
	write(t, root, "module/x/main.go", "package main\n")
	key := func() string {
		t.Helper()
		key, err := p.key(root, "module", "go1")
		if err != nil {
			t.Fatal(err)
		}
		return key
	}
	last := key()
	if key() != last {
		t.Error("the key is not stable")
	}
	for _, change := range []struct {
		what, file string
		rebuilds   bool
	}{
		{"a source", "module/x/main.go", true},
		{"a version", "module/go.mod", true},
		{"a checksum", "module/go.sum", true},
		{"a new source", "module/x/pkg/new.go", true},
		{"a test", "module/x/main_test.go", false},
		{"a module below", "module/x/below/go.mod", false},
		{"a source of a module below", "module/x/below/main.go", false},
		{"a source of a folder that it uses", "module/used/used.go", true},
		{"a source beside", "module/beside/main.go", false},
	} {
		write(t, root, change.file, "changed\n")
		now := key()
		if (now != last) != change.rebuilds {
			t.Errorf("after a change of %s: rebuild is %t, want %t", change.what, now != last, change.rebuilds)
		}
		last = now
	}
}

func TestEveryPartNamesItsSources(t *testing.T) {
	repository, err := FindRepository(".")
	if err != nil {
		t.Fatal(err)
	}
	const own = "github.com/openshift/cluster-etcd-operator/"
	for _, p := range all {
		if !strings.HasPrefix(p.program, "./") {
			continue
		}
		for _, path := range list(t, filepath.Join(repository, "lab"), "list", "-tags", tags, "-deps", "-f", "{{.ImportPath}}", p.program) {
			folder, ours := strings.CutPrefix(path, own)
			if !ours || slices.ContainsFunc(p.sources, func(source string) bool { return strings.HasPrefix(folder+"/", source+"/") }) {
				continue
			}
			t.Errorf("%s is built from %s and would not be built again when that changes", p.name, folder)
		}
	}
}

// list runs the go command and returns the lines that it prints.
func list(t *testing.T, dir string, arguments ...string) []string {
	t.Helper()
	command := exec.CommandContext(t.Context(), "go", arguments...)
	command.Dir = dir
	output, err := command.Output()
	if err != nil {
		t.Fatal(err)
	}
	return strings.Fields(string(output))
}

// Otherwise hundreds of packages are compiled for the operator, and again for the
// lab.
func TestTheLabHasTheVersionsOfTheOperator(t *testing.T) {
	repository, err := FindRepository(".")
	if err != nil {
		t.Fatal(err)
	}
	operator, lab := versions(t, repository), versions(t, filepath.Join(repository, "lab"))
	shared := 0
	for module, want := range operator {
		got, uses := lab[module]
		if !uses {
			continue
		}
		shared++
		if got != want {
			t.Errorf("%s is %s in go.mod and %s in lab/go.mod", module, want, got)
		}
	}
	if shared == 0 {
		t.Error("found no module that both use")
	}
}

func TestTheLabHasTheCompilerFlagsOfMake(t *testing.T) {
	flags, err := os.ReadFile("../../../../hack/go.mk")
	if err != nil || !strings.Contains(string(flags), "'"+CompilerFlags+"'") {
		t.Errorf("hack/go.mk lacks %s (%v)", CompilerFlags, err)
	}
}

// versions returns what the go.mod of a folder requires.
func versions(t *testing.T, dir string) map[string]string {
	t.Helper()
	command := exec.CommandContext(t.Context(), "go", "mod", "edit", "-json")
	command.Dir = dir
	output, err := command.Output()
	if err != nil {
		t.Fatal(err)
	}
	var file struct {
		Require []struct{ Path, Version string }
	}
	if err := json.Unmarshal(output, &file); err != nil {
		t.Fatal(err)
	}
	versions := map[string]string{}
	for _, module := range file.Require {
		versions[module.Path] = module.Version
	}
	return versions
}

func TestSomebodyWhoWaitsHearsHowFarTheBuildIs(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var said strings.Builder
		c := &counter{}
		stop := c.report(&said)
		for _, text := range []string{
			"go: downloading k8s.io/api v0.36.6\nk8s.io/api/co",
			"re/v1\nk8s.io/api/apps/v1\n# lab/x\nx.go:1:2: undefined: y\n",
			"",
		} {
			if _, err := c.Write([]byte(text)); err != nil {
				t.Fatal(err)
			}
			time.Sleep(reportInterval)
			synctest.Wait()
		}
		stop()
		want := "   after 15s: 0 packages, last: downloading k8s.io/api v0.36.6\n" +
			"   after 30s: 2 packages, last: k8s.io/api/apps/v1\n   after 45s: 2 packages, last: k8s.io/api/apps/v1\n"
		if said.String() != want {
			t.Errorf("got:\n%swant:\n%s", said.String(), want)
		}
		if want := []string{"# lab/x", "x.go:1:2: undefined: y"}; !slices.Equal(c.problems, want) {
			t.Errorf("problems are %q, want %q", c.problems, want)
		}
	})
}

func TestTheLabSetsTheVersionAsMakeDoes(t *testing.T) {
	makefile, err := os.ReadFile("../../../../hack/go.mk")
	if err != nil || !strings.Contains(string(makefile), "VERSION_VARIABLE := "+versionVariable+"\n") {
		t.Errorf("hack/go.mk has another variable than %s (%v)", versionVariable, err)
	}
}

func TestTheRepositoryIsFoundFromBelow(t *testing.T) {
	root := t.TempDir()
	write(t, root, "lab/go.mod", "")
	write(t, root, "lab/internal/cli/view/x.go", "")
	if got, err := FindRepository(filepath.Join(root, "lab", "internal", "cli", "view")); err != nil || got != root {
		t.Errorf("found %q, %v", got, err)
	}
	if got, err := FindRepository(t.TempDir()); err == nil {
		t.Errorf("found %q where there is none", got)
	}
}

func TestTheVariantOfACRDThatASelfManagedClusterGets(t *testing.T) {
	folder := t.TempDir()
	for _, name := range []string{"0_machines-CustomNoUpgrade", "0_machines-Default", "0_backups", "0_pools-Hypershift", "0_pools-SelfManagedHA"} {
		write(t, folder, name+".crd.yaml", "")
	}
	for resource, want := range map[string]string{"machines": "0_machines-Default", "backups": "0_backups", "pools": "0_pools-SelfManagedHA"} {
		if got, err := findCRD(folder, resource, variants...); err != nil || filepath.Base(got) != want+".crd.yaml" {
			t.Errorf("%s: %q, %v", resource, got, err)
		}
	}
	if got, err := findCRD(folder, "nothing"); err == nil {
		t.Errorf("found %q for a resource without a CRD", got)
	}
}

func TestWhatSaysThatAVersionDoesNotExist(t *testing.T) {
	for output, want := range map[string]bool{
		"go: m@v3.99.0: invalid version: unknown revision v3.99.0":                             true,
		"go: m@v3.99.0: reading https://proxy.invalid/m/@v/v3.99.0.info: 404 Not Found":        true,
		"go: m@v3.99.0: reading https://proxy.invalid/m/@v/v3.99.0.info: 403 Forbidden":        true,
		"go: m@v3.6.4: reading https://proxy.invalid/m/@v/v3.6.4.info: 502 Bad Gateway":        false,
		"go: m@v3.6.4: Get \"https://proxy.invalid/m/@v/v3.6.4.info\": dial tcp: no such host": false,
	} {
		if got := refusedByProxy.MatchString(output); got != want {
			t.Errorf("%q: %t", output, got)
		}
	}
}

func TestTheFormOfAVersionOfEtcd(t *testing.T) {
	for version, good := range map[string]bool{
		"v3.6.4": true, "v3.10.12": true, "v3.7.0-alpha.0": true, "v3.6.5+27s": true, "v3.6.5+7s": false,
		"": false, "latest": false, "3.6.4": false, "v3.6": false, "v3.6.04": false, "v3.5.21": false, "v4.0.0": false, "v3.6.4 ": false,
		"v3.6.4/../x": false, "v3.99999999999999999999.0": false,
	} {
		if err := CheckEtcdVersion(version); (err == nil) != good || err != nil && !errors.Is(err, ErrEtcdVersion) {
			t.Errorf("%q: %v", version, err)
		}
	}
}

// Only the vendored CRDs accept nodeUID, and only those of 4.21 have a gate for the machine set's name prefix.
func TestEachReleaseHasItsOwnCRDs(t *testing.T) {
	folder := t.TempDir()
	for release, want := range map[string][2]bool{DefaultAPI: {false, true}, "4.22": {false, false}, "vendored": {true, false}} {
		directory, err := ProvideAPI(t.Context(), folder, release)
		if err != nil {
			t.Fatal(err)
		}
		has := func(pattern, text string) bool {
			files, _ := filepath.Glob(filepath.Join(directory, pattern))
			if len(files) != 1 {
				t.Fatalf("%s: %s matches %v", release, pattern, files)
			}
			content, err := os.ReadFile(files[0])
			return err == nil && strings.Contains(string(content), text)
		}
		if got := [2]bool{has("crds/*_etcds*", "nodeUID"), has("featuregates/*", "CPMSMachineNamePrefix")}; got != want || !has("techpreview/*", "backendQuotaGiB") {
			t.Errorf("%s: got %v, want %v and a quota", release, got, want)
		}
	}
	if _, err := ProvideAPI(t.Context(), folder, "4.20"); err == nil || !strings.Contains(err.Error(), "4.21, 4.22, vendored") {
		t.Errorf("an unknown release: %v", err)
	}
}
