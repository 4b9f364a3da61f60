package start

import (
	"errors"
	"os"
	"path/filepath"
	"testing"
)

// With more, alert etcdDatabaseHighFragmentationRatio of a single node would outlast a restart. With less, a large database would keep
// its member away for minutes, to gain little.
func TestADatabaseIsDefragmentedAtStartForTheSameShareAsByTheOperator(t *testing.T) {
	for mebibytes, want := range map[int64]string{1: "45", 200: "90", 1200: "540"} {
		c := Config{DataDirectory: t.TempDir()}
		file := filepath.Join(c.DataDirectory, memberFolder, "snap", "db")
		if err := errors.Join(os.MkdirAll(filepath.Dir(file), 0o700), os.WriteFile(file, nil, 0o600), os.Truncate(file, mebibytes<<20)); err != nil {
			t.Fatal(err)
		}
		if got := c.defragThreshold(); got != want {
			t.Errorf("%d MiB: got %q, want %q", mebibytes, got, want)
		}
	}
}

func TestEtcdThatWasKilledWhileItDefragmentedStartsWithoutDoingIt(t *testing.T) {
	c := Config{DataDirectory: t.TempDir(), Log: t.Output()}
	file := filepath.Join(c.DataDirectory, memberFolder, "snap", "db")
	if err := errors.Join(os.MkdirAll(filepath.Dir(file), 0o700), os.WriteFile(file, nil, 0o600), os.WriteFile(file+".tmp.123", nil, 0o600)); err != nil {
		t.Fatal(err)
	}
	if next, later := c.defragThreshold(), c.defragThreshold(); next != "" || later != "45" {
		t.Errorf("got %q for the next start, and %q for a later one", next, later)
	}
}
