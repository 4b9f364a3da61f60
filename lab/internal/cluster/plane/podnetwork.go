package plane

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"

	discoveryv1 "k8s.io/api/discovery/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/openshift/cluster-etcd-operator/lab/internal/cluster/apiserver"
	"github.com/openshift/cluster-etcd-operator/lab/internal/cluster/policies"
	"github.com/openshift/cluster-etcd-operator/lab/internal/host/hostinit"
	"github.com/openshift/cluster-etcd-operator/lab/internal/host/hosts"
)

// startPodNetwork gives the hosts' kube-proxy its rights and the API server's Service its endpoint, and enforces NetworkPolicies.
func (p *Plane) startPodNetwork(ctx context.Context) error {
	_, noBinding := p.client.RbacV1().ClusterRoleBindings().Create(ctx, &rbacv1.ClusterRoleBinding{
		ObjectMeta: metav1.ObjectMeta{Name: "kube-proxy"},
		RoleRef:    rbacv1.RoleRef{Kind: "ClusterRole", Name: "system:node-proxier"},
		Subjects:   []rbacv1.Subject{{Kind: rbacv1.GroupKind, Name: "system:nodes"}},
	}, metav1.CreateOptions{})
	family := discoveryv1.AddressTypeIPv4
	if p.options.Families[0] == IPv6 {
		family = discoveryv1.AddressTypeIPv6
	}
	// The API server would name the port that it listens on, and not the one that clients use.
	_, noEndpoint := p.client.DiscoveryV1().EndpointSlices(metav1.NamespaceDefault).Create(ctx, &discoveryv1.EndpointSlice{
		ObjectMeta:  metav1.ObjectMeta{Name: "kubernetes", Labels: map[string]string{discoveryv1.LabelServiceName: "kubernetes"}},
		AddressType: family,
		Endpoints:   []discoveryv1.Endpoint{{Addresses: []string{p.networks()[0].Addr().String()}}},
		Ports:       []discoveryv1.EndpointPort{{Name: new("https"), Port: new(int32(apiserver.Port))}},
	}, metav1.CreateOptions{})
	if err := errors.Join(noBinding, noEndpoint); err != nil {
		return fmt.Errorf("set up Services: %w", err)
	}
	go keep(ctx, "network policies", keepInterval, p.enforcePolicies)
	return nil
}

// enforcePolicies gives each host the packet filter for the pods and policies that exist now.
func (p *Plane) enforcePolicies(ctx context.Context) error {
	cached := metav1.ListOptions{ResourceVersion: "0"}
	all, noPolicies := p.client.NetworkingV1().NetworkPolicies("").List(ctx, cached)
	pods, noPods := p.client.CoreV1().Pods("").List(ctx, cached)
	namespaces, noNamespaces := p.client.CoreV1().Namespaces().List(ctx, cached)
	if err := errors.Join(noPolicies, noPods, noNamespaces); err != nil {
		return err
	}
	rules, err := policies.Rules(all.Items, pods.Items, namespaces.Items)
	if err != nil {
		return err
	}
	for _, host := range p.manager().List() {
		err = errors.Join(err, host.OnDisk(func(root string) error { return replace(filepath.Join(root, hostinit.PacketFilter), rules) }))
	}
	if errors.Is(err, os.ErrNotExist) || errors.Is(err, hosts.ErrUnknownHost) {
		// A host is being made or deleted.
		return nil
	}
	return err
}
