package backup

import (
	"bytes"
	"crypto/sha256"
	"encoding/binary"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"hash/maphash"
	"io"
	"os"
	"strings"

	"go.etcd.io/etcd/api/v3/mvccpb"
)

// Contents is what a snapshot says of itself.
type Contents struct {
	// Revision is that of the last change, and Keys is how many keys there are.
	Revision int64 `json:"revision"`
	Keys     int   `json:"keys"`
	// Stored is how many bytes objects of each type take, with all of their past that etcd has not forgotten.
	Stored map[string]int64 `json:"stored"`
	// Members are those of the cluster at that moment.
	Members []Member `json:"members"`
	// Etcd is the version that all members had at least, OpenShift that of the whole cluster.
	Etcd      string `json:"etcdVersion"`
	OpenShift string `json:"openshiftVersion,omitempty"`
}

// Member is an entry of the member list, as etcd stores it.
type Member struct {
	ID         uint64   `json:"id"`
	Name       string   `json:"name,omitempty"`
	PeerURLs   []string `json:"peerURLs"`
	ClientURLs []string `json:"clientURLs,omitempty"`
	Learner    bool     `json:"isLearner,omitempty"`
}

// readSnapshot reads a whole snapshot. It returns an error if the hash that etcd appended is wrong, or anything in it cannot be
// read.
func readSnapshot(path string) (Contents, File, error) {
	file, err := os.Open(path)
	if err != nil {
		return Contents{}, File{}, err
	}
	defer file.Close()
	defer forget(file)
	found, err := checkHash(file)
	if err != nil {
		return Contents{}, File{}, fmt.Errorf("check %s: %w", path, err)
	}
	reader := contentsReader{Contents: Contents{Stored: map[string]int64{}}, live: map[uint64]struct{}{}, seed: maphash.MakeSeed()}
	err = readDatabase(file, found.Bytes-sha256.Size, reader.read)
	if err == nil && reader.Revision == 0 {
		err = errors.New("it has no data")
	}
	if err != nil {
		return Contents{}, File{}, fmt.Errorf("read %s: %w", path, err)
	}
	reader.Keys = len(reader.live)
	return reader.Contents, found, nil
}

// LastRevision returns the revision of the last change in a database that etcd does not use; 0 if it cannot be read.
func LastRevision(path string) (last int64) {
	file, err := os.Open(path)
	if err != nil {
		return 0
	}
	defer file.Close()
	info, err := file.Stat()
	if err == nil {
		err = readDatabase(file, info.Size(), func(bucket string, key, _ []byte) error {
			if bucket == "key" && len(key) >= revisionLength {
				last = int64(binary.BigEndian.Uint64(key))
			}
			return nil
		})
	}
	if err != nil {
		return 0
	}
	return last
}

// checkHash returns what the whole file is like.
func checkHash(file *os.File) (File, error) {
	info, err := file.Stat()
	if err != nil {
		return File{}, err
	}
	// A database consists of whole pages. What is more is the hash that etcd appends.
	database := info.Size() - sha256.Size
	if database <= 0 || database%minPage != 0 {
		return File{}, errors.New("the snapshot was cut off: its hash is missing")
	}
	sum, appended := sha256.New(), make([]byte, sha256.Size)
	if _, err := io.Copy(sum, io.NewSectionReader(file, 0, database)); err != nil {
		return File{}, err
	}
	if _, err := file.ReadAt(appended, database); err != nil {
		return File{}, err
	}
	if !bytes.Equal(sum.Sum(nil), appended) {
		return File{}, errors.New("the snapshot is damaged: its hash is wrong")
	}
	_, _ = sum.Write(appended)
	return File{Bytes: info.Size(), SHA256: hex.EncodeToString(sum.Sum(nil))}, nil
}

// contentsReader collects Contents.
type contentsReader struct {
	Contents
	// live has a hash of each key that was not deleted: names take much more memory.
	live map[uint64]struct{}
	seed maphash.Seed
}

const (
	// revisionLength is that of a key in bucket key: two numbers with a sign between, and a mark if it is a deletion.
	revisionLength = 17

	versionKey = "/kubernetes.io/config.openshift.io/clusterversions/version"
)

func (r *contentsReader) read(bucket string, key, value []byte) error {
	switch bucket {
	case "key":
		return r.readChange(key, value)
	case "members":
		var m Member
		if err := json.Unmarshal(value, &m); err != nil {
			return fmt.Errorf("read member %s: %w", key, err)
		}
		r.Members = append(r.Members, m)
	case "cluster":
		if string(key) == "clusterVersion" {
			r.Etcd = string(value)
		}
	}
	return nil
}

func (r *contentsReader) readChange(key, value []byte) error {
	if len(key) < revisionLength {
		return fmt.Errorf("%x is no revision", key)
	}
	revision := int64(binary.BigEndian.Uint64(key))
	if revision < r.Revision {
		return fmt.Errorf("revision %d comes after %d", revision, r.Revision)
	}
	r.Revision = revision
	var change mvccpb.KeyValue
	if err := change.Unmarshal(value); err != nil {
		return fmt.Errorf("read revision %d: %w", revision, err)
	}
	if len(change.Key) == 0 {
		// A restore has raised the revision with it. It is no key.
		return nil
	}
	r.Stored[typeOf(string(change.Key))] += int64(len(key) + len(value))
	name := maphash.Bytes(r.seed, change.Key)
	if len(key) > revisionLength {
		delete(r.live, name)
		return nil
	}
	r.live[name] = struct{}{}
	if string(change.Key) == versionKey {
		var version struct {
			Status struct{ Desired struct{ Version string } }
		}
		// Restoring needs no object of Kubernetes to be readable.
		if json.Unmarshal(change.Value, &version) == nil {
			r.OpenShift = version.Status.Desired.Version
		}
	}
	return nil
}

// typeOf returns the type of the object with a key, as `oc get` takes it. A key is /PREFIX/TYPE/..., or /PREFIX/GROUP/TYPE/...
func typeOf(key string) string {
	parts := strings.SplitN(key, "/", 5)
	switch {
	case len(parts) < 4:
		return "others"
	// These few have kept the names of the first releases.
	case parts[2] == "minions":
		return "nodes"
	case parts[2] == "controllers":
		return "replicationcontrollers"
	case parts[2] == "services" && parts[3] == "endpoints":
		return "endpoints"
	case parts[2] == "oauth":
		return "oauth" + parts[3]
	case strings.Contains(parts[2], "."):
		return parts[3] + "." + parts[2]
	}
	return parts[2]
}
