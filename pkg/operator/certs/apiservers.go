package certs

import (
	"context"
	"fmt"

	"github.com/openshift/library-go/pkg/operator/resource/resourcehash"
	appsv1 "k8s.io/api/apps/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/certificates"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/internal/aggregated"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass"
)

const (
	apiServerNamespace = "openshift-kube-apiserver"
	// apiServerBundle is the ConfigMap with the CAs that API servers trust etcd by.
	apiServerBundle = "etcd-serving-ca"
	clientSecret    = "etcd-client"

	hashAnnotation = aggregated.HashAnnotation
)

// deployedAPIServers are the namespaces of API servers that a Deployment runs. Their operators copy the bundle and the client's
// certificate there, under the same names.
var deployedAPIServers = aggregated.Namespaces

func (r *reconciler) readAPIServers(ctx context.Context, j *judged, p *pass.Pass) {
	if !p.Objects.KubeAPIServer.Exists.Holds() {
		return
	}
	statuses := p.Objects.KubeAPIServer.Value.Status.NodeStatuses
	// The resource is written before its status.
	j.facts.APIServerList = facts.Known(len(statuses) > 0)
	view := facts.NewView(&p.Snapshot)
	for _, s := range statuses {
		known := certificates.APIServer{Name: "the API server on node " + s.NodeName, Lost: view.Node(facts.NodeName(s.NodeName)).Lost()}
		// With a newer revision it may get another certificate.
		if s.CurrentRevision > 0 && s.CurrentRevision == p.Objects.KubeAPIServer.Value.Status.LatestAvailableRevision {
			known.Trusts = r.revisionOf(ctx, apiServerNamespace, apiServerBundle, int(s.CurrentRevision), bundleKey)
		}
		j.facts.APIServers = append(j.facts.APIServers, known)
	}
	deployed, err := r.deployedAPIServers(ctx)
	if err != nil {
		r.Fail(err)
		j.facts.APIServerList = facts.Unknown
	}
	j.facts.APIServers = append(j.facts.APIServers, deployed...)
}

// deployedAPIServers returns whom the API servers trust that a Deployment runs.
func (r *reconciler) deployedAPIServers(ctx context.Context) (all []certificates.APIServer, err error) {
	for _, in := range deployedAPIServers {
		deployment, err := r.apps.Deployments(in).Get(ctx, "apiserver", metav1.GetOptions{})
		if apierrors.IsNotFound(err) {
			continue
		}
		if err != nil {
			return nil, fmt.Errorf("read Deployment apiserver in %s: %w", in, err)
		}
		if !aggregated.UsesEtcd(&deployment.Spec.Template.Spec) {
			continue
		}
		known := certificates.APIServer{Name: "Deployment apiserver in " + in}
		if rolledOut(deployment) {
			if known.Trusts, err = r.trustedByTemplate(ctx, in, deployment.Spec.Template.Annotations); err != nil {
				return nil, err
			}
		}
		all = append(all, known)
	}
	return all, nil
}

// rolledOut: each pod is from the present template. One that is still ending counts.
func rolledOut(d *appsv1.Deployment) bool {
	s := &d.Status
	return s.ObservedGeneration == d.Generation && s.UpdatedReplicas == s.Replicas && (s.TerminatingReplicas == nil || *s.TerminatingReplicas == 0)
}

// trustedByTemplate returns the CAs in the bundle for API servers if pods have begun with it, and with the present certificate.
// An older one has another hash.
func (r *reconciler) trustedByTemplate(ctx context.Context, in string, annotations map[string]string) ([]certificates.CA, error) {
	bundle, err := r.core.ConfigMaps(configNamespace).Get(ctx, apiServerBundle, metav1.GetOptions{})
	if err != nil {
		return nil, fmt.Errorf("read ConfigMap %s in %s: %w", apiServerBundle, configNamespace, err)
	}
	client, err := r.core.Secrets(configNamespace).Get(ctx, clientSecret, metav1.GetOptions{})
	if err != nil {
		return nil, fmt.Errorf("read Secret %s in %s: %w", clientSecret, configNamespace, err)
	}
	// Hashes are stored by the namespace of the copy; they are of the data alone.
	bundle.Namespace, client.Namespace = in, in
	present, err := resourcehash.MultipleObjectHashStringMap(bundle, client)
	if err != nil {
		return nil, err
	}
	for key, hash := range present {
		if annotations[hashAnnotation+key] != hash {
			return nil, nil
		}
	}
	return idsOf(parse(bundle.Data[bundleKey])), nil
}
