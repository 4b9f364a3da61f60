package objects

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	"github.com/openshift/cluster-etcd-operator/internal/backupfile"
	"github.com/openshift/cluster-etcd-operator/internal/database"
	"github.com/openshift/cluster-etcd-operator/internal/keyspace"
)

const crds = "customresourcedefinitions.apiextensions.k8s.io"

// Source is a backup.
type Source struct {
	// Read visits the changes in the snapshot, and Scratch is a private directory.
	Read    func(context.Context, keyspace.Visitor) (keyspace.Contents, error)
	Scratch string
	// Keys are those of kube-apiserver.
	Keys []backupfile.Key
	// Log takes progress and notes.
	Log io.Writer
}

// store has the latest values of some keys, as etcd stored them.
type store struct {
	file *os.File
	size int64
	// live says where in the file a key and its value are.
	live     map[keyspace.Key]extent
	keys     keyring
	contents keyspace.Contents
}

type extent struct {
	offset     int64
	key, value int32
}

// load reads a snapshot, and stores the values for which keep is true. The caller closes the store.
func load(ctx context.Context, from Source, keep func(keyspace.Key, database.Change) bool) (*store, error) {
	file, err := os.CreateTemp(from.Scratch, "values-")
	if err != nil {
		return nil, err
	}
	s := &store{file: file, live: map[keyspace.Key]extent{}, keys: keyring{}}
	s.contents, err = from.Read(ctx, func(c database.Change) error {
		k := keyspace.Parse(string(c.Key))
		if kept := keep(k, c) || hasEncryptionConfig(k); c.Deleted || !kept {
			delete(s.live, k)
			return nil
		}
		s.live[k] = extent{s.size, int32(len(c.Key)), int32(len(c.Value))}
		n, err := file.Write(slices.Concat(c.Key, c.Value))
		if s.size += int64(n); err != nil {
			return fmt.Errorf("%w: set TMPDIR to a directory with more room", err)
		}
		return nil
	})
	if err != nil {
		s.close()
		return nil, err
	}
	s.loadKeys(from)
	return s, nil
}

func (s *store) close() { _ = s.file.Close() }

// hasEncryptionConfig reports whether an object is a Secret with the keys of one of OpenShift's API servers. Those of
// openshift-apiserver and oauth-apiserver are nowhere else in a backup.
func hasEncryptionConfig(k keyspace.Key) bool {
	return k.Type == "secrets" && strings.HasPrefix(k.Name, "encryption-config") && slices.Contains([]string{
		"openshift-config-managed", "openshift-apiserver", "openshift-oauth-apiserver", "openshift-kube-apiserver",
	}, k.Namespace)
}

func (s *store) loadKeys(from Source) {
	s.keys.add(from.Keys)
	// A key that cannot be read here is reported with the objects that need it.
	for k := range s.live {
		if !hasEncryptionConfig(k) {
			continue
		}
		if secret, err := s.get(k); err == nil {
			var config backupfile.Encryption
			_ = yaml.Unmarshal(fromBase64(secret.text("data", "encryption-config")), &config)
			s.keys.add(config.Keys())
		}
	}
}

// object is a decoded object.
type object struct {
	unstructured.Unstructured
	// newer is set if the stored object has fields that this program's types lack.
	newer bool
}

func (o *object) text(fields ...string) string {
	text, _ := o.field(fields...).(string)
	return text
}

// section returns a map inside the object, to be changed in place; nil if there is none.
func (o *object) section(fields ...string) map[string]any {
	section, _ := o.field(fields...).(map[string]any)
	return section
}

// items returns the maps in a list inside the object, to be changed in place.
func (o *object) items(fields ...string) (items []map[string]any) {
	list, _ := o.field(fields...).([]any)
	for _, item := range list {
		if item, ok := item.(map[string]any); ok {
			items = append(items, item)
		}
	}
	return items
}

func (o *object) field(fields ...string) any {
	value, _, _ := unstructured.NestedFieldNoCopy(o.Object, fields...)
	return value
}

func (o *object) annotation(name string) string { return o.text("metadata", "annotations", name) }

func (o *object) label(name string) string { return o.text("metadata", "labels", name) }

var errAbsent = errors.New("not in the backup")

// get decrypts and decodes an object.
func (s *store) get(k keyspace.Key) (*object, error) {
	at, ok := s.live[k]
	if !ok {
		return nil, errAbsent
	}
	record := make([]byte, at.key+at.value)
	if _, err := s.file.ReadAt(record, at.offset); err != nil {
		return nil, err
	}
	return s.keys.read(record[:at.key], record[at.key:])
}

// definition returns the CRD of a type; nil if there is none.
func (s *store) definition(resource string) *object {
	crd, _ := s.get(keyspace.Key{Type: crds, Name: resource})
	return crd
}
