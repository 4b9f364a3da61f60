package replacecmd

import (
	"context"
	"errors"
	"fmt"
	"net/http"

	machinev1beta1 "github.com/openshift/api/machine/v1beta1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/replacement"
)

const (
	// replacesAnnotation is MACHINE/NODE on the new Machine. A later run knows the old names by it when they are gone.
	replacesAnnotation = "etcd.openshift.io/replaces"

	machinesPath = "/apis/machine.openshift.io/v1beta1/namespaces/openshift-machine-api/machines"
)

var errVanished = errors.New("the new Machine was deleted; start again to create another one")

// write creates the new Machine or deletes the old one. With dryRun the API server only says whether it would.
func (r *run) write(ctx context.Context, now *reading, action replacement.Action, dryRun bool) error {
	if action == replacement.Create {
		if r.created {
			return errVanished
		}
		uri := machinesPath
		if dryRun {
			uri += "?dryRun=All"
		}
		// It exists already if another run was faster.
		err := r.cluster.Write(ctx, http.MethodPost, uri, copyOf(now.original, string(now.New)))
		if err != nil && !apierrors.IsAlreadyExists(err) {
			return fmt.Errorf("create Machine %s: %w", now.New, err)
		}
		if r.created = !dryRun; r.created && err == nil {
			r.print("Created Machine " + string(now.New))
		}
		return nil
	}
	// The preconditions fail if the Machine has changed since it was checked, for example by losing its hook.
	options := metav1.DeleteOptions{Preconditions: &metav1.Preconditions{UID: &now.old.UID, ResourceVersion: &now.old.ResourceVersion}}
	if dryRun {
		options = metav1.DeleteOptions{DryRun: []string{metav1.DryRunAll}}
	}
	uri := machinesPath + "/" + now.old.Name
	if now.old.Status.AuthoritativeAPI == machinev1beta1.MachineAuthorityClusterAPI {
		uri = "/apis/" + now.old.APIVersion + "/namespaces/" + now.old.Namespace + "/machines/" + now.old.Name
	}
	if err := r.cluster.Write(ctx, http.MethodDelete, uri, options); err != nil {
		return fmt.Errorf("delete Machine %s: %w", now.old.Name, err)
	}
	if r.deleted = !dryRun; r.deleted {
		r.print("Requested the deletion of Machine " + now.old.Name)
	}
	return nil
}

// copyOf returns a Machine like old. It takes only what describes the kind of host: no provider ID, lifecycle hooks,
// annotations, owners or finalizers, which all belong to the one host or to a controller.
func copyOf(old *machinev1beta1.Machine, name string) *machinev1beta1.Machine {
	return &machinev1beta1.Machine{
		TypeMeta: metav1.TypeMeta{APIVersion: machinev1beta1.GroupVersion.String(), Kind: "Machine"},
		ObjectMeta: metav1.ObjectMeta{
			Name: name, Labels: old.Labels, Annotations: map[string]string{replacesAnnotation: old.Name + "/" + nodeOf(old)},
		},
		Spec: machinev1beta1.MachineSpec{
			ObjectMeta: machinev1beta1.ObjectMeta{Labels: old.Spec.Labels, Annotations: old.Spec.Annotations},
			Taints:     old.Spec.Taints, ProviderSpec: old.Spec.ProviderSpec, AuthoritativeAPI: old.Spec.AuthoritativeAPI,
		},
	}
}
