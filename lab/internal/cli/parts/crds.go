package parts

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
)

// crds are the resources that a cluster with an etcd operator and the Machine
// API has, by folder of the module github.com/openshift/api.
var crds = map[string][]string{
	"config/v1":         {"apiservers", "clusteroperators", "clusterversions", "infrastructures", "networks", "featuregates"},
	"config/v1alpha1":   {"backups"},
	"operator/v1":       {"etcds", "kubeapiservers"},
	"operator/v1alpha1": {"etcdbackups"},
	"machine/v1":        {"controlplanemachinesets"},
	"machine/v1beta1":   {"machines", "machinesets", "machinehealthchecks"},
}

// variants of a CRD file that a self-managed cluster with default features gets, the best first. The CRDs of backups are a
// preview, which the lab always installs.
var variants = []string{"-Default", "-SelfManagedHA", "", "-TechPreviewNoUpgrade"}

// DefaultAPI is the oldest release of OpenShift that the operator supports.
const DefaultAPI = "4.21"

const apiModule = "github.com/openshift/api"

// apiVersions has the version of apiModule for each release. Empty is the one that the operator is built with.
var apiVersions = map[string]string{
	DefaultAPI: "v0.0.0-20251124235416-c11dd82e305c",
	"4.22":     "v0.0.0-20260408160412-464776f95207",
	"vendored": "",
}

// ProvideAPI collects the CRDs and feature gates of a release below the folder of parts, and returns their directory.
func ProvideAPI(ctx context.Context, folder, release string) (string, error) {
	version, known := apiVersions[release]
	if !known {
		return "", fmt.Errorf("no CRDs of %q; there are %s", release, strings.Join(slices.Sorted(maps.Keys(apiVersions)), ", "))
	}
	repository, err := Repository()
	if err != nil {
		return "", err
	}
	target := filepath.Join(folder, "api-"+release)
	return target, collectAPI(ctx, repository, version, target)
}

func collectDefaultAPI(ctx context.Context, repository, target string) error {
	return collectAPI(ctx, repository, apiVersions[DefaultAPI], filepath.Dir(target))
}

// collectAPI fills the directories crds, featuregates and techpreview. The last has the etcd resource with the quota.
func collectAPI(ctx context.Context, repository, version, target string) error {
	module, err := findModule(ctx, filepath.Join(repository, "lab"), apiModule, version)
	if err != nil {
		return err
	}
	var files []string
	for folder, resources := range crds {
		for _, resource := range resources {
			file, err := findCRD(filepath.Join(module, folder, "zz_generated.crd-manifests"), resource, variants...)
			if err != nil {
				return err
			}
			files = append(files, file)
		}
	}
	preview, err := findCRD(filepath.Join(module, "operator/v1/zz_generated.crd-manifests"), "etcds", "-TechPreviewNoUpgrade", "")
	if err != nil {
		return err
	}
	gates, err := filepath.Glob(filepath.Join(module, "payload-manifests", "featuregates", "*-SelfManagedHA-Default.yaml"))
	if err != nil {
		return fmt.Errorf("look for the feature gates: %w", err)
	}
	if len(gates) != 1 {
		return fmt.Errorf("want one file of default feature gates, found %d", len(gates))
	}
	return errors.Join(copyAll(files, filepath.Join(target, "crds")), copyAll(gates, filepath.Join(target, "featuregates")),
		copyAll([]string{preview}, filepath.Join(target, "techpreview")))
}

// findModule downloads a module and returns its directory. Without a version, it is the one that the module in dir requires.
func findModule(ctx context.Context, dir, module, version string) (string, error) {
	if version != "" {
		// Outside of any module, so that no go.sum changes.
		dir, module = os.TempDir(), module+"@"+version
	}
	command := exec.CommandContext(ctx, "go", "mod", "download", "-json", module)
	command.Dir = dir
	output, failed := command.Output()
	var found struct{ Dir, Error string }
	if err := errors.Join(failed, json.Unmarshal(output, &found)); err != nil {
		return "", fmt.Errorf("download the module %s: %w: %s", module, err, found.Error)
	}
	return found.Dir, nil
}

func findCRD(folder, resource string, variants ...string) (string, error) {
	for _, variant := range variants {
		matches, err := filepath.Glob(filepath.Join(folder, "*_"+resource+variant+".crd.yaml"))
		if err != nil {
			return "", fmt.Errorf("look for the CRD of %s: %w", resource, err)
		}
		if len(matches) == 1 {
			return matches[0], nil
		}
	}
	return "", fmt.Errorf("no CRD of %s in %s", resource, folder)
}

func collectManifests(_ context.Context, repository, target string) error {
	files, err := filepath.Glob(filepath.Join(repository, "manifests", "*.yaml"))
	if err != nil {
		return fmt.Errorf("list the operator's manifests: %w", err)
	}
	if len(files) == 0 {
		return errors.New("the repository has no manifests/*.yaml")
	}
	return copyAll(files, target)
}

// copyAll makes target a folder with copies of files and nothing else.
func copyAll(files []string, target string) error {
	if err := os.RemoveAll(target); err != nil {
		return fmt.Errorf("remove old files: %w", err)
	}
	if err := os.MkdirAll(target, 0o755); err != nil {
		return fmt.Errorf("make folder: %w", err)
	}
	for _, file := range files {
		data, err := os.ReadFile(file)
		if err != nil {
			return fmt.Errorf("copy %s: %w", filepath.Base(file), err)
		}
		if err := os.WriteFile(filepath.Join(target, filepath.Base(file)), data, 0o644); err != nil {
			return fmt.Errorf("copy %s: %w", filepath.Base(file), err)
		}
	}
	return nil
}
