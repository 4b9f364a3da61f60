package restore

import (
	"cmp"
	"context"
	"encoding/base64"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"sigs.k8s.io/yaml"

	"github.com/openshift/cluster-etcd-operator/internal/backupfile"
	"github.com/openshift/cluster-etcd-operator/internal/keyspace"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
	decide "github.com/openshift/cluster-etcd-operator/pkg/decide/restore"
	"github.com/openshift/cluster-etcd-operator/pkg/host/start"
)

// An API server is named after its namespace. Each has its own keys.
const kubeAPIServer = "openshift-kube-apiserver"

// deployedAPIServers run as Deployments. A restore replaces their pods, but the old ones can still write for a while.
var deployedAPIServers = []string{"openshift-apiserver", "openshift-oauth-apiserver"}

// configurations are what API servers run with, by their names.
type configurations map[string]backupfile.Encryption

// keepKeys adds the encryption keys that the API servers use now to the restored data (rule R17.12). Their operators
// make the next configuration from that data, and would drop a key with which objects are written until then.
func (r *restoring) keepKeys(ctx context.Context) error {
	live, err := r.keysOnHost()
	if err != nil {
		r.refuse(reason.Finding{Reason: reason.EncryptionKeysUnreadable, Other: err.Error()})
	}
	if apiServerDirectory(r.resources()) == "" {
		return r.checkKeysElsewhere(ctx)
	}
	if len(live) == 0 {
		return nil
	}
	// check has reported an archive that cannot be read.
	archived, _ := r.backup.Encryption()
	known := slices.Concat(archived.Keys(), live[kubeAPIServer].Keys())
	if slices.ContainsFunc(known, func(k backupfile.Key) bool { return keyspace.Unapproved(strings.Split(k.Name, ":")[0]) }) {
		fmt.Fprintln(r.Out, "WARNING: what is encrypted with secretbox is not read, since that is not approved in FIPS mode.")
	}
	restored, err := readKeyData(ctx, r.backup.Database, known, r.Now())
	if err != nil {
		return fmt.Errorf("read the encryption keys in the snapshot: %w", err)
	}
	if k, lacks := restored.unknownWriteKey(live[kubeAPIServer]); lacks && !r.own && !r.Undo {
		why := decide.Check(decide.Fit{Directory: cmp.Or(r.Origin, r.Backup), Keys: []string{k.Name}, ArchivedKeys: namesOf(archived.Keys())})
		r.refuse(why...)
	}
	unknown := r.addKeysOfPresent(ctx, live, restored, known)
	for _, server := range slices.Sorted(maps.Keys(live)) {
		wasOff := len(restored.keys(server)) == 0
		plan, err := restored.keep(server, live[server])
		if err != nil {
			return fmt.Errorf("keep the encryption keys of %s: %w", server, err)
		}
		if len(plan.Add) > 0 {
			fmt.Fprintf(r.Out, "The restored data lacks encryption key %s of %s, which is kept.\n", keyNames(plan.Add), server)
		}
		switch {
		case len(plan.Lost) > 0 && server == kubeAPIServer:
			r.refuse(reason.Finding{Reason: reason.EncryptionKeyNotKept, Subject: keyNames(plan.Lost)})
		case len(plan.Lost) > 0:
			r.warnOfKeys(server)
		case len(plan.Add) > 0 && server == kubeAPIServer:
			// All three get new keys at about the same time.
			r.warnOfKeys(unknown...)
			if wasOff {
				fmt.Fprintln(r.Out, "WARNING: this data is from before encryption was switched on, so the cluster will switch it off again. "+
					"To keep it on, set spec.encryption.type of apiserver/cluster after the restore.")
			}
		}
	}
	for key, value := range restored.changes {
		r.hostChanges[key] = hostObject{value: value}
	}
	return nil
}

func (r *restoring) warnOfKeys(servers ...string) {
	for _, server := range servers {
		fmt.Fprintf(r.Out, "WARNING: the present encryption keys of %s cannot be kept. Until the restore has replaced its pods, "+
			"nobody should log in or change a Route: what they write may become unreadable.\n", server)
	}
}

// keysOnHost returns the configurations of the API servers that run on this host and have keys.
func (r *restoring) keysOnHost() (configurations, error) {
	live := configurations{}
	own, _, err := hostEncryption(r.resources())
	live.add(kubeAPIServer, own)
	root := filepath.Join(r.resources(), "../../..")
	for _, server := range deployedAPIServers {
		// Any pod could have a volume of that name. Only its log directory tells its namespace: NAMESPACE_NAME_UID.
		logs, _ := fs.Glob(os.DirFS(root), "var/log/pods/"+server+"_*")
		for _, log := range logs {
			uid := log[strings.LastIndex(log, "_")+1:]
			text, _ := os.ReadFile(filepath.Join(root, "var/lib/kubelet/pods", uid, "volumes/kubernetes.io~secret", configName, configName))
			live.add(server, parseEncryption(text))
		}
	}
	return live, err
}

// addKeysOfPresent takes the keys of the API servers that have no pod on this host from the present data. It returns
// those whose keys stay unknown.
func (r *restoring) addKeysOfPresent(ctx context.Context, live configurations, restored *keyData, known []backupfile.Key) (unknown []string) {
	for _, server := range deployedAPIServers {
		if _, running := live[server]; !running && !r.own && restored.values["namespaces/"+server] != nil {
			unknown = append(unknown, server)
		}
	}
	var present *keyData
	if len(unknown) == 0 || r.readPresent(ctx, func(path string) (err error) {
		present, err = readKeyData(ctx, path, known, r.Now())
		return err
	}) != nil {
		return unknown
	}
	return slices.DeleteFunc(unknown, func(server string) bool {
		desired, found := present.secrets[desiredConfig(server)]
		live.add(server, parseEncryption(desired.Data[configName]))
		return found
	})
}

func (live configurations) add(server string, e backupfile.Encryption) {
	if len(e.Keys()) == 0 {
		return
	}
	if first, found := live[server]; found {
		first.Add(e)
		e = first
	}
	live[server] = e
}

// parseEncryption returns no keys for a text that an API server could not start with.
func parseEncryption(text []byte) (e backupfile.Encryption) {
	_ = yaml.Unmarshal(text, &e)
	return e
}

// checkKeysElsewhere refuses on a host without an API server, such as an arbiter, if there are keys to keep.
func (r *restoring) checkKeysElsewhere(ctx context.Context) error {
	if r.own {
		return nil
	}
	timeout := listTimeout
	if info, err := os.Stat(start.DatabaseIn(r.DataDirectory)); err == nil {
		// The database may be copied, and is then read.
		timeout += 3 * facts.SlowReadTime(info.Size())
	}
	listing, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	present, _, err := r.presentKeys(listing)
	switch {
	case err == nil, errors.Is(err, fs.ErrNotExist):
		// A new host has no data, and nothing of the old cluster runs beside it.
	case listing.Err() != nil:
		r.refuse(reason.Finding{
			Reason: reason.EncryptionKeysUnreadable, Other: fmt.Sprintf("this host's data was not listed within %s", timeout),
			Remedy: "try again, or restore on a control-plane host that runs an API server",
		})
	default:
		// Damaged data is a common reason to restore.
		fmt.Fprintf(r.Out, "WARNING: it is not known whether the API servers have encryption keys that are newer than the backup: %v.\n", err)
	}
	var restored *keyData
	for key := range present {
		_, name, _ := strings.Cut(strings.TrimPrefix(key, "/"), "/")
		if !strings.HasPrefix(name, keySecrets(kubeAPIServer)) {
			continue
		}
		if restored == nil {
			if restored, err = readKeyData(ctx, r.backup.Database, nil, r.Now()); err != nil {
				return fmt.Errorf("read the encryption keys in the snapshot: %w", err)
			}
		}
		if restored.values[name] == nil {
			r.refuse(reason.Finding{Reason: reason.EncryptionKeyElsewhere})
			break
		}
	}
	return nil
}

// identitySecret is what library-go puts into the aesgcm provider that stands for a key of mode identity.
var identitySecret = base64.StdEncoding.EncodeToString(make([]byte, 16))

// liveKeys reads a configuration as library-go does. Keys that it did not name are left out.
func liveKeys(e backupfile.Encryption) (keys decide.Keys) {
	for _, k := range e.Keys() {
		mode, name, _ := strings.Cut(k.Name, ":")
		// That of a KMS is ID_RESOURCE.
		name, _, _ = strings.Cut(name, "_")
		id, err := strconv.ParseUint(name, 10, 64)
		key := decide.Key{ID: id, Mode: mode, Secret: k.Secret}
		if k.Secret == identitySecret {
			key.Mode = "identity"
		}
		if err != nil || slices.Contains(keys.Live, key) {
			continue
		}
		keys.Live = append(keys.Live, key)
		if keys.Writes == 0 && (k == e.WriteKey() || key.Mode == "identity") {
			keys.Writes = id
		}
	}
	if e.WriteKey().Name == "" {
		// The identity key may be a backup's, from AddKeys, while another instance writes with any older one.
		for _, k := range keys.Live {
			keys.Writes = min(keys.Writes, k.ID+1)
		}
	}
	return keys
}

func keyNames(keys []decide.Key) string {
	var names []string
	for _, k := range keys {
		names = append(names, fmt.Sprintf("%s:%d", k.Mode, k.ID))
	}
	return strings.Join(names, ", ")
}
