//go:build integration

package etcd

import (
	"archive/tar"
	"bytes"
	"compress/gzip"
	"crypto/tls"
	"encoding/json"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient/etcdclienttest"
	"github.com/openshift/cluster-etcd-operator/pkg/host/restore"
)

// R14.9: the host has dropped the CA that the backup has.
func TestARestoreAcrossCARotations(t *testing.T) {
	const configMaps, encrypted = "/kubernetes.io/configmaps/openshift-etcd/", "k8s:enc:aescbc:v1:1:\x00\x01"
	const forAPIServers = "/kubernetes.io/configmaps/openshift-config/etcd-serving-ca"
	c := startAsPods(t, 1)
	h := c.hosts[0]
	client := etcdclient.New(etcdclient.Config{TLS: c.TLS()})
	defer client.Close()
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	// The bundle that etcd starts with is that of its revision.
	bundle := filepath.Join(h.folder, "ca-bundle.crt")
	revision := filepath.Join(filepath.Dir(h.folder), "etcd-pod-3/configmaps/etcd-all-bundles/server-ca-bundle.crt")
	present, err := os.ReadFile(bundle)
	must(errors.Join(err, os.MkdirAll(filepath.Dir(revision), 0o700), os.Rename(bundle, revision), os.Symlink(revision, bundle)))

	// The API server has the backup's encryption key.
	for name, content := range map[string]string{
		"configmaps/etcd-serving-ca/ca-bundle.crt": string(present),
		"secrets/encryption-config/encryption-config": `{"resources": [{"resources": ["configmaps", "secrets"],
			"providers": [{"aescbc": {"keys": [{"name": "1", "secret": "a2V5"}]}}]}]}`,
	} {
		file := filepath.Join(filepath.Dir(h.folder), "kube-apiserver-pod-2", name)
		must(errors.Join(os.MkdirAll(filepath.Dir(file), 0o700), os.WriteFile(file, []byte(content), 0o600)))
	}

	// backUp returns a snapshot, without other files, in which the bundle's ConfigMap is stored like this.
	backUp := func(stored string) restore.Config {
		c.eventually(t, "the bundle is stored", func(*etcdclient.Client) error {
			return errors.Join(client.WriteKey(t.Context(), h.url(clientPort), configMaps+"etcd-ca-bundle", stored),
				client.WriteKey(t.Context(), h.url(clientPort), forAPIServers, stored))
		})
		made, err := filepath.Glob(filepath.Join(c.backUp(t, h), "snapshot_*.db"))
		directory := t.TempDir()
		must(errors.Join(err, os.Rename(made[0], filepath.Join(directory, "snapshot_2020-01-02_030405.db"))))
		return c.restoreOn(t, h, directory)
	}
	refused := func(config restore.Config, why string) {
		t.Helper()
		if err := restore.Run(t.Context(), config); err == nil || !strings.Contains(err.Error(), why) || !strings.Contains(err.Error(), "--force") {
			t.Fatalf("got %v, want %q", err, why)
		}
		config.Force, config.DryRun = true, true
		must(restore.Run(t.Context(), config))
		if now, err := os.ReadFile(bundle); err != nil || !bytes.Equal(now, present) {
			t.Fatalf("the host's bundle has changed: %v", err)
		}
	}
	restores := func(config restore.Config, ca *etcdclienttest.Authority) {
		t.Helper()
		pair := ca.Issue(t, "etcd-client")
		operator, err := tls.X509KeyPair(pair.Certificate, pair.Key)
		must(err)
		address := strings.TrimPrefix(h.url(clientPort), "https://")
		if _, err := etcdclient.Meet(t.Context(), address, operator); err == nil {
			t.Fatal("etcd trusts the backup's CA before the restore")
		}
		must(restore.Run(t.Context(), config))
		if _, err := etcdclient.Meet(t.Context(), address, operator); err != nil {
			t.Errorf("etcd refuses the certificate that the operator has in the backup: %v", err)
		}
		var record, copied struct{ Data map[string]string }
		c.eventually(t, "the bundle for API servers is read", func(*etcdclient.Client) error {
			stored, err := client.ReadKey(t.Context(), h.url(clientPort), forAPIServers)
			return errors.Join(err, json.Unmarshal([]byte(stored), &copied))
		})
		if got := copied.Data["ca-bundle.crt"]; !strings.Contains(got, string(present)) || !strings.Contains(got, string(ca.PEM())) {
			t.Errorf("API servers would roll out with %q", got)
		}
		c.eventually(t, "the record is read", func(*etcdclient.Client) error {
			stored, err := client.ReadKey(t.Context(), h.url(clientPort), configMaps+"etcd-restored-cas")
			return errors.Join(err, json.Unmarshal([]byte(stored), &record))
		})
		if !strings.Contains(record.Data["server-ca-bundle.crt"], string(present)) || record.Data["apiserver-ca-bundle.crt"] != string(present) {
			t.Errorf("the record has %v", record.Data)
		}
	}

	expired := etcdclienttest.NewAuthorityAt(t, time.Now().Add(-2*etcdclienttest.Validity))
	refused(backUp("k8s\x00\x12"+string(expired.PEM())), "have expired")

	archived, config := etcdclienttest.NewAuthority(t), backUp(encrypted)
	refused(config, "CAs are unknown")
	var archive bytes.Buffer
	zipped := gzip.NewWriter(&archive)
	entries := tar.NewWriter(zipped)
	name := "static-pod-resources/etcd-pod-1/configmaps/etcd-all-bundles/server-ca-bundle.crt"
	must(entries.WriteHeader(&tar.Header{Name: name, Size: int64(len(archived.PEM()))}))
	_, err = entries.Write(archived.PEM())
	must(errors.Join(err, entries.Close(), zipped.Close()))
	must(os.WriteFile(filepath.Join(config.Backup, "static_kuberesources_2020-01-02_030405.tar.gz"), archive.Bytes(), 0o600))
	restores(config, archived)

	plain := etcdclienttest.NewAuthority(t)
	restores(backUp("k8s\x00\x12"+string(plain.PEM())+"\x1a\x00"), plain)
}
