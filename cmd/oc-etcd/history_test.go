package main

import (
	"bytes"
	"context"
	"encoding/base64"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/openshift/cluster-etcd-operator/internal/backupfile"
	"github.com/openshift/cluster-etcd-operator/internal/journal"
	"github.com/openshift/cluster-etcd-operator/internal/keyspace"
	"github.com/openshift/cluster-etcd-operator/test/snapshottest"
)

// shop is a host on which objects of namespace shop are written. Its first backup has none.
type shop struct {
	*snapshottest.Host
	t *testing.T
}

func newShop(t *testing.T) shop {
	s := shop{snapshottest.NewHost(t, t.TempDir(), time.Date(2026, 3, 1, 12, 0, 0, 0, time.UTC)), t}
	s.BackUp()
	s.Pass(3)
	return s
}

const (
	shopKey, pricesKey = "/kubernetes.io/namespaces/shop", "/kubernetes.io/configmaps/shop/prices"
	dying              = `,"deletionTimestamp":"2026-03-01T12:00:00Z"`
)

func (s shop) namespace(more string) {
	s.Put(shopKey, `{"apiVersion":"v1","kind":"Namespace","metadata":{"name":"shop"`+more+`}}`)
}

func pricesOf(price string) string {
	return fmt.Sprintf(`{"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"prices","uid":"u1",`+
		`"managedFields":[{"manager":"by-%s","time":"2026-03-01T12:00:00Z"}]},"data":{"tea":%[1]q}}`, price)
}

// prices returns the second after the change.
func (s shop) prices(price string) string {
	s.Put(pricesKey, pricesOf(price))
	return s.Pass(1).Format(time.RFC3339)
}

func (s shop) delete() {
	s.namespace(dying)
	s.Pass(1)
	s.Put(pricesKey, pricesOf("torn-down"))
	s.Put(pricesKey, "")
	s.Pass(1)
	s.Put(shopKey, "")
	s.Pass(1)
}

func (s shop) files() fileSet {
	files := fileSet{}
	check(s.t, fs.WalkDir(os.DirFS(s.Directory), ".", func(name string, entry fs.DirEntry, err error) error {
		if err == nil && !entry.IsDir() {
			files["host/"+name], err = os.ReadFile(filepath.Join(s.Directory, name))
		}
		return err
	}))
	return files
}

// wants runs a command, which must exit with a status and print texts in that order. One that begins with ! must not appear.
func (s shop) wants(arguments string, status int, texts ...string) {
	s.t.Helper()
	words := strings.Fields(arguments)
	if !strings.Contains(arguments, "--from") {
		words = append(words, "--from", s.Directory)
	}
	got, out, log := runAmong(s.t, nil, words...)
	if got != status || !hasInOrder(out+log, texts) {
		s.t.Errorf("%s: want status %d and %q, got %d\n%s%s", arguments, status, texts, got, out, log)
	}
}

func hasInOrder(all string, texts []string) bool {
	ok, rest := true, all
	for _, text := range texts {
		if absent, negated := strings.CutPrefix(text, "!"); negated {
			ok = ok && !strings.Contains(all, absent)
		} else if at := regexp.MustCompile(text).FindStringIndex(rest); at != nil {
			rest = rest[at[1]:]
		} else {
			ok = false
		}
	}
	return ok
}

func TestANamespaceThatNoBackupHasComesBack(t *testing.T) {
	s := newShop(t)
	s.namespace("")
	first := s.prices("one")
	s.Put("/kubernetes.io/configmaps/shop/early", strings.ReplaceAll(pricesOf("x"), "prices", "early"))
	s.Pass(1)
	s.Record()
	s.prices("two")
	s.Put("/kubernetes.io/configmaps/shop/early", "")
	s.Put("/kubernetes.io/secrets/shop/token", strings.NewReplacer("prices", "token", "ConfigMap", "Secret").Replace(pricesOf("eA==")))
	s.Put("/kubernetes.io/secrets/shop/token", "")
	s.delete()
	s.BackUp()
	s.Pass(3)
	s.wants("recover -n shop --before-deletion", 0, "kind: Namespace", "tea: two", "deletion of namespaces/shop began", "(?s)at the same time.*configmaps/early, secrets/token", "!deletionTimestamp")
	s.wants("recover -n shop --before-deletion cm/prices", 0, "tea: two", "deletion of namespaces/shop")
	s.wants("recover -n shop --before-deletion cm/early", 0, "tea: x", "deletion of configmaps/early")
	s.wants("recover -n shop --at "+first, 0, "tea: one", "acknowledged before 2026-03-01T12:00:03.899Z, and none that began after 2026-03-01T12:00:03.900Z")
	if status, out, log := runAmong(t, nil, "verify", "--revision", "4", s.Directory); status != 0 || !strings.Contains(out, "keys at revision 4") {
		t.Errorf("verify: status %d\n%s%s", status, out, log)
	}
	s.wants("recover -n shop --revision 4", 0, "tea: one")
	s.wants("recover -n shop --at latest", 1, `namespace "shop"`)
	s.wants("recover -n other --before-deletion", 1, `no deletion of namespace "other" began`)
	s.wants("recover -n shop --at 2026-03-01T11:00:00Z", 1, "can be restored from here: 2026-03-01T12:00:01Z to 2026-03-01T12:00:12Z")
	s.wants("recover -n shop --at 2026-03-01T13:00:00Z", 1, "does not have 2026-03-01T13:00:00Z")

	// The last deletion counts, also if the namespace exists again.
	s.namespace("")
	s.prices("three")
	s.delete()
	s.namespace("")
	s.prices("four")
	s.wants("recover -n shop --before-deletion", 0, "tea: three")
	files := s.files()
	for location, among := range map[string]fileSet{
		"host": files, ".": files, "host/2026-03-01_115959": files, "a.tgz": {"a.tgz": packed(t, files.tar(t), withGzip)}, "a.zip": {"a.zip": files.zip(t)},
	} {
		if status, out, log := runAmong(t, among, "recover", "-n", "shop", "--before-deletion", "--from", location); status != 0 || !strings.Contains(out, "tea: three") {
			t.Errorf("from %s: status %d\n%s%s", location, status, out, log)
		}
	}
}

func TestNothingIsReplayedAcrossAGap(t *testing.T) {
	s := newShop(t)
	s.namespace("")
	s.prices("zero")
	s.delete()
	s.namespace("")
	before := s.prices("one")
	s.Stop()
	s.Pass(10)
	within := s.prices("two")
	s.delete()
	s.Record()
	after := s.Pass(1).Format(time.RFC3339)
	s.wants("recover -n shop --at "+within, 1, "does not have "+within)
	s.wants("recover -n shop --at "+after, 1, "no backup leads to revision")
	s.BackUp()
	s.Pass(3)
	s.wants("recover -n shop --before-deletion", 1, "in a gap of the journal", "--at "+before, "!tea")
	s.wants("recover -n shop --at "+before, 0, "tea: one")
	s.wants("history -n shop cm/prices", 0, "created", "deleted", "created", "has a gap", "absent")
}

func TestAnotherHostsJournalFillsAGapAndAnotherHistoryDoesNot(t *testing.T) {
	for price, want := range map[string]string{"one": "tea: two", "other": "different histories"} {
		a, b := newShop(t), newShop(t)
		b.Node = "master-1"
		a.namespace("")
		a.prices("one")
		b.namespace("")
		b.prices(price)
		check(t, os.Remove(b.Writer.Path))
		b.Record()
		at := b.prices("two")
		check(t, os.CopyFS(filepath.Join(a.Directory, "of-master-1"), os.DirFS(filepath.Join(b.Directory, journal.Directory))))
		a.wants("recover -n shop --at "+at, map[string]int{"other": 1}[price], want)
	}
}

func TestATimeThatWasTwiceIsRefused(t *testing.T) {
	s := newShop(t)
	s.namespace("")
	twice := s.prices("one")
	s.Pass(2)
	s.Now = s.Now.Add(-4 * time.Second)
	s.Record()
	s.prices("two")
	s.Pass(2)
	s.wants("recover -n shop --at "+twice, 1, "clock of node master-0 was set back.*--revision 4 or --revision 5")

	clone := newShop(t)
	clone.Cluster = "c2"
	clone.Record()
	clone.namespace("")
	base := clone.BackUp()
	clone.prices("of-the-clone")
	at := clone.Pass(2).Add(-time.Second).Format(time.RFC3339)
	original := newShop(t)
	original.Pass(5)
	check(t, os.CopyFS(filepath.Join(clone.Directory, "original"), os.DirFS(original.Directory)))
	clone.wants("recover -n shop --at "+at, 1, "two clusters served")
	clone.wants("recover -n shop --at "+at+" --from "+base, 0, "tea: of-the-clone")
	clone.Pass(12)
	clone.wants("recover -n shop --at latest", 0, "tea: of-the-clone")
	original.Pass(10)
	check(t, os.CopyFS(filepath.Join(clone.Directory, "split"), os.DirFS(original.Directory)))
	clone.wants("recover -n shop --at latest", 1, "two clusters served")
}

func TestAHashOfEtcdThatIsNotMetStopsAReplay(t *testing.T) {
	s := newShop(t)
	s.namespace("")
	at := s.prices("one")
	s.prices("two")
	s.Writer.AddMark(journal.Mark{Revision: s.Revision(), Compacted: -1, Hash: 1})
	s.Pass(1)
	s.wants("recover -n shop --at "+at, 1, "does not match the hash that etcd computed at revision 5", "!tea")
}

func TestHistoryShowsWhoChangedWhat(t *testing.T) {
	s := newShop(t)
	s.namespace("")
	s.prices("one")
	since := s.prices("two")
	s.prices("three")
	s.Put(pricesKey, "")
	s.Pass(1)
	s.wants("history -n shop cm/prices", 0, "2026-03-01T12:00:03Z +4 +created +u1 +by-one\n", "5 +updated +u1 +by-two\n", "7 +deleted +u1 +-\n", "!tea")
	s.wants("history -n shop configmap prices --diff --since "+since, 0, "5 +existed", "6 +updated", "-  tea: two\n", `\+  tea: three`, "!one", "!managedFields")
	s.wants("history ns/shop", 0, "3 +created")
	s.wants("history -n shop cm/typo", 1, `there was no cm/typo in namespace`)
}

func TestHistoryHidesSecretsAndDecryptsWithALaterKey(t *testing.T) {
	s := newShop(t)
	const key = "/kubernetes.io/secrets/shop/login"
	secret := []byte("0123456789abcdef")
	s.namespace("")
	s.Writer.AddFiles(packed(t, fileSet{"static-pod-resources/kube-apiserver-pod-2/secrets/encryption-config/encryption-config": fmt.Appendf(nil,
		`resources: [{resources: [secrets], providers: [aescbc: {keys: [{name: "2", secret: %q}]}]}]`, base64.StdEncoding.EncodeToString(secret))}.tar(t), withGzip))
	for _, password := range []string{"b2xk", "bmV3"} {
		value, err := keyspace.Encrypt("aescbc", "2", secret, []byte(key), fmt.Appendf(nil,
			`{"apiVersion":"v1","kind":"Secret","metadata":{"name":"login","annotations":{"applied":%q}},"data":{"password":%[1]q}}`, password))
		check(t, err)
		s.Put(key, string(value))
		s.Pass(1)
	}
	s.wants("history -n shop secret/login --diff", 0, `-  password: \(hidden value 1\)`, `\+  password: \(hidden value 3\)`, "!b2xk", "!bmV3")
	s.wants("history -n shop secret/login --diff --secrets", 0, "-  password: b2xk", `\+  password: bmV3`)
	s.wants("recover -n shop secret/login --at latest", 0, "password: bmV3")
	value, err := keyspace.Encrypt("aescbc", "2", secret, []byte(pricesKey), []byte(pricesOf("one")))
	check(t, err)
	s.Put(pricesKey, string(value))
	s.Pass(1)
	s.wants("history -n shop cm/prices --diff", 0, `tea: \(hidden`)
	s.wants("recover -n shop --at latest", 0, "tea: one", "confidential.*configmaps/prices")
}

// Without the settings, a rebuild would not learn of later data and hosts in the bucket.
func TestARebuildRefusesSettingsThatItCannotRead(t *testing.T) {
	s, directory := newShop(t), t.TempDir()
	status, _, log := runAmong(t, nil, "rebuild", "--address", "192.0.2.1", "--settings", directory+"/mistyped", s.BackUp(), directory)
	if status != 1 || !strings.Contains(log, "error: read the off-site settings") {
		t.Errorf("status %d: %s", status, log)
	}
}

func TestWrongUsageOfTheJournalIsRefused(t *testing.T) {
	for _, arguments := range []string{
		"recover -n shop --at 14:03", "recover -n shop --at=", "recover -n shop --at 1m --revision 5", "recover -n shop --at 1m --before-deletion",
		"recover -n shop --revision 0", "recover -n shop --before-deletion --from=", "recover --before-deletion",
		"recover --deletion 5", "recover --deletion 6-5", "recover --deletion 5-6 cm", "recover -n shop --at 1m --since 1h",
		"deleted shop", "deleted --from=", "deleted --since 1m --until 1h",
		"history", "history cm", "history cm/a cm/b", "history cm/a --from=", "history cm/a --since lunch",
	} {
		if status, out, log := runAmong(t, nil, strings.Fields(arguments)...); status != 2 || out != "" {
			t.Errorf("%s: status %d\n%s%s", arguments, status, out, log)
		}
	}
}

func TestWhatOneHostGetsWrongIsTakenFromAnother(t *testing.T) {
	// both has the same changes on two hosts, in the directory of the first.
	both := func(prepare, spoil func(a, b shop)) (shop, string) {
		a, b := newShop(t), newShop(t)
		b.Node = "master-1"
		check(t, os.Remove(b.Writer.Path))
		prepare(a, b)
		for _, s := range []shop{a, b} {
			s.Record()
			s.namespace("")
			for i := range 20 {
				s.prices(fmt.Sprint("price-", i))
			}
		}
		spoil(a, b)
		check(t, os.CopyFS(filepath.Join(a.Directory, "other"), os.DirFS(b.Directory)))
		return a, "recover -n shop --at 2026-03-01T12:00:14Z"
	}
	flip := func(path string, at int) {
		content, err := os.ReadFile(path)
		check(t, err)
		content[at] ^= 1
		check(t, os.WriteFile(path, content, 0o600))
	}
	nothing := func(_, _ shop) {}
	s, command := both(nothing, func(a, _ shop) {
		flip(a.Writer.Path, 150)
		flip(filepath.Join(a.Directory, "2026-03-01_115959", "snapshot_2026-03-01_115959.db"), 5000)
	})
	s.wants(command, 0, "tea: price-10", "hash is wrong.*Trying without", "of node master-0.*damaged.*Trying without")
	for _, skew := range []time.Duration{-8 * time.Second, 8 * time.Second} {
		s, command = both(func(_, b shop) { b.Now = b.Now.Add(skew) }, nothing)
		s.wants(command, 1, "the clocks of the hosts differed")
	}
}

func TestLatestIsTheLastRevisionAndHistorySaysWhenItLacksTheTime(t *testing.T) {
	s := newShop(t)
	s.namespace("")
	s.Now = s.Now.Add(time.Hour)
	s.Pass(1)
	s.Now = s.Now.Add(-time.Hour)
	s.Record()
	s.prices("one")
	// The host was away, and has caught up.
	s.Record()
	s.Now = s.Now.Add(time.Minute)
	s.prices("two")
	s.wants("recover -n shop --at latest", 0, "tea: two")
	s.wants("history -n shop cm/prices", 0, "by-one\n", `12:01:05Z .* by-two \(at any time after 2026-03-01T12:00:04Z\)`)
}

// growing is a host whose last segment grows between two lists.
type growing struct{ shop }

func (g growing) List(context.Context, time.Time, time.Time) (backupfile.List, error) {
	g.prices("later")
	segments, err := journal.List(filepath.Join(g.Directory, journal.Directory))
	base := backupfile.Entry{Location: filepath.Join(g.Directory, "2026-03-01_115959"), Cluster: g.Cluster, Revision: 2}
	return backupfile.List{Backups: []backupfile.Entry{base}, Segments: segments}, err
}

func (g growing) Fetch(_ context.Context, _ string, locations []string, directory string) error {
	var sent bytes.Buffer
	return errors.Join(backupfile.Send(&sent, g.Directory, locations), backupfile.Receive(&sent, directory, io.Discard))
}

func TestTheJournalOfAHostIsReadWhileItGrows(t *testing.T) {
	s := newShop(t)
	s.namespace("")
	past, err := backupfile.OpenPast(t.Context(), "", backupfile.Options{Hosts: growing{s}})
	check(t, err)
	defer past.Close()
	for want := range int64(2) {
		runs, err := past.Runs(t.Context(), time.Time{})
		check(t, err)
		var last int64
		prices := keyspace.Query{Values: keyspace.Patterns{keyspace.Parse(pricesKey)}}
		if _, err := past.Scan(t.Context(), runs[0], prices, func(r keyspace.Record) error { last = r.Revision; return nil }); err != nil || last != 4+want {
			t.Errorf("read up to revision %d: %v", last, err)
		}
	}
	if err := backupfile.Send(io.Discard, s.Directory, []string{s.Directory + "/../001"}); err == nil {
		t.Error("a path outside the backups was sent")
	}
}
