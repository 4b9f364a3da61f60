package today

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/url"
	"os"
	"slices"
	"strings"
	"time"

	operatorv1 "github.com/openshift/api/operator/v1"
	configclient "github.com/openshift/client-go/config/clientset/versioned"
	configinformers "github.com/openshift/client-go/config/informers/externalversions"
	applyoperatorv1 "github.com/openshift/client-go/operator/applyconfigurations/operator/v1"
	"github.com/openshift/library-go/pkg/operator/events"
	"github.com/openshift/library-go/pkg/operator/genericoperatorclient"
	"github.com/openshift/library-go/pkg/operator/resource/resourceapply"
	"github.com/openshift/library-go/pkg/operator/revisioncontroller"
	"github.com/openshift/library-go/pkg/operator/staticpod"
	"github.com/openshift/library-go/pkg/operator/staticpod/controller/installer"
	"github.com/openshift/library-go/pkg/operator/staticpod/installerpod"
	"github.com/openshift/library-go/pkg/operator/status"
	"github.com/openshift/library-go/pkg/operator/v1helpers"
	"github.com/spf13/cobra"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/dynamic"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"
	"k8s.io/utils/clock"
)

// Program is the name under which etcdlab plays that operator, and the name of its image.
const Program = "former-operator"

// NewCommand returns the command line of Program.
func NewCommand(ctx context.Context) *cobra.Command {
	root := &cobra.Command{Use: Program, SilenceUsage: true, SilenceErrors: true}
	root.PersistentFlags().IntP("v", "v", 0, "library-go passes it to installer pods")
	root.AddCommand(installerpod.NewInstaller(ctx), &cobra.Command{
		Use:   "come-back ETCD-IMAGE",
		Short: "Bring the former operator's pod to all nodes, unless it would issue a certificate",
		Args:  cobra.ExactArgs(1),
		RunE:  func(_ *cobra.Command, arguments []string) error { return comeBack(ctx, arguments[0]) },
	})
	return root
}

// comeBack returns when all nodes run that operator's pod, and none of its controllers complains.
func comeBack(ctx context.Context, image string) error {
	config, err := clientcmd.BuildConfigFromFlags("", os.Getenv("KUBECONFIG"))
	if err != nil {
		return fmt.Errorf("find the API server: %w", err)
	}
	kube, err := kubernetes.NewForConfig(config)
	if err != nil {
		return fmt.Errorf("make client: %w", err)
	}
	nodes, err := listNodes(ctx, kube)
	if err != nil {
		return err
	}
	if err := checkCertificates(ctx, config, nodes); err != nil {
		return err
	}
	pod, err := fillPod(image, nodes)
	if err != nil {
		return err
	}
	recorder := events.NewLoggingEventRecorder(Program, clock.RealClock{})
	client, err := startControllers(ctx, config, kube, image, recorder)
	if err != nil {
		return err
	}
	select {
	case <-ctx.Done():
	case <-time.After(podDelay):
	}
	for name, data := range podConfigMaps(pod) {
		wanted := &corev1.ConfigMap{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: name}, Data: data}
		if _, _, err := resourceapply.ApplyConfigMap(ctx, kube.CoreV1(), recorder, wanted); err != nil {
			return fmt.Errorf("write ConfigMap %s: %w", name, err)
		}
	}
	return wait.PollUntilContextCancel(ctx, time.Second, false, func(ctx context.Context) (bool, error) {
		_, now, _, err := client.GetStaticPodOperatorState()
		if err != nil || !isSettled(now) {
			return false, nil
		}
		latest, err := kube.CoreV1().ConfigMaps(namespace).Get(ctx, fmt.Sprintf("etcd-pod-%d", now.LatestAvailableRevision), metav1.GetOptions{})
		return err == nil && latest.Data["pod.yaml"] == pod, nil
	})
}

// podDelay is how long that operator's controllers run before it has written its own pod. 10 and 19 s were measured. A
// revision that they make meanwhile holds our pod.
const podDelay = 19 * time.Second

// isSettled also reads conditions that our operator left: that one would show them for ever.
func isSettled(s *operatorv1.StaticPodOperatorStatus) bool {
	behind := func(n operatorv1.NodeStatus) bool { return n.CurrentRevision != s.LatestAvailableRevision }
	complains := func(c operatorv1.OperatorCondition) bool {
		return c.Status == operatorv1.ConditionTrue && (strings.HasSuffix(c.Type, "Degraded") || strings.HasSuffix(c.Type, "Progressing"))
	}
	return !slices.ContainsFunc(s.NodeStatuses, behind) && !slices.ContainsFunc(s.Conditions, complains)
}

func listNodes(ctx context.Context, kube kubernetes.Interface) ([]node, error) {
	list, err := kube.CoreV1().Nodes().List(ctx, metav1.ListOptions{LabelSelector: "node-role.kubernetes.io/master"})
	if err != nil {
		return nil, fmt.Errorf("list nodes: %w", err)
	}
	var nodes []node
	for _, n := range list.Items {
		i := slices.IndexFunc(n.Status.Addresses, func(a corev1.NodeAddress) bool { return a.Type == corev1.NodeInternalIP })
		if i < 0 {
			return nil, fmt.Errorf("node %s has no InternalIP", n.Name)
		}
		nodes = append(nodes, node{n.Name, n.Status.Addresses[i].Address})
	}
	return nodes, nil
}

// checkCertificates fails if that operator would issue one.
func checkCertificates(ctx context.Context, config *rest.Config, nodes []node) error {
	client, err := dynamic.NewForConfig(config)
	if err != nil {
		return fmt.Errorf("make client: %w", err)
	}
	var all unstructured.UnstructuredList
	for _, resource := range []string{"secrets", "configmaps"} {
		list, err := client.Resource(corev1.SchemeGroupVersion.WithResource(resource)).Namespace(namespace).List(ctx, metav1.ListOptions{})
		if err != nil {
			return fmt.Errorf("list %s: %w", resource, err)
		}
		all.Items = append(all.Items, list.Items...)
	}
	text, err := json.Marshal(&all)
	if err != nil {
		return fmt.Errorf("encode the objects of %s: %w", namespace, err)
	}
	found, err := wouldIssue(bytes.NewReader(text), nodes, time.Now())
	if len(found) > 0 {
		return errors.New(strings.Join(found, "\n"))
	}
	return err
}

// startControllers starts library-go's controllers of static pods with the settings that that operator gives them.
func startControllers(ctx context.Context, config *rest.Config, kube kubernetes.Interface, image string, recorder events.Recorder) (v1helpers.StaticPodOperatorClient, error) {
	client, etcdInformers, noEtcd := genericoperatorclient.NewStaticPodOperatorClient(clock.RealClock{}, config,
		operatorv1.GroupVersion.WithResource("etcds"), operatorv1.GroupVersion.WithKind("Etcd"), nil, ownedStatus)
	openShift, noConfig := configclient.NewForConfig(config)
	server, noServer := url.Parse(config.Host)
	// library-go reads the images from the environment.
	if err := errors.Join(noEtcd, noConfig, noServer, os.Setenv("IMAGE", image), os.Setenv("OPERATOR_IMAGE", Program)); err != nil {
		return nil, fmt.Errorf("prepare the controllers: %w", err)
	}
	// The lab has no network of services.
	findAPIServer := func(pod *corev1.Pod, _ string, _ *operatorv1.StaticPodOperatorSpec, _ int32) error {
		pod.Spec.Containers[0].Env = append(pod.Spec.Containers[0].Env,
			corev1.EnvVar{Name: "KUBERNETES_SERVICE_HOST", Value: server.Hostname()}, corev1.EnvVar{Name: "KUBERNETES_SERVICE_PORT", Value: server.Port()})
		return nil
	}
	var revisioned []revisioncontroller.RevisionResource
	for _, name := range revisionedConfigMaps {
		revisioned = append(revisioned, revisioncontroller.RevisionResource{Name: name})
	}
	var unrevisioned []installer.UnrevisionedResource
	for _, name := range hostConfigMaps {
		unrevisioned = append(unrevisioned, installer.UnrevisionedResource{Name: name})
	}
	informers := v1helpers.NewKubeInformersForNamespaces(kube, "", namespace)
	configInformers := configinformers.NewSharedInformerFactory(openShift, 0)
	controllers, err := staticpod.NewBuilder(client, kube, informers, informers.InformersFor(""), configInformers, clock.RealClock{}).
		WithEvents(recorder).
		WithVersioning("etcd", status.NewVersionGetter()).
		WithCustomInstaller([]string{Program, "installer"}, findAPIServer).
		WithRevisionedResources(namespace, "etcd", revisioned, []revisioncontroller.RevisionResource{{Name: allCertificates}}).
		WithUnrevisionedCerts("etcd-certs", unrevisioned, []installer.UnrevisionedResource{{Name: allCertificates}}).
		WithOperandPodLabelSelector(labels.SelectorFromSet(labels.Set{"etcd": "true"})).
		WithPodDisruptionBudgetGuard(operatorNamespace, "etcd-operator", "9980", "readyz", nil, func() (bool, bool, error) { return true, true, nil }).
		ToControllers()
	if err != nil {
		return nil, fmt.Errorf("make the controllers: %w", err)
	}
	etcdInformers.Start(ctx.Done())
	informers.Start(ctx.Done())
	configInformers.Start(ctx.Done())
	go controllers.Start(ctx)
	return client, nil
}

// ownedStatus returns the part of the status that a field manager has written.
func ownedStatus(object *unstructured.Unstructured, manager string) (*applyoperatorv1.StaticPodOperatorStatusApplyConfiguration, error) {
	var etcd operatorv1.Etcd
	if err := runtime.DefaultUnstructuredConverter.FromUnstructured(object.Object, &etcd); err != nil {
		return nil, err
	}
	owned, err := applyoperatorv1.ExtractEtcdStatus(&etcd, manager)
	if err != nil || owned.Status == nil {
		return nil, err
	}
	return &owned.Status.StaticPodOperatorStatusApplyConfiguration, nil
}
