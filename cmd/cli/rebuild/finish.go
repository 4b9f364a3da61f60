package rebuild

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"time"

	machinev1 "github.com/openshift/api/machine/v1beta1"
	certificatesv1 "k8s.io/api/certificates/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/dynamic"
	certificatesv1client "k8s.io/client-go/kubernetes/typed/certificates/v1"
	coordinationv1client "k8s.io/client-go/kubernetes/typed/coordination/v1"
	corev1client "k8s.io/client-go/kubernetes/typed/core/v1"
	"k8s.io/client-go/rest"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/restore"
	"github.com/openshift/cluster-etcd-operator/pkg/observe"
	"github.com/openshift/cluster-etcd-operator/pkg/observe/livegather"
)

const (
	pause  = 2 * time.Second
	paused = "cluster.x-k8s.io/paused"
)

// refusal is an error that does not pass by waiting.
type refusal struct{ error }

// finishing is the last step of a rebuild. node is the name of the first host.
type finishing struct {
	record
	node, directory string
	// recognized: the API is that of the backup's cluster.
	recognized   bool
	out          io.Writer
	core         corev1client.CoreV1Interface
	coordination coordinationv1client.CoordinationV1Interface
	certificates certificatesv1client.CertificatesV1Interface
	dynamic      dynamic.Interface
}

// Finish returns when the first host is a Ready Node of the restored cluster, and the lost ones are gone from it.
func Finish(ctx context.Context, config *rest.Config, directory, node string, out io.Writer) error {
	config.Timeout = cmp.Or(config.Timeout, livegather.RequestTimeout)
	core, err := corev1client.NewForConfig(config)
	if err != nil {
		return err
	}
	// The others fail for the same configurations.
	f := &finishing{node: node, directory: directory, out: out, core: core, coordination: coordinationv1client.NewForConfigOrDie(config),
		certificates: certificatesv1client.NewForConfigOrDie(config), dynamic: dynamic.NewForConfigOrDie(config)}
	if f.record, err = readRecord(directory); err != nil {
		return fmt.Errorf("name the directory that `oc etcd rebuild` wrote: %w", err)
	}
	for said := ""; ; {
		err := f.try(ctx)
		if _, refused := errors.AsType[refusal](err); err == nil || refused {
			return err
		}
		if err.Error() != said {
			said = err.Error()
			fmt.Fprintf(f.out, "Waiting (you can interrupt this, and run it again): %s\n", said)
		}
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-time.After(pause):
		}
	}
}

func (f *finishing) try(ctx context.Context) error {
	seen, err := f.observe(ctx)
	if err != nil {
		return err
	}
	d := restore.Finish(seen.Rebuild)
	if len(d.Refusal) > 0 {
		return refusal{fmt.Errorf("nothing was changed: %w", asError(d.Refusal))}
	}
	if err := f.checkRole(ctx); err != nil {
		return err
	}
	if seen.revision > f.Highest {
		// The host's clock may have chosen it, and the next rebuild must go higher (rule R17.2).
		f.Highest = seen.revision
		if err := f.save(f.directory); err != nil {
			fmt.Fprintf(f.out, "WARNING: the cluster's revision is not recorded for another rebuild: %v.\n", err)
		}
	}
	if len(d.Wait) > 0 {
		return asError(d.Wait)
	}
	// The controllers that would act on the lost hosts need a Node to run on, so that comes last.
	if len(d.Delete) > 0 {
		if err := f.pauseHealthChecks(ctx); err != nil {
			return err
		}
	}
	if err := f.redeploy(ctx); err != nil {
		return err
	}
	for _, name := range d.Delete {
		// A Node that has changed since is judged again.
		node := seen.nodes[name]
		unchanged := metav1.Preconditions{UID: &node.UID, ResourceVersion: &node.ResourceVersion}
		if err := f.core.Nodes().Delete(ctx, name, metav1.DeleteOptions{Preconditions: &unchanged}); err != nil {
			return err
		}
		fmt.Fprintf(f.out, "Node %s was deleted.\n", name)
	}
	for _, name := range d.Approve {
		r := seen.requests[name]
		r.Status.Conditions = []certificatesv1.CertificateSigningRequestCondition{
			{Type: certificatesv1.CertificateApproved, Status: corev1.ConditionTrue, Reason: "EtcdRebuild", Message: "approved by oc etcd rebuild"},
		}
		if _, err := f.certificates.CertificateSigningRequests().UpdateApproval(ctx, name, r, metav1.UpdateOptions{}); err != nil {
			return err
		}
		fmt.Fprintf(f.out, "Certificate request %s of %s was approved.\n", name, f.node)
	}
	node, err := f.core.Nodes().Get(ctx, f.node, metav1.GetOptions{})
	if err != nil && !apierrors.IsNotFound(err) {
		return err
	}
	// A Node of the same name is Ready in the backup.
	if err != nil || !slices.ContainsFunc(node.Status.Conditions, func(c corev1.NodeCondition) bool {
		return c.Type == corev1.NodeReady && c.Status == corev1.ConditionTrue && (node.UID != f.Nodes[f.node] || c.LastHeartbeatTime.After(f.Made))
	}) {
		return fmt.Errorf("the kubelet of %s has not reported Ready yet", f.node)
	}
	return nil
}

// checkRole refuses the name of a worker. Its kubelet runs, so it would pass for the first host's.
func (f *finishing) checkRole(ctx context.Context) error {
	node, err := f.core.Nodes().Get(ctx, f.node, metav1.GetOptions{})
	if _, old := f.Nodes[f.node]; err != nil || old || observe.IsControlPlaneNode(node.Labels) {
		return unlessAbsent(err)
	}
	return refusal{fmt.Errorf("nothing was changed: %s is a worker; give the name of the host that you restored on. "+
		"If that host has taken the worker's name, run `oc delete node %[1]s` first", f.node)}
}

func asError(why []reason.Finding) (err error) {
	for _, f := range why {
		err = errors.Join(err, fmt.Errorf("%s; %s", f.Message(), f.Unblock()))
	}
	return err
}

// pauseHealthChecks keeps the Machines of the lost hosts. Deleting one can wipe a bare-metal host that was reused.
func (f *finishing) pauseHealthChecks(ctx context.Context) error {
	const namespace = "openshift-machine-api"
	checks := f.dynamic.Resource(machinev1.GroupVersion.WithResource("machinehealthchecks")).Namespace(namespace)
	all, err := checks.List(ctx, metav1.ListOptions{})
	if err != nil {
		return unlessAbsent(err)
	}
	machines, err := f.dynamic.Resource(machinev1.GroupVersion.WithResource("machines")).Namespace(namespace).
		List(ctx, metav1.ListOptions{LabelSelector: "machine.openshift.io/cluster-api-machine-role in (master,arbiter)"})
	if err != nil {
		return err
	}
	for _, item := range all.Items {
		var check machinev1.MachineHealthCheck
		if err := runtime.DefaultUnstructuredConverter.FromUnstructured(item.Object, &check); err != nil {
			return err
		}
		selector, err := metav1.LabelSelectorAsSelector(&check.Spec.Selector)
		if err != nil || metav1.HasAnnotation(check.ObjectMeta, paused) || !slices.ContainsFunc(machines.Items, func(m unstructured.Unstructured) bool {
			return selector.Matches(labels.Set(m.GetLabels()))
		}) {
			continue
		}
		patch := []byte(`{"metadata":{"annotations":{"` + paused + `":""}}}`)
		if _, err := checks.Patch(ctx, check.Name, types.MergePatchType, patch, metav1.PatchOptions{}); err != nil {
			return err
		}
		fmt.Fprintf(f.out, "MachineHealthCheck %s is paused. When all hosts are back, run: oc annotate mhc -n %s %[1]s %[3]s-\n", check.Name, namespace, paused)
	}
	return nil
}

// redeploy makes the other static pods get a new revision: their operators believe that a host with an old name has
// the last one. etcd gets one after each restore (rule R17.3).
func (f *finishing) redeploy(ctx context.Context) error {
	patch := fmt.Appendf(nil, `{"spec":{"forceRedeploymentReason":%q}}`, f.redeploymentReason())
	for _, resource := range []string{"kubeapiservers", "kubecontrollermanagers", "kubeschedulers"} {
		if _, err := f.operators(resource).Patch(ctx, "cluster", types.MergePatchType, patch, metav1.PatchOptions{}); unlessAbsent(err) != nil {
			return err
		}
	}
	return nil
}

func (f *finishing) redeploymentReason() string {
	return fmt.Sprint("rebuild from revision ", f.Revision)
}

func (f *finishing) operators(resource string) dynamic.ResourceInterface {
	return f.dynamic.Resource(schema.GroupVersionResource{Group: "operator.openshift.io", Version: "v1", Resource: resource})
}

func unlessAbsent(err error) error {
	if apierrors.IsNotFound(err) {
		return nil
	}
	return err
}
