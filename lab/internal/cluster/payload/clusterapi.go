package payload

import (
	"context"
	_ "embed"
	"encoding/base64"
	"path/filepath"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

//go:embed clusterapi.yaml
var clusterAPIObjects string

// InstallClusterAPI creates what Cluster API's Machine controller needs, which reaches Nodes with kubeconfig. Call it
// before Install, because it brings the variant of the Machine API's CRD that has authoritativeAPI.
func (i *Installer) InstallClusterAPI(ctx context.Context, kubeconfig []byte) error {
	definitions, err := ReadFolder(filepath.Join(i.parts, "clusterapi-crds"))
	if err != nil {
		return err
	}
	own, err := decode(strings.NewReader(clusterAPIObjects))
	if err != nil {
		return err
	}
	secret := &unstructured.Unstructured{Object: map[string]any{
		"apiVersion": "v1", "kind": "Secret",
		"metadata": map[string]any{"name": "lab-kubeconfig", "namespace": "openshift-cluster-api"},
		"data":     map[string]any{"value": base64.StdEncoding.EncodeToString(kubeconfig)},
	}}
	if err := i.define(ctx, append(definitions, own[0])); err != nil {
		return err
	}
	for _, object := range slices.Concat(own[1:], []*unstructured.Unstructured{secret}) {
		if err := i.Create(ctx, object); err != nil {
			return err
		}
	}
	return nil
}
