package payload

import (
	"bytes"
	"context"
	_ "embed"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"text/template"
	"time"

	"golang.org/x/sync/errgroup"
	appsv1 "k8s.io/api/apps/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/apimachinery/pkg/util/yaml"
	"k8s.io/client-go/dynamic"
	"k8s.io/client-go/rest"
)

//go:embed objects.yaml
var objects string

// Version is the release that the lab pretends to be.
const Version = "5.0.0"

// Cluster is what the objects say about the cluster.
type Cluster struct {
	ID              string
	Name            string
	Version         string
	Topology        string
	APIServer       string
	MachineNetworks []string
	ServiceNetworks []string
	// ControlPlanes are those without the Arbiters.
	ControlPlanes int
	Arbiters      int
	Workers       int
	// InPlace: the only node is the host that the cluster began on.
	InPlace bool
	// Installed is a time in RFC 3339.
	Installed string
}

// Installer creates objects.
type Installer struct {
	client dynamic.Interface
	// parts holds the folder manifests, and api those with CRDs and feature gates.
	parts, api string
}

// NewInstaller returns an Installer for the API server of config, which should
// not limit the rate of requests.
func NewInstaller(config *rest.Config, parts, api string) (*Installer, error) {
	client, err := dynamic.NewForConfig(config)
	if err != nil {
		return nil, fmt.Errorf("make client: %w", err)
	}
	return &Installer{client: client, parts: parts, api: api}, nil
}

// Install creates everything, and returns when the CRDs are served.
func (i *Installer) Install(ctx context.Context, cluster Cluster) error {
	definitions, err := ReadFolder(filepath.Join(i.api, "crds"))
	if err != nil {
		return err
	}
	if err := i.define(ctx, definitions); err != nil {
		return err
	}
	rest, err := i.instances(cluster)
	if err != nil {
		return err
	}
	for _, object := range rest {
		if err := i.Create(ctx, object); err != nil {
			return err
		}
	}
	return nil
}

// define creates CRDs, and returns when they are served.
func (i *Installer) define(ctx context.Context, definitions []*unstructured.Unstructured) error {
	for _, definition := range definitions {
		unstructured.RemoveNestedField(definition.Object, "status")
	}
	// All at once: the API server takes a second over each to serve it.
	group, groupCtx := errgroup.WithContext(ctx)
	for _, definition := range definitions {
		group.Go(func() error {
			if err := i.Create(groupCtx, definition); err != nil {
				return err
			}
			return i.waitServed(groupCtx, definition)
		})
	}
	return group.Wait()
}

// Redefine replaces CRDs with those in a directory of the parts.
func (i *Installer) Redefine(ctx context.Context, directory string) error {
	definitions, err := ReadFolder(filepath.Join(i.api, directory))
	for _, definition := range definitions {
		_, failed := i.client.Resource(definitionResource).Apply(ctx, definition.GetName(), definition, metav1.ApplyOptions{FieldManager: "lab", Force: true})
		err = errors.Join(err, failed)
	}
	return err
}

// InstallNamespaces creates those of the manifests and no more: kubelets give up
// for a while on pods whose namespace is missing.
func (i *Installer) InstallNamespaces(ctx context.Context) error {
	manifests, err := ReadFolder(filepath.Join(i.parts, "manifests"))
	if err != nil {
		return err
	}
	for _, object := range manifests {
		if object.GetKind() != "Namespace" {
			continue
		}
		if err := i.Create(ctx, object); err != nil {
			return err
		}
	}
	return nil
}

func (i *Installer) instances(cluster Cluster) ([]*unstructured.Unstructured, error) {
	manifests, err := ReadFolder(filepath.Join(i.parts, "manifests"))
	if err != nil {
		return nil, err
	}
	gates, err := ReadFolder(filepath.Join(i.api, "featuregates"))
	if err != nil {
		return nil, err
	}
	for _, gate := range gates {
		if err := completeGates(gate, cluster.Version); err != nil {
			return nil, err
		}
	}
	own, err := cluster.Objects()
	if err != nil {
		return nil, err
	}
	return inOrder(slices.Concat(manifests, gates, own)), nil
}

// Objects are what the installer makes for the cluster, whatever the release has.
func (c Cluster) Objects() ([]*unstructured.Unstructured, error) {
	parsed, err := template.New("objects").Option("missingkey=error").Parse(objects)
	if err != nil {
		return nil, fmt.Errorf("parse objects: %w", err)
	}
	var text bytes.Buffer
	if err := parsed.Execute(&text, c); err != nil {
		return nil, fmt.Errorf("fill in objects: %w", err)
	}
	return decode(&text)
}

// notHere are kinds among the manifests that others read: package plane the
// Deployment, and package monitoring the rest.
var notHere = []string{"Deployment", "ServiceMonitor", "PrometheusRule"}

// inOrder puts namespaces before what may be in them. A release has dozens of
// components whose manifests refer to each other's namespaces; it tries again.
func inOrder(objects []*unstructured.Unstructured) []*unstructured.Unstructured {
	objects = slices.DeleteFunc(objects, func(o *unstructured.Unstructured) bool { return slices.Contains(notHere, o.GetKind()) })
	slices.SortStableFunc(objects, func(a, b *unstructured.Unstructured) int { return rank(a) - rank(b) })
	for _, object := range objects {
		if object.GetKind() == "ClusterOperator" {
			// What a version operator waits for, and leaves to the operator to write.
			unstructured.RemoveNestedField(object.Object, "status", "versions")
		}
	}
	return objects
}

func rank(object *unstructured.Unstructured) int {
	if object.GetKind() == "Namespace" {
		return 0
	}
	return 1
}

// grownUp are gates that later releases no longer list, since what they guarded is
// always there, and that the ControlPlaneMachineSet operator still asks for.
var grownUp = []any{map[string]any{"name": "CPMSMachineNamePrefix"}}

// completeGates fills in the version, which the release image leaves open, and
// the gates that are grownUp.
func completeGates(gate *unstructured.Unstructured, version string) error {
	entries, found, err := unstructured.NestedSlice(gate.Object, "status", "featureGates")
	if err != nil || !found {
		return fmt.Errorf("read feature gates: found %t: %w", found, err)
	}
	for _, entry := range entries {
		fields, ok := entry.(map[string]any)
		if !ok {
			return errors.New("read feature gates: an entry is no object")
		}
		fields["version"] = version
		enabled, _ := fields["enabled"].([]any)
		fields["enabled"] = append(enabled, grownUp...)
	}
	return unstructured.SetNestedSlice(gate.Object, entries, "status", "featureGates")
}

// CreateFolder creates the objects of all files in a folder.
func (i *Installer) CreateFolder(ctx context.Context, folder string) error {
	objects, err := ReadFolder(folder)
	if err != nil {
		return err
	}
	for _, object := range objects {
		if err := i.Create(ctx, object); err != nil {
			return err
		}
	}
	return nil
}

// Create creates object and then its status, if it has one. An object that
// exists is left as it is.
func (i *Installer) Create(ctx context.Context, object *unstructured.Unstructured) error {
	resource, _ := meta.UnsafeGuessKindToResource(object.GroupVersionKind())
	client := i.client.Resource(resource).Namespace(object.GetNamespace())
	name := object.GetKind() + " " + object.GetName()
	status, hasStatus := object.Object["status"]
	created, err := client.Create(ctx, object, metav1.CreateOptions{FieldManager: "lab"})
	if apierrors.IsAlreadyExists(err) {
		return nil
	}
	if err != nil {
		return fmt.Errorf("create %s: %w", name, err)
	}
	if _, kept := created.Object["status"]; !hasStatus || kept {
		// Kept by kinds whose status is not a resource of its own.
		return nil
	}
	created.Object["status"] = status
	if _, err := client.UpdateStatus(ctx, created, metav1.UpdateOptions{FieldManager: "lab"}); err != nil {
		return fmt.Errorf("set status of %s: %w", name, err)
	}
	return nil
}

var definitionResource = schema.GroupVersionResource{Group: "apiextensions.k8s.io", Version: "v1", Resource: "customresourcedefinitions"}

// waitServed returns when instances can be created.
func (i *Installer) waitServed(ctx context.Context, definition *unstructured.Unstructured) error {
	err := wait.PollUntilContextCancel(ctx, 100*time.Millisecond, true, func(ctx context.Context) (bool, error) {
		current, err := i.client.Resource(definitionResource).Get(ctx, definition.GetName(), metav1.GetOptions{})
		if err != nil {
			return false, err
		}
		value, _, err := unstructured.NestedFieldNoCopy(current.Object, "status", "conditions")
		if err != nil {
			return false, err
		}
		// Null at first.
		conditions, _ := value.([]any)
		return slices.ContainsFunc(conditions, func(condition any) bool {
			fields, _ := condition.(map[string]any)
			return fields["type"] == "Established" && fields["status"] == "True"
		}), nil
	})
	if err != nil {
		return fmt.Errorf("wait for %s to be served: %w", definition.GetName(), err)
	}
	return nil
}

// ReadFolder returns the objects of all files in a folder.
func ReadFolder(folder string) ([]*unstructured.Unstructured, error) {
	files, err := filepath.Glob(filepath.Join(folder, "*.yaml"))
	if err != nil {
		return nil, fmt.Errorf("list %s: %w", folder, err)
	}
	if len(files) == 0 {
		return nil, fmt.Errorf("no files in %s", folder)
	}
	slices.Sort(files)
	var all []*unstructured.Unstructured
	for _, path := range files {
		file, err := os.Open(path)
		if err != nil {
			return nil, fmt.Errorf("read %s: %w", path, err)
		}
		objects, err := decode(file)
		file.Close()
		if err != nil {
			return nil, fmt.Errorf("read %s: %w", path, err)
		}
		all = append(all, objects...)
	}
	return all, nil
}

func decode(reader io.Reader) ([]*unstructured.Unstructured, error) {
	decoder := yaml.NewYAMLOrJSONDecoder(reader, 4096)
	var all []*unstructured.Unstructured
	for {
		object := &unstructured.Unstructured{}
		err := decoder.Decode(&object.Object)
		if errors.Is(err, io.EOF) {
			return all, nil
		}
		if err != nil {
			return nil, fmt.Errorf("decode object: %w", err)
		}
		if len(object.Object) > 0 {
			all = append(all, object)
		}
	}
}

// Deployment returns the operator's from a directory of manifests, with images and versions filled in as a release does.
func Deployment(manifests, image string) (*appsv1.Deployment, error) {
	var deployment appsv1.Deployment
	text, err := os.ReadFile(filepath.Join(manifests, "0000_20_etcd-operator_06_deployment.yaml"))
	if err == nil {
		const placeholder = "0.0.1-snapshot"
		release := strings.NewReplacer("etcd-operator:"+placeholder, image, "etcd:"+placeholder, "etcd", placeholder, Version)
		err = yaml.UnmarshalStrict([]byte(release.Replace(string(text))), &deployment)
	}
	if err != nil {
		return nil, fmt.Errorf("read the operator's Deployment: %w", err)
	}
	return &deployment, nil
}
