package serve

import (
	"errors"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
)

func TestASnapshotFromItsFirstBytesToItsInstallation(t *testing.T) {
	data, now := t.TempDir(), time.Now().Truncate(time.Second)
	path := func(name string) string { return filepath.Join(data, "member", "snap", name) }
	write := func(name string, size int) error { return os.WriteFile(path(name), make([]byte, size), 0o600) }
	age := func(name string, by time.Duration) error { return os.Chtimes(path(name), now, now.Add(-by)) }
	expect := func(step string, want facts.Transfer, errs ...error) {
		t.Helper()
		if got, err := readTransfer(data, now), errors.Join(errs...); got != want || err != nil {
			t.Errorf("%s: got %+v: %v", step, got, err)
		}
	}
	empty := facts.Transfer{StoredBytes: 4}
	expect("no data", facts.Transfer{})
	expect("etcd runs", empty, os.MkdirAll(path(""), 0o700), write("db", 4))
	expect("it arrives", facts.Transfer{StoredBytes: 4, ReceivedBytes: 90, Seconds: 600}, write("tmp1", 90), age("", 10*time.Minute))
	expect("it stands still", empty, age("tmp1", time.Minute))
	expect("it is installed", facts.Transfer{StoredBytes: 90}, os.Rename(path("tmp1"), path("db")))
}
