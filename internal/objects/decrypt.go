package objects

import (
	"encoding/base64"
	"errors"
	"fmt"
	"strings"

	"github.com/openshift/cluster-etcd-operator/internal/backupfile"
	"github.com/openshift/cluster-etcd-operator/internal/keyspace"
)

var (
	errKMS   = errors.New("encrypted by a KMS, whose key is not in any backup; only a restore of the cluster can read it")
	errFIPS  = errors.New("encrypted with secretbox, which is not approved in FIPS mode; read it with an ordinary build")
	errNoKey = errors.New("put the backup's own static_kuberesources_*.tar.gz beside the snapshot, or use --encryption-config")
)

type keyring struct{ backupfile.Keyring }

func fromBase64(text string) []byte {
	decoded, _ := base64.StdEncoding.DecodeString(text)
	return decoded
}

// read decrypts and decodes the value of an etcd key.
func (r keyring) read(key, value []byte) (*object, error) {
	name, _ := keyspace.Encrypted(value)
	if name == "" {
		return decode(value)
	}
	provider, _, _ := strings.Cut(name, ":")
	if provider == "kms" {
		return nil, errKMS
	}
	if keyspace.Unapproved(provider) {
		return nil, errFIPS
	}
	plain := r.Decrypt(key, value)
	if plain == nil {
		return nil, fmt.Errorf("encrypted with key %s, which was not found; %w", name, errNoKey)
	}
	o, err := decode(plain)
	if err == nil {
		o.encrypted = true
	}
	return o, err
}
