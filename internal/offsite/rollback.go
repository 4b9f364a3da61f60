package offsite

import (
	"bytes"
	"cmp"
	"errors"
	"path"
	"strings"
)

// A restore rolls back the Secret, perhaps to a key that was lost or has leaked since. So it records the Destination that
// was in use in a ConfigMap in openshift-etcd. Until the Secret has that again, the operator gives the hosts RolledBack
// instead of Recipients.
const (
	RestoreConfigMap = "etcd-offsite-before-restore"
	DestinationKey   = "destination"
	// Off is the Destination of settings with which no copy can be made.
	Off = "off"
	// Drill is a Destination that no Secret has, so a cluster that is restored with it uploads nothing.
	Drill = "drill"
	// Unknown is no Secret's Destination either. A restore records it if it has two, and cannot tell which was in use.
	Unknown = "unknown"
)

// ErrRolledBack is why a host with the key RolledBack uploads nothing.
var ErrRolledBack = errors.New("its bucket, recipients or signing key are not those that were in use")

// Destination returns a hash of the bucket, the recipients and the signing key. The latter is too long to be guessed from it.
func (s Settings) Destination() string {
	if s[RolledBack] != "" || s[Bucket] == "" || s[Recipients] == "" {
		return cmp.Or(s[RolledBack], Off)
	}
	key, _, _ := strings.Cut(s[SigningKey], "\n")
	_, hash := digests([]byte(path.Join("/", strings.TrimPrefix(s[Bucket], scheme)) + "\n" + s.recipientsHash() + "\n" + key))
	return hash
}

// DestinationOf returns the Destination that hosts would read from the data of the administrator's Secret.
func DestinationOf(data map[string][]byte) string {
	s := Settings{}
	for _, key := range SecretKeys {
		// Hosts report a value that cannot be read.
		s[key], _ = readText(bytes.NewReader(data[key]))
	}
	return s.Destination()
}
