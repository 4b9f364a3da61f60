package objects

import (
	"bytes"
	"crypto/aes"
	"crypto/cipher"
	"encoding/base64"
	"errors"
	"fmt"
	"slices"
	"strings"

	"golang.org/x/crypto/nacl/secretbox"

	"github.com/openshift/cluster-etcd-operator/internal/backupfile"
	"github.com/openshift/cluster-etcd-operator/internal/keyspace"
)

var (
	errKMS   = errors.New("encrypted by a KMS, whose key is not in any backup; only a restore of the cluster can read it")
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
	err := fmt.Errorf("encrypted with key %s, which was not found; %w", name, errNoKey)
	for _, secret := range r[name] {
		plain := decrypt(provider, secret, key, data)
		// aescbc does not authenticate, so only the result tells a wrong key from the right one.
		if !bytes.HasPrefix(plain, protobufMagic) && !bytes.HasPrefix(plain, cborMagic) && !bytes.HasPrefix(plain, []byte(`{"`)) {
			continue
		}
		var o *object
		if o, err = decode(plain); err == nil {
			return o, nil
		}
	}
	return nil, err
}

// decrypt returns nil if the secret does not fit. k8s.io/apiserver has the same formats, but its packages would bring
// the server's request handling and metrics into the plugin. The tests encrypt with them.
func decrypt(provider string, secret, key, data []byte) (plain []byte) {
	const boxKey, boxNonce = 32, 24
	block, err := aes.NewCipher(secret)
	switch {
	case provider == "secretbox" && len(secret) == boxKey && len(data) >= boxNonce:
		plain, _ = secretbox.Open(nil, data[boxNonce:], (*[boxNonce]byte)(data), (*[boxKey]byte)(secret))
	case provider == "aesgcm" && err == nil:
		if gcm, err := cipher.NewGCM(block); err == nil && len(data) >= gcm.NonceSize() {
			plain, _ = gcm.Open(nil, data[:gcm.NonceSize()], data[gcm.NonceSize():], key)
		}
	case provider == "aescbc" && err == nil && len(data) > aes.BlockSize && len(data)%aes.BlockSize == 0:
		padded := make([]byte, len(data)-aes.BlockSize)
		cipher.NewCBCDecrypter(block, data[:aes.BlockSize]).CryptBlocks(padded, data[aes.BlockSize:])
		padding := padded[len(padded)-1]
		if unpadded, ok := bytes.CutSuffix(padded, bytes.Repeat([]byte{padding}, int(padding))); ok && padding > 0 {
			plain = unpadded
		}
	}
	return plain
}
