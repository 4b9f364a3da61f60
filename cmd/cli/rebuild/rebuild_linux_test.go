package rebuild

import (
	"archive/tar"
	"bytes"
	"compress/gzip"
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/x509"
	"encoding/pem"
	"errors"
	"io"
	"maps"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"testing/fstest"
	"time"

	"github.com/openshift/cluster-etcd-operator/internal/backupfile"
	"github.com/openshift/cluster-etcd-operator/internal/offsite"
	"github.com/openshift/cluster-etcd-operator/pkg/host/install"
	"github.com/openshift/cluster-etcd-operator/pkg/host/start"
	"github.com/openshift/cluster-etcd-operator/test/snapshottest"
)

const (
	apiSecrets  = "secrets/openshift-kube-apiserver/"
	etcdPodFile = "etcd-pod-7/configmaps/etcd-pod/pod.yaml"
	apiPodFile  = "kube-apiserver-pod-3/kube-apiserver-pod.yaml"
	mco         = "machineconfiguration.openshift.io/"
)

var now = time.Now().Truncate(time.Minute)

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// pairFor returns a self-signed CA, as a TLS Secret has it.
func pairFor(t *testing.T, days time.Duration) map[string][]byte {
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	check(t, err)
	template := &x509.Certificate{NotBefore: now.AddDate(-1, 0, 0), NotAfter: now.Add(days * 24 * time.Hour), IsCA: true, BasicConstraintsValid: true}
	template.Subject.CommonName = rand.Text()
	der, err := x509.CreateCertificate(rand.Reader, template, template, key.Public(), key)
	check(t, err)
	private, err := x509.MarshalPKCS8PrivateKey(key)
	check(t, err)
	return map[string][]byte{
		"tls.crt": pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: der}),
		"tls.key": pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: private}),
	}
}

// cluster has the archived files, and the objects without their metadata by their keys.
type cluster struct{ files, objects map[string]string }

func data(files map[string][]byte) string { return `"data":` + string(asJSON(files)) }

func newCluster(t *testing.T) cluster {
	server, metrics := pairFor(t, 900), pairFor(t, 900)
	const workload = `"spec":{"template":{"spec":{"containers":[{"image":"example.test/a@sha256:1"}]}}}`
	return cluster{map[string]string{
		etcdPodFile: `{kind: Pod, metadata: {name: etcd, namespace: openshift-etcd, labels: {revision: "7"}},
  spec: {containers: [{name: etcd, command: [/etc/kubernetes/etcd-host/bin/etcd-member]}]}}`,
		"etcd-pod-7/configmaps/etcd-all-bundles/" + serverBundle:  string(server["tls.crt"]),
		"etcd-pod-7/configmaps/etcd-all-bundles/" + metricsBundle: string(metrics["tls.crt"]),
		apiPodFile: "--tls-cert-file=/etc/kubernetes/static-pod-certs/secrets/serving/tls.crt",
		"kube-controller-manager-pod-2/kube-controller-manager-pod.yaml": "a",
		"kube-scheduler-pod-2/kube-scheduler-pod.yaml":                   "a",
	}, map[string]string{
		// A rotation has begun.
		"secrets/openshift-etcd/etcd-signer":                             data(pairFor(t, 1000)),
		"secrets/openshift-etcd/etcd-signer-in-use":                      data(server),
		"secrets/openshift-etcd/etcd-metric-signer":                      data(metrics),
		apiSecrets + "serving":                                           data(pairFor(t, 20)),
		apiSecrets + "unused":                                            data(pairFor(t, -1)),
		apiSecrets + "user-serving-cert-000":                             data(pairFor(t, 90)),
		apiSecrets + "etcd-client-3":                                     data(pairFor(t, 90)),
		apiSecrets + "node-kubeconfigs":                                  data(map[string][]byte{"lb-ext.kubeconfig": []byte("admin"), "../../../x": nil}),
		"configmaps/openshift-kube-apiserver/client-ca":                  `"data":{"ca-bundle.crt":"plain"}`,
		"deployments/openshift-etcd-operator/etcd-operator":              workload,
		mco + "machineconfigpools/master":                                `"status":{"configuration":{"name":"rendered-master-1"}}`,
		mco + "machineconfigs/rendered-master-0":                         `"spec":{}`,
		mco + "machineconfigs/rendered-master-1":                         `"spec":{}`,
		mco + "controllerconfigs/machine-config-controller":              `"spec":{}`,
		"config.openshift.io/infrastructures/cluster":                    `"status":{"apiServerInternalURI":"https://api-int.example.test:6443"}`,
		"operator.openshift.io/etcds/cluster":                            `"status":{"conditions":[{"type":"EtcdFormerClusterDegraded"}]}`,
		"secrets/openshift-config/pull-secret":                           data(map[string][]byte{".dockerconfigjson": []byte("{}")}),
		"daemonsets/" + machineConfigNamespace + "/" + configServer.Name: workload,
		"secrets/" + machineConfigNamespace + "/" + configServerTLS.Name: data(pairFor(t, 90)),
		"secrets/" + machineConfigNamespace + "/" + bootstrapToken.Name:  data(map[string][]byte{"token": []byte("t0ken")}),
	}}
}

func (c cluster) read(t *testing.T) *Parts {
	directory := t.TempDir()
	snapshottest.Write(t, filepath.Join(directory, backupfile.SnapshotFile("a")), func(put func(key, value string)) {
		for key, fields := range c.objects {
			put("/kubernetes.io/"+key, `{"apiVersion":"v1","kind":"Any","metadata":{"name":"`+filepath.Base(key)+`"},`+fields+`}`)
		}
		for name, role := range map[string]string{"a": "master", "b": "arbiter", "w": "worker"} {
			put("/kubernetes.io/minions/"+name,
				`{"apiVersion":"v1","kind":"Node","metadata":{"name":"`+name+`","labels":{"node-role.kubernetes.io/`+role+`":""}}}`)
		}
	}, `{"id":1,"peerURLs":["https://192.0.2.1:2380"]}`, `{"id":2,"peerURLs":["https://[2001:db8::2]:2380"]}`)
	tree := fstest.MapFS{}
	for name, content := range c.files {
		tree[resources+"/"+name] = &fstest.MapFile{Data: []byte(content)}
	}
	var packed bytes.Buffer
	zipped := gzip.NewWriter(&packed)
	archive := tar.NewWriter(zipped)
	check(t, errors.Join(archive.AddFS(tree), archive.Close(), zipped.Close()))
	check(t, os.WriteFile(filepath.Join(directory, backupfile.ArchiveFile("a")), packed.Bytes(), 0o600))
	b, err := backupfile.Open(t.Context(), directory, backupfile.Options{})
	check(t, err)
	t.Cleanup(b.Close)
	_, parts, err := Read(t.Context(), b, io.Discard)
	check(t, err)
	return parts
}

func TestTheInstallerTakesWhatIsWritten(t *testing.T) {
	parts, directory, root := newCluster(t).read(t), t.TempDir(), t.TempDir()
	want := "It can be restored on new hosts until " + now.Add(20*24*time.Hour).UTC().Format("2006-01-02 15:04") +
		" UTC, when kube-apiserver's serving/tls.crt expires.\n"
	if got := parts.Report(now); got != want {
		t.Errorf("got %q, want %q", got, want)
	}
	parts.Offsite = offsite.Settings{offsite.Bucket: "backups", offsite.Recipients: "age1new"}
	lost, err := parts.Write(directory, []net.IP{net.ParseIP("192.0.2.1")}, now)
	check(t, errors.Join(err, CheckDirectory(directory)))
	if nodes := slices.Sorted(maps.Keys(parts.nodes)); !slices.Equal(lost, []string{"2001:db8::2"}) || !slices.Equal(nodes, []string{"a", "b"}) {
		t.Errorf("lost are the addresses %v and the Nodes %v", lost, nodes)
	}
	check(t, exec.Command("tar", "-C", root, "-xzf", filepath.Join(directory, "host", backupfile.ArchiveFile("rebuild"))).Run())
	config := install.Config{
		Revision: 7, Node: "new", Addresses: []string{"192.0.2.9"}, Input: filepath.Join(root, work, "input"),
		Resources: filepath.Join(root, resources), Manifests: t.TempDir(), Program: filepath.Join(directory, "host", "rebuild.sh"),
	}
	if install.Run(t.Context(), config) == nil {
		t.Error("a host with another address took the certificates")
	}
	config.Addresses = []string{"192.0.2.1"}
	check(t, install.Run(t.Context(), config))
	if address, err := start.LastAddress(filepath.Join(config.Resources, "etcd-host")); address != "192.0.2.1" {
		t.Errorf("the host's address is %q: %v", address, err)
	}
	certs := filepath.Join(config.Resources, "kube-apiserver-certs")
	for path, want := range map[string]string{
		certs + "/secrets/serving/tls.key":                             "PRIVATE KEY",
		certs + "/secrets/user-serving-cert-000/tls.key":               "PRIVATE KEY",
		certs + "/configmaps/client-ca/ca-bundle.crt":                  "plain",
		certs + "/secrets/etcd-client-3/tls.key":                       "",
		config.Resources + "/x":                                        "",
		config.Resources + "/etcd-host/cluster.json":                   `"https://[2001:db8::2]:2379"`,
		root + "/" + work + "/pod.yaml":                                "--revision=7 ",
		directory + "/kubeconfig":                                      "admin",
		directory + "/ignition/kubeconfig":                             "token: t0ken",
		directory + "/ignition/machine-configs/rendered-master-1.yaml": "name: rendered-master-1",
	} {
		content, err := os.ReadFile(path)
		if info, _ := os.Stat(path); (err != nil) != (want == "") || !strings.Contains(string(content), want) || err == nil && info.Mode() != 0o600 {
			t.Errorf("%s has %q, want %q for its owner alone: %v", path, content, want, err)
		}
	}
	if CheckDirectory(root) == nil {
		t.Error("a directory with other files was accepted")
	}
	if got, err := offsite.ReadSettings(filepath.Join(config.Resources, offsite.HostDirectory)); got.Destination() != parts.Offsite.Destination() {
		t.Errorf("the restore would not know where copies went: %v, %v", got, err)
	}
}

// Whoever runs the command for each new host would get a cluster on each. The restore refuses while a lost host answers.
func TestAHostThatWasPreparedBeforeCountsAsLost(t *testing.T) {
	parts, directory := newCluster(t).read(t), t.TempDir()
	for _, step := range [][2]string{
		{"192.0.2.8", "192.0.2.1 2001:db8::2"},
		{"192.0.2.8", "192.0.2.1 2001:db8::2"},
		{"192.0.2.9", "192.0.2.1 192.0.2.8 2001:db8::2"},
	} {
		if lost, err := parts.Write(directory, []net.IP{net.ParseIP(step[0])}, now); err != nil || strings.Join(lost, " ") != step[1] {
			t.Errorf("for %s, lost are %v: %v", step[0], lost, err)
		}
	}
}

func TestWhatABackupLacksIsNamed(t *testing.T) {
	for _, c := range []struct {
		without, says string
		refused       bool
	}{
		{apiPodFile, "use a master's backup", true},
		{etcdPodFile, "an etcd pod of this operator", true},
		{apiSecrets + "serving", "the API server's certificates", true},
		{"secrets/openshift-etcd/etcd-signer-in-use", "Secret etcd-signer with a CA that etcd trusts", true},
		{"deployments/openshift-etcd-operator/etcd-operator", "the operator's Deployment", true},
		{"kube-scheduler-pod-2/kube-scheduler-pod.yaml", "the files of kube-scheduler", false},
		{mco + "machineconfigs/rendered-master-1", "/rendered-master-1)", false},
		{apiSecrets + "node-kubeconfigs", "an administrator's kubeconfig", false},
		{"operator.openshift.io/etcds/cluster", "an operator that notices if the old hosts start again", false},
	} {
		cluster := newCluster(t)
		delete(cluster.files, c.without)
		delete(cluster.objects, c.without)
		parts := cluster.read(t)
		if report := parts.Report(now); !strings.Contains(report, c.says) || strings.Contains(report, "cannot be") != c.refused {
			t.Errorf("without %s: %s", c.without, report)
		}
		if c.refused {
			if _, err := parts.Write(t.TempDir(), []net.IP{net.IPv6loopback}, now); err == nil || !strings.Contains(err.Error(), c.says) {
				t.Errorf("without %s, Write returns %v", c.without, err)
			}
		}
	}
}

func TestAnOldBackupIsReported(t *testing.T) {
	parts := newCluster(t).read(t)
	if report := parts.Report(now.AddDate(0, 1, 0)); !strings.Contains(report, "WARNING: kube-apiserver's serving/tls.crt expired") {
		t.Error(report)
	}
	if _, err := parts.Write(t.TempDir(), []net.IP{net.IPv6loopback}, now.AddDate(3, 0, 0)); err == nil || !strings.Contains(err.Error(), "expired") {
		t.Errorf("with expired signers, Write returns %v", err)
	}
	parts.Location = t.TempDir()
	if _, err := parts.Write(parts.Location, []net.IP{net.IPv6loopback}, now); err == nil {
		t.Error("the journal that the backup was replayed from was replaced")
	}
}

func TestTheBackupItselfIsNeverReplaced(t *testing.T) {
	parts, link := newCluster(t).read(t), filepath.Join(t.TempDir(), "link")
	check(t, os.Symlink(filepath.Dir(parts.backup.Directory), link))
	if _, err := parts.Write(link, []net.IP{net.IPv6loopback}, now); err == nil || !strings.Contains(err.Error(), "name another directory") {
		t.Errorf("with the backup in the directory, Write returns %v", err)
	}
}

func TestAnArbitersBackupGetsItsStaticPodsElsewhere(t *testing.T) {
	c := newCluster(t)
	master := c.read(t)
	delete(c.files, apiPodFile)
	const configMaps = "configmaps/openshift-kube-apiserver/"
	c.objects[configMaps+"kube-apiserver-pod-9"] = `"data":{"pod.yaml":"old"}`
	c.objects[configMaps+"kube-apiserver-pod-10"] = `"data":{"pod.yaml":"pod-REVISION static-pod-certs/secrets/serving/"}`
	c.objects[apiSecrets+"etcd-client-10"] = data(map[string][]byte{"tls.key": []byte("ten")})
	p, directory := c.read(t), t.TempDir()
	if !bytes.HasPrefix(p.file(apiServer, "kube-apiserver-pod.yaml"), []byte("pod-10 ")) || string(p.file(apiServer, "secrets/etcd-client/tls.key")) != "ten" {
		t.Errorf("from the snapshot: %v, %v", p.revisions, p.Lacks)
	}
	_, p, err := ReadWith(t.Context(), p.backup, master.backup, io.Discard)
	check(t, err)
	_, err = p.Write(directory, []net.IP{net.IPv6loopback}, now)
	check(t, err)
	if r, _ := readRecord(directory); p.files[resources+"/"+apiPodFile] == nil || len(r.Nodes) != 1 {
		t.Errorf("from a master: %v, with the lost Nodes %v", p.revisions, r.Nodes)
	}
	c.objects["namespaces/kube-system"] = `"metadata":{"uid":"another"}`
	if _, _, err := ReadWith(t.Context(), p.backup, c.read(t).backup, io.Discard); err == nil {
		t.Error("the keys of another cluster were taken")
	}
}

func TestADrillKnowsAllHostsAndUploadsNothing(t *testing.T) {
	c, directory := newCluster(t), t.TempDir()
	c.objects["configmaps/openshift-etcd/etcd-endpoints"] = `"data":{"1":"192.0.2.3"}`
	c.objects["minions/late"] = `"metadata":{"name":"late","labels":{"node-role.kubernetes.io/master":""}},"status":{"addresses":[` +
		`{"type":"ExternalIP","address":"192.0.2.99"},{"type":"InternalIP","address":"2001:db8::4"},{"type":"InternalIP","address":"192.0.2.4"}]}`
	c.objects[apiSecrets+"node-kubeconfigs"] = data(map[string][]byte{"lb-ext.kubeconfig": []byte("clusters: [{cluster: {server: api}}]")})
	p := c.read(t)
	p.Drill = true
	lost, err := p.Write(directory, []net.IP{net.ParseIP("192.0.2.1")}, now)
	if got := strings.Join(lost, " "); got != "192.0.2.3 192.0.2.4 2001:db8::2" {
		t.Errorf("lost are %s: %v", got, err)
	}
	archive := filepath.Join(directory, "host", backupfile.ArchiveFile("rebuild"))
	if got, err := exec.Command("tar", "-xOzf", archive, work+"/input/offsite/"+offsite.RolledBack).Output(); string(got) != offsite.Drill {
		t.Errorf("copies go to %q: %v", got, err)
	}
	if _, err := os.Stat(filepath.Join(directory, "host", "drill")); err != nil {
		t.Error(err)
	}
	if !bytes.Contains(p.kubeconfig, []byte("tls-server-name: api-int.example.test\n")) {
		t.Errorf("the kubeconfig is %s", p.kubeconfig)
	}
	check(t, os.WriteFile(filepath.Join(directory, recordFile), []byte("{"), 0o600))
	if _, err := p.Write(directory, []net.IP{net.IPv6loopback}, now); err == nil {
		t.Error("a damaged record counts as none")
	}
}

// Shell scripts stand in for the programs that reach other machines.
func TestTheScriptsOfTheWorkstation(t *testing.T) {
	directory, bin := filepath.Join(t.TempDir(), "a b"), t.TempDir()
	_, err := newCluster(t).read(t).Write(directory, []net.IP{net.ParseIP("192.0.2.1")}, now)
	check(t, err)
	for name, text := range map[string]string{
		"podman": `echo "podman $*" >&2; echo id`, "curl": `:`, "ssh": `exec bash -c "${@: -1}"`,
		"sudo": `test -s "$2" && printf '[%s]' "${@:3}"; exit 7`, "mktemp": `mkdir "$COPY" && echo "$COPY"`,
	} {
		check(t, os.WriteFile(filepath.Join(bin, name), []byte("#!/usr/bin/env bash\n"+text), 0o700))
	}
	t.Setenv("PATH", bin+":"+os.Getenv("PATH"))
	t.Setenv("COPY", bin+"/copy")
	if out, err := exec.Command("bash", directory+"/ignition.sh").CombinedOutput(); err != nil || !bytes.HasSuffix(out, []byte("podman rm -f id\n")) {
		t.Errorf("ignition.sh: %v: %s", err, out)
	}
	command := exec.Command("bash", directory+"/restore.sh", "a; b")
	out, _ := command.CombinedOutput()
	if _, err := os.Stat(bin + "/copy"); err == nil || command.ProcessState.ExitCode() != 7 || string(out) != "[--lost=2001:db8::2][a; b]" {
		t.Errorf("restore.sh: %v: %s; the copy: %v", command.ProcessState, out, err)
	}
}
