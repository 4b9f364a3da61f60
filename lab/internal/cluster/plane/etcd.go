package plane

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"

	"github.com/openshift/cluster-etcd-operator/lab/internal/cluster/certs"
	"github.com/openshift/cluster-etcd-operator/lab/internal/cluster/installed"
	"github.com/openshift/cluster-etcd-operator/lab/internal/cluster/today"
	"github.com/openshift/cluster-etcd-operator/lab/internal/host/hostinit"
	"github.com/openshift/cluster-etcd-operator/lab/internal/host/hosts"
	"github.com/openshift/cluster-etcd-operator/pkg/host/install"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/targetconfig"
)

var etcdResource = schema.GroupVersionResource{Group: "operator.openshift.io", Version: "v1", Resource: "etcds"}

// memberProgram is what the operator brings to hosts.
const memberProgram = "etcd-member"

func (p *Plane) memberPath() string {
	return filepath.Join(cmp.Or(p.options.Broken, p.options.Programs), memberProgram)
}

// installEtcd gives the first hosts what they would have of an etcd that was installed
// earlier.
func (p *Plane) installEtcd(ctx context.Context, first []*hosts.Host) error {
	pod, err := targetconfig.Pod(installed.Settings(p.options.Families[0] == IPv6))
	if err != nil {
		return err
	}
	p.etcd, err = installed.New(filepath.Join(p.temporary(), "etcd"), p.memberPath(), pod, p.etcdSince())
	if err != nil {
		return err
	}
	if p.options.FormerOperator {
		if p.former, err = today.New(first); err == nil {
			err = p.former.WriteClient(p.files.EtcdClient(), p.files.EtcdAuthority())
		}
	} else {
		err = errors.Join(p.etcd.Client.Write(p.files.EtcdClient()), replace(p.files.EtcdAuthority(), string(p.etcd.Server.Certificate)))
	}
	if err != nil {
		return err
	}
	if err := p.etcd.Restore(ctx, p.options.Reaper, filepath.Join(p.etcdPrograms(), "etcdutl"), first); err != nil {
		return err
	}
	var addresses []string
	for _, host := range first {
		addresses = append(addresses, host.Address.String())
	}
	for _, host := range first {
		if p.former != nil {
			err = p.former.Install(host)
		} else {
			err = p.etcd.Install(ctx, host, addresses)
		}
		if err != nil {
			return err
		}
	}
	return p.gateway.Set(ctx, addresses)
}

// etcdSince is when etcd's authorities were made. All its certificates end with them.
func (p *Plane) etcdSince() time.Time {
	if p.options.CertificatesLive == 0 {
		return p.began
	}
	return p.began.Add(p.options.CertificatesLive - certs.Lifetime)
}

// publishEtcd creates what the API has of an etcd that was installed earlier.
func (p *Plane) publishEtcd(ctx context.Context) error {
	list, err := p.observer.List(ctx, p.addresses())
	if err != nil {
		return err
	}
	endpoints := map[string]string{}
	for _, m := range list {
		endpoints[m.ID] = m.Address
	}
	objects := p.etcd.Objects
	if p.former != nil {
		objects = p.former.Objects
	}
	for _, object := range objects(endpoints) {
		if err := p.installer.Create(ctx, object); err != nil {
			return err
		}
	}
	if p.former != nil {
		return p.publishFormer(ctx)
	}
	status := []byte(`{"status":{"latestAvailableRevision":1}}`)
	if _, err := p.dynamic.Resource(etcdResource).Patch(ctx, "cluster", types.MergePatchType, status, metav1.PatchOptions{}, "status"); err != nil {
		return fmt.Errorf("write status of the etcd resource: %w", err)
	}
	return nil
}

// publishFormer writes the status of the etcd resource as the former operator did.
func (p *Plane) publishFormer(ctx context.Context) error {
	for _, part := range p.former.Status() {
		if _, err := p.dynamic.Resource(etcdResource).ApplyStatus(ctx, "cluster", part.Object, metav1.ApplyOptions{FieldManager: part.Manager, Force: true}); err != nil {
			return fmt.Errorf("write the status of the etcd resource as %s: %w", part.Manager, err)
		}
	}
	return nil
}

// followEndpoints tells the gateway who the voters are.
func (p *Plane) followEndpoints(ctx context.Context) error {
	endpoints, err := p.client.CoreV1().ConfigMaps(installed.Namespace).Get(ctx, installed.EndpointsName, metav1.GetOptions{})
	if err != nil {
		return fmt.Errorf("read %s: %w", installed.EndpointsName, err)
	}
	addresses := slices.Sorted(maps.Values(endpoints.Data))
	if first := endpoints.Annotations[bootstrapAddress]; first != "" {
		addresses = append(addresses, first)
	}
	return p.gateway.Follow(ctx, addresses)
}

// installNew gives new hosts their etcd pod where no operator does.
func (p *Plane) installNew(ctx context.Context, nodes []corev1.Node) error {
	if p.options.Operator != "" {
		return nil
	}
	var failures []error
	for _, node := range nodes {
		host, err := p.hosts.Host(node.Name)
		if err != nil || !host.Role.HostsEtcd() {
			// A Node outlives its host for a while.
			continue
		}
		if _, err := os.Stat(filepath.Join(host.Root(), hostinit.ManifestsDir, install.ManifestFile)); errors.Is(err, os.ErrNotExist) {
			failures = append(failures, p.etcd.Install(ctx, host, p.gateway.Ready()))
		}
	}
	return errors.Join(failures...)
}
