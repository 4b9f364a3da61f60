package plane

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"strconv"
	"time"

	operatorv1 "github.com/openshift/api/operator/v1"
	"github.com/openshift/library-go/pkg/operator/configobserver"
	etcdobserver "github.com/openshift/library-go/pkg/operator/configobserver/etcd"
	"github.com/openshift/library-go/pkg/operator/events"
	"github.com/openshift/library-go/pkg/operator/resource/resourceapply"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	corelisters "k8s.io/client-go/listers/core/v1"
	"k8s.io/client-go/tools/cache"
	"k8s.io/utils/clock"

	"github.com/openshift/cluster-etcd-operator/lab/internal/cluster/aggregated"
	"github.com/openshift/cluster-etcd-operator/lab/internal/cluster/apiserver"
	"github.com/openshift/cluster-etcd-operator/lab/internal/cluster/installed"
	"github.com/openshift/cluster-etcd-operator/lab/internal/host/hosts"
)

// settleTime is how long what a revision is made from has to stay the same. In real
// clusters an install takes longer, and the next revision takes its place.
const settleTime = 5 * time.Second

// apiServerInput is what a revision of the API server is made from. encryption is empty unless controllers have made it.
type apiServerInput struct{ config, authorities, certificate, key, encryption, redeployment string }

// startAPIServerOperators plays the operators of the three kinds of API server. In a cluster that was installed earlier, it
// returns when each master runs all three.
func (p *Plane) startAPIServerOperators(ctx context.Context) error {
	if !p.options.Bootstrap {
		if err := p.publishFirstAPIServers(ctx); err != nil {
			return err
		}
	}
	config, err := p.adminConfig()
	if err != nil {
		return err
	}
	if err := apiserver.StartInstaller(ctx, config, p.client, p.furnishAPIServer); err != nil {
		return err
	}
	go keep(ctx, "the operators of API servers", keepInterval, p.playAPIServerOperators)
	if p.options.Bootstrap {
		return nil
	}
	ctx, cancel := context.WithTimeoutCause(ctx, apiDeadline, errors.New("the aggregated API servers did not start in time"))
	defer cancel()
	return p.wait(ctx, func(ctx context.Context) (bool, string) { return aggregated.RolledOut(ctx, p.client) })
}

// publishFirstAPIServers creates revision 1, and says that every master runs it.
func (p *Plane) publishFirstAPIServers(ctx context.Context) error {
	input, _, err := p.readAPIServerInput(ctx)
	if err != nil {
		return err
	}
	if err := p.reviseAPIServer(ctx, input); err != nil {
		return err
	}
	p.apiFollowed = 1
	// The API server refuses a revision for a node that has had no status.
	for _, revision := range []int32{0, 1} {
		var statuses []operatorv1.NodeStatus
		for _, host := range p.masters() {
			statuses = append(statuses, operatorv1.NodeStatus{NodeName: host.Name, CurrentRevision: revision})
		}
		if err := p.patchAPIServerStatus(ctx, "nodeStatuses", statuses); err != nil {
			return err
		}
	}
	if p.apiPods != nil {
		return p.publishAPIServerSecrets(ctx)
	}
	return p.placeFirstAPIServers(input, "")
}

// playAPIServerOperators does what those operators do about etcd: what an API server needs to reach the members becomes a
// new revision or template. library-go and Kubernetes roll them out.
func (p *Plane) playAPIServerOperators(ctx context.Context) error {
	var resource operatorv1.KubeAPIServer
	if err := p.getTyped(ctx, apiserver.Resource, "cluster", &resource); err != nil {
		return fmt.Errorf("read the status of API servers: %w", err)
	}
	input, servers, err := p.readAPIServerInput(ctx)
	if err != nil {
		return err
	}
	input.redeployment = resource.Spec.ForceRedeploymentReason
	if input != p.apiSeen {
		p.apiSeen, p.apiSeenSince = input, time.Now()
	}
	// After a restore, OpenShift's procedure forces a new revision, since the ConfigMaps of those that run are lost.
	latest := len(p.apiRevisions)
	if latest == 0 || int(resource.Status.LatestAvailableRevision) < latest ||
		input != p.apiRevisions[latest-1] && time.Since(p.apiSeenSince) > settleTime {
		if err := p.reviseAPIServer(ctx, input); err != nil {
			return err
		}
	}
	masters, err := p.client.CoreV1().Nodes().List(ctx, metav1.ListOptions{LabelSelector: roleLabel(hosts.Master), ResourceVersion: "0"})
	if err != nil {
		return fmt.Errorf("list the masters: %w", err)
	}
	return errors.Join(aggregated.Sync(ctx, p.client, aggregated.Input{
		Servers: servers, Authorities: input.authorities, Certificate: input.certificate, Key: input.key, Masters: len(masters.Items),
	}), p.followAPIServers(ctx, resource.Status.NodeStatuses))
}

// endpointsLister is what library-go's observer reads etcd-endpoints from.
type endpointsLister struct {
	configobserver.Listers
	cache cache.Indexer
}

func (l endpointsLister) ConfigMapLister() corelisters.ConfigMapLister {
	return corelisters.NewConfigMapLister(l.cache)
}

// observeEtcdServers returns what library-go's observers make of the etcd-endpoints ConfigMap: the configuration of
// kube-apiserver, which has localhost too, and the URLs of the aggregated API servers.
func observeEtcdServers(endpoints *corev1.ConfigMap) (config string, servers []string, err error) {
	endpoints.Namespace, endpoints.Name = installed.Namespace, installed.EndpointsName
	lister := endpointsLister{cache: cache.NewIndexer(cache.MetaNamespaceKeyFunc, nil)}
	if err := lister.cache.Add(endpoints); err != nil {
		return "", nil, err
	}
	recorder := events.NewInMemoryRecorder("lab", clock.RealClock{})
	withLocal, failures := etcdobserver.ObserveStorageURLsToArgumentsWithAlwaysLocal(lister, recorder, nil)
	text, noText := json.Marshal(withLocal)
	plain, more := etcdobserver.ObserveStorageURLsToArguments(lister, recorder, nil)
	servers, _, noServers := unstructured.NestedStringSlice(plain, etcdobserver.StorageConfigURLsPath...)
	return string(text), servers, errors.Join(errors.Join(failures...), errors.Join(more...), noText, noServers)
}

func (p *Plane) readAPIServerInput(ctx context.Context) (input apiServerInput, servers []string, err error) {
	endpoints, err := p.client.CoreV1().ConfigMaps(installed.Namespace).Get(ctx, installed.EndpointsName, metav1.GetOptions{})
	if err != nil {
		return input, nil, fmt.Errorf("read the endpoints of etcd: %w", err)
	}
	if input.config, servers, err = observeEtcdServers(endpoints); err != nil {
		return input, nil, fmt.Errorf("observe the endpoints of etcd: %w", err)
	}
	trusted, err := p.client.CoreV1().ConfigMaps("openshift-config").Get(ctx, apiserver.AuthorityConfigMap, metav1.GetOptions{})
	if err != nil {
		return input, nil, fmt.Errorf("read the authorities of etcd: %w", err)
	}
	own, err := p.client.CoreV1().Secrets("openshift-config").Get(ctx, apiserver.ClientSecret, metav1.GetOptions{})
	if err != nil {
		return input, nil, fmt.Errorf("read the certificate of API servers: %w", err)
	}
	input.authorities = trusted.Data["ca-bundle.crt"]
	input.certificate, input.key = string(own.Data[corev1.TLSCertKey]), string(own.Data[corev1.TLSPrivateKeyKey])
	input.encryption, err = p.readEncryption(ctx)
	return input, servers, err
}

// reviseAPIServer writes the ConfigMaps and Secrets of the next revision, and makes it the latest. If that fails, the next
// attempt overwrites them.
func (p *Plane) reviseAPIServer(ctx context.Context, input apiServerInput) error {
	revision := len(p.apiRevisions) + 1
	manifest, err := p.apiServerManifest(revision)
	recorder := events.NewInMemoryRecorder("lab", clock.RealClock{})
	named := func(name string) metav1.ObjectMeta {
		return metav1.ObjectMeta{Namespace: apiserver.Namespace, Name: name + "-" + strconv.Itoa(revision)}
	}
	for name, data := range map[string]map[string]string{
		"revision-status":            {"revision": strconv.Itoa(revision)},
		apiserver.PodConfigMap:       {"pod.yaml": string(manifest)},
		apiserver.ConfigConfigMap:    {"config.yaml": input.config},
		apiserver.AuthorityConfigMap: {"ca-bundle.crt": input.authorities},
	} {
		_, _, failed := resourceapply.ApplyConfigMap(ctx, p.client.CoreV1(), recorder, &corev1.ConfigMap{ObjectMeta: named(name), Data: data})
		err = errors.Join(err, failed)
	}
	secrets := map[string]map[string][]byte{
		apiserver.ClientSecret: {corev1.TLSCertKey: []byte(input.certificate), corev1.TLSPrivateKeyKey: []byte(input.key)},
	}
	if input.encryption != "" {
		secrets[apiserver.EncryptionSecret] = map[string][]byte{apiserver.EncryptionSecret: []byte(input.encryption)}
	}
	for name, data := range secrets {
		_, _, failed := resourceapply.ApplySecret(ctx, p.client.CoreV1(), recorder, &corev1.Secret{ObjectMeta: named(name), Data: data})
		err = errors.Join(err, failed)
	}
	if err != nil {
		return fmt.Errorf("make revision %d of the API server: %w", revision, err)
	}
	// The write may land without an answer, and then the number is taken.
	p.apiRevisions = append(p.apiRevisions, input)
	return p.patchAPIServerStatus(ctx, "latestAvailableRevision", revision)
}

func (p *Plane) patchAPIServerStatus(ctx context.Context, field string, value any) error {
	patch, err := json.Marshal(map[string]any{"status": map[string]any{field: value}})
	if err == nil {
		_, err = p.dynamic.Resource(apiserver.Resource).Patch(ctx, "cluster", types.MergePatchType, patch, metav1.PatchOptions{}, "status")
	}
	if err != nil {
		return fmt.Errorf("write the status of API servers: %w", err)
	}
	return nil
}
