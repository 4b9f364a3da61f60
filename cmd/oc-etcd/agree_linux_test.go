package main

import (
	"bytes"
	"context"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/base64"
	"errors"
	"fmt"
	"io"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"filippo.io/age"
	"github.com/klauspost/compress/zstd"
	"pgregory.net/rapid"

	"github.com/openshift/cluster-etcd-operator/cmd/cli/command"
	"github.com/openshift/cluster-etcd-operator/internal/backupfile"
	"github.com/openshift/cluster-etcd-operator/internal/offsite"
	"github.com/openshift/cluster-etcd-operator/pkg/host/restore"
)

// drawn is a backup as an administrator may find it.
type drawn struct {
	files    fileSet
	snapshot string
	revision int
	manifest bool
	intact   bool
}

// material is what backups are drawn from. snapshots[i] has revision i+2.
type material struct {
	t         *testing.T
	snapshots [][]byte
	archive   []byte
	packings  map[string]func(io.Writer) (io.WriteCloser, error)
}

func (m material) draw(r *rapid.T, name string, index int, mayRename bool) drawn {
	d := drawn{snapshot: backupfile.SnapshotFile(name), revision: index + 2, manifest: rapid.IntRange(0, 3).Draw(r, "manifest") > 0}
	snapshot, archive := bytes.Clone(m.snapshots[index]), bytes.Clone(m.archive)
	pages, keys, unnoticed := len(snapshot)-sha256.Size, index+1, false
	fault := "none"
	if rapid.Bool().Draw(r, "faulty") {
		fault = rapid.SampledFrom([]string{
			"bit", "cut", "no hash", "pages", "cut archive", "other archive", "no archive", "wrong count", "other snapshot",
		}).Draw(r, "fault")
	}
	// These two faults were there when the manifest was written.
	switch fault {
	case "pages":
		clear(snapshot[2*os.Getpagesize() : pages])
		sum := sha256.Sum256(snapshot[:pages])
		copy(snapshot[pages:], sum[:])
	case "wrong count":
		keys, unnoticed = keys+1, !d.manifest
	}
	const file = `%q:{"bytes":%d,"sha256":"%x"}`
	manifest := fmt.Appendf(nil, `{"cluster":"c","keys":%d,"revision":%d,"files":{`+file+`,`+file+`}}`, keys, d.revision,
		d.snapshot, len(snapshot), sha256.Sum256(snapshot), backupfile.ArchiveFile(name), len(archive), sha256.Sum256(archive))
	switch fault {
	case "bit":
		snapshot[rapid.IntRange(0, len(snapshot)-1).Draw(r, "at")] ^= 1
	case "cut":
		snapshot = snapshot[:rapid.IntRange(0, len(snapshot)-1).Draw(r, "to")]
	case "no hash":
		snapshot = snapshot[:pages]
	case "cut archive":
		archive = archive[:rapid.IntRange(0, len(archive)-1).Draw(r, "to")]
	case "other archive":
		archive, unnoticed = packed(m.t, fileSet{"other": nil}.tar(m.t), withGzip), !d.manifest
	case "no archive":
		unnoticed = !d.manifest
	case "other snapshot":
		snapshot, unnoticed = snapshotOf(m.t, slices.Repeat([]string{"other"}, index)...), !d.manifest || index == 0
	}
	if mayRename && rapid.Bool().Draw(r, "renamed") {
		d.snapshot = "snapshot.db"
	}
	archiveName := backupfile.ArchiveFile(name)
	for _, suffix := range rapid.SliceOfN(rapid.SampledFrom([]string{".gz", ".zst", ".age"}), 0, 2).Draw(r, "packing") {
		d.snapshot, snapshot = d.snapshot+suffix, packed(m.t, snapshot, m.packings[suffix])
	}
	if strings.HasSuffix(d.snapshot, ".age") {
		archiveName, archive = archiveName+".age", packed(m.t, archive, m.packings[".age"])
	}
	d.files, d.intact = fileSet{d.snapshot: snapshot}, fault == "none" || unnoticed
	if fault != "no archive" {
		d.files[archiveName] = archive
	}
	if d.manifest {
		d.files[backupfile.ManifestFile(name)] = manifest
	}
	return d
}

// stopWhenRead cancels a restore once it has accepted its backup, before it asks any host.
type stopWhenRead struct {
	strings.Builder
	stop func()
}

func (s *stopWhenRead) Write(text []byte) (int, error) {
	if bytes.Contains(text, []byte("It is intact")) {
		s.stop()
	}
	return s.Builder.Write(text)
}

// firstStepOfRestore returns all that a restore says on a new host, which it must leave without unpacked files.
func firstStepOfRestore(t *testing.T, c restore.Config) string {
	host := t.TempDir()
	check(t, os.WriteFile(filepath.Join(host, "started.json"), []byte(`{"address":"127.0.0.1"}`), 0o600))
	ctx, stop := context.WithCancel(t.Context())
	defer stop()
	out := &stopWhenRead{stop: stop}
	c.HostFolder, c.DataDirectory, c.DryRun, c.Now, c.Out = host, filepath.Join(host, "etcd"), true, time.Now, out
	err := restore.Run(ctx, c)
	if left, _ := filepath.Glob(filepath.Join(host, "etcd*", "*")); len(left) > 0 {
		t.Errorf("the restore left %v behind", left)
	}
	return out.String() + fmt.Sprint(err)
}

var intactAt = regexp.MustCompile(`is intact(?::|, and has) \d+ keys at revision (\d+)`)

// R17.6
func TestVerifyAndARestoreAgreeOnWhichBackupItIsAndWhetherItIsIntact(t *testing.T) {
	//lint:ignore SA1019 users have X25519 keys, which must keep working
	key, err := age.GenerateX25519Identity()
	check(t, err)
	identity := filepath.Join(t.TempDir(), "key")
	check(t, os.WriteFile(identity, []byte(key.String()), 0o600))
	m := material{t: t, packings: map[string]func(io.Writer) (io.WriteCloser, error){
		".gz":  withGzip,
		".zst": func(w io.Writer) (io.WriteCloser, error) { return zstd.NewWriter(w, zstd.WithZeroFrames(true)) },
		".age": func(w io.Writer) (io.WriteCloser, error) { return age.Encrypt(w, key.Recipient()) },
	}}
	_, m.archive, _ = backupOf(t)
	for i := range 3 {
		m.snapshots = append(m.snapshots, snapshotOf(t, slices.Repeat([]string{"a"}, i)...))
	}
	rapid.Check(t, func(r *rapid.T) {
		// The names rise, and the revisions may not: a clock can go back.
		order := rapid.Permutation([]int{0, 1, 2}).Draw(r, "order")[:rapid.IntRange(1, 3).Draw(r, "backups")]
		files := fileSet{}
		var all []drawn
		for i, index := range order {
			all = append(all, m.draw(r, fmt.Sprintf("2026-03-01_1%d0000", i), index, len(order) == 1))
			maps.Copy(files, all[i].files)
		}
		want := all[len(all)-1]
		for _, d := range all {
			if d.manifest && want.manifest && d.revision > want.revision {
				want = d
			}
		}
		location, named := t.TempDir(), ""
		switch form := rapid.SampledFrom([]string{"directory", "tar", "zip", "file"}).Draw(r, "form"); form {
		case "tar":
			files, named = fileSet{form: packed(t, files.tar(t), withGzip)}, form
		case "zip":
			files, named = fileSet{form: files.zip(t)}, form
		case "file":
			// Any other encrypted file counts as an off-site copy.
			if d := rapid.SampledFrom(all).Draw(r, "named"); !strings.HasSuffix(d.snapshot, ".age") || strings.HasSuffix(d.snapshot, ".db.age") {
				want, named = d, d.snapshot
			}
		}
		check(t, os.CopyFS(location, files.mapFS()))
		location = filepath.Join(location, named)

		var verified strings.Builder
		status := command.Execute(newRoot("oc-etcd"), []string{"verify", "--identity", identity, location}, &verified, &verified)
		if (status == 0) != want.intact {
			r.Errorf("verify exits with %d", status)
		}
		restored := firstStepOfRestore(t, restore.Config{Backup: location, Fetch: offsite.Options{Identity: identity}})
		for who, said := range map[string]string{"verify": verified.String(), "the restore": restored} {
			found := intactAt.FindStringSubmatch(said)
			if (found != nil) != want.intact || found != nil && found[1] != fmt.Sprint(want.revision) {
				r.Errorf("%s has revision %d, and is intact: %t. But %s says:\n%s", want.snapshot, want.revision, want.intact, who, said)
			}
			for _, d := range all {
				if d.snapshot != want.snapshot && strings.Contains(said, d.snapshot) {
					r.Errorf("%s takes %s instead of %s:\n%s", who, d.snapshot, want.snapshot, said)
				}
			}
		}
	})
}

func TestForceRestoresWithoutADamagedArchiveAndNeverADamagedSnapshot(t *testing.T) {
	snapshot, _, manifest := backupOf(t)
	for _, c := range []struct {
		files fileSet
		force bool
		want  string
	}{
		{fileSet{snapshotFile: snapshot, archiveFile: nil}, false, "--force restores it"},
		{fileSet{snapshotFile: snapshot, archiveFile: nil}, true, "It is intact"},
		{fileSet{snapshotFile: snapshot, archiveFile: nil, manifestFile: manifest}, true, "but the manifest says"},
		{fileSet{snapshotFile: snapshot, archiveFile: nil, manifestFile: manifest}, true, "move " + manifestFile + " away"},
		{fileSet{snapshotFile: snapshot[:len(snapshot)-sha256.Size]}, true, "no hash at its end"},
	} {
		directory := t.TempDir()
		check(t, os.CopyFS(directory, c.files.mapFS()))
		if said := firstStepOfRestore(t, restore.Config{Backup: directory, Force: c.force}); !strings.Contains(said, c.want) {
			t.Errorf("want %q in:\n%s", c.want, said)
		}
	}
}

func TestARestoreAndVerifyTakeADownloadedCopyOnlyWithItsSignature(t *testing.T) {
	snapshot, signingKey := snapshotOf(t, "a"), strings.Repeat("k", 32)
	signed := fmt.Appendf(nil, `{"format":"etcd-offsite-copy/v1","object":"copy","files":[{"name":%q,"bytes":%d,"sha256":"%x"}]}`,
		snapshotFile, len(snapshot), sha256.Sum256(snapshot))
	mac := hmac.New(sha256.New, []byte(signingKey))
	mac.Write(signed)
	signature := fmt.Appendf(nil, `{"signed":%s,"hmacSHA256":%q}`, signed, base64.StdEncoding.EncodeToString(mac.Sum(nil)))
	//lint:ignore SA1019 users have X25519 keys, which must keep working
	key, err := age.GenerateX25519Identity()
	check(t, err)
	content := packed(t, fileSet{offsite.SignatureFile: signature, snapshotFile: snapshot}.tar(t),
		func(w io.Writer) (io.WriteCloser, error) { return zstd.NewWriter(w) })
	content = packed(t, content, func(w io.Writer) (io.WriteCloser, error) { return age.Encrypt(w, key.Recipient()) })
	for stored, want := range map[string]string{signingKey: "is intact", strings.Repeat("x", 32): "its signature matches no line"} {
		files := fileSet{"copy": content, "key": []byte(key.String()), "settings/" + offsite.SigningKey: []byte(stored)}
		_, out, log := runAmong(t, files, "verify", "--identity=key", "--settings=settings", "copy")
		restored := firstStepOfRestore(t, restore.Config{Backup: "copy", Fetch: offsite.Options{Identity: "key", Settings: "settings"}})
		if !strings.Contains(out+log, want) || !strings.Contains(restored, want) {
			t.Errorf("want %q from both:\n%s%s\n%s", want, out, log, restored)
		}
	}
}

func TestUnpackingStopsWhenTheDiskHasNoMoreRoom(t *testing.T) {
	path := filepath.Join(t.TempDir(), "db.gz")
	check(t, os.WriteFile(path, packed(t, snapshotOf(t, strings.Repeat("a", 20<<20)), withGzip), 0o600))
	full, room := errors.New("full"), int64(16<<20)
	_, err := backupfile.Open(t.Context(), path, backupfile.Options{Options: offsite.Options{CheckSpace: func(bytes int64) error {
		if room -= bytes; room < 0 {
			return full
		}
		return nil
	}}})
	if !errors.Is(err, full) {
		t.Errorf("got %v", err)
	}
}
