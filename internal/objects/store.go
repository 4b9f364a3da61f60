package objects

import (
	"bufio"
	"cmp"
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

const crds = keyspace.CRDs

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
	// index says where in the file a key and its value are. By group and name, it takes half the memory that keys would.
	index map[group]map[string]extent
	// history keeps the last values of deleted keys.
	history  bool
	keys     keyring
	contents keyspace.Contents
}

type group struct{ Type, Namespace string }

type extent struct {
	offset     int64
	key, value int32
	// deleted is the revision of the key's tombstone; 0 if the key is live.
	deleted int64
}

// fill reads a snapshot, and stores the changes for which keep is true. The caller closes the store.
func (s *store) fill(ctx context.Context, from Source, keep func(keyspace.Key, database.Change) bool) (err error) {
	if s.file, err = os.CreateTemp(from.Scratch, "values-"); err != nil {
		return err
	}
	s.index = map[group]map[string]extent{}
	s.keys.Add(from.Keys)
	out, size := bufio.NewWriterSize(s.file, 64<<10), int64(0)
	s.contents, err = from.Read(ctx, func(c database.Change) error {
		k := keyspace.Parse(string(c.Key))
		if !keep(k, c) && !k.HasEncryptionConfig() {
			return nil
		}
		at := extent{offset: size, key: int32(len(c.Key)), value: int32(len(c.Value))}
		switch {
		case c.Deleted && !s.history:
			delete(s.index[group{k.Type, k.Namespace}], k.Name)
			return nil
		case c.Deleted:
			at = s.find(k)
			at.deleted = c.Revision
		}
		k.Name = strings.Clone(k.Name)
		s.put(k, at)
		n, err := out.Write(slices.Concat(c.Key, c.Value))
		size += int64(n)
		return err
	})
	// A bufio.Writer keeps its first error.
	if full := out.Flush(); full != nil {
		err = fmt.Errorf("%w: set TMPDIR to a directory with more room", cmp.Or(err, full))
	}
	if err != nil {
		s.close()
		return err
	}
	s.loadKeys()
	return nil
}

func (s *store) put(k keyspace.Key, at extent) {
	g := group{k.Type, k.Namespace}
	if s.index[g] == nil {
		s.index[g] = map[string]extent{}
	}
	s.index[g][k.Name] = at
}

func (s *store) find(k keyspace.Key) extent { return s.index[group{k.Type, k.Namespace}][k.Name] }

// has reports whether the store has a value for a key.
func (s *store) has(k keyspace.Key) bool { return s.find(k).key > 0 }

// all yields the keys in the store.
func (s *store) all(yield func(keyspace.Key) bool) {
	for g, names := range s.index {
		for name := range names {
			if !yield(keyspace.Key{Type: g.Type, Namespace: g.Namespace, Name: name}) {
				return
			}
		}
	}
}

func (s *store) close() { _ = s.file.Close() }

func (s *store) loadKeys() {
	for k := range s.all {
		if k.HasEncryptionConfig() {
			s.loadKeysAt(s.find(k))
		}
	}
}

func (s *store) loadKeysAt(at extent) {
	// A key that cannot be read here is reported with the objects that need it.
	if secret, err := s.at(at); err == nil {
		var config backupfile.Encryption
		_ = yaml.Unmarshal(fromBase64(secret.text("data", "encryption-config")), &config)
		s.keys.Add(config.Keys())
	}
}

// object is a decoded object.
type object struct {
	unstructured.Unstructured
	// newer is set if the stored object has fields that this program's types lack.
	newer bool
	// stored is the object before decode converted its version; nil if it did not.
	stored map[string]any
	// namespace is that of its key.
	namespace string
	// encrypted: it was encrypted at rest. bulky: some fields are json.RawMessage, on which DeepCopy panics.
	encrypted, bulky bool
}

func (o *object) text(fields ...string) string {
	text, _ := o.field(fields...).(string)
	return text
}

func (o *object) number(fields ...string) int64 {
	number, _ := o.field(fields...).(int64)
	return number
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

// set writes a field, unless something other than a map is in its way.
func (o *object) set(text string, fields ...string) {
	_ = unstructured.SetNestedField(o.Object, text, fields...)
}

func (o *object) annotation(name string) string { return o.text("metadata", "annotations", name) }

func (o *object) label(name string) string { return o.text("metadata", "labels", name) }

func (o *object) isTerminating() bool { return o.field("metadata", "deletionTimestamp") != nil }

// wrap gives a part of an object the methods of one.
func wrap(part map[string]any) *object {
	return &object{Unstructured: unstructured.Unstructured{Object: part}}
}

var errAbsent = errors.New("its value is not in the backup; use an earlier one")

// get decrypts and decodes an object.
func (s *store) get(k keyspace.Key) (*object, error) { return s.at(s.find(k)) }

func (s *store) at(at extent) (*object, error) {
	if at.key == 0 {
		return nil, errAbsent
	}
	record := make([]byte, at.key+at.value)
	if _, err := s.file.ReadAt(record, at.offset); err != nil {
		return nil, err
	}
	o, err := s.keys.read(record[:at.key], record[at.key:])
	if err == nil {
		o.namespace = keyspace.Parse(string(record[:at.key])).Namespace
	}
	return o, err
}

// definition returns the CRD of a type; nil if there is none.
func (s *store) definition(resource string) *object {
	crd, _ := s.get(keyspace.Key{Type: crds, Name: resource})
	return crd
}
