package offsite

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"filippo.io/age"
	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"
)

// The keys that an administrator puts into the Secret.
const (
	Endpoint        = "endpoint"
	Bucket          = "bucket"
	Region          = "region"
	AccessKeyID     = "access-key-id"
	SecretAccessKey = "secret-access-key"
	CA              = "ca.crt"
	Recipients      = "recipients"
	SigningKey      = "signing-key"
	SessionToken    = "session-token"
	AddressingStyle = "addressing-style"
	Encryption      = "server-side-encryption"
	KMSKeyID        = "sse-kms-key-id"
)

// The keys that the operator adds for the hosts.
const (
	// Cluster is this cluster's directory in the bucket, so that several clusters can share one Secret.
	Cluster = "cluster"
	// Since is when the Secret was created, in RFC 3339.
	Since      = "since"
	HTTPProxy  = "http-proxy"
	HTTPSProxy = "https-proxy"
	NoProxy    = "no-proxy"
	TrustedCAs = "trusted-ca-bundle.crt"
	// RolledBack is the Destination from before a restore, as long as the Secret has another.
	RolledBack = "rolled-back"
)

const (
	// Secret, in openshift-etcd, is the administrator's.
	Secret = "etcd-offsite"
	// HostsSecret, in openshift-etcd, has all keys. Installer pods copy it to HostDirectory, below static-pod-resources.
	// No container that listens on the network mounts that directory.
	HostsSecret   = "etcd-offsite-hosts"
	HostDirectory = "etcd-offsite"

	// maxValueBytes is the limit of a whole Secret.
	maxValueBytes = 1 << 20
	minSigningKey = 32
)

// SecretKeys are the keys that an administrator can set.
var SecretKeys = []string{
	Endpoint, Bucket, Region, AccessKeyID, SecretAccessKey, CA, Recipients, SigningKey,
	SessionToken, AddressingStyle, Encryption, KMSKeyID,
}

// Settings are the values of the Secret. Each use checks only the keys that it needs.
type Settings map[string]string

// settingError never has the value, which may be a credential that was put into the wrong key.
type settingError struct{ key, problem string }

func (e settingError) Error() string { return "the key " + e.key + " " + e.problem }

// ReadSettings reads a directory with one file for each key.
func ReadSettings(directory string) (Settings, error) {
	if _, err := os.ReadDir(directory); err != nil {
		return nil, fmt.Errorf("read the off-site settings: %w", err)
	}
	s := Settings{}
	for _, key := range append([]string{Cluster, Since, HTTPProxy, HTTPSProxy, NoProxy, TrustedCAs, RolledBack}, SecretKeys...) {
		text, err := readTextFile(filepath.Join(directory, key))
		if err != nil && !errors.Is(err, fs.ErrNotExist) {
			return nil, settingError{key, "cannot be read: " + err.Error()}
		}
		s[key] = text
	}
	return s, nil
}

func readTextFile(path string) (string, error) {
	file, err := os.Open(path)
	if err != nil {
		return "", err
	}
	defer file.Close()
	return readText(file)
}

// readText undoes what editors and shells add: a byte order mark, UTF-16, CRLF, empty lines and surrounding space.
func readText(from io.Reader) (string, error) {
	decoded := transform.NewReader(from, unicode.BOMOverride(transform.Nop))
	content, err := io.ReadAll(io.LimitReader(decoded, maxValueBytes+1))
	if err != nil {
		return "", err
	}
	if len(content) > maxValueBytes {
		return "", fmt.Errorf("it is larger than %d MiB", maxValueBytes>>20)
	}
	var lines []string
	for line := range strings.Lines(strings.ReplaceAll(string(content), "\r", "\n")) {
		if line = strings.TrimSpace(line); line != "" {
			lines = append(lines, line)
		}
	}
	return strings.Join(lines, "\n"), nil
}

// require returns an error for the first of the keys that is not a single word.
func (s Settings) require(keys ...string) error {
	for _, key := range keys {
		switch len(strings.Fields(s[key])) {
		case 0:
			return settingError{key, "is missing or empty"}
		case 1:
		default:
			return settingError{key, "must be one line without spaces"}
		}
	}
	return nil
}

func (s Settings) recipients() ([]age.Recipient, error) {
	if strings.Contains(strings.ToUpper(s[Recipients]), "AGE-SECRET-KEY-") {
		return nil, settingError{Recipients, "contains a private key: create a new one, and put only the output of `age-keygen -y` there"}
	}
	//lint:ignore SA1019 users have X25519 keys, which must keep working
	all, err := age.ParseRecipients(strings.NewReader(s[Recipients]))
	if err != nil {
		return nil, settingError{Recipients, "must have age public keys (age1...), one per line: " + err.Error()}
	}
	return all, nil
}

// recipientsHash ignores comments, order and repetition.
func (s Settings) recipientsHash() string {
	keys := slices.DeleteFunc(strings.Split(s[Recipients], "\n"), func(line string) bool { return strings.HasPrefix(line, "#") })
	slices.Sort(keys)
	_, hash := digests([]byte(strings.Join(slices.Compact(keys), "\n")))
	return hash
}

// signingKeys returns the key that signs, followed by earlier ones that only verify.
func (s Settings) signingKeys() ([]string, error) {
	keys := strings.Split(s[SigningKey], "\n")
	if slices.ContainsFunc(keys, func(key string) bool { return len(key) < minSigningKey }) {
		return nil, settingError{SigningKey, "must have at least 32 random characters on each line, as from `openssl rand -hex 32`"}
	}
	return keys, nil
}
