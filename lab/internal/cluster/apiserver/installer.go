package apiserver

import (
	"context"
	"fmt"
	"strconv"

	operatorv1 "github.com/openshift/api/operator/v1"
	applyoperatorv1 "github.com/openshift/client-go/operator/applyconfigurations/operator/v1"
	"github.com/openshift/library-go/pkg/operator/events"
	"github.com/openshift/library-go/pkg/operator/genericoperatorclient"
	"github.com/openshift/library-go/pkg/operator/staticpod/controller/installer"
	"github.com/openshift/library-go/pkg/operator/staticpod/controller/node"
	"github.com/openshift/library-go/pkg/operator/staticpod/controller/revision"
	"github.com/openshift/library-go/pkg/operator/v1helpers"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"
	"k8s.io/utils/clock"

	"github.com/openshift/cluster-etcd-operator/lab/internal/cluster/aggregated"
)

// Namespace has the API servers' pods and revisions.
const Namespace = "openshift-kube-apiserver"

// The ConfigMaps and Secrets of a revision. Their names end with its number.
const (
	PodConfigMap       = "kube-apiserver-pod"
	ConfigConfigMap    = "config"
	AuthorityConfigMap = "etcd-serving-ca"
	ClientSecret       = "etcd-client"
	EncryptionSecret   = "encryption-config"
)

// DefaultEncryptionSecret takes the place of EncryptionSecret in a revision that has none.
const DefaultEncryptionSecret = "default-encryption-config"

// Resource is that of the API servers' operator.
var Resource = operatorv1.GroupVersion.WithResource("kubeapiservers")

// installScript writes the files of the revision in $0, and then its manifest. The kubelet would take a temporary file in
// its own directory for a second pod.
const installScript = `shopt -s nullglob
target=` + resourcesDir + `/kube-apiserver-pod-$0
for file in /default/*/*/* /revision/*/*/*; do
  name=${file#/*/}
  mkdir -p "$target/${name%/*}"
  cp -L "$file" "$target/$name"
done
cp "$target/configmaps/` + PodConfigMap + `/pod.yaml" "$target/kube-apiserver-pod.yaml"
cp "$target/kube-apiserver-pod.yaml" "$target/new"
mv "$target/new" ` + Manifest

// StartInstaller runs library-go's node and installer controllers until ctx ends. They bring the latest revision to one master
// after the other, and never give up one that has a target revision. prepare is called before a node gets its installer pod.
func StartInstaller(ctx context.Context, config *rest.Config, kube kubernetes.Interface, prepare func(node string) error) error {
	client, resourceInformers, err := genericoperatorclient.NewStaticPodOperatorClient(clock.RealClock{}, config,
		Resource, operatorv1.GroupVersion.WithKind("KubeAPIServer"), nil, ownedStatus)
	if err != nil {
		return fmt.Errorf("make the client of the API servers' operator: %w", err)
	}
	const name = "kube-apiserver"
	informers := v1helpers.NewKubeInformersForNamespaces(kube, "", Namespace)
	recorder := events.NewLoggingEventRecorder(name+"-operator", clock.RealClock{})
	configMaps := []revision.RevisionResource{{Name: PodConfigMap}, {Name: ConfigConfigMap}, {Name: AuthorityConfigMap}}
	secrets := []revision.RevisionResource{{Name: ClientSecret}, {Name: EncryptionSecret, Optional: true}}
	installs := installer.NewInstallerController(name, Namespace, name, configMaps, secrets, []string{"/bin/bash", "-ec", installScript},
		informers.InformersFor(Namespace), stoppableClient{client},
		v1helpers.CachedConfigMapGetter(kube.CoreV1(), informers), v1helpers.CachedSecretGetter(kube.CoreV1(), informers), kube.CoreV1(), recorder).
		WithInstallerPodMutationFn(func(pod *corev1.Pod, node string, _ *operatorv1.StaticPodOperatorSpec, number int32) error {
			mountRevision(&pod.Spec, strconv.Itoa(int(number)), configMaps, secrets)
			return prepare(node)
		})
	nodes := node.NewNodeController(name, client, informers.InformersFor(""), recorder, nil)
	resourceInformers.Start(ctx.Done())
	informers.Start(ctx.Done())
	go installs.Run(ctx, 1)
	go nodes.Run(ctx, 1)
	return nil
}

// stoppableClient makes the installer stand still while the resource has the annotation aggregated.Unmanaged. The CRD
// refuses that management state.
type stoppableClient struct {
	v1helpers.StaticPodOperatorClient
}

func (c stoppableClient) GetStaticPodOperatorState() (*operatorv1.StaticPodOperatorSpec, *operatorv1.StaticPodOperatorStatus, string, error) {
	spec, status, version, err := c.StaticPodOperatorClient.GetStaticPodOperatorState()
	if err != nil {
		return nil, nil, "", err
	}
	meta, err := c.GetObjectMeta()
	if err == nil && metav1.HasAnnotation(*meta, aggregated.Unmanaged) {
		spec = spec.DeepCopy()
		spec.ManagementState = operatorv1.Unmanaged
	}
	return spec, status, version, err
}

// mountRevision gives an installer pod its files as volumes, so that a shell can do its work.
func mountRevision(pod *corev1.PodSpec, number string, configMaps, secrets []revision.RevisionResource) {
	container := &pod.Containers[0]
	container.Image, container.Args = "etcd", []string{number}
	pod.AutomountServiceAccountToken = new(false)
	mount := func(name, path string, source corev1.VolumeSource) {
		pod.Volumes = append(pod.Volumes, corev1.Volume{Name: name, VolumeSource: source})
		container.VolumeMounts = append(container.VolumeMounts, corev1.VolumeMount{Name: name, MountPath: path})
	}
	for _, c := range configMaps {
		name := corev1.LocalObjectReference{Name: c.Name + "-" + number}
		mount(c.Name, "/revision/configmaps/"+c.Name, corev1.VolumeSource{ConfigMap: &corev1.ConfigMapVolumeSource{LocalObjectReference: name}})
	}
	for _, s := range secrets {
		mount(s.Name, "/revision/secrets/"+s.Name, corev1.VolumeSource{Secret: &corev1.SecretVolumeSource{SecretName: s.Name + "-" + number, Optional: &s.Optional}})
	}
	mount(DefaultEncryptionSecret, "/default/secrets/"+EncryptionSecret,
		corev1.VolumeSource{Secret: &corev1.SecretVolumeSource{SecretName: DefaultEncryptionSecret, Optional: new(true)}})
}

// ownedStatus returns the part of the status that a field manager has written.
func ownedStatus(object *unstructured.Unstructured, manager string) (*applyoperatorv1.StaticPodOperatorStatusApplyConfiguration, error) {
	var resource operatorv1.KubeAPIServer
	if err := runtime.DefaultUnstructuredConverter.FromUnstructured(object.Object, &resource); err != nil {
		return nil, err
	}
	owned, err := applyoperatorv1.ExtractKubeAPIServerStatus(&resource, manager)
	if err != nil || owned.Status == nil {
		return nil, err
	}
	return &owned.Status.StaticPodOperatorStatusApplyConfiguration, nil
}
