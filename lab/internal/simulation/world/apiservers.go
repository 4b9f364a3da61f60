package world

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"time"

	operatorv1 "github.com/openshift/api/operator/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes"

	"github.com/openshift/cluster-etcd-operator/lab/internal/cluster/aggregated"
	"github.com/openshift/cluster-etcd-operator/lab/internal/cluster/apiserver"
	"github.com/openshift/cluster-etcd-operator/lab/internal/cluster/installed"
	"github.com/openshift/cluster-etcd-operator/lab/internal/cluster/members"
	"github.com/openshift/cluster-etcd-operator/lab/internal/simulation/api"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
)

// keepAPIServers makes new templates and revisions of the API servers when their way to etcd changes.
func (w *world) keepAPIServers(ctx context.Context) {
	config := w.store.Config(w.outside)
	config.QPS = -1
	kube := kubernetes.NewForConfigOrDie(config)
	var synced, revised aggregated.Input
	for syncedAt := time.Now(); sleep(ctx, 2*time.Second) == nil; {
		input := read(w, func() aggregated.Input { return w.apiServerInput(synced) })
		if reflect.DeepEqual(input, synced) && time.Since(syncedAt) < 20*time.Second || aggregated.Sync(ctx, kube, input) != nil {
			continue
		}
		synced, syncedAt = input, time.Now()
		if input.Masters = 0; !reflect.DeepEqual(input, revised) {
			revised = input
			w.Do(func() { w.reviseKubeAPIServer(input) })
		}
	}
}

// voterAddresses is the etcd-endpoints ConfigMap as it last existed.
func (w *world) voterAddresses() map[string]string {
	w.endpoints = cmp.Or(api.Get[corev1.ConfigMap](w.store, etcdNamespace, installed.EndpointsName), w.endpoints)
	return w.endpoints.Data
}

// apiServerInput keeps of the last input what has been deleted since.
func (w *world) apiServerInput(input aggregated.Input) aggregated.Input {
	if own := api.Get[corev1.Secret](w.store, "openshift-config", apiserver.ClientSecret); own != nil {
		input.Certificate, input.Key = string(own.Data[corev1.TLSCertKey]), string(own.Data[corev1.TLSPrivateKeyKey])
	}
	if trusted := api.Get[corev1.ConfigMap](w.store, "openshift-config", apiserver.AuthorityConfigMap); trusted != nil {
		input.Authorities = trusted.Data["ca-bundle.crt"]
	}
	input.Masters, input.Servers = len(w.masters()), nil
	for _, address := range slices.Sorted(maps.Values(w.voterAddresses())) {
		input.Servers = append(input.Servers, members.ClientURL(address))
	}
	return input
}

func (w *world) reviseKubeAPIServer(input aggregated.Input) {
	resource := api.Get[operatorv1.KubeAPIServer](w.store, "", "cluster").DeepCopy()
	resource.Status.LatestAvailableRevision++
	servers := must(json.Marshal(slices.Concat(input.Servers, []string{"https://localhost:2379"})))
	for name, data := range map[string]map[string]string{
		apiserver.ConfigConfigMap:    {"config.yaml": fmt.Sprintf(`{"apiServerArguments":{"etcd-servers":%s}}`, servers)},
		apiserver.AuthorityConfigMap: {"ca-bundle.crt": input.Authorities},
	} {
		name = fmt.Sprint(name, "-", resource.Status.LatestAvailableRevision)
		w.store.Put(&corev1.ConfigMap{ObjectMeta: metav1.ObjectMeta{Namespace: apiserver.Namespace, Name: name}, Data: data})
	}
	w.store.Put(resource)
}

// rollOutKubeAPIServer stands in for library-go's installer. It takes one node at a time, a sick or a new one first,
// and never gives that one up.
func (w *world) rollOutKubeAPIServer() {
	resource := *api.Get[operatorv1.KubeAPIServer](w.store, "", "cluster")
	latest := resource.Status.LatestAvailableRevision
	var nodes []operatorv1.NodeStatus
	for _, node := range w.masters() {
		s := facts.First(resource.Status.NodeStatuses, func(s operatorv1.NodeStatus) bool { return s.NodeName == node.Name })
		if s.NodeName = node.Name; len(w.operators) == 0 {
			// The cluster was installed earlier.
			s.CurrentRevision = latest
		}
		nodes = append(nodes, s)
	}
	sick := func(s operatorv1.NodeStatus) bool {
		h := w.host(s.NodeName)
		return h == nil || time.Since(h.reported) > 5*time.Second
	}
	next := cmp.Or(
		facts.Find(nodes, func(s operatorv1.NodeStatus) bool { return s.TargetRevision != 0 }),
		facts.Find(nodes, func(s operatorv1.NodeStatus) bool {
			return s.CurrentRevision < latest && (sick(s) || s.CurrentRevision == 0)
		}),
		facts.Find(nodes, func(s operatorv1.NodeStatus) bool { return s.CurrentRevision < latest }))
	switch {
	case next == nil, metav1.HasAnnotation(resource.ObjectMeta, aggregated.Unmanaged):
	case next.TargetRevision < latest:
		next.TargetRevision = latest
	case next.TargetRevision == latest && !sick(*next) && w.after(&resource, next.NodeName, 5*time.Second):
		next.CurrentRevision, next.TargetRevision = latest, 0
	}
	if !reflect.DeepEqual(nodes, resource.Status.NodeStatuses) {
		resource.Status.NodeStatuses = nodes
		w.store.Put(&resource)
	}
}
