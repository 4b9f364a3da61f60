package offsite

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// The code of release 7cec858d has packed the copy in testdata.
func TestACopyOfThePreviousReleaseIsFetched(t *testing.T) {
	o, directory := Options{Identity: "testdata/key.txt", Settings: t.TempDir()}, t.TempDir()
	write(t, filepath.Join(o.Settings, SigningKey), strings.Repeat("k", 32))
	must(Fetch(t.Context(), "testdata/2026-03-01_120000_master-0_abcdef"+suffix, directory, o))
	if got := must(os.ReadFile(filepath.Join(directory, "snapshot.db"))); string(got) != "data" {
		t.Errorf("got %q", got)
	}
}
