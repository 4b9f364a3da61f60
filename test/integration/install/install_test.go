//go:build integration

package install

import (
	"context"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"net/netip"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	operatorv1 "github.com/openshift/api/operator/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/informers"
	"k8s.io/client-go/kubernetes/fake"
	"k8s.io/utils/clock"
	"sigs.k8s.io/yaml"

	"github.com/openshift/cluster-etcd-operator/cmd/cluster-etcd-operator/render"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
	"github.com/openshift/cluster-etcd-operator/pkg/observe"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/certs"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass/passtest"
	"github.com/openshift/cluster-etcd-operator/test/integration/process"
)

const (
	namespace = "openshift-etcd"
	patience  = 90 * time.Second
	pollsAt   = 100 * time.Millisecond
)

// etcd is where `make lab-parts` puts it.
var etcd = filepath.Join("..", "..", "..", "bin", "lab", "etcd")

func TestMain(m *testing.M) {
	if _, err := os.Stat(etcd); err != nil {
		fmt.Fprintf(os.Stderr, "there is no etcd to install: run `make lab-parts` first: %v\n", err)
		os.Exit(1)
	}
	os.Exit(m.Run())
}

func TestAClusterGrowsFromWhatTheInstallerGets(t *testing.T) {
	folder := t.TempDir()
	first, second := addresses(t)
	out := renderFor(t, folder, first)

	bootstrap := start(t, filepath.Join(folder, "log"), podCommand(t, out, filepath.Join(folder, "data"), first))
	client := etcdclient.New(etcdclient.Config{TLS: etcdclient.TLSFiles{
		Certificate: out + "/tls/etcd-client.crt", Key: out + "/tls/etcd-client.key", Authorities: out + "/tls/etcd-ca-bundle.crt",
	}})
	defer client.Close()
	endpoints := []string{"https://" + first + ":2379"}
	var list etcdclient.MemberList
	eventually(t, "the first member serves", func() (err error) {
		list, err = client.MemberList(t.Context(), endpoints)
		return err
	})
	if len(list.Members) != 1 || list.Members[0].Name != "etcd-bootstrap" {
		t.Fatalf("members %+v", list.Members)
	}

	kube := applied(t, out)
	if wrote := certify(t, kube, "bootstrap", first); len(wrote) > 0 {
		t.Errorf("the operator did not adopt it all: %v", wrote)
	}
	if wrote := certify(t, kube, "master-0", second); !slices.Contains(wrote, "etcd-peer-master-0") || slices.Contains(wrote, "etcd-signer") || slices.Contains(wrote, "etcd-client") {
		t.Errorf("for another node the operator wrote %v", wrote)
	}

	change := etcdclient.Change{Endpoints: endpoints, Judged: list.Judged(), Through: list.Members[0].ID}
	if _, err := client.AddLearner(t.Context(), change, []string{"https://" + second + ":2380"}); err != nil {
		t.Fatal(err)
	}
	pair := func(kind string) (certificate, key string) {
		secret, err := kube.CoreV1().Secrets(namespace).Get(t.Context(), kind+"-master-0", metav1.GetOptions{})
		if err != nil {
			t.Fatal(err)
		}
		certificate, key = filepath.Join(folder, kind+".crt"), filepath.Join(folder, kind+".key")
		if err := errors.Join(os.WriteFile(certificate, secret.Data["tls.crt"], 0o600), os.WriteFile(key, secret.Data["tls.key"], 0o600)); err != nil {
			t.Fatal(err)
		}
		return certificate, key
	}
	peer, peerKey := pair("etcd-peer")
	serving, servingKey := pair("etcd-serving")
	authorities := out + "/tls/etcd-ca-bundle.crt"
	start(t, filepath.Join(folder, "log-2"), []string{
		etcd, "--name=master-0", "--data-dir=" + filepath.Join(folder, "data-2"), "--initial-cluster-state=existing",
		"--initial-cluster=etcd-bootstrap=https://" + first + ":2380,master-0=https://" + second + ":2380",
		"--initial-advertise-peer-urls=https://" + second + ":2380", "--advertise-client-urls=https://" + second + ":2379",
		"--listen-peer-urls=https://" + second + ":2380", "--listen-client-urls=https://" + second + ":2379",
		"--client-cert-auth", "--trusted-ca-file=" + authorities, "--cert-file=" + serving, "--key-file=" + servingKey,
		"--peer-client-cert-auth", "--peer-trusted-ca-file=" + authorities, "--peer-cert-file=" + peer, "--peer-key-file=" + peerKey,
	})
	eventually(t, "the second member votes", func() error {
		list, err := client.MemberList(t.Context(), endpoints)
		if err != nil {
			return err
		}
		learner := slices.IndexFunc(list.Members, func(m etcdclient.Member) bool { return m.Learner })
		if learner < 0 {
			return nil
		}
		return errors.Join(errors.New("it is a learner"), client.Promote(t.Context(),
			etcdclient.Change{Endpoints: endpoints, Judged: list.Judged(), Through: change.Through}, list.Members[learner].ID))
	})

	if err := syscall.Kill(bootstrap.PID(), syscall.SIGTERM); err != nil {
		t.Fatal(err)
	}
	eventually(t, "the first member ends", func() error {
		if bootstrap.Runs() {
			return errors.New("it runs")
		}
		return nil
	})
	if log, err := os.ReadFile(bootstrap.Log); err != nil || !strings.Contains(string(log), "leadership transfer finished") {
		t.Errorf("it did not hand over leadership: %v\n%s", err, bootstrap.Tail())
	}
}

// addresses returns two of this host's that nobody listens on: all of 127.0.0.0/8 is this host.
func addresses(t *testing.T) (first, second string) {
	var random [2]byte
	if _, err := rand.Read(random[:]); err != nil {
		t.Fatal(err)
	}
	network := fmt.Sprintf("127.%d.%d.", random[0]|1, random[1])
	return network + "1", network + "2"
}

func renderFor(t *testing.T, folder, address string) (out string) {
	input := func(name, content string) string {
		path := filepath.Join(folder, name)
		if err := os.WriteFile(path, []byte(content), 0o600); err != nil {
			t.Fatal(err)
		}
		return path
	}
	out = filepath.Join(folder, "out")
	err := render.Run(t.Context(), render.Options{
		Output: out, EtcdImage: "etcd", DelayedMarker: filepath.Join(folder, "none"),
		Infrastructure: input("infrastructure", `{kind: Infrastructure, status: {platformStatus: {type: None}}}`),
		Network:        input("network", `{kind: Network, spec: {serviceNetwork: [172.30.0.0/16]}}`),
		ClusterConfig:  input("config", `{kind: ConfigMap, data: {install-config: "networking: {machineNetwork: [{cidr: 127.0.0.0/8}]}"}}`),
	}, render.Host{Name: "bootstrap", Addresses: []netip.Addr{netip.MustParseAddr(address)}})
	if err != nil {
		t.Fatal(err)
	}
	return out
}

// podCommand returns what the kubelet would run as container etcd, with the paths that the pod mounts and an address of its own.
func podCommand(t *testing.T, out, data, address string) []string {
	var pod corev1.Pod
	decode(t, out+"/etc-kubernetes/manifests/etcd-member-pod.yaml", &pod)
	container := pod.Spec.Containers[slices.IndexFunc(pod.Spec.Containers, func(c corev1.Container) bool { return c.Name == "etcd" })]
	here := []string{"0.0.0.0", address}
	for _, mount := range container.VolumeMounts {
		volume := pod.Spec.Volumes[slices.IndexFunc(pod.Spec.Volumes, func(v corev1.Volume) bool { return v.Name == mount.Name })]
		path := strings.NewReplacer("/etc/kubernetes", out+"/etc-kubernetes", "/var/lib/etcd", data).Replace(volume.HostPath.Path)
		here = append(here, mount.MountPath, path)
	}
	replace := strings.NewReplacer(here...)
	// The process has no other variables.
	command := []string{"/usr/bin/env"}
	for _, variable := range container.Env {
		command = append(command, variable.Name+"="+replace.Replace(variable.Value))
	}
	if !slices.Equal(container.Command, []string{"etcd"}) {
		t.Fatalf("command %q", container.Command)
	}
	command = append(command, etcd)
	for _, argument := range container.Args {
		command = append(command, replace.Replace(argument))
	}
	return command
}

func start(t *testing.T, log string, command []string) *process.Process {
	t.Helper()
	started, err := process.Start("etcd", log, command[0], command[1:]...)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		started.Kill()
		if t.Failed() {
			t.Logf("%s:\n%s", log, started.Tail())
		}
	})
	return started
}

// applied returns an API server that has the rendered Secrets and ConfigMaps.
func applied(t *testing.T, out string) *fake.Clientset {
	files, err := filepath.Glob(out + "/manifests/*.yaml")
	if err != nil {
		t.Fatal(err)
	}
	var objects []runtime.Object
	add := func(file string, object interface {
		runtime.Object
		metav1.Object
	}) {
		decode(t, file, object)
		object.SetResourceVersion("1")
		objects = append(objects, object)
	}
	for _, file := range files {
		var kind metav1.TypeMeta
		switch decode(t, file, &kind); kind.Kind {
		case "Secret":
			add(file, &corev1.Secret{})
		case "ConfigMap":
			add(file, &corev1.ConfigMap{})
		}
	}
	return fake.NewClientset(objects...)
}

func decode(t *testing.T, file string, into any) {
	t.Helper()
	content, err := os.ReadFile(file)
	if err == nil {
		err = yaml.Unmarshal(content, into)
	}
	if err != nil {
		t.Fatalf("%s: %v", file, err)
	}
}

// certify lets the operator look after certificates while there is one node, and returns what it wrote to openshift-etcd.
func certify(t *testing.T, kube *fake.Clientset, node, address string) []string {
	t.Helper()
	kube.ClearActions()
	o := &pass.Operator{Source: &passtest.Source{}, Client: passtest.NewEtcdResource(operatorv1.Managed), Clock: clock.RealClock{}}
	heard := corev1.Node{Status: corev1.NodeStatus{Conditions: []corev1.NodeCondition{{Type: corev1.NodeReady, Status: corev1.ConditionTrue, LastHeartbeatTime: metav1.Now()}}}}
	p := &pass.Pass{Objects: observe.Objects{Nodes: observe.Listed([]corev1.Node{heard})}}
	p.Snapshot.NodeList, p.Snapshot.BootstrapComplete = facts.True, facts.False
	p.Snapshot.Nodes = []facts.Node{{Name: facts.NodeName(node), Present: facts.True, ControlPlane: true, Addresses: []netip.Addr{netip.MustParseAddr(address)}}}
	nobody := func(context.Context, string, tls.Certificate) (*x509.Certificate, error) {
		return nil, errors.New("there is no member to meet")
	}
	if result := certs.New(o, kube, informers.NewSharedInformerFactory(kube, 0), nobody).Act(t.Context(), p); len(result.Errors) > 0 {
		t.Error(errors.Join(result.Errors...))
	}
	var wrote []string
	for _, action := range kube.Actions() {
		if write, is := action.(interface{ GetObject() runtime.Object }); is && action.GetNamespace() == namespace {
			wrote = append(wrote, write.GetObject().(metav1.Object).GetName())
		}
	}
	return wrote
}

func eventually(t *testing.T, what string, attempt func() error) {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), patience)
	defer cancel()
	ticker := time.NewTicker(pollsAt)
	defer ticker.Stop()
	for {
		err := attempt()
		if err == nil {
			return
		}
		select {
		case <-ticker.C:
		case <-ctx.Done():
			t.Fatalf("%s: not after %s: %v", what, patience, err)
		}
	}
}
