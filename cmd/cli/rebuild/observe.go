package rebuild

import (
	"context"
	"crypto/x509"
	"encoding/json"
	"encoding/pem"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	certificatesv1 "k8s.io/api/certificates/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/restore"
	"github.com/openshift/cluster-etcd-operator/pkg/observe"
)

const bootstrapper = "system:serviceaccount:" + machineConfigNamespace + ":node-bootstrapper"

// observed has the facts for restore.Finish, and the objects that they are from, by name.
type observed struct {
	restore.Rebuild
	revision int64
	nodes    map[string]*corev1.Node
	requests map[string]*certificatesv1.CertificateSigningRequest
}

// observe fails if anything cannot be read. The Nodes come first, so that no sign of life is older than they are.
func (f *finishing) observe(ctx context.Context) (o observed, err error) {
	o.First, o.nodes, o.requests = f.node, map[string]*corev1.Node{}, map[string]*certificatesv1.CertificateSigningRequest{}
	for _, name := range slices.Sorted(maps.Keys(f.Nodes)) {
		node, err := f.core.Nodes().Get(ctx, name, metav1.GetOptions{})
		if unlessAbsent(err) != nil {
			return o, err
		}
		if err == nil && node.UID == f.Nodes[name] {
			o.Old, o.nodes[name] = append(o.Old, name), node
		}
	}
	// The load balancer may change its target between two rounds.
	if !f.recognized || f.UID != "" {
		if f.recognized, err = f.recognize(ctx, o.Old); err != nil {
			return o, err
		}
	}
	if o.Foreign, o.Arbiters = !f.recognized, f.Arbiters; o.Foreign {
		return o, nil
	}
	leases, err := f.coordination.Leases(corev1.NamespaceNodeLease).List(ctx, metav1.ListOptions{})
	if err != nil {
		return o, err
	}
	o.revision, _ = strconv.ParseInt(leases.ResourceVersion, 10, 64)
	if o.Restored = o.revision >= f.Revision+restore.Margin; !o.Restored {
		return o, nil
	}
	for _, lease := range leases.Items {
		if f.sinceBackup(lease.ResourceVersion) {
			o.Renewed = append(o.Renewed, lease.Name)
		}
	}
	requests, err := f.certificates.CertificateSigningRequests().List(ctx, metav1.ListOptions{})
	if err != nil {
		return o, err
	}
	for _, r := range requests.Items {
		if request, is := forKubelet(r); is && f.sinceBackup(r.ResourceVersion) {
			o.Requests, o.requests[r.Name] = append(o.Requests, request), &r
		}
	}
	o.Members, err = f.members(ctx)
	return o, err
}

// recognize reports whether this is the cluster of the backup. The record of an earlier release has no UID. Then one of
// its Nodes must be there, or the mark of an earlier run, which has deleted them.
func (f *finishing) recognize(ctx context.Context, old []string) (bool, error) {
	if f.UID != "" {
		system, err := f.core.Namespaces().Get(ctx, metav1.NamespaceSystem, metav1.GetOptions{})
		return err == nil && string(system.UID) == f.UID, err
	}
	if len(old) > 0 {
		return true, nil
	}
	resource, err := f.operators("kubeapiservers").Get(ctx, "cluster", metav1.GetOptions{})
	if err != nil {
		return false, unlessAbsent(err)
	}
	mark, _, _ := unstructured.NestedString(resource.Object, "spec", "forceRedeploymentReason")
	return mark == f.redeploymentReason(), nil
}

// sinceBackup reports whether an object was written after the backup.
func (f *finishing) sinceBackup(resourceVersion string) bool {
	revision, _ := strconv.ParseInt(resourceVersion, 10, 64)
	return revision > f.Revision
}

// members returns those that the operator has reported since the restore.
func (f *finishing) members(ctx context.Context) (names []string, err error) {
	table, err := f.core.ConfigMaps(etcdNamespace).Get(ctx, observe.MembersConfigMap, metav1.GetOptions{})
	if err != nil || !f.sinceBackup(table.ResourceVersion) {
		return nil, unlessAbsent(err)
	}
	for _, line := range table.Data {
		var member struct {
			Name string `json:"name"`
		}
		if err := json.Unmarshal([]byte(line), &member); err != nil {
			return nil, fmt.Errorf("read the %s ConfigMap, which the operator rewrites: %w", table.Name, err)
		}
		names = append(names, member.Name)
	}
	return names, nil
}

// forKubelet returns the facts of a request for a kubelet's name.
func forKubelet(r certificatesv1.CertificateSigningRequest) (_ restore.Request, is bool) {
	block, _ := pem.Decode(r.Spec.Request)
	if block == nil {
		return restore.Request{}, false
	}
	request, err := x509.ParseCertificateRequest(block.Bytes)
	if err != nil {
		return restore.Request{}, false
	}
	node, is := strings.CutPrefix(request.Subject.CommonName, "system:node:")
	return restore.Request{
		Name: r.Name, Node: node, Pending: len(r.Status.Conditions) == 0,
		Client:         r.Spec.SignerName == certificatesv1.KubeAPIServerClientKubeletSignerName,
		Serving:        r.Spec.SignerName == certificatesv1.KubeletServingSignerName,
		ByBootstrapper: r.Spec.Username == bootstrapper, ByNode: r.Spec.Username == request.Subject.CommonName,
	}, is
}
