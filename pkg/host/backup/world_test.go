package backup

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/binary"
	"hash/fnv"
	"io"
	"os"
	"path/filepath"
	"testing"
	"time"

	"go.etcd.io/etcd/api/v3/mvccpb"

	decide "github.com/openshift/cluster-etcd-operator/pkg/decide/backup"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
)

// bbolt's file format, so that tests can build files that bbolt would never write.
const (
	testPage                          = 4096
	pageHead, elementHead, metaLength = 16, 16, 64
	branchPage, leafPage, metaPage    = 1, 2, 4
	subtree                           = 1
	magic, format                     = 0xED0CDAED, 2
)

type entry struct {
	key, value string
	bucket     bool
}

// leaf makes a page of these keys.
func leaf(id uint64, entries ...entry) []byte {
	page := make([]byte, pageHead+len(entries)*elementHead)
	binary.LittleEndian.PutUint64(page, id)
	binary.LittleEndian.PutUint16(page[8:], leafPage)
	binary.LittleEndian.PutUint16(page[10:], uint16(len(entries)))
	for i, e := range entries {
		at := pageHead + i*elementHead
		if e.bucket {
			binary.LittleEndian.PutUint32(page[at:], subtree)
		}
		binary.LittleEndian.PutUint32(page[at+4:], uint32(len(page)-at))
		binary.LittleEndian.PutUint32(page[at+8:], uint32(len(e.key)))
		binary.LittleEndian.PutUint32(page[at+12:], uint32(len(e.value)))
		page = append(page, e.key+e.value...)
	}
	return page
}

// branch makes a page above others. Page 4 begins with revision 4, page 5 with revision 9.
func branch(id uint64, below ...uint64) []byte {
	page := make([]byte, pageHead+len(below)*elementHead)
	binary.LittleEndian.PutUint64(page, id)
	binary.LittleEndian.PutUint16(page[8:], branchPage)
	binary.LittleEndian.PutUint16(page[10:], uint16(len(below)))
	for i, child := range below {
		at, key := pageHead+i*elementHead, change(5*child-16, false, "", "").key
		binary.LittleEndian.PutUint32(page[at:], uint32(len(page)-at))
		binary.LittleEndian.PutUint32(page[at+4:], uint32(len(key)))
		binary.LittleEndian.PutUint64(page[at+8:], child)
		page = append(page, key...)
	}
	return page
}

func meta(id, pages uint64) []byte {
	page := make([]byte, pageHead+metaLength)
	binary.LittleEndian.PutUint64(page, id)
	binary.LittleEndian.PutUint16(page[8:], metaPage)
	m := page[pageHead:]
	binary.LittleEndian.PutUint32(m, magic)
	binary.LittleEndian.PutUint32(m[4:], format)
	binary.LittleEndian.PutUint32(m[8:], testPage)
	binary.LittleEndian.PutUint64(m[16:], 2)
	// etcd stores no list of free pages.
	binary.LittleEndian.PutUint64(m[32:], 1<<64-1)
	binary.LittleEndian.PutUint64(m[40:], pages)
	binary.LittleEndian.PutUint64(m[48:], id)
	sum := fnv.New64a()
	_, _ = sum.Write(m[:metaLength-8])
	binary.LittleEndian.PutUint64(m[56:], sum.Sum64())
	return page
}

// bucketAt is the value of a bucket: its page, or all of it.
func bucketAt(page uint64, inline ...byte) string {
	head := make([]byte, 16)
	binary.LittleEndian.PutUint64(head, page)
	return string(append(head, inline...))
}

func change(revision uint64, deletion bool, key, value string) entry {
	kv := mvccpb.KeyValue{Key: []byte(key), Value: []byte(value)}
	content, err := kv.Marshal()
	if err != nil {
		panic(err)
	}
	name := binary.BigEndian.AppendUint64(nil, revision)
	name = binary.BigEndian.AppendUint64(append(name, '_'), 0)
	if deletion {
		name = append(name, 't')
	}
	return entry{key: string(name), value: string(content)}
}

// snapshot is what a member sends: two keys, of which one has a value that takes two pages and one was deleted once.
func snapshot(t *testing.T, pages ...[]byte) []byte {
	t.Helper()
	if pages == nil {
		version := `{"status":{"desired":{"version":"4.21.3"}}}`
		long := leaf(5, change(9, true, "b", ""), change(10, false, "c", string(make([]byte, testPage))))
		binary.LittleEndian.PutUint32(long[12:], 1)
		pages = [][]byte{
			leaf(2,
				entry{key: "cluster", bucket: true, value: bucketAt(0, leaf(0, entry{key: "clusterVersion", value: "3.6.0"})...)},
				entry{key: "key", bucket: true, value: bucketAt(3)},
				entry{key: "members", bucket: true, value: bucketAt(0, leaf(0, entry{key: "1f", value: `{"id":31,"peerURLs":["https://192.0.2.1:2380"],"name":"a"}`})...)}),
			branch(3, 4, 5),
			leaf(4, change(4, false, "/kubernetes.io/config.openshift.io/clusterversions/version", version), change(7, false, "b", "")),
			long,
		}
	}
	var content []byte
	for _, page := range append([][]byte{make([]byte, 2*testPage)}, pages...) {
		content = append(content, page...)
		content = append(content, make([]byte, (testPage-len(page)%testPage)%testPage)...)
	}
	for id := range uint64(2) {
		copy(content[id*testPage:], meta(id, uint64(len(content)/testPage)))
	}
	sum := sha256.Sum256(content)
	return append(content, sum[:]...)
}

// host has a member that is well, and a static pod.
type host struct {
	Config
	from   source
	folder string
	log    bytes.Buffer
	now    time.Time
}

func newHost(t *testing.T) *host {
	t.Helper()
	h := &host{folder: t.TempDir(), now: time.Date(2026, 3, 1, 12, 0, 0, 0, time.UTC)}
	kubernetes := t.TempDir()
	for path, content := range map[string]string{
		"manifests/etcd-pod.yaml":                                      "path: /etc/kubernetes/static-pod-resources/etcd-pod-5",
		"static-pod-resources/etcd-pod-5/configmaps/etcd-pod/pod.yaml": "the pod",
		"static-pod-resources/etcd-pod-4/configmaps/etcd-pod/pod.yaml": "an older one",
	} {
		write(t, filepath.Join(kubernetes, path), content)
	}
	h.Config = Config{Kubernetes: kubernetes, DiskBytes: 1 << 30, Now: func() time.Time { return h.now }, Log: &h.log}
	h.from = source{
		Member: decide.Member{Runs: facts.True, Current: facts.True, Corrupt: facts.False},
		header: etcdclient.Header{ClusterID: 0xc, Member: 31}, database: testPage, voters: 1,
		allHealthy: func(context.Context) facts.Fact { return facts.True },
		copy: func(_ context.Context, to io.Writer) error {
			_, err := to.Write(snapshot(t))
			return err
		},
	}
	return h
}

func write(t *testing.T, path, content string) {
	t.Helper()
	if err := os.MkdirAll(filepath.Dir(path), 0o700); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(path, []byte(content), 0o600); err != nil {
		t.Fatal(err)
	}
}
