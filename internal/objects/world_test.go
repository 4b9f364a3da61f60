package objects

import (
	"bytes"
	"context"
	"crypto/aes"
	"encoding/base64"
	"fmt"
	"path/filepath"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/serializer/protobuf"
	utiljson "k8s.io/apimachinery/pkg/util/json"
	"k8s.io/apiserver/pkg/storage/value"
	aestransformer "k8s.io/apiserver/pkg/storage/value/encrypt/aes"
	"k8s.io/apiserver/pkg/storage/value/encrypt/secretbox"
	"sigs.k8s.io/yaml"

	"github.com/openshift/cluster-etcd-operator/internal/backupfile"
	"github.com/openshift/cluster-etcd-operator/internal/keyspace"
	"github.com/openshift/cluster-etcd-operator/test/snapshottest"
)

func must(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func parse(t testing.TB, text string) *object {
	t.Helper()
	asJSON, err := yaml.YAMLToJSON([]byte(text))
	must(t, err)
	o := &object{}
	must(t, utiljson.Unmarshal(asJSON, &o.Object))
	return o
}

// stored encodes YAML as an API server would: built-in types as protobuf, others as JSON.
func stored(t testing.TB, text string) string {
	t.Helper()
	o := parse(t, text)
	typed, err := scheme().New(o.GroupVersionKind())
	if err != nil || o.GetKind() == "CustomResourceDefinition" {
		asJSON, err := o.MarshalJSON()
		must(t, err)
		return string(asJSON)
	}
	must(t, convert(o.Object, typed))
	encoded, err := runtime.Encode(protobuf.NewSerializer(scheme(), scheme()), typed)
	must(t, err)
	return string(encoded)
}

func secretOf(seed byte) []byte { return bytes.Repeat([]byte{seed}, 32) }

func configOf(provider string, seed byte) string {
	return fmt.Sprintf(`{"resources":[{"providers":[{"%s":{"keys":[{"name":"1","secret":"%s"}]}},{"identity":{}}]}]}`,
		provider, base64.StdEncoding.EncodeToString(secretOf(seed)))
}

// encrypt uses the API server's own code.
func encrypt(t testing.TB, provider string, seed byte, key, plain string) string {
	t.Helper()
	block, err := aes.NewCipher(secretOf(seed))
	must(t, err)
	gcm, err := aestransformer.NewGCMTransformer(block)
	must(t, err)
	sealed, err := map[string]value.Transformer{
		"aescbc": aestransformer.NewCBCTransformer(block), "aesgcm": gcm,
		"secretbox": secretbox.NewSecretboxTransformer([32]byte(secretOf(seed))),
	}[provider].TransformToStorage(t.Context(), []byte(plain), value.DefaultContext(key))
	must(t, err)
	return "k8s:enc:" + provider + ":v1:1:" + string(sealed)
}

// world is the history of a database.
type world struct {
	t       *testing.T
	changes [][2]string
	configs [][]byte
}

func newWorld(t *testing.T) *world {
	return (&world{t: t}).add("namespaces/shop", "v1 Namespace", "", "")
}

func (w *world) put(key, value string) *world {
	w.changes = append(w.changes, [2]string{key, value})
	return w
}

// describe returns the YAML of the object at a path, with more metadata and more fields. Its UID is its name.
func describe(path, versionAndKind, metadata, fields string) string {
	version, kind, _ := strings.Cut(versionAndKind, " ")
	parts := strings.Split(path, "/")
	name := parts[len(parts)-1]
	if strings.Contains(path, "/shop/") {
		metadata = "namespace: shop, " + metadata
	}
	return fmt.Sprintf(`{apiVersion: %s, kind: %s, metadata: {name: %q, uid: %q, %s}, %s}`, version, kind, name, name, metadata, fields)
}

func (w *world) add(path, versionAndKind, metadata, fields string) *world {
	return w.put("/kubernetes.io/"+path, stored(w.t, describe(path, versionAndKind, metadata, fields)))
}

func (w *world) source(log *strings.Builder) Source {
	directory := w.t.TempDir()
	path := filepath.Join(directory, "db")
	from := Source{Scratch: directory, Log: log, Read: func(ctx context.Context, visit keyspace.Visitor) (keyspace.Contents, error) {
		return keyspace.Walk(ctx, path, log, visit)
	}}
	for _, config := range w.configs {
		from.Keys = append(from.Keys, keysIn(w.t, config)...)
	}
	snapshottest.Write(w.t, path, func(put func(key, value string)) {
		for _, change := range w.changes {
			put(change[0], change[1])
		}
	})
	return from
}

type result struct {
	// names are Kind/name, in the order of the output.
	names   string
	objects map[string]*object
	log     string
	err     error
}

func (w *world) recover(request Request) result {
	var out, log strings.Builder
	r := result{objects: map[string]*object{}, err: Recover(w.t.Context(), w.source(&log), request, &out)}
	var names []string
	for _, document := range strings.Split("\n"+out.String(), "\n---\n")[1:] {
		o := parse(w.t, document+"\n")
		names = append(names, o.GetKind()+"/"+o.GetName())
		r.objects[names[len(names)-1]] = o
	}
	r.names, r.log = strings.Join(names, " "), log.String()
	return r
}

func keysIn(t testing.TB, config []byte) []backupfile.Key {
	var e backupfile.Encryption
	must(t, yaml.Unmarshal(config, &e))
	return e.Keys()
}

// asking returns the request for the arguments of `oc etcd recover`.
func asking(t testing.TB, namespace, arguments string) Request {
	targets, err := ParseTargets(strings.Fields(arguments))
	must(t, err)
	return Request{Namespace: namespace, Targets: targets}
}
