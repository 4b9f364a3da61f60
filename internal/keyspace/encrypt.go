package keyspace

import (
	"bytes"
	"crypto/aes"
	"crypto/cipher"
	"crypto/fips140"
	"crypto/rand"
	"fmt"

	"golang.org/x/crypto/nacl/secretbox"
)

// Unapproved reports whether this process is in FIPS mode, and must not use a provider's algorithm.
func Unapproved(provider string) bool { return provider == "secretbox" && fips140.Enabled() }

// Decrypt returns nil if the secret does not fit, or the provider is Unapproved. k8s.io/apiserver has the same formats,
// but its packages would bring the server's request handling and metrics into the plugin. The tests encrypt with them.
func Decrypt(provider string, secret, key, data []byte) (plain []byte) {
	const boxKey, boxNonce = 32, 24
	block, err := aes.NewCipher(secret)
	switch {
	case Unapproved(provider):
	case provider == "secretbox" && len(secret) == boxKey && len(data) >= boxNonce:
		plain, _ = secretbox.Open(nil, data[boxNonce:], (*[boxNonce]byte)(data), (*[boxKey]byte)(secret))
	case provider == "aesgcm" && err == nil:
		if gcm, err := cipher.NewGCMWithRandomNonce(block); err == nil {
			plain, _ = gcm.Open(nil, nil, data, key)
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

// Encrypt returns the value that an API server would store at a key, with the provider aescbc or aesgcm.
func Encrypt(provider, name string, secret, key, plain []byte) ([]byte, error) {
	block, err := aes.NewCipher(secret)
	if err != nil || provider != "aescbc" && provider != "aesgcm" {
		return nil, fmt.Errorf("cannot encrypt with key %s:%s", provider, name)
	}
	value := fmt.Appendf(nil, "k8s:enc:%s:v1:%s:", provider, name)
	if provider == "aesgcm" {
		// It puts the nonce first, as the API server does. FIPS mode approves no nonce of our own.
		gcm, err := cipher.NewGCMWithRandomNonce(block)
		if err != nil {
			return nil, err
		}
		return gcm.Seal(value, nil, plain, key), nil
	}
	nonce := make([]byte, aes.BlockSize)
	// It never fails.
	_, _ = rand.Read(nonce)
	padding := aes.BlockSize - len(plain)%aes.BlockSize
	data := append(bytes.Clone(plain), bytes.Repeat([]byte{byte(padding)}, padding)...)
	cipher.NewCBCEncrypter(block, nonce).CryptBlocks(data, data)
	return append(append(value, nonce...), data...), nil
}
