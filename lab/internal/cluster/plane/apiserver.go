package plane

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"

	"github.com/openshift/cluster-etcd-operator/lab/internal/cluster/installed"
	"github.com/openshift/cluster-etcd-operator/lab/internal/cluster/members"
	"github.com/openshift/cluster-etcd-operator/lab/internal/host/hostinit"
	"github.com/openshift/cluster-etcd-operator/lab/internal/host/hosts"
)

var apiServerResource = schema.GroupVersionResource{Group: "operator.openshift.io", Version: "v1", Resource: "kubeapiservers"}

// settleTime is how long what a revision is made from has to stay the same. In real
// clusters an install takes longer, and the next revision takes its place.
const settleTime = 5 * time.Second

const apiServerNamespace = "openshift-kube-apiserver"

// apiServerInput is what a revision of the API server is made from.
type apiServerInput struct{ servers, authorities, certificate, key string }

// apiServerStatus is what is said of the API server on a node.
type apiServerStatus struct {
	NodeName        string `json:"nodeName"`
	CurrentRevision int    `json:"currentRevision,omitempty"`
}

// playAPIServerOperator does what the API server's own operator does about etcd: what it
// needs to reach the members becomes a revision, and the API server begins anew with it.
// There is one API server here, so each control-plane node is said to run its revision.
func (p *Plane) playAPIServerOperator(ctx context.Context) error {
	input, err := p.readAPIServerInput(ctx)
	if err != nil {
		return err
	}
	if input != p.apiSeen {
		p.apiSeen, p.apiSeenSince = input, time.Now()
	}
	if input != p.apiInput && time.Since(p.apiSeenSince) > settleTime {
		if err := p.reviseAPIServer(ctx, input); err != nil {
			return err
		}
	}
	return p.reportAPIServers(ctx)
}

func (p *Plane) readAPIServerInput(ctx context.Context) (apiServerInput, error) {
	none := apiServerInput{}
	endpoints, err := p.client.CoreV1().ConfigMaps(installed.Namespace).Get(ctx, installed.EndpointsName, metav1.GetOptions{})
	if err != nil {
		return none, fmt.Errorf("read the endpoints of etcd: %w", err)
	}
	var servers []string
	for _, address := range slices.Sorted(maps.Values(endpoints.Data)) {
		servers = append(servers, members.ClientURL(address))
	}
	config, err := json.Marshal(map[string]any{"apiServerArguments": map[string]any{"etcd-servers": servers}})
	if err != nil {
		return none, fmt.Errorf("encode the configuration of the API server: %w", err)
	}
	trusted, err := p.client.CoreV1().ConfigMaps("openshift-config").Get(ctx, "etcd-serving-ca", metav1.GetOptions{})
	if err != nil {
		return none, fmt.Errorf("read the authorities of etcd: %w", err)
	}
	own, err := p.client.CoreV1().Secrets("openshift-config").Get(ctx, "etcd-client", metav1.GetOptions{})
	if err != nil {
		return none, fmt.Errorf("read the certificate of API servers: %w", err)
	}
	return apiServerInput{string(config), trusted.Data["ca-bundle.crt"], string(own.Data[corev1.TLSCertKey]), string(own.Data[corev1.TLSPrivateKeyKey])}, nil
}

func (p *Plane) reviseAPIServer(ctx context.Context, input apiServerInput) error {
	revision := p.apiRevision + 1
	for name, data := range map[string]map[string]string{
		"config": {"config.yaml": input.servers}, "etcd-serving-ca": {"ca-bundle.crt": input.authorities},
	} {
		copied := &corev1.ConfigMap{ObjectMeta: metav1.ObjectMeta{Name: name + "-" + strconv.Itoa(revision)}, Data: data}
		configMaps := p.client.CoreV1().ConfigMaps(apiServerNamespace)
		_, err := configMaps.Create(ctx, copied, metav1.CreateOptions{})
		if apierrors.IsAlreadyExists(err) {
			// An attempt with other input has failed.
			_, err = configMaps.Update(ctx, copied, metav1.UpdateOptions{})
		}
		if err != nil {
			return fmt.Errorf("make revision %d of the API server: %w", revision, err)
		}
	}
	before := p.apiInput
	// Its etcd is the gateway, which knows the members at once.
	before.servers = input.servers
	if before != input && p.apiRevision > 0 {
		if err := p.installAPIServer(ctx, input); err != nil {
			return fmt.Errorf("install revision %d of the API server: %w", revision, err)
		}
	}
	p.apiInput, p.apiRevision = input, revision
	return p.placeAPIServer()
}

// installAPIServer has an API server begin with what it needs to reach etcd.
func (p *Plane) installAPIServer(ctx context.Context, input apiServerInput) error {
	for name, content := range input.files() {
		if err := replace(p.etcdFiles()[name], content); err != nil {
			return err
		}
	}
	return p.exchangeAPIServer(ctx)
}

// files are what an API server has to reach etcd, by their names below the folder of a
// revision on a host.
func (i apiServerInput) files() map[string]string {
	return map[string]string{
		"configmaps/etcd-serving-ca/ca-bundle.crt": i.authorities, "secrets/etcd-client/tls.crt": i.certificate, "secrets/etcd-client/tls.key": i.key,
	}
}

// etcdFiles are where the lab's API server has the same files.
func (p *Plane) etcdFiles() map[string]string {
	return apiServerInput{authorities: p.files.EtcdAuthority(), certificate: p.files.EtcdClient() + ".crt", key: p.files.EtcdClient() + ".key"}.files()
}

// apiServerPod takes the place of the API server's static pod. It only waits: the lab has
// one API server, beside the hosts.
const apiServerPod = `apiVersion: v1
kind: Pod
metadata: {name: kube-apiserver, namespace: openshift-kube-apiserver}
spec:
  hostNetwork: true
  containers:
  - {name: kube-apiserver, image: etcd, command: [/bin/bash, -c, "trap 'exit 0' TERM; sleep infinity & wait"]}
  volumes:
  - {name: resource-dir, hostPath: {path: /etc/kubernetes/static-pod-resources/kube-apiserver-pod-%d}}
`

func (p *Plane) apiServerResources(root string) string {
	return filepath.Join(root, "/etc/kubernetes/static-pod-resources", "kube-apiserver-pod-"+strconv.Itoa(p.apiRevision))
}

// placeAPIServer gives the hosts that have an API server in real clusters the files of its
// revision.
func (p *Plane) placeAPIServer() error {
	var failures []error
	for _, host := range p.hosts.List() {
		if host.Role != hosts.Master {
			continue
		}
		failures = append(failures, host.OnDisk(func(root string) error {
			for name, content := range p.apiInput.files() {
				if err := writeBelow(filepath.Join(p.apiServerResources(root), name), []byte(content)); err != nil {
					return err
				}
			}
			return writeBelow(filepath.Join(root, hostinit.ManifestsDir, "kube-apiserver-pod.yaml"), fmt.Appendf(nil, apiServerPod, p.apiRevision))
		}))
	}
	return errors.Join(failures...)
}

// useFilesOfHost has the API server begin with the files of one host after the other, as
// if it stood there.
func (p *Plane) useFilesOfHost() error {
	on := slices.DeleteFunc(p.hosts.List(), func(host *hosts.Host) bool {
		state, _ := host.Condition()
		return host.Role != hosts.Master || state == hosts.Off
	})
	if p.apiRevision == 0 || len(on) == 0 {
		return nil
	}
	p.apiTurn++
	return on[p.apiTurn%len(on)].OnDisk(func(root string) error {
		for name, path := range p.etcdFiles() {
			content, err := os.ReadFile(filepath.Join(p.apiServerResources(root), name))
			if err != nil {
				return fmt.Errorf("read what an API server has on its host: %w", err)
			}
			if err := replace(path, string(content)); err != nil {
				return err
			}
		}
		return nil
	})
}

func (p *Plane) reportAPIServers(ctx context.Context) error {
	var statuses []apiServerStatus
	for _, host := range p.hosts.List() {
		if !host.Role.HostsEtcd() {
			continue
		}
		s := apiServerStatus{NodeName: host.Name}
		// The API server refuses a revision for a node that has had no status.
		if slices.ContainsFunc(p.apiReported, func(before apiServerStatus) bool { return before.NodeName == s.NodeName }) {
			s.CurrentRevision = p.apiRevision
		}
		statuses = append(statuses, s)
	}
	if slices.Equal(statuses, p.apiReported) {
		return nil
	}
	status, err := json.Marshal(map[string]any{"status": map[string]any{"latestAvailableRevision": p.apiRevision, "nodeStatuses": statuses}})
	if err != nil {
		return fmt.Errorf("encode the status of API servers: %w", err)
	}
	resource := p.dynamic.Resource(apiServerResource)
	object := &unstructured.Unstructured{Object: map[string]any{
		"apiVersion": "operator.openshift.io/v1", "kind": "KubeAPIServer", "metadata": map[string]any{"name": "cluster"},
		"spec": map[string]any{"managementState": "Managed"},
	}}
	if _, err := resource.Create(ctx, object, metav1.CreateOptions{}); err != nil && !apierrors.IsAlreadyExists(err) {
		return fmt.Errorf("create the resource of API servers: %w", err)
	}
	if _, err := resource.Patch(ctx, "cluster", types.MergePatchType, status, metav1.PatchOptions{}, "status"); err != nil {
		return fmt.Errorf("write the status of API servers: %w", err)
	}
	p.apiReported = statuses
	return nil
}

// followVolumes does to the operator's pod what its kubelet would when a Secret or a
// ConfigMap that it has mounted changes.
func (p *Plane) followVolumes(ctx context.Context) error {
	own, err := p.client.CoreV1().Secrets(operatorNamespace).Get(ctx, "etcd-client", metav1.GetOptions{})
	if apierrors.IsNotFound(err) {
		// The operator makes it when it has begun.
		return nil
	}
	if err != nil {
		return fmt.Errorf("read the operator's certificate: %w", err)
	}
	trusted, err := p.client.CoreV1().ConfigMaps(operatorNamespace).Get(ctx, "etcd-ca-bundle", metav1.GetOptions{})
	if err != nil {
		return fmt.Errorf("read whom the operator trusts: %w", err)
	}
	for path, content := range map[string]string{
		filepath.Join(etcdClientDir, "tls.crt"):   string(own.Data[corev1.TLSCertKey]),
		filepath.Join(etcdClientDir, "tls.key"):   string(own.Data[corev1.TLSPrivateKeyKey]),
		filepath.Join(etcdCADir, "ca-bundle.crt"): trusted.Data["ca-bundle.crt"],
	} {
		if err := replace(path, content); err != nil {
			return err
		}
	}
	return nil
}

// replace writes a file that others may read meanwhile, if it changes.
func replace(path, content string) error {
	if now, err := os.ReadFile(path); err == nil && string(now) == content {
		return nil
	}
	if err := os.WriteFile(path+".new", []byte(content), 0o600); err != nil {
		return fmt.Errorf("replace %s: %w", path, err)
	}
	if err := os.Rename(path+".new", path); err != nil {
		return fmt.Errorf("replace %s: %w", path, err)
	}
	return nil
}
