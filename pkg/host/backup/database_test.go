package backup

import (
	"bytes"
	"crypto/sha256"
	"encoding/binary"
	"os"
	"path/filepath"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/openshift/cluster-etcd-operator/internal/backupfile"
)

func TestASnapshotShowsWhatIsInIt(t *testing.T) {
	path := filepath.Join(t.TempDir(), "snapshot.db")
	write(t, path, string(snapshot(t)))
	got, _, err := backupfile.ReadSnapshot(t.Context(), path)
	want := Contents{
		Revision: 10, Keys: 2, Etcd: "3.6.0", OpenShift: "4.21.3", Members: []Member{{ID: 31, Name: "a", PeerURLs: []string{"https://192.0.2.1:2380"}}},
		Stored: map[string]int64{"clusterversions.config.openshift.io": 122, "others": 4160},
	}
	if diff := cmp.Diff(want, got); diff != "" || err != nil {
		t.Errorf("unexpected contents: %v (-want +got):\n%s", err, diff)
	}
}

// T2: cut, or one byte wrong.
func TestADamagedSnapshotIsRefused(t *testing.T) {
	whole := snapshot(t)
	path := filepath.Join(t.TempDir(), "snapshot.db")
	refused := func(content []byte, what string, at int) {
		t.Helper()
		if err := os.WriteFile(path, content, 0o600); err != nil {
			t.Fatal(err)
		}
		if got, _, err := backupfile.ReadSnapshot(t.Context(), path); err == nil {
			t.Errorf("%s %d: got %+v", what, at, got)
		}
	}
	for length := 0; length < len(whole); length += 101 {
		refused(whole[:length], "cut to", length)
	}
	refused(whole[:len(whole)-sha256.Size], "cut to", len(whole)-sha256.Size)
	for at := 0; at < len(whole); at += 97 {
		flipped := bytes.Clone(whole)
		flipped[at] ^= 1
		refused(flipped, "flipped byte", at)
	}
}

func TestASnapshotNamesItsClusterAndTheEncryptionKeysOfLiveValues(t *testing.T) {
	// A Namespace in protobuf: the type, then the object with its name and UID.
	const namespace = "k8s\x00\n\x0f\n\x02v1\x12\tNamespace\x12\x14\n\x12\n\x0bkube-system*\x03uid"
	for prefix, system := range map[string]string{"/kubernetes.io": namespace, "/registry": `{"metadata":{"uid":"uid"}}`} {
		path := filepath.Join(t.TempDir(), "snapshot.db")
		write(t, path, string(snapshot(t, leaf(2, entry{key: "key", bucket: true, value: bucketAt(3)}), leaf(3,
			change(1, false, prefix+"/namespaces/kube-system", system),
			change(2, false, prefix+"/config.openshift.io/clusterversions/version", `{"spec":{"clusterID":"id"}}`),
			change(3, false, prefix+"/secrets/n/rewritten", "k8s:enc:aescbc:v1:1:x"),
			change(4, false, prefix+"/secrets/n/deleted", "k8s:enc:aescbc:v1:2:x"),
			change(5, true, prefix+"/secrets/n/deleted", ""),
			change(6, false, prefix+"/configmaps/n/a", "k8s:enc:kms:v2:vault:\xff:"),
			change(7, false, prefix+"/secrets/n/rewritten", "k8s:enc:aesgcm:v1:3:x"),
			change(8, false, "/openshift.io/routes/n/b", "k8s:enc:aesgcm:v1:5:y"),
			change(9, false, prefix+"/secrets/n/plain", "see k8s:enc:aescbc:v1:4:"),
		))))
		got, _, err := backupfile.ReadSnapshot(t.Context(), path)
		if err != nil || got.ClusterUID != "id" || got.SystemUID != "uid" ||
			!cmp.Equal(got.EncryptionKeys, []string{"aesgcm:3", "kms:vault"}) {
			t.Errorf("%s: got %+v, %v", prefix, got, err)
		}
	}
}

// What a member has read from a broken disk has the right hash.
func TestADamagedDatabaseIsAnError(t *testing.T) {
	root := func(value string) []byte { return leaf(2, entry{key: "key", bucket: true, value: value}) }
	short := leaf(3, change(1, false, "a", ""))
	binary.LittleEndian.PutUint32(short[pageHead+12:], 1<<31)
	long := leaf(3, change(1, false, "a", ""))
	binary.LittleEndian.PutUint32(long[12:], 1<<20)
	for name, pages := range map[string][][]byte{
		"it is empty":                        {leaf(2)},
		"a page is missing":                  {root(bucketAt(9))},
		"a page is somewhere else":           {root(bucketAt(3)), leaf(4, change(1, false, "a", ""))},
		"a page leads back to itself":        {root(bucketAt(3)), branch(3, 3)},
		"a page is of no known kind":         {root(bucketAt(3)), make([]byte, testPage)},
		"a value goes beyond its page":       {root(bucketAt(3)), short},
		"a page goes beyond the file":        {root(bucketAt(3)), long},
		"a small bucket is cut off":          {root(bucketAt(0, 1, 2, 3))},
		"a bucket is none":                   {leaf(2, entry{key: "key", value: bucketAt(3)}), leaf(3)},
		"a bucket has another inside":        {root(bucketAt(3)), leaf(3, entry{key: "x", bucket: true})},
		"a key is no revision":               {root(bucketAt(3)), leaf(3, entry{key: "x"})},
		"a value is none of etcd's":          {root(bucketAt(3)), leaf(3, entry{key: change(1, false, "", "").key, value: "\xff"})},
		"a change comes before an older one": {root(bucketAt(3)), leaf(3, change(2, false, "a", ""), change(1, false, "a", ""))},
	} {
		path := filepath.Join(t.TempDir(), "snapshot.db")
		write(t, path, string(snapshot(t, pages...)))
		if got, _, err := backupfile.ReadSnapshot(t.Context(), path); err == nil {
			t.Errorf("%s: got %+v", name, got)
		}
	}
}

func FuzzReadDatabase(f *testing.F) {
	f.Fuzz(func(t *testing.T, at uint16, value uint64) {
		content := snapshot(t)
		content = content[:len(content)-sha256.Size]
		binary.LittleEndian.PutUint64(content[min(int(at), len(content)-8):], value)
		path := filepath.Join(t.TempDir(), "db")
		write(t, path, string(content))
		// It must return, without a panic.
		_, _ = ReadDatabase(t.Context(), path)
	})
}
