package plane

import (
	"context"
	"crypto/rand"
	"encoding/base64"
	"errors"
	"fmt"
	"net"
	"os"
	"path/filepath"
	"slices"
	"strconv"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/openshift/cluster-etcd-operator/lab/internal/cluster/apiserver"
	"github.com/openshift/cluster-etcd-operator/lab/internal/cluster/certs"
	"github.com/openshift/cluster-etcd-operator/lab/internal/cluster/gateway"
	"github.com/openshift/cluster-etcd-operator/lab/internal/host/hosts"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
)

// apiServerPods are API servers that run as static pods on the masters.
type apiServerPods struct {
	balancer *gateway.Gateway
	// encryption is their EncryptionConfiguration, unless a revision has one.
	encryption string
}

// startAPIServerPods installs revision 1 on all masters, and returns when all serve it behind the load balancer.
func (p *Plane) startAPIServerPods(ctx context.Context) error {
	key := make([]byte, 32)
	// It never fails.
	_, _ = rand.Read(key)
	p.apiPods = &apiServerPods{
		balancer: gateway.NewForAPIServers(strconv.Itoa(apiserver.Port), certs.ClientTLS(etcdclient.TLSFiles{
			Certificate: p.files.Admin() + ".crt", Key: p.files.Admin() + ".key", Authorities: p.files.KubeAuthority(),
		})),
		encryption: fmt.Sprintf(apiserver.Encryption, base64.StdEncoding.EncodeToString(key)),
	}
	if p.options.EncryptionControllers {
		p.apiPods.encryption = noEncryption
	}
	endpoints := map[string]string{}
	for _, address := range p.addresses() {
		endpoints[address] = address
	}
	config, _, noServers := observeEtcdServers(&corev1.ConfigMap{Data: endpoints})
	authorities, noAuthorities := os.ReadFile(p.files.EtcdAuthority())
	if err := errors.Join(noServers, noAuthorities); err != nil {
		return err
	}
	first := apiServerInput{config: config, authorities: string(authorities), certificate: string(p.etcd.Client.Certificate), key: string(p.etcd.Client.Key)}
	if err := p.placeFirstAPIServers(first, p.apiPods.encryption); err != nil {
		return err
	}
	masters := p.masters()
	listener, err := net.Listen("tcp", p.apiWay.from)
	if err != nil {
		return fmt.Errorf("start the load balancer: %w", err)
	}
	go func() {
		if err := p.apiPods.balancer.Serve(ctx, listener); err != nil {
			p.fail(fmt.Errorf("load balancer: %w", err))
		}
	}()
	go keep(ctx, "load balancer", keepInterval, func(ctx context.Context) error {
		var addresses []string
		for _, host := range p.masters() {
			addresses = append(addresses, host.Address.String())
		}
		return p.apiPods.balancer.Set(ctx, addresses)
	})
	limited, cancel := context.WithTimeoutCause(ctx, apiDeadline, errors.New("the API servers did not become ready in time"))
	defer cancel()
	return p.wait(limited, func(context.Context) (bool, string) {
		ready := len(p.apiPods.balancer.Ready())
		return ready == len(masters), fmt.Sprintf("%d of %d are ready", ready, len(masters))
	})
}

// publishAPIServerSecrets puts into the API what a real cluster has only there and on the masters.
func (p *Plane) publishAPIServerSecrets(ctx context.Context) (err error) {
	certs := map[string][]byte{}
	for _, path := range apiserver.Certs(p.files) {
		if certs[filepath.Base(path)], err = os.ReadFile(path); err != nil {
			return err
		}
	}
	for name, data := range map[string]map[string][]byte{
		apiserver.CertsSecret: certs, apiserver.DefaultEncryptionSecret: {apiserver.EncryptionSecret: []byte(p.apiPods.encryption)},
	} {
		secret := &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Name: name}, Data: data}
		if _, err := p.client.CoreV1().Secrets(apiserver.Namespace).Create(ctx, secret, metav1.CreateOptions{}); err != nil {
			return fmt.Errorf("publish Secret %s of the API servers: %w", name, err)
		}
	}
	return nil
}

func (p *Plane) masters() []*hosts.Host {
	return slices.DeleteFunc(p.hosts.List(), func(host *hosts.Host) bool { return host.Role != hosts.Master })
}

// furnishAPIServer gives a host what all revisions share, if a real API server is to run there.
func (p *Plane) furnishAPIServer(node string) error {
	host, unknown := p.hosts.Host(node)
	if p.apiPods == nil || unknown != nil {
		// A Node outlives its host for a while.
		return nil
	}
	return host.OnDisk(func(root string) error { return apiserver.Furnish(root, p.files, p.audit) })
}
