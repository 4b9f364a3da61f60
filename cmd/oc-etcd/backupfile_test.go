package main

import (
	"archive/tar"
	"archive/zip"
	"bytes"
	"compress/gzip"
	"crypto/sha256"
	"encoding/base64"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"testing/fstest"

	"filippo.io/age"
	"github.com/klauspost/compress/zstd"
	"github.com/ulikunitz/xz"
	"go.etcd.io/bbolt"
	"golang.org/x/crypto/nacl/secretbox"

	"github.com/openshift/cluster-etcd-operator/cmd/cli/command"
	"github.com/openshift/cluster-etcd-operator/test/snapshottest"
)

const (
	snapshotFile = "snapshot_2026-03-01_120000.db"
	archiveFile  = "static_kuberesources_2026-03-01_120000.tar.gz"
	manifestFile = "backup_2026-03-01_120000.json"
	// asPlugin makes the test binary run main.
	asPlugin = "TEST_AS_PLUGIN"
)

func init() {
	if os.Getenv(asPlugin) != "" {
		main()
	}
}

func check(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

type fileSet map[string][]byte

func (files fileSet) mapFS() fstest.MapFS {
	all := fstest.MapFS{}
	for name, content := range files {
		all[name] = &fstest.MapFile{Data: content}
	}
	return all
}

func (files fileSet) tar(t *testing.T) []byte {
	var out bytes.Buffer
	archive := tar.NewWriter(&out)
	check(t, archive.AddFS(files.mapFS()))
	check(t, archive.Close())
	return out.Bytes()
}

func (files fileSet) zip(t *testing.T) []byte {
	var out bytes.Buffer
	archive := zip.NewWriter(&out)
	check(t, archive.AddFS(files.mapFS()))
	check(t, archive.Close())
	return out.Bytes()
}

func packed(t *testing.T, content []byte, with func(io.Writer) (io.WriteCloser, error)) []byte {
	var out bytes.Buffer
	writer, err := with(&out)
	check(t, err)
	_, err = writer.Write(content)
	check(t, err)
	check(t, writer.Close())
	return out.Bytes()
}

func withGzip(w io.Writer) (io.WriteCloser, error) { return gzip.NewWriter(w), nil }

// snapshotOf has namespace shop, with a ConfigMap for each value.
func snapshotOf(t *testing.T, values ...string) []byte {
	path := filepath.Join(t.TempDir(), "db")
	snapshottest.Write(t, path, func(put func(key, value string)) {
		put("/registry/namespaces/shop", `{"apiVersion":"v1","kind":"Namespace","metadata":{"name":"shop"}}`)
		for i, value := range values {
			put(fmt.Sprintf("/registry/configmaps/shop/c%d", i),
				fmt.Sprintf(`{"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"c%d"},"data":{"a":%q}}`, i, value))
		}
	})
	content, err := os.ReadFile(path)
	check(t, err)
	return content
}

func backupOf(t *testing.T) (snapshot, archive, manifest []byte) {
	snapshot = snapshotOf(t, "hello")
	archive = packed(t, fileSet{"static-pod-resources/etcd-pod-1/pod.yaml": nil}.tar(t), withGzip)
	const file = `%q:{"bytes":%d,"sha256":"%x"}`
	return snapshot, archive, fmt.Appendf(nil, `{"keys":2,"revision":3,"files":{`+file+`,`+file+`}}`,
		snapshotFile, len(snapshot), sha256.Sum256(snapshot), archiveFile, len(archive), sha256.Sum256(archive))
}

// runAmong runs the plugin in a directory with some files, which it must leave as they are.
func runAmong(t *testing.T, files fileSet, arguments ...string) (status int, stdout, stderr string) {
	t.Helper()
	directory, temporary := t.TempDir(), t.TempDir()
	check(t, os.CopyFS(directory, files.mapFS()))
	t.Chdir(directory)
	t.Setenv("TMPDIR", temporary)
	var out, log strings.Builder
	status = command.Execute(newRoot("oc-etcd"), arguments, &out, &log)
	if left, _ := os.ReadDir(temporary); len(left) > 0 {
		t.Errorf("%v left %v behind", arguments, left)
	}
	for name, want := range files {
		if got, _ := os.ReadFile(name); !bytes.Equal(got, want) {
			t.Errorf("%v changed %s", arguments, name)
		}
	}
	return status, out.String(), log.String()
}

func TestEveryFormOfABackupGivesTheSameResult(t *testing.T) {
	snapshot, archive, manifest := backupOf(t)
	//lint:ignore SA1019 users have X25519 keys, which must keep working
	key, err := age.GenerateX25519Identity()
	check(t, err)
	withAge := func(w io.Writer) (io.WriteCloser, error) { return age.Encrypt(w, key.Recipient()) }
	whole := fileSet{"a/" + snapshotFile: snapshot, "a/" + archiveFile: archive, "a/" + manifestFile: manifest}
	const want = "---\napiVersion: v1\nkind: Namespace\nmetadata:\n  name: shop\n" +
		"---\napiVersion: v1\ndata:\n  a: hello\nkind: ConfigMap\nmetadata:\n  name: c0\n"
	for location, files := range map[string]fileSet{
		"a":                 whole,
		"a/" + snapshotFile: whole,
		"stock [1]":         {"stock [1]/" + snapshotFile: snapshot, "stock [1]/" + archiveFile: archive, "stock [1]/snapshot_2025.db": nil},
		"left":              {"left/snapshot.db": snapshot, "left/" + archiveFile: archive},
		"bare":              {"bare": snapshot},
		"a.tgz":             {"a.tgz": packed(t, whole.tar(t), withGzip)},
		"a.zip":             {"a.zip": whole.zip(t)},
		"zipped":            {"zipped/" + snapshotFile + ".zip": fileSet{"etcd-snapshot": snapshot}.zip(t), "zipped/" + archiveFile: archive, "zipped/" + manifestFile: manifest},
		"other.tar":         {"other.tar": fileSet{"README": []byte("a"), "in/etcd-2026.db.gz": packed(t, snapshot, withGzip)}.tar(t)},
		"host.tar":          {"host.tar": fileSet{"a/db": snapshotOf(t), "b/db": snapshotOf(t), "c/" + snapshotFile: snapshot}.tar(t)},
		"windows":           {"windows/" + snapshotFile: snapshot, "windows/" + archiveFile: archive, "windows/" + manifestFile: append([]byte("\ufeff"), manifest...)},
		"db.zst":            {"db.zst": packed(t, snapshot, func(w io.Writer) (io.WriteCloser, error) { return zstd.NewWriter(w) })},
		"db.xz":             {"db.xz": packed(t, snapshot, func(w io.Writer) (io.WriteCloser, error) { return xz.NewWriter(w) })},
		".": {
			snapshotFile + ".age": packed(t, snapshot, withAge), archiveFile + ".age": packed(t, archive, withAge), manifestFile: manifest,
		},
	} {
		files["key"] = []byte(key.String() + "\r\n")
		if status, out, log := runAmong(t, files, "recover", "--identity=key", "--from", location, "-n", "shop"); status != 0 || out != want {
			t.Errorf("recover from %s: status %d\n%s%s", location, status, out, log)
		}
		status, out, log := runAmong(t, files, "verify", "--identity=key", location)
		if status != 0 || !strings.Contains(out, "is intact: 2 keys at revision 3") {
			t.Errorf("verify %s: status %d\n%s%s", location, status, out, log)
		}
	}
}

func TestVerifyNamesWhatIsWrong(t *testing.T) {
	snapshot, archive, manifest := backupOf(t)
	flipped := func(content []byte, at int) []byte {
		content = bytes.Clone(content)
		content[at] ^= 1
		return content
	}
	pages := snapshot[:len(snapshot)-sha256.Size]
	// The hash is right, and the database is not.
	broken := append(bytes.Clone(pages[:2*os.Getpagesize()]), bytes.Repeat([]byte{0xff}, len(pages))...)
	sum := sha256.Sum256(broken)
	//lint:ignore SA1019 users have X25519 keys, which must keep working
	key, err := age.GenerateX25519Identity()
	check(t, err)
	//lint:ignore SA1019 users have X25519 keys, which must keep working
	other, err := age.GenerateX25519Identity()
	check(t, err)
	zipped := packed(t, snapshot, withGzip)
	for want, files := range map[string]fileSet{
		"its hash is wrong":                    {snapshotFile: flipped(snapshot, len(snapshot)/2)},
		"cut off or converted":                 {snapshotFile: snapshot[:len(snapshot)-100]},
		"a restore would refuse":               {snapshotFile: pages},
		"the database is damaged":              {snapshotFile: append(broken, sum[:]...)},
		"not an etcd snapshot":                 {snapshotFile: nil},
		"unexpected EOF":                       {snapshotFile: zipped[:len(zipped)-9]},
		"but the manifest says":                {snapshotFile: snapshotOf(t, "other"), archiveFile: archive, manifestFile: manifest},
		"is not beside":                        {snapshotFile: snapshot, manifestFile: manifest},
		"invalid checksum":                     {snapshotFile: snapshot, archiveFile: flipped(archive, len(archive)-6)},
		"its manifest says 7":                  {snapshotFile: snapshot, archiveFile: archive, manifestFile: bytes.Replace(manifest, []byte(":2,"), []byte(":7,"), 1)},
		"one of them (b, a)":                   {"a/" + snapshotFile: snapshot, "b/" + snapshotFile: snapshot},
		"the archive of static pods":           {snapshotFile: snapshot, archiveFile: nil},
		"both 1/snapshot.db and 2/snapshot.db": {"snapshot.db.gz": fileSet{"1/snapshot.db": snapshot, "2/snapshot.db": snapshot}.tar(t)},
		"several databases (a, b)":             {"snapshot.db.zip": fileSet{"a": snapshot, "b": snapshot}.zip(t)},
		"has no etcd snapshot":                 {"snapshot.db.zip": fileSet{"a": archive}.zip(t)},
		"there is no snapshot_":                {},
		"the key of --identity": {
			snapshotFile + ".age": packed(t, snapshot, func(w io.Writer) (io.WriteCloser, error) { return age.Encrypt(w, other.Recipient()) }),
		},
	} {
		files["key"] = []byte(key.String())
		if status, out, log := runAmong(t, files, "verify", "--identity=key", "."); status != 1 || out != "" || !strings.Contains(log, want) {
			t.Errorf("want %q, got status %d\n%s%s", want, status, out, log)
		}
	}
}

func TestRecoverRefusesWrongUsage(t *testing.T) {
	for _, arguments := range []string{"-n shop", "--from a", "--from a cm/", "--from a /b", "--from a cm/a b", "--from a cm cm/b", "--from a cm,"} {
		if status, out, log := runAmong(t, nil, strings.Fields("recover "+arguments)...); status != 2 || out != "" {
			t.Errorf("%s: status %d\n%s%s", arguments, status, out, log)
		}
	}
}

func TestRecoverPrintsEverythingAndAsStored(t *testing.T) {
	files := fileSet{"db": snapshotWith(t, map[string]string{
		"/registry/secrets/shop/a": `{"apiVersion":"v1","kind":"Secret","metadata":{"name":"a","uid":"old"}}`,
	})}
	for flags, want := range map[string]int{"--raw": 0, "--all": 1, "--all --raw": 2} {
		_, out, log := runAmong(t, files, strings.Fields("recover --from=db -nshop "+flags)...)
		if strings.Count(out, "name: a")+strings.Count(out, "uid: old") != want {
			t.Errorf("%s:\n%s%s", flags, out, log)
		}
	}
}

func TestDiffListsWhatTheEarlierBackupWouldUndo(t *testing.T) {
	files := fileSet{"early": snapshotOf(t, "a"), "late": snapshotOf(t, "a", "b")}
	status, out, log := runAmong(t, files, "diff", "early", "late")
	if status != 0 || log != "" || !strings.HasSuffix(out, "NAMES\n  vanish  configmaps  shop       1      c1\n") {
		t.Errorf("status %d\n%s%s", status, out, log)
	}
	status, out, log = runAmong(t, files, "diff", "late", "early")
	if status != 0 || !strings.Contains(log, "is the later one") || !strings.Contains(out, "return  configmaps") {
		t.Errorf("status %d\n%s%s", status, out, log)
	}
}

func TestDiffWarnsOfBackupsOfDifferentClusters(t *testing.T) {
	files := fileSet{}
	for _, uid := range []string{"a", "b"} {
		files[uid] = snapshotWith(t, map[string]string{"/registry/namespaces/kube-system": `{"metadata":{"uid":"` + uid + `"}}`})
	}
	for other, warns := range map[string]bool{"a": false, "b": true} {
		if status, _, log := runAmong(t, files, "diff", "a", other); status != 0 || strings.Contains(log, "different clusters") != warns {
			t.Errorf("a and %s: status %d\n%s", other, status, log)
		}
	}
}

func snapshotWith(t *testing.T, values map[string]string) []byte {
	path := filepath.Join(t.TempDir(), "db")
	snapshottest.Write(t, path, func(put func(key, value string)) {
		for key, value := range values {
			put(key, value)
		}
	})
	content, err := os.ReadFile(path)
	check(t, err)
	return content
}

func TestRecoverWarnsOfAWrongFreeListAndVerifyRefusesIt(t *testing.T) {
	path, pages := filepath.Join(t.TempDir(), "db"), snapshotOf(t, "hello")
	check(t, os.WriteFile(path, pages[:len(pages)-sha256.Size], 0o600))
	// Opening it stores the list.
	db, err := bbolt.Open(path, 0o600, nil)
	check(t, err)
	pages, err = os.ReadFile(path)
	check(t, errors.Join(err, db.View(func(tx *bbolt.Tx) error {
		for id := range int(tx.Size()) / os.Getpagesize() {
			if page, _ := tx.Page(id); page.Type == "freelist" {
				const count = 10
				pages[id*os.Getpagesize()+count]--
			}
		}
		return nil
	}), db.Close()))
	sum := sha256.Sum256(pages)
	files := fileSet{"db": append(pages, sum[:]...)}
	if status, out, log := runAmong(t, files, "recover", "--from=db", "-nshop"); status != 0 || !strings.Contains(out, "hello") ||
		!strings.Contains(log, "objects may be missing") {
		t.Errorf("recover: status %d\n%s%s", status, out, log)
	}
	if status, out, log := runAmong(t, files, "verify", "db"); status != 1 || !strings.Contains(log, "the database is damaged") {
		t.Errorf("verify: status %d\n%s%s", status, out, log)
	}
}

func TestRecoverTakesTheKeysOfABareSnapshotFromAFile(t *testing.T) {
	var secret [32]byte
	var nonce [24]byte
	sealed := secretbox.Seal(nonce[:], []byte(`{"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"a"},"data":{"a":"hello"}}`), &nonce, &secret)
	files := fileSet{
		"db":     snapshotWith(t, map[string]string{"/registry/configmaps/shop/a": "k8s:enc:secretbox:v1:1:" + string(sealed)}),
		"config": fmt.Appendf(nil, `resources: [providers: [secretbox: {keys: [{name: "1", secret: %q}]}]]`, base64.StdEncoding.EncodeToString(secret[:])),
	}
	for flag, want := range map[string]string{
		"--secrets": "use --encryption-config", "--encryption-config=config": "a: hello",
		"--encryption-config=db": "is not an EncryptionConfiguration", "--encryption-config=": "read --encryption-config",
	} {
		if _, out, log := runAmong(t, files, "recover", "--from=db", "-nshop", flag); !strings.Contains(out+log, want) {
			t.Errorf("%s: want %q in\n%s%s", flag, want, out, log)
		}
	}
}

func TestTemporaryCopiesArePrivateAndDoNotOutliveAnInterruption(t *testing.T) {
	path := filepath.Join(t.TempDir(), "db.gz")
	// More than a pipe holds, so that the command blocks. One signal must stop it all the same.
	check(t, os.WriteFile(path, packed(t, snapshotOf(t, strings.Repeat("a", 2<<20), "b"), withGzip), 0o600))
	for _, signal := range []os.Signal{os.Interrupt, syscall.SIGTERM, nil} {
		temporary := t.TempDir()
		plugin := exec.CommandContext(t.Context(), os.Args[0], "recover", "--from", path, "-n", "shop")
		plugin.Env = []string{asPlugin + "=1", "TMPDIR=" + temporary}
		out, err := plugin.StdoutPipe()
		check(t, err)
		check(t, plugin.Start())
		_, err = out.Read(make([]byte, 1))
		check(t, err)
		left := func() []string {
			names, _ := filepath.Glob(filepath.Join(temporary, "*"))
			return names
		}
		if info, err := os.Stat(strings.Join(left(), "")); err != nil || info.Mode().Perm() != 0o700 {
			t.Errorf("%v is not one private directory: %v", left(), err)
		}
		if signal != nil {
			check(t, plugin.Process.Signal(signal))
		} else {
			check(t, out.Close())
		}
		if err := plugin.Wait(); err == nil || len(left()) > 0 {
			t.Errorf("after %v: %v, and %v is left", signal, err, left())
		}
	}
}
