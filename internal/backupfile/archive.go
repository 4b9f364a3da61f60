package backupfile

import (
	"bytes"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"sigs.k8s.io/yaml"

	"github.com/openshift/cluster-etcd-operator/internal/keyspace"
	"github.com/openshift/cluster-etcd-operator/internal/unpack"
)

const (
	// EncryptionFile is in the directory of a revision of kube-apiserver, if the cluster encrypts.
	EncryptionFile = "secrets/encryption-config/encryption-config"
	// maxArchived is the most that a Secret or a ConfigMap can hold.
	maxArchived = 1 << 20
)

// ErrArchive means that the archive of static pods is there, and cannot be read to its end.
var ErrArchive = errors.New("cannot read the archive of static pods")

// Archived checks the archive of static pods, and returns the first file whose path ends with a pattern; nil if there is
// no such file, or no archive. A file that comes before any damage is returned with the error.
func (b *Backup) Archived(pattern string) (content []byte, err error) {
	err = b.EachArchived(func(name string, read func() ([]byte, error)) (err error) {
		parts := strings.Split(name, "/")
		tail := parts[max(0, len(parts)-1-strings.Count(pattern, "/")):]
		if matches, _ := path.Match(pattern, path.Join(tail...)); matches && content == nil {
			content, err = read()
		}
		return err
	})
	return content, err
}

// EachArchived checks the archive of static pods, and visits its files.
func (b *Backup) EachArchived(visit func(name string, read func() ([]byte, error)) error) error {
	if b.Archive == "" {
		return nil
	}
	each := unpack.Each(func(f *unpack.File) error {
		return visit(f.Name, func() ([]byte, error) {
			in, err := f.Raw()
			if err != nil {
				return nil, err
			}
			defer in.Close()
			return io.ReadAll(io.LimitReader(in, maxArchived))
		})
	})
	walker := &unpack.Walker{Visitor: each, Decrypt: b.decrypt}
	file := walker.File(filepath.Join(b.Directory, b.Archive))
	if b.recorded != nil {
		file = walker.Stream(bytes.NewReader(b.recorded))
	}
	if err := file.Walk(nil); err != nil {
		return fmt.Errorf("%w, %s: %w", ErrArchive, keyspace.Printable(b.Archive), err)
	}
	return nil
}

// Encryption returns the configuration of the backup's API server, which is empty if the cluster did not encrypt. What
// could be read is also returned with an error.
func (b Backup) Encryption() (e Encryption, err error) {
	if archives := list(b.Directory).archives; b.name == "" && len(archives) == 1 {
		// A copy of a snapshot, beside its original.
		b.Archive = slices.Collect(maps.Values(archives))[0]
	}
	text, err := b.Archived("kube-apiserver-pod-*/" + EncryptionFile)
	if unread := yaml.Unmarshal(text, &e); err == nil && unread != nil {
		err = fmt.Errorf("read the encryption configuration in %s: %w", keyspace.Printable(b.Archive), unread)
	}
	return e, err
}

// recordedKeys returns the keys in an archive from the journal. Objects whose key cannot be read there are reported.
func recordedKeys(archive []byte) []Key {
	e, _ := Backup{Found: Found{Archive: "recorded"}, recorded: archive}.Encryption()
	return e.Keys()
}

// Encryption is an EncryptionConfiguration of the API server. Providers stay as they were read.
type Encryption struct {
	Kind       string               `json:"kind"`
	APIVersion string               `json:"apiVersion"`
	Resources  []encryptedResources `json:"resources"`
}

type encryptedResources struct {
	Resources []string   `json:"resources"`
	Providers []provider `json:"providers"`
}

// provider has one entry, such as aescbc, with its settings.
type provider map[string]json.RawMessage

// Key is named as in keyspace.Contents. A cluster that was restored can give a name twice, with another secret.
type Key struct{ Name, Secret string }

// Keyring has the keys of several configurations. Each API server numbers its own from 1.
type Keyring []Key

// Add adds those that are new.
func (r *Keyring) Add(keys []Key) {
	for _, k := range keys {
		if !slices.Contains(*r, k) {
			*r = append(*r, k)
		}
	}
}

// Decrypt returns the plain form of the value of an etcd key; nil if no key fits.
func (r *Keyring) Decrypt(key, value []byte) []byte {
	name, data := keyspace.Encrypted(value)
	if name == "" {
		return value
	}
	provider, _, _ := strings.Cut(name, ":")
	for _, k := range *r {
		if secret, _ := base64.StdEncoding.DecodeString(k.Secret); k.Name == name {
			// aescbc does not authenticate, so only a result in protobuf, CBOR or JSON tells the right key from a wrong one.
			plain := keyspace.Decrypt(provider, secret, key, data)
			if bytes.HasPrefix(plain, []byte("k8s\x00")) || bytes.HasPrefix(plain, []byte("\xd9\xd9\xf7")) || json.Valid(plain) {
				return plain
			}
		}
	}
	return nil
}

func (p provider) Keys() (all []Key) {
	for kind, text := range p {
		var settings struct {
			// A KMS has a name, and no keys.
			Name string
			Keys []struct{ Name, Secret string }
		}
		_ = json.Unmarshal(text, &settings)
		if settings.Name != "" {
			all = append(all, Key{Name: kind + ":" + settings.Name})
		}
		for _, k := range settings.Keys {
			all = append(all, Key{kind + ":" + k.Name, k.Secret})
		}
	}
	return all
}

// Keys returns the keys of all providers.
func (e Encryption) Keys() (all []Key) {
	for _, r := range e.Resources {
		for _, p := range r.Providers {
			all = append(all, p.Keys()...)
		}
	}
	return all
}

// WriteKey returns the key that the API server writes with; none if it writes plain text.
func (e Encryption) WriteKey() Key {
	if len(e.Resources) > 0 && len(e.Resources[0].Providers) > 0 {
		if keys := e.Resources[0].Providers[0].Keys(); len(keys) > 0 {
			return keys[0]
		}
	}
	return Key{}
}

// Plain returns a configuration of the same resources that has no keys.
func (e Encryption) Plain() Encryption {
	e.Resources = slices.Clone(e.Resources)
	for i := range e.Resources {
		e.Resources[i].Providers = []provider{{"identity": json.RawMessage("{}")}}
	}
	return e
}

// Add appends the providers of another configuration. The API server writes with the first one, and reads with all.
func (e *Encryption) Add(other Encryption) {
	e.Kind, e.APIVersion = other.Kind, other.APIVersion
	for _, theirs := range other.Resources {
		for _, resource := range theirs.Resources {
			i := slices.IndexFunc(e.Resources, func(r encryptedResources) bool { return slices.Contains(r.Resources, resource) })
			if i < 0 {
				i = len(e.Resources)
				e.Resources = append(e.Resources, encryptedResources{[]string{resource}, []provider{{"identity": json.RawMessage("{}")}}})
			}
			for _, p := range theirs.Providers {
				has := Encryption{Resources: e.Resources[i : i+1]}.Keys()
				if slices.ContainsFunc(p.Keys(), func(k Key) bool { return !slices.Contains(has, k) }) {
					e.Resources[i].Providers = append(e.Resources[i].Providers, p)
				}
			}
		}
	}
}
