package restore

import (
	"bytes"
	"context"
	"crypto/rand"
	"crypto/x509"
	"encoding/json"
	"encoding/pem"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/openshift/cluster-etcd-operator/internal/database"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
	"github.com/openshift/cluster-etcd-operator/pkg/host/files"
	"github.com/openshift/cluster-etcd-operator/pkg/host/restoredcas"
)

// bundlesDirectory has etcd's CA bundles, below etcd-certs and below each etcd-pod-N.
const bundlesDirectory = "configmaps/etcd-all-bundles"

var (
	bundleKeys = []string{restoredcas.ServerKey, restoredcas.MetricsKey}
	// storagePrefixes are those of OpenShift's API servers and of upstream's.
	storagePrefixes = []string{"/kubernetes.io", "/registry"}

	certificateBlock = regexp.MustCompile(`(?s)-----BEGIN CERTIFICATE-----.*?-----END CERTIFICATE-----`)
)

// cas is a bundle of CA certificates.
type cas []*x509.Certificate

// parseCAs also finds the certificates in a stored ConfigMap, which may be protobuf or JSON.
func parseCAs(text []byte) (all cas) {
	text = bytes.ReplaceAll(text, []byte(`\n`), []byte("\n"))
	for _, found := range certificateBlock.FindAll(text, -1) {
		if block, _ := pem.Decode(found); block != nil {
			if ca, err := x509.ParseCertificate(block.Bytes); err == nil {
				all = append(all, ca)
			}
		}
	}
	return all
}

func (c cas) has(ca *x509.Certificate) bool { return slices.ContainsFunc(c, ca.Equal) }

func (c cas) without(other cas) cas { return slices.DeleteFunc(slices.Clone(c), other.has) }

func (c cas) equal(other cas) bool { return len(c.without(other))+len(other.without(c)) == 0 }

func (c cas) String() string {
	var text strings.Builder
	for _, ca := range c {
		text.Write(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: ca.Raw}))
	}
	return text.String()
}

// noteBundle keeps the ConfigMaps with CAs while the backup is read.
func (r *restoring) noteBundle(change database.Change) error {
	_, name, _ := bytes.Cut(change.Key, []byte("/configmaps/"+restoredcas.Namespace+"/"))
	if string(name) == restoredcas.Name || bytes.HasSuffix(name, []byte("-ca-bundle")) {
		r.bundles[string(change.Key)] = string(change.Value)
	}
	return nil
}

// compareCAs compares the CAs of the backup with those of this host, and sets hostCAs if they differ.
func (r *restoring) compareCAs(context.Context) error {
	if r.configMaps = r.readBackupCAs(); r.configMaps == "" {
		return nil
	}
	host := map[string]cas{}
	// A backup that was made while an earlier restore was healing has that restore's record.
	differs := r.bundles[path.Join(r.configMaps, restoredcas.Namespace, restoredcas.Name)] != ""
	for _, key := range bundleKeys {
		text, err := os.ReadFile(filepath.Join(r.resources(), "etcd-certs", bundlesDirectory, key))
		if errors.Is(err, fs.ErrNotExist) && key == restoredcas.ServerKey {
			text, err = os.ReadFile(r.TLS.Authorities)
		}
		if err != nil && !errors.Is(err, fs.ErrNotExist) {
			return fmt.Errorf("read the CAs of this host: %w", err)
		}
		host[key] = parseCAs(text)
		differs = differs || !host[key].equal(r.backupCAs[key])
	}
	if differs {
		r.hostCAs = host
		r.checkCAs(host[restoredcas.ServerKey])
	}
	return nil
}

// recordCAs records hostCAs in the restored data, which the endpoint serves. The operator finds them there (R14.9).
func (r *restoring) recordCAs(ctx context.Context, endpoint string) error {
	host, configMaps := r.hostCAs, r.configMaps
	if host == nil {
		return nil
	}
	servers := host[restoredcas.ServerKey]
	if err := r.extendClientBundles(ctx, endpoint, configMaps, servers); err != nil {
		return err
	}
	return r.writeConfigMap(ctx, endpoint, configMaps, restoredcas.Namespace, restoredcas.Name, map[string]string{
		restoredcas.ServerKey: servers.String(), restoredcas.MetricsKey: host[restoredcas.MetricsKey].String(),
		restoredcas.APIServerKey: r.trustedByAPIServer(servers).String(),
	})
}

// extendClientBundles adds the host's CAs to the copies of the bundle that the operator mounts and that API servers roll
// out. The operator would do the same, but a client that took the restored copy before then could not reach etcd.
func (r *restoring) extendClientBundles(ctx context.Context, endpoint, configMaps string, host cas) error {
	for namespace, name := range map[string]string{"openshift-config": "etcd-serving-ca", "openshift-etcd-operator": "etcd-ca-bundle"} {
		stored, err := r.client.ReadKey(ctx, endpoint, path.Join(configMaps, namespace, name))
		if err != nil {
			return err
		}
		trusted := parseCAs([]byte(stored))
		if len(trusted) == 0 {
			trusted = r.backupCAs[restoredcas.ServerKey]
		}
		if missing := host.without(trusted); stored != "" && len(trusted) > 0 && len(missing) > 0 {
			data := map[string]string{"ca-bundle.crt": trusted.String() + missing.String()}
			if err := r.writeConfigMap(ctx, endpoint, configMaps, namespace, name, data); err != nil {
				return err
			}
		}
	}
	return nil
}

// writeConfigMap stores a ConfigMap as JSON. API servers read that as well as protobuf, and they read unencrypted objects
// while encryption is on.
func (r *restoring) writeConfigMap(ctx context.Context, endpoint, configMaps, namespace, name string, data map[string]string) error {
	return r.client.WriteKey(ctx, endpoint, path.Join(configMaps, namespace, name), string(configMap(namespace, name, data, r.Now())))
}

func configMap(namespace, name string, data map[string]string, now time.Time) []byte {
	// Strings always encode.
	text, _ := json.Marshal(map[string]any{
		"apiVersion": "v1", "kind": "ConfigMap", "data": data,
		"metadata": map[string]string{
			"namespace": namespace, "name": name, "uid": rand.Text(), "creationTimestamp": now.UTC().Format(time.RFC3339),
		},
	})
	return text
}

// readBackupCAs fills backupCAs, and returns the prefix of the keys of ConfigMaps; empty if there is no bundle.
func (r *restoring) readBackupCAs() (configMaps string) {
	for _, prefix := range storagePrefixes {
		configMaps = prefix + "/configmaps"
		r.backupCAs = map[string]cas{}
		found := false
		for key, name := range map[string]string{restoredcas.ServerKey: "etcd-ca-bundle", restoredcas.MetricsKey: "etcd-metrics-ca-bundle"} {
			stored := r.bundles[path.Join(configMaps, restoredcas.Namespace, name)]
			found, r.backupCAs[key] = found || stored != "", parseCAs([]byte(stored))
		}
		if !found {
			continue
		}
		if len(r.backupCAs[restoredcas.ServerKey]) > 0 || r.own || r.Undo {
			return configMaps
		}
		// They are encrypted. The archive has the bundles that etcd ran with.
		for _, key := range bundleKeys {
			text, err := r.backup.Archived(path.Join("etcd-pod-*", bundlesDirectory, key))
			if err != nil {
				fmt.Fprintf(r.Out, "WARNING: cannot read the backup's %s: %v\n", key, err)
			}
			r.backupCAs[key] = parseCAs(text)
		}
		return configMaps
	}
	return ""
}

// checkCAs says what the other CAs mean, and refuses if the operator could not reach etcd after the restore.
func (r *restoring) checkCAs(host cas) {
	backup := r.backupCAs[restoredcas.ServerKey]
	switch {
	case r.own || r.Undo:
	case len(backup) == 0 && slices.ContainsFunc(host, r.existedAtBackup):
		fmt.Fprintln(r.Out, "The backup's CAs are unknown, but this host trusts a CA that is older than the backup.")
	case len(backup) == 0:
		r.refuse(reason.Finding{Reason: reason.BackupCAsUnknown})
	// After `etcd-member wake`, the host still has the expired CA, and the operator finds the signer that replaced it.
	case !slices.ContainsFunc(backup, func(ca *x509.Certificate) bool { return r.Now().Before(ca.NotAfter) || host.has(ca) }):
		r.refuse(reason.Finding{Reason: reason.BackupCAsExpired})
	case !backup.equal(host):
		fmt.Fprintln(r.Out, "etcd's CA was rotated since the backup. The cluster will trust both CAs, and return to the backup's CA.")
	}
}

// existedAtBackup reports whether a CA is older than the backup, which makes it likely that the host trusts the backup's
// CA. The name of a snapshot has its time, in an unknown time zone.
func (r *restoring) existedAtBackup(ca *x509.Certificate) bool {
	const layout, zones = "snapshot_2006-01-02_150405", 15 * time.Hour
	made, err := time.Parse(layout, r.backup.Snapshot[:min(len(layout), len(r.backup.Snapshot))])
	return err == nil && ca.NotBefore.Add(zones).Before(made)
}

// trustedByAPIServer returns those of etcd's CAs that the API server on this host trusts too. Without its files that is
// all of them: API servers drop a CA only after every member has.
func (r *restoring) trustedByAPIServer(host cas) cas {
	directory := apiServerDirectory(r.resources())
	text, err := os.ReadFile(filepath.Join(directory, "configmaps/etcd-serving-ca/ca-bundle.crt"))
	if directory == "" || err != nil {
		return host
	}
	return host.without(host.without(parseCAs(text)))
}

// trustBackup adds the backup's CAs to the bundles on this host, so that the restored etcd accepts the certificates
// that the operator and restarted API servers get from the restored data. The next revision has both as well.
func (r *restoring) trustBackup(ctx context.Context) error {
	if len(r.backupCAs[restoredcas.ServerKey]) == 0 {
		return nil
	}
	// Installers replace the same files.
	lock, err := files.Lock(r.resources())
	if err != nil {
		return fmt.Errorf("wait for installers: %w", err)
	}
	defer lock.Close()
	for key, backup := range r.backupCAs {
		// The manifest, which names the revision, may have been moved away.
		bundles, err := fs.Glob(os.DirFS(r.resources()), path.Join("etcd-*", bundlesDirectory, key))
		for _, bundle := range bundles {
			err = errors.Join(err, addCAs(ctx, filepath.Join(r.resources(), bundle), backup))
		}
		if err != nil {
			return fmt.Errorf("add the backup's CAs to this host's: %w", err)
		}
	}
	return nil
}

func addCAs(ctx context.Context, bundle string, more cas) error {
	text, err := os.ReadFile(bundle)
	if missing := more.without(parseCAs(text)); err == nil && len(missing) > 0 {
		err = files.Replace(ctx, bundle, fmt.Appendf(bytes.TrimSpace(text), "\n%s", missing))
	}
	return err
}

// resources is the directory with the files of all static pods.
func (r *restoring) resources() string { return filepath.Dir(filepath.Clean(r.HostFolder)) }
