package operator

import (
	"context"
	"errors"
	"fmt"
	"sync/atomic"

	operatorv1 "github.com/openshift/api/operator/v1"
	configclient "github.com/openshift/client-go/config/clientset/versioned"
	machineclient "github.com/openshift/client-go/machine/clientset/versioned"
	applyoperatorv1 "github.com/openshift/client-go/operator/applyconfigurations/operator/v1"
	operatorclientset "github.com/openshift/client-go/operator/clientset/versioned"
	"github.com/openshift/library-go/pkg/controller/controllercmd"
	"github.com/openshift/library-go/pkg/operator/genericoperatorclient"
	"github.com/openshift/library-go/pkg/operator/v1helpers"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/dynamic"
	"k8s.io/client-go/dynamic/dynamicinformer"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"

	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
)

// The files are mounted into the operator's pod, and read again for each connection.
var etcdFiles = etcdclient.TLSFiles{
	Certificate: "/var/run/secrets/etcd-client/tls.crt",
	Key:         "/var/run/secrets/etcd-client/tls.key",
	Authorities: "/var/run/configmaps/etcd-ca/ca-bundle.crt",
}

type clients struct {
	kube     kubernetes.Interface
	config   configclient.Interface
	operator operatorclientset.Interface
	machine  machineclient.Interface
	dynamic  dynamic.Interface
	// etcd is the resource etcds.operator.openshift.io/cluster, not the cluster of that name.
	etcd          v1helpers.StaticPodOperatorClient
	etcdInformers dynamicinformer.DynamicSharedInformerFactory
}

// queriesPerSecond and burst let Confirm read some 20 lists before each of several writes without waiting.
const (
	queriesPerSecond = 50
	burst            = 100
)

func newClients(cc *controllercmd.ControllerContext) (clients, error) {
	var c clients
	var errs [6]error
	protobuf, json := rest.CopyConfig(cc.ProtoKubeConfig), rest.CopyConfig(cc.KubeConfig)
	for _, config := range []*rest.Config{protobuf, json} {
		config.QPS, config.Burst = queriesPerSecond, burst
	}
	c.kube, errs[0] = kubernetes.NewForConfig(protobuf)
	c.config, errs[1] = configclient.NewForConfig(json)
	c.operator, errs[2] = operatorclientset.NewForConfig(json)
	c.machine, errs[3] = machineclient.NewForConfig(json)
	c.etcd, c.etcdInformers, errs[4] = genericoperatorclient.NewStaticPodOperatorClient(
		cc.Clock, json, operatorv1.GroupVersion.WithResource("etcds"), operatorv1.GroupVersion.WithKind("Etcd"),
		ownedSpec, ownedStatus)
	c.dynamic, errs[5] = dynamic.NewForConfig(json)
	if err := errors.Join(errs[:]...); err != nil {
		return clients{}, fmt.Errorf("make clients: %w", err)
	}
	c.etcd = &convertedOnce{StaticPodOperatorClient: c.etcd}
	return c, nil
}

// convertedOnce converts each version of the cached etcd resource once. library-go's client does that in each call, and
// every controller calls it in every pass.
type convertedOnce struct {
	v1helpers.StaticPodOperatorClient
	last atomic.Pointer[operatorState]
}

type operatorState struct {
	spec    *operatorv1.OperatorSpec
	status  *operatorv1.OperatorStatus
	version string
}

// GetOperatorState implements v1helpers.OperatorClient.
func (c *convertedOnce) GetOperatorState() (*operatorv1.OperatorSpec, *operatorv1.OperatorStatus, string, error) {
	// What goes wrong here, the other client reports.
	item, _, _ := c.Informer().GetStore().GetByKey("cluster")
	state := c.last.Load()
	if cached, found := item.(metav1.Object); !found || state == nil || state.version != cached.GetResourceVersion() {
		spec, status, version, err := c.StaticPodOperatorClient.GetOperatorState()
		if err != nil {
			return nil, nil, "", err
		}
		state = &operatorState{spec, status, version}
		c.last.Store(state)
	}
	return state.spec.DeepCopy(), state.status.DeepCopy(), state.version, nil
}

// patchStatus sends a JSON merge patch to the status of the etcd resource.
func (c clients) patchStatus(ctx context.Context, patch []byte) error {
	_, err := c.operator.OperatorV1().Etcds().Patch(ctx, "cluster", types.MergePatchType, patch, metav1.PatchOptions{FieldManager: name}, "status")
	return err
}

// ownedSpec returns the part of the spec that a field manager owns.
func ownedSpec(obj *unstructured.Unstructured, fieldManager string) (*applyoperatorv1.StaticPodOperatorSpecApplyConfiguration, error) {
	owned, err := ownedBy(obj, fieldManager, applyoperatorv1.ExtractEtcd)
	if err != nil || owned.Spec == nil {
		return nil, err
	}
	return &owned.Spec.StaticPodOperatorSpecApplyConfiguration, nil
}

// ownedStatus returns the part of the status that a field manager owns.
func ownedStatus(obj *unstructured.Unstructured, fieldManager string) (*applyoperatorv1.StaticPodOperatorStatusApplyConfiguration, error) {
	owned, err := ownedBy(obj, fieldManager, applyoperatorv1.ExtractEtcdStatus)
	if err != nil || owned.Status == nil {
		return nil, err
	}
	return &owned.Status.StaticPodOperatorStatusApplyConfiguration, nil
}

func ownedBy[T any](obj *unstructured.Unstructured, fieldManager string, extract func(*operatorv1.Etcd, string) (*T, error)) (*T, error) {
	etcd := &operatorv1.Etcd{}
	if err := runtime.DefaultUnstructuredConverter.FromUnstructured(obj.Object, etcd); err != nil {
		return nil, fmt.Errorf("read the etcd resource: %w", err)
	}
	owned, err := extract(etcd, fieldManager)
	if err != nil {
		return nil, fmt.Errorf("find the fields that %s manages in the etcd resource: %w", fieldManager, err)
	}
	return owned, nil
}
