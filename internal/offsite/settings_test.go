package offsite

import (
	"bytes"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"filippo.io/age"
	"github.com/minio/minio-go/v7"
	"github.com/spf13/pflag"
	"golang.org/x/text/encoding/unicode"
)

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

//lint:ignore SA1019 users have X25519 keys, which must keep working
var identity = must(age.GenerateX25519Identity())

// valid has an endpoint at which nothing can listen: no test of this package gets as far as a request.
func valid() Settings {
	return Settings{
		Endpoint: "https://127.0.0.1:0", Bucket: "backups/etcd", AccessKeyID: "id", SecretAccessKey: "hunter2", Cluster: "prod",
		Recipients: "# ours\n" + identity.Recipient().String(), SigningKey: strings.Repeat("a", 32) + "\n" + strings.Repeat("b", 32),
	}
}

func write(t *testing.T, path, content string) string {
	t.Helper()
	if err := os.WriteFile(path, []byte(content), 0o600); err != nil {
		t.Fatal(err)
	}
	return path
}

func TestSettingsAndKeysReadTheSameHoweverTheyWereSaved(t *testing.T) {
	crlf := func(s string) string { return strings.ReplaceAll(s+"\n", "\n", "\r\n") }
	for name, save := range map[string]func(string) string{
		"final newline": func(s string) string { return s + "\n" },
		"CRLF":          crlf,
		"indented":      func(s string) string { return "\n  " + strings.ReplaceAll(s, "\n", " \n\n\t") + " \n\n" },
		"UTF-8 BOM":     func(s string) string { return "\ufeff" + s },
		"PowerShell": func(s string) string {
			return must(unicode.UTF16(unicode.LittleEndian, unicode.UseBOM).NewEncoder().String(crlf(s)))
		},
	} {
		directory := t.TempDir()
		for key, value := range valid() {
			write(t, filepath.Join(directory, key), save(value))
		}
		got := must(ReadSettings(directory))
		if maps.DeleteFunc(got, func(_, value string) bool { return value == "" }); !maps.Equal(got, valid()) {
			t.Errorf("%s: %q", name, got)
		}
		o := Options{Identity: write(t, filepath.Join(directory, "key.txt"), save("# created: today\n"+identity.String()))}
		if keys, err := o.Identities(); err != nil || keys[0].(*age.X25519Identity).String() != identity.String() {
			t.Errorf("%s: private key: %v", name, err)
		}
	}
}

func TestAWrongSettingIsNamedAndNotQuoted(t *testing.T) {
	for key, values := range map[string][]string{
		Endpoint:        {"", "https://id:hunter2@127.0.0.1:0", "https://127.0.0.1:0/hunter2", "ftp://hunter2", "https://", "hunter2 x"},
		Bucket:          {"", "x", "https://hunter2/backups", "hunter2!"},
		AccessKeyID:     {"", "id\nhunter2"},
		SecretAccessKey: {""},
		CA:              {"hunter2"},
		Recipients:      {"", "hunter2", identity.String()},
		SigningKey:      {"", "hunter2"},
		SessionToken:    {"token\nhunter2"},
		AddressingStyle: {"hunter2", "virtual"},
		Encryption:      {"hunter2"},
		KMSKeyID:        {"hunter2"},
	} {
		for _, value := range values {
			settings := valid()
			settings[key] = value
			store, err := Open(settings)
			if err == nil {
				_, err = store.Upload(t.Context(), Backup{})
			}
			if Cause(err) != SettingsInvalid || !strings.Contains(err.Error(), "key "+key+" ") ||
				strings.Contains(err.Error(), "hunter2") || strings.Contains(err.Error(), identity.String()) {
				t.Errorf("%s = %q: %v", key, value, err)
			}
		}
	}
}

func TestTheBucketMayBeWrittenAsAURL(t *testing.T) {
	for _, bucket := range []string{"backups/etcd", "s3://backups/etcd/", "/backups//etcd"} {
		settings := valid()
		settings[Bucket] = bucket
		if got := must(Open(settings)).URL(); got != "s3://backups/etcd/prod/" {
			t.Errorf("%s: %s", bucket, got)
		}
	}
}

func TestThePrivateKeyIsReadOnceAndNeverQuoted(t *testing.T) {
	file := filepath.Join(t.TempDir(), "key.txt")
	for _, given := range []string{identity.String(), write(t, file, identity.String()[:60])} {
		if _, err := (Options{Identity: given}).Identities(); err == nil || strings.Contains(err.Error(), identity.String()[20:40]) {
			t.Errorf("got %v", err)
		}
	}
	o := Options{Identity: write(t, file, identity.String())}
	o.AddFlags(pflag.NewFlagSet("", pflag.ContinueOnError))
	must(o.Identities())
	write(t, file, "")
	if _, err := o.Identities(); err != nil {
		t.Errorf("it was read again: %v", err)
	}
}

// download packs one file, and saves the copy as if it was downloaded.
func downloaded(t *testing.T, name string) string {
	t.Helper()
	sum := sha256.Sum256([]byte("data"))
	file := File{Name: name, Bytes: 4, SHA256: hex.EncodeToString(sum[:]), Content: strings.NewReader("data")}
	var packed bytes.Buffer
	s := statement{Format: copyFormat, Object: "x", Files: []File{file}}
	if err := pack(&packed, s, strings.Repeat("z", 32), []age.Recipient{identity.Recipient()}); err != nil {
		t.Fatal(err)
	}
	return write(t, filepath.Join(t.TempDir(), "copy"), packed.String())
}

func TestWithoutTheSigningKeyACopyIsFetchedOnlyOnRequestAndStaysInItsDirectory(t *testing.T) {
	var log strings.Builder
	o := Options{Identity: write(t, filepath.Join(t.TempDir(), "key.txt"), identity.String()), Progress: &log}
	good, bad, temporary := downloaded(t, "snapshot.db"), downloaded(t, "../snapshot.db"), t.TempDir()
	directory := filepath.Join(temporary, "copy")
	if err := os.Mkdir(directory, 0o700); err != nil {
		t.Fatal(err)
	}
	if _, err := Fetch(t.Context(), good, directory, o); err == nil || !strings.Contains(err.Error(), "--settings") {
		t.Errorf("without settings: %v", err)
	}
	o.SkipSignature = true
	if _, err := Fetch(t.Context(), bad, directory, o); err == nil || len(must(os.ReadDir(temporary))) > 1 {
		t.Errorf("a file outside the directory: %v", err)
	}
	must(Fetch(t.Context(), good, directory, o))
	if got := must(os.ReadFile(filepath.Join(directory, "snapshot.db"))); string(got) != "data" || !strings.Contains(log.String(), "WARNING") {
		t.Errorf("got %q after %q", got, &log)
	}
}

func TestACopyFromTheFutureIsNotTakenForTheNewest(t *testing.T) {
	store := must(Open(valid()))
	const key = "etcd/prod/2030-01-01_120000_a_abcdef" + suffix
	all := []Copy{store.copyAt("etcd/prod/2026-01-01_120000_a_abcdef"+suffix, 1), store.copyAt(key, 1)}
	if got, err := store.newest(all, all[0].Time); err == nil || !strings.Contains(err.Error(), "future") {
		t.Errorf("got %q, %v", got, err)
	}
	if got, err := store.newest(all, all[1].Time.Add(-time.Minute)); got != key {
		t.Errorf("with a clock that is a minute behind: %q, %v", got, err)
	}
}

func TestAShortCredentialIsHiddenOnlyInWhatTheStoreSays(t *testing.T) {
	for id, want := range map[string]string{
		"etcd": "upload to s3://backups/etcd/: etcd and REDACTED are wrong (AccessDenied, HTTP 403)",
		"load": "upload to s3://backups/etcd/: REDACTED and REDACTED are wrong (AccessDenied, HTTP 403)",
	} {
		s := valid()
		s[AccessKeyID], s[SecretAccessKey] = id, "backups"
		answer := minio.ErrorResponse{Code: "AccessDenied", StatusCode: 403, Message: id + " and backups are wrong"}
		if got := s.redact(s.redact(fmt.Errorf("upload to s3://backups/etcd/: %w", answer))); got.Error() != want {
			t.Errorf("got %q", got)
		}
	}
}

func TestTheDestinationChangesWithTheBucketTheRecipientsAndTheSigningKey(t *testing.T) {
	for _, c := range []struct {
		key, value string
		same       bool
	}{
		{Bucket, "s3://backups/etcd/\r\n", true},
		{Recipients, identity.Recipient().String() + "\n", true},
		{SigningKey, strings.Repeat("a", 32), true},
		{SecretAccessKey, "renewed", true},
		{Bucket, "backups/other", false},
		{Recipients, valid()[Recipients] + "\nage1leaked", false},
		{SigningKey, strings.Repeat("b", 32), false},
	} {
		data := map[string][]byte{}
		for key, value := range valid() {
			data[key] = []byte(value)
		}
		if data[c.key] = []byte(c.value); (DestinationOf(data) == valid().Destination()) != c.same {
			t.Errorf("%+v", c)
		}
	}
}
