//go:build integration

package etcd

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"k8s.io/utils/clock"

	"github.com/openshift/cluster-etcd-operator/cmd/cli/rebuild"
	"github.com/openshift/cluster-etcd-operator/internal/backupfile"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
	"github.com/openshift/cluster-etcd-operator/pkg/host/install"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/restored"
)

// backUpForNewHosts has a build of etcd-member make a backup with ten keys, and with all that a rebuild needs.
func (c *cluster) backUpForNewHosts(t *testing.T, program string) (folder string) {
	t.Helper()
	h, signer, folder := c.hosts[0], c.authority.Signer(t), t.TempDir()
	c.put(t, h, 0, 10)
	pair, err := json.Marshal(map[string][]byte{"tls.crt": signer.Certificate, "tls.key": signer.Key})
	for key, fields := range map[string]string{
		"secrets/openshift-etcd/etcd-signer":                `"data":` + string(pair),
		"secrets/openshift-etcd/etcd-metric-signer":         `"data":` + string(pair),
		"secrets/openshift-kube-apiserver/serving":          `"data":` + string(pair),
		"deployments/openshift-etcd-operator/etcd-operator": `"spec":{"template":{"spec":{"containers":[{"image":"operator"}]}}}`,
	} {
		c.store(t, h, "/kubernetes.io/"+key, `{"apiVersion":"v1","kind":"Any","metadata":{"name":"`+filepath.Base(key)+`"},`+fields+`}`)
	}
	for name, content := range map[string]string{
		"kube-apiserver-pod-5/kube-apiserver-pod.yaml":                 "/etc/kubernetes/static-pod-certs/secrets/serving/tls.crt",
		"etcd-pod-5/configmaps/etcd-all-bundles/server-ca-bundle.crt":  string(signer.Certificate),
		"etcd-pod-5/configmaps/etcd-all-bundles/metrics-ca-bundle.crt": string(signer.Certificate),
		"etcd-pod-5/configmaps/etcd-pod/pod.yaml": `{kind: Pod, metadata: {name: etcd, namespace: openshift-etcd, labels: {revision: "5"}},
  spec: {containers: [{name: etcd, command: [/etc/kubernetes/etcd-host/bin/etcd-member]}]}}`,
	} {
		path := filepath.Join(h.folder, "kubernetes", "static-pod-resources", name)
		err = errors.Join(err, os.MkdirAll(filepath.Dir(path), 0o700), os.WriteFile(path, []byte(content), 0o600))
	}
	command := c.backupOf(t, h, folder)
	command[0] = program
	if output, failed := run(t, command); err != nil || failed != nil {
		t.Fatalf("%v, %v: %s", err, failed, output)
	}
	return folder
}

// rebuildOn does the first two steps of docs/rebuild.md. h keeps only its name and address. A new host runs the program
// that made the backup, so that program has to accept the files. It gets a dry run, because it stops etcd by its name.
func (c *cluster) rebuildOn(t *testing.T, h *host, folder, program string) {
	t.Helper()
	b, err := backupfile.Open(t.Context(), folder, backupfile.Options{})
	must(t, err)
	defer b.Close()
	_, parts, err := rebuild.Read(t.Context(), b, io.Discard)
	if err != nil || !strings.HasPrefix(parts.Report(time.Now()), "It can be restored on new hosts") {
		t.Fatalf("verify says %v, %+v", err, parts)
	}
	directory, root := t.TempDir(), t.TempDir()
	lost, err := parts.Write(directory, []net.IP{h.address.AsSlice()}, time.Now())
	must(t, err)
	copied, resources := filepath.Join(directory, "host"), filepath.Join(root, "static-pod-resources")
	archives, _ := filepath.Glob(filepath.Join(copied, "*.tar.gz"))
	h.folder = filepath.Join(resources, "etcd-host")
	err = errors.Join(exec.Command("tar", "-C", root, "-xzf", archives[0]).Run(), install.Run(t.Context(), install.Config{
		Revision: 5, Node: h.name, Addresses: []string{h.address.String()}, Input: filepath.Join(resources, "etcd-rebuild", "input"),
		Resources: resources, Manifests: t.TempDir(), Program: program,
	}))
	bin, _ := filepath.Abs(filepath.Dir(etcdBinary))
	peer := "../etcd-certs/secrets/etcd-all-certs/etcd-peer-" + h.name
	for name, target := range map[string]string{
		"tls.crt": peer + ".crt", "tls.key": peer + ".key", "ca-bundle.crt": "../etcd-certs/configmaps/etcd-all-bundles/server-ca-bundle.crt",
		"bin/etcd": filepath.Join(bin, "etcd"), "bin/etcdutl": filepath.Join(bin, "etcdutl"),
	} {
		err = errors.Join(err, os.Symlink(target, filepath.Join(h.folder, name)))
	}
	must(t, err)
	c.startAgain(t, h)
	c.waits(t, h, "there is no data")
	must(t, os.MkdirAll(h.data(), 0o700))
	must(t, exec.Command("cp", filepath.Join(copied, backupfile.PredecessorFile), filepath.Join(h.data(), "revision.json")).Run())
	config := c.restoreOn(t, h, copied)
	if output, err := run(t, []string{
		program, "restore", "--dry-run", "--lost=" + strings.Join(lost, ","), "--name=" + h.name, "--endpoint=" + config.Endpoint,
		"--data-dir=" + h.data(), "--host-dir=" + h.folder,
		"--cert=" + config.TLS.Certificate, "--key=" + config.TLS.Key, "--cacert=" + config.TLS.Authorities, copied,
	}); err != nil || !regexp.MustCompile(`at revision \d{14}`).MatchString(output) {
		t.Fatalf("%v: %s", err, output)
	}
	config.Lost, config.End = lost, func() error { h.process.Kill(); c.startAgain(t, h); return nil }
	c.restores(t, h, config, 10)
}

// R17.11
func TestABackupOfThePreviousReleaseIsRebuiltAtAnOldAddressWhereOldHostsFindIt(t *testing.T) {
	t.Parallel()
	previous := memberOf(t, previousRelease)
	c := startAsPods(t, 3)
	folder, old := c.backUpForNewHosts(t, previous), c.id(t)
	for _, h := range c.hosts {
		h.process.Kill()
	}
	c.rebuildOn(t, c.hosts[0], folder, previous)
	for _, h := range c.hosts[1:] {
		c.comesBack(t, h, old)
		c.startAgain(t, h)
	}
	for _, h := range c.hosts[1:] {
		c.waits(t, h, "has not added a member")
	}
	if c.id(t) == old {
		t.Error("the old cluster serves")
	}
}

// R17.1, R17.11
func TestOldHostsThatReturnAfterARebuildAtANewAddressAreReported(t *testing.T) {
	t.Parallel()
	c := startAsPods(t, 3)
	program, _ := starter()
	folder, old := c.backUpForNewHosts(t, program), c.hosts[:3]
	for _, h := range old {
		h.process.Kill()
	}
	first := c.addHost(t)
	c.rebuildOn(t, first, folder, program)
	p := &pass.Pass{Endpoints: []string{first.url(clientPort)}}
	p.Snapshot.ClusterID = c.id(t)
	for _, h := range old {
		c.startAgain(t, h)
	}
	c.eventually(t, "the split brain is reported", func(client *etcdclient.Client) error {
		found := restored.NewFormer(client, clock.RealClock{}).Act(t.Context(), p).Findings
		hosts := fmt.Sprintf("%s, %s, %s", old[0].address, old[1].address, old[2].address)
		if len(found) != 1 || found[0].About != (reason.Finding{Reason: reason.FormerClusterServes, Subject: hosts}) {
			return fmt.Errorf("found %+v", found)
		}
		return nil
	})
}
