package serve

import (
	"encoding/json"
	"fmt"
	"io/fs"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient/etcdclienttest"
)

func TestWhichRoutesNeedAClientCertificate(t *testing.T) {
	authority := etcdclienttest.NewAuthority(t)
	known, stranger := authority.Issue(t, "operator"), etcdclienttest.NewAuthority(t).Issue(t, "stranger")
	file := filepath.Join(t.TempDir(), "revision.json")
	if err := os.WriteFile(file, []byte("{}"), 0o600); err != nil {
		t.Fatal(err)
	}
	for _, private := range []bool{false, true} {
		url := serveOn(t, Config{
			TLS: etcdclienttest.WriteFiles(t, t.TempDir(), authority.Issue(t, "a", loopback), authority), Patience: time.Minute,
			Paths: map[string]string{"/readyz": etcd(t).URL + "/readyz?exclude=linearizable_read"},
			Files: map[string]string{"/revision": file}, PrivateFiles: private,
			Handlers: map[string]http.Handler{StatusPath: &Status{Local: etcd(t).URL, DataDirectory: t.TempDir(), Disabled: never}},
		})
		for client, pair := range map[string]*etcdclienttest.Pair{"known": &known, "of another CA": &stranger, "none": nil} {
			for path, open := range map[string]bool{"/readyz": true, "/revision": !private, StatusPath: false} {
				want := "403 this route needs a client certificate"
				if open || pair == &known {
					want = "200 "
				}
				if got, _, err := ask(t, url+path, authority, pair); err != nil || !strings.HasPrefix(got, want) {
					t.Errorf("private files %t, certificate %s, %s: got %q, %v, want %q", private, client, path, got, err, want)
				}
			}
		}
	}
}

func never() bool { return false }

func TestAHostSaysWhyItsEtcdIsDown(t *testing.T) {
	serving := func(h http.HandlerFunc) string {
		server := httptest.NewServer(h)
		t.Cleanup(server.Close)
		return server.URL
	}
	waiting := func(code facts.HostCode) string {
		return serving(func(w http.ResponseWriter, _ *http.Request) {
			_ = json.NewEncoder(w).Encode(facts.NewHostStatus(code, "why"))
		})
	}
	runs, crashed := serving(http.NotFound), serving(func(http.ResponseWriter, *http.Request) { panic(http.ErrAbortHandler) })
	good := t.TempDir()
	// Not even root can create a file below a file.
	bad := filepath.Join(t.TempDir(), "file")
	if err := os.WriteFile(bad, nil, 0o600); err != nil {
		t.Fatal(err)
	}
	const roomy, full = facts.MinFreeBytes, facts.MinFreeBytes - 1
	for name, test := range map[string]struct {
		local, data string
		free        int64
		disabled    bool
		want        facts.HostCode
	}{
		"etcd runs, whatever else is so":   {runs, bad, full, true, ""},
		"it waits":                         {waiting(facts.HostWaitsForRoom), good, full, false, facts.HostWaitsForRoom},
		"it waits to be added":             {waiting(facts.HostWaitsToBeAdded), good, roomy, true, facts.HostWaitsToBeAdded},
		"it could not join on this disk":   {waiting(facts.HostWaitsToBeAdded), good, full, false, facts.HostDiskFull},
		"it has crashed":                   {crashed, good, roomy, false, ""},
		"it has crashed on a full disk":    {crashed, good, full, false, facts.HostDiskFull},
		"it has crashed, and cannot write": {crashed, bad, roomy, false, facts.HostDiskNotWritable},
		"it was disabled between restarts": {crashed, good, roomy, true, facts.HostDisabled},
	} {
		s := &Status{Local: test.local, DataDirectory: test.data, Disabled: func() bool { return test.disabled }}
		got := s.cause(t.Context(), &test.free)
		if got.Code != test.want || got.Format != facts.HostStatusFormat {
			t.Errorf("%s: got %+v, want code %q", name, got, test.want)
		}
		// Each change of the message is a write of a condition.
		if again := s.cause(t.Context(), &test.free); again != got {
			t.Errorf("%s: %+v changes to %+v", name, got, again)
		}
	}
	if left, err := os.ReadDir(good); err != nil || len(left) > 0 {
		t.Errorf("left in the data directory: %v, %v", left, err)
	}
	if free := (&Status{Local: runs, DataDirectory: good}).read(t.Context()).FreeBytes; free == nil || *free <= 0 {
		t.Errorf("free space is %v", free)
	}
	if free := (&Status{Local: runs, DataDirectory: filepath.Join(good, "gone")}).read(t.Context()).FreeBytes; free != nil {
		t.Errorf("a missing directory has %d bytes free", *free)
	}
}

func TestErrorsOfTheDiskHaveTheirCode(t *testing.T) {
	for errno, want := range map[syscall.Errno]facts.HostCode{
		syscall.ENOSPC: facts.HostDiskFull, syscall.EDQUOT: facts.HostDiskFull,
		syscall.EROFS: facts.HostDiskNotWritable, syscall.EIO: facts.HostDiskNotWritable, syscall.EADDRINUSE: "",
	} {
		if got := DiskCode(fmt.Errorf("set data aside: %w", &fs.PathError{Err: errno})); got != want {
			t.Errorf("%v: got %q, want %q", errno, got, want)
		}
	}
}
