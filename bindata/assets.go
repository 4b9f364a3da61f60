package bindata

import (
	"embed"
	"fmt"

	"sigs.k8s.io/yaml"
)

//go:embed etcd
var assets embed.FS

// Asset returns the manifest with the given name, for example
// "etcd/guard-pod.yaml", as YAML with its placeholders unfilled. The caller may
// change what is returned. It fails only for a name that does not exist.
func Asset(name string) ([]byte, error) {
	content, err := assets.ReadFile(name)
	if err != nil {
		return nil, fmt.Errorf("read embedded manifest: %w", err)
	}
	return content, nil
}

// MustDecode returns a manifest as a new T. It panics for a name or a manifest
// that does not fit: both are compiled in, so any test of the caller finds that.
func MustDecode[T any](name string) *T {
	decoded := new(T)
	content, err := Asset(name)
	if err == nil {
		err = yaml.UnmarshalStrict(content, decoded)
	}
	if err != nil {
		panic(fmt.Errorf("decode %s: %w", name, err))
	}
	return decoded
}
