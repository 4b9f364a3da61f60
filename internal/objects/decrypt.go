package objects

import (
	"bytes"
	"encoding/base64"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/openshift/cluster-etcd-operator/internal/backupfile"
	"github.com/openshift/cluster-etcd-operator/internal/keyspace"
)

var (
	errKMS   = errors.New("encrypted by a KMS, whose key is not in any backup; only a restore of the cluster can read it")
	errFIPS  = errors.New("encrypted with secretbox, which is not approved in FIPS mode; read it with an ordinary build")
	errNoKey = errors.New("put the backup's own static_kuberesources_*.tar.gz beside the snapshot, or use --encryption-config")
)

// keyring maps "provider:name" to secrets. Each API server numbers its keys from 1, so a name can have several.
type keyring map[string][][]byte

func (r keyring) add(keys []backupfile.Key) {
	for _, key := range keys {
		secret := fromBase64(key.Secret)
		if !slices.ContainsFunc(r[key.Name], func(known []byte) bool { return bytes.Equal(known, secret) }) {
			r[key.Name] = append(r[key.Name], secret)
		}
	}
}

func fromBase64(text string) []byte {
	decoded, _ := base64.StdEncoding.DecodeString(text)
	return decoded
}

// read decrypts and decodes the value of an etcd key.
func (r keyring) read(key, value []byte) (*object, error) {
	name, data := keyspace.Encrypted(value)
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
	err := fmt.Errorf("encrypted with key %s, which was not found; %w", name, errNoKey)
	for _, secret := range r[name] {
		plain := keyspace.Decrypt(provider, secret, key, data)
		// aescbc does not authenticate, so only the result tells a wrong key from the right one.
		if !bytes.HasPrefix(plain, protobufMagic) && !bytes.HasPrefix(plain, cborMagic) && !bytes.HasPrefix(plain, []byte(`{"`)) {
			continue
		}
		var o *object
		if o, err = decode(plain); err == nil {
			o.encrypted = true
			return o, nil
		}
	}
	return nil, err
}
