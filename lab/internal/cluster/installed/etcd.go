package installed

import (
	"context"
	"crypto/tls"
	"encoding/json"
	"errors"
	"fmt"
	"net"
	"net/netip"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"time"

	configv1 "github.com/openshift/api/config/v1"
	"github.com/openshift/library-go/pkg/crypto"

	"github.com/openshift/cluster-etcd-operator/lab/internal/cluster/certs"
	"github.com/openshift/cluster-etcd-operator/lab/internal/cluster/members"
	"github.com/openshift/cluster-etcd-operator/lab/internal/host/hostinit"
	"github.com/openshift/cluster-etcd-operator/lab/internal/host/hosts"
	"github.com/openshift/cluster-etcd-operator/pkg/host/install"
	"github.com/openshift/cluster-etcd-operator/pkg/host/start"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/targetconfig"
)

const revision = 1

// Etcd is the etcd of a cluster that was installed before.
type Etcd struct {
	folder, program, pod string
	// Server issues what members and their clients present, such as Client; metrics what
	// serves metrics.
	Server, metrics *certs.Authority
	Client          certs.Pair
	// cluster is the id of the cluster, in hexadecimal.
	cluster string
	// arbiters are the names of those among the first hosts.
	arbiters []string
	// issued are the certificates of members, by the names of their Secrets.
	issued map[string]certs.Pair
}

// New returns an etcd that is nowhere yet. folder is for what is only needed to make the
// rest; program is etcd-member, which hosts get; pod is the manifest, as ConfigMap
// etcd-pod has it. Its authorities were made at since.
func New(folder, program, pod string, since time.Time) (*Etcd, error) {
	now := time.Now()
	e := &Etcd{folder: folder, program: program, pod: pod, issued: map[string]certs.Pair{}}
	for name, authority := range map[string]**certs.Authority{"etcd-signer": &e.Server, "etcd-metric-signer": &e.metrics} {
		var err error
		if *authority, err = certs.NewAuthority("openshift-etcd_"+name+"@"+strconv.FormatInt(now.Unix(), 10), since); err != nil {
			return nil, err
		}
	}
	var err error
	if e.Client, err = e.Server.Issue(certs.Subject{CommonName: "etcd-client", Organizations: []string{"system:etcd", "etcd-client"}}, now); err != nil {
		return nil, err
	}
	if err := os.MkdirAll(folder, 0o700); err != nil {
		return nil, fmt.Errorf("make folder of etcd: %w", err)
	}
	return e, nil
}

func (e *Etcd) bundles() map[string]string {
	return map[string]string{"server-ca-bundle.crt": string(e.Server.Certificate), "metrics-ca-bundle.crt": string(e.metrics.Certificate)}
}

// Install does to a host what its installer pod would. addresses are those of members
// that it can ask who is in the cluster.
func (e *Etcd) Install(ctx context.Context, host *hosts.Host, addresses []string) error {
	var endpoints []string
	for _, address := range addresses {
		endpoints = append(endpoints, members.ClientURL(address))
	}
	cluster, err := json.Marshal(start.Cluster{ID: e.cluster, Endpoints: endpoints, Arbiters: e.arbiters})
	if err != nil {
		return fmt.Errorf("encode the members' addresses: %w", err)
	}
	files := map[string]string{"revision/etcd-pod/pod.yaml": e.pod, "host/cluster/" + start.ClusterFile: string(cluster)}
	for name, bundle := range e.bundles() {
		files["revision/etcd-all-bundles/"+name] = bundle
		files["host/configmaps/etcd-all-bundles/"+name] = bundle
	}
	if err := e.Issue(host.Name, host.Addresses); err != nil {
		return err
	}
	for _, leaf := range install.Leaves {
		pair, directory := e.issued[leaf.Kind+"-"+host.Name], "host/secrets/"+leaf.Kind
		files[directory+"/tls.crt"], files[directory+"/tls.key"] = string(pair.Certificate), string(pair.Key)
	}
	input := filepath.Join(e.folder, host.Name)
	for name, text := range files {
		path := filepath.Join(input, name)
		if err := os.MkdirAll(filepath.Dir(path), 0o700); err != nil {
			return fmt.Errorf("prepare the install on %s: %w", host.Name, err)
		}
		if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
			return fmt.Errorf("prepare the install on %s: %w", host.Name, err)
		}
	}
	return host.OnDisk(func(root string) error {
		if err := install.Run(ctx, install.Config{
			Revision: revision, Node: host.Name, Addresses: []string{host.Address.String()}, Input: input, Program: e.program,
			Resources: filepath.Join(root, "/etc/kubernetes/static-pod-resources"), Manifests: filepath.Join(root, hostinit.ManifestsDir),
		}); err != nil {
			return fmt.Errorf("install revision %d on %s: %w", revision, host.Name, err)
		}
		scripts := filepath.Join(root, hostinit.LocalDir, "bin")
		return errors.Join(os.MkdirAll(scripts, 0o755), install.Scripts(ctx, scripts))
	})
}

// Issue makes the certificates of a host, which Objects then has.
func (e *Etcd) Issue(host string, addresses []netip.Addr) (err error) {
	for kind, authority := range map[string]*certs.Authority{"etcd-peer": e.Server, "etcd-serving": e.Server, "etcd-serving-metrics": e.metrics} {
		if e.issued[kind+"-"+host], err = authority.Issue(subjectOf(addresses), time.Now()); err != nil {
			return err
		}
	}
	return nil
}

// subjectOf has the names that the operator wants in a member's certificates.
func subjectOf(addresses []netip.Addr) certs.Subject {
	subject := certs.Subject{
		CommonName: "127.0.0.1",
		DNSNames: []string{
			"localhost", "etcd.kube-system.svc", "etcd.kube-system.svc.cluster.local", "etcd.openshift-etcd.svc", "etcd.openshift-etcd.svc.cluster.local",
		},
		Addresses: []net.IP{net.IPv4(127, 0, 0, 1), net.IPv6loopback},
	}
	for _, address := range addresses {
		subject.Addresses = append(subject.Addresses, address.AsSlice())
	}
	return subject
}

// Settings are those of a cluster for which nobody has set anything: with others the
// operator would begin with a new revision.
func Settings(ipv6 bool) targetconfig.Settings {
	profile := configv1.TLSProfiles[configv1.TLSProfileIntermediateType]
	names := crypto.OpenSSLToIANACipherSuites(profile.Ciphers)
	var ciphers []string
	for _, suite := range tls.CipherSuites() {
		if slices.Contains(names, suite.Name) && slices.Contains(suite.SupportedVersions, tls.VersionTLS12) {
			ciphers = append(ciphers, suite.Name)
		}
	}
	return targetconfig.Settings{
		Image: "etcd", LogLevel: "info", Family: map[bool]string{false: "IPv4", true: "IPv6"}[ipv6],
		Heartbeat: 100, Election: 1000, Quota: 8 << 30, MinTLSVersion: "TLS1.2", CipherSuites: ciphers,
	}
}
