package twins

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	machinev1 "github.com/openshift/api/machine/v1beta1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/rest"
	"k8s.io/klog/v2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/manager"
)

const (
	namespace    = "openshift-cluster-api"
	machineAPI   = "cluster.x-k8s.io/v1beta2"
	paused       = "cluster.x-k8s.io/paused"
	preDrain     = "pre-drain.delete.hook.machine.cluster.x-k8s.io/"
	preTerminate = "pre-terminate.delete.hook.machine.cluster.x-k8s.io/"
	// user is exempt from the admission policies.
	user = "system:serviceaccount:openshift-cluster-api:cluster-capi-operator"

	interval = time.Second
	// migrationTime is long enough for a scenario to act during a migration.
	migrationTime = 10 * time.Second
)

type object = unstructured.Unstructured

type syncer struct {
	client.Client
	// migratingSince is by the Machine's name.
	migratingSince map[string]time.Time
}

// Add runs the stand-ins with a manager. They poll, because a lab has few Machines.
func Add(mgr manager.Manager) error {
	config := rest.CopyConfig(mgr.GetConfig())
	config.Impersonate = rest.ImpersonationConfig{UserName: user, Groups: []string{"system:masters"}}
	uncached, err := client.New(config, client.Options{Scheme: mgr.GetScheme()})
	if err != nil {
		return fmt.Errorf("make client: %w", err)
	}
	s := &syncer{uncached, map[string]time.Time{}}
	return mgr.Add(manager.RunnableFunc(func(ctx context.Context) error {
		wait.UntilWithContext(ctx, func(ctx context.Context) {
			if err := s.syncAll(ctx); err != nil {
				klog.FromContext(ctx).Error(err, "Could not synchronize with Cluster API")
			}
		}, interval)
		return nil
	}))
}

func (s *syncer) list(ctx context.Context, apiVersion, kind string) (map[string]*object, error) {
	list := &unstructured.UnstructuredList{Object: map[string]any{"apiVersion": apiVersion, "kind": kind + "List"}}
	err := s.List(ctx, list, client.InNamespace(namespace))
	byName := map[string]*object{}
	for i := range list.Items {
		byName[list.Items[i].GetName()] = &list.Items[i]
	}
	return byName, err
}

func (s *syncer) syncAll(ctx context.Context) error {
	var machines machinev1.MachineList
	twins, twinsErr := s.list(ctx, machineAPI, "Machine")
	hosts, hostsErr := s.list(ctx, providerAPI, "LabMachine")
	err := errors.Join(twinsErr, hostsErr, s.List(ctx, &machines, client.InNamespace("openshift-machine-api")))
	if err != nil {
		return err
	}
	for name, host := range hosts {
		err = errors.Join(err, s.provide(ctx, host, twins[name]))
	}
	for i := range machines.Items {
		m := &machines.Items[i]
		err = errors.Join(err, s.sync(ctx, m, twins[m.Name]))
		delete(twins, m.Name)
	}
	for _, twin := range twins {
		if isPaused(twin) {
			// The Machine API has deleted the original.
			err = errors.Join(err, s.release(ctx, twin))
		}
	}
	return err
}

func (s *syncer) sync(ctx context.Context, m *machinev1.Machine, twin *object) error {
	authority, deleting := m.Status.AuthoritativeAPI, m.DeletionTimestamp != nil
	switch {
	case authority == "":
		return nil
	case twin == nil && !deleting:
		return s.createTwin(ctx, m)
	case twin == nil && authority == machinev1.MachineAuthorityClusterAPI:
		return s.release(ctx, m)
	case twin == nil:
		return nil
	case authority == machinev1.MachineAuthorityMigrating:
		return s.finishMigration(ctx, m, twin)
	case deleting != (twin.GetDeletionTimestamp() != nil):
		return errors.Join(s.Delete(ctx, m), s.Delete(ctx, twin))
	}
	// As in OpenShift, nothing is copied once the deletion has begun.
	if !deleting {
		if err := s.copyToMirror(ctx, m, twin); err != nil {
			return err
		}
	}
	if m.Spec.AuthoritativeAPI != authority {
		s.migratingSince[m.Name] = time.Now()
		m.Status.AuthoritativeAPI = machinev1.MachineAuthorityMigrating
		return s.Status().Update(ctx, m)
	}
	return nil
}

// createTwin leaves out label cluster.x-k8s.io/control-plane, as OpenShift does. Cluster API then skips the drain.
func (s *syncer) createTwin(ctx context.Context, m *machinev1.Machine) error {
	host := &object{Object: map[string]any{"apiVersion": providerAPI, "kind": "LabMachine"}}
	twin := &object{Object: map[string]any{"apiVersion": machineAPI, "kind": "Machine", "spec": map[string]any{
		"clusterName":       "lab",
		"failureDomain":     m.Labels["machine.openshift.io/zone"],
		"bootstrap":         map[string]any{"dataSecretName": "master-user-data"},
		"infrastructureRef": map[string]any{"apiGroup": providerGroup, "kind": "LabMachine", "name": m.Name},
	}}}
	twin.SetLabels(map[string]string{rolePrefix + m.Labels["machine.openshift.io/cluster-api-machine-role"]: ""})
	twin.SetAnnotations(withHooks(nil, m))
	setPaused(twin, m.Status.AuthoritativeAPI != machinev1.MachineAuthorityClusterAPI)
	for _, o := range []*object{host, twin} {
		o.SetNamespace(namespace)
		o.SetName(m.Name)
		if err := client.IgnoreAlreadyExists(s.Create(ctx, o)); err != nil {
			return err
		}
	}
	return nil
}

func (s *syncer) copyToMirror(ctx context.Context, m *machinev1.Machine, twin *object) error {
	annotations := withHooks(twin.GetAnnotations(), m)
	same := maps.Equal(annotations, twin.GetAnnotations())
	switch {
	case m.Status.AuthoritativeAPI == machinev1.MachineAuthorityClusterAPI && !same:
		m.Spec.LifecycleHooks.PreDrain, m.Spec.LifecycleHooks.PreTerminate = hooksOf(twin, preDrain), hooksOf(twin, preTerminate)
		return s.Update(ctx, m)
	case !same:
		twin.SetAnnotations(annotations)
		return s.Update(ctx, twin)
	}
	return nil
}

func (s *syncer) finishMigration(ctx context.Context, m *machinev1.Machine, twin *object) error {
	done := time.Since(s.migratingSince[m.Name]) > migrationTime
	if pause := !done || m.Spec.AuthoritativeAPI != machinev1.MachineAuthorityClusterAPI; pause != isPaused(twin) {
		setPaused(twin, pause)
		if err := s.Update(ctx, twin); err != nil {
			return err
		}
	}
	if !done {
		return nil
	}
	m.Status.AuthoritativeAPI = m.Spec.AuthoritativeAPI
	return s.Status().Update(ctx, m)
}

// release deletes an object whose finalizers nobody will remove.
func (s *syncer) release(ctx context.Context, o client.Object) error {
	o.SetFinalizers(nil)
	if err := s.Update(ctx, o); err != nil {
		return err
	}
	return client.IgnoreNotFound(s.Delete(ctx, o))
}

// withHooks returns annotations in which the hooks are those of m.
func withHooks(annotations map[string]string, m *machinev1.Machine) map[string]string {
	all := map[string]string{}
	for key, value := range annotations {
		if !strings.HasPrefix(key, preDrain) && !strings.HasPrefix(key, preTerminate) {
			all[key] = value
		}
	}
	for _, h := range m.Spec.LifecycleHooks.PreDrain {
		all[preDrain+h.Name] = h.Owner
	}
	for _, h := range m.Spec.LifecycleHooks.PreTerminate {
		all[preTerminate+h.Name] = h.Owner
	}
	return all
}

func hooksOf(twin *object, prefix string) (hooks []machinev1.LifecycleHook) {
	annotations := twin.GetAnnotations()
	for _, key := range slices.Sorted(maps.Keys(annotations)) {
		if name, is := strings.CutPrefix(key, prefix); is {
			hooks = append(hooks, machinev1.LifecycleHook{Name: name, Owner: annotations[key]})
		}
	}
	return hooks
}

func isPaused(twin *object) bool {
	_, is := twin.GetAnnotations()[paused]
	return is
}

func setPaused(twin *object, pause bool) {
	annotations := map[string]string{}
	maps.Copy(annotations, twin.GetAnnotations())
	if delete(annotations, paused); pause {
		annotations[paused] = ""
	}
	twin.SetAnnotations(annotations)
}
