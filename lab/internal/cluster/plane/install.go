package plane

import (
	"bytes"
	"context"
	_ "embed"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/yaml"

	"github.com/openshift/cluster-etcd-operator/lab/internal/cluster/installed"
	"github.com/openshift/cluster-etcd-operator/lab/internal/host/hostinit"
	"github.com/openshift/cluster-etcd-operator/lab/internal/host/hosts"
	"github.com/openshift/cluster-etcd-operator/pkg/host/install"
)

// What the host has that a cluster begins on: folders of the installer, etcd's pod while it runs
// and when it was stopped, and what the kubelet gets when the host becomes a node.
const (
	manifests       = "/assets/manifests"
	rendered        = "/assets/etcd-bootstrap"
	firstPod        = hostinit.ManifestsDir + "/etcd-member-pod.yaml"
	stoppedPod      = "/etc/kubernetes/etcd-member-pod.yaml"
	laterKubeconfig = hostinit.Kubeconfig + ".later"
)

// bootstrapAddress is an annotation of ConfigMap etcd-endpoints: the address of the first
// member.
const bootstrapAddress = "alpha.installer.openshift.io/etcd-bootstrap"

// delayedMarker tells render that the bootstrap host becomes a node.
const delayedMarker = "/assets/assisted-install-bootstrap"

// installDeadline is for all that the operator does until the bootstrap host can go.
const installDeadline = 15 * time.Minute

// bootkube is what the installer's script of that name does about etcd.
//
//go:embed bootkube.yaml
var bootkube []byte

// forRender are the installer's manifests that bootkube needs, and their files.
var forRender = map[string]string{
	"ConfigMap/cluster-config-v1": "cluster-config.yaml",
	"Infrastructure/cluster":      "cluster-infrastructure-02-config.yml",
	"Network/cluster":             "cluster-network-02-config.yml",
}

// bootstrap powers on the host that the cluster begins on: the only node, or one that is removed later.
// It returns when its etcd is about to run.
func (p *Plane) bootstrap(ctx context.Context, node *hosts.Host) error {
	p.first = node
	if !p.inPlace() {
		var err error
		if p.first, err = p.hosts.Create(hosts.Spec{Name: "bootstrap", Role: hosts.Bootstrap, AddressesOf: p.last}); err != nil {
			return err
		}
	}
	objects, err := p.cluster().Objects()
	if err != nil {
		return err
	}
	render := bytes.ReplaceAll(bootkube, []byte("image: operator"), []byte("image: "+p.firstImage()))
	files := map[string][]byte{filepath.Join(hostinit.ManifestsDir, "bootkube.yaml"): render}
	for _, object := range objects {
		if name := forRender[object.GetKind()+"/"+object.GetName()]; name != "" {
			if files[filepath.Join(manifests, name)], err = yaml.Marshal(object.Object); err != nil {
				return fmt.Errorf("encode %s: %w", name, err)
			}
		}
	}
	if p.options.Delayed {
		files[delayedMarker] = nil
	}
	for path, content := range files {
		if err := writeBelow(filepath.Join(p.first.Root(), path), content); err != nil {
			return err
		}
	}
	// There is no API server that the kubelet could know.
	if err := p.move(hostinit.Kubeconfig, laterKubeconfig); err != nil {
		return err
	}
	if err := p.first.Start(); err != nil {
		return err
	}
	if err := p.gateway.Set(ctx, []string{p.first.Address.String()}); err != nil {
		return err
	}
	ctx, cancel := context.WithTimeoutCause(ctx, etcdDeadline, errors.New("the first host did not render its files in time"))
	defer cancel()
	return p.wait(ctx, func(context.Context) (bool, string) {
		err := p.takeRendered()
		return err == nil, fmt.Sprint(err)
	})
}

// inPlace reports whether the cluster begins on its only node.
func (p *Plane) inPlace() bool { return p.options.Bootstrap && p.options.ControlPlanes == 1 }

// move moves a file of the first host.
func (p *Plane) move(from, to string) error {
	if err := os.Rename(filepath.Join(p.first.Root(), from), filepath.Join(p.first.Root(), to)); err != nil {
		return fmt.Errorf("move a file of the first host: %w", err)
	}
	return nil
}

// pivot makes a node of the first host, as the installer does in place: etcd ends, and the host
// starts again with its data and its pod, which has the name of the operator's now.
func (p *Plane) pivot(ctx context.Context) error {
	if err := p.move(firstPod, stoppedPod); err != nil {
		return err
	}
	ctx, cancel := context.WithTimeoutCause(ctx, etcdDeadline, errors.New("the first member did not end in time"))
	defer cancel()
	if err := p.wait(ctx, func(ctx context.Context) (bool, string) {
		_, err := p.observer.List(ctx, p.addresses())
		return err != nil, "it answers"
	}); err != nil {
		return err
	}
	if err := errors.Join(
		p.first.Terminate(), p.cutPower(),
		p.move(stoppedPod, filepath.Join(hostinit.ManifestsDir, install.ManifestFile)),
		p.move(filepath.Join(hostinit.ManifestsDir, "bootkube.yaml"), filepath.Join(manifests, "bootkube.yaml")),
		p.move(laterKubeconfig, hostinit.Kubeconfig),
		p.first.Start(),
	); err != nil {
		return err
	}
	return p.waitAPI(ctx, p.apiURL())
}

// takeRendered gives the API server what it needs to reach etcd.
func (p *Plane) takeRendered() error {
	for name, path := range map[string]string{
		"etcd-ca-bundle.crt": p.files.EtcdAuthority(), "etcd-client.crt": p.files.EtcdClient() + ".crt", "etcd-client.key": p.files.EtcdClient() + ".key",
	} {
		content, err := os.ReadFile(filepath.Join(p.first.Root(), rendered, "tls", name))
		if err != nil {
			return fmt.Errorf("read what was rendered: %w", err)
		}
		if err := replace(path, string(content)); err != nil {
			return err
		}
	}
	return nil
}

// finishInstall returns when the cluster needs the bootstrap host no more, and that is gone.
func (p *Plane) finishInstall(ctx context.Context) error {
	ctx, cancel := context.WithTimeoutCause(ctx, installDeadline, errors.New("etcd did not leave the bootstrap host in time"))
	defer cancel()
	ended := make(chan error, 1)
	waiting := &child{name: "wait-for-ceo", program: p.options.Operator, arguments: []string{"wait-for-ceo", "--kubeconfig=" + p.kubeconfig()}}
	if err := p.start(waiting, func(err error) { ended <- err }); err != nil {
		return err
	}
	select {
	case err := <-ended:
		if waiting.process.ExitCode() != 0 {
			return err
		}
	case <-ctx.Done():
		return context.Cause(ctx)
	}
	if err := p.wait(ctx, func(ctx context.Context) (bool, string) {
		if err := p.installer.Create(ctx, installed.Complete()); err != nil {
			return false, err.Error()
		}
		endpoints, err := p.client.CoreV1().ConfigMaps(installed.Namespace).Get(ctx, installed.EndpointsName, metav1.GetOptions{})
		if err != nil {
			return false, err.Error()
		}
		return endpoints.Annotations[bootstrapAddress] == "", "the first member is still there"
	}); err != nil {
		return err
	}
	if p.inPlace() {
		return nil
	}
	if err := p.hosts.Delete(p.first.Name); err != nil || p.last == nil {
		return err
	}
	return p.last.Start()
}
