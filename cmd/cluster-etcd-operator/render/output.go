package render

import (
	"cmp"
	"context"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"net/netip"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	configv1 "github.com/openshift/api/config/v1"
	operatorv1 "github.com/openshift/api/operator/v1"
	"github.com/openshift/library-go/pkg/crypto"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/apimachinery/pkg/util/validation"
	"k8s.io/utils/clock"
	"sigs.k8s.io/yaml"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/host/install"
	"github.com/openshift/cluster-etcd-operator/pkg/observe"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/certs"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/targetconfig"
)

const (
	namespace = "openshift-etcd"

	// The installer copies the first two to /etc/kubernetes, applies all manifests, and gives tls to the first API server.
	firstPod     = "etc-kubernetes/manifests/etcd-member-pod.yaml"
	certificates = "etc-kubernetes/static-pod-resources/etcd-member"
	manifests    = "manifests"
	tls          = "tls"

	// hostJoins is an annotation which says that the bootstrap host becomes a node once its member is gone.
	hostJoins = "openshift.io/delayed-bootstrap"

	// secret is the mode of everything that may have a private key: whoever reads it on the installer's behalf is root.
	secret, public fs.FileMode = 0o600, 0o644
)

// output is what will be written, by path below the folder.
type output map[string]file

type file struct {
	content []byte
	mode    fs.FileMode
}

// Run writes all files, or none if the installer's manifests cannot be used.
func Run(ctx context.Context, o Options, host Host) error {
	in, err := o.read()
	if err != nil {
		return err
	}
	if problems := validation.IsDNS1123Subdomain(host.Name); len(problems) > 0 {
		return fmt.Errorf("read the name of this host: %q: %s; set another one with hostnamectl", host.Name, strings.Join(problems, ", "))
	}
	address, err := in.networks.address(host)
	if err != nil {
		return err
	}
	_, err = os.Stat(o.DelayedMarker)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return fmt.Errorf("check whether the bootstrap host becomes a node later: %w", err)
	}
	out, delayed := output{}, err == nil && !in.inPlace
	if err := errors.Join(
		out.pod(o, in, host, address),
		out.certificates(ctx, o.Output, host, address),
		out.namespace(delayed),
		out.endpoints(in.inPlace, delayed, address),
		out.service(),
	); err != nil {
		return err
	}
	return out.write(o.Output)
}

func (out output) pod(o Options, in input, host Host, address netip.Addr) error {
	// The operator observes the same for a cluster where nobody has chosen a profile.
	profile := configv1.TLSProfiles[configv1.TLSProfileIntermediateType]
	// Strings always encode.
	observed, _ := json.Marshal(map[string]any{"servingInfo": map[string]any{
		"minTLSVersion": profile.MinTLSVersion, "cipherSuites": crypto.OpenSSLToIANACipherSuites(profile.Ciphers),
	}})
	etcd := &operatorv1.Etcd{}
	etcd.Spec.ObservedConfig.Raw = observed
	first := targetconfig.First{Pod: "etcd-bootstrap-member", Host: host.Name, Member: facts.BootstrapMember, Address: address}
	if in.inPlace {
		first.Pod, first.Member = "etcd-"+host.Name, "etcd-"+host.Name
	}
	manifest, err := targetconfig.FirstPod(&observe.Objects{
		Etcd: observe.Found(etcd), Infrastructure: observe.Found(&in.infrastructure), Network: observe.Found(&in.network),
	}, o.EtcdImage, first)
	out[firstPod] = file{[]byte(manifest), secret}
	return err
}

func (out output) certificates(ctx context.Context, folder string, host Host, address netip.Addr) error {
	node := facts.Node{Name: facts.NodeName(host.Name), Present: facts.True, ControlPlane: true, Addresses: []netip.Addr{address}}
	own := []string{"etcd-client", "etcd-metric-client"}
	for _, leaf := range install.Leaves {
		own = append(own, leaf.Kind+"-"+host.Name)
	}
	before, err := secretsIn(folder, append([]string{"etcd-signer", "etcd-metric-signer"}, own...))
	if err != nil {
		return err
	}
	secrets, configMaps, err := certs.Initial(ctx, &node, before, clock.RealClock{})
	if err != nil {
		return err
	}
	pairs := map[string]map[string][]byte{}
	for _, s := range secrets {
		pairs[s.Name] = s.Data
		s.TypeMeta = metav1.TypeMeta{APIVersion: "v1", Kind: "Secret"}
		if err := out.manifest(namespace+"-"+s.Name, s, secret); err != nil {
			return err
		}
	}
	for _, c := range configMaps {
		c.TypeMeta = metav1.TypeMeta{APIVersion: "v1", Kind: "ConfigMap"}
		if err := out.manifest(namespace+"-"+c.Name, c, public); err != nil {
			return err
		}
		if c.Name == "etcd-ca-bundle" {
			bundle := file{[]byte(c.Data["ca-bundle.crt"]), secret}
			out[certificates+"/ca.crt"], out[tls+"/etcd-ca-bundle.crt"] = bundle, bundle
		}
	}
	// The keys of the signers are in manifests alone. These folders stay if the host becomes a node.
	for _, name := range own {
		out.pair(certificates+"/etcd-all-certs/"+name, pairs[name])
	}
	out.pair(tls+"/etcd-client", pairs["etcd-client"])
	return nil
}

// secretsIn returns what an earlier run has written. The installer may begin anew while the first member runs.
func secretsIn(folder string, names []string) ([]*corev1.Secret, error) {
	var found []*corev1.Secret
	for _, name := range names {
		path := filepath.Join(folder, manifests, namespace+"-"+name+".yaml")
		content, err := os.ReadFile(path)
		if errors.Is(err, fs.ErrNotExist) {
			continue
		}
		var secret corev1.Secret
		if err = cmp.Or(err, yaml.UnmarshalStrict(content, &secret)); err == nil && secret.Name != name {
			err = fmt.Errorf("it is not Secret %s", name)
		}
		if err != nil {
			return nil, fmt.Errorf("read %s of an earlier run (delete the output directory if no etcd runs with it): %w", path, err)
		}
		found = append(found, &secret)
	}
	return found, nil
}

func (out output) pair(path string, data map[string][]byte) {
	out[path+".crt"] = file{data[corev1.TLSCertKey], secret}
	out[path+".key"] = file{data[corev1.TLSPrivateKeyKey], secret}
}

// namespace: etcd's pods start before anything that could admit them, hence the run level.
func (out output) namespace(delayed bool) error {
	object := &corev1.Namespace{
		TypeMeta:   metav1.TypeMeta{APIVersion: "v1", Kind: "Namespace"},
		ObjectMeta: metav1.ObjectMeta{Name: namespace, Labels: map[string]string{"openshift.io/run-level": "0"}, Annotations: map[string]string{"openshift.io/node-selector": ""}},
	}
	if delayed {
		object.Annotations[hostJoins] = ""
	}
	return out.manifest("00_openshift-etcd-ns", object, public)
}

// endpoints writes etcd's address for the API servers and the operator. The bootstrap host is temporary, so its address is an
// annotation.
func (out output) endpoints(inPlace, delayed bool, address netip.Addr) error {
	object := &corev1.ConfigMap{
		TypeMeta:   metav1.TypeMeta{APIVersion: "v1", Kind: "ConfigMap"},
		ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: "etcd-endpoints"},
	}
	if inPlace {
		object.Data = map[string]string{base64.RawStdEncoding.EncodeToString([]byte(address.String())): address.String()}
	} else {
		object.Annotations = map[string]string{"alpha.installer.openshift.io/etcd-bootstrap": address.String()}
	}
	if delayed {
		// The operator reads this object anyway.
		object.Annotations[hostJoins] = ""
	}
	return out.manifest("00_etcd-endpoints-cm", object, public)
}

func (out output) service() error {
	port := func(name string, number int32) corev1.ServicePort {
		return corev1.ServicePort{Name: name, Port: number, Protocol: corev1.ProtocolTCP, TargetPort: intstr.FromInt32(number)}
	}
	return out.manifest("openshift-etcd-svc", &corev1.Service{
		TypeMeta:   metav1.TypeMeta{APIVersion: "v1", Kind: "Service"},
		ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: "etcd", Labels: map[string]string{"k8s-app": "etcd"}},
		Spec: corev1.ServiceSpec{
			Selector: map[string]string{"k8s-app": "etcd"}, Ports: []corev1.ServicePort{port("etcd", 2379), port("etcd-metrics", 9979)},
		},
	}, public)
}

func (out output) manifest(name string, object any, mode fs.FileMode) error {
	content, err := yaml.Marshal(object)
	if err != nil {
		return fmt.Errorf("write manifest %s: %w", name, err)
	}
	out[manifests+"/"+name+".yaml"] = file{content, mode}
	return nil
}

// write puts the files in their places when all have been written: what fails before, such as a full disk, leaves none. The pod is
// the last one, so that a run which was killed leaves nothing that starts.
func (out output) write(folder string) (err error) {
	if err := os.MkdirAll(folder, 0o755); err != nil {
		return fmt.Errorf("create the output directory: %w", err)
	}
	unfinished := filepath.Join(folder, ".unfinished")
	if err := errors.Join(os.RemoveAll(unfinished), os.Mkdir(unfinished, 0o700)); err != nil {
		return fmt.Errorf("create a directory in the output directory: %w", err)
	}
	defer func() { err = cmp.Or(err, os.RemoveAll(unfinished)) }()
	paths := slices.DeleteFunc(slices.Sorted(maps.Keys(out)), func(path string) bool { return path == firstPod })
	paths = append(paths, firstPod)
	for i, path := range paths {
		if err := errors.Join(
			os.MkdirAll(filepath.Join(folder, filepath.Dir(path)), 0o755),
			os.WriteFile(filepath.Join(unfinished, strconv.Itoa(i)), out[path].content, out[path].mode),
		); err != nil {
			return fmt.Errorf("write %s: %w", path, err)
		}
	}
	for i, path := range paths {
		if err := os.Rename(filepath.Join(unfinished, strconv.Itoa(i)), filepath.Join(folder, path)); err != nil {
			return fmt.Errorf("move %s into place: %w", path, err)
		}
	}
	return nil
}
