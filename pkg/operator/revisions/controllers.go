package revisions

import (
	"time"

	configinformers "github.com/openshift/client-go/config/informers/externalversions/config/v1"
	"github.com/openshift/library-go/pkg/controller/factory"
	"github.com/openshift/library-go/pkg/operator/events"
	"github.com/openshift/library-go/pkg/operator/staticpod/controller/installerstate"
	"github.com/openshift/library-go/pkg/operator/staticpod/controller/missingstaticpod"
	"github.com/openshift/library-go/pkg/operator/staticpod/controller/prune"
	"github.com/openshift/library-go/pkg/operator/staticpod/controller/staticpodstate"
	"github.com/openshift/library-go/pkg/operator/status"
	"github.com/openshift/library-go/pkg/operator/v1helpers"
	"k8s.io/client-go/informers"
	"k8s.io/client-go/kubernetes"

	"github.com/openshift/cluster-etcd-operator/pkg/internal/names"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass"
)

const (
	// instance is the first part of the names of field managers, the same as those of older operators: otherwise their
	// fields would stay behind after an upgrade.
	instance  = "etcd"
	namespace = names.EtcdNamespace
	staticPod = "etcd"
	// folders is the beginning of the names of the folders that revisions have on the hosts.
	folders = "etcd-pod"
)

// Config is what the controllers are made from. Every field is needed that is not deprecated.
type Config struct {
	Kubernetes kubernetes.Interface
	Client     v1helpers.StaticPodOperatorClient
	// Deprecated: Client writes all conditions; see pass.Status.
	Conditions v1helpers.OperatorClient
	// Deprecated: Nodes come from the passes.
	Nodes informers.SharedInformerFactory
	// Operand are informers of namespace openshift-etcd.
	Operand         v1helpers.KubeInformersForNamespaces
	Infrastructures configinformers.InfrastructureInformer
	// Versions are those that ClusterOperator etcd reports. WithVersion changes them.
	Versions status.VersionGetter
	Source   pass.Source
	// LatestHasPod reports whether the latest revision of a pass has the pod that this operator makes.
	LatestHasPod func(*pass.Pass) bool
	Recorder     events.Recorder
}

// New returns the controllers that keep an entry for each node, report the state of the pods, and prune revisions.
func New(c Config) []factory.Controller {
	operand := c.Operand.InformersFor(namespace)
	pods, configMaps := operand.Core().V1().Pods(), operand.Core().V1().ConfigMaps()
	cachedConfigMaps := v1helpers.CachedConfigMapGetter(c.Kubernetes.CoreV1(), c.Operand)
	cachedPods := podGetter{PodsGetter: c.Kubernetes.CoreV1(), lister: pods.Lister()}
	excusedPods := podGetter{PodsGetter: c.Kubernetes.CoreV1(), lister: pods.Lister(), excuseCreation: true}
	resource := c.Client.Informer()
	return []factory.Controller{
		newNodeController(c),
		pass.WhileManaged(c.Client, time.Minute, staticpodstate.NewStaticPodStateController(
			// WithVersion reports the versions. library-go would ask only whether all pods have the new image.
			instance, namespace, staticPod, instance, operand, c.Client, excusedPods, status.NewVersionGetter(), c.Recorder)).
			WithInformers(resource, pods.Informer()).ToController("StaticPodStateController", withoutTransitions{c.Recorder}),
		pass.WhileManaged(c.Client, time.Minute, installerstate.NewInstallerStateController(
			instance, operand, cachedPods, c.Kubernetes.CoreV1(), c.Client, namespace, c.Recorder)).
			WithBareInformers(resource, pods.Informer()).ToController("InstallerStateController", c.Recorder),
		pass.WhileManaged(c.Client, time.Minute, missingstaticpodcontroller.New(
			c.Client, operand, c.Recorder, namespace, staticPod, instance, c.Infrastructures)).
			WithBareInformers(resource, pods.Informer(), configMaps.Informer(), c.Infrastructures.Informer()).
			WithSyncDegradedOnError(c.Client).ToController("MissingStaticPodController", c.Recorder),
		// Nothing hurries with what is only in the way.
		pass.WhileManaged(c.Client, 10*time.Minute, prune.NewPruneController(
			namespace, folders, []string{"etcd-member", "prune"}, cachedConfigMaps, cachedPods, prunable{c.Client, c.Source}, operand, c.Recorder)).
			WithBareInformers(resource, configMaps.Informer()).ToController("PruneController", c.Recorder),
	}
}

// withoutTransitions drops the event that library-go emits on each sync while etcd is upgraded. OpenShift's tests fail an
// operator that repeats an event, and the conditions show the rollout.
type withoutTransitions struct{ events.Recorder }

func (r withoutTransitions) WithComponentSuffix(suffix string) events.Recorder {
	return withoutTransitions{r.Recorder.WithComponentSuffix(suffix)}
}

func (r withoutTransitions) Eventf(reason, format string, args ...any) {
	if reason != "MultipleVersions" {
		r.Recorder.Eventf(reason, format, args...)
	}
}
